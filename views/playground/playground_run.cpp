// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/playground/playground_run.h"

#include "engine/answer/simulated_result.h"
#include "engine/data/dataset.h"
#include "engine/export/export_table.h"
#include "engine/prediction/calculation.h"
#include "engine/prediction/estimator.h"
#include "engine/prediction/variant_estimates.h"
#include "engine/results/epoch_evaluation.h"
#include "engine/results/run_metrics.h"
#include "engine/results/simulation_cost.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/workload.h"
#include "engine/setup/result_names.h"
#include "engine/simulated/simulate.h"
#include "engine/words/number_text.h"
#include "engine/words/verdict_words.h"
#include "views/playground/playground_phrases.h"
#include "views/playground/playground_scenario.h"
#include "views/portable/page/node_times.h"
#include "views/portable/page/page_data.h"
#include "views/portable/page/page_result.h"

#include <QDir>
#include <QStringList>
#include <QTemporaryDir>

#include <algorithm>
#include <cmath>
#include <optional>

namespace ringside {

namespace {

using Json = nlohmann::json;

void requireTrainableLength(const Scenario& scenario, std::int64_t samples) {
    constexpr double maxTrainedMessages = 3e6;
    const Step wanted = totalSteps(scenario, samples);
    if (const auto limit = Step(maxTrainedMessages / messagesPerStep(scenario)); wanted > limit)
        throw ScenarioError("",
            PlaygroundText::tr("This run has %1 steps, but the playground can record only %2. "
                               "Use fewer epochs or workers, or the desktop program.")
                .arg(countText(wanted), countText(limit))
                .toStdString());
}

/// The first picture waits until a quick run has been recorded, so that run has few steps.
Scenario withLengthFor(RunEffort effort, Scenario scenario, std::int64_t samples) {
    constexpr Step maxQuickSteps = 8;
    if (effort != RunEffort::Train)
        scenario = withAffordableLength(scenario, samples, effort == RunEffort::Quick);
    if (effort == RunEffort::Quick && totalSteps(scenario, samples) > maxQuickSteps
        && scenario.faults.empty() && scenario.changes.empty())
        scenario.training.steps = maxQuickSteps;
    return scenario;
}

PageRequest animatedSteps(const Scenario& scenario, const PlaygroundRunOptions& options) {
    constexpr double messageBudget = 6000;
    constexpr Step consecutive = 24; // enough to see a pattern of skipped gradients
    const double affordable = messageBudget / messagesPerStep(scenario);
    const Step count = options.effort == RunEffort::Quick ? (affordable < 30 ? 1 : 2)
                                                          : Step(std::clamp(affordable, 2.0, 60.0));
    PageRequest request;
    request.mostRounds = std::size_t(count);
    request.maxOperations = 1e9; // about 120 steps of the first example
    if (count <= consecutive || options.firstStepsOnly)
        request.rounds = {0, count - 1};
    for (Step step = 1; step < consecutive; step += 3) // a bookmark keeps its neighbours
        request.moments.push_back({.round = step});
    return request;
}

Effort estimateEffort(RunEffort effort) {
    return effort == RunEffort::Quick ? Effort::Formula : Effort::Standard;
}

/// Empty while the estimate waits for its simulation.
QString calculationLine(const ModelInput& input, const EpochEstimate& estimate, RunEffort effort) {
    if (effort == RunEffort::Quick && estimate.source == EstimateSource::Approximation)
        return {};
    const Calculation calculation = calculationOf(input, estimate, engineLanguage());
    const QString remark = calculationRemark(calculation, estimate);
    return QString::fromStdString(calculation.text())
        + (remark.isEmpty() ? QString() : QStringLiteral(". ") + remark);
}

/// What the reader must know besides the cause.
QString runNotes(const RunResult& result, const SetupAnswer& answer) {
    const Scenario& scenario = result.scenario;
    QStringList sentences;
    if (result.end.outcome != Outcome::Finished)
        sentences << PlaygroundText::tr("The run ended early: %1.")
                         .arg(QString::fromStdString(reasonOf(result)).remove(u'.'));
    if (PhaseList(scenario, result.changes).size() > 1)
        sentences << PlaygroundText::tr(
            "This is the mean over the whole run, with its faults and changes.");
    const RunMetrics metrics = runMetrics(result);
    if (const double work
        = double(metrics.gradients) / double(metrics.steps * scenario.cluster.workers);
        result.eager && !hasSampleEpochs(scenario) && work < 0.95)
        sentences << PlaygroundText::tr("An epoch processes only %1 of the samples.")
                         .arg(shareText(work));
    if (!result.evaluations.empty() && !isRegression(scenario))
        sentences << PlaygroundText::tr("Test accuracy: %1.")
                         .arg(shareText(result.evaluations.back().testAccuracy));
    return (sentences << answer.details).join(u' ').trimmed();
}

/// With the request that loads its setup.
/// A quick run's time is provisional. The final one is that of the desktop's headline.
Json timeJson(const RunResult& result, const Scenario& whole, RunEffort effort) {
    const Scenario& scenario = result.scenario;
    const RunMetrics metrics = runMetrics(result);
    double seconds = isTimedPerStep(scenario) ? metrics.stepSeconds : metrics.wholeEpochSeconds;
    // The mean step of less than an epoch includes the start-up, so the prediction replaces it.
    const bool isSample = effort == RunEffort::Train && result.epochs.empty()
        && result.end.outcome == Outcome::Finished && result.changes.empty();
    if (const std::optional<ModelInput> input = simulationInput(whole);
        input && (effort == RunEffort::Full || isSample))
        if (const SetupResult time = timeOfEstimate(whole, directAnswerEstimator()(*input));
            !time.isApproximate)
            seconds = time.value.value_or(seconds);
    return {{"seconds", seconds},
        {"shares",
            medianWorkerShares(result.accounts, scenario.cluster.workers, result.end.cluster)}};
}

/// For the panel and the chart. `facts` are empty unless the baseline has been simulated.
SetupAnswer answerOfRun(const RunResult& result, double seconds, AnswerFacts facts) {
    facts.scenario = result.scenario;
    facts.own = {seconds};
    facts.verdict = result.verdict;
    SetupAnswer answer = makeAnswer(facts);
    if (result.verdict && PhaseList(result.scenario, result.changes).size() > 1)
        takeVerdict(answer, *result.verdict);
    return answer;
}

/// @param wanted the steps of the whole run, if only a part was simulated
QString runExtent(const RunResult& result, std::optional<Step> wanted, RunEffort effort) {
    if (effort == RunEffort::Train)
        return PlaygroundText::tr("Trained with real gradients; the times are simulated.");
    const QString steps = countText(runMetrics(result).steps);
    QString extent = PlaygroundText::tr("Times of all %1 steps.").arg(steps);
    if (wanted && hasSampleEpochs(result.scenario)) // their number of steps is not known in advance
        extent = PlaygroundText::tr("Times of the first %1 steps.").arg(steps);
    else if (wanted)
        extent = PlaygroundText::tr("Times of the first %1 of %2 steps.")
                     .arg(steps, countText(*wanted));
    return extent + u' '
        + (!supports(result.scenario, Capability::Training)
                ? PlaygroundText::tr("A timing study is not trained.")
                : PlaygroundText::tr("Press Train to see the accuracy."));
}

std::string csvLine(const RunResult& result, std::initializer_list<double> numbers) {
    std::string line = std::string(wordOf(result.scenario.architecture.kind)) + ",simulated,"
        + std::to_string(result.scenario.cluster.workers);
    for (const double number : numbers)
        line += ',' + decimal(number);
    return line;
}

Json epochLines(const RunResult& result, const EpochEstimate& model) {
    const double none = std::nan("");
    const double predicted
        = model.source == EstimateSource::Formula ? model.epoch.epochSeconds : none;
    Json lines{"architecture,kind,workers,epoch,epoch_s,model_epoch_s,test_loss,test_accuracy"};
    if (memoryExcess(result.scenario))
        return lines;
    for (const EpochRow& epoch : result.epochs) {
        const EvaluationRow* test = evaluationOfEpoch(
            epoch.epoch + 1, result.scenario, result.epochs, result.evaluations);
        lines.push_back(csvLine(result,
            {double(epoch.epoch + 1), (epoch.end - epoch.begin).seconds(), predicted,
                test ? test->testLoss : none, test ? test->testAccuracy : none}));
    }
    if (result.epochs.empty()) // extrapolated from the steps
        lines.push_back(
            csvLine(result, {none, runMetrics(result).epochSeconds, predicted, none, none}));
    return lines;
}

Json nodeLines(const RunResult& result) {
    Json lines{
        "architecture,kind,workers,node,compute_s,exposed_communication_s,wait_s,bytes_sent"};
    for (const NodeAccount& node : result.accounts)
        lines.push_back(csvLine(result,
            {double(node.node), node.compute.seconds(), node.exposedCommunication.seconds(),
                node.wait.seconds(), node.bytesSent.value}));
    return lines;
}

} // namespace

std::string playgroundRun(const Scenario& scenario, const PlaygroundRunOptions& options) {
    requirePlayable(scenario);
    const std::int64_t samples = trainingSamples(scenario);
    const QTemporaryDir folder(QDir::temp().filePath(QStringLiteral("ringside-playground-XXXXXX")));
    SimulateOptions simulation;
    simulation.train = options.effort == RunEffort::Train;
    simulation.causes = simulation.train; // only the result has them
    simulation.verdict = stepEstimator();
    simulation.samples = samples;
    simulation.version = QCoreApplication::applicationVersion().toStdString();
    simulation.recordPath = folder.filePath(QStringLiteral("run.ringside")).toStdString();
    if (options.progress && simulation.train)
        simulation.progress = [&, told = Step(0)](Step done, const RunRow& run, Time) mutable {
            if (const Step percent = 100 * done / std::max<Step>(1, run.steps); percent > told)
                options.progress(std::min(1.0, double(told = percent) / 100));
        };
    if (simulation.train)
        requireTrainableLength(scenario, samples);
    const Scenario shortened = withLengthFor(options.effort, scenario, samples);
    const auto wanted
        = shortened == scenario ? std::nullopt : std::optional(totalSteps(scenario, samples));
    if (options.onlyTime) {
        const RunResult result = simulate(shortened, {.causes = false, .samples = samples});
        return jsonText(Json{{"time", timeJson(result, scenario, options.effort)}});
    }
    const RunResult result = simulate(shortened, simulation);
    SceneContext context{.picture = Picture::Automatic};
    if (options.setup && options.setup->baseline)
        context.baseline = options.setup->baseline->scenario;
    PageRun run = readPageRun(simulation.recordPath, [] { return true; }, false, context);
    if (run.empty())
        throw Error(PlaygroundText::tr("The run ended before its first step: %1")
                .arg(QString::fromStdString(reasonOf(result)))
                .toStdString());
    const ModelInput input = modelInput(scenario, samples, 0);
    const EpochEstimate model = estimateEpoch(input, {estimateEffort(options.effort)});
    const Json time = timeJson(result, scenario, options.effort);
    const AnswerFacts facts = options.setup && options.setup->baseline && simulationInput(scenario)
        ? simulatedFacts(*options.setup, false)
        : AnswerFacts();
    const SetupAnswer shown = answerOfRun(result, time.at("seconds"), facts);
    const QStringList summary{shown.own.fits ? shown.cause : QString(), runNotes(result, shown)},
        why{calculationLine(input, model, options.effort), shown.calculation, facts.hint.condition};
    Json answer{{"hue", playgroundHue(scenario.architecture.kind)}, {"complete", !wanted},
        {"summary", summary.join(u' ').simplified().toStdString()},
        {"calculation", why.join(u'\n').trimmed().toStdString()},
        {"extent", runExtent(result, wanted, options.effort).toStdString()},
        {"settings", mainSettings(scenario).join(QStringLiteral(", ")).toStdString()},
        {"time", time}, {"epochs", epochLines(result, model)}, {"nodes", nodeLines(result)}};
    if (facts.hint.offer)
        answer["offer"] = offerJson(*facts.hint.offer);
    if (simulation.train)
        answer["result"] = resultToJson(result);
    run.result = pageResult(run, shown);
    run.annotator.setContext(scenario, run.result->contextFrom(context));
    const PageData page
        = pageData(run, animatedSteps(scenario, options), 1, [](double) { return true; });
    return "{\"page\":" + page.json + ',' + jsonText(answer).substr(1);
}

} // namespace ringside
