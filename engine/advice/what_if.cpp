// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/advice/what_if.h"

#include "engine/scenario/compute_times.h"
#include "engine/scenario/scenario_json.h"
#include "engine/simulated/epoch_time.h"
#include "engine/trace/phases.h"
#include "engine/trace/setting_changes.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <utility>

namespace ringside {

namespace {

double median(std::vector<double> values) {
    std::ranges::sort(values);
    const std::size_t half = values.size() / 2;
    return values.size() % 2 ? values[half] : (values[half - 1] + values[half]) / 2;
}

double meanOf(const std::vector<double>& row) {
    return std::accumulate(row.begin(), row.end(), 0.0) / static_cast<double>(row.size());
}

/// No slower than the others' median, where compute times are stated worker by worker.
void normaliseStated(ComputeSettings& compute, std::size_t worker) {
    std::vector<double> means;
    if (compute.kind == ComputeKind::PerWorker)
        means = compute.perWorker;
    else if (compute.kind == ComputeKind::Table)
        for (const auto& row : compute.table)
            means.push_back(meanOf(row));
    if (means.size() < 2 || worker >= means.size())
        return;
    const double own = means[worker];
    means.erase(means.begin() + static_cast<std::ptrdiff_t>(worker));
    const double others = median(means);
    if (own <= others)
        return;
    if (compute.kind == ComputeKind::PerWorker)
        compute.perWorker[worker] = others;
    else
        for (double& seconds : compute.table[worker])
            seconds *= others / own;
}

ComputeSettings withRowPerWorker(const ClusterSettings& cluster) {
    ComputeSettings compute = cluster.compute;
    const auto repeat = [&](auto& times) {
        const auto listed = std::exchange(times, {});
        for (int worker = 0; !listed.empty() && worker < cluster.workers; ++worker)
            times.push_back(listed[static_cast<std::size_t>(worker) % listed.size()]);
    };
    repeat(compute.perWorker);
    repeat(compute.table);
    return compute;
}

bool isDrawnForEverybody(const Straggler& straggler) {
    return straggler.kind == StragglerKind::VideoLike;
}

/// Takes a worker out of stragglers that touch several: what is left for the others is written down
/// as a table.
void exempt(Scenario& scenario, Rank worker, double measuredSeconds, Step steps) {
    Scenario plain = scenario;
    std::erase_if(
        plain.cluster.stragglers, [](const Straggler& s) { return !isDrawnForEverybody(s); });
    ComputeTimes delayed(scenario, measuredSeconds), undelayed(plain, measuredSeconds);
    ComputeSettings table;
    table.kind = ComputeKind::Table;
    for (Rank rank = 0; rank < scenario.cluster.workers; ++rank) {
        std::vector<double>& row = table.table.emplace_back();
        for (Step k = 0; k < steps; ++k)
            row.push_back((rank == worker ? undelayed : delayed).of(rank, k).seconds()
                / scenario.training.accumulationSteps);
    }
    scenario.cluster.compute = std::move(table);
    scenario.cluster.stragglers.clear();
}

bool slowsOneWorker(const Straggler& straggler) {
    return straggler.kind == StragglerKind::Fixed && (straggler.factor > 1 || straggler.delayS > 0);
}

/// Workers that the scenario makes slower than their median by stating their times.
std::set<Rank> slowByStatedTime(const Scenario& scenario) {
    std::set<Rank> slow;
    const ComputeSettings& stated = scenario.cluster.compute;
    const auto listed = static_cast<Rank>(std::max(stated.perWorker.size(), stated.table.size()));
    for (Rank worker = 0; worker < std::min(listed, scenario.cluster.workers); ++worker) {
        ComputeSettings compute = scenario.cluster.compute;
        normaliseStated(compute, static_cast<std::size_t>(worker));
        if (!(compute == scenario.cluster.compute))
            for (Rank same = worker; same < scenario.cluster.workers; same += listed)
                slow.insert(same);
    }
    return slow;
}

} // namespace

Scenario asItStands(const Scenario& scenario, std::span<const ChangeEvent> changes) {
    return PhaseList(scenario, changes).last().scenario;
}

Scenario asPlanned(const Scenario& scenario) {
    std::vector<ChangeEvent> events;
    for (Rank rank = 0; rank < scenario.cluster.workers; ++rank)
        for (const PlannedFault& fault : scenario.faults)
            if (fault.action == FaultAction::Slow
                && fault.node == nodeName(rank, scenario.cluster.workers))
                events.push_back(
                    {.node = rank, .action = ChangeAction::Slow, .factor = fault.factor});
    for (const PlannedChange& change : scenario.changes)
        events.push_back(changeEvent(change));
    return asItStands(scenario, events);
}

Scenario withNormalNode(const Scenario& scenario, Rank node, double measuredSeconds, Step steps) {
    Scenario normal = scenario;
    const std::string name = nodeName(node, scenario.cluster.workers);
    std::erase_if(normal.faults, [&](const PlannedFault& fault) { return fault.node == name; });
    std::erase_if(normal.cluster.nodes, [&](const NodeOverride& own) { return own.node == name; });
    if (node >= scenario.cluster.workers)
        return normal;
    auto& stragglers = normal.cluster.stragglers;
    std::erase_if(stragglers, [&](const Straggler& straggler) {
        return straggler.kind == StragglerKind::Fixed && straggler.worker == node;
    });
    // With repeat_workers, a row belongs to several workers; only this one may change.
    const ComputeSettings expanded = withRowPerWorker(normal.cluster);
    ComputeSettings faster = expanded;
    normaliseStated(faster, static_cast<std::size_t>(node));
    if (faster != expanded)
        normal.cluster.compute = std::move(faster);
    const bool several = std::ranges::any_of(stragglers, [](const Straggler& straggler) {
        return straggler.kind != StragglerKind::Fixed && !isDrawnForEverybody(straggler);
    });
    if (several)
        exempt(normal, node, measuredSeconds, steps);
    return normal;
}

Scenario withNormalNodes(const Scenario& scenario) {
    Scenario normal = scenario;
    normal.cluster.nodes.clear();
    std::erase_if(normal.cluster.stragglers,
        [](const Straggler& straggler) { return !isDrawnForEverybody(straggler); });
    for (const Rank worker : slowByStatedTime(scenario))
        normaliseStated(normal.cluster.compute, static_cast<std::size_t>(worker));
    return normal;
}

Rank onlySlowNode(const Scenario& scenario) {
    std::set<std::string> slow;
    for (const Rank worker : slowByStatedTime(scenario))
        slow.insert(nodeName(worker, scenario.cluster.workers));
    for (const NodeOverride& own : scenario.cluster.nodes)
        slow.insert(own.node);
    for (const Straggler& straggler : scenario.cluster.stragglers) {
        if (straggler.kind != StragglerKind::Fixed && !isDrawnForEverybody(straggler))
            return noRank; // several at times
        if (slowsOneWorker(straggler))
            slow.insert(nodeName(straggler.worker, scenario.cluster.workers));
    }
    for (Rank rank = 0; slow.size() == 1 && rank < scenario.cluster.workers + serverCount(scenario);
         ++rank)
        if (*slow.begin() == nodeName(rank, scenario.cluster.workers))
            return rank;
    return noRank;
}

WhatIf whatIfNormal(const Scenario& scenario, Rank node, double measuredSeconds,
    const std::function<bool()>& keepGoing, const WhatIf* earlier) {
    Scenario now = scenario;
    std::erase_if(
        now.faults, [](const PlannedFault& fault) { return fault.action != FaultAction::Slow; });
    const EpochTime before = earlier ? EpochTime{earlier->epochSeconds, earlier->steps}
                                     : simulatedEpochTime(now, measuredSeconds, keepGoing);
    const Scenario normal = withNormalNode(now, node, measuredSeconds, before.steps);
    WhatIf answer{before.seconds, before.seconds, before.steps, !(normal == now)};
    if (answer.different)
        answer.normalEpochSeconds = simulatedEpochTime(normal, measuredSeconds, keepGoing).seconds;
    return answer;
}

} // namespace ringside
