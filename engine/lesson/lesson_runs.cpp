// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lesson/lesson_runs.h"

#include "engine/scenario/schema/field_lookup.h"
#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/schema/nearest_name.h"
#include "engine/scenario/schema/object_reader.h"
#include "engine/scenario/schema/quantity_parser.h"
#include "engine/scenario/schema/relaxed_json.h"
#include "engine/scenario/schema/scenario_json.h"

#include <QCryptographicHash>

#include <algorithm>
#include <cctype>

namespace ringside {

namespace {

using Json = nlohmann::ordered_json;

int lineAt(std::string_view text, std::size_t place) {
    return static_cast<int>(std::ranges::count(text.substr(0, place), '\n'));
}

/// Line of the member `name`; a name is written once in a block.
int lineOfName(const LessonBlock& block, const std::string& name) {
    const std::size_t place = block.text.find('"' + name + "\":");
    return block.line + lineAt(block.text, place == std::string::npos ? 0 : place);
}

std::optional<Json> parsed(const LessonBlock& block, LessonFaults& faults) {
    if (const std::size_t offset = findExcessNesting(block.text, maxScenarioDepth);
        offset != std::string::npos) {
        faults.add(block.line + lineAt(block.text, offset),
            phrase("The JSON is nested deeper than %1 levels, which is the limit.",
                {maxScenarioDepth}));
        return std::nullopt;
    }
    try {
        std::vector<Fault> repeated;
        Json runs = parseUserJson<Json>(block.text, &repeated);
        for (const Fault& fault : repeated)
            faults.add(
                lineOfName(block, fault.path), '"' + fault.path + "\" " + fault.sentence + '.');
        return runs;
    } catch (const JsonSyntaxError& error) {
        faults.add(block.line + error.line() - 1,
            phrase("Invalid JSON: check for a missing comma, quote or bracket on or before this "
                   "line."));
        return std::nullopt;
    }
}

/// Numbers, or quantities of one dimension in its base unit. Empty if the list is neither.
std::vector<double> drawnNumbers(const Json& values) {
    for (const Unit unit : {Unit::None, Unit::Seconds, Unit::Bytes, Unit::BitsPerSecond}) {
        std::vector<double> numbers;
        for (const Json& value : values) {
            const std::string text = value.is_string() ? value.get<std::string>() : jsonText(value);
            const auto number
                = parseQuantity(text, {.unit = unit, .factor = unit == Unit::None}).value;
            // Without a field to decide, "10Gbit" could be a size or a rate.
            if (number && !text.ends_with("bit") && !text.ends_with("bits"))
                numbers.push_back(*number);
        }
        if (values.is_array() && numbers.size() == values.size())
            return numbers;
    }
    return {};
}

void readDrawn(const Json& draw, int line, Lesson& lesson, LessonFaults& faults) {
    for (const auto& [name, values] : draw.items()) {
        if (std::vector<double> numbers = drawnNumbers(values); !numbers.empty())
            lesson.drawn.push_back({name, std::move(numbers)});
        else
            faults.add(
                line, phrase("\"%1\" in \"draw\" must be a non-empty list of numbers.", {name}));
    }
}

/// A list of fields, or an object with a list of values for each. False if it is neither.
bool readControls(const Json& controls, LessonRun& run) {
    if (!controls.is_structured())
        return false;
    for (const auto& [key, item] : controls.items()) {
        if (controls.is_array() ? !item.is_string() : !item.is_array())
            return false;
        run.controls.push_back(
            canonicalFieldPath(controls.is_array() ? item.get<std::string>() : key));
        if (controls.is_object())
            for (const Json& value : item)
                run.offered[run.controls.back()].push_back(jsonText(value));
    }
    return true;
}

LessonRun runOf(const std::string& name, const Json& fields, LessonFaults& faults, int line) {
    LessonRun run{.name = name, .line = line};
    for (const auto& [path, value] : fields.items())
        if (path == "from" && value.is_string())
            run.from = value.get<std::string>();
        else if (path == "baseline")
            run.baseline = value.is_string() ? value.get<std::string>() : jsonText(value);
        else if (path != "controls")
            run.fields.emplace_back(path, jsonText(value));
        else if (!readControls(value, run))
            faults.add(line,
                phrase("\"controls\" must be a list of scenario fields, or an object with a list "
                       "of values for each field."));
    return run;
}

/// The value of a field with its formulas of drawn values computed, wherever in it they stand.
void computeFormulas(Json& value, const Formula::LookUp& lookUp) {
    if (value.is_structured()) {
        for (Json& inner : value)
            computeFormulas(inner, lookUp);
    } else if (value.is_string() && value.get<std::string>().starts_with("{{")) {
        // The field's parser converts the text, which may end with a unit.
        value = withNumbers(value.get<std::string>(), lookUp,
            [](const Quantity& number) { return numberText(number.value); });
    }
}

Scenario startOf(const std::string& from, const LessonScenarios& above) {
    if (const auto run = above.find(from); run != above.end())
        return run->second;
    std::vector<std::string> names;
    for (const auto& [name, scenario] : above)
        names.push_back(name);
    for (const BuiltInScenario& scenario : builtInScenarios()) {
        if (scenario.name == from)
            return scenarioFromJson(scenario.text);
        names.emplace_back(scenario.name);
    }
    throw ScenarioError("",
        phrase("\"%1\" is neither an earlier run nor a built-in scenario; the closest match is "
               "\"%2\".",
            {from, nearestName(from, names)}));
}

std::uint64_t drawOf(const std::string& key) {
    const QByteArray hash
        = QCryptographicHash::hash(QByteArray::fromStdString(key), QCryptographicHash::Sha256);
    std::uint64_t number = 0;
    for (int i = 0; i < 8; ++i)
        number = number << 8 | static_cast<unsigned char>(hash[i]);
    return number;
}

} // namespace

void readRuns(const LessonBlock& typed, Act act, Lesson& lesson, LessonFaults& faults) {
    LessonBlock block = typed;
    block.text = toStandardJson(typed.text); // errors are located by their quoted names
    const std::optional<Json> runs = parsed(block, faults);
    if (!runs)
        return;
    constexpr std::size_t maxRuns = 200;
    if (lesson.runs.size() + runs->size() - runs->count("draw") > maxRuns) {
        faults.add(block.line, phrase("A lesson can have at most %1 runs.", {maxRuns}));
        return;
    }
    for (const auto& [name, fields] : runs->items()) {
        const int line = lineOfName(block, name);
        if (!fields.is_object()) {
            faults.add(line,
                phrase("\"%1\" must be a JSON object. Example for a run: {\"from\": \"first-run\", "
                       "\"cluster.workers\": 8}.",
                    {name}));
        } else if (name == "draw") {
            readDrawn(fields, line, lesson, faults);
        } else if (lesson.run(name)) {
            faults.add(line, phrase("Duplicate run name \"%1\".", {name}));
        } else {
            lesson.runs.push_back(runOf(name, fields, faults, line));
            lesson.runs.back().act = act;
        }
    }
}

DrawnValues classValues(const Lesson& lesson) {
    DrawnValues values;
    for (const DrawnValue& drawn : lesson.drawn)
        values[drawn.name] = drawn.values.front();
    return values;
}

std::string plainStudentId(std::string_view student) {
    std::string plain;
    for (const char c : student)
        if (!std::isspace(static_cast<unsigned char>(c)))
            plain += static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    return plain;
}

DrawnValues studentValues(const Lesson& lesson, std::string_view student) {
    DrawnValues values;
    for (const DrawnValue& drawn : lesson.drawn)
        values[drawn.name]
            = drawn.values[drawOf(lesson.name + '/' + drawn.name + '/' + plainStudentId(student))
                % drawn.values.size()];
    return values;
}

std::vector<DrawnValues> allValues(const Lesson& lesson) {
    std::vector<DrawnValues> all{{}};
    for (const DrawnValue& drawn : lesson.drawn) {
        std::vector<DrawnValues> longer;
        for (const DrawnValues& values : all)
            for (const double value : drawn.values) {
                longer.push_back(values);
                longer.back()[drawn.name] = value;
            }
        all = std::move(longer);
    }
    return all;
}

Scenario scenarioOf(const LessonRun& run, const LessonScenarios& above, const DrawnValues& drawn) {
    const auto lookUp = [&](const std::string& name) -> Quantity {
        if (const auto value = drawn.find(name); value != drawn.end())
            return {value->second};
        throw Error(phrase("A run's settings can use only the variables defined under \"draw\", "
                           "but \"%1\" is not defined there.",
            {name}));
    };
    std::vector<std::string> settings;
    for (const auto& [path, text] : run.fields) {
        Json value = parsedJson<Json>(text);
        computeFormulas(value, lookUp);
        settings.push_back(path + '=' + jsonText(value));
    }
    return withSettings(startOf(run.from, above), settings);
}

LessonScenarios scenariosOf(const Lesson& lesson, const DrawnValues& drawn, std::uint64_t seed) {
    LessonScenarios scenarios;
    for (const LessonRun& run : lesson.runs) {
        Scenario scenario = scenarioOf(run, scenarios, drawn);
        scenario.seed = seed;
        scenarios.emplace(run.name, std::move(scenario));
    }
    return scenarios;
}

} // namespace ringside
