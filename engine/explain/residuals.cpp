// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/explain/residuals.h"

#include "engine/explain/run_events.h"
#include "engine/prediction/estimator.h"
#include "engine/record/measured_scenario.h"
#include "engine/results/phase_analysis.h"
#include "engine/results/phase_times.h"
#include "engine/results/reproduction_check.h"
#include "engine/results/run_metrics.h"
#include "engine/scenario/cluster/compute_times.h"
#include "engine/scenario/workload.h"
#include "engine/sim/simulation.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

constexpr std::int64_t mostMessages = 1'500'000; // some 200 MB in memory

struct ExplainedRows {
    RunContext context;
    RunResult result; ///< only what runMetrics() needs
    bool isReproduced = true;
};

ExplainedRows explainedRowsOf(const std::string& path) {
    RunReader reader(path, RowsRead::AllButMessages);
    ExplainedRows rows{.context = {.hostCores = reader.host().cores},
        .result = {.scenario = reader.scenario(), .ended = false}};
    RunResult& result = rows.result;
    PhaseTimes times(reader.scenario());
    ReproductionCheck reproduction(reader.scenario());
    std::optional<RunRow> run;
    readBatches(reader, [&](const RunBatch& batch) {
        run = batch.run ? batch.run : run;
        std::ranges::copy(batch.machines, std::back_inserter(rows.context.machines));
        std::ranges::copy(batch.changes, std::back_inserter(result.changes));
        std::ranges::copy(batch.epochs, std::back_inserter(result.epochs));
        times.add(batch);
        reproduction.add(batch);
        if (!batch.rounds.empty())
            result.lastRound = batch.rounds.back();
        result.end = batch.end.value_or(result.end);
        result.ended = result.ended || batch.end;
    });
    if (!result.ended && result.lastRound)
        result.end.cluster = result.lastRound->end;
    result.appliedGradients = times.gradients();
    result.onlyPhase = times.phases().size() == 1 ? times.stepTime(0) : StepTime();
    if (!run)
        throw FileError(phrase("%1 contains no training steps to explain.", {path}));
    if (run->kind == RunKind::Simulated)
        throw FileError(
            phrase(
                "%1 is a simulated run, so it has no measurements to compare with the prediction.",
                {path})
            + cliOnly(' '
                + (supports(reader.scenario(), Capability::Training)
                        ? "Record a run with ringside-cli run instead."
                        : lackOf(reader.scenario(), Capability::Training))));
    rows.context.run = result.run = *run;
    rows.isReproduced = reproduction.passes();
    return rows;
}

/// The cluster that the model describes.
Scenario idealOf(const Scenario& scenario, double computeSeconds) {
    Scenario ideal = scenario;
    ideal.python.reset();
    ideal.cluster.emulate = true;
    if (ideal.cluster.compute.kind == ComputeKind::Measured)
        ideal.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = computeSeconds};
    return ideal;
}

/// The times of the first `steps` steps, or rounds.
StepTimes idealTimes(Scenario ideal, std::int64_t samples, Step steps) {
    ideal.training.steps = isFederated(ideal.architecture)
        ? std::min(steps * ideal.architecture.stepsPerRound, totalSteps(ideal, samples))
        : steps;
    RunEvents events(ideal);
    Simulation simulation(ideal, planOf(ideal, samples, 0), nullptr, events);
    try {
        simulation.run();
    } catch (const Error&) { // a planned fault has ended it: the steps before count
        if (ideal.faults.empty())
            throw;
    }
    return events.stepTimes(steps);
}

/// Steps to simulate: those of the run, or fewer where that would take long.
Step stepsToSimulate(const StepTimes& run) {
    const std::int64_t each = std::max<std::int64_t>(1, run.messages / run.steps);
    return std::clamp<Step>(mostMessages / each, 2, run.steps);
}

/// Seconds of an epoch by part, from the times of some steps.
struct EpochTimes {
    double compute, stragglers, update, latency, transfer, unexplained, total;
    EpochTimes(const StepTimes& times, double steps) {
        const double scale = steps / static_cast<double>(times.steps);
        compute = times.meanComputeSeconds * scale;
        stragglers = times.path.compute.seconds() * scale - compute;
        update = times.path.update.seconds() * scale;
        latency = times.path.latency.seconds() * scale;
        transfer = times.path.transfer.seconds() * scale;
        unexplained = times.path.unexplained.seconds() * scale;
        total = times.seconds * scale;
    }
};

void fillGap(Residuals& found, const StepTimes& run, const StepTimes& ideal, double epochSeconds) {
    // Scale the steps that were read to the run's mean epoch.
    const double steps = epochSeconds / run.seconds * static_cast<double>(run.steps);
    const EpochTimes measured(run, steps), twin(ideal, steps);
    const auto set = [&](GapPart part, double seconds) {
        found.gap[static_cast<std::size_t>(part)] = seconds;
    };
    found.measuredSeconds = measured.total;
    if (!found.has(GapPart::Compute))
        return set(GapPart::Unexplained, measured.total - found.model.epochSeconds);
    set(GapPart::Compute, measured.compute - twin.compute);
    set(GapPart::Latency, measured.latency - twin.latency);
    set(GapPart::Bandwidth, measured.transfer - twin.transfer);
    set(GapPart::Waiting, measured.stragglers - twin.stragglers + measured.update - twin.update);
    set(GapPart::Protocol, twin.total - found.model.epochSeconds);
    set(GapPart::Unexplained, measured.unexplained - twin.unexplained);
}

double epochWith(const Residuals& found, double compute, double bandwidth, double latency) {
    theory::Constants changed = found.constants;
    changed.computeSeconds *= compute;
    changed.bandwidth *= bandwidth;
    changed.latency *= latency;
    changed.farBandwidth *= bandwidth;
    changed.farLatency *= latency;
    for (auto* times : {&changed.readySeconds, &changed.workerSeconds})
        for (double& seconds : *times)
            seconds *= compute;
    const ArchitectureKind kind = found.scenario.architecture.kind;
    return found.model.epochSeconds * theory::stepSeconds(kind, changed)
        / theory::stepSeconds(kind, found.constants);
}

/// By how many seconds an epoch grows per second of a batch's compute time.
double computeSlope(const Residuals& run) {
    if (!run.constants.partition || run.batchSeconds() <= 0)
        return static_cast<double>(run.stepsPerEpoch * run.constants.accumulationSteps);
    constexpr double change = 0.01; // the workers share a batch, and the bubble grows with it
    return (epochWith(run, 1 + change, 1, 1) - run.model.epochSeconds)
        / (change * run.batchSeconds());
}

void fillSensitivity(Residuals& found) {
    const double e = found.tolerance = theory::calibrationTolerance;
    const auto add = [&](const char* symbol, double c, double b, double l) {
        const double one = epochWith(found, 1 + c * e, 1 + b * e, 1 + l * e);
        const double other = epochWith(found, 1 - c * e, 1 - b * e, 1 - l * e);
        found.sensitivities.push_back({symbol, std::min(one, other), std::max(one, other)});
    };
    add("t_c", 1, 0, 0);
    add("B", 0, 1, 0);
    add("alpha", 0, 0, 1);
    found.bandLowSeconds = epochWith(found, 1 - e, 1 + e, 1 - e);
    found.bandHighSeconds = epochWith(found, 1 + e, 1 - e, 1 + e);
}

/// What was measured on its machines before a run explains it best. On one computer, the user may
/// give another calibration.
Calibration calibrationOf(const std::string& runPath, const Calibration& given) {
    const Calibration stored = storedCalibration(runPath);
    return stored.hasMachines() || (stored.measured && given.seconds <= 0) ? stored : given;
}

bool isStated(const Scenario& scenario) {
    return scenario.cluster.compute.kind != ComputeKind::Measured;
}

/// t_c that the model may use for this run. `linked`: with the links of the host or room.
double computeSecondsFor(const Scenario& scenario, const Scenario& linked, const RunRow& run,
    const Calibration& calibration) {
    if (isStated(linked))
        return ComputeTimes(linked, 0).meanSeconds();
    if (calibration.seconds <= 0)
        throw ScenarioError("--calibration",
            phrase("is required, because the prediction needs an independent measurement of the "
                   "compute time. Create a calibration with ringside-cli calibrate, or run the "
                   "same model and batch size with --set cluster.workers=1"));
    if (const std::string refusal = refusalOf(calibration, scenario, run.startedAt);
        !refusal.empty())
        throw ScenarioError("--calibration", phrase("refused: %1", {refusal}));
    return calibration.seconds;
}

void fillNotes(Residuals& found, const Calibration& calibration) {
    constexpr double worthSaying = 1.25;
    const bool inRoom = calibration.hasMachines();
    if (found.isOneComputer)
        found.notes.push_back("On one computer, computing and communication use the same cores, so "
                              "the difference cannot be split into causes.");
    if (!found.isReproduced)
        found.notes.push_back(
            "The current simulation does not reproduce this run; run it again to get the causes.");
    if (inRoom && found.measuredSeconds > worthSaying * found.model.epochSeconds)
        found.notes.push_back(
            "Each machine's link was measured separately before the run. If the machines share a "
            "Wi-Fi or an uplink, or other programs use them, the run is slower than predicted.");
    if (!found.scenario.cluster.emulate && !calibration.link && !calibration.measured)
        found.notes.push_back(
            "This calibration has no link measurement, so the prediction uses the scenario's "
            "bandwidth and latency. Run ringside-cli calibrate to measure them.");
}

} // namespace

GapPart Residuals::largestPart() const {
    const auto largest
        = std::ranges::max_element(gap, {}, [](double seconds) { return std::abs(seconds); });
    return static_cast<GapPart>(largest - gap.begin());
}

bool Residuals::isFitMeaningful() const {
    return has(GapPart::Compute)
        && (std::abs(deviation()) <= tolerance || largestPart() == GapPart::Compute);
}

Residuals residualsOf(const std::string& runPath, const Calibration& given) {
    Residuals found;
    const ExplainedRows rows = explainedRowsOf(runPath);
    const RunRow& run = rows.context.run;
    const Calibration calibration = calibrationOf(runPath, given);
    found.scenario = RunReader(runPath).scenario();
    found.kind = run.kind;
    found.isReproduced = rows.isReproduced;
    if (run.disturbance != Disturbance::None)
        throw Error(phrase(
            "This run was disturbed, so its time says nothing about the model. Measure again."));
    if (run.hasShapedLinks())
        found.notes.emplace_back(
            "The run used shaped links. This time includes its start-up, which "
            "the points of Measure exclude.");
    if (run.hostBusy)
        found.notes.emplace_back("The computer was busy, which can look like a slower link.");
    const Scenario linked = withHostLink(found.scenario, calibration);
    const double compute = computeSecondsFor(found.scenario, linked, run, calibration);
    found.source = isStated(linked) && linked == found.scenario ? "stated in the scenario"
                                                                : calibration.source;
    const StepTimes measured = stepTimesOfRecord(runPath, mostMessages);
    found.steps = measured.steps;
    found.stepsPerEpoch = run.stepsPerEpoch > 0 ? run.stepsPerEpoch : measured.steps;
    found.constants = theory::constantsOf(linked, run.samples, compute);
    found.constants.stepsPerEpoch = found.stepsPerEpoch;
    const RunMetrics metrics = runMetrics(rows.result);
    const std::vector<ChangeEvent>& changes = rows.result.changes;
    const auto predicted
        = estimateWithChanges({linked, run.samples, compute}, changes, metrics.epochs);
    if (!predicted)
        throw FileError(phrase("%1 has no prediction to compare with, because of a fault during "
                               "the run, such as a frozen or dead node.",
            {runPath}));
    const EpochEstimate& estimate = *predicted;
    found.model = estimate.epoch;
    found.modelSource = estimate.source;
    found.wholeFactor = estimate.wholeFactor;
    found.printed = estimate.formula.printed;
    if (!estimate.formulaLimit.empty())
        found.notes.emplace_back(estimate.formulaLimit);
    if (!found.scenario.cluster.emulate)
        found.sharedCores = sharedCores(rows.context, linked.cluster.workers + serverCount(linked));
    found.isOneComputer = !found.scenario.cluster.emulate && !calibration.hasMachines();
    fillGap(found, measured,
        idealTimes(idealOf(withChangesPlanned(linked, changes), compute), run.samples,
            stepsToSimulate(measured)),
        metrics.epochSeconds > 0 ? metrics.epochSeconds : measured.seconds); // without epochs
    fillSensitivity(found);
    fillNotes(found, calibration);
    fitCompute(std::span(&found, 1));
    return found;
}

void fitCompute(std::span<Residuals> runs) {
    // Every model here is K t_c + rest; the best t_c for sum ((K t + rest - T) / T)^2 is linear.
    double above = 0, below = 0;
    const auto rest = [](const Residuals& run) {
        return run.model.epochSeconds - computeSlope(run) * run.batchSeconds();
    };
    for (const Residuals& run : runs) {
        const double slope = computeSlope(run) / run.measuredSeconds;
        above += slope * (1 - rest(run) / run.measuredSeconds);
        below += slope * slope;
    }
    for (Residuals& run : runs) {
        run.fittedComputeSeconds = below > 0 ? std::max(0.0, above / below) : 0;
        run.fittedSeconds = computeSlope(run) * run.fittedComputeSeconds + rest(run);
        run.fittedRuns = runs.size();
    }
}

} // namespace ringside
