// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/playback/run_navigator.h"

#include "engine/trace/waits.h"
#include "views/playback/change_effect.h"
#include "views/portable/moment/cluster_damage.h"
#include "views/portable/moment/epoch_starts.h"
#include "views/portable/moment/stops.h"
#include "views/portable/moment/typical_step.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ringside {

namespace {

/// Those on a timeline with letters (24), their neighbours, and some that the lens came through.
constexpr std::size_t roundsRemembered = 40;
/// A worker that has died begins no further mini-batch.
constexpr int roundsTried = 32;
/// After this a question counts as lost: another file has been opened meanwhile.
constexpr int answerPatienceMs = 3000;
constexpr int refreshMs = 100;

double shareOf(const RoundRow& round, Time moment) {
    if (round.end <= round.begin)
        return 0;
    return std::clamp(static_cast<double>((moment - round.begin).ps)
            / static_cast<double>((round.end - round.begin).ps),
        0.0, 1.0);
}

Time momentAt(const RoundRow& round, double share) {
    return {
        round.begin.ps + std::llround(share * static_cast<double>((round.end - round.begin).ps))};
}

} // namespace

RunNavigator::RunNavigator(const RunStore& store, LensPlayer* player, QObject* parent)
    : QObject(parent)
    , m_runStore(store)
    , m_player(player) {
    connect(player, &LensPlayer::roundPlayed, this, &RunNavigator::playOn);
    connect(player, &LensPlayer::playingChanged, this, [this](bool playing) {
        if (!playing)
            return;
        if (m_player->isHeld()
            && this->store().end()) // replays the last step of a run that stalled
            m_player->startAt(RoundSlice(m_player->slice()), m_player->slice().round.begin);
    });
    connect(player, &LensPlayer::sliceChanged, this, [this] {
        if (m_player->mode() == LensMode::Follow && m_newest && !m_stall && !m_news
            && this->store().scenario().architecture.kind == ArchitectureKind::LocalSgd)
            m_player->setNewest(this->store().unsortedSlice(stepToPlay(*m_newest)));
    });
    m_refresh.setSingleShot(true);
}

void RunNavigator::follow(Session& session) {
    connect(this, &RunNavigator::roundWanted, &session, &Session::readRound);
    connect(&session, &Session::roundRead, this, &RunNavigator::takeRound);
    connect(&session, &Session::roundMissing, this, &RunNavigator::missRound);
    connect(&session, &Session::newestRoundRead, m_player,
        [this](const RoundSlicePointer& newest) { m_player->setNewest(*newest); });
    connect(&session, &Session::scenarioChanged, this, [this, &session] {
        if (!m_shown || m_preview
            || !session.showsScenario()) // a live change keeps the run on screen
            replace(session);
    });
    connect(&session, &Session::runReplaced, this, [this, &session] {
        m_preview.reset();
        beginRun();
        emit begun();
        if (session.state() == SessionState::Starting) // a pause was of the run before
            m_player->setPlaying(true);
        replace(session);
    });
    connect(&session, &Session::rowsArrived, this, &RunNavigator::rowsArrived);
    connect(&session, &Session::rowsAhead, this, &RunNavigator::rowsAhead);
    const auto gather = [this] {
        if (!m_refresh.isActive()) // the user waits for the first step, and for a change to show
            m_refresh.start(m_player->hasSlice() && !m_change ? refreshMs : 0);
    };
    connect(&session, &Session::rowsArrived, this, gather);
    connect(&session, &Session::rowsArrived, this, [this, &session](const RunBatch& batch) {
        if (session.state() != SessionState::Idle)
            hearOf(batch.changes);
    });
    connect(&session, &Session::rowsAhead, this, gather);
    connect(&session, &Session::stallProgressed, this, gather);
    connect(m_player, &LensPlayer::playingChanged, this, [this, gather] {
        if (m_stall)
            gather();
    });
    connect(&session, &Session::stateChanged, this, [this, &session] { refresh(session); });
    connect(&m_refresh, &QTimer::timeout, this, [this, &session] { refresh(session); });
}

void RunNavigator::replace(const Session& session) {
    if (std::exchange(m_preview, nullptr)) {
        beginRun();
        emit begun();
    }
    const bool shown = session.showsScenario();
    const Scenario scenario = shown ? store().scenario() : session.scenario();
    m_player->setScenario(scenario);
    m_newest.reset();
    m_news.reset();
    m_newsKind = News::Other;
    m_change.reset();
    m_startUp.reset();
    m_stall.reset();
    setShown(shown);
    emit replaced(scenario);
    refresh(session);
}

void RunNavigator::showPreview(
    std::shared_ptr<const RunStore> simulated, const std::vector<RunBatch>& rows) {
    m_preview = std::move(simulated);
    beginRun();
    emit begun();
    m_player->setScenario(store().scenario());
    setShown(true);
    emit replaced(store().scenario());
    for (const RunBatch& batch : rows)
        emit rowsArrived(batch);
    m_newest = store().newestRound();
    showPreviewStart();
    emit grown();
}

void RunNavigator::showPreviewStart() {
    const RoundSlice slice = store().slice(typicalOrLastStep(store().scenario(), store().rounds()));
    m_player->startAt(slice, slice.round.begin);
    m_player->openAtFirstMessage();
    if (m_player->mode() == LensMode::Follow)
        m_player->setMode(LensMode::Replay);
}

void RunNavigator::refresh(const Session& session) {
    m_growing = session.isGrowing();
    if (m_shown)
        showStall(session.state() != SessionState::Idle);
    // The steps that workers finish without a stalled one are newer than any complete round.
    const bool waits = m_stall || m_player->isHeld() || m_newsKind == News::Recovery;
    const auto newest = m_shown && !waits ? store().newestRound() : std::nullopt;
    if (newest && newest != m_newest) {
        const bool first = !std::exchange(m_newest, newest);
        m_player->setNewest(store().unsortedSlice(stepToPlay(*newest)));
        if (first && session.state() != SessionState::Idle) {
            m_player->openAtFirstMessage();
            m_startUp = 0;
        }
    }
    if (m_shown && !m_stall) {
        showNews();
        if (!m_player->isHeld())
            showChange();
        showTypicalStep();
    }
    // A run that came to no good end shows how it ended, and not its last whole round for ever.
    m_player->setLast(m_shown && store().end() && store().end()->outcome == Outcome::Failed);
    emit grown();
}

void RunNavigator::hearOf(const std::vector<ChangeEvent>& changes) {
    for (const ChangeEvent& change : changes)
        if (changesCards(change.action)) {
            m_startUp.reset();
            if (change.action == ChangeAction::Kill || change.action == ChangeAction::Depart)
                m_newsKind = News::Death;
            else if (change.action == ChangeAction::Resume && !m_news)
                m_newsKind = News::Recovery;
            m_news = std::min(m_news.value_or(change.at), change.at);
            m_change.reset(); // the animation jumps past it
        } else if (change.action == ChangeAction::Set || change.action == ChangeAction::Slow) {
            // One choice can change several settings. New compute times are the last to show.
            if (!m_change || affectsComputeTimes(change) || !affectsComputeTimes(*m_change))
                m_change = change;
            else
                m_change->at = change.at;
        }
}

/// The slow-motion replay is many steps behind the run, so it jumps to the change.
void RunNavigator::showChange() {
    const auto effect = m_change ? firstEffectOf(*m_change, store()) : std::nullopt;
    if (!effect)
        return;
    m_change.reset();
    m_player->leapTo(store().slice(store().rounds()[effect->round].step), effect->moment);
    // A synchronous step after a change is as typical as any later one.
    const ArchitectureKind kind = store().scenario().architecture.kind;
    m_startUp = isEager(kind) || hasLocalSteps(kind) ? std::optional(effect->round) : std::nullopt;
    if (const auto newest = store().newestRound())
        m_player->setNewest(store().unsortedSlice(stepToPlay(*newest)));
}

/// One loop lasts for hundreds of steps, so the replay leaves an untypical step without finishing
/// it. A user who has paused or moved the replay keeps that place.
void RunNavigator::showTypicalStep() {
    if (m_player->mode() != LensMode::Follow || !m_player->isPlaying() || m_player->isHeld())
        m_startUp.reset();
    if (!m_startUp || m_change || !m_player->hasSlice())
        return;
    const std::optional<Step> step = typicalStep(
        store().phases().last().scenario, std::span(store().rounds()).subspan(*m_startUp));
    if (!step)
        return;
    m_startUp.reset();
    const RoundSlice& shown = m_player->slice();
    if (!store().holds(*step) || (shown.round.step >= *step && !shown.messages.empty())
        || shown.messages.size() >= manyMessages) // a jump would block the window
        return;
    const RoundSlice slice = store().slice(*step);
    m_player->leapTo(slice, slice.round.begin);
    m_player->openAtFirstMessage();
    if (m_newest)
        m_player->setNewest(store().unsortedSlice(stepToPlay(*m_newest)));
}

/// The newest step of local SGD is nearly always an average, so it plays a period in order: the
/// last steps of it, if it is long. A few rounds of majority wait for a straggler, and would
/// mislead.
Step RunNavigator::stepToPlay(Step newest) const {
    constexpr Step maxSteps = 8;
    const ArchitectureSettings& architecture = store().scenario().architecture;
    if (store().end() && store().end()->outcome == Outcome::Failed)
        return newest;
    // At the end of a run, asynchronous workers finish one after the other.
    if (updatesOnArrival(architecture.kind) && store().end() && store().phases().size() == 1) {
        const Step step = typicalStep(store().scenario(), store().rounds()).value_or(newest);
        return store().holds(step) ? step : newest;
    }
    if (architecture.kind == ArchitectureKind::EagerMajority) {
        const Step step = recentMedianStep(store().rounds());
        return store().holds(step) && store().phaseOf(step) + 1 == store().phases().size() ? step
                                                                                           : newest;
    }
    if (architecture.kind != ArchitectureKind::LocalSgd || !m_player->hasSlice())
        return newest;
    const Step period = localStepCount(architecture), next = m_player->slice().round.step + 1;
    const bool continues = next % period > 0 && period - next % period < maxSteps && next <= newest;
    const Step step
        = continues ? next : (newest + 1) / period * period - std::min(period, maxSteps);
    return step >= 0 && store().holds(step) ? step : newest;
}

/// No old step is replayed as live. A new stall also interrupts a paused or replayed animation.
void RunNavigator::showStall(bool inProgress) {
    const bool followed = inProgress || m_stall;
    const std::optional<Stall> before
        = std::exchange(m_stall, followed ? stallOf(store()) : std::nullopt);
    if (!m_stall) {
        if (before) {
            const std::vector<ChangeEvent>& changes = store().changes();
            m_news = changes.empty() || changes.back().at <= before->since ? store().now()
                                                                           : changes.back().at;
            m_newsKind = News::Recovery;
            m_change.reset();
        }
        return;
    }
    const bool isNew
        = !before || before->isTotal() != m_stall->isTotal() || before->causes != m_stall->causes;
    const LensMode mode = m_player->mode();
    const bool follows = (mode == LensMode::Follow || mode == LensMode::Live)
        && (m_player->isPlaying() || m_player->isHeld()) && inProgress;
    if (store().end() && (isNew || m_player->isHeld()))
        m_player->setPlaying(false);
    if (!isNew && !follows)
        return;
    const std::vector<RoundRow>& rounds = store().rounds();
    if ((m_stall->isTotal() || isNew || !showTrainingWorkers())
        && (!m_player->isHeld() || (!rounds.empty() && m_newest != rounds.back().step))) {
        m_newest = rounds.empty() ? std::nullopt : std::optional(rounds.back().step);
        m_player->holdAtEnd(m_newest ? store().slice(*m_newest) : RoundSlice());
    }
}

/// Plays a recent step of the slowest worker that still trains; false if it has none yet.
bool RunNavigator::showTrainingWorkers() {
    const Rank slowest = *std::ranges::min_element(m_stall->training, {},
        [this](Rank worker) { return store().nodes()[static_cast<std::size_t>(worker)].step; });
    const RoundSlice slice = store().recentStepOf(slowest, store().phases().last().begin);
    if (slice.empty())
        return false;
    if (m_player->isHeld() || m_player->slice().round.begin < store().phases().last().begin)
        m_player->startAt(slice, slice.round.begin);
    else
        m_player->setNewest(slice);
    return true;
}

/// Whoever follows a run in slow motion is rounds behind it; a death must not wait for its turn.
void RunNavigator::showNews() {
    const std::vector<RoundRow>& rounds = store().rounds();
    if (!m_news || rounds.empty() || (rounds.back().end < *m_news && !store().end()))
        return;
    auto round = std::prev(rounds.end());
    while (round != rounds.begin() && std::prev(round)->end >= *m_news)
        --round;
    // A death that ends the run follows the last complete round, whose final frame shows it.
    const RoundSlice slice = store().slice(round->step);
    const News kind = std::exchange(m_newsKind, News::Other);
    // Just after a death, so that a paused frame shows it; other changes get a lead-in.
    const std::int64_t length = (slice.round.end - slice.round.begin).ps;
    const std::int64_t offset = kind == News::Recovery ? 1
        : kind == News::Death                          ? length / 1000
                                                       : -length / 10;
    const Time moment = std::clamp(*m_news + Time{offset}, slice.round.begin, slice.round.end);
    const bool follows = m_player->mode() == LensMode::Follow && m_player->isPlaying();
    m_news.reset();
    if (m_player->isHeld() || (follows && kind == News::Recovery))
        m_player->startAt(slice, moment);
    else if (follows)
        m_player->leapTo(slice, moment);
    else if (kind == News::Death && m_player->mode() != LensMode::Live)
        m_player->showRound(slice, moment);
    if (const auto newest = store().newestRound(); newest && *newest > slice.round.step)
        m_player->setNewest(store().unsortedSlice(*newest));
}

void RunNavigator::beginRun() {
    m_wanted.reset();
    m_asked.reset();
    m_read.clear();
    m_share.reset();
    m_worker = 0;
    emit grown();
}

void RunNavigator::setWorker(Rank worker) {
    if (worker >= 0 && worker < store().scenario().cluster.workers)
        m_worker = worker;
}

void RunNavigator::setShown(bool shown) {
    if (std::exchange(m_shown, shown) == shown)
        return;
    m_wanted.reset();
    emit grown();
}

std::optional<std::size_t> RunNavigator::shownRound() const {
    if (!m_shown || !m_player->hasSlice())
        return std::nullopt;
    return store().indexOf(m_player->slice().round.step);
}

std::optional<double> RunNavigator::position() const {
    const auto round = shownRound();
    if (!round) // a step that not all workers have finished comes after all rounds
        return m_stall && rounds() > 0 ? std::optional(double(rounds())) : std::nullopt;
    return static_cast<double>(*round) + shareOf(m_player->slice().round, m_player->moment());
}

std::size_t RunNavigator::roundAt(Time moment) const {
    const std::vector<RoundRow>& rounds = store().rounds();
    const bool common = hasCommonRounds(store().scenario().architecture.kind);
    const auto after = std::partition_point(rounds.begin(), rounds.end(),
        [&](const RoundRow& round) { return common ? round.begin <= moment : round.end < moment; });
    const std::ptrdiff_t index = after - rounds.begin() - (common ? 1 : 0);
    return static_cast<std::size_t>(
        std::clamp<std::ptrdiff_t>(index, 0, static_cast<std::ptrdiff_t>(rounds.size()) - 1));
}

void RunNavigator::goTo(Time moment) {
    if (rounds() == 0)
        return;
    // Rounds overlap by what the next one computes already: the one on screen stays.
    const RoundRow& round = m_player->slice().round;
    const auto here
        = m_player->mode() == LensMode::Live || moment < round.begin || moment > round.end
        ? std::nullopt
        : shownRound();
    goTo(Target{.round = here.value_or(roundAt(moment)), .moment = moment});
}

void RunNavigator::goToPosition(double position) {
    if (rounds() == 0)
        return;
    const double last = static_cast<double>(rounds() - 1);
    const double round = std::clamp(std::floor(position), 0.0, last);
    goTo(Target{.round = static_cast<std::size_t>(round),
        .place = Target::Place::Share,
        .share = std::clamp(position - round, 0.0, 1.0)});
}

void RunNavigator::goToBegin() {
    goToPosition(0);
}

void RunNavigator::goToEnd() {
    goToPosition(static_cast<double>(rounds()));
}

void RunNavigator::followLatest() {
    m_wanted.reset();
    m_player->setMode(LensMode::Follow);
    m_player->setPlaying(true);
    if (m_preview)
        return showPreviewStart();
    if (m_stall && isLive()) {
        showStall(true);
        return emit grown();
    }
    const auto newest = m_shown && !m_player->isHeld() ? store().newestRound() : std::nullopt;
    if (const auto slice = newest ? sliceAtHand(*newest) : std::nullopt)
        m_player->leapTo(*slice, slice->round.begin);
}

void RunNavigator::resumeFollowing() {
    const LensMode mode = m_player->mode();
    if (mode == LensMode::Live)
        m_player->setPlaying(true);
    else if (mode != LensMode::Follow || !m_player->isPlaying())
        followLatest();
}

void RunNavigator::step(Stride stride, int direction) {
    emit stepped();
    const auto round = shownRound();
    if (!round && m_shown && stride == Stride::Stop) // the step in which a run failed
        return m_player->step(direction);
    if (!round || direction == 0 || m_wanted)
        return;
    switch (stride) {
    case Stride::Stop:
    case Stride::MiniBatch:
        return stepToStop(stride, direction, *round);
    case Stride::Round:
        return stepByRounds(direction, *round);
    case Stride::WholeEpoch:
        break;
    }
    const std::vector<std::size_t> starts = epochStarts(store().rounds(), store().epochs());
    const auto epoch = std::ranges::upper_bound(starts, *round) - starts.begin() - 1;
    const auto target = std::size_t(epoch + direction);
    if (target >= starts.size())
        return stepByRounds(direction * std::int64_t(rounds()), *round);
    const std::size_t end = target + 1 < starts.size() ? starts[target + 1] : rounds();
    const std::size_t offset = *round - starts[std::size_t(epoch)];
    const std::size_t to = std::min(starts[target] + offset, std::max(end, starts[target] + 1) - 1);
    stepByRounds(std::int64_t(to) - std::int64_t(*round), *round);
}

void RunNavigator::present(int direction) {
    if (m_player->mode() == LensMode::Live)
        m_player->setMode(LensMode::Follow);
    if (!m_player->hasSlice())
        return;
    const Step before = m_player->slice().round.step;
    const Time from = m_player->moment();
    step(Stride::Stop, direction);
    const RoundRow& round = m_player->slice().round;
    if (round.step == before || direction > 0)
        m_player->glideFrom(round.step == before ? from : round.begin);
}

std::optional<Time> RunNavigator::stopBeside(Time moment, int direction) const {
    if (rounds() == 0)
        return std::nullopt;
    // Rounds overlap, so the round before may still have a later stop.
    const std::size_t here = roundAt(moment);
    std::optional<Time> nearest;
    for (std::size_t round = here - std::min<std::size_t>(here, 1);
        round < std::min(here + 2, rounds()); ++round)
        if (const auto slice = sliceAtHand(store().rounds()[round].step))
            for (const Time stop : stopsOf(*slice))
                if (direction > 0 ? stop > moment && stop < nearest.value_or(Time::max())
                                  : stop < moment && (!nearest || stop > *nearest))
                    nearest = stop;
    return nearest;
}

std::vector<Time> RunNavigator::stops(const RoundSlice& slice, Stride stride) const {
    if (stride == Stride::Stop)
        return &slice == &m_player->slice() ? m_player->stops() : stopsOf(slice);
    std::vector<Time> begins;
    const auto worker = static_cast<std::size_t>(m_worker);
    if (worker >= slice.states.size())
        return begins;
    const bool common = hasCommonRounds(store().scenario().architecture.kind);
    for (const StateEvent& state : slice.states[worker]) {
        const bool ofRound = common ? state.step == slice.round.step : state.at < slice.round.end;
        if (state.state == NodeState::Compute && ofRound && state.at >= slice.round.begin)
            begins.push_back(state.at);
    }
    return begins;
}

void RunNavigator::stepToStop(Stride stride, int direction, std::size_t round) {
    const std::vector<Time> here = stops(m_player->slice(), stride);
    const Time now = m_player->moment();
    if (direction > 0) {
        const auto next = std::upper_bound(here.begin(), here.end(), now);
        if (next != here.end())
            return goTo(Target{.round = round, .moment = *next});
        if (round + 1 < rounds())
            goTo(Target{.round = round + 1, .place = Target::Place::FirstStop, .stride = stride});
        return;
    }
    const auto before = std::lower_bound(here.begin(), here.end(), now);
    if (before != here.begin())
        return goTo(Target{.round = round, .moment = *std::prev(before)});
    if (round > 0)
        goTo(Target{.round = round - 1, .place = Target::Place::LastStop, .stride = stride});
}

void RunNavigator::stepByRounds(std::int64_t count, std::size_t from) {
    const Time now = m_player->moment();
    if (!m_share || m_shareMoment != now)
        m_share = shareOf(m_player->slice().round, now);
    const auto last = static_cast<std::int64_t>(rounds()) - 1;
    const std::int64_t to
        = std::clamp<std::int64_t>(static_cast<std::int64_t>(from) + count, 0, last);
    const double share = *m_share;
    goTo(Target{
        .round = static_cast<std::size_t>(to), .place = Target::Place::Share, .share = share});
    m_share = share;
    m_shareMoment = m_player->moment();
}

/// The next round; at the end of a run that still grows the lens follows it again.
void RunNavigator::playOn() {
    const auto round = shownRound();
    // In the last steps of a preview, workers stop although the setup's run would go on.
    if (round && *round + 1 < rounds() - (m_preview ? rounds() / 8 : 0))
        return goTo(Target{.round = *round + 1, .place = Target::Place::Share, .play = true});
    if (m_preview)
        showPreviewStart();
    else if (store().end() || (!round && !m_stall))
        m_player->setPlaying(false);
    else if (m_stall)
        followLatest();
    else
        m_player->setMode(LensMode::Follow);
}

std::optional<RoundSlice> RunNavigator::sliceAtHand(Step step) const {
    if (store().holds(step))
        return store().slice(step);
    const auto read = std::find_if(m_read.begin(), m_read.end(),
        [step](const RoundSlicePointer& slice) { return slice->round.step == step; });
    return read != m_read.end() ? std::optional(**read) : std::nullopt;
}

void RunNavigator::fetch(Step step) {
    if (!m_wanted)
        ask(step);
}

void RunNavigator::goTo(const Target& target) {
    m_share.reset();
    if (!target.play)
        m_player->setPlaying(false);
    const Step step = store().rounds()[target.round].step;
    if (m_player->hasSlice() && m_player->mode() != LensMode::Live
        && m_player->slice().round.step == step)
        return show(target, m_player->slice());
    if (const auto slice = sliceAtHand(step))
        return show(target, *slice);
    m_wanted = target;
    ask(step);
}

/// Where the round has no stop of the wanted kind its neighbour is tried.
void RunNavigator::show(const Target& target, const RoundSlice& slice) {
    m_wanted.reset();
    Time moment = target.moment;
    if (target.place == Target::Place::Share) {
        moment = momentAt(slice.round, target.share);
    } else if (target.place != Target::Place::Moment) {
        const std::vector<Time> times = stops(slice, target.stride);
        const bool on = target.place == Target::Place::FirstStop;
        Target next = target;
        next.round += on ? 1 : std::size_t(-1);
        if (times.empty()) {
            if (next.round < rounds() && ++next.tried < roundsTried)
                goTo(next);
            return;
        }
        moment = on ? times.front() : times.back();
    }
    moment = std::clamp(moment, slice.round.begin, std::max(slice.round.begin, slice.round.end));
    const bool same = m_player->hasSlice() && m_player->mode() != LensMode::Live
        && m_player->slice().round.step == slice.round.step;
    if (!same)
        m_player->showRound(slice, moment);
    else if (!target.play)
        m_player->seekTo(moment);
    emit arrived();
}

void RunNavigator::ask(Step step) {
    if (m_asked && !m_sinceAsked.hasExpired(answerPatienceMs))
        return; // one at a time; the newest wish comes next
    m_asked = step;
    m_sinceAsked.start();
    emit roundWanted(step);
}

void RunNavigator::takeRound(const RoundSlicePointer& slice) {
    m_asked.reset();
    m_read.push_back(slice);
    if (m_read.size() > roundsRemembered)
        m_read.pop_front();
    if (m_wanted && m_wanted->round < rounds()) {
        const Target target = *m_wanted;
        m_wanted.reset();
        goTo(target);
    }
    emit fetched();
}

void RunNavigator::missRound(Step step, const QString& sentence) {
    m_asked.reset();
    const bool wanted
        = m_wanted && m_wanted->round < rounds() && store().rounds()[m_wanted->round].step == step;
    if (!wanted)
        return m_wanted ? goTo(Target(*m_wanted)) : void();
    m_wanted.reset();
    m_player->setPlaying(false);
    emit refused(tr("Cannot replay this step. %1").arg(sentence));
}

} // namespace ringside
