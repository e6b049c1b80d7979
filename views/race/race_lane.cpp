// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/race/race_lane.h"

#include "views/charts/run_tally.h"
#include "views/playback/run_navigator.h"
#include "views/portable/words/catalog_words.h"
#include "views/race/race_results.h"
#include "views/scenario/architecture_box.h"
#include "views/stage/stage_view.h"
#include "views/widgets/enlarge_area.h"
#include "views/widgets/plain_label.h"

#include <QBoxLayout>

#include <algorithm>

namespace ringside {

struct RaceLane::Replay {
    Session session{SessionPaths{}};
    LensPlayer player;
    RunNavigator navigator{session.store(), &player};
    TallyFeed tally;
};

RaceLane::RaceLane(int number, QWidget* parent)
    : QFrame(parent)
    , m_box(new ArchitectureBox)
    , m_status(new ElidedLabel("secondary"))
    , m_animation(new StageView) {
    setObjectName(QStringLiteral("panel"));
    m_box->setAccessibleName(tr("Architecture %1").arg(number));
    m_box->setMinimumWidth(130); // four lanes must fit
    m_animation->setAsking(false);
    m_animation->setMinimumSize(200, 180);
    auto* header = new QHBoxLayout;
    header->setContentsMargins(6, 4, 4, 0);
    header->setSpacing(8);
    header->addWidget(m_box);
    m_status->setMinimumWidth(60);
    header->addWidget(m_status, 1);
    header->addWidget(new EnlargeButton(this));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(1, 1, 1, 1);
    column->setSpacing(0);
    column->addLayout(header);
    column->addWidget(m_animation, 1);
}

RaceLane::~RaceLane() = default;

void RaceLane::setTheme(const Theme& theme) {
    m_box->setTheme(theme);
    m_animation->setTheme(theme);
}

void RaceLane::reset(const Scenario& scenario) {
    m_replay.reset();
    m_racer = {};
    m_seconds = 0;
    m_status->clear();
    m_animation->setScenario(scenario);
}

void RaceLane::setRacer(const Racer& racer) {
    m_racer = racer;
    if (!m_replay && racer.progress > 0)
        open();
    showStatus();
}

void RaceLane::open() {
    m_replay = std::make_unique<Replay>();
    Replay* replay = m_replay.get();
    replay->player.setShown(false); // the shared clock moves it
    replay->navigator.follow(replay->session);
    m_animation->follow(&replay->navigator);
    disconnect(&replay->player, &LensPlayer::momentChanged, m_animation, nullptr);
    connect(&replay->navigator, &RunNavigator::arrived, this, [this, replay] {
        m_animation->setMoment(
            std::min(Time::fromSeconds(m_seconds), replay->player.slice().round.end), {});
    });
    connect(&replay->navigator, &RunNavigator::grown, this, &RaceLane::grown);
    connect(&replay->session, &Session::openFailed, this,
        [this](const QString&, const QString& error) { m_status->setText(error); });
    replay->tally.begin(m_racer.scenario);
    if (m_racer.state == RacerState::Running)
        connect(&replay->session, &Session::batchArrived, &replay->tally, &TallyFeed::add);
    replay->session.open(m_racer.record);
}

Racer RaceLane::results() const {
    Racer racer = m_racer;
    if (m_replay && racer.accounts.empty()) {
        racer.evaluations = m_replay->session.store().evaluations();
        if (const RunTotalsPointer& totals = m_replay->tally.totals())
            racer.accounts = totals->accounts;
    }
    return racer;
}

double RaceLane::recordedSeconds() const {
    if (!m_replay || m_replay->navigator.rounds() == 0)
        return 0;
    return std::max(m_racer.seconds, m_replay->session.store().rounds().back().end.seconds());
}

double RaceLane::stepSeconds() const {
    if (recordedSeconds() <= 0)
        return 0;
    const std::vector<RoundRow>& rounds = m_replay->session.store().rounds();
    return rounds.back().end.seconds() / double(rounds.size());
}

void RaceLane::setTime(double seconds) {
    if (recordedSeconds() <= 0)
        return;
    m_seconds = seconds;
    m_replay->navigator.goTo(Time::fromSeconds(seconds));
    showStatus();
}

void RaceLane::showStatus() {
    const bool loss = isRaceOfLoss(m_racer.scenario);
    QString text;
    if (m_racer.state == RacerState::Failed)
        text = m_racer.reason;
    else if (m_racer.state == RacerState::Waiting)
        text = tr("queued");
    else if (m_racer.state == RacerState::Running)
        text = tr("running");
    else if (m_seconds >= m_racer.seconds)
        text = tr("finished after %1").arg(raceTimeText(m_racer.seconds));
    else if (const auto quality = qualityAt(m_racer, m_seconds, FinishLine::TimeToTarget, loss))
        text = (loss ? tr("loss %1") : tr("accuracy %1")).arg(raceQualityText(*quality, loss));
    if (m_racer.kind != m_box->kind())
        text = tr("still showing %1").arg(architectureShortName(m_racer.kind));
    m_status->setText(text);
}

} // namespace ringside
