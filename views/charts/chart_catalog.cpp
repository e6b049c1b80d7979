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
#include "views/charts/settings_caption.h"
#include "views/charts/step_figures.h"
#include "views/charts/tried_figure.h"
#include "views/charts/tried_log.h"
#include "views/figure/figure_groups.h"
#include "views/portable/moment/run_store.h"
#include "views/portable/moment/split_text.h"
#include "views/portable/scenario/architecture_options.h"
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

ShownPhase displayedPhase(const ChartData& data) {
    return {data.store, data.totals, data.store.phaseOf(data.step)};
}

std::vector<const RunStore*> allRunsOf(const ChartData& data) {
    std::vector<const RunStore*> runs{&data.store};
    runs.insert(runs.end(), data.otherRuns.begin(), data.otherRuns.end());
    return runs;
}

std::vector<CurveResult> triedResults(const ChartData& data) {
    std::vector<CurveResult> results;
    if (data.tried)
        for (const TriedRow& row : data.tried->rows())
            if (row.seconds && !row.perStep)
                results.push_back({row.phase.scenario, *row.seconds, row.kind, row.isDisplayed});
    return results;
}

Figure drawEpochTime(const ChartData& data, const ChartChoice& choice) {
    if (!supports(data.scenario, Capability::Epochs))
        return stepTimeByWorkersFigure(scenarioOfCurves(data), data.measurements);
    const ShownPhase phase = displayedPhase(data);
    const bool showsPhase
        = runBelongsToSetup(data) && (data.otherRuns.empty() || data.store.phases().size() == 1);
    Scenario displayed = scenarioOfCurves(data);
    if (!choice.curves.empty())
        clearPlans(displayed);
    Figure figure = !choice.curves.empty()
        ? curvesFigure(
            displayed, choice.curves, data.measurements, choice.equation, triedResults(data))
        : epochTimeFigure(displayed, data.measurements,
            choice.architectures.value_or(relevantArchitectures(data.scenario)), choice.equation,
            showsPhase ? &phase : nullptr);
    if (!data.onScreen)
        endAtLastRun(figure);
    return figure;
}

template <LearningQuantity quantity>
Figure drawLearning(const ChartData& data, const ChartChoice& choice) {
    return learningFigure(data.store, data.measurements, quantity, choice.clock, choice.compared,
        data.learningCurves);
}

Figure drawWaiting(const ChartData& data, const ChartChoice&) {
    return waitingFigure(data.store, data.totals,
        data.onScreen ? std::optional(displayedPhase(data).index) : std::nullopt);
}

Figure drawMemory(const ChartData& data, const ChartChoice&) {
    return data.otherRuns.empty() ? memoryPurposeFigure(data.store)
                                  : memoryPurposeFigure(allRunsOf(data));
}

template <Figure (*figureOf)(const RunStore&, const RunTotals*)>
Figure drawTotals(const ChartData& data, const ChartChoice&) {
    return figureOf(data.store, data.totals);
}

constexpr std::array<ChartInfo, 19> rows{{
    {ChartKind::EpochTime, "epoch-time", QT_TRANSLATE_NOOP("ChartCatalog", "Epoch time"),
        QT_TRANSLATE_NOOP("ChartCatalog", "How the time changes with the number of workers"),
        drawEpochTime, ChartScope::Settings, OnEpochTime | OnPhase, Capability::Prediction},
    {ChartKind::Accuracy, "accuracy", QT_TRANSLATE_NOOP("ChartCatalog", "Accuracy"),
        QT_TRANSLATE_NOOP("ChartCatalog", "Fraction of test samples classified correctly"),
        drawLearning<LearningQuantity::Accuracy>, ChartScope::History, OnRows,
        Capability::Training},
    {ChartKind::Loss, "loss", QT_TRANSLATE_NOOP("ChartCatalog", "Loss"),
        QT_TRANSLATE_NOOP("ChartCatalog", "Training and test loss"),
        drawLearning<LearningQuantity::Loss>, ChartScope::History, OnRows, Capability::Training},
    {ChartKind::Waiting, "waiting", QT_TRANSLATE_NOOP("ChartCatalog", "Time per worker"),
        QT_TRANSLATE_NOOP(
            "ChartCatalog", "How long each node computes, sends and waits, and why it waits"),
        drawWaiting, ChartScope::OnePhase, OnTotals | OnPhase},
    {ChartKind::EpochHistory, "epoch-history", QT_TRANSLATE_NOOP("ChartCatalog", "Time per epoch"),
        QT_TRANSLATE_NOOP("ChartCatalog", "Actual and predicted time of each epoch"),
        [](const ChartData& data, const ChartChoice&) {
            return epochHistoryFigure(displayedPhase(data), data.measurements);
        },
        ChartScope::History, OnEpochTime | OnPhase, Capability::Epochs},
    {ChartKind::Bytes, "bytes", QT_TRANSLATE_NOOP("ChartCatalog", "Bytes per node"),
        QT_TRANSLATE_NOOP(
            "ChartCatalog", "Bytes that each node sent, compared with the theoretical amount"),
        drawTotals<bytesFigure>, ChartScope::Total, OnTotals},
    {ChartKind::Throughput, "throughput", QT_TRANSLATE_NOOP("ChartCatalog", "Throughput"),
        QT_TRANSLATE_NOOP("ChartCatalog", "Samples or steps per second"),
        [](const ChartData& data, const ChartChoice& choice) {
            return throughputFigure(data.store, data.totals, choice.throughput);
        },
        ChartScope::History, OnRows | OnTotals, Capability::Samples},
    {ChartKind::Blame, "blame", QT_TRANSLATE_NOOP("ChartCatalog", "Who waits for whom"),
        QT_TRANSLATE_NOOP("ChartCatalog", "How long each node waited for each other node"),
        drawTotals<blameFigure>, ChartScope::Total, OnTotals},
    {ChartKind::Arrivals, "arrivals", QT_TRANSLATE_NOOP("ChartCatalog", "Order of arrival"),
        QT_TRANSLATE_NOOP(
            "ChartCatalog", "How often each worker finished its gradient first, second, ... last"),
        drawTotals<arrivalFigure>, ChartScope::Total, OnTotals, std::nullopt,
        [](ArchitectureKind kind) { return !splitsModel(kind); }},
    {ChartKind::Streaks, "streaks", QT_TRANSLATE_NOOP("ChartCatalog", "Late streaks"),
        QT_TRANSLATE_NOOP("ChartCatalog", "How many rounds in a row a worker's gradient was late"),
        drawTotals<streakFigure>, ChartScope::Total, OnTotals, Capability::BuiltInMessages,
        isEager},
    {ChartKind::LongestStreak, "longest-streak",
        QT_TRANSLATE_NOOP("ChartCatalog", "Longest late streak"),
        QT_TRANSLATE_NOOP(
            "ChartCatalog", "Most consecutive rounds that a worker has missed so far"),
        drawTotals<longestStreakFigure>, ChartScope::Total, OnTotals, Capability::BuiltInMessages,
        isEager},
    {ChartKind::Quorums, "quorums", QT_TRANSLATE_NOOP("ChartCatalog", "Quorum sizes"),
        QT_TRANSLATE_NOOP(
            "ChartCatalog", "How many workers had a gradient ready when each round started"),
        drawTotals<quorumFigure>, ChartScope::Total, OnTotals, Capability::BuiltInMessages,
        isEager},
    {ChartKind::Drift, "drift", QT_TRANSLATE_NOOP("ChartCatalog", "Drift"),
        QT_TRANSLATE_NOOP("ChartCatalog",
            "How far late gradients shift each worker's weights, compared with the theoretical "
            "bounds"),
        drawTotals<driftFigure>, ChartScope::Total, OnTotals, Capability::BuiltInMessages, isEager},
    {ChartKind::Staleness, "staleness", QT_TRANSLATE_NOOP("ChartCatalog", "Staleness"),
        QT_TRANSLATE_NOOP("ChartCatalog",
            "How many updates or rounds old the gradients were when they were applied"),
        drawTotals<stalenessFigure>, ChartScope::Total, OnTotals, Capability::BuiltInMessages,
        [](ArchitectureKind kind) { return isEager(kind) || updatesOnArrival(kind); }},
    {ChartKind::StepTimes, "step-times", QT_TRANSLATE_NOOP("ChartCatalog", "Step times"),
        QT_TRANSLATE_NOOP("ChartCatalog", "Histogram of step times"),
        [](const ChartData& data, const ChartChoice&) { return stepTimeFigure(data.store); },
        ChartScope::Total, OnTotals},
    {ChartKind::Memory, "memory", QT_TRANSLATE_NOOP("ChartCatalog", "Memory by purpose"),
        QT_TRANSLATE_NOOP("ChartCatalog",
            "Each node's memory for weights, gradients, optimizer state and activations"),
        drawMemory, ChartScope::History, OnTotals, Capability::Memory},
    {ChartKind::Schedule, "schedule", QT_TRANSLATE_NOOP("ChartCatalog", "Pipeline schedule"),
        QT_TRANSLATE_NOOP(
            "ChartCatalog", "The passes of each micro-batch in one step, and the bubble"),
        [](const ChartData& data, const ChartChoice&) {
            return scheduleFigure(allRunsOf(data), data.step);
        },
        ChartScope::OneStep, OnRows | OnStep, Capability::Prediction, splitsModel},
    {ChartKind::MemoryOverTime, "memory-over-time",
        QT_TRANSLATE_NOOP("ChartCatalog", "Memory over time"),
        QT_TRANSLATE_NOOP("ChartCatalog", "How each worker's memory changes during one step"),
        [](const ChartData& data, const ChartChoice&) {
            return memoryOverTimeFigure(allRunsOf(data), data.step);
        },
        ChartScope::OneStep, OnRows | OnStep, Capability::Memory,
        [](ArchitectureKind kind) { return splitsModel(kind) || shardsState(kind); }},
    {ChartKind::Tried, "tried", QT_TRANSLATE_NOOP("ChartCatalog", "Tried"),
        QT_TRANSLATE_NOOP(
            "ChartCatalog", "The epoch time of every run and change since Ringside was opened"),
        [](const ChartData& data, const ChartChoice&) {
            return triedFigure(data.tried ? data.tried->listedRows() : std::vector<TriedRow>());
        },
        ChartScope::Sitting, OnTotals | OnEpochTime | OnPhase},
}};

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

QStringList predictionStamps(const Scenario& scenario, const Measurements& measurements) {
    QStringList stamps{wholeEpochText(),
        ChartCatalogText::tr("prediction and %1 runs").arg(runKindText(kindOfProcesses(scenario)))};
    if (scenario.cluster.compute.kind == ComputeKind::Measured
        && measurements.calibratedSeconds(scenario))
        stamps << (measurements.isCalibratedAlone(scenario)
                ? ChartCatalogText::tr("calibrated on one worker")
                : ChartCatalogText::tr(
                    "not an independent check: the prediction was calibrated on a plotted run"));
    return stamps;
}

/// `settings`: the network and stragglers of a run; none for a chart of the scenario.
QStringList linesOf(const ChartData& data, const std::optional<QString>& settings) {
    const bool ofRun = settings.has_value();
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
    stamps << (shown ? settings->split(QStringLiteral("; "))
                     : QStringList{networkText(scenario), stragglerText(scenario)});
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
    else if (!ofRun && supports(scenario, Capability::Epochs))
        stamps << predictionStamps(scenario, data.measurements);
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

void describe(Figure& figure, const ChartData& data, const char* chartId, const QString& settings) {
    figure.stamps = linesOf(data, settings);
    figure.source = sourceOf(data, chartId, true);
    if (!data.store.empty())
        figure.runs.insert(figure.runs.begin(), ownRun(data));
}

} // namespace

bool ChartInfo::appliesTo(const Scenario& scenario) const {
    return (!needs || supports(scenario, *needs)) && (!suits || suits(executedKind(scenario)));
}

std::span<const ChartInfo> allCharts() {
    return rows;
}

std::span<const ChartInfo> charts() {
    static_assert(rows.back().scope == ChartScope::Sitting);
    return allCharts().first(rows.size() - 1);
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
    for (const ChartInfo& info : charts())
        if (id == QLatin1String(info.id))
            return info.kind;
    return std::nullopt;
}

Figure makeFigure(ChartKind kind, const ChartData& data, const ChartChoice& choice) {
    const ChartInfo& info = chartInfo(kind);
    Figure figure = !info.needs || supports(data.scenario, *info.needs)
        ? info.draw(data, choice)
        : Figure{.title = chartTitle(kind), .emptyText = lackText(data.scenario, *info.needs)};
    if (info.scope == ChartScope::Sitting)
        return figure;
    const RunStore& store = data.store;
    if (!store.empty())
        groupManyRows(figure, store.scenario().cluster.workers);
    const std::size_t phase = store.phaseOf(data.step);
    const std::optional<Step> step = data.step ? data.step : store.newestRound();
    if (info.scope == ChartScope::Settings) {
        figure.stamps = choice.curves.empty()
            ? linesOf(data, std::nullopt)
            : curveNames(choice.curves,
                  {"model.layers", "training.batch", "cluster.compute", "data.source"})
                    .caption
                + predictionStamps(scenarioOfCurves(data), data.measurements);
        figure.source = sourceOf(data, info.id, false);
    } else if (info.scope == ChartScope::OneStep && step) {
        describeRun(figure, data, info.id, *step, *step);
    } else if (info.scope == ChartScope::OnePhase && data.onScreen) {
        describe(figure, data, info.id, phasesCaption(store, phase, phase));
    } else {
        describeRun(figure, data, info.id);
    }
    if (info.scope == ChartScope::Total && store.phases().size() > 1 && !figure.isEmpty())
        figure.subtitle = figure.subtitle.isEmpty()
            ? ChartCatalogText::tr("all phases")
            : ChartCatalogText::tr("all phases; %1").arg(figure.subtitle);
    return figure;
}

void describeRun(Figure& figure, const ChartData& data, const char* chartId) {
    describe(figure, data, chartId, phasesCaption(data.store, 0, data.store.phases().size() - 1));
}

void describeRun(
    Figure& figure, const ChartData& data, const char* chartId, Step first, Step last) {
    describe(figure, data, chartId, settingsCaption(data.store, first, last));
}

} // namespace ringside
