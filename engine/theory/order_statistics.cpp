// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/theory/order_statistics.h"

#include "engine/base/phrase.h"
#include "engine/scenario/adaptation/worker_count.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/compute_times.h"

#include <algorithm>

#include <numeric>

namespace ringside::theory {

ComputeDraws computeDraws(const Scenario& scenario, double measuredSeconds, Step steps) {
    constexpr Step most = 2000;
    Step count = stepsDiffer(scenario) ? std::clamp<Step>(steps, 1, most) : 1;
    // A table with rows of equal length repeats, so further steps add nothing.
    const auto& table = scenario.cluster.compute.table;
    if (scenario.cluster.compute.kind == ComputeKind::Table && scenario.cluster.stragglers.empty()
        && !table.empty() && std::ranges::all_of(table, [&](const std::vector<double>& row) {
               return row.size() == table.front().size();
           }))
        count = std::clamp<Step>(static_cast<Step>(table.front().size()), 1, count);
    ComputeTimes times(scenario, measuredSeconds);
    const auto workers = static_cast<std::size_t>(scenario.cluster.workers);
    ComputeDraws means{std::vector<double>(workers), std::vector<double>(workers)};
    std::vector<double> step(workers);
    for (Step k = 0; k < count; ++k) {
        for (std::size_t rank = 0; rank < workers; ++rank) {
            step[rank] = times.of(static_cast<Rank>(rank), k).seconds();
            means.workerSeconds[rank] += step[rank] / static_cast<double>(count);
        }
        std::ranges::sort(step);
        for (std::size_t place = 0; place < workers; ++place)
            means.readySeconds[place] += step[place] / static_cast<double>(count);
    }
    return means;
}

/// Who is late by drawing costs as many draws as there are workers, for each of them.
ComputeDraws computeDraws(const Scenario& scenario, double measuredSeconds) {
    constexpr Step affordable = 200'000, enough = 200;
    const auto& stragglers = scenario.cluster.stragglers;
    const bool drawn = std::ranges::find(stragglers, StragglerKind::Random, &Straggler::kind)
        != stragglers.end();
    const Step workers = std::max<Step>(1, scenario.cluster.workers);
    return computeDraws(scenario, measuredSeconds,
        std::clamp<Step>(affordable / (drawn ? workers * workers : workers), 1, enough));
}

std::vector<double> readySeconds(const Scenario& scenario, double measuredSeconds, Step steps) {
    return computeDraws(scenario, measuredSeconds, steps).readySeconds;
}

bool stepsDiffer(const Scenario& scenario) {
    const ComputeKind kind = scenario.cluster.compute.kind;
    const bool drawn = kind != ComputeKind::Fixed && kind != ComputeKind::Measured
        && kind != ComputeKind::PerWorker && kind != ComputeKind::PerSample;
    return drawn
        || std::ranges::any_of(scenario.cluster.stragglers, [](const Straggler& straggler) {
               return straggler.kind != StragglerKind::Fixed
                   && straggler.kind != StragglerKind::LinearSkew;
           });
}

Scenario withWorkers(const Scenario& scenario, int workers) {
    Scenario changed = withWorkerCount(scenario, workers);
    while (workers % changed.cluster.racks != 0)
        --changed.cluster.racks;
    return changed;
}

double meanComputeSeconds(const std::vector<double>& ready) {
    return std::accumulate(ready.begin(), ready.end(), 0.0) / static_cast<double>(ready.size());
}

TriggerTime triggerTime(ArchitectureKind kind, int quorum, const std::vector<double>& ready) {
    const auto workers = static_cast<double>(ready.size());
    if (triggerOf(kind) == Trigger::First)
        return {ready.front(), 1,
            translatable(
                "Assumes that all workers start each round together "
                "(architecture.barrier_each_round). "
                "Otherwise, rounds can run only as fast as the workers produce gradients.")};
    if (triggerOf(kind) == Trigger::Drawn)
        return {meanComputeSeconds(ready), (workers + 1) / 2,
            translatable(
                "Assumes that all workers start each round together "
                "(architecture.barrier_each_round). "
                "Without that barrier, rounds take longer: the worker chosen to start a round may "
                "still be computing a stale gradient.")};
    if (triggerOf(kind) == Trigger::Quorum) {
        const auto place
            = static_cast<std::size_t>(std::clamp(quorum, 1, static_cast<int>(workers)));
        return {ready[place - 1], static_cast<double>(place),
            translatable("Assumes that all workers start each round together "
                         "(architecture.barrier_each_round).")};
    }
    return {
        ready.back(), workers, translatable("A synchronous step waits for the slowest worker.")};
}

} // namespace ringside::theory
