// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/race/race_window.h"

#include "engine/scenario/adaptation.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster_links.h"
#include "engine/scenario/run_kind.h"
#include "views/figure/chart_panel.h"
#include "views/portable/words/catalog_words.h"
#include "views/race/race_clock.h"
#include "views/race/race_details.h"
#include "views/race/race_lane.h"
#include "views/race/race_results.h"
#include "views/scenario/architecture_box.h"
#include "views/scenario/forecast.h"
#include "views/session/short_simulation.h"
#include "views/widgets/enlarge_area.h"
#include "views/widgets/plain_label.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QKeyEvent>
#include <QPushButton>
#include <QStackedWidget>

#include <algorithm>
#include <array>
#include <limits>
#include <utility>

namespace ringside {

namespace {

constexpr int addedSlowdown = 4;
constexpr std::array<ArchitectureKind, mostRacers> defaultRacers{ArchitectureKind::Ring,
    ArchitectureKind::EagerSolo, ArchitectureKind::EagerMajority, ArchitectureKind::Ps};

} // namespace

RaceWindow::RaceWindow(const Measurements& measurements, const QString& coordinator,
    const QString& runs, QWidget* parent)
    : QWidget(parent)
    , m_measurements(measurements)
    , m_runner(coordinator, runs)
    , m_laneRow(new QHBoxLayout)
    , m_start(new QPushButton(tr("&Start")))
    , m_options(new QPushButton(tr("&Options and table")))
    , m_straggler(new QCheckBox(tr("Add a stra&ggler (× %1)").arg(addedSlowdown)))
    , m_clock(new RaceClock)
    , m_details(new RaceDetails)
    , m_waiting(new ChartPanel)
    , m_quality(new ChartPanel)
    , m_summary(wrappedLabel({}, "value", this)) {
    setObjectName(QStringLiteral("race"));
    setAccessibleName(tr("Side by side"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(8, 0, 8, 4);
    column->setSpacing(4);
    column->addLayout(makeControls());
    auto* panels = new QWidget;
    auto* rows = new QVBoxLayout(panels);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->addLayout(m_laneRow, 51);
    rows->addWidget(makeResults(), 49);
    auto* area = new EnlargeArea(panels); // the transport stays visible
    area->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    area->setMinimumHeight(400);
    column->addWidget(area, 1);
    column->addWidget(m_summary);
    showLanes();

    m_refresh.setSingleShot(true);
    m_refresh.setInterval(250);
    connect(&m_refresh, &QTimer::timeout, this, &RaceWindow::refresh);
    connect(&m_runner, &RaceRunner::changed, this, &RaceWindow::scheduleRefresh);
    connect(&m_runner, &RaceRunner::finished, this, &RaceWindow::refresh);
    connect(m_details, &RaceDetails::changed, this, &RaceWindow::showLanes);
}

QBoxLayout* RaceWindow::makeControls() {
    m_start->setObjectName(QStringLiteral("run"));
    m_start->setProperty("primary", true);
    m_start->setDefault(true);
    m_straggler->setChecked(true);
    m_straggler->setToolTip(
        tr("The scenario has no straggler. This slows the last worker in these runs only."));
    m_options->setObjectName(QStringLiteral("toggle"));
    m_options->setCheckable(true);
    m_options->setFocusPolicy(Qt::TabFocus);
    connect(m_start, &QPushButton::clicked, this,
        [this] { m_runner.running() ? m_runner.stop() : start(); });
    connect(m_straggler, &QCheckBox::toggled, this, &RaceWindow::refresh);
    auto* row = new QHBoxLayout;
    row->setSpacing(12);
    row->addWidget(m_start);
    row->addWidget(m_straggler);
    row->addWidget(m_clock, 1);
    row->addWidget(m_options);
    return row;
}

QWidget* RaceWindow::makeResults() {
    auto* charts = new QWidget;
    auto* row = new QHBoxLayout(charts);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(m_waiting, 1);
    row->addWidget(m_quality, 1);
    auto* stack = new QStackedWidget;
    stack->addWidget(charts);
    stack->addWidget(m_details);
    connect(m_options, &QPushButton::toggled, stack, [this, stack](bool on) {
        stack->setCurrentIndex(on ? 1 : 0);
        if (on)
            m_details->findChild<QComboBox*>()->setFocus();
    });
    return stack;
}

void RaceWindow::showLanes() {
    while (m_lanes.size() < m_details->laneCount()) {
        auto* lane = new RaceLane(int(m_lanes.size()) + 1);
        lane->box()->setKind(defaultRacers.at(m_lanes.size()));
        lane->setTheme(m_theme);
        connect(lane->box(), &QComboBox::currentIndexChanged, this, &RaceWindow::refresh);
        connect(lane, &RaceLane::grown, this, &RaceWindow::scheduleRefresh);
        connect(m_clock, &RaceClock::moved, lane, &RaceLane::setTime);
        m_laneRow->addWidget(lane, 1);
        m_lanes.push_back(lane);
    }
    for (std::size_t index = 0; index < m_lanes.size(); ++index)
        m_lanes[index]->setVisible(index < m_details->laneCount());
    refresh();
}

void RaceWindow::setScenario(const Scenario& scenario) {
    m_scenario = scenario;
    refresh();
}

void RaceWindow::setTheme(const Theme& theme) {
    m_theme = theme;
    for (RaceLane* lane : m_lanes)
        lane->setTheme(theme);
    m_clock->setTheme(theme);
    m_waiting->setTheme(theme);
    m_quality->setTheme(theme);
}

void RaceWindow::setMode(RaceMode mode) {
    m_details->setMode(mode);
}

void RaceWindow::setChosen(const std::vector<ArchitectureKind>& kinds) {
    m_details->setLaneCount(kinds.size());
    for (std::size_t index = 0; index < std::min(kinds.size(), m_lanes.size()); ++index)
        m_lanes[index]->box()->setKind(kinds[index]);
}

std::vector<ArchitectureKind> RaceWindow::chosen() const {
    std::vector<ArchitectureKind> kinds(m_details->laneCount());
    for (std::size_t index = 0; index < kinds.size(); ++index)
        kinds[index] = m_lanes[index]->box()->kind();
    return kinds;
}

/// Puts the scenario's architecture in a lane. A split model races against the other split.
void RaceWindow::followKind() {
    const ArchitectureKind kind = m_scenario.architecture.kind;
    const ArchitectureKind previous = std::exchange(m_followedKind, kind);
    if (splitsModel(kind) != splitsModel(previous)) {
        std::vector<ArchitectureKind> kinds(defaultRacers.begin(), defaultRacers.end());
        if (splitsModel(kind))
            kinds = {ArchitectureKind::Pipeline, ArchitectureKind::Tensor};
        setChosen(kinds);
    }
    if (previous != kind && std::ranges::count(chosen(), kind) == 0)
        m_lanes.front()->box()->setKind(kind);
}

Scenario RaceWindow::nextScenario() const {
    Scenario scenario = m_scenario;
    if (scenario.cluster.stragglers.empty() && m_straggler->isChecked())
        scenario.cluster.stragglers
            = {{.worker = scenario.cluster.workers - 1, .factor = addedSlowdown}};
    if (m_details->mode() == RaceMode::Simulated) {
        scenario.cluster.emulate = true;
        if (scenario.cluster.compute.kind == ComputeKind::Measured)
            if (const auto seconds = computeSecondsOf(scenario, m_measurements))
                scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = *seconds};
    }
    if (!isTimingStudy(scenario))
        return scenario;
    const bool flatten = scenario.cluster.gpusPerNode && rackCount(scenario.cluster) > 1
        && !std::ranges::all_of(chosen(), spansRacks);
    ShortSimulation simulation
        = shortSimulation(flatten ? withGpusPerNode(scenario, 1) : scenario, chosen());
    QStringList notes{tr("Only the timing is simulated."), simulation.reduction};
    if (flatten)
        notes << tr("Each GPU gets its own network link, because not all of these architectures "
                    "support multi-GPU nodes.");
    simulation.scenario.notes = notes.join(u' ').simplified().toStdString();
    return simulation.scenario;
}

void RaceWindow::resetLanes(std::size_t from) {
    const Scenario scenario = nextScenario();
    for (std::size_t index = from; index < m_lanes.size(); ++index) {
        const Adaptation adapted = adapt(
            scenario, m_lanes[index]->box()->kind(), {.scope = AdaptationScope::Comparison});
        m_lanes[index]->reset(adapted.errors.empty() ? adapted.scenario : scenario);
    }
}

void RaceWindow::start() {
    if (m_runner.running())
        return;
    resetLanes(0);
    m_startedScenario = nextScenario();
    m_clock->setRange(0, 0, true);
    m_clock->setPlaying(m_autoplay);
    m_runner.start(m_startedScenario, chosen(), m_details->mode());
    setFocus(); // Space now pauses the replay instead of pressing Stop
    refresh();
}

void RaceWindow::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Space)
        m_clock->toggle();
    else
        QWidget::keyPressEvent(event);
}

void RaceWindow::scheduleRefresh() {
    if (!m_refresh.isActive())
        m_refresh.start();
}

void RaceWindow::refresh() {
    if (!isVisible())
        return;
    const std::vector<Racer>& racers = m_runner.racers();
    const bool running = m_runner.running();
    if (!running)
        followKind();
    m_start->setText(running ? tr("&Stop") : tr("&Start"));
    m_straggler->setVisible(m_scenario.cluster.stragglers.empty());
    m_straggler->setEnabled(!running);
    for (std::size_t index = 0; index < racers.size(); ++index) {
        m_lanes[index]->box()->setEnabled(!running);
        m_lanes[index]->setRacer(racers[index]);
    }
    resetLanes(racers.size());
    m_details->setRacers(racers, running);
    updateClock();
    showSummary();
    showCharts();
}

/// The clock runs to the end of the longest run, but never past a run that is still growing.
void RaceWindow::updateClock() {
    constexpr double unlimited = std::numeric_limits<double>::max();
    double end = 0, step = 0, limit = unlimited;
    for (std::size_t index = 0; index < m_runner.racers().size(); ++index) {
        const RacerState state = m_runner.racers()[index].state;
        const double recorded = m_lanes[index]->recordedSeconds();
        end = std::max(end, recorded);
        step = std::max(step, m_lanes[index]->stepSeconds());
        if (state == RacerState::Running || (state != RacerState::Failed && recorded <= 0))
            limit = std::min(limit, recorded);
    }
    m_clock->setRange(std::min(end, limit), step, limit < unlimited);
}

void RaceWindow::showSummary() {
    const std::vector<Racer>& racers = m_runner.racers();
    QStringList parts;
    if (m_runner.running()) {
        // One figure for all: progress in wall time does not tell which architecture is faster.
        double progress = 0;
        for (const Racer& racer : racers)
            progress += racer.progress / double(racers.size());
        parts << capital(tr("running, %1 %").arg(int(100 * progress)));
    }
    if (const Scenario shown = racers.empty() ? nextScenario() : m_startedScenario;
        isTimingStudy(shown))
        parts << (m_runner.running() ? QString() : raceSummary(racers, m_details->finishLine(), 0))
              << QString::fromStdString(shown.notes);
    else if (racers.empty() || m_runner.running())
        parts << tr("Each architecture trains with the same initial weights, stragglers and "
                    "samples per epoch.");
    else
        parts << raceSummary(racers, m_details->finishLine(), m_details->target())
              << raceWarning(racers);
    if (!racers.empty()
        && (nextScenario() != m_startedScenario
            || !std::ranges::equal(chosen(), racers, {}, {}, &Racer::kind)))
        parts << tr("The settings have changed since these runs.");
    parts.removeAll(QString());
    m_summary->setText(parts.join(QStringLiteral("  ·  ")));
}

void RaceWindow::showCharts() {
    std::vector<Racer> racers(m_runner.racers().size());
    for (std::size_t index = 0; index < racers.size(); ++index)
        racers[index] = m_lanes[index]->results();
    const bool complete
        = std::ranges::count(racers, RacerState::Done, &Racer::state) == std::ssize(racers);
    const QString mode
        = runKindText(m_runner.mode() == RaceMode::Simulated ? RunKind::Simulated
                                                             : kindOfProcesses(m_startedScenario));
    const auto draw = [&](ChartPanel* panel, Figure figure) {
        if (!figure.isEmpty())
            figure.subtitle = (complete ? tr("%1, whole run") : tr("%1, so far")).arg(mode);
        figure.stamps << mode;
        panel->setFigure(figure);
    };
    m_quality->setVisible(!isTimingStudy(racers.empty() ? m_scenario : m_startedScenario));
    draw(m_waiting, raceWaitFigure(racers));
    draw(m_quality, raceQualityFigure(racers, m_details->finishLine(), m_details->target()));
}

} // namespace ringside
