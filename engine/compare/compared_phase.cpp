// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/compared_phase.h"

#include "engine/prediction/variant_estimates.h"
#include "engine/record/record.h"
#include "engine/record/rows.h"
#include "engine/results/phase_times.h"
#include "engine/results/phase_totals.h"
#include "engine/results/result.h"
#include "engine/results/run_analysis.h"
#include "engine/results/run_metrics.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/quantity_text.h"
#include "engine/scenario/scenario.h"
#include "engine/scenario/whole_epoch.h"
#include "engine/trace/phases.h"

#include <cstddef>
#include <span>
#include <string>
#include <vector>

namespace ringside {

namespace {

/// The steps that lie completely within a phase.
struct PhaseSteps {
    Step first = 0, count = 0;
    double meanSeconds = 0;
};

PhaseSteps stepsWithin(std::span<const RoundRow> rounds, Time begin, Time end) {
    PhaseSteps steps;
    Time previousEnd, firstBegin;
    for (const RoundRow& round : rounds) {
        if (previousEnd >= begin && round.end <= end) {
            if (steps.count++ == 0) {
                steps.first = round.step;
                firstBegin = previousEnd;
            }
            steps.meanSeconds = (round.end - firstBegin).seconds() / double(steps.count);
        }
        previousEnd = round.end;
    }
    return steps;
}

/// Seconds in which the workers compute one gradient each, on average.
double secondsPerGradient(
    const Scenario& scenario, const PhaseTotals& totals, const PhaseSteps& steps) {
    if (totals.steadyStepSeconds > 0)
        return totals.steadyStepSeconds;
    return isSynchronous(scenario.architecture.kind) || totals.meanGradients() <= 0
        ? steps.meanSeconds
        : totals.duration.seconds() / totals.meanGradients();
}

/// As runMetrics() defines them for a whole run.
RunMetrics metricsOfPhase(const RunResult& result, const PhaseTotals& totals,
    const PhaseSteps& steps, const StepTime& time) {
    const Scenario& scenario = result.scenario;
    const double perGradient = secondsPerGradient(scenario, totals, steps);
    if (steps.count == 0 || perGradient <= 0)
        return {};
    const double perRound = time.perRound > 0 ? time.perRound : steps.meanSeconds;
    RunMetrics metrics{.steps = steps.count};
    metrics.stepSeconds = isEager(scenario.architecture.kind) ? perRound : perGradient;
    metrics.samplesPerSecond
        = double(samplesOfGradients(scenario, scenario.cluster.workers)) / perGradient;
    if (const auto& model = scenario.model.transformer)
        metrics.tokensPerSecond
            = double(globalBatch(scenario)) * model->sequence / metrics.stepSeconds;
    metrics.epochSeconds = epochSeconds(scenario, result.run, {perGradient, perRound});
    metrics.wholeEpochSeconds
        = metrics.epochSeconds * wholeEpochFactor(scenario, result.run.samples);
    return metrics;
}

} // namespace

std::vector<ComparedPhase> readComparedPhases(
    const std::string& path, const RunResult& result, const std::function<void()>& onBatch) {
    if (PhaseList(result.scenario, result.changes).size() == 1)
        return {};
    RunAnalysis analysis(result.scenario, RunAnalysis::Depth::Culprits,
        {.hostCores = result.host.cores, .estimator = stepEstimator()});
    PhaseTimes times(result.scenario);
    std::vector<RoundRow> rounds;
    RunReader reader(path);
    readBatches(reader, [&](const RunBatch& batch) {
        if (onBatch)
            onBatch();
        rounds.insert(rounds.end(), batch.rounds.begin(), batch.rounds.end());
        analysis.add(batch);
        times.add(batch);
    });
    analysis.events().settle(true);

    const PhaseList& phases = analysis.phases();
    std::vector<ComparedPhase> found;
    for (std::size_t index = 0; index < phases.size(); ++index) {
        const Phase& phase = phases[index];
        const PhaseSteps steps = stepsWithin(rounds, phase.begin, phases.endOf(index));
        const bool isLast = index + 1 == phases.size();
        if (steps.count == 0 && !(isLast && found.empty()))
            continue;
        const PhaseTotals totals = analysis.totals(index);
        found.push_back({.begin = phase.begin,
            .end = isLast ? std::nullopt : std::optional(phases.endOf(index)),
            .scenario = phase.scenario,
            .disruptions = phase.disruptions,
            .firstStep = steps.first,
            .metrics = metricsOfPhase(result, totals, steps, times.stepTime(index)),
            .accounts = totals.accounts,
            .waits = analysis.waits(index).waits,
            .verdict = analysis.verdict(index)});
        if (const double step
            = phase.isDisrupted() ? survivorStepSeconds(phase, totals.periods) : 0;
            step > 0)
            found.back().survivorEpochSeconds = wholeEpochFactor(phase.scenario, result.run.samples)
                * epochSeconds(phase.scenario, result.run, {step, times.stepTime(index).perRound});
    }
    return found;
}

std::string phaseSpanText(const ComparedPhase& phase) {
    const std::string from = "from " + timeText(phase.begin.seconds());
    const std::string span = !phase.end
        ? from
        : (phase.begin > Time{} ? from + " to " : "until ") + timeText(phase.end->seconds());
    return phase.disruptions.empty() ? span : span + ", after a fault";
}

} // namespace ringside
