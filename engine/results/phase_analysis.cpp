// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/results/phase_analysis.h"

#include "engine/results/script_costs.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/machine_links.h"
#include "engine/scenario/cluster/slow_links.h"
#include "engine/scenario/cluster/stragglers.h"
#include "engine/scenario/code/script_trace.h"
#include "engine/scenario/whole_epoch.h"
#include "engine/scenario/workload.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace ringside {

namespace {

/// A worker with this many times the median compute time is named in a verdict.
constexpr double notablySlower = 1.25;
/// Below this fraction of the time, a cost is not worth a verdict.
constexpr double notableCost = 0.02;
/// From this fraction on, slow links are named beside the verdict's main statement.
constexpr double notableLinkCost = 0.1;
/// A smaller gain may come from the random compute times of a short run.
constexpr double notableGain = 0.05;

double lowerMedianOf(std::vector<double> values) {
    if (values.empty())
        return 0;
    const auto middle = values.begin() + (std::ssize(values) - 1) / 2;
    std::ranges::nth_element(values, middle);
    return *middle;
}

std::vector<double> computeSecondsPerGradient(const PhaseTotals& totals) {
    std::vector<double> seconds;
    seconds.reserve(totals.gradients.size());
    for (std::size_t worker = 0; worker < totals.gradients.size(); ++worker)
        seconds.push_back(
            totals.accounts[worker].compute.seconds() / std::max(totals.gradients[worker], 1.0));
    return seconds;
}

bool hasMeasuredTimes(const Scenario& scenario, RunKind kind) {
    return kind != RunKind::Simulated && scenario.cluster.compute.kind == ComputeKind::Measured;
}

/// The simulator has neither a real network nor a user's Python code.
bool canBeSimulated(const Phase& phase) {
    const Scenario& scenario = phase.scenario;
    return scenario.cluster.emulate && !phase.isDisrupted()
        && (!scenario.python || scriptOf(scenario));
}

RunVerdict::Unit verdictUnit(const Scenario& scenario, const RunRow& run) {
    if (!supports(scenario, Capability::Training) || run.stepsPerEpoch < 1)
        return RunVerdict::Unit::PerStep;
    const bool countsRounds = isEager(scenario.architecture.kind) && !hasSampleEpochs(scenario);
    return countsRounds || wholeEpochFactor(scenario, run.samples) > 1
        ? RunVerdict::Unit::PerFullEpoch
        : RunVerdict::Unit::PerEpoch;
}

void noteLateGradients(RunVerdict& verdict, const PhaseTotals& totals) {
    if (totals.updates > 0)
        verdict.staleness = RunVerdict::Staleness{
            static_cast<double>(totals.stalenessSum) / static_cast<double>(totals.updates),
            totals.maxStaleness};
    if (const auto all = static_cast<double>(totals.contributions); all > 0) {
        verdict.neverAppliedShare = totals.neverAppliedShare();
        verdict.staleShare = static_cast<double>(totals.stale) / all;
        verdict.skippedShare = static_cast<double>(totals.skipped) / all;
    }
    verdict.dropsGradients = totals.dropped > 0;
}

Scenario withNormalLinks(Scenario scenario, const std::vector<Rank>& nodes) {
    removeSlowLinks(scenario, [&](Rank node) { return std::ranges::count(nodes, node) > 0; });
    return scenario;
}

/// None unless the servers are asynchronous, and more of them can be added.
std::optional<Scenario> withTwiceTheServers(Scenario scenario) {
    scenario.architecture.servers *= 2;
    return updatesOnArrival(scenario.architecture.kind) && validate(scenario).empty()
        ? std::optional(scenario)
        : std::nullopt;
}

} // namespace

std::optional<SharedCores> sharedCores(const RunContext& context, int nodes) {
    std::vector<MachineRow> machines = context.machines;
    if (machines.empty())
        machines.push_back({.cores = context.hostCores, .lastNode = nodes - 1});
    SharedCores worst{1, 1};
    for (const MachineRow& machine : machines)
        if (const int processes = machine.lastNode - machine.firstNode + 1;
            machine.cores > 0 && processes * worst.cores > worst.processes * machine.cores)
            worst = {processes, machine.cores};
    return worst.processes > worst.cores ? std::optional(worst) : std::nullopt;
}

bool tracedCausesHold(const Phase& phase, RunKind kind) {
    const Scenario& scenario = phase.scenario;
    const auto isHarmless = [&](const Disruption& one) { // no other worker waits for it
        return one.kind == Disruption::Kind::Dead && updatesOnArrival(scenario.architecture.kind)
            && one.node < scenario.cluster.workers;
    };
    return scenario.cluster.emulate && std::ranges::all_of(phase.disruptions, isHarmless)
        && (scenario.cluster.workers < 2
            || (!hasMeasuredTimes(scenario, kind) && withoutStragglers(scenario) == scenario));
}

double phaseStepSeconds(const Scenario& scenario, const PhaseTotals& totals, const RunRow& run) {
    if (scriptOf(scenario))
        return totals.steadyStepSeconds; // its first step includes its setup
    // As in the epoch time, gradients that are pending after the last epoch do not count.
    const auto steps = static_cast<double>(scenario.training.epochs * run.stepsPerEpoch);
    const bool hasSurplus = totals.isWholeRun && hasSampleEpochs(scenario)
        && !scenario.training.steps && !run.fork && totals.meanGradients() > steps;
    return hasSurplus ? totals.duration.seconds() / steps : totals.stepSeconds();
}

PhaseAnalysis::PhaseAnalysis(const Phase& phase, const PhaseTotals& totals,
    const RunContext& context, Counterfactuals* counterfactuals, bool isReproduced)
    : m_phase(phase)
    , m_totals(totals)
    , m_context(context)
    , m_counterfactuals(canBeSimulated(phase) && isReproduced ? counterfactuals : nullptr)
    , m_isReproduced(isReproduced)
    , m_computeSeconds(computeSecondsPerGradient(totals))
    , m_batchSeconds(workerLoads(phase.scenario))
    , m_scenario(phase.scenario) {
    for (std::size_t worker = 0; worker < m_batchSeconds.size(); ++worker)
        m_batchSeconds[worker] = m_computeSeconds[worker] / m_batchSeconds[worker]
            / m_scenario.training.accumulationSteps;
    if (usesMeasuredTimes())
        m_scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = normalBatchSeconds()};
    m_normal = withoutStragglers(m_scenario);
}

bool PhaseAnalysis::usesMeasuredTimes() const {
    return hasMeasuredTimes(m_phase.scenario, m_context.run.kind);
}

/// In steps of half a percent, so that a running mean does not need a new simulation every time.
double PhaseAnalysis::normalBatchSeconds() const {
    constexpr double resolution = 0.005;
    const double seconds = std::max(lowerMedianOf(m_batchSeconds), 1e-9);
    return std::exp(std::round(std::log(seconds) / resolution) * resolution);
}

std::vector<Rank> PhaseAnalysis::slowerOnAverage() const {
    if (!usesMeasuredTimes() && !computeTimesVary(m_scenario))
        return slowerWorkers(m_scenario);
    std::vector<Rank> slower;
    const double median = lowerMedianOf(m_batchSeconds);
    for (std::size_t worker = 0; worker < m_batchSeconds.size(); ++worker)
        if (m_batchSeconds[worker] >= notablySlower * median)
            slower.push_back(static_cast<Rank>(worker));
    return slower;
}

const Counterfactual* PhaseAnalysis::simulated(
    const Scenario& scenario, PhaseTracker::Tracing tracing) const {
    return m_counterfactuals ? m_counterfactuals->of(scenario, m_context.run, tracing) : nullptr;
}

AttributedWaits PhaseAnalysis::waits(PhaseTracker::Tracing tracing) const {
    AttributedWaits found = waitsByCause(tracing);
    std::vector<Rank> slow = nodesWithSlowLinks(m_scenario);
    std::erase_if(slow, [this](Rank node) { return node >= m_scenario.cluster.workers; });
    if (tracing != PhaseTracker::Tracing::CausesAndCulprits || slow.empty()
        || m_totals.stepSeconds() <= 0)
        return found;
    if (const Counterfactual* normal = simulated(withNormalLinks(m_normal, slow)))
        chargeSlowLinks(found, *normal, m_totals, slow);
    return found;
}

AttributedWaits PhaseAnalysis::waitsByCause(PhaseTracker::Tracing tracing) const {
    using Tracing = PhaseTracker::Tracing;
    if (tracedCausesHold(m_phase, m_context.run.kind))
        return tracedWaits(m_totals, tracing != Tracing::None);
    if (m_totals.stepSeconds() <= 0)
        return waitsWithoutCause(m_totals);
    if (tracing != Tracing::CausesAndCulprits)
        tracing = hasOnlyLinkWaits(m_normal) ? Tracing::None : Tracing::Causes;
    const Counterfactual* normal = simulated(m_normal, tracing);
    if (!normal)
        return waitsWithoutCause(m_totals);
    std::vector<Rank> slower = usesMeasuredTimes() ? slowerOnAverage() : slowerWorkers(m_scenario);
    if (slower.empty()) { // measured times differ from step to step
        slower.resize(m_computeSeconds.size());
        std::iota(slower.begin(), slower.end(), 0);
    }
    if (!usesMeasuredTimes() && !computeTimesVary(m_scenario) && workersRunSameSteps(m_scenario)) {
        // The slowest sets the pace. The others' delays are hidden behind it and cost nothing.
        const auto secondsOf
            = [this](Rank worker) { return m_computeSeconds[static_cast<std::size_t>(worker)]; };
        const double slowest = secondsOf(std::ranges::max(slower, {}, secondsOf));
        std::erase_if(slower, [&](Rank worker) { return secondsOf(worker) < 0.99 * slowest; });
    }
    return waitsAgainst(*normal, m_totals, slower, extraQueueing(*normal));
}

/// Only a staleness bound makes a worker of an asynchronous server wait for another. The waiting
/// that remains without the bound comes from messages that collide at the server.
std::vector<Time> PhaseAnalysis::extraQueueing(const Counterfactual& normal) const {
    std::vector<Time> queueing;
    if (!updatesOnArrival(m_scenario.architecture.kind))
        return queueing;
    if (!m_scenario.architecture.stalenessBound) {
        for (std::size_t worker = 0; worker < m_totals.gradients.size(); ++worker)
            queueing.push_back(m_totals.accounts[worker].wait);
        return queueing;
    }
    Scenario withoutBound = m_scenario;
    withoutBound.architecture.stalenessBound.reset();
    if (const Counterfactual* unbounded = simulated(withoutBound))
        for (Rank worker = 0; worker < std::ssize(m_totals.gradients); ++worker)
            queueing.push_back(Time::fromSeconds(unbounded->blockedSeconds(worker, m_totals)
                - normal.blockedSeconds(worker, m_totals)));
    return queueing;
}

double PhaseAnalysis::stepSeconds() const {
    return phaseStepSeconds(m_scenario, m_totals, m_context.run);
}

/// The estimator knows no scripts, so they are replayed.
std::optional<double> PhaseAnalysis::stepSecondsOf(const Scenario& variant) const {
    if (!scriptOf(variant))
        return m_context.estimator(variant, m_context.run);
    const Counterfactual* replay = simulated(variant);
    return replay ? std::optional(replay->steadyStepSeconds()) : std::nullopt;
}

std::optional<double> PhaseAnalysis::ownEstimate() const {
    std::optional<double> before = stepSecondsOf(m_scenario);
    // The estimate includes a wait for activation, which workers that are never late may not have.
    const ClusterSettings& cluster = m_phase.scenario.cluster;
    if (before && m_totals.contributions > 0 && m_totals.stale + m_totals.skipped == 0
        && cluster.emulate && cluster.compute.kind == ComputeKind::Fixed
        && cluster.stragglers.empty() && cluster.jitterS == 0 && cluster.loss == 0)
        before = std::min(*before, stepSeconds());
    return before;
}

std::optional<double> PhaseAnalysis::savingOf(const Scenario& variant) const {
    const std::optional<double> before = ownEstimate(), after = stepSecondsOf(variant);
    return before && after ? std::optional(std::min(*before - *after, stepSeconds()))
                           : std::nullopt;
}

bool PhaseAnalysis::findEagerSaving(RunVerdict& verdict) const {
    Scenario synchronous = m_scenario;
    synchronous.architecture = {};
    if (m_scenario.architecture.collective == Collective::RecursiveDoubling)
        synchronous.architecture.kind = ArchitectureKind::RecursiveDoubling;
    if (isFederated(m_scenario.architecture)) { // local steps save time without eager-SGD too
        synchronous.architecture.kind = ArchitectureKind::LocalSgd;
        synchronous.architecture.period = m_scenario.architecture.stepsPerRound;
    }
    const std::optional<double> saving = savingOf(synchronous);
    if (!saving || m_totals.contributions == 0)
        return false;
    verdict.kind = RunVerdict::Kind::EagerSaving;
    verdict.costSeconds = -*saving;
    RunVerdict rest{.workers = verdict.workers};
    const bool hasRest = findLargestCost(rest);
    verdict.slowLinkSeconds = rest.slowLinkSeconds;
    verdict.slowLinkMachines = rest.slowLinkMachines;
    verdict.slowest = rest.slowest;
    if (usesMeasuredTimes()) {
        verdict.modelSeconds = stepSecondsOf(m_scenario);
    } else if (hasRest) {
        verdict.remainingKind = rest.kind;
        verdict.remainingSeconds = rest.costSeconds;
        verdict.stragglers = rest.stragglers;
        verdict.linkCause = rest.linkCause;
        verdict.communicationShare = rest.communicationShare;
        verdict.gainsFromLateWorkers = m_totals.stale > 0
            && rest.stragglerSeconds.value_or(0) < -notableGain * stepSeconds();
    }
    return true;
}

bool PhaseAnalysis::findLargestCost(RunVerdict& verdict) const {
    const std::optional<double> own = ownEstimate(),
                                communication = savingOf(withFreeLinks(m_scenario));
    if (!own || !communication)
        return false;
    verdict.stragglers = stragglerCount(m_scenario, slowerOnAverage().size());
    verdict.communicationShare = std::max(0.0, *communication / stepSeconds());
    if (scriptOf(m_scenario))
        return findScriptCost(verdict);
    std::optional<StepParts> parts = stepParts(
        m_scenario, *own, [this](const Scenario& variant) { return stepSecondsOf(variant); },
        m_context.run.calibratedComputeS);
    if (!parts)
        return false;
    if (usesMeasuredTimes() && verdict.workers > 1) // the model lacks their variation
        (*parts)[StepPart::Stragglers] += stepSeconds() - *own;
    verdict.takeCosts(m_scenario, *parts, std::min(1.0, stepSeconds() / parts->sum()));
    if (const double seconds = (*parts)[StepPart::SlowLinks];
        seconds >= notableLinkCost * stepSeconds() || verdict.kind == RunVerdict::Kind::SlowLinks)
        noteSlowLinks(verdict, seconds);
    if (verdict.kind == RunVerdict::Kind::Bubble)
        noteLargestStage(verdict);
    return true;
}

bool PhaseAnalysis::findScriptCost(RunVerdict& verdict) const {
    using Kind = RunVerdict::Kind;
    const std::optional<ScriptCost> cost = largestScriptCost(
        m_scenario, [this](const Scenario& variant) { return stepSecondsOf(variant); });
    if (!cost)
        return false;
    if (m_scenario != m_normal)
        verdict.stragglerSeconds = savingOf(m_normal);
    const double slow = verdict.stragglerSeconds.value_or(0), other = cost->share * stepSeconds();
    verdict.costSeconds = std::max(slow, other);
    if (verdict.costSeconds <= notableCost * stepSeconds()) { // of the busiest rank, not the mean
        verdict.kind = Kind::Computation;
        verdict.costSeconds = std::min(stepSeconds(),
            scriptStepCompute(
                *scriptOf(m_scenario), m_scenario.cluster.gpu.value_or(GpuSettings())));
    } else if (slow >= other) {
        verdict.kind = verdict.stragglers > 0 ? Kind::Stragglers : Kind::VaryingTimes;
    } else {
        verdict.kind = cost->kind;
        verdict.script = cost->details;
    }
    const std::vector<Rank> nodes = nodesWithSlowLinks(m_scenario);
    if (verdict.kind != Kind::Communication || nodes.empty())
        return true;
    if (const double links = savingOf(withNormalLinks(m_scenario, nodes)).value_or(0);
        links >= verdict.costSeconds / 2) {
        verdict.kind = Kind::SlowLinks;
        noteSlowLinks(verdict, verdict.costSeconds = links);
    }
    return true;
}

void PhaseAnalysis::noteSlowLinks(RunVerdict& verdict, double seconds) const {
    const std::vector<Rank> slow = nodesWithSlowLinks(m_scenario);
    verdict.slowLinkSeconds = seconds;
    verdict.slowest = slow.size() == 1 ? slow.front() : noRank;
    const std::vector<int> machineOf = machineOfNodes(m_scenario);
    if (machineOf.empty() || !m_scenario.cluster.nodes.empty())
        return;
    const double saving = savingOf(withNormalLinks(m_scenario, slow)).value_or(0);
    const auto machineName = [&](Rank node) {
        const auto index = static_cast<std::size_t>(machineOf[static_cast<std::size_t>(node)]);
        return m_scenario.cluster.machines[index].name;
    };
    // A machine whose latency is only a little higher may cost nothing, and is not named then.
    for (const Rank node : slow) {
        const std::string name = machineName(node);
        if (std::ranges::count(verdict.slowLinkMachines, name) > 0)
            continue;
        std::vector<Rank> others = slow;
        std::erase_if(others, [&](Rank other) { return machineName(other) == name; });
        if (others.empty()
            || saving - savingOf(withNormalLinks(m_scenario, others)).value_or(0)
                >= notableCost * saving)
            verdict.slowLinkMachines.push_back(name);
    }
}

void PhaseAnalysis::noteLargestStage(RunVerdict& verdict) const {
    constexpr double visibleFactor = 1.05; // with one decimal
    const std::vector<double> loads = workerLoads(m_normal);
    const auto largest = std::ranges::max_element(loads);
    if (const double factor = *largest / lowerMedianOf(loads); factor >= visibleFactor) {
        verdict.slowest = static_cast<Rank>(largest - loads.begin());
        verdict.slowestFactor = factor;
    }
}

void PhaseAnalysis::noteBusyCores(RunVerdict& verdict) const {
    verdict.sharedCores = sharedCores(m_context, static_cast<int>(m_totals.accounts.size()));
    constexpr double notablyBusy = 1.5;
    const double calibrated = m_context.run.calibratedComputeS;
    if (calibrated > 0 && lowerMedianOf(m_batchSeconds) >= notablyBusy * calibrated
        && m_scenario == m_normal)
        verdict.slowerThanCalibrated = lowerMedianOf(m_batchSeconds) / calibrated;
}

void PhaseAnalysis::noteAwaitedWorker(RunVerdict& verdict) const {
    if (scriptOf(m_scenario))
        return; // its ranks may have different work
    if (m_totals.stale + m_totals.skipped > 0)
        return; // rounds went on without the slow worker
    std::vector<Time> waitedFor(m_batchSeconds.size());
    for (const Blame& entry : m_totals.blame.entries())
        if (entry.waiter < verdict.workers && entry.culprit >= 0 && entry.culprit < verdict.workers)
            waitedFor[static_cast<std::size_t>(entry.culprit)] += entry.waited;
    const auto most = std::ranges::max_element(waitedFor);
    const auto worker = static_cast<std::size_t>(most - waitedFor.begin());
    const double factor = m_batchSeconds[worker] / lowerMedianOf(m_batchSeconds);
    if (*most > Time{} && factor >= notablySlower) {
        verdict.slowest = static_cast<Rank>(worker);
        verdict.slowestFactor = factor;
    }
}

RunVerdict PhaseAnalysis::verdict() const {
    RunVerdict verdict;
    verdict.workers = m_scenario.cluster.workers;
    verdict.servers = serverCount(m_scenario);
    verdict.unit = verdictUnit(m_scenario, m_context.run);
    verdict.isReproduced = m_isReproduced;
    if (m_phase.isDisrupted()) {
        verdict.kind = RunVerdict::Kind::Disrupted;
        verdict.disruption = m_phase.disruptions.back();
        return verdict;
    }
    if (stepSeconds() <= 0 || (canBeSimulated(m_phase) && m_isReproduced && !m_counterfactuals))
        return verdict;
    double compute = 0, all = 0;
    for (const NodeAccount& account : std::span(m_totals.accounts).first(m_computeSeconds.size())) {
        compute += account.compute.seconds();
        all += m_totals.isWholeRun
            ? m_totals.duration.seconds()
            : (account.compute + account.exposedCommunication + account.wait + account.update)
                  .seconds();
    }
    verdict.computeShare = all > 0 ? compute / all : 0;
    if (scriptOf(m_scenario)) {
        verdict.script = RunVerdict::Script();
        verdict.computeShare = std::min(1.0, m_totals.scriptComputeSeconds / stepSeconds());
    }
    const bool isShaped = m_context.run.hasShapedLinks(); // the model is under test
    if (m_scenario.cluster.emulate && !isShaped && m_totals.duration > Time{})
        verdict.serverLinkBusy
            = std::min(1.0, m_totals.serverLinkBusy.seconds() / m_totals.duration.seconds());
    noteLateGradients(verdict, m_totals);
    const bool isEagerRun = isEager(m_scenario.architecture.kind) && verdict.workers > 1;
    if (!m_counterfactuals || isShaped
        || !(isEagerRun ? findEagerSaving(verdict) : findLargestCost(verdict))) {
        verdict.kind = RunVerdict::Kind::Observed;
        if (!m_scenario.cluster.emulate)
            noteBusyCores(verdict);
        noteAwaitedWorker(verdict);
    }
    // The busy time counts both directions, which asynchronous workers use at the same time.
    if (const auto more = withTwiceTheServers(m_scenario); more
        && verdict.kind == RunVerdict::Kind::Communication
        && (!usesUplinks(m_scenario) || gpusPerPush(m_scenario) == rackSize(m_scenario)))
        verdict.hasSpareServerCapacity
            = savingOf(*more).value_or(INFINITY) < notableGain * stepSeconds();
    const RunRow& run = m_context.run;
    const double steps = verdict.unit == RunVerdict::Unit::PerStep
        ? (isFederated(m_scenario.architecture) ? m_scenario.architecture.stepsPerRound : 1)
        : static_cast<double>(run.stepsPerEpoch) * wholeEpochFactor(m_scenario, run.samples);
    verdict.totalSeconds = steps * stepSeconds();
    verdict.costSeconds *= steps;
    verdict.remainingSeconds *= steps;
    if (verdict.stragglerSeconds)
        *verdict.stragglerSeconds *= steps;
    verdict.slowLinkSeconds *= steps;
    if (verdict.modelSeconds) {
        *verdict.modelSeconds *= steps;
        verdict.unexplainedSeconds = verdict.totalSeconds - *verdict.modelSeconds;
    }
    return verdict;
}

} // namespace ringside
