// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/advice/layouts.h"

#include "engine/advice/transformer_layouts.h"
#include "engine/base/side_by_side.h"
#include "engine/node/node.h"
#include "engine/prediction/estimator.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/allreduce_table.h"
#include "engine/scenario/cluster/compute_times.h"
#include "engine/scenario/cluster/stragglers.h"
#include "engine/scenario/partition/memory_footprint.h"
#include "engine/scenario/presets/workload_presets.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/schema/synonyms.h"
#include "engine/scenario/validation/split_validation.h"
#include "engine/scenario/validation/unused_settings.h"
#include "engine/simulated/simulate.h"
#include "engine/theory/model.h"
#include "engine/theory/stage_costs.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <tuple>

namespace ringside {

namespace {

constexpr int maxLayoutMicrobatches = 64;
constexpr Step steadyLayoutSteps = 4;

/// Without what no layout can use, and with a learning rate that does not depend on the layout.
Setup commonSetup(Setup setup) {
    Scenario& scenario = setup.scenario;
    clearPlans(scenario);
    std::erase_if(scenario.cluster.nodes, [&](const NodeOverride& link) {
        return rankOf(link.node, scenario.cluster.workers) >= scenario.cluster.workers;
    });
    TrainingSettings& training = scenario.training;
    if (sumsGradients(scenario))
        training.learningRate *= replicaCount(scenario);
    training.learningRateScaling = LearningRateScaling::Automatic;
    return setup;
}

/// A ring with the overlap and compression of `from`.
ArchitectureSettings ringSettings(const ArchitectureSettings& from) {
    ArchitectureSettings ring;
    if (from.compression != Compression::None) {
        ring.compression = from.compression;
        ring.keep = from.keep;
        ring.errorFeedback = from.errorFeedback;
    }
    ring.overlap = from.overlap;
    if (stepsOverlap(ring)) {
        ring.transmit = from.transmit;
        ring.units = from.units;
    } else if (ring.overlap != Overlap::None) {
        ring.buckets = from.buckets;
        ring.bucketBytes = from.bucketBytes;
    }
    return ring;
}

/// The replicas must divide the global batch, and the micro-batches each replica's part of it.
Setup setupWithGrid(const Setup& common, const ParallelGrid& grid) {
    Setup setup = common;
    Scenario& scenario = setup.scenario;
    const bool splits
        = grid.workers() > grid.replicas || scenario.training.recompute != Recompute::None;
    ArchitectureSettings& settings = scenario.architecture
        = splits ? ArchitectureSettings() : ringSettings(common.scenario.architecture);
    if (splits) {
        scenario.cluster.allreduceTable.reset();
        settings.dataParallel = grid.replicas;
        settings.layerTimes = common.scenario.architecture.layerTimes;
        settings.kind = ArchitectureKind::Tensor;
    }
    if (splits && grid.stages * grid.microbatches > 1) {
        settings.kind = ArchitectureKind::Pipeline;
        settings.tensorParallel = grid.tensorRanks;
        settings.microbatches = grid.microbatches;
        settings.schedule = grid.schedule;
        settings.virtualStages = std::max(grid.virtualStages, 2);
    }
    TrainingSettings& training = scenario.training;
    training.accumulationSteps = splits ? 1 : grid.microbatches;
    training.batch = static_cast<int>(std::min<std::int64_t>(
        globalBatch(common.scenario) / grid.replicas / training.accumulationSteps,
        std::numeric_limits<int>::max()));
    const double factor = static_cast<double>(training.batch) / common.scenario.training.batch;
    if (scenario.cluster.compute.kind != ComputeKind::PerSample)
        multiplyTimes(scenario.cluster.compute, factor);
    setup.measuredSeconds *= factor;
    return setup;
}

/// The plainest form of a layout, with the reason if it is impossible.
Layout checkedLayout(const Setup& common, const ParallelGrid& grid) {
    if (globalBatch(common.scenario) % grid.replicas != 0)
        return {.grid = grid, .status = LayoutStatus::UnevenBatch};
    const Scenario scenario = setupWithGrid(common, grid).scenario;
    const std::vector<Fault> errors = validate(scenario);
    if (errors.empty())
        return {.grid = grid};
    Layout layout{.grid = grid, .status = LayoutStatus::Invalid, .error = errors.front()};
    const bool hasOddLayers = scenario.model.layers.size() % 2 == 0;
    if (layout.error.path.starts_with("model.layers["))
        layout.status = LayoutStatus::NarrowLayer;
    else if (layout.error.path == "model.layers")
        layout.status = hasOddLayers && grid.tensorRanks > 1 ? LayoutStatus::OddLayers
                                                             : LayoutStatus::TooFewLayers;
    return layout;
}

Layout sizedLayout(Setup setup, const ParallelGrid& grid) {
    Layout layout{.grid = grid, .setup = std::move(setup)};
    const Scenario& scenario = layout.setup.scenario;
    for (int stage = 0; stage < grid.stages; ++stage) // tensor rank 0 has the largest shards
        if (const MemoryFootprint memory = memoryFootprint(scenario, grid.rankAt({.stage = stage}));
            memory.total() > layout.peakBytes())
            layout.memory = {memory, memory.total()};
    return layout;
}

/// Every schedule with every micro-batch count.
std::vector<Layout> layoutCandidates(const Setup& common, ParallelGrid grid) {
    using enum PipelineSchedule;
    constexpr std::pair<PipelineSchedule, int> schedules[]{
        {OneFOneB, 1}, {GPipe, 1}, {ZeroBubbleH1, 1}, {Interleaved, 2}, {Interleaved, 4}};
    const std::int64_t batch = globalBatch(common.scenario) / grid.replicas;
    std::vector<Layout> candidates;
    for (grid.microbatches = 1; grid.microbatches <= maxLayoutMicrobatches; ++grid.microbatches)
        for (const auto& schedule : schedules) {
            std::tie(grid.schedule, grid.virtualStages) = schedule;
            if (batch % grid.microbatches != 0 || (grid.stages == 1 && grid.schedule != OneFOneB))
                continue;
            if (grid.schedule == ZeroBubbleH1
                && common.scenario.training.recompute != Recompute::None)
                continue;
            if (Setup setup = setupWithGrid(common, grid); hasValidSplit(setup.scenario))
                candidates.push_back(sizedLayout(std::move(setup), grid));
        }
    return candidates;
}

/// Divides the step time by the workers' mean compute time and idle time. Only a pipeline has a
/// bubble: its idle time that stragglers do not cause. The rest of the step goes to the kinds of
/// communication in proportion to their time on the links.
void setStepParts(Layout& layout, double compute, double idle, double idleForStragglers) {
    const Scenario& scenario = layout.setup.scenario;
    const double waiting = layout.grid.stages > 1 ? idleForStragglers : idle;
    const double bubble = idle - waiting;
    const double rest = std::max(0.0, layout.stepSeconds - compute - idle);
    layout.idleFraction = 1 - compute / layout.stepSeconds;
    layout.parts = {.compute = compute, .bubble = bubble, .data = rest, .waiting = waiting};
    if (!splitsModel(scenario.architecture.kind))
        return;
    theory::StepParts sums;
    for (const theory::StageCost& stage :
        theory::stageCosts(theory::constantsOf(scenario, 0, 1, {})).stages) {
        sums.compute += stage.forward + stage.inputGradient + stage.weightGradient;
        sums.recomputation += stage.recompute;
        sums.tensor += stage.forwardAllreduces.seconds() + stage.backwardAllreduces.seconds();
        sums.pipeline += 2 * stage.onward.seconds();
        sums.data += stage.replicaAllreduce.seconds() / layout.grid.microbatches;
    }
    const double links = sums.tensor + sums.pipeline + sums.data,
                 scale = links > 0 ? rest / links : 0;
    const double repeated = compute * sums.recomputation / sums.compute;
    layout.parts = {compute - repeated, repeated, bubble, scale * sums.tensor,
        scale * sums.pipeline, scale * sums.data, waiting};
}

void addFormulaTimes(std::vector<Layout>& candidates) {
    // All candidates of a layout have the same compute time per step.
    const Setup& first = candidates.front().setup;
    const double stepSeconds = ComputeTimes(first.scenario, first.measuredSeconds).meanSeconds()
        * first.scenario.training.accumulationSteps;
    const theory::ComputeDraws draws = theory::computeDraws(first.scenario, first.measuredSeconds);
    const Scenario normal = withoutStragglers(first.scenario);
    const theory::ComputeDraws normalDraws = theory::computeDraws(normal, first.measuredSeconds);
    const auto predict = [&](const Scenario& scenario, const theory::ComputeDraws& times) {
        theory::Constants constants = theory::constantsOf(
            scenario, 0, stepSeconds / scenario.training.accumulationSteps, times);
        constants.stepsPerEpoch = 1;
        return theory::predict(scenario.architecture.kind, constants).corrected;
    };
    for (Layout& layout : candidates) {
        const Scenario& scenario = layout.setup.scenario;
        const theory::Corrected step = predict(scenario, draws);
        layout.stepSeconds = step.epochSeconds;
        if (!(step.epochSeconds > 0))
            continue;
        const double normalWait = normal == first.scenario
            ? step.waitSeconds
            : predict(withoutStragglers(scenario), normalDraws).waitSeconds;
        setStepParts(layout, step.computeSeconds, step.waitSeconds,
            std::max(0.0, step.waitSeconds - normalWait));
    }
}

/// More steps where they differ from each other. With overlap across steps, the last one does.
Step layoutSteps(const Scenario& scenario) {
    const bool random = theory::stepsDiffer(scenario) || scenario.cluster.jitterS > 0
        || scenario.cluster.loss > 0;
    return random || stepsOverlap(scenario.architecture) ? 24 : steadyLayoutSteps;
}

/// `steps`: as an epoch of its own, or 0 for the scenario's run.
void simulateLayout(Layout& layout, Step steps, const KeepGoing& keepGoing) {
    Scenario scenario = layout.setup.scenario;
    scenario.cluster.emulate = true;
    requireSimulatedTimes(scenario, layout.setup.measuredSeconds);
    std::int64_t samples = std::max(assumedSampleCount(scenario), globalBatch(scenario));
    if (steps > 0) {
        scenario.training.steps = steps;
        samples = steps * globalBatch(scenario);
    }
    const EpochEstimate estimate
        = estimateEpoch(modelInput(scenario, samples, layout.setup.measuredSeconds),
            {Effort::Simulation, throwingSimulator(keepGoing, true)});
    const double seconds = layout.stepSeconds = estimate.stepSeconds;
    layout.source = estimate.source;
    if (const std::optional<EpochTime>& time = estimate.simulation)
        setStepParts(layout, seconds * time->meanComputeFraction, seconds * time->idleFraction,
            seconds * time->stragglerFraction);
    else
        setStepParts(layout, estimate.epoch.computeSeconds / estimate.epoch.epochSeconds * seconds,
            layout.parts.bubble + layout.parts.waiting, layout.parts.waiting);
}

/// Among equally fast layouts, the one with less memory wins.
bool isBetterLayout(const Layout& one, const Layout& other) {
    constexpr double rounding = 1e-6;
    if (std::abs(one.stepSeconds - other.stepSeconds) > rounding * other.stepSeconds)
        return one.stepSeconds < other.stepSeconds;
    return one.peakBytes() < other.peakBytes();
}

/// Simulates the candidates that the formulas favour, as many as the budget allows.
Layout fastestLayout(std::vector<Layout> candidates, const KeepGoing& keepGoing) {
    addFormulaTimes(candidates);
    std::ranges::stable_sort(candidates, {}, &Layout::stepSeconds);
    Layout* best = &candidates.front();
    double transfers = 0;
    for (Layout& layout : candidates) {
        const Scenario& scenario = layout.setup.scenario;
        transfers += transfersPerStep(scenario) * static_cast<double>(layoutSteps(scenario));
        if (transfers > budget::layout)
            break;
        simulateLayout(layout, layoutSteps(scenario), keepGoing);
        if (isBetterLayout(layout, *best))
            best = &layout;
    }
    // A few steps rank the candidates, but they need not give the mean of the run.
    if (best->source != EstimateSource::Simulation
        || layoutSteps(best->setup.scenario) > steadyLayoutSteps)
        simulateLayout(*best, 0, keepGoing);
    return *best;
}

Layout tunedLayout(
    const Setup& common, const ParallelGrid& grid, double memoryLimit, const KeepGoing& keepGoing) {
    if (keepGoing && !keepGoing())
        throw RunStopped();
    if (Layout plain = checkedLayout(common, grid); !plain.isPossible())
        return plain;
    std::vector<Layout> candidates = layoutCandidates(common, grid);
    const double smallest
        = std::ranges::min_element(candidates, {}, &Layout::peakBytes)->peakBytes();
    std::erase_if(candidates,
        [&](const Layout& layout) { return layout.peakBytes() > std::max(memoryLimit, smallest); });
    if (grid.stages == 1) // without a pipeline, micro-batches save only memory
        candidates.resize(1);
    Layout best = fastestLayout(std::move(candidates), keepGoing);
    best.status = smallest > memoryLimit ? LayoutStatus::OverLimit : LayoutStatus::Fits;
    best.verdict = smallest > memoryLimit ? MemoryVerdict::TooBig : MemoryVerdict::Fits;
    return best;
}

/// Whether every layout sets the field in its own way, to do the same work.
bool isChosenByLayout(const std::string& path, const Scenario& scenario) {
    if (path == "architecture.kind")
        return splitsModel(scenario.architecture.kind)
            || scenario.architecture.kind == ArchitectureSettings().kind;
    return path.starts_with("training.") || path.starts_with("cluster.compute.")
        || isListedIn(path,
            "architecture.data_parallel architecture.tensor_parallel architecture.microbatches "
            "architecture.schedule architecture.virtual_stages architecture.layer_times");
}

std::string layeredAlternative(const Scenario& scenario) {
    const WorkloadPreset* workload = workloadPresetOf(scenario);
    if (workload && !workload->transformer.empty())
        return "Use the transformer " + std::string(workload->transformer)
            + ", as a scenario or with --workload";
    return (workload ? std::string(workload->name)
                       + " has no preset with layers, because it is not a decoder-only "
                         "transformer. "
                     : "")
        + "Use a transformer such as llama-3-8b, or a scenario whose model.layers is the real "
          "model, such as pipeline";
}

std::vector<std::string> droppedSettings(const Scenario& scenario, Scenario row) {
    std::vector<std::string> paths = lostSettings(scenario, row);
    std::erase_if(paths, [&](const std::string& path) { return isChosenByLayout(path, scenario); });
    row.cluster.emulate = true; // as in simulateLayout()
    if (row.cluster.allreduceTable && !usesAllreduceTable(row))
        paths.emplace_back("cluster.allreduce_table");
    return paths;
}

void sortLayouts(std::vector<Layout>& layouts) {
    std::ranges::stable_sort(layouts, {}, [](const Layout& layout) {
        return std::tuple(layout.status, layout.stepSeconds, layout.peakBytes());
    });
}

/// Data parallelism counts as a layout only with a ring.
void addOwnLayout(LayoutReport& report, const Setup& setup, const KeepGoing& keepGoing) {
    const Scenario& scenario = setup.scenario;
    const ArchitectureKind kind = scenario.architecture.kind;
    if ((!splitsModel(kind) && kind != ArchitectureSettings().kind)
        || std::ranges::any_of(
            report.rows, [&](const Layout& row) { return row.isLayoutOf(scenario); }))
        return;
    Layout own = fastestLayout({sizedLayout(setup, gridOf(scenario))}, keepGoing);
    if (report.memoryLimit && own.peakBytes() > *report.memoryLimit) {
        own.status = LayoutStatus::OverLimit;
        own.verdict = MemoryVerdict::TooBig;
    }
    report.rows.push_back(std::move(own));
    sortLayouts(report.rows);
}

} // namespace

std::vector<Layout> rankLayouts(
    const Setup& setup, std::optional<double> memoryLimit, const KeepGoing& keepGoing) {
    if (setup.scenario.cluster.gradientBytes)
        throw ScenarioError("cluster.gradient_bytes",
            "gives only the model's size, but layouts need its layers. "
                + layeredAlternative(setup.scenario));
    const int workers = setup.scenario.cluster.workers;
    std::vector<ParallelGrid> grids;
    for (int stages = 1; stages <= workers; ++stages)
        for (int ranks = 1; stages * ranks <= workers; ++ranks)
            if (workers % (stages * ranks) == 0)
                grids.push_back({workers / (stages * ranks), stages, ranks});
    const Setup common = commonSetup(setup);
    const double limit = memoryLimit.value_or(std::numeric_limits<double>::infinity());
    std::vector<Layout> layouts = sideBySide(grids.size(),
        [&](std::size_t i) { return tunedLayout(common, grids[i], limit, keepGoing); });
    sortLayouts(layouts);
    for (Layout& layout : layouts)
        if (layout.isPossible())
            layout.droppedSettings = droppedSettings(setup.scenario, layout.setup.scenario);
    return layouts;
}

LayoutReport layoutReport(
    const Setup& setup, const LayoutQuery& query, const KeepGoing& keepGoing) {
    if (setup.scenario.model.transformer)
        return rankTransformerLayouts(setup.scenario, query, keepGoing);
    LayoutReport report{setup.scenario, globalBatch(setup.scenario), query.memoryLimit,
        rankLayouts(setup, query.memoryLimit, keepGoing), {}};
    if (query.listsOwn)
        addOwnLayout(report, setup, keepGoing);
    return report;
}

} // namespace ringside
