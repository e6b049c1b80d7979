// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/theory/coverage.h"

#include "engine/scenario/topology.h"
#include "engine/theory/equations.h"

#include <bit>

namespace ringside::theory {

namespace {

/// Whether `seconds` per step is too short to matter, even if the formula has it all wrong.
bool isNegligible(double seconds, ArchitectureKind kind, const Constants& c) {
    return seconds < coverageTolerance / 2 * stepSeconds(kind, c);
}

/// The mean hop of a ring through racks is exact only while its collectives follow each other
/// closely. Otherwise each can be off by about the time that a chunk needs to cross one rack.
bool coversRacks(ArchitectureKind kind, const Constants& c) {
    if (kind == ArchitectureKind::Hierarchical || c.allreduceTable || c.racks == c.workers)
        return true;
    if (overlapsSteps(kind, c))
        return false;
    const bool sharded = kind == ArchitectureKind::Sharded;
    if (!sharded && !c.overlap)
        return true;
    const double chunk = c.modelBytes / c.workers;
    const double crossing = chunk / c.farBandwidth + c.farLatency
        + (static_cast<double>(c.workers) / c.racks - 1) * (chunk / c.bandwidth + c.latency);
    return isNegligible(crossing * (sharded ? 2 : 1), kind, c);
}

std::string_view clusterLimit(const Scenario& scenario, const Constants& c) {
    const ClusterSettings& cluster = scenario.cluster;
    if (c.racks > 1 && !coversRacks(scenario.architecture.kind, c))
        return "The formula does not cover workers in different racks finishing at different "
               "times.";
    if (!cluster.nodes.empty())
        return "The formula does not cover nodes with different links.";
    if (cluster.jitterS != 0 || cluster.loss != 0)
        return "The formula does not cover jitter or packet loss.";
    if (!scenario.faults.empty() || !scenario.changes.empty())
        return "The formula does not cover faults or changes during the run.";
    if (c.computeVaries)
        return "The formula does not cover compute times that vary from step to step.";
    return {};
}

bool coversStragglers(ArchitectureKind kind, const Constants& c) {
    if (kind == ArchitectureKind::Ring && c.allreduceTable && !c.overlap)
        return true;
    if (c.overlap || c.racks > 1 || c.compressedBytes > 0)
        return false;
    if (kind == ArchitectureKind::Ring)
        return c.workers <= 2 || oneSlowWorker(c) > 0;
    return kind == ArchitectureKind::P2p && isNegligible(c.latency, kind, c);
}

std::string_view eagerLimit(const ArchitectureSettings& settings, const Constants& c) {
    const int hops = std::bit_width(static_cast<unsigned>(c.workers));
    if (settings.modelSyncEveryEpochs > 0)
        return "The formula does not cover periodic model synchronization.";
    if (settings.activationS || !isNegligible((hops + 1) * c.latency, settings.kind, c))
        return "The formula may overestimate the time needed to tell all workers that a round has "
               "started.";
    return {};
}

std::string_view serverLimit(ArchitectureKind kind, const Constants& c) {
    if (c.servers > 1
        && (kind == ArchitectureKind::PsAsync || !serverFormIsExact(c) || c.compressedBytes > 0))
        return "The formula does not cover contention between the parameter servers.";
    if (const double startUp = 3 * c.workers * c.modelBytes / c.bandwidth;
        kind == ArchitectureKind::PsAsync
        && !isNegligible(startUp / static_cast<double>(c.stepsPerEpoch), kind, c))
        return "The formula assumes a steady state, but these epochs are too short for that.";
    if (c.overlap)
        return "The formula does not cover communication overlap for parameter servers.";
    return {};
}

} // namespace

std::string_view formulaLimit(const Scenario& scenario, const Constants& c) {
    const ArchitectureKind kind = scenario.architecture.kind;
    if (const std::string_view limit = clusterLimit(scenario, c); !limit.empty())
        return limit;
    if (workersDiffer(c) && !coversStragglers(kind, c))
        return "The formula does not cover stragglers in this configuration.";
    const bool hypercube = isEager(kind) ? c.doubling : topologyOf(kind) == Topology::Hypercube;
    if (hypercube && powerOf(c) != c.workers)
        return "The formula covers only worker counts that are powers of two.";
    if (kind == ArchitectureKind::Tree && c.workers > 1)
        return "The formula does not cover contention between the two trees.";
    if (isEager(kind))
        return eagerLimit(scenario.architecture, c);
    return serverCount(scenario) > 0 ? serverLimit(kind, c) : std::string_view();
}

} // namespace ringside::theory
