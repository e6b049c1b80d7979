// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/playground/playground_price.h"

#include "engine/scenario/sample_count.h"
#include "views/playground/playground_phrases.h"
#include "views/playground/playground_scenario.h"
#include "views/playground/plot_scale.h"
#include "views/portable/charts/price.h"
#include "views/portable/scenario/result_names.h"

#include <QLocale>

namespace ringside {

namespace {

using Json = nlohmann::json;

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

/// The mean over the seeds, by epoch.
std::map<double, double> meanQualities(const SeededRuns& runs) {
    std::map<double, double> means, counts;
    for (const auto& [seed, rows] : runs.bySeed) {
        std::map<double, double> own; // the first evaluation after an epoch is that at its end
        for (const EvaluationRow& row : rows)
            if (row.epoch > 0)
                own.emplace(row.epoch, runs.qualityOf(row));
        for (const auto& [epoch, quality] : own) {
            double& mean = means[epoch];
            mean += (quality - mean) / ++counts[epoch];
        }
    }
    return means;
}

Json priceChartJson(const PricePair<SeededRuns>& runs, std::size_t seeds) {
    const std::array means{meanQualities(runs[0]), meanQualities(runs[1])};
    if (means[0].empty() || means[1].empty())
        return nullptr;
    double low = INFINITY, high = 0, last = 0;
    for (const auto& side : means)
        for (const auto& [epoch, quality] : side) {
            low = std::min(low, quality);
            high = std::max(high, quality);
            last = std::max(last, epoch);
        }
    const bool isLoss = isRegression(runs[1].scenario);
    const PlotScale x(niceAxis(0, last, 5), 1), y(niceAxis(isLoss ? 0 : low - 1, high, 4), 1);
    const ResultNames names = nameResults(
        std::vector{runs[0].scenario, runs[1].scenario}, {.style = NameStyle::Brief, .current = 1});
    Json series;
    for (const std::size_t side : {1U, 0U}) {
        Json points;
        for (const auto& [epoch, quality] : means[side])
            points.push_back({x.position(epoch), y.position(quality), true, epoch, quality});
        series.push_back({{"name", names.names[qsizetype(side)].toStdString()},
            {"hue", playgroundHue(runs[side].scenario.architecture.kind)}, {"dashed", side == 0},
            {"points", points}});
    }
    const auto number = [](double value) { return QLocale().toString(value, 'g', 4); };
    return {{"title",
                (isLoss ? PlaygroundText::tr("Test loss by epoch")
                        : PlaygroundText::tr("Test accuracy (%) by epoch"))
                    .toStdString()},
        {"source", PlaygroundText::tr("mean, %1 of 5 seeds").arg(seeds).toStdString()},
        {"settings", names.caption.join(QStringLiteral(", ")).toStdString()},
        {"xTicks", x.ticks(number)}, {"yTicks", y.ticks(number)}, {"series", series}};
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
                row.epoch = values.at(0);
                row.testLoss = values.at(1);
                row.testAccuracy = values.at(2);
            }
    }
    return {{"text", qualityPriceText(plan.runs, seeds).toStdString()}, {"missing", missing},
        {"isLong", std::ranges::any_of(plan.runs, isLongTraining)},
        {"chart", priceChartJson(plan.runs, seeds)}};
}

nlohmann::json evaluationsJson(const Scenario& scenario) {
    requirePlayable(scenario);
    const auto finite = [](double value) { return std::isfinite(value) ? value : 0; };
    Json rows = Json::array();
    for (const EvaluationRow& row : trainedEvaluations(scenario))
        rows.push_back({row.epoch, finite(row.testLoss), finite(row.testAccuracy)});
    return rows;
}

} // namespace ringside
