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
    if (hasSampleEpochs(scenario) && steps >= epoch) { // the number of rounds is not known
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

/// The steps of a run repeat with this period.
Step periodOf(const Scenario& scenario) {
    return hasLocalSteps(scenario.architecture.kind) ? scenario.architecture.period : 1;
}

/// From the steps after the first few, which have the start-up in them.
double secondsFromSteps(
    const Scenario& scenario, const RunResult& longer, const SimulateOptions& options) {
    const Step few = longer.run.steps / 4 / periodOf(scenario) * periodOf(scenario);
    const double shorter = few > 0 ? finished(scenario, few, options).end.cluster.seconds() : 0;
    return (longer.end.cluster.seconds() - shorter) / static_cast<double>(longer.run.steps - few)
        * static_cast<double>(longer.run.stepsPerEpoch);
}

} // namespace

EpochTime simulatedEpochTime(const Scenario& scenario, double measuredSeconds,
    const std::function<bool()>& keepGoing, std::int64_t samples) {
    SimulateOptions options;
    options.causes = false;
    options.measuredSeconds = measuredSeconds;
    options.keepGoing = keepGoing;
    options.samples = samples = samples > 0 ? samples : trainingSamples(scenario);
    const Step epoch = std::max<Step>(1, stepsPerEpoch(scenario, samples));
    // A run shorter than an epoch makes epochs none the shorter.
    const Step wanted = std::max(epoch, totalSteps(scenario, samples) / epoch * epoch);
    const Step period = periodOf(scenario);
    const Step bearable = std::max(period, bearableSteps(scenario) / period * period);
    const Step steps = std::min(wanted, bearable < epoch ? bearable : bearable / epoch * epoch);
    const RunResult result = finished(scenario, steps, options);
    const double cluster = result.end.cluster.seconds();
    const RunMetrics metrics = runMetrics(result);
    EpochTime time{metrics.wholeEpochSeconds, steps, metrics.samplesPerSecond};
    const NodeAccount typical = medianWorker(result.accounts, scenario.cluster.workers);
    time.computeFraction = typical.compute.seconds() / cluster;
    time.sendFraction = typical.exposedCommunication.seconds() / cluster;
    if (result.epochs.empty() && !hasSampleEpochs(scenario))
        time.seconds
            = wholeEpochFactor(scenario, samples) * secondsFromSteps(scenario, result, options);
    return time;
}

} // namespace ringside
