// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/answer/run_answer.h"

#include "engine/answer/price.h"
#include "engine/answer/run_baseline.h"
#include "engine/compare/compared_run.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/workload.h"
#include "engine/words/disturbance_words.h"
#include "engine/words/number_text.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QStringList>

#include <cmath>

namespace ringside {

namespace {

QString phaseBaselineName(const Phase& before, const Phase& after) {
    QStringList parts;
    if (before.disruptions != after.disruptions)
        parts << QCoreApplication::translate("Tried", "with %1")
                     .arg(workersText(before.scenario.cluster.workers
                         - static_cast<int>(before.disruptions.size())));
    if (before.scenario != after.scenario)
        parts << baselineName(before.scenario, after.scenario);
    return parts.isEmpty() ? QCoreApplication::translate("Tried", "before the stall")
                           : parts.join(QStringLiteral(", "));
}

QString shapedRunNote(const RunRow& run) {
    const QString disturbed = QCoreApplication::translate(
        "ModelTest", "This time does not test the model, because %1.");
    return (run.disturbance != Disturbance::None
                   ? disturbed.arg(disturbanceText(run.disturbance)) + u' '
                   : QString())
        + QCoreApplication::translate("ModelTest",
            "Real TCP, slowed down %1× and scaled back. The time includes start-up, and transfers "
            "count as waiting.")
              .arg(run.shapingSlowdown);
}

/// Of the whole run if `phase` is null.
PhaseResult recordedResult(const ComparedRun& run, const ComparedPhase* phase) {
    PhaseResult result;
    result.phase.scenario = phase ? phase->scenario : run.settings();
    clearPlans(result.phase.scenario);
    result.verdict = phase ? phase->verdict : run.result.verdict;
    result.isMeasured = run.result.run.kind == RunKind::Measured;
    result.run = &run.result.run;
    result.isOpened = true;
    result.isWholeRun = !phase && run.result.end.outcome == Outcome::Finished && run.result.ended;
    const RunMetrics metrics = phase ? phase->metrics : runMetrics(run.result);
    double seconds
        = isTimedPerStep(result.phase.scenario) ? metrics.stepSeconds : metrics.wholeEpochSeconds;
    if (phase && !phase->disruptions.empty()) {
        result.phase.disruptions = phase->disruptions;
        seconds = phase->survivorEpochSeconds;
    }
    if (seconds > 0)
        result.seconds = seconds;
    return result;
}

/// A run that is shorter than an epoch has no epoch time of its own, and its mean step includes
/// the start-up. If the simulator reproduces it, the prediction is the better extrapolation.
bool isOnlyASample(const PhaseResult& result) {
    const Scenario& scenario = result.phase.scenario;
    return result.isWholeRun && result.run && !result.isMeasured && result.verdict
        && result.verdict->isReproduced && !result.run->fork && simulationInput(scenario)
        && (result.run->steps < result.run->stepsPerEpoch || isTimedPerStep(scenario));
}

bool isRunReproduced(const ComparedRun& run) {
    return !run.result.verdict || run.result.verdict->isReproduced;
}

/// Only for its note.
ComparedSetup setupWithoutBaseline(const Scenario& settings) {
    if (supports(settings, Capability::Reconfiguration))
        return ComparedSetup(ScenarioRequest::exactly(settings));
    return ComparedSetup();
}

AnswerQuestion questionOfTwoRuns(const ComparedRun& run, const ComparedRun& first) {
    const PhaseResult own = recordedResult(run, run.phase()),
                      other = recordedResult(first, first.phase());
    const Scenario &settings = own.phase.scenario, &earlier = other.phase.scenario;
    const bool hasFault = own.phase.isDisrupted() || other.phase.isDisrupted();
    BaselineChoice choice;
    choice.chosen = ScenarioRequest::exactly(earlier);
    ComparedSetup setup(ScenarioRequest::exactly(settings), choice);
    if (!setup.baseline || hasFault)
        setup.baseline = Baseline{
            *choice.chosen, earlier, QCoreApplication::translate("Tried", "the first run")};
    AnswerQuestion question = questionOfPhase(own, setup);
    question.facts.other = {other.seconds};
    keepTimesOfRuns(question, run, first);
    if (hasFault || other.isMeasured || !own.seconds || !other.seconds)
        question.ownInput = question.baselineInput = std::nullopt;
    return question;
}

AnswerQuestion questionOfOneRun(const ComparedRun& run) {
    PhaseResult own = recordedResult(run, run.phase());
    if (own.phase.isDisrupted()) {
        std::optional<PhaseResult> before;
        for (std::size_t index = 0; index < run.phaseIndex; ++index)
            if (PhaseResult earlier = recordedResult(run, &run.phases[index]); earlier.seconds)
                before = std::move(earlier);
        return questionOfFault(own, before);
    }
    const bool hasSteps = runMetrics(run.result).steps > 0;
    // One phase without a stored pair has no fair baseline, whatever its scenario asked for.
    const std::optional<StoredBaseline>& stored = run.comparison.baseline;
    std::optional<ComparedSetup> setup = hasSteps && (stored || run.phase())
        ? restoredSetup(run.comparison, own.phase.scenario)
        : std::nullopt;
    const bool isIllustration = setup && stored && stored->isReduced
        && !smallerStepText(setup->scenario, own.phase.scenario).isEmpty();
    if (!setup || (isIllustration && !isRunReproduced(run))) {
        AnswerQuestion question = questionOfPhase(own, setupWithoutBaseline(own.phase.scenario));
        if (!hasSteps)
            question.ownInput.reset();
        return question;
    }
    if (isIllustration) {
        own.phase.scenario = setup->scenario;
        own.seconds.reset();
        own.illustration = &run.result.scenario;
    }
    own.storedBaseline = stored ? &*stored : nullptr;
    AnswerQuestion question = questionOfPhase(own, *setup);
    question.setup = std::move(setup);
    return question;
}

/// Whether the run's verdict is about another period than the headline, and must name it.
bool needsOwnVerdict(const ComparedRun& run, const AnswerFacts& facts, const RunVerdict& verdict) {
    constexpr double maxDeviation = 0.02;
    if (PhaseList(run.result.scenario, run.result.changes).last().isDisrupted())
        return true;
    const double seconds = facts.own.value.value_or(0);
    return !facts.baseline
        && (run.phase() || verdict.since || seconds <= 0
            || std::abs(verdict.totalSeconds - seconds) > maxDeviation * seconds);
}

/// Empty if its time is that of the whole run.
QString periodNote(const ComparedRun& run, bool isFirst = false) {
    const ComparedPhase* phase = run.phase();
    if (!phase || phase->begin == Time{})
        return {};
    return (isFirst
            ? QCoreApplication::translate(
                  "Tried", "The first run's time counts only after its change at %1.")
            : QCoreApplication::translate("Tried", "This time counts only after the change at %1."))
        .arg(durationText(phase->begin.seconds()));
}

/// Empty unless the baseline was disturbed; shapedRunNote() covers the other run.
QString disturbedBaselineNote(const RunRow& first) {
    if (first.disturbance == Disturbance::None)
        return {};
    return QCoreApplication::translate(
        "ModelTest", "The first run's time is unreliable, because %1.")
        .arg(disturbanceText(first.disturbance));
}

bool hasFailed(const ComparedRun& run) {
    return run.result.end.outcome == Outcome::Failed && run.result.end.cluster > Time{}
    && runMetrics(run.result).steps > 0;
}

/// A run that did not get to its end is neither faster nor slower than another.
SetupAnswer answerWithFailure(const ComparedRun& run, const ComparedRun* first) {
    const PhaseResult own = recordedResult(run, run.phase());
    SetupAnswer answer = makeAnswer({.scenario = own.phase.scenario, .own = {own.seconds}});
    const bool isOwn = hasFailed(run);
    const RunResult& failed = (isOwn || !first ? run : *first).result;
    if (isOwn && !answer.lead.isEmpty())
        answer.lead
            = QCoreApplication::translate("Tried", "%1, until the run failed").arg(answer.lead);
    answer.cause
        = (isOwn ? QCoreApplication::translate("Tried", "It ended after %1: %2.")
                 : QCoreApplication::translate("Tried", "The first run failed after %1: %2."))
              .arg(durationText(failed.end.cluster.seconds()),
                  QString::fromStdString(reasonOf(failed))
                      .remove(QRegularExpression(QStringLiteral("\\.$"))));
    return answer;
}

} // namespace

SetupAnswer runAnswer(
    const ComparedRun& run, const ComparedRun* first, const AnswerEstimator& estimate) {
    const RunResult& result = run.result;
    if (supports(result.scenario, Capability::Training) && result.run.samples > 0
        && !heardSampleCount(result.scenario))
        rememberSampleCount(result.scenario.data, result.run.samples);
    if (hasFailed(run) || (first && hasFailed(*first)))
        return answerWithFailure(run, first);
    const AnswerQuestion question = first ? questionOfTwoRuns(run, *first) : questionOfOneRun(run);
    SetupAnswer answer = answerOfQuestion(question, simulateAnswer(question.inputs(), estimate));
    if (!first && answer.own.fits && result.verdict && (question.keepsOwnTime || !question.ownInput)
        && needsOwnVerdict(run, question.facts, *result.verdict)) {
        // After a fault, the headline's factor is the cost that the verdict cannot give.
        const bool hasCost = answer.factor && result.verdict->kind == RunVerdict::Kind::Disrupted;
        if (hasCost)
            answer.cause = periodNote(run);
        else
            takeVerdict(answer, *result.verdict);
    }
    if (first)
        answer.note = QStringList{disturbedBaselineNote(first->result.run), periodNote(run),
            periodNote(*first, true), answer.note}
                          .join(u' ')
                          .simplified();
    return answer;
}

PriceLine priceWithoutTraining(const ComparedRun& run, const SetupAnswer& answer) {
    if (!answer.baseline || (run.phase() && !run.phase()->disruptions.empty())
        || !supports(answer.own.scenario, Capability::BuiltInMessages)
        || !supports(answer.baseline->scenario, Capability::BuiltInMessages))
        return {};
    return {planPrice(answer.baseline->scenario, answer.own.scenario).text};
}

QString standaloneHeadline(const SetupAnswer& answer) {
    return answer.baseline && !answer.factor && !answer.lead.isEmpty()
        ? QStringLiteral("%1 (%2)").arg(answer.headline(), answer.baselineTag())
        : answer.headline();
}

QString answerParagraph(const SetupAnswer& answer) {
    const QString headline = standaloneHeadline(answer);
    return QStringList{headline.isEmpty() ? headline : headline + u'.', answer.cause, answer.note,
        answer.details, answer.hint.condition}
        .join(u' ')
        .simplified();
}

AnswerQuestion questionOfPhase(const PhaseResult& own, const ComparedSetup& setup) {
    AnswerQuestion question{{own.phase.scenario, setup.baseline, setup.note, {own.seconds}}};
    AnswerFacts& facts = question.facts;
    facts.isRateFixed = setup.request.isRateFixed();
    if (own.illustration)
        facts.note += u' ' + smallerStepText(facts.scenario, *own.illustration);
    else
        facts.verdict = own.verdict;
    if (own.run && own.run->hasShapedLinks())
        facts.note += u' ' + shapedRunNote(*own.run);
    question.keepsOwnTime = own.isOpened && own.seconds && !own.illustration && !isOnlyASample(own);
    if (const StoredBaseline* stored = own.storedBaseline; stored && stored->seconds
        && setup.baseline && haveSameSettings(stored->scenario, setup.baseline->scenario)) {
        facts.other = {stored->seconds};
        question.baselineTime = BaselineTime::Stored;
    }
    question.hasPrice = !facts.verdict || facts.verdict->isReproduced;
    if (own.isMeasured || (facts.verdict && !facts.verdict->isReproduced))
        return question;
    question.ownInput = simulationInput(facts.scenario);
    if (setup.baseline)
        question.baselineInput = simulationInput(setup.baseline->scenario);
    return question;
}

void keepTimesOfRuns(
    AnswerQuestion& question, const ComparedRun& own, const ComparedRun& baseline) {
    question.keepsOwnTime = !isOnlyASample(recordedResult(own, own.phase()));
    question.baselineTime = isOnlyASample(recordedResult(baseline, baseline.phase()))
        ? BaselineTime::Simulated
        : BaselineTime::OfRun;
    question.facts.isBaselineReproduced = isRunReproduced(baseline);
    if (!isRunReproduced(own) || !isRunReproduced(baseline))
        question.ownInput = question.baselineInput = std::nullopt;
}

AnswerQuestion questionOfFault(const PhaseResult& own, const std::optional<PhaseResult>& before) {
    AnswerQuestion question{
        .facts = {.scenario = own.phase.scenario, .own = {own.seconds}}, .hasPrice = false};
    if (before) {
        question.facts.baseline = Baseline{.request = ScenarioRequest(before->phase.scenario),
            .scenario = before->phase.scenario,
            .name = phaseBaselineName(before->phase, own.phase)};
        question.facts.other = {before->seconds};
    }
    return question;
}

SetupAnswer answerOfQuestion(const AnswerQuestion& question, const SimulatedAnswer& found) {
    AnswerFacts facts = question.facts;
    const auto take = [](SetupResult& shown, const SetupResult& simulated) {
        if (simulated.isPending || (simulated.value && !(simulated.isApproximate && shown.value)))
            shown = simulated;
    };
    if (!question.keepsOwnTime)
        take(facts.own, found.own);
    constexpr double tolerance = 1e-3;
    if (question.baselineTime == BaselineTime::Simulated)
        take(facts.other, found.other);
    else if (question.baselineTime == BaselineTime::Stored && found.other.value
        && !found.other.isApproximate)
        facts.isBaselineReproduced
            = std::abs(facts.other.value.value_or(0) / *found.other.value - 1) <= tolerance;
    if (!facts.verdict)
        facts.verdict = found.verdict;
    facts.ownStep = found.ownStep;
    facts.otherStep = found.otherStep;
    facts.hint = found.hint;
    return makeAnswer(facts);
}

} // namespace ringside
