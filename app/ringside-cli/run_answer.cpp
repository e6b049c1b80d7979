// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/run_answer.h"

#include "engine/advice/layout_text.h"
#include "engine/answer/simulated_result.h"
#include "engine/compare/scenario_differences.h"
#include "engine/results/run_metrics.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/workload.h"
#include "engine/setup/layout_table.h"
#include "engine/trace/phases.h"
#include "engine/words/verdict_words.h"

#include <QLocale>
#include <QRegularExpression>

#include <cmath>

namespace ringside {

namespace {

/// Resolves "2 rack(s)". Qt's English translation would need an application object, which changes
/// the C locale, and lrelease, which a build without the GUI does not require.
std::string labelledLine(const char* label, QString text) {
    text.replace(QRegularExpression(QStringLiteral(R"((?<![\d.,])(1 [A-Za-z -]+)\(e?s\))")),
        QStringLiteral("\\1"));
    text.replace(
        QRegularExpression(QStringLiteral(R"((?<=[A-Za-z])\((e?s)\))")), QStringLiteral("\\1"));
    return text.isEmpty() ? "" : label + text.toStdString() + '\n';
}

/// Empty if the headline is "Out of memory".
QString gpuMemoryText(const Scenario& scenario) {
    if (!supports(scenario, Capability::GpuCosts) || memoryExcess(scenario))
        return {};
    const QString needed = QString::fromStdString(
        memoryRangeText(peakMemory(TransformerCosts(scenario)), engineLanguage()));
    const double capacity = scenario.cluster.gpu.value_or(GpuSettings()).memoryBytes.value_or(0);
    return capacity > 0 ? QStringLiteral("%1 of %2 per GPU").arg(needed, gibibyteText(capacity))
                        : QStringLiteral("%1 per GPU").arg(needed);
}

/// The same choice in the GUI. Where the GUI would adjust other settings than the command line has,
/// the baseline is derived from the scenario that ran.
ComparedSetup setupOfChoice(const Scenario& before, const Scenario& ran) {
    const ArchitectureKind kind = ran.architecture.kind, earlier = before.architecture.kind;
    if (earlier != kind) {
        const ScenarioRequest start(before);
        ComparedSetup setup = afterChoice(ComparedSetup(start), start.withArchitecture(kind));
        if (haveSameSettings(setup.scenario, ran))
            return setup;
    }
    const ScenarioRequest exact = ScenarioRequest::exactly(ran);
    return afterChoice(
        ComparedSetup(exact.under(earlier != kind ? earlier : ArchitectureKind::Ring)), exact);
}

/// Explains why the same choice has another result in the GUI.
std::string guiAdjustmentNotes(const Scenario& before, const Scenario& ran) {
    const Adaptation gui
        = ScenarioRequest(before).withArchitecture(ran.architecture.kind).adapted();
    const PathSet differing = changedPaths(ran, gui.scenario);
    std::string text;
    for (const char* path :
        {"architecture.piece_bytes", "training.recompute", "architecture.data_parallel"})
        if (gui.errors.empty() && differing.contains(path))
            text += "note: by default, the GUI also adjusts "
                + settingChangeText(path, ran, gui.scenario) + ".\n";
    return text;
}

AnswerFacts factsOfRun(const RunResult& result) {
    AnswerFacts facts{.scenario = result.scenario, .verdict = result.verdict};
    const RunMetrics metrics = runMetrics(result);
    const double seconds
        = isTimedPerStep(result.scenario) ? metrics.stepSeconds : metrics.wholeEpochSeconds;
    if (seconds > 0)
        facts.own.value = seconds;
    if (supports(result.scenario, Capability::Reconfiguration))
        facts.note = ComparedSetup(ScenarioRequest::exactly(result.scenario)).note;
    return facts;
}

bool isSameTime(double first, double second) {
    constexpr double maxDeviation = 0.02;
    return std::abs(first - second) <= maxDeviation * second;
}

/// The baseline is simulated, so it is fair only to a run that the same simulation reproduces.
std::optional<AnswerFacts> factsWithBaseline(const RunResult& result, const Scenario& before) {
    const AnswerFacts run = factsOfRun(result);
    if (!run.own.value || !result.ended || result.end.outcome != Outcome::Finished
        || result.run.hasShapedLinks() || !simulationInput(result.scenario))
        return std::nullopt;
    const ComparedSetup setup = setupOfChoice(before, result.scenario);
    if (!haveSameSettings(setup.scenario, result.scenario))
        return std::nullopt;
    AnswerFacts facts = simulatedFacts(setup, false);
    if (facts.own.isApproximate)
        facts.own = run.own;
    if (!isSameTime(facts.own.value.value_or(0), *run.own.value))
        return std::nullopt;
    facts.verdict = result.verdict; // only the run knows what was learned
    return facts;
}

} // namespace

std::string answerLines(const RunResult& result, const std::optional<Scenario>& beforeChoice) {
    QLocale::setDefault(QLocale(QLocale::English));
    const bool hasPhases = PhaseList(result.scenario, result.changes).size() > 1
        || (result.verdict && result.verdict->since);
    const std::optional<AnswerFacts> compared
        = beforeChoice && !hasPhases ? factsWithBaseline(result, *beforeChoice) : std::nullopt;
    const AnswerFacts facts = compared ? *compared : factsOfRun(result);
    const SetupAnswer answer = makeAnswer(facts);
    QString headline = answer.headline(), cause = answer.explanation();
    if (answer.baseline && !answer.factor) // the GUI names it in a list
        headline += QStringLiteral(" (%1)").arg(answer.baselineTag());
    if (answer.own.fits && hasPhases && answer.own.value)
        headline += QStringLiteral(" (mean over the run)");
    // A verdict about another period than the headline's keeps its own times, and names the period.
    if (!compared && answer.own.fits && result.verdict
        && (hasPhases || !answer.own.value
            || !isSameTime(result.verdict->totalSeconds, facts.own.value.value_or(0))))
        cause = verdictWords(*result.verdict);
    std::string text = labelledLine("memory: ", gpuMemoryText(result.scenario))
        + labelledLine("result: ", headline) + labelledLine("verdict: ", cause);
    if (beforeChoice)
        text += compared ? guiAdjustmentNotes(*beforeChoice, result.scenario)
                         : "note: this run has no simulated baseline; record a second run and use "
                           "`ringside-cli compare`.\n";
    return text;
}

} // namespace ringside
