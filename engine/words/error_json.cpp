// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/words/error_json.h"

#include "engine/scenario/schema/json_text.h"

namespace ringside {

namespace {

nlohmann::json phraseToJson(const Phrase& text) {
    nlohmann::json arguments = nlohmann::json::array();
    for (const Phrase& argument : text.arguments())
        arguments.push_back(phraseToJson(argument));
    return {text.kind(), text.english(), text.pattern(), arguments};
}

Phrase phraseFromJson(const nlohmann::json& value) {
    const Phrase plain(value.at(1).get<std::string>(), value.at(0).get<Phrase::Kind>());
    std::vector<Phrase> arguments;
    for (const nlohmann::json& argument : value.at(3))
        arguments.push_back(phraseFromJson(argument));
    return plain.kind() == Phrase::Kind::Composite
        ? plain.inGui(Phrase::composite(value.at(2).get<std::string>(), arguments))
        : plain;
}

} // namespace

std::string errorToJson(const Error& error) {
    const auto* invalid = dynamic_cast<const ScenarioError*>(&error);
    nlohmann::json line;
    for (const Fault& each : invalid ? invalid->faults() : std::vector{Fault{"", error.message()}})
        line["ringside_errors"].push_back(
            {{"path", each.path}, {"text", phraseToJson(each.sentence)}});
    return jsonText(line, -1);
}

std::optional<ScenarioError> errorFromJson(std::string_view line) {
    if (!line.starts_with(R"({"ringside_errors":)"))
        return std::nullopt;
    try {
        const nlohmann::json value = parsedJson(line);
        std::vector<Fault> errors;
        for (const nlohmann::json& each : value.at("ringside_errors"))
            errors.push_back({each.at("path").get<std::string>(), phraseFromJson(each.at("text"))});
        return ScenarioError(errors);
    } catch (const nlohmann::json::exception&) {
        return std::nullopt; // a user's script shares the stream
    }
}

} // namespace ringside
