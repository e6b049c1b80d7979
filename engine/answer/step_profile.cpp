// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/answer/step_profile.h"

#include "engine/results/counterfactuals.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/stragglers.h"
#include "engine/scenario/workload.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace ringside {

namespace {

/// The slope of the formula where latency dominates.
double hopsInARow(ModelInput input) {
    input.scenario.architecture.overlap = Overlap::None;
    if (isEager(input.scenario.architecture.kind)) // its activation is no hop of the allreduce
        input.scenario.architecture.kind
            = input.scenario.architecture.collective == Collective::Ring
            ? ArchitectureKind::Ring
            : ArchitectureKind::RecursiveDoubling;
    const auto stepAt = [&input](double latency) {
        input.scenario.cluster.latencyS = input.scenario.cluster.betweenRacks.latencyS = latency;
        return formulaEstimate(input).stepSeconds;
    };
    constexpr double latency = 1000;
    return std::round((stepAt(2 * latency) - stepAt(latency)) / latency);
}

} // namespace

StepProfile::StepProfile(const ModelInput& input, const AnswerEstimator& estimate)
    : scenario(input.scenario)
    , seconds(estimate(input).stepSeconds)
    , stepsPerEpoch(
          static_cast<double>(input.samples) / static_cast<double>(globalBatch(scenario))) {
    const ModelInput even = modelInput(withoutStragglers(scenario), input.samples, 0);
    const EpochEstimate known = estimate(even);
    // The formulas are exact for these parts, in the order of StepPart.
    using enum theory::TermRole;
    constexpr std::array roles{
        Compute, Recomputation, Bubble, UnevenSplit, Update, TensorAllreduces};
    // As in the verdict, a pipeline's idle time is what remains when links take no time.
    const EpochEstimate free = hasFeature(scenario.architecture.kind, HasStages)
        ? formulaEstimate(modelInput(withFreeLinks(even.scenario), input.samples, 0))
        : known;
    for (std::size_t index = 0; index < roles.size(); ++index)
        for (const theory::Term& term :
            (roles[index] == TensorAllreduces ? known : free).formula.corrected.terms)
            if (term.role == roles[index])
                parts[index] += term.seconds
                    / static_cast<double>(ringside::stepsPerEpoch(scenario, input.samples));
    parts[roles.size()]
        = std::max(0.0, known.stepSeconds - std::reduce(parts.begin(), parts.end()));
    parts.back() = seconds - known.stepSeconds;
    sentBytes = known.formula.bytesPerStepWorker;
    const ArchitectureKind kind = executedKind(scenario);
    if (!hasFeature(kind, HasStages) && !supports(scenario, Capability::GpuCosts))
        hops = hopsInARow(even);
    if (hasServers(kind))
        serverGradients = 1.0 * scenario.cluster.workers / serverCount(scenario);
    if (const int racks = rackCount(scenario.cluster);
        racks > 1 && scenario.cluster.betweenRacks.shared)
        uplinkBytes = topologyOf(kind) == Topology::Racks
            ? 2.0 * (racks - 1) / racks * gradientBytes(scenario)
            : topologyOf(kind) == Topology::Ring ? sentBytes
                                                 : 0;
}

} // namespace ringside
