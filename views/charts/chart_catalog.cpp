// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/chart_catalog.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/transformer/transformer.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/workload.h"
#include "views/charts/live_epoch.h"
#include "views/charts/memory_purpose_figure.h"
#include "views/charts/run_figures.h"
#include "views/charts/step_figures.h"
#include "views/figure/figure_groups.h"
#include "views/portable/moment/change_words.h"
#include "views/portable/moment/run_store.h"
#include "views/portable/moment/split_text.h"
#include "views/portable/scenario/choices.h"
#include "views/portable/scenario/layout_table.h"
#include "views/portable/scenario/workload_view.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/number_text.h"
#include "views/session/measurements.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>
#include <array>

namespace ringside {

namespace {

constexpr std::array<ChartInfo, 17> rows{{
    {ChartKind::EpochTime, "epoch-time", QT_TRANSLATE_NOOP("ChartCatalog", "Epoch time"),
        QT_TRANSLATE_NOOP("ChartCatalog", "How the time changes with the number of workers"),
        Capability::Prediction},
    {ChartKind::Accuracy, "accuracy", QT_TRANSLATE_NOOP("ChartCatalog", "Accuracy"),
        QT_TRANSLATE_NOOP("ChartCatalog", "Fraction of test samples classified correctly"),
        Capability::Training},
    {ChartKind::Loss, "loss", QT_TRANSLATE_NOOP("ChartCatalog", "Loss"),
        QT_TRANSLATE_NOOP("ChartCatalog", "Training and test loss"), Capability::Training},
    {ChartKind::Waiting, "waiting", QT_TRANSLATE_NOOP("ChartCatalog", "Time per worker"),
        QT_TRANSLATE_NOOP(
            "ChartCatalog", "How long each node computes, sends and waits, and why it waits")},
    {ChartKind::EpochHistory, "epoch-history", QT_TRANSLATE_NOOP("ChartCatalog", "Time per epoch"),
        QT_TRANSLATE_NOOP("ChartCatalog", "Actual and predicted time of each epoch"),
        Capability::Epochs},
    {ChartKind::Bytes, "bytes", QT_TRANSLATE_NOOP("ChartCatalog", "Bytes per node"),
        QT_TRANSLATE_NOOP(
            "ChartCatalog", "Bytes that each node sent, compared with the theoretical amount")},
    {ChartKind::Throughput, "throughput", QT_TRANSLATE_NOOP("ChartCatalog", "Throughput"),
        QT_TRANSLATE_NOOP("ChartCatalog", "Samples or steps per second"), Capability::Samples},
    {ChartKind::Blame, "blame", QT_TRANSLATE_NOOP("ChartCatalog", "Who waits for whom"),
        QT_TRANSLATE_NOOP("ChartCatalog", "How long each node waited for each other node")},
    {ChartKind::Arrivals, "arrivals", QT_TRANSLATE_NOOP("ChartCatalog", "Order of arrival"),
        QT_TRANSLATE_NOOP(
            "ChartCatalog", "How often each worker finished its gradient first, second, ... last")},
    {ChartKind::Streaks, "streaks", QT_TRANSLATE_NOOP("ChartCatalog", "Late streaks"),
        QT_TRANSLATE_NOOP("ChartCatalog", "How many rounds in a row a worker's gradient was late"),
        Capability::BuiltInMessages},
    {ChartKind::LongestStreak, "longest-streak",
        QT_TRANSLATE_NOOP("ChartCatalog", "Longest late streak"),
        QT_TRANSLATE_NOOP(
            "ChartCatalog", "Most consecutive rounds that a worker has missed so far"),
        Capability::BuiltInMessages},
    {ChartKind::Quorums, "quorums", QT_TRANSLATE_NOOP("ChartCatalog", "Quorum sizes"),
        QT_TRANSLATE_NOOP(
            "ChartCatalog", "How many workers had a gradient ready when each round started"),
        Capability::BuiltInMessages},
    {ChartKind::Drift, "drift", QT_TRANSLATE_NOOP("ChartCatalog", "Drift"),
        QT_TRANSLATE_NOOP("ChartCatalog",
            "How far late gradients shift each worker's weights, compared with the theoretical "
            "bounds"),
        Capability::BuiltInMessages},
    {ChartKind::StepTimes, "step-times", QT_TRANSLATE_NOOP("ChartCatalog", "Step times"),
        QT_TRANSLATE_NOOP("ChartCatalog", "Histogram of step times")},
    {ChartKind::Memory, "memory", QT_TRANSLATE_NOOP("ChartCatalog", "Memory by purpose"),
        QT_TRANSLATE_NOOP("ChartCatalog",
            "Each node's memory for weights, gradients, optimizer state and activations"),
        Capability::Memory},
    {ChartKind::Schedule, "schedule", QT_TRANSLATE_NOOP("ChartCatalog", "Pipeline schedule"),
        QT_TRANSLATE_NOOP(
            "ChartCatalog", "The passes of each micro-batch in one step, and the bubble"),
        Capability::Prediction},
    {ChartKind::MemoryOverTime, "memory-over-time",
        QT_TRANSLATE_NOOP("ChartCatalog", "Memory over time"),
        QT_TRANSLATE_NOOP("ChartCatalog", "How each worker's memory changes during one step"),
        Capability::Memory},
}};

struct ChartCatalogText {
    Q_DECLARE_TR_FUNCTIONS(ChartCatalog)
};

/// Whether the run started or ended with the settings of the set-up.
bool runBelongsToSetup(const ChartData& data) {
    if (data.store.empty())
        return false;
    const std::string key = setupKey(data.scenario);
    return key == setupKey(data.store.scenario())
        || (data.store.phases().size() > 1
            && (data.onScreen || key == setupKey(data.store.phases().last().scenario)));
}

Figure drawnUp(ChartKind kind, const ChartData& data, const ChartChoice& choice) {
    if (const std::optional<Capability> needs = chartInfo(kind).needs;
        needs && !supports(data.scenario, *needs))
        return {.title = chartTitle(kind), .emptyText = lackText(data.scenario, *needs)};
    std::vector<const RunStore*> runs{&data.store};
    runs.insert(runs.end(), data.otherRuns.begin(), data.otherRuns.end());
    const ShownPhase phase{data.store, data.totals, data.store.phaseOf(data.step)};
    switch (kind) {
    case ChartKind::Schedule:
        return scheduleFigure(runs, data.step);
    case ChartKind::MemoryOverTime:
        return memoryOverTimeFigure(runs, data.step);
    case ChartKind::EpochTime:
        break;
    case ChartKind::Accuracy:
        return learningFigure(data.store, data.measurements, LearningQuantity::Accuracy,
            choice.clock, choice.compared, data.learningCurves);
    case ChartKind::Loss:
        return learningFigure(data.store, data.measurements, LearningQuantity::Loss, choice.clock,
            choice.compared, data.learningCurves);
    case ChartKind::Waiting:
        return waitingFigure(
            data.store, data.totals, data.onScreen ? std::optional(phase.index) : std::nullopt);
    case ChartKind::EpochHistory:
        return epochHistoryFigure(phase, data.measurements);
    case ChartKind::Bytes:
        return bytesFigure(data.store, data.totals);
    case ChartKind::Throughput:
        return throughputFigure(data.store, data.totals, choice.throughput);
    case ChartKind::Blame:
        return blameFigure(data.store, data.totals);
    case ChartKind::Arrivals:
        return arrivalFigure(data.store, data.totals);
    case ChartKind::Streaks:
        return streakFigure(data.store, data.totals);
    case ChartKind::LongestStreak:
        return longestStreakFigure(data.store, data.totals);
    case ChartKind::Quorums:
        return quorumFigure(data.store, data.totals);
    case ChartKind::Drift:
        return driftFigure(data.store, data.totals);
    case ChartKind::StepTimes:
        return stepTimeFigure(data.store);
    case ChartKind::Memory:
        return runs.size() > 1 ? memoryPurposeFigure(runs) : memoryPurposeFigure(data.store);
    }
    if (!supports(data.scenario, Capability::Epochs))
        return stepTimeByWorkersFigure(data.scenario, data.measurements);
    const bool showsPhase
        = runBelongsToSetup(data) && (data.otherRuns.empty() || data.store.phases().size() == 1);
    return epochTimeFigure(scenarioOfCurves(data), data.measurements,
        choice.architectures.value_or(relevantArchitectures(data.scenario)), choice.equation,
        showsPhase ? &phase : nullptr, data.onScreen && !choice.architectures);
}

/// What kind of run it is, and whether it is whole.
QStringList trustStamps(const RunStore& store) {
    if (!store.run())
        return {};
    QStringList stamps{runKindText(store.run()->kind)};
    if (!store.end())
        stamps << ChartCatalogText::tr("unfinished");
    return stamps;
}

/// The settings that decide a run's memory; plain SGD on single batches needs no mention.
QStringList optimizerStamps(const Scenario& scenario, bool isOneRun) {
    const TrainingSettings& training = scenario.training;
    QStringList stamps;
    if (training.accumulationSteps > 1)
        stamps << ChartCatalogText::tr("%1 batches per step").arg(training.accumulationSteps);
    if (training.optimizer != Optimizer::Sgd)
        stamps << QLatin1String(training.optimizer == Optimizer::Adam ? "Adam" : "AdamW");
    if (zeroStageOf(scenario) > 0 && isOneRun)
        stamps << ChartCatalogText::tr("ZeRO stage %1").arg(scenario.architecture.zeroStage);
    if (training.recompute != Recompute::None && isOneRun)
        stamps << ChartCatalogText::tr("activation recomputation");
    if (supports(scenario, Capability::GpuCosts))
        stamps << sequenceText(scenario) << gpusText(scenario.cluster) << precisionText(scenario);
    return stamps;
}

QStringList linesOf(const ChartData& data, bool ofRun) {
    const bool shown = ofRun && !data.store.empty();
    const Scenario& scenario = shown ? data.store.scenario() : scenarioOfCurves(data);
    QStringList stamps;
    if (ofRun) {
        stamps << architectureName(scenario) << workersText(scenario.cluster.workers);
        const ParallelGrid grid = gridOf(scenario);
        if (splitsModel(scenario.architecture.kind))
            stamps << splitText(grid);
        if (grid.stages > 1 && data.otherRuns.empty()
            && supports(scenario, Capability::BuiltInMessages))
            stamps << scheduleName(grid.schedule);
    }
    stamps << networkText(scenario);
    // Of a run that was changed while it went on the set-up tells only how it began.
    const bool changed = shown && !data.store.changes().empty();
    stamps << (changed && scenario.cluster.stragglers.empty()
            ? ChartCatalogText::tr("no stragglers at the start")
            : stragglerText(scenario));
    if (changed)
        stamps << changedText(data.store.changes(), scenario.cluster.workers);
    if (workloadOf(scenario) == Workload::Script)
        return stamps << deviceFact(scenario) << trustStamps(data.store);
    if (scenario.cluster.compute.kind == ComputeKind::Fixed)
        stamps << ChartCatalogText::tr("compute time %1 per batch")
                      .arg(durationText(scenario.cluster.compute.seconds));
    stamps << modelText(scenario)
           << (splitsModel(scenario.architecture.kind)
                      ? ChartCatalogText::tr("batch %1")
                      : ChartCatalogText::tr("batch %1 per worker"))
                  .arg(scenario.training.batch)
           << optimizerStamps(scenario, data.otherRuns.empty()) << dataText(scenario);
    if (memoryExcess(scenario))
        stamps << doesNotFitText();
    if (shown)
        stamps << ChartCatalogText::tr("seed %1").arg(scenario.seed) << trustStamps(data.store);
    else if (!ofRun && supports(scenario, Capability::Epochs)) {
        stamps << wholeEpochText()
               << ChartCatalogText::tr("prediction and %1 runs")
                      .arg(runKindText(kindOfProcesses(scenario)));
        if (scenario.cluster.compute.kind == ComputeKind::Measured
            && data.measurements.calibratedSeconds(scenario))
            stamps << (data.measurements.isCalibratedAlone(scenario)
                    ? ChartCatalogText::tr("calibrated on one worker")
                    : ChartCatalogText::tr("not an independent check: the prediction was "
                                           "calibrated on a plotted run"));
    }
    return stamps;
}

QMap<QString, QString> sourceOf(const ChartData& data, const char* id, bool ofRun) {
    const bool run = ofRun && !data.store.empty();
    const Scenario& scenario = run ? data.store.scenario() : scenarioOfCurves(data);
    QMap<QString, QString> source;
    source[QStringLiteral("chart")] = QLatin1String(id);
    if (workloadOf(scenario) != Workload::Script) // its trace may take megabytes
        source[QStringLiteral("scenario")] = QString::fromStdString(scenarioToText(scenario));
    source[QStringLiteral("seed")] = QString::number(scenario.seed);
    source[QStringLiteral("version")] = QCoreApplication::applicationVersion();
    if (!run)
        return source;
    if (data.store.run())
        source[QStringLiteral("started")] = QString::fromStdString(data.store.run()->startedAt);
    source[QStringLiteral("recorded with")] = QString::fromStdString(data.store.host().version);
    source[QStringLiteral("trust")] = trustStamps(data.store).join(QStringLiteral("; "));
    return source;
}

/// The run on screen, with its file where it is known.
FigureRun ownRun(const ChartData& data) {
    const std::string startedAt = data.store.run() ? data.store.run()->startedAt : "";
    const std::string weights = data.store.end() ? data.store.end()->weightsSha256 : "";
    const auto& all = data.measurements.all();
    const auto known = std::ranges::find_if(all, [&](const Measurement& run) {
        return run.startedAt == startedAt && run.weightsSha256 == weights;
    });
    return figureRun(
        known == all.end() ? "" : known->path, data.store.scenario(), startedAt, weights);
}

} // namespace

std::span<const ChartInfo> charts() {
    return rows;
}

const ChartInfo& chartInfo(ChartKind kind) {
    return *std::find_if(
        rows.begin(), rows.end(), [kind](const ChartInfo& info) { return info.kind == kind; });
}

const Scenario& scenarioOfCurves(const ChartData& data) {
    const PhaseList& phases = data.store.phases();
    // Several runs of one plan are compared as whole runs.
    const bool hasPhases = !data.store.empty() && data.otherRuns.empty() && phases.size() > 1;
    return hasPhases && runBelongsToSetup(data) ? phases[data.store.phaseOf(data.step)].scenario
                                                : data.scenario;
}

QString chartTitle(ChartKind kind) {
    return ChartCatalogText::tr(chartInfo(kind).title);
}

QString chartSummary(ChartKind kind) {
    return ChartCatalogText::tr(chartInfo(kind).summary);
}

std::optional<ChartKind> chartFromId(const QString& id) {
    for (const ChartInfo& info : rows)
        if (id == QLatin1String(info.id))
            return info.kind;
    return std::nullopt;
}

Figure makeFigure(ChartKind kind, const ChartData& data, const ChartChoice& choice) {
    Figure figure = drawnUp(kind, data, choice);
    if (kind == ChartKind::EpochTime && !data.onScreen)
        endAtLastRun(figure);
    if (!data.store.empty())
        groupManyRows(figure, data.store.scenario().cluster.workers);
    if (kind != ChartKind::EpochTime) {
        describeRun(figure, data, chartInfo(kind).id);
        return figure;
    }
    figure.stamps = linesOf(data, false);
    figure.source = sourceOf(data, chartInfo(kind).id, false);
    return figure;
}

void describeRun(Figure& figure, const ChartData& data, const char* chartId) {
    figure.stamps = linesOf(data, true);
    figure.source = sourceOf(data, chartId, true);
    if (!data.store.empty())
        figure.runs.insert(figure.runs.begin(), ownRun(data));
}

} // namespace ringside
