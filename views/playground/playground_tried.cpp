// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/playground/playground_tried.h"

#include "views/playground/playground_phrases.h"
#include "views/playground/playground_scenario.h"
#include "views/portable/charts/baseline.h"
#include "views/portable/charts/result_headline.h"
#include "views/portable/scenario/result_names.h"
#include "views/portable/words/catalog_words.h"

#include <algorithm>
#include <array>

namespace ringside {

namespace {

bool isFinalRow(const nlohmann::json& row) {
    return row.value("isFinal", false);
}

/// A provisional time is marked, and not compared.
QString headlineOfRows(const nlohmann::json& request) {
    const nlohmann::json &shown = request.at("shown"),
                         other = request.value("baseline", nlohmann::json::object());
    const Scenario scenario = scenarioFromLink(shown.at("scenario"));
    const TimedResult result{scenario, shown.at("time").at("seconds")};
    if (!isFinalRow(shown))
        return PlaygroundText::tr("%1 (provisional)").arg(resultTimeText(result));
    if (!isFinalRow(other))
        return resultTimeText(result);
    const Scenario baseline = scenarioFromLink(other.at("scenario"));
    const TimedResult before{baseline, other.at("time").at("seconds")};
    if (!request.value("compared", false))
        return resultHeadline(result, before, baselineName(baseline, scenario));
    // A and B can differ in any number of settings, so all of them are named.
    const QStringList parts = nameResults(
        std::vector{baseline, scenario}, {.style = NameStyle::Brief, .namesAbsences = true})
                                  .differences.front();
    const QString letter = QStringLiteral("A");
    return resultHeadline(result, before,
        parts.isEmpty()
            ? letter
            : letter + QStringLiteral(": ") + capital(parts.join(QStringLiteral(", "))));
}

} // namespace

nlohmann::json triedJson(const nlohmann::json& request) {
    using Json = nlohmann::json;
    const Json& rows = request.at("rows");
    std::vector<Scenario> scenarios;
    scenarios.reserve(rows.size());
    for (const Json& row : rows)
        scenarios.push_back(scenarioFromLink(row.at("scenario")));
    const auto hasTime = [&](std::size_t index) { return isFinalRow(rows.at(index)); };
    const auto resultOf = [&](std::size_t index) {
        return TimedResult{scenarios.at(index), rows.at(index).at("time").at("seconds")};
    };
    std::array<double, 2> longest{}; // epochs and steps each have their own scale
    const auto scaleOf
        = [&](std::size_t index) -> double& { return longest[isTimedPerStep(scenarios[index])]; };
    for (std::size_t index = 0; index < rows.size(); ++index)
        if (hasTime(index))
            scaleOf(index) = std::max(scaleOf(index), resultOf(index).seconds);

    const ResultNames names = nameResults(scenarios, {.style = NameStyle::Brief});
    Json answer{{"caption", names.caption.join(QStringLiteral(", ")).toStdString()}};
    for (std::size_t index = 0; index < rows.size(); ++index) {
        Json row{{"name", names.names.value(static_cast<qsizetype>(index)).toStdString()},
            {"time", PlaygroundText::tr("Simulating …").toStdString()}, {"bar", Json::array()}};
        if (hasTime(index)) {
            row["time"] = resultTimeText(resultOf(index)).toStdString();
            for (const double share : rows[index]["time"].at("shares"))
                row["bar"].push_back(share * resultOf(index).seconds / scaleOf(index));
        }
        answer["rows"].push_back(std::move(row));
    }
    answer["headline"] = headlineOfRows(request).toStdString();
    return answer;
}

} // namespace ringside
