// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/compare/variant_lane.h"

#include "engine/scenario/workload.h"
#include "views/results/run_model.h"
#include "views/stage/stage_view.h"
#include "views/timeline/timeline_view.h"

#include <QVBoxLayout>

#include <limits>

namespace ringside {

VariantLane::VariantLane(QWidget* parent)
    : QWidget(parent)
    , m_animation(new StageView) {
    m_animation->offerPictures();
    m_animation->setAsking(false);
    m_animation->setMinimumSize(200, 170);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(m_animation, 2);
    createReplay();
}

VariantLane::~VariantLane() = default;

void VariantLane::createReplay() {
    m_timeline.reset();
    m_run = std::make_unique<RunModel>();
    m_timeline = std::make_unique<TimelineView>(m_run->navigator());
    m_opened = false;
    m_seconds = 0;
    m_run->player()->setShown(false); // the shared clock moves it
    m_run->connectPlayback();
    m_animation->follow(m_run->navigator());
    // The player limits a moment to its step, while eager steps overlap; see onArrived().
    disconnect(m_run->player(), &LensPlayer::momentChanged, m_animation, nullptr);
    connect(m_run->navigator(), &RunNavigator::arrived, this, &VariantLane::onArrived);
    // The shared clock waits for the other lanes, and the replay would follow the run meanwhile.
    connect(m_run->navigator(), &RunNavigator::grown, this, [this, isPlaced = false]() mutable {
        if (m_run->navigator()->rounds() > 0 && !std::exchange(isPlaced, true))
            m_run->navigator()->goTo(Time::fromSeconds(m_seconds));
    });
    connect(m_run->navigator(), &RunNavigator::grown, this, &VariantLane::grown);
    connect(m_run.get(), &RunModel::totalsChanged, this, &VariantLane::grown);

    TimelineView* timeline = m_timeline.get();
    timeline->setTheme(m_theme);
    timeline->setMinimumSize(200, 100);
    timeline->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    static_cast<QBoxLayout*>(layout())->addWidget(timeline, 1);
    timeline->setVisible(m_showsTimeline);
    connect(timeline, &TimelineView::seekRequested, this,
        [this](Time moment) { emit timeChosen(moment.seconds() - m_origin); });
    connect(timeline, &TimelineView::rangeChosen, this, [this](AxisRange range) {
        emit rangeChosen({range.from - m_origin, range.to - m_origin});
    });
}

void VariantLane::setShowsTimeline(bool shown) {
    m_showsTimeline = shown;
    m_timeline->setVisible(shown && !m_isOutOfMemory);
}

void VariantLane::setTheme(const Theme& theme) {
    m_theme = theme;
    m_animation->setTheme(theme);
    m_timeline->setTheme(theme);
}

void VariantLane::setRun(
    const Comparison::Entry& entry, const RunSetRow* row, SceneContext context) {
    if (supports(entry.scenario, Capability::GpuCosts)) // its run may be a smaller one
        context.setup = entry.scenario;
    m_animation->setContext(context);
    const Scenario& scenario = entry.scenario;
    const RunSetRow next = row ? *row : RunSetRow{.scenario = scenario, .state = RunState::Failed};
    if (m_opened && next.id != m_row.id)
        createReplay();
    if (!m_opened && (next.id != m_row.id || scenario != m_row.scenario || m_name.isEmpty()))
        m_animation->setScenario(scenario);
    m_name = entry.label();
    m_row = next;
    m_row.run = entry.run;
    m_timeline->setVariantName(m_name);
    m_isOutOfMemory = showsOutOfMemory(scenario, context);
    setShowsTimeline(m_showsTimeline);
    if (m_row.progress > 0 && !std::exchange(m_opened, true))
        m_run->session().open(m_row.file);
    if (m_opened && m_row.run)
        m_run->stopTotals();
}

bool VariantLane::isGrowing() const {
    const bool loading = m_opened && m_row.state == RunState::Done && !m_run->store().end()
        && m_row.run->result.ended;
    return m_row.isPending() || loading;
}

DisplayedRun VariantLane::displayed() const {
    DisplayedRun run
        = displayedRun(m_run->session(), m_run->player()->slice(), Time::fromSeconds(m_seconds));
    run.name = m_name;
    run.timelineSteps = m_timeline->shownSteps();
    run.origin = Time::fromSeconds(m_origin);
    if (m_row.isPending())
        run.file.clear();
    return run;
}

ChartRun VariantLane::chartRun() const {
    const RunStore& store = m_run->store();
    ChartRun run{
        .store = &store, .path = m_row.file.toStdString(), .name = m_name, .origin = m_origin};
    if (!store.run())
        return run;
    run.results = m_row.run;
    if (run.results)
        return run;
    ComparedRun partial{.path = run.path,
        .standing = m_row.isPending() ? RunStanding::Growing : RunStanding::Stopped};
    partial.result = {.scenario = m_row.scenario,
        .run = *store.run(),
        .ended = false,
        .epochs = store.epochs(),
        .evaluations = store.evaluations()};
    run.totals = m_run->totals();
    run.results = std::make_shared<const ComparedRun>(std::move(partial));
    return run;
}

double VariantLane::stepStart(Step step) const {
    const std::vector<RoundRow>& rounds = m_run->store().rounds();
    return rounds.empty() || step <= 0
        ? 0
        : rounds[std::size_t(std::min<Step>(step, std::ssize(rounds)) - 1)].end.seconds();
}

double VariantLane::phaseStart() const {
    return m_row.run && m_row.run->phase() ? stepStart(m_row.run->phase()->firstStep) : 0;
}

/// Just before the end of that phase's last step; unlimited if no other phase follows.
double VariantLane::phaseEnd() const {
    const ComparedPhase* phase = m_row.run ? m_row.run->phase() : nullptr;
    return phase && phase->end ? stepStart(phase->firstStep + phase->metrics.steps) - 1e-9
                               : std::numeric_limits<double>::max();
}

double VariantLane::recordedSeconds() const {
    if (m_run->navigator()->rounds() == 0)
        return 0;
    const RunStore& store = m_run->store();
    const Time end = store.end() ? store.end()->cluster : store.rounds().back().end;
    return std::max(0.0, std::min(end.seconds(), phaseEnd()) - m_origin);
}

double VariantLane::stepSeconds() const {
    const std::vector<RoundRow>& rounds = m_run->store().rounds();
    if (m_row.run && m_row.run->phase() && m_row.run->phase()->metrics.steps > 0)
        return m_row.run->phase()->metrics.stepSeconds;
    return rounds.empty() ? 0 : rounds.back().end.seconds() / double(rounds.size());
}

std::optional<double> VariantLane::stopBeside(double seconds, int direction) const {
    const double margin = direction * stepSeconds() / 2000;
    const std::optional<Time> stop
        = m_run->navigator()->stopBeside(Time::fromSeconds(m_origin + seconds + margin), direction);
    return stop ? std::optional(stop->seconds() - m_origin) : std::nullopt;
}

void VariantLane::setTime(double seconds, AxisRange range) {
    m_seconds = seconds + m_origin;
    m_seconds = std::min(m_seconds, phaseEnd()); // its name does not hold beyond
    m_range = {range.from + m_origin, range.to + m_origin};
    if (m_run->navigator()->rounds() > 0)
        m_run->navigator()->goTo(Time::fromSeconds(m_seconds));
}

void VariantLane::onArrived() {
    m_animation->setMoment(
        std::min(Time::fromSeconds(m_seconds), m_run->player()->slice().round.end), {});
    m_timeline->show(m_range, TimelineUnit::Seconds);
}

} // namespace ringside
