// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/results/metric_source.h"

#include "engine/scenario/partition/parallel_grid.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/workload.h"
#include "engine/trace/median_worker.h"

#include <algorithm>

namespace ringside {

namespace {

/// A worker that finished before `drainedAt` waited in a pipeline's bubble until then.
std::optional<TimeShares> sharesOfWorkers(int workers, std::span<const NodeAccount> accounts,
    std::span<const WaitSums> waits, std::optional<Time> drainedAt) {
    TimeShares sums;
    double whole = 0;
    for (const NodeAccount& account : accounts) {
        if (account.node < 0 || account.node >= workers)
            continue;
        sums.compute += account.compute.seconds();
        sums.sending += account.exposedCommunication.seconds();
        sums.wait += account.wait.seconds();
        whole += (account.compute + account.exposedCommunication + account.wait + account.update)
                     .seconds();
        if (drainedAt) {
            const double draining = (*drainedAt - account.finish).seconds();
            sums.waitByCause[static_cast<std::size_t>(WaitCause::Bubble)] += draining;
            sums.wait += draining;
            whole += draining;
        }
        if (const auto rank = static_cast<std::size_t>(account.node); rank < waits.size())
            for (std::size_t cause = 0; cause < waitCauseCount; ++cause)
                sums.waitByCause[cause] += waits[rank][cause].seconds();
    }
    if (!(whole > 0))
        return std::nullopt;
    for (double* sum : {&sums.compute, &sums.sending, &sums.wait})
        *sum /= whole;
    for (double& sum : sums.waitByCause)
        sum /= whole;
    return sums;
}

} // namespace

std::optional<TimeShares> phaseTimeShares(
    int workers, std::span<const NodeAccount> accounts, std::span<const WaitSums> waits) {
    return sharesOfWorkers(workers, accounts, waits, std::nullopt);
}

MetricSource metricSource(const RunResult& run) {
    const int workers = run.scenario.cluster.workers;
    const bool drains = gridOf(run.scenario).stages > 1 && run.end.outcome == Outcome::Finished;
    MetricSource source{.scenario = run.scenario,
        .metrics = runMetrics(run),
        .run = &run,
        .batchSeconds = run.run.calibratedComputeS,
        .shares = sharesOfWorkers(workers, run.accounts, run.waits,
            drains ? std::optional(run.end.cluster) : std::nullopt),
        .communicationShare = run.verdict ? run.verdict->runCommunicationShare : std::nullopt};
    if (const double seconds = run.end.cluster.seconds(); seconds > 0) {
        double compute = 0;
        for (const NodeAccount& account : run.accounts)
            compute += account.node < workers ? account.compute.seconds() : 0;
        source.meanComputeShare = compute / workers / seconds;
        source.medianComputeShare = medianWorker(run.accounts, workers).compute.seconds() / seconds;
    }
    return source;
}

} // namespace ringside
