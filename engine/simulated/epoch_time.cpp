// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulated/epoch_time.h"

#include "engine/data/dataset.h"
#include "engine/node/node.h"
#include "engine/results/run_metrics.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/whole_epoch.h"
#include "engine/simulated/simulate.h"
#include "engine/trace/median_worker.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

RunResult finished(Scenario scenario, Step steps, const SimulateOptions& options) {
    const Step epoch = std::max<Step>(1, stepsPerEpoch(scenario, options.samples));
    scenario.python.reset(); // estimates describe the built-in algorithm
    scenario.training.steps = steps;
    if (hasSampleEpochs(scenario) && steps % epoch == 0) { // the number of rounds is not known
        scenario.training.steps.reset();
        scenario.training.epochs = static_cast<int>(steps / epoch);
    }
    RunResult result = simulate(scenario, options);
    if (result.end.outcome == Outcome::Stopped)
        throw RunStopped();
    if (result.end.outcome != Outcome::Finished)
        throw Error("the simulation did not finish: " + reasonOf(result));
    return result;
}

bool plansEvents(const Scenario& scenario) {
    return !scenario.faults.empty() || !scenario.changes.empty();
}

/// Takes the time from the steps after the first few, which have the start-up in them.
void omitStartUp(EpochTime& time, const Scenario& scenario, const RunResult& longer,
    const SimulateOptions& options) {
    const Step period = localStepCount(scenario.architecture);
    const Step few = longer.run.steps / 4 / period * period;
    const double shorter = few > 0 ? finished(scenario, few, options).end.cluster.seconds() : 0;
    time.firstStep = few;
    time.seconds = wholeEpochFactor(scenario, options.samples)
        * ((longer.end.cluster.seconds() - shorter) / static_cast<double>(longer.run.steps - few)
            * static_cast<double>(longer.run.stepsPerEpoch));
}

void addTimeFractions(EpochTime& time, const RunResult& result) {
    const int workers = result.scenario.cluster.workers;
    const double cluster = result.end.cluster.seconds(), all = cluster * workers;
    const NodeAccount typical = medianWorker(result.accounts, workers);
    time.computeFraction = typical.compute.seconds() / cluster;
    time.sendFraction = typical.exposedCommunication.seconds() / cluster;
    for (const NodeAccount& account : result.accounts)
        time.meanComputeFraction += account.compute.seconds() / all;
    for (const WaitSums& waits : result.waits) {
        for (std::size_t cause = 0; cause < waits.size(); ++cause)
            if (cause != static_cast<std::size_t>(WaitCause::Link))
                time.idleFraction += waits[cause].seconds() / all;
        time.stragglerFraction
            += waits[static_cast<std::size_t>(WaitCause::Straggler)].seconds() / all;
    }
}

} // namespace

EpochTime simulatedEpochTime(const Scenario& scenario, const EpochTimeOptions& given) {
    SimulateOptions options;
    options.causes = given.causes;
    options.measuredSeconds = given.measuredSeconds;
    options.keepGoing = given.keepGoing;
    options.samples = given.samples > 0 ? given.samples : trainingSamples(scenario);
    const Step epoch = std::max<Step>(1, stepsPerEpoch(scenario, options.samples));
    const Step period = localStepCount(scenario.architecture),
               most = given.maxSteps > 0 ? given.maxSteps : bearableSteps(scenario);
    Step steps = averagedSteps(scenario, options.samples);
    // A sample of whole periods has as many exchanges per step as a long run.
    if (steps > (period > 1 ? std::max(most, 4 * period) : most))
        steps = most >= epoch && period == 1 ? most / epoch * epoch
                                             : std::max(period, most / period * period);
    const RunResult result = finished(scenario, steps, options);
    const RunMetrics metrics = runMetrics(result);
    EpochTime time{.seconds = metrics.wholeEpochSeconds,
        .steps = steps,
        .samplesPerSecond = metrics.samplesPerSecond};
    addTimeFractions(time, result);
    if (result.epochs.empty() && !hasSampleEpochs(scenario) && !plansEvents(scenario))
        omitStartUp(time, scenario, result, options);
    return time;
}

} // namespace ringside
