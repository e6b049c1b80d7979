// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/adaptation/worker_count.h"

#include "engine/scenario/planned_changes.h"

#include <algorithm>
#include <functional>
#include <numeric>
#include <utility>

namespace ringside {

namespace {

double listedMean(double seconds) {
    return seconds;
}

double listedMean(const std::vector<double>& row) {
    return std::accumulate(row.begin(), row.end(), 0.0) / static_cast<double>(row.size());
}

/// The lower median, as in withoutStragglers().
template <typename Times>
Times medianWorkerTimes(std::vector<Times> listed) {
    std::ranges::stable_sort(listed, {}, [](const Times& times) { return listedMean(times); });
    return listed[(listed.size() - 1) / 2];
}

/// The index in "worker-3", or noRank for a server.
Rank workerIndexOf(const std::string& node) {
    constexpr int anyCount = 1 << 20;
    return node.starts_with("worker-") ? rankOf(node, anyCount) : noRank;
}

void makeLoneWorkerNormal(Scenario& scenario) {
    const auto keepMedian = [](auto& listed) {
        if (!listed.empty())
            listed.assign(1, medianWorkerTimes(listed));
    };
    keepMedian(scenario.cluster.compute.perWorker);
    keepMedian(scenario.cluster.compute.table);
    scenario.cluster.stragglers.clear();
    std::erase_if(scenario.faults,
        [](const PlannedFault& fault) { return fault.action == FaultAction::Slow; });
}

/// Each rank once, the slowest first.
std::vector<Rank> fixedStragglersBySeverity(std::vector<Straggler> stragglers) {
    std::ranges::stable_sort(stragglers, std::greater(),
        [](const Straggler& straggler) { return std::pair(straggler.factor, straggler.delayS); });
    std::vector<Rank> ranks;
    for (const Straggler& straggler : stragglers)
        if (straggler.kind == StragglerKind::Fixed
            && std::ranges::count(ranks, straggler.worker) == 0)
            ranks.push_back(straggler.worker);
    return ranks;
}

} // namespace

std::vector<Straggler> stragglersWithin(std::vector<Straggler> stragglers, int workers) {
    std::vector<Rank> slow = fixedStragglersBySeverity(stragglers);
    const auto kept = std::min(std::ssize(slow), static_cast<std::ptrdiff_t>(std::max(workers, 0)));
    std::erase_if(stragglers, [&](const Straggler& straggler) {
        return straggler.kind == StragglerKind::Fixed
            && std::find(slow.begin() + kept, slow.end(), straggler.worker) != slow.end();
    });
    slow.resize(static_cast<std::size_t>(kept));
    std::ranges::sort(slow, std::greater());
    Rank free = workers - 1;
    for (const Rank missing : slow) {
        if (missing < workers)
            break;
        while (std::ranges::count(slow, free) > 0)
            --free;
        for (Straggler& straggler : stragglers)
            if (straggler.kind == StragglerKind::Fixed && straggler.worker == missing)
                straggler.worker = free;
        --free;
    }
    for (Straggler& straggler : stragglers)
        straggler.count = std::min(straggler.count, workers);
    return stragglers;
}

ComputeSettings computeTimesFor(ComputeSettings compute, int workers) {
    const auto resize = [&](auto& listed) {
        if (listed.empty() || compute.repeatWorkers || std::ssize(listed) == workers)
            return;
        const auto normal = medianWorkerTimes(listed);
        if (workers == 1)
            listed.clear();
        listed.resize(static_cast<std::size_t>(workers), normal);
    };
    resize(compute.perWorker);
    resize(compute.table);
    return compute;
}

Scenario withWorkerCount(const Scenario& scenario, int workers) {
    const auto isMissing = [&](const std::string& node) { return workerIndexOf(node) >= workers; };
    return withEditThroughout(scenario, [&](Scenario& resized) {
        ClusterSettings& cluster = resized.cluster;
        if (std::exchange(cluster.workers, workers) > 1 && workers == 1)
            makeLoneWorkerNormal(resized);
        cluster.stragglers = stragglersWithin(std::move(cluster.stragglers), workers);
        cluster.compute = computeTimesFor(std::move(cluster.compute), workers);
        std::erase_if(
            cluster.nodes, [&](const NodeOverride& link) { return isMissing(link.node); });
        std::erase_if(resized.faults, [&](const PlannedFault& fault) {
            return isMissing(fault.node) || isMissing(fault.peer);
        });
    });
}

Scenario scaledDownTo(const Scenario& scenario, int workers) {
    const auto renamed = [&](const std::string& node) {
        const Rank index = workerIndexOf(node);
        return index >= workers ? nodeName(index % workers, workers) : node;
    };
    const Scenario moved = withEditThroughout(scenario, [&](Scenario& edited) {
        std::vector<NodeOverride>& links = edited.cluster.nodes;
        for (NodeOverride& link : links)
            if (std::ranges::count(links, renamed(link.node), &NodeOverride::node) == 0)
                link.node = renamed(link.node);
        for (PlannedFault& fault : edited.faults)
            if (fault.action == FaultAction::Slow)
                fault.node = renamed(fault.node);
    });
    return withWorkerCount(moved, workers);
}

} // namespace ringside
