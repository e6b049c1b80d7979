// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/reasons/step_parts.h"

#include "engine/scenario/cluster/compute_times.h"
#include "engine/scenario/cluster/slow_links.h"
#include "engine/scenario/cluster/stragglers.h"
#include "engine/scenario/partition/parallel_grid.h"
#include "engine/theory/model.h"

#include <algorithm>
#include <numeric>

namespace ringside {

namespace {

void removeBandwidthLimits(ClusterSettings& cluster) {
    constexpr double unlimitedBitsPerS = 1e18;
    cluster.bandwidthBitsPerS = cluster.betweenRacks.bandwidthBitsPerS = unlimitedBitsPerS;
    cluster.sharing = Sharing::Fifo; // no segments to simulate
    cluster.nodes.clear();
    cluster.machines.clear();
    cluster.allreduceTable.reset();
}

void removeLatency(Scenario& scenario) {
    ClusterSettings& cluster = scenario.cluster;
    // With no latency at all, a result and the next gradient would be ready at the same instant.
    cluster.latencyS = cluster.betweenRacks.latencyS = 1e-9;
    if (scenario.model.transformer && cluster.gpu) // or else a hop's fitted latency would remain
        cluster.gpu->linkEfficiency = 1;
}

Scenario withoutCause(Scenario scenario, StepPart part) {
    ArchitectureSettings& settings = scenario.architecture;
    switch (part) {
    case StepPart::Stragglers:
        return withoutStragglers(scenario);
    case StepPart::SlowLinks:
        return withoutSlowLinks(scenario);
    case StepPart::Loss:
        scenario.cluster.loss = 0;
        break;
    case StepPart::Jitter:
        scenario.cluster.jitterS = 0;
        break;
    case StepPart::Transfer:
        removeBandwidthLimits(scenario.cluster);
        break;
    case StepPart::Latency:
        removeLatency(scenario);
        break;
    case StepPart::Update:
        if (serverCount(scenario) > 0)
            settings.updateS = 0;
        break;
    case StepPart::Compression:
        if (settings.compression != Compression::None)
            settings.encodeSPerValue = settings.decodeSPerValue = 0;
        break;
    default:
        break;
    }
    return scenario;
}

/// The formula's seconds per step, in all or for the terms with one role.
class FormulaTerms {
public:
    FormulaTerms(const Scenario& scenario, double calibratedSeconds)
        : m_terms(theory::predict(scenario.architecture.kind,
              theory::constantsOf(scenario, globalBatch(scenario),
                  ComputeTimes(scenario, calibratedSeconds).meanSeconds(), {}))
                  .corrected.terms) { }

    double seconds(std::optional<theory::TermRole> role = std::nullopt) const {
        double sum = 0;
        for (const theory::Term& term : m_terms)
            sum += !role || term.role == role ? term.seconds : 0;
        return sum;
    }

private:
    std::vector<theory::Term> m_terms;
};

/// `seconds` is the step of `ideal`, in which workers only compute or wait for another stage.
void splitIdealStep(
    StepParts& parts, const Scenario& ideal, double seconds, double calibratedSeconds) {
    using enum StepPart;
    const FormulaTerms formula(ideal, calibratedSeconds);
    parts[Recomputation] = formula.seconds(theory::TermRole::Recomputation);
    parts[UnevenSplit] = formula.seconds(theory::TermRole::UnevenSplit);
    if (gridOf(ideal).stages > 1)
        parts[Bubble] = seconds - formula.seconds() + formula.seconds(theory::TermRole::Bubble);
    parts[Compute] = seconds - parts.sum(Bubble, Recomputation);
}

} // namespace

double StepParts::sum(StepPart first, StepPart last) const {
    return std::accumulate(seconds.begin() + std::to_underlying(first),
        seconds.begin() + std::to_underlying(last) + 1, 0.0);
}

Scenario withoutCauses(Scenario scenario, StepPart last) {
    for (int index = 0; index <= std::to_underlying(last); ++index)
        scenario = withoutCause(std::move(scenario), static_cast<StepPart>(index));
    return scenario;
}

Scenario withFreeLinks(Scenario scenario) {
    using enum StepPart;
    for (const StepPart part : {Loss, Jitter, Transfer, Latency})
        scenario = withoutCause(std::move(scenario), part);
    return scenario;
}

std::optional<StepParts> stepParts(
    const Scenario& scenario, double seconds, const StepTimer& timer, double calibratedSeconds) {
    StepParts parts;
    Scenario remaining = scenario;
    for (int index = 0; index < std::to_underlying(StepPart::Bubble); ++index) {
        const auto part = static_cast<StepPart>(index);
        Scenario without = withoutCause(remaining, part);
        if (without == remaining)
            continue;
        remaining = std::move(without);
        const std::optional<double> shorter = timer(remaining);
        if (!shorter)
            return std::nullopt;
        parts[part] = seconds - *shorter;
        seconds = *shorter;
    }
    splitIdealStep(parts, remaining, seconds, calibratedSeconds);
    return parts;
}

double tensorAllreduceSeconds(const Scenario& scenario) {
    return scenario.model.transformer
        ? FormulaTerms(withoutStragglers(scenario), 0).seconds(theory::TermRole::TensorAllreduces)
        : 0;
}

StepPart largestCost(const StepParts& parts) {
    using enum StepPart;
    constexpr double notableShare = 0.02;
    StepPart link = Transfer;
    for (const StepPart part : {SlowLinks, Loss, Jitter, Latency})
        if (parts[part] > parts.communication() / 2)
            link = part;
    using Cost = std::pair<StepPart, double>;
    const std::array<Cost, 7> costs{{{Compute, notableShare * parts.sum()},
        {Stragglers, parts[Stragglers]}, {link, parts.communication()},
        {parts[UnevenSplit] > parts[Bubble] ? UnevenSplit : Bubble, parts.idleStages()},
        {Update, parts[Update]}, {Compression, parts[Compression]},
        {Recomputation, parts[Recomputation]}}};
    return std::ranges::max(costs, {}, &Cost::second).first;
}

} // namespace ringside
