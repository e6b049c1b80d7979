// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/chosen_baseline.h"

#include "app/ringside-cli/messages.h"
#include "engine/answer/run_baseline.h"
#include "engine/answer/simulated_result.h"
#include "engine/results/run_metrics.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/workload.h"
#include "engine/trace/phases.h"

#include <QLocale>

#include <cmath>

namespace ringside {

namespace {

/// Where the GUI would adjust other settings than the command line has, these become edits.
ComparedSetup setupOfChoice(Scenario before, const Scenario& ran) {
    before.data.path = ran.data.path; // which was made absolute
    const ArchitectureKind kind = ran.architecture.kind, earlier = before.architecture.kind;
    if (earlier != kind) {
        const ScenarioRequest start(before), chosen = start.withArchitecture(kind);
        for (const ScenarioRequest& request :
            {chosen, chosen.withEdit(chosen.adapted().scenario, ran)})
            if (haveSameSettings(request.adapted().scenario, ran))
                return afterChoice(ComparedSetup(start), request);
    }
    const ScenarioRequest exact = ScenarioRequest::exactly(ran);
    return afterChoice(
        ComparedSetup(exact.under(earlier != kind ? earlier : ArchitectureKind::Ring)), exact);
}

/// The file's baseline applies wherever it can.
ComparedSetup requestedSetup(const BaselineRequest& request, const Scenario& ran) {
    QLocale::setDefault(QLocale(QLocale::English));
    const ComparedSetup stated = setupWithExtras(ScenarioRequest::exactly(ran), request.extras);
    if (stated.baseline || !request.beforeChoice)
        return stated;
    const ComparedSetup chosen = setupOfChoice(*request.beforeChoice, ran);
    return ComparedSetup(chosen.request.withGlobalBatch(request.extras.fixedGlobalBatch)
                             .withRateFixed(!request.extras.tunesRate),
        chosen.choice)
        .holding(stated.choice);
}

/// The baseline is simulated, so it is fair only to a run that the same simulation reproduces.
bool isReproducedRun(const RunResult& result, const AnswerEstimator& estimate) {
    constexpr double maxDeviation = 0.02;
    Scenario unchanged = result.scenario;
    unchanged.changes.clear();
    const std::optional<ModelInput> input = simulationInput(unchanged);
    if (!input || result.run.hasShapedLinks())
        return false;
    if (PhaseList(result.scenario, result.changes).size() > 1)
        return true; // the verdict of each phase checks it
    if (result.run.steps < result.run.stepsPerEpoch || isTimedPerStep(result.scenario))
        return true; // its headline is the prediction
    const RunMetrics metrics = runMetrics(result);
    const double seconds
        = isTimedPerStep(result.scenario) ? metrics.stepSeconds : metrics.wholeEpochSeconds;
    const SetupResult simulated = timeOfEstimate(result.scenario, estimate(*input));
    return seconds > 0
        && (simulated.isApproximate
            || std::abs(simulated.value.value_or(0) - seconds) <= maxDeviation * seconds);
}

ChosenBaseline baselineOfChoice(const RunResult& result, const BaselineRequest& request) {
    const AnswerEstimator estimate = directAnswerEstimator();
    rememberSampleCount(result.scenario.data, result.run.samples);
    ChosenBaseline chosen{plannedComparison(result.scenario, request), {}};
    std::optional<StoredBaseline>& baseline = chosen.comparison.baseline;
    if (!isReproducedRun(result, estimate)) {
        baseline.reset();
        chosen.notes = "note: this run has no simulated baseline; record a second run and use "
                       "`ringside-cli compare`.\n";
    } else if (!baseline) {
        if (const QString note = requestedSetup(request, result.scenario).note; !note.isEmpty()
            && note != ComparedSetup(ScenarioRequest::exactly(result.scenario)).note)
            chosen.notes = "note: " + note.toStdString() + '\n';
    } else if (const std::optional<ModelInput> input = simulationInput(baseline->scenario)) {
        if (const SetupResult time = timeOfEstimate(input->scenario, estimate(*input));
            !time.isApproximate)
            baseline->seconds = time.value;
    }
    return chosen;
}

} // namespace

StoredComparison plannedComparison(const Scenario& scenario, const BaselineRequest& request) {
    SetupExtras extras = request.extras;
    extras.tunesRate = extras.tunesRate && supports(scenario, Capability::Training);
    if (request.isEmpty())
        return {std::nullopt, extras};
    const ComparedSetup setup = requestedSetup(request, scenario);
    Scenario settings = scenario;
    clearPlans(settings);
    if (!setup.baseline || !haveSameSettings(setup.scenario, settings))
        return {std::nullopt, extras};
    return {baselineToStore(setup, {}), setup.baseline->isHeld ? extras : extrasOf(setup)};
}

ChosenBaseline keepChosenBaseline(
    const RunResult& result, const BaselineRequest& request, const std::string& record) {
    if (request.isEmpty())
        return {};
    if (!result.ended || result.end.outcome != Outcome::Finished)
        return {plannedComparison(result.scenario, request), {}};
    ChosenBaseline chosen = baselineOfChoice(result, request);
    try {
        if (!record.empty())
            writeComparison(record, chosen.comparison);
    } catch (const FileError& error) {
        say(std::string("warning: ") + error.what());
    }
    return chosen;
}

} // namespace ringside
