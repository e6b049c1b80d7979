// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/scaling_runs.h"

#include "engine/base/usable_cores.h"
#include "engine/library/run_series.h"
#include "engine/prediction/calibration_cache.h"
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
#include "views/session/short_simulation.h"
#include "views/widgets/enlarge_area.h"
#include "views/widgets/save_dialog.h"
#include "views/window/auto_calibration.h"

#include <QActionGroup>
#include <QMainWindow>
#include <QMenu>
#include <QPushButton>

namespace ringside {

namespace {

constexpr int scalingEpochs = 3;

} // namespace

ScalingRuns::ScalingRuns(Workbench& bench, ChartColumn* charts, AutoCalibration* calibration)
    : QObject(bench.window)
    , m_bench(bench)
    , m_charts(charts)
    , m_calibration(calibration)
    , m_action(bench.menus.run->addAction({}, this, &ScalingRuns::toggle))
    , m_range(makeRangeMenu())
    , m_queue(bench.paths.coordinator, bench.paths.runs) {
    m_action->setObjectName(QStringLiteral("scalingRuns"));
    m_action->setShortcut(QKeySequence(Qt::CTRL | Qt::Key_F5));
    m_action->setToolTip(
        tr("Runs each curve in the chart at each worker count. A run lasts at most %1 epochs")
            .arg(scalingEpochs));
    auto* button = new QPushButton;
    button->setObjectName(QStringLiteral("header"));
    button->setToolTip(m_action->toolTip());
    connect(button, &QPushButton::clicked, m_action, &QAction::trigger);
    connect(m_action, &QAction::changed, button,
        [this, button] { button->setText(m_action->iconText()); });
    auto* options = new QMenu(tr("Runs"), charts);
    options->addAction(m_action);
    options->addMenu(m_range);
    options->addAction(tr("Measure the model's error"), this, &ScalingRuns::testModel);
    connect(charts, &ChartColumn::modelTestWanted, this, &ScalingRuns::testModel);
    charts->setEpochTimeControl(button, options);
    m_queue.setGate([&bench, calibration](const Scenario& next) {
        return kindOfProcesses(next) != RunKind::Measured // which needs the cores for itself
            || (bench.session.state() == SessionState::Idle && !calibration->ensure());
    });
    connect(calibration, &AutoCalibration::finished, &m_queue, &RunQueue::advance);
    connect(
        &bench.session, &Session::stateChanged, &m_queue, &RunQueue::advance, Qt::QueuedConnection);
    connect(&bench.session, &Session::stateChanged, this, &ScalingRuns::stopDisturbedMeasurement);
    connect(&bench.setup, &SetupEdits::changed, this, &ScalingRuns::stopDisturbedMeasurement);
    connect(&bench.session, &Session::runReplaced, this, [this] { emit modelTested({}); });
    connect(&m_queue, &RunQueue::changed, this, &ScalingRuns::showState);
    connect(&m_queue, &RunQueue::rowEnded, this, &ScalingRuns::onRunEnded);
    connect(&m_queue, &RunQueue::runSaved, this, &ScalingRuns::runKept);
    showState();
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

void ScalingRuns::toggle() {
    if (m_queue.running())
        return m_queue.clear();
    if (needsSimulation(m_bench.session.scenario()))
        return m_bench.say({tr("A timing study cannot be trained. What if shows it with "
                               "up to 1,024 workers.")});
    start(m_charts->choice().requests.curves, m_maxWorkers, scalingEpochs, newSeriesPrefix());
}

void ScalingRuns::testModel() {
    if (!m_bench.session.machines().list().empty())
        return m_bench.say({tr("This test is for one computer. To measure the joined machines, "
                               "choose the network “not emulated”.")});
    constexpr int maxWorkers = 8;
    const Scenario example = scenarioFromJson(
        std::ranges::find(builtInScenarios(), std::string_view("measured"), &BuiltInScenario::name)
            ->text);
    m_queue.clear();
    m_bench.session.stop();
    m_bench.setup.loadExample(example);
    std::vector<ScenarioRequest> curves;
    for (const ArchitectureKind kind :
        {ArchitectureKind::Ring, ArchitectureKind::Ps, ArchitectureKind::P2p})
        curves.push_back(m_bench.setup.request().under(kind));
    for (const ScenarioRequest& curve : curves)
        m_bench.measurements.beginModelTest(curve.adapted().scenario);
    m_calibration->discard(); // the computer's speed drifts
    start(curves, maxWorkers, example.training.epochs, newModelTestPrefix());
    if (const ChartPanel& chart = m_charts->upToDate(ChartKind::EpochTime); !chart.isEnlarged())
        chart.findChild<EnlargeButton*>()->click();
}

void ScalingRuns::start(const std::vector<ScenarioRequest>& curves, int maxWorkers, int maxEpochs,
    const std::string& filePrefix) {
    if (const ChartPanel* chart = m_charts->panel(ChartKind::EpochTime);
        chart && !chart->isVisible())
        m_charts->showChart(ChartKind::EpochTime);
    emit modelTested({});
    m_load = {};
    m_startedFrom = m_bench.setup.scenario();
    m_curves = curvesOfRequests({curves}, m_bench.measurements, maxWorkers);
    std::vector<RunSetRow> rows;
    bool hasPoints = false;
    for (int workers = 1; workers <= maxWorkers; ++workers)
        for (const EpochCurves::Line& curve : m_curves.lines)
            if (curve.points.contains(workers)) {
                if (kindOfProcesses(curve.points.at(workers)) == RunKind::Emulated
                    && !m_bench.measurements.runs(curve.points.at(workers)).empty()) {
                    hasPoints = true; // only a measured point gains from a repeat
                    continue;
                }
                Scenario run = trialScenario(curve.points.at(workers));
                run.training.epochs = std::min(run.training.epochs, maxEpochs);
                if (validate(run).empty() && stepsPerEpoch(run, assumedSampleCount(run)) > 0)
                    rows.push_back({namedAsVariant(curve.setup, run)});
            }
    if (rows.empty())
        m_bench.say({hasPoints ? tr("The chart already has all these points.")
                               : tr("The scenario is not valid with any of these worker counts.")});
    m_charts->setOpen(ChartKind::EpochTime, true);
    m_queue.setFilePrefix(QString::fromStdString(filePrefix));
    m_queue.add(rows);
}

void ScalingRuns::onRunEnded(const RunSetRow& row) {
    if (row.state == RunState::Done && row.measurement)
        m_bench.measurements.add(*row.measurement);
    if (row.state == RunState::Failed)
        m_bench.say({tr("The run with %1 failed: %2")
                         .arg(workersText(row.scenario.cluster.workers), row.error),
            true});
    else if (m_queue.running())
        return;
    else
        announceEnd();
    m_queue.clear();
}

/// Another run would share the cores, and other settings would hide the points.
void ScalingRuns::stopDisturbedMeasurement() {
    if (m_bench.session.state() != SessionState::Starting
        && m_bench.setup.scenario() == m_startedFrom)
        return;
    emit modelTested({});
    if (m_queue.running() && !m_startedFrom.cluster.emulate)
        m_queue.clear();
}

QString ScalingRuns::measuringConditions() const {
    if (!m_bench.session.machines().list().empty())
        return {};
    const int cores = usableCores();
    const bool wasBusy = m_load.wasBusy() || wasCalibratedWhileBusy(m_startedFrom);
    QString load = wasBusy ? tr("The computer was busy: close other programs and measure again.")
                           : tr("The computer was not busy otherwise.");
    if (!isModelTestRun(m_queue.rows().front().file.toStdString()))
        return load; // the curves of the user's scenario may be far apart
    return (cores < m_curves.maxWorkers
                   ? tr("The workers share %n core(s) and no network, so more workers than cores "
                        "gain nothing, and the curves are close.",
                       nullptr, cores)
                   : tr("The workers share %n core(s) and no network, so the curves are close.",
                       nullptr, cores))
        + u' ' + load;
}

void ScalingRuns::announceEnd() {
    if (const QString error = modelErrorText(m_curves, m_bench.measurements); !error.isEmpty())
        emit modelTested({.lead = error, .cause = measuringConditions()});
    m_bench.say({tr("%n run(s) finished.", nullptr, int(m_queue.rows().size())), false,
        tr("Save 85 mm PDF …"), [this] { savePdf(); }, tr("Export …"),
        [this] { m_charts->exportCurrent(); }});
}

void ScalingRuns::showState() {
    const std::vector<RunSetRow>& rows = m_queue.rows();
    const auto next = std::ranges::find_if(rows, &RunSetRow::isPending);
    const bool idle = next == rows.end();
    m_range->setEnabled(idle);
    m_action->setText(idle ? tr("Run &1 to %1 workers").arg(m_maxWorkers)
                           : tr("Stop (%1 of %2 done)").arg(next - rows.begin()).arg(rows.size()));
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
