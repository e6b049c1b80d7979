// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/scaling_runs.h"

#include "engine/answer/recorded_points.h"
#include "engine/answer/short_simulation.h"
#include "engine/library/run_series.h"
#include "engine/prediction/calibration_cache.h"
#include "engine/scenario/cluster/random_timing.h"
#include "engine/scenario/equivalence.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"
#include "views/advice/remedy_row.h"
#include "views/charts/chart_column.h"
#include "views/charts/run_figures.h"
#include "views/figure/chart_panel.h"
#include "views/figure/figure_export.h"
#include "views/scenario/scenario_name.h"
#include "views/widgets/background.h"
#include "views/widgets/enlarge_area.h"
#include "views/widgets/save_dialog.h"
#include "views/window/auto_calibration.h"

#include <QActionGroup>
#include <QClipboard>
#include <QGuiApplication>
#include <QMainWindow>
#include <QMenu>
#include <QPushButton>

namespace ringside {

namespace {

constexpr int scalingEpochs = 3;

Scenario exampleNamed(std::string_view name) {
    return scenarioFromJson(
        std::ranges::find(builtInScenarios(), name, &BuiltInScenario::name)->text);
}

bool wasDisturbed(const RunSetRow& row) {
    return row.run && row.run->result.run.disturbance != Disturbance::None;
}

} // namespace

ScalingRuns::ScalingRuns(Workbench& bench, ChartColumn* charts, AutoCalibration* calibration)
    : QObject(bench.window)
    , m_bench(bench)
    , m_charts(charts)
    , m_calibration(calibration)
    , m_action(bench.menus.run->addAction({}, this, &ScalingRuns::toggleScaling))
    , m_measure(bench.menus.unlisted->addAction({}, this, &ScalingRuns::toggleMeasuring))
    , m_scalingButton(makeButton(m_action))
    , m_range(makeRangeMenu())
    , m_queue(bench.paths.coordinator, bench.paths.runs) {
    m_action->setObjectName(QStringLiteral("scalingRuns"));
    m_action->setShortcut(QKeySequence(Qt::CTRL | Qt::Key_F5));
    m_action->setToolTip(
        tr("Runs each curve in the chart at each worker count. A run lasts at most %1 epochs")
            .arg(scalingEpochs));
    m_measure->setObjectName(QStringLiteral("measure"));
    m_measure->setToolTip(tr("Tests the model: times a few steps of each curve on real TCP links "
                             "that are limited to the bandwidth of the setup"));
    auto* options = new QMenu(tr("Runs"), charts);
    options->addAction(m_measure);
    options->addAction(m_action);
    options->addMenu(m_range);
    charts->setEpochTimeControls({makeButton(m_measure), m_scalingButton}, options);
    m_queue.setGate([&bench, calibration](const Scenario& next) {
        return kindOfProcesses(next) != RunKind::Measured // which needs the cores for itself
            || (bench.session.state() == SessionState::Idle && !calibration->ensure());
    });
    connect(calibration, &AutoCalibration::finished, &m_queue, &RunQueue::advance);
    connect(
        &bench.session, &Session::stateChanged, &m_queue, &RunQueue::advance, Qt::QueuedConnection);
    connect(&bench.session, &Session::stateChanged, this, &ScalingRuns::stopDisturbedMeasurement);
    connect(&bench.setup, &SetupEdits::changed, this, &ScalingRuns::stopDisturbedMeasurement);
    connect(&bench.session, &Session::scenarioChanged, this, &ScalingRuns::showState);
    connect(bench.player, &LensPlayer::playingChanged, this, [this] {
        if (m_bench.player->isPlaying() && m_shapesLinks)
            stop(); // the run and its animation would share the cores
        refreshVerdict();
    });
    m_verdictTimer.setSingleShot(true);
    m_verdictTimer.callOnTimeout(this, &ScalingRuns::refreshVerdict);
    const auto refreshSoon = [this] { m_verdictTimer.start(); };
    connect(&bench.session, &Session::runReplaced, this, [this] {
        emit modelTested({});
        m_verdictTimer.start();
    });
    connect(&bench.measurements, &Measurements::changed, this, refreshSoon);
    connect(charts, &ChartColumn::shownChartChanged, this, refreshSoon);
    // The chart follows an edit only when the run has applied it.
    connect(&bench.results, &RunResults::changed, this, [this, shown = CurveRequests()]() mutable {
        if (const CurveRequests now = m_bench.results.curveRequests();
            std::exchange(shown, now) != now)
            m_verdictTimer.start();
    });
    connect(&m_queue, &RunQueue::changed, this, &ScalingRuns::showState);
    connect(&m_queue, &RunQueue::rowEnded, this, &ScalingRuns::onRunEnded);
    connect(&m_queue, &RunQueue::runSaved, this, &ScalingRuns::runKept);
    showState();
}

QPushButton* ScalingRuns::makeButton(QAction* action) {
    auto* button = new QPushButton;
    button->setObjectName(QStringLiteral("header"));
    connect(button, &QPushButton::clicked, action, &QAction::trigger);
    connect(action, &QAction::changed, button, [action, button] {
        button->setText(action->iconText());
        button->setToolTip(action->toolTip());
        button->setEnabled(action->isEnabled());
    });
    return button;
}

QMenu* ScalingRuns::makeRangeMenu() {
    auto* menu = new QMenu(tr("Run up to"), m_charts);
    auto* group = new QActionGroup(menu);
    for (const int workers : {2, 3, 4, 5, 6, 7, 8, 12, 16, 24, 32}) {
        QAction* action
            = group->addAction(menu->addAction(workersText(workers), this, [this, workers] {
                  m_maxWorkers = workers;
                  showState();
              }));
        action->setCheckable(true);
        action->setChecked(workers == m_maxWorkers);
    }
    return menu;
}

void ScalingRuns::stop() {
    const bool wasMeasuring = m_shapesLinks && !m_queue.rows().empty();
    ++m_series;
    m_isPlanning = false;
    m_queue.clear();
    if (wasMeasuring)
        m_verdictStart = tr("Stopped early.");
    refreshVerdict();
}

void ScalingRuns::beginSeries(int maxWorkers) {
    emit modelTested({});
    m_load = {};
    m_verdictStart = m_verdictEnd = m_omissions = QString();
    m_startedFrom = m_bench.setup.scenario();
    m_curves
        = curvesOfRequests({m_charts->choice().requests.curves}, m_bench.measurements, maxWorkers);
}

void ScalingRuns::toggleMeasuring() {
    if (isActive())
        return stop();
    if (!m_bench.session.machines().list().empty())
        return m_bench.say({tr("This test is for one computer. To measure the joined machines, "
                               "choose the network “not emulated”.")});
    m_bench.notice->withdraw(m_measure->objectName());
    m_bench.setup.commit();
    beginSeries(maxMeasuredWorkers);
    m_shapesLinks = m_isPlanning = true;
    showState();
    inBackground(
        this,
        [setup = m_startedFrom, curves = m_curves] {
            return checkedOnThisSystem(measurePlan(setup, curves));
        },
        [this, series = m_series](const MeasurePlan& plan) {
            if (series != m_series)
                return;
            m_isPlanning = false;
            plan.runs.empty() ? refuse(plan) : measure(plan);
            showState();
        });
}

void ScalingRuns::measure(const MeasurePlan& plan) {
    if (m_bench.session.state() != SessionState::Idle || m_bench.navigator->canPause())
        m_bench.player->setPlaying(false);
    m_omissions = plan.omissions;
    std::vector<RunSetRow> rows;
    rows.reserve(plan.runs.size());
    for (const Scenario& run : plan.runs)
        rows.push_back({.scenario = run, .shapesLinks = true});
    m_bench.measurements.showSeries({});
    enlargeChart();
    emit modelTested(
        {.lead = tr("Measuring on real links, for about %1").arg(roughText(plan.wallSeconds)),
            .cause = tr("Keep the computer idle.") + u' ' + m_omissions});
    m_queue.setFilePrefix(QString::fromStdString(newModelTestPrefix()));
    m_queue.add(rows);
}

void ScalingRuns::refuse(const MeasurePlan& plan) {
    const auto load = [this](std::string_view name) {
        return [this, name] { m_bench.setup.loadExample(exampleNamed(name)); };
    };
    WindowNotice::Message message{.text = plan.omissions,
        .fault = true,
        .action = tr("Open first-run"),
        .run = load("first-run"),
        .topic = m_measure->objectName()};
    if (plan.isUnavailable) {
        message.action = tr("Show recorded points of first-run");
        message.run = [this] { showRecordedPoints(); };
        message.otherAction = tr("Open the example “measured”");
        message.otherRun = load("measured");
    }
    if (!plan.commands.isEmpty()) {
        message.otherAction = tr("Copy the commands");
        message.otherRun = [text = plan.commands] { QGuiApplication::clipboard()->setText(text); };
    }
    m_bench.say(message);
}

void ScalingRuns::showRecordedPoints() {
    const RecordedPoints& recorded = recordedPoints();
    for (const RecordedPoints::Point& point : recorded.points)
        m_bench.measurements.add({.setupKey = setupKey(point.scenario),
            .architecture = point.scenario.architecture.kind,
            .workers = point.scenario.cluster.workers,
            .seed = point.scenario.seed,
            .startedAt = Measurements::recordedSeries, // the same each time, so it counts once
            .epochSeconds = point.measuredSeconds,
            .shaped = ShapedMeasurement{.modelEpochSeconds = point.modelSeconds,
                .slowdown = point.slowdown,
                .isRecorded = true}});
    showMeasurement(recorded.example, Measurements::recordedSeries);
    m_verdictStart = recorded.originText();
    m_verdictEnd = tr("Command: %1").arg(QString::fromStdString(recorded.command));
    refreshVerdict();
}

void ScalingRuns::showMeasurement(const Scenario& setup, const std::string& series) {
    stop();
    m_bench.session.stop();
    if (series == Measurements::recordedSeries)
        m_bench.setup.loadExample(setup);
    else if (!haveSameSettings(setup, m_bench.setup.scenario()))
        m_bench.setup.replace(setup, tr("setup of a measurement"));
    m_bench.measurements.showSeries(series);
    beginSeries(maxMeasuredWorkers);
    m_shapesLinks = true;
    enlargeChart();
    refreshVerdict();
}

void ScalingRuns::enlargeChart() {
    m_bench.tabs->select(Tab::Run);
    m_charts->showChart(ChartKind::EpochTime);
    if (const ChartPanel& chart = m_charts->upToDate(ChartKind::EpochTime); !chart.isEnlarged())
        chart.findChild<EnlargeButton*>()->click();
}

/// The verdict follows from the stored points. It takes the headline while their chart is enlarged,
/// and for the setup that was measured last also while the chart is open and nothing plays.
void ScalingRuns::refreshVerdict() {
    if (isActive() || (!m_shapesLinks && !hasStatedTimes(m_bench.setup.scenario())))
        return;
    const Scenario& setup = m_bench.setup.scenario();
    const ChartPanel* chart = m_charts->panel(ChartKind::EpochTime);
    const bool isLatest = m_shapesLinks && haveSameSettings(setup, m_startedFrom);
    if (!chart || chart->isHidden() || !hasStatedTimes(setup)
        || !(chart->isEnlarged() || (isLatest && !m_bench.player->isPlaying())))
        return emit modelTested({});
    const std::vector<ModelTestPoint> points = modelTestPoints(
        curvesOfRequests({m_charts->choice().requests.curves}, m_bench.measurements),
        m_bench.measurements);
    if (points.empty())
        return emit modelTested({});
    SetupAnswer answer = modelTestAnswer(points);
    QStringList summary{answer.cause.chopped(answer.details.size())}, details{answer.details};
    if (hasRandomTiming(setup))
        details << tr(
            "Times are random, so errors refer to a simulation of the same steps, not to the "
            "lines.");
    if (isLatest) {
        summary = QStringList{m_verdictStart, summary.first(), m_omissions};
        details << m_verdictEnd;
    }
    answer.details = details.join(u' ').simplified();
    answer.cause = (summary << answer.details).join(u' ').simplified();
    emit modelTested(answer);
}

void ScalingRuns::toggleScaling() {
    if (isActive())
        return stop();
    if (needsSimulation(m_bench.session.scenario()))
        return m_bench.say({tr("A timing study cannot be trained. What if shows it with "
                               "up to 1,024 workers.")});
    if (const ChartPanel* chart = m_charts->panel(ChartKind::EpochTime);
        chart && !chart->isVisible())
        m_charts->showChart(ChartKind::EpochTime);
    m_shapesLinks = false;
    beginSeries(m_maxWorkers);
    std::vector<RunSetRow> rows;
    bool hasPoints = false;
    for (int workers = 1; workers <= m_maxWorkers; ++workers)
        for (const EpochCurves::Line& curve : m_curves.lines)
            if (curve.points.contains(workers)) {
                if (kindOfProcesses(curve.points.at(workers)) == RunKind::Emulated
                    && !m_bench.measurements.runs(curve.points.at(workers)).empty()) {
                    hasPoints = true; // only a measured point gains from a repeat
                    continue;
                }
                Scenario run = trialScenario(curve.points.at(workers));
                run.training.epochs = std::min(run.training.epochs, scalingEpochs);
                if (validate(run).empty() && stepsPerEpoch(run, assumedSampleCount(run)) > 0)
                    rows.push_back({namedAsVariant(curve.setup, run)});
            }
    if (rows.empty())
        m_bench.say({hasPoints ? tr("The chart already has all these points.")
                               : tr("The scenario is not valid with any of these worker counts.")});
    m_charts->setOpen(ChartKind::EpochTime, true);
    m_queue.setFilePrefix(QString::fromStdString(newSeriesPrefix()));
    m_queue.add(rows);
}

bool ScalingRuns::repeatsDisturbed(const RunSetRow& row) {
    if (!wasDisturbed(row)
        || std::ranges::count(m_queue.rows(), row.scenario, &RunSetRow::scenario) > 1)
        return false;
    m_queue.add({{.scenario = row.scenario, .shapesLinks = true}});
    return true;
}

void ScalingRuns::onRunEnded(const RunSetRow& row) {
    if (row.measurement && (row.state == RunState::Done || wasDisturbed(row)))
        m_bench.measurements.add(*row.measurement);
    if (row.state == RunState::Failed && !wasDisturbed(row)) {
        m_bench.say({tr("The run with %1 failed: %2")
                         .arg(workersText(row.scenario.cluster.workers), row.error),
            true});
        return stop();
    }
    if (repeatsDisturbed(row) || m_queue.running())
        return;
    announceEnd();
    m_queue.clear();
    refreshVerdict();
}

/// Another run would share the cores, and other settings would hide the points.
void ScalingRuns::stopDisturbedMeasurement() {
    if (m_bench.session.state() != SessionState::Starting
        && m_bench.setup.scenario() == m_startedFrom)
        return m_verdictTimer.start();
    if (isActive() && (m_shapesLinks || !m_startedFrom.cluster.emulate))
        stop();
    emit modelTested({});
    m_verdictTimer.start();
}

QString ScalingRuns::measuringConditions() const {
    if (!m_bench.session.machines().list().empty())
        return {};
    return m_load.wasBusy() || wasCalibratedWhileBusy(m_startedFrom)
        ? tr("The computer was busy: close other programs and measure again.")
        : tr("The computer was not busy otherwise.");
}

void ScalingRuns::announceEnd() {
    if (const QString error = modelErrorText(modelTestPoints(m_curves, m_bench.measurements));
        !m_shapesLinks && !error.isEmpty() && kindOfProcesses(m_startedFrom) == RunKind::Measured)
        emit modelTested({.lead = error, .cause = measuringConditions()});
    const auto finished = std::ranges::count_if(m_queue.rows(), std::not_fn(wasDisturbed));
    m_bench.say({tr("%n run(s) finished.", nullptr, int(finished)), false, tr("Save 85 mm PDF …"),
        [this] { savePdf(); }, tr("Export …"), [this] { m_charts->exportCurrent(); }, {},
        m_measure->objectName()});
}

void ScalingRuns::showState() {
    const std::vector<RunSetRow>& rows = m_queue.rows();
    const auto next = std::ranges::find_if(rows, &RunSetRow::isPending);
    const bool idle = next == rows.end();
    const bool isMeasuring = m_shapesLinks && isActive(), isScaling = !idle && !isMeasuring;
    const QString stopText = m_isPlanning
        ? tr("Stop")
        : tr("Stop (%1 of %2 done)").arg(next - rows.begin()).arg(rows.size());
    m_range->setEnabled(idle);
    m_action->setEnabled(!isMeasuring);
    m_action->setText(isScaling ? stopText : tr("Run &1 to %1 workers").arg(m_maxWorkers));
    m_scalingButton->setHidden(isMeasuring || needsSimulation(m_bench.session.scenario()));
    m_measure->setEnabled(!isScaling);
    m_measure->setText(isMeasuring ? stopText : tr("Measure"));
    emit measuringChanged(isMeasuring || (isScaling && !hasStatedTimes(m_startedFrom)));
    emit progressed(
        idle ? QString() : tr("run %1 of %2").arg(next - rows.begin() + 1).arg(rows.size()));
    if (idle || next->state == RunState::Running)
        emit busy(idle ? QString()
                       : tr("Run %1 of %2: %3, %4")
                             .arg(next - rows.begin() + 1)
                             .arg(rows.size())
                             .arg(architectureName(next->scenario.architecture.kind),
                                 workersText(next->scenario.cluster.workers)));
}

void ScalingRuns::savePdf() {
    askWhereToSave(m_bench.window, tr("Save figure"), {figureFilters().front()},
        QStringLiteral("epoch-time.pdf"), [this](const QString& path) {
            m_charts->setOpen(ChartKind::EpochTime, true);
            const Figure figure = m_charts->upToDate(ChartKind::EpochTime).whole();
            const QString error = saveFigure(
                figure, withFittedHeight(figure, withPreset(QStringLiteral("85mm"))), path);
            m_bench.say({error.isEmpty() ? tr("Saved %1.").arg(path) : error, !error.isEmpty()});
        });
}

} // namespace ringside
