// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/theory/transformer_step.h"

#include "engine/scenario/quantity_text.h"
#include "engine/scenario/transformer/transformer_blocks.h"
#include "engine/scenario/transformer/transformer_links.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/theory/equations.h"
#include "engine/theory/formula_table.h"
#include "engine/theory/sum.h"

#include <algorithm>

namespace ringside::theory {

namespace {

/// One stage's time per micro-batch, and its time after the last one.
struct StageTimes {
    StepParts microbatch;
    double exchange = 0, update = 0;
};

StageTimes stageTimes(
    const TransformerCosts& costs, const TransformerLinks& links, int stage, bool overlaps) {
    // Allgathers or reduce-scatters of the stage's weights, by ZeRO stage.
    constexpr std::array perMicrobatch{0, 0, 1, 3};
    const auto zero = static_cast<std::size_t>(std::clamp(costs.zeroStage, 0, 3));
    const StageContent content = costs.contentOf(stage);
    const int layers = content.layers;
    const double gather = links.replicas.gatherSeconds(
        costs.grid.replicas, costs.bytes.weight * costs.parameters(content));

    StepParts parts{.compute = costs.computeSeconds(content),
        .recomputation = layers * costs.layer.recompute,
        .tensor = layers * (4 + costs.recomputedAllreduces) * 2
            * links.tensor.gatherSeconds(costs.grid.tensorRanks, costs.messageBytes)};
    // Prefetching hides all but one layer's collective, if the passes last long enough.
    const double sharding = perMicrobatch[zero] * gather, once = costs.exchangesPerStep() * gather;
    parts.data = std::max(0.0, sharding - parts.total()) + sharding / std::max(1, layers) / 3;
    const double hidden = overlaps ? layers * (costs.layer.backward() + costs.layer.recompute) : 0;
    return {
        parts, std::max(once - hidden, once / std::max(1, layers)), costs.updateSeconds(content)};
}

Corrected transformerEpoch(const Constants& c) {
    const StepParts& parts = c.transformer->step.parts;
    Sum sum(c.stepsPerEpoch);
    const auto add = [&](Part part, const char* symbol, const char* meaning, double seconds) {
        if (seconds > 0)
            sum.add(part, symbol, meaning, seconds);
    };
    add(Part::Compute, "K t_max", "the passes and the update of the slowest stage", parts.compute);
    add(Part::Compute, "K t_r", "forward passes that are repeated to save memory",
        parts.recomputation);
    add(Part::Wait, "K t_idle",
        "pipeline bubble: stages are idle while the pipeline fills and drains", parts.bubble);
    add(Part::Communication, "K t_ar", "tensor allreduces lengthen the passes on the critical path",
        parts.tensor);
    add(Part::Communication, "K t_pp", "activations and their gradients cross between stages",
        parts.pipeline);
    add(Part::Communication, "K t_dp",
        "the part of the exchange among the replicas that the passes do not hide", parts.data);
    if (workersDiffer(c))
        add(Part::Wait, "K t_max (E[max t_c] - t_c)/t_c",
            "waiting for the slowest worker of each step",
            (parts.compute + parts.recomputation) * (slowestSeconds(c) / c.computeSeconds - 1));
    return sum.take();
}

} // namespace

TransformerStep transformerStep(const Scenario& scenario) {
    const TransformerCosts costs(scenario);
    const TransformerLinks links(scenario);
    const ParallelGrid& grid = costs.grid;
    StepParts slowest;
    StageTimes last;
    double allStages = 0;
    for (int stage = 0; stage < grid.stages; ++stage) {
        const StageTimes times
            = stageTimes(costs, links, stage, scenario.architecture.overlap != Overlap::None);
        allStages += times.microbatch.total() - times.microbatch.data
            - costs.accumulationSeconds(costs.contentOf(stage));
        if (times.microbatch.total() > slowest.total())
            slowest = times.microbatch;
        if (times.exchange + times.update > last.exchange + last.update)
            last = times;
    }
    const int m = grid.microbatches;
    StepParts parts{.compute = m * slowest.compute + last.update,
        .recomputation = m * slowest.recomputation,
        .tensor = m * slowest.tensor,
        .data = m * slowest.data + last.exchange};
    if (grid.stages > 1) {
        parts.bubble = std::max(0.0, allStages - slowest.total()) / grid.virtualStages
            / (grid.schedule == PipelineSchedule::ZeroBubbleH1 ? 3 : 1);
        parts.pipeline = 2 * (m * grid.virtualStages + grid.stages - 1)
            * links.stages.messageSeconds(costs.messageBytes / grid.tensorRanks);
    }
    const double peakFlops = scenario.cluster.gpu.value_or(GpuSettings()).flops * grid.workers();
    return {parts, costs.stepFlops / peakFlops / parts.total()};
}

Scenario withMeasuredStep(Scenario scenario, double seconds) {
    constexpr double largestFactor = 100;
    GpuSettings gpu = scenario.cluster.gpu.value_or(GpuSettings());
    const double estimate = transformerStep(scenario).parts.total() / gpu.slowdown;
    gpu.slowdown = seconds / estimate;
    scenario.cluster.gpu = gpu;
    if (!(gpu.slowdown <= largestFactor && transformerStep(scenario).mfu <= 1))
        throw ScenarioError("",
            "A measured step of " + timeText(seconds) + " is not plausible: the estimate is "
                + timeText(estimate)
                + (seconds < estimate ? ", and the GPUs would exceed their peak FLOP/s" : "")
                + ". Check the unit, the layout and the global batch.");
    return scenario;
}

TransformerModel::TransformerModel(const Scenario& scenario)
    : step(transformerStep(scenario))
    , replicas(replicaCount(scenario)) {
    const TransformerBlocks blocks(scenario);
    const TransformerBlocks::Traffic traffic = blocks.traffic();
    stateBytes = peakMemory(blocks.costs()).low.modelState();
    bytesPerStep = traffic.bytes;
    messagesPerStep = traffic.messages;
}

const Formulas& transformerFormulas() {
    static constexpr Formulas formulas{
        .kind = ArchitectureKind::Pipeline,
        .corrected = transformerEpoch,
        .printedFlaw
        = "A transformer's times come from efficiencies that were fitted to published runs. On "
          "other runs, their median error was 21 %.",
        .bytesPerStep = [](const Constants& c) { return c.transformer->bytesPerStep; },
        .chunks = [](const Constants&) { return 1; },
        .messagesPerStep = [](const Constants& c) { return c.transformer->messagesPerStep; },
        .memory =
            [](const Constants& c) {
                return Memory{c.transformer->stateBytes, c.transformer->stateBytes};
            },
        .assumption = nullptr,
        .isExact = [](const Constants&) { return false; },
    };
    return formulas;
}

} // namespace ringside::theory
