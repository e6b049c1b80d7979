// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/answer_lines.h"

#include "engine/advice/layout_text.h"
#include "engine/answer/price_training.h"
#include "engine/answer/run_answer.h"
#include "engine/base/shown_text.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/workload.h"
#include "engine/setup/layout_table.h"
#include "engine/words/verdict_words.h"

#include <QLocale>

#include <nlohmann/json.hpp>

namespace ringside {

namespace {

/// Names from a run file, such as that of its Python code, must not control the terminal.
std::string labelledLine(const char* label, const QString& text) {
    return text.isEmpty() ? "" : label + shownText(text.toStdString()) + '\n';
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

SetupAnswer englishAnswer(const ComparedRun& run, const ComparedRun* first) {
    QLocale::setDefault(QLocale(QLocale::English));
    return runAnswer(run, first);
}

QString notesOf(SetupAnswer answer) {
    answer.cause.clear();
    return answer.explanation();
}

/// Empty unless the run has several phases, and a complete step.
QString meanOverPhases(const ComparedRun& run) {
    const Scenario& scenario = run.result.scenario;
    const RunMetrics metrics = runMetrics(run.result);
    const double seconds
        = isTimedPerStep(scenario) ? metrics.stepSeconds : metrics.wholeEpochSeconds;
    return run.phase() && seconds > 0
        ? comparedText(scenario, seconds) + QStringLiteral(" (mean over the run)")
        : QString();
}

} // namespace

std::string answerLines(const ComparedRun& run, const ComparedRun* first) {
    const SetupAnswer answer = englishAnswer(run, first);
    QString headline = standaloneHeadline(answer), phase;
    if (const QString mean = first || !answer.own.fits ? QString() : meanOverPhases(run);
        headline.isEmpty())
        headline = mean;
    else if (!mean.isEmpty())
        phase = QStringLiteral("the result is for the time %1; %2")
                    .arg(QString::fromStdString(phaseSpanText(*run.phase())), mean);
    return labelledLine("memory: ", first ? QString() : gpuMemoryText(answer.own.scenario))
        + labelledLine("result: ", headline) + labelledLine("verdict: ", answer.cause)
        + labelledLine("note: ", notesOf(answer)) + labelledLine("phase: ", phase);
}

std::string priceLines(const ComparedRun& run, const std::function<bool()>& keepGoing) {
    const SetupAnswer answer = englishAnswer(run, nullptr);
    const PriceLine price = trainedPrice(answer, keepGoing);
    const LearningPicture* picture = price.learning ? price.learning->picture.get() : nullptr;
    const QString none = answer.baseline
        ? QStringLiteral("None: both make the same updates, with about the same memory.")
        : QStringLiteral("Unknown, because the run has no baseline.");
    return labelledLine("price: ", price.text.isEmpty() ? none : price.text)
        + labelledLine("cause: ", picture ? picture->cause : QString())
        + labelledLine("method: ", price.explanation);
}

nlohmann::ordered_json answerJson(const ComparedRun& run, const ComparedRun* first) {
    using Json = nlohmann::ordered_json;
    const SetupAnswer answer = englishAnswer(run, first);
    return {{"headline", standaloneHeadline(answer).toStdString()},
        {"cause", answer.cause.toStdString()}, {"note", notesOf(answer).toStdString()},
        {"baseline", answer.baseline ? Json(answer.baseline->name.toStdString()) : Json()},
        {"factor", answer.factor ? Json(*answer.factor) : Json()}};
}

} // namespace ringside
