// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/playground/playground_tried.h"

#include "engine/answer/setup_answer.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/setup/result_names.h"
#include "engine/words/catalog_words.h"
#include "views/playground/playground_phrases.h"
#include "views/playground/playground_scenario.h"

#include <algorithm>

namespace ringside {

namespace {

bool isFinalRow(const nlohmann::json& row) {
    return row.value("isFinal", false);
}

/// A and B can differ in any number of settings, so all of them are named.
Baseline sideA(const Scenario& first, const Scenario& second) {
    const QStringList parts = nameResults(
        std::vector{first, second}, {.style = NameStyle::Brief, .namesAbsences = true})
                                  .differences.front();
    const QString letter = QStringLiteral("A");
    return {ScenarioRequest(first), first,
        parts.isEmpty()
            ? letter
            : letter + QStringLiteral(": ") + capital(parts.join(QStringLiteral(", ")))};
}

/// A provisional time is marked, and not compared.
SetupAnswer answerOfRows(const nlohmann::json& request) {
    const nlohmann::json &shown = request.at("shown"),
                         other = request.value("baseline", nlohmann::json::object());
    const ComparedSetup setup = setupOfRequest(shown);
    AnswerFacts facts{setup.scenario, setup.baseline, setup.note};
    if (request.value("compared", false))
        facts = {.scenario = setup.scenario,
            .baseline = sideA(scenarioFromLink(other.at("scenario")), setup.scenario),
            .name = QStringLiteral("B")};
    facts.own = {shown.at("time").at("seconds").get<double>()};
    if (isFinalRow(shown) && isFinalRow(other))
        facts.other = {other.at("time").at("seconds").get<double>()};
    else
        facts.other.isPending = other.contains("scenario");
    SetupAnswer answer = makeAnswer(facts);
    if (!isFinalRow(shown) && answer.own.fits)
        answer.lead = PlaygroundText::tr("%1 (provisional)").arg(answer.lead);
    return answer;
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
    const auto secondsOf
        = [&](std::size_t index) -> double { return rows.at(index).at("time").at("seconds"); };
    const auto lengthOf = [&](std::size_t index) {
        return memoryExcess(scenarios[index]) ? 0
                                              : comparedValue(scenarios[index], secondsOf(index));
    };
    const SetupAnswer shown = answerOfRows(request);
    NamingOptions naming{.style = NameStyle::Brief};
    double longest = 0;
    for (std::size_t index = 0; index < rows.size(); ++index) {
        if (hasTime(index))
            longest = std::max(longest, lengthOf(index));
        if (haveSameSettings(scenarios[index], shown.own.scenario))
            naming.current = index;
    }
    const ResultNames names = nameResults(scenarios, naming);
    Json answer{{"caption", names.caption.join(QStringLiteral(", ")).toStdString()}};
    for (std::size_t index = 0; index < rows.size(); ++index) {
        Json row{{"name", names.names.value(static_cast<qsizetype>(index)).toStdString()},
            {"time", PlaygroundText::tr("Simulating …").toStdString()}, {"bar", Json::array()}};
        if (hasTime(index)) {
            row["time"] = comparedText(scenarios[index], secondsOf(index)).toStdString();
            for (const double share : rows[index]["time"].at("shares"))
                row["bar"].push_back(longest > 0 ? share * lengthOf(index) / longest : 0);
        }
        answer["rows"].push_back(std::move(row));
    }
    answer["headline"] = {shown.lead.toStdString(),
        shown.factor && shown.baseline ? shown.baseline->name.toStdString() : "",
        shown.leadEnd.toStdString()};
    if (shown.baseline)
        for (const QString& name :
            nameResults(std::vector{shown.baseline->scenario, shown.own.scenario},
                {.style = NameStyle::Brief})
                .names)
            answer["sides"].push_back(name.toStdString());
    answer["tag"] = shown.baselineTag().toStdString();
    answer["note"] = shown.explanation().toStdString();
    return answer;
}

} // namespace ringside
