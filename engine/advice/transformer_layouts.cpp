// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/advice/transformer_layouts.h"

#include "engine/prediction/estimator.h"
#include "engine/prediction/transformer_parts.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/transformer/transformer.h"
#include "engine/scenario/validation/split_validation.h"

#include <algorithm>
#include <functional>
#include <limits>
#include <tuple>

namespace ringside {

namespace {

constexpr int maxTensorRanks = 8, maxMicrobatchSize = 32, maxMicrobatchCount = 4096;
constexpr int maxRemedyWorkers = 4096, minRemedySequence = 128;

auto rankingKey(const Layout& layout) {
    // Among layouts that are too big, the closest to fitting is the most useful.
    const double measure
        = layout.verdict == MemoryVerdict::TooBig ? layout.peakBytes() : layout.stepSeconds;
    return std::tuple(layout.verdict, measure, layout.peakBytes());
}

class LayoutSearch {
public:
    LayoutSearch(Scenario scenario, std::int64_t globalBatch, double capacity,
        std::optional<Recompute> recompute)
        : m_scenario(std::move(scenario))
        , m_model(transformerOf(m_scenario))
        , m_globalBatch(globalBatch)
        , m_capacity(capacity)
        , m_recompute(recompute) {
        clearPlans(m_scenario);
        m_scenario.cluster.emulate = true;
        m_scenario.data.samples = std::max(m_scenario.data.samples.value_or(0), globalBatch);
    }

    std::vector<Layout> rows() const {
        const int workers = m_scenario.cluster.workers,
                  heads = TransformerShape(m_model).keyValueHeads;
        std::vector<Layout> all;
        for (int ranks = 1; ranks <= maxTensorRanks; ++ranks)
            for (int stages = 1; stages <= m_model.layers && stages * ranks <= workers; ++stages)
                if (const int replicas = workers / (stages * ranks); heads % ranks == 0
                    && workers % (stages * ranks) == 0 && m_globalBatch % replicas == 0)
                    addRows(all, {replicas, stages, ranks});
        std::ranges::stable_sort(all, {}, rankingKey);
        return all;
    }

    void addOwnRow(std::vector<Layout>& all) const {
        const auto own = std::ranges::find_if(
            all, [this](const Layout& row) { return row.isLayoutOf(m_scenario); });
        if (own != all.end())
            own->needless = false;
        else
            all.push_back(rowOf(m_scenario));
        std::ranges::stable_sort(all, {}, rankingKey);
    }

    bool fits() const {
        const std::vector<Layout> all = rows();
        return !all.empty() && all.front().verdict == MemoryVerdict::Fits;
    }

private:
    std::vector<Recompute> recomputations() const {
        if (m_recompute)
            return {*m_recompute};
        if (m_model.flashAttention) // which stores no scores anyway
            return {Recompute::None, Recompute::Full};
        return {Recompute::None, Recompute::Selective, Recompute::Full};
    }

    /// ZeRO-2 and ZeRO-3 would exchange for each of a pipeline's many micro-batches.
    void addRows(std::vector<Layout>& all, const ParallelGrid& grid) const {
        const int lastStage = grid.replicas == 1 ? 0 : grid.stages > 1 ? 1 : 3;
        for (int zeroStage = 0; zeroStage <= lastStage; ++zeroStage) {
            double fastestFit = std::numeric_limits<double>::infinity();
            for (const Recompute recompute : recomputations())
                if (std::optional<Layout> row = bestRow(scenarioWith(grid, zeroStage, recompute))) {
                    // On a slow network, the larger micro-batches that it allows can make it
                    // faster.
                    row->needless = row->stepSeconds >= fastestFit;
                    if (row->verdict == MemoryVerdict::Fits)
                        fastestFit = std::min(fastestFit, row->stepSeconds);
                    all.push_back(std::move(*row));
                }
        }
    }

    Scenario scenarioWith(const ParallelGrid& grid, int zeroStage, Recompute recompute) const {
        Scenario scenario = m_scenario;
        ArchitectureSettings& a = scenario.architecture = {.overlap = Overlap::WithinStep};
        scenario.training.recompute = recompute;
        if (grid.replicas == grid.workers() && zeroStage == 0)
            return scenario;
        a.zeroStage = zeroStage;
        a.kind = ArchitectureKind::Sharded;
        if (grid.replicas == grid.workers())
            return scenario;
        a.kind = grid.stages > 1 ? ArchitectureKind::Pipeline : ArchitectureKind::Tensor;
        a.dataParallel = grid.replicas;
        a.sequenceParallel = grid.tensorRanks > 1;
        if (grid.stages > 1)
            a.tensorParallel = grid.tensorRanks;
        return scenario;
    }

    void takeOwnSchedule(Scenario& scenario) const {
        const ArchitectureSettings& own = m_scenario.architecture;
        ArchitectureSettings& a = scenario.architecture;
        if (!hasFeature(own.kind, HasStages) || !hasFeature(a.kind, HasStages))
            return;
        a.schedule = own.schedule;
        a.virtualStages = own.virtualStages;
        if (!hasValidSplit(scenario))
            a.schedule = PipelineSchedule::OneFOneB;
    }

    std::optional<Layout> bestRow(Scenario scenario) const {
        const std::int64_t samples = m_globalBatch / replicaCount(scenario);
        std::optional<Layout> best;
        for (int size = 1; size <= maxMicrobatchSize; ++size) {
            if (samples % size != 0 || samples / size > maxMicrobatchCount)
                continue;
            setMicrobatches(scenario, size, static_cast<int>(samples / size));
            takeOwnSchedule(scenario);
            if (Layout row = rowOf(scenario); !best || rankingKey(row) < rankingKey(*best))
                best = std::move(row);
        }
        return best;
    }

    Layout rowOf(const Scenario& scenario) const {
        const theory::TransformerStep step = theory::transformerStep(scenario);
        Layout row{.grid = gridOf(scenario),
            .setup = {scenario},
            .stepSeconds = step.parts.total(),
            .parts = step.parts,
            .mfu = step.mfu,
            .idleFraction
            = 1 - (step.parts.compute + step.parts.recomputation) / step.parts.total(),
            .memory = peakMemory(TransformerCosts(scenario))};
        row.verdict = row.memory.verdict(m_capacity);
        row.status
            = row.verdict == MemoryVerdict::TooBig ? LayoutStatus::OverLimit : LayoutStatus::Fits;
        return row;
    }

    Scenario m_scenario;
    TransformerSettings m_model;
    std::int64_t m_globalBatch;
    double m_capacity;
    std::optional<Recompute> m_recompute;
};

/// Doubles the workers until the model fits, then tries up to eight counts below. Beyond one node,
/// they fill whole nodes.
std::optional<int> fewestWorkers(
    const ClusterSettings& cluster, const std::function<bool(int)>& fits) {
    const int perNode = cluster.gpusPerNode.value_or(1);
    for (int low = cluster.workers; 2 * low <= maxRemedyWorkers;) {
        const int high = low < perNode ? std::min(2 * low, perNode) : 2 * low;
        if (fits(high)) {
            const int unit = low < perNode ? 1 : perNode;
            const int stride = unit * ((high - low + 8 * unit - 1) / (8 * unit));
            for (int workers = low + stride; workers < high; workers += stride)
                if (fits(workers))
                    return workers;
            return high;
        }
        low = high;
    }
    return std::nullopt;
}

/// The next multiple of the workers, if the layouts that it adds are clearly faster per sequence.
std::optional<std::int64_t> fasterBatch(
    const LayoutReport& report, double capacity, std::optional<Recompute> recompute) {
    const int workers = report.scenario.cluster.workers;
    const std::int64_t even = (report.globalBatch + workers - 1) / workers * workers;
    const Layout& best = report.rows.front();
    if (even == report.globalBatch || best.verdict != MemoryVerdict::Fits)
        return std::nullopt;
    const std::vector<Layout> others
        = LayoutSearch(report.scenario, even, capacity, recompute).rows();
    const bool isFaster = !others.empty() && others.front().verdict == MemoryVerdict::Fits
        && report.globalBatch % others.front().grid.replicas != 0
        && others.front().mfu > (1 + layoutTie) * best.mfu.value_or(0);
    return isFaster ? std::optional(even) : std::nullopt;
}

LayoutRemedies layoutRemedies(
    const LayoutReport& report, double capacity, std::optional<Recompute> recompute) {
    const auto fits = [&](const Scenario& scenario, std::optional<Recompute> kind) {
        return LayoutSearch(scenario, report.globalBatch, capacity, kind).fits();
    };
    LayoutRemedies remedies{.recomputation = recompute && fits(report.scenario, std::nullopt)};
    remedies.workers = fewestWorkers(report.scenario.cluster, [&](int workers) {
        Scenario larger = report.scenario;
        larger.cluster.workers = workers;
        return fits(larger, recompute);
    });
    Scenario shorter = report.scenario;
    TransformerSettings model = transformerOf(shorter);
    while (!remedies.sequence && model.sequence >= 2 * minRemedySequence) {
        model.sequence /= 2;
        shorter.model.transformer = model;
        if (fits(shorter, recompute))
            remedies.sequence = model.sequence;
    }
    return remedies;
}

/// The formula takes all workers and links to be equal.
std::vector<std::string> ignoredByFormula(const Scenario& scenario) {
    const ClusterSettings& cluster = scenario.cluster;
    std::vector<std::string> paths;
    for (const auto& [isSet, path] : {std::pair{!cluster.nodes.empty(), "cluster.nodes"},
             {!cluster.stragglers.empty(), "cluster.stragglers"},
             {cluster.jitterS > 0, "cluster.jitter_s"}, {cluster.loss > 0, "cluster.loss"},
             {!scenario.faults.empty(), "faults"}, {!scenario.changes.empty(), "changes"}})
        if (isSet)
            paths.emplace_back(path);
    return paths;
}

/// For equal workers and links, like the formula of the other rows.
void takeEstimate(Layout& row, const Simulator& simulator) {
    Scenario scenario = row.setup.scenario;
    ClusterSettings& cluster = scenario.cluster;
    cluster.nodes.clear();
    cluster.stragglers.clear();
    cluster.jitterS = cluster.loss = 0;
    const EpochEstimate estimate
        = estimateEpoch(modelInput(scenario, 0), {Effort::Standard, simulator});
    row.source = estimate.source;
    if (row.source != EstimateSource::Simulation)
        return;
    const theory::TransformerStep step = transformerStepOf(scenario, estimate.stepSeconds);
    row.stepSeconds = estimate.stepSeconds;
    row.parts = step.parts;
    row.mfu = step.mfu;
    row.idleFraction = 1 - (step.parts.compute + step.parts.recomputation) / row.stepSeconds;
}

/// Estimates rows until the first few of the ranking all have their estimate.
void estimateLeadingRows(std::vector<Layout>& rows, const std::function<bool()>& keepGoing) {
    constexpr std::ptrdiff_t leading = 6;
    constexpr int mostEstimates = 16;
    const Simulator simulator
        = limitedSimulator(directSimulator(keepGoing), budget::transformerLayouts);
    std::vector<Layout> estimated;
    for (int count = 0; count < mostEstimates && !rows.empty(); ++count) {
        const auto isAhead = [&](const Layout& row) {
            return !row.needless && rankingKey(row) < rankingKey(rows.front());
        };
        if (std::ranges::count_if(estimated, isAhead) >= leading)
            break;
        takeEstimate(estimated.emplace_back(std::move(rows.front())), simulator);
        rows.erase(rows.begin());
    }
    rows.insert(rows.begin(), estimated.begin(), estimated.end());
    std::ranges::stable_sort(rows, {}, rankingKey);
}

} // namespace

LayoutReport rankTransformerLayouts(
    const Scenario& scenario, const LayoutQuery& query, const std::function<bool()>& keepGoing) {
    const double capacity = query.memoryLimit.value_or(
        scenario.cluster.gpu.value_or(GpuSettings()).memoryBytes.value_or(0));
    LayoutReport report{
        scenario, query.globalBatch.value_or(globalBatch(scenario)), capacity, {}, {}};
    std::vector<Layout>& rows = report.rows;
    const LayoutSearch search(scenario, report.globalBatch, capacity, query.recompute);
    rows = search.rows();
    if (query.listsOwn)
        search.addOwnRow(rows);
    if (rows.empty())
        throw ScenarioError("",
            phrase("No layout of %1 workers has a global batch of %2: the replicas must divide it, "
                   "into at most 4,096 micro-batches of at most 32 sequences each.",
                {scenario.cluster.workers, report.globalBatch}));
    estimateLeadingRows(rows, keepGoing);
    rows.front().needless = false;
    for (Layout& row : rows) {
        row.droppedSettings = ignoredByFormula(scenario);
        row.tied = row.status == LayoutStatus::Fits && row.verdict == rows.front().verdict
            && !row.needless && row.stepSeconds <= (1 + layoutTie) * rows.front().stepSeconds;
    }
    if (std::ranges::count(rows, true, &Layout::tied) == 1)
        rows.front().tied = false;
    if (rows.front().verdict != MemoryVerdict::Fits)
        report.remedies = layoutRemedies(report, capacity, query.recompute);
    report.fasterBatch = fasterBatch(report, capacity, query.recompute);
    return report;
}

} // namespace ringside
