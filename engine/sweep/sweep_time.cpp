// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/sweep/sweep_time.h"

#include "engine/base/usable_cores.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/topology.h"
#include "engine/scenario/sample_count.h"
#include "engine/theory/model.h"

#include <algorithm>
#include <array>
#include <cstdlib>

namespace ringside {

namespace {

/// Messages of all nodes in a step, about.
double messagesOfStep(const Scenario& scenario) {
    const double workers = scenario.cluster.workers;
    if (splitsModel(executedKind(scenario)))
        return workers
            * theory::predict(scenario.architecture.kind, theory::constantsOf(scenario, 0, 1, {}))
                  .messagesPerStepWorker;
    const bool ring = topologyOf(scenario.architecture.kind) == Topology::Ring
        || (isEager(scenario.architecture.kind)
            && scenario.architecture.collective == Collective::Ring);
    return ring ? 2 * workers * (workers - 1) : static_cast<double>(linksOf(scenario).size());
}

} // namespace

double roughWallSeconds(const SweepPoint& point) {
    constexpr double start = 0.25, perWorker = 0.03, perMessage = 25e-6, perGradient = 100e-6;
    constexpr double simulatedMessage = 1.5e-6; ///< an event costs less than a frame
    const Scenario& scenario = point.scenario;
    const auto steps = static_cast<double>(totalSteps(scenario, assumedSampleCount(scenario)));
    const double gradients
        = steps * replicaCount(scenario) * scenario.training.accumulationSteps * perGradient;
    if (point.simulate)
        return 0.02 + steps * messagesOfStep(scenario) * simulatedMessage
            + (point.train ? gradients : 0);
    if (point.shapedWallSeconds > 0)
        return start + scenario.cluster.workers * perWorker + point.shapedWallSeconds;
    return start + scenario.cluster.workers * perWorker
        + steps * messagesOfStep(scenario) * perMessage + gradients;
}

// The ranges hold what studies of 24 to 240 runs took on two busy processors: of the rest, 0.9 to
// 1.8 times what their first runs promised, and 0.8 to 1.1 times once every set-up had run.
WallTime wallTime(double rough, const RunsSoFar& soFar, double load, double processors) {
    if (soFar.rough <= 0) {
        const double crowded = std::max(1.0, (load + 1) / std::max(1.0, processors));
        return {0.7 * rough, std::clamp(2 * crowded, 3.0, 10.0) * rough}; // runs wait, too
    }
    const double expected = rough * soFar.seconds / soFar.rough;
    return soFar.everySetup ? WallTime{0.8 * expected, 1.2 * expected}
                            : WallTime{0.8 * expected, 1.8 * expected};
}

WallTime wallTimeHere(double rough, const RunsSoFar& soFar) {
    // Of the last minute, five and fifteen: who is busy now and then will be so again. They stay 0
    // where nobody knows.
    std::array<double, 3> loads{};
    getloadavg(loads.data(), loads.size());
    return wallTime(rough, soFar, std::ranges::max(loads), static_cast<unsigned>(usableCores()));
}

} // namespace ringside
