// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/playground/playground_price.h"

#include "engine/answer/price.h"
#include "engine/scenario/sample_count.h"
#include "engine/setup/result_names.h"
#include "engine/words/number_text.h"
#include "views/playground/playground_phrases.h"
#include "views/playground/playground_scenario.h"
#include "views/playground/plot_scale.h"

#include <QLocale>

namespace ringside {

namespace {

using Json = nlohmann::json;

/// JavaScript's numbers cannot hold the picoseconds of a long run.
constexpr std::int64_t picosecondsPerMicrosecond = 1'000'000;

/// Five seeds would then take a browser about a minute or more.
bool isLongTraining(const SeededRuns& runs) {
    constexpr double maxProducts = 5e9, maxMessages = 1e6;
    const Scenario& scenario = runs.scenario;
    const auto steps = double(totalSteps(scenario, assumedSampleCount(scenario)));
    return steps * messagesPerStep(scenario) > maxMessages
        || steps * double(globalBatch(scenario) * parameterCount(scenario.model.layers))
        > maxProducts;
}

std::string seedLink(Scenario scenario, std::size_t index) {
    scenario.seed += index;
    scenario.notes.clear();
    return scenarioLink(scenario);
}

Json priceChartJson(const PricePair<SeededRuns>& runs, std::size_t seeds) {
    const std::array means{runs[0].meanCurve(), runs[1].meanCurve()};
    if (means[0].empty() || means[1].empty())
        return nullptr;
    double low = INFINITY, high = 0, last = 0;
    for (const auto& side : means)
        for (const MeanEvaluation& mean : side) {
            low = std::min(low, mean.quality);
            high = std::max(high, mean.quality);
            last = std::max(last, mean.seconds);
        }
    const bool isLoss = isRegression(runs[1].scenario);
    const PlotScale x(niceAxis(0, last, 5), 1), y(niceAxis(isLoss ? 0 : low - 1, high, 4), 1);
    const ResultNames names = nameResults(
        std::vector{runs[0].scenario, runs[1].scenario}, {.style = NameStyle::Brief, .current = 1});
    const ResultNames described = nameResults(
        std::vector<ShownResult>{{.label = names.names[0], .scenarios = {runs[0].scenario}},
            {.label = names.names[1], .scenarios = {runs[1].scenario}}},
        {.ignored = {"seed"}, .showsLearning = true});
    Json series;
    for (const std::size_t side : {1U, 0U}) {
        Json points;
        for (const MeanEvaluation& mean : means[side])
            points.push_back({x.position(mean.seconds), y.position(mean.quality), true,
                mean.seconds, mean.quality});
        series.push_back({{"name", names.names[qsizetype(side)].toStdString()},
            {"hue", playgroundHue(runs[side].scenario.architecture.kind)}, {"dashed", side == 0},
            {"points", points}});
    }
    Json marks = Json::array(), limit;
    if (const auto learning = pricedLearning(runs, true); learning && learning->time) {
        const TimeToQuality& time = *learning->time;
        limit = {y.position(time.target), qualityText(runs[1].scenario, time.target).toStdString()};
        for (const double seconds : time.seconds)
            marks.push_back({x.position(seconds), limit[0], durationText(seconds).toStdString()});
    }
    const auto number = [](double value) { return QLocale().toString(value, 'g', 4); };
    return {{"title",
                (isLoss ? PlaygroundText::tr("Test loss by time (s)")
                        : PlaygroundText::tr("Test accuracy (%) by time (s)"))
                    .toStdString()},
        {"source", PlaygroundText::tr("mean, %1 of 5 seeds").arg(seeds).toStdString()},
        {"settings", described.caption.join(QStringLiteral(", ")).toStdString()},
        {"xTicks", x.ticks(number)}, {"yTicks", y.ticks(number)}, {"series", series},
        {"limit", limit}, {"crossings", marks}};
}

} // namespace

nlohmann::json priceJson(const nlohmann::json& request) {
    PricePlan plan = planPrice(
        scenarioFromLink(request.at("baseline")), scenarioFromLink(request.at("scenario")));
    Json missing = Json::array();
    if (plan.hasSameUpdates || !plan.canTrain)
        return {{"text", plan.text.toStdString()}, {"missing", missing}};
    const Json& known = request.at("known");
    std::size_t seeds = 0;
    for (; seeds < priceSeeds; ++seeds) {
        for (const SeededRuns& runs : plan.runs)
            if (const std::string link = seedLink(runs.scenario, seeds); !known.contains(link))
                missing.push_back(link);
        if (!missing.empty())
            break;
        for (SeededRuns& runs : plan.runs)
            for (const Json& values : known.at(seedLink(runs.scenario, seeds))) {
                EvaluationRow& row = runs.bySeed[runs.scenario.seed + seeds].emplace_back();
                row.at = Time{values.at(0).get<std::int64_t>() * picosecondsPerMicrosecond};
                row.testLoss = values.at(1);
                row.testAccuracy = values.at(2);
            }
    }
    const PriceLine line = learningPrice(plan.runs, plan.hasTimes, seeds);
    return {{"text", line.text.toStdString()}, {"explanation", line.explanation.toStdString()},
        {"missing", missing}, {"isLong", std::ranges::any_of(plan.runs, isLongTraining)},
        {"chart", priceChartJson(plan.runs, seeds)}};
}

nlohmann::json evaluationsJson(const Scenario& scenario) {
    requirePlayable(scenario);
    const auto finite = [](double value) { return std::isfinite(value) ? value : 0; };
    Json rows = Json::array();
    for (const EvaluationRow& row : trainedEvaluations(scenario))
        rows.push_back({row.at.ps / picosecondsPerMicrosecond, finite(row.testLoss),
            finite(row.testAccuracy)});
    return rows;
}

} // namespace ringside
