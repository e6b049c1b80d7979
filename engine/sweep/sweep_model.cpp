// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/sweep/sweep_model.h"

#include "engine/prediction/calibration_cache.h"
#include "engine/prediction/epoch_estimate.h"
#include "engine/prediction/estimator.h"
#include "engine/scenario/adaptation/racks.h"
#include "engine/scenario/cluster/topology.h"
#include "engine/scenario/run_kind.h"
#include "engine/scenario/sample_count.h"
#include "engine/sweep/paper_sweeps.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

namespace ringside {

namespace {

constexpr std::string_view workersPath = "cluster.workers";
constexpr int mostPoints = 24; ///< of a curve

std::set<int> workersOf(const SweepAxis& axis) {
    std::set<int> workers;
    for (const std::string& value : axis.values)
        workers.insert(std::atoi(value.c_str()));
    return workers;
}

/// Those of the grid and some between them, at equal ratios.
std::set<int> workersBetween(const std::set<int>& grid) {
    std::set<int> workers = grid;
    const double low = *grid.begin(), ratio = *grid.rbegin() / low;
    for (int i = 0; i < mostPoints; ++i)
        workers.insert(
            static_cast<int>(std::lround(low * std::pow(ratio, i / (mostPoints - 1.0)))));
    return workers;
}

/// Hypercubes of other sizes than powers of two have more to do: no curve leads through them.
bool isOnCurve(const Scenario& scenario, int workers, const std::set<int>& grid) {
    const bool power = (workers & (workers - 1)) == 0;
    return fitsRacks(scenario, workers)
        && (grid.contains(workers) || power
            || topologyOf(scenario.architecture.kind) != Topology::Hypercube);
}

std::optional<Scenario> pointWithWorkers(
    const SweepPlan& plan, std::vector<std::string> values, int workers) {
    values[axisIndex(plan, workersPath)] = std::to_string(workers);
    try {
        return scenarioAt(plan, values);
    } catch (const ScenarioError&) {
        return std::nullopt;
    }
}

/// `runs` has the valid grid points by worker count; the curve omits the others. With
/// `onlyFormulas`, the formulas also stand where the simulator would be more exact.
ModelCurve curveOf(
    const SweepPlan& plan, const std::map<int, SweepPoint>& runs, const std::set<int>& grid) {
    const bool onlyFormulas = showsPublishedEquations(plan);
    ModelCurve curve;
    const Scenario& first = runs.begin()->second.scenario;
    const auto host = first.cluster.emulate ? std::nullopt : cachedHostProfile(first);
    if (!host && kindOfProcesses(first) == RunKind::Measured)
        return curve;
    const std::int64_t samples = assumedSampleCount(first);
    for (const int workers : workersBetween(grid)) {
        const auto run = runs.lower_bound(workers);
        if (run == runs.end() || workers < runs.begin()->first
            || (grid.contains(workers) && run->first != workers))
            continue;
        const Scenario& scenario = run->second.scenario;
        const std::optional<Scenario> variant = pointWithWorkers(plan, run->second.values, workers);
        if (!variant || !isOnCurve(scenario, workers, grid) || stepsPerEpoch(*variant, samples) < 1)
            continue;
        const ModelInput input
            = modelInput(host ? emulatedEquivalent(*variant, *host) : *variant, samples, 0);
        const EpochEstimate estimate = grid.contains(workers) && !onlyFormulas
            ? estimateEpoch(input)
            : formulaEstimate(input);
        if (estimate.source == EstimateSource::Approximation && !onlyFormulas)
            continue;
        const auto& printed = estimate.formula.printed;
        const double published = printed ? printed->epochSeconds * estimate.wholeFactor : 0;
        curve.points.push_back({workers, estimate.wholeEpochSeconds(), estimate.samplesPerSecond,
            published, published > 0 ? static_cast<double>(samples) / published : 0,
            estimate.epoch.epochSeconds});
        curve.simulated = curve.simulated || estimate.source == EstimateSource::Simulation;
    }
    return curve;
}

} // namespace

std::vector<std::string> modelKey(const SweepPlan& plan, const std::vector<std::string>& values) {
    std::vector<std::string> key;
    for (std::size_t i = 0; i < values.size(); ++i)
        if (plan.axes[i].path != workersPath && plan.axes[i].path != runKindPath)
            key.push_back(values[i]);
    return key;
}

SweepModel sweepModel(const SweepPlan& plan) {
    SweepModel model;
    const auto axis = std::ranges::find(plan.axes, workersPath, &SweepAxis::path);
    if (axis == plan.axes.end())
        return model;
    const std::set<int> grid = workersOf(*axis);
    std::map<std::vector<std::string>, std::map<int, SweepPoint>> runs;
    for (const SweepPoint& point : sweepPoints(plan))
        if (point.repeat == 1)
            runs[modelKey(plan, point.values)].try_emplace(point.scenario.cluster.workers, point);
    for (const auto& [key, byWorkers] : runs)
        model[key] = curveOf(plan, byWorkers, grid);
    return model;
}

} // namespace ringside
