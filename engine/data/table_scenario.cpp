// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/data/table_scenario.h"

#include "engine/base/text_encoding.h"
#include "engine/data/table_file.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/schema/field_lookup.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/workload.h"
#include "engine/table/arff_converter.h"
#include "engine/table/table_format.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

namespace ringside {

namespace {

/// Empty unless the path is a regular file.
std::string startOfFile(const std::string& path) {
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(path, ignored))
        return {};
    std::string start(1 << 16, '\0');
    start.resize(std::size_t(
        std::ifstream(path, std::ios::binary).read(start.data(), std::ssize(start)).gcount()));
    return start;
}

bool holdsScenarioOrRun(std::string start) {
    if (start.starts_with("SQLite format"))
        return true;
    start = decodeText(start).text;
    start.erase(0, start.find_first_not_of(" \t\r\n"));
    return start.starts_with('{') || start.find("\"ringside\":") != start.npos;
}

/// Applies what it can; the caller reports errors when it applies all assignments together.
Scenario withValidSettings(Scenario scenario, const std::vector<std::string>& assignments) {
    for (const std::string& assignment : assignments)
        try {
            scenario = withSetting(scenario, assignment);
        } catch (const ScenarioError&) {
            if (canonicalFieldPath(assignment.substr(0, assignment.find('='))).starts_with("data."))
                throw;
        }
    return scenario;
}

} // namespace

bool isTable(const std::string& path) {
    // The reader names the formats that it does not support in its error message.
    constexpr std::string_view extensions[]{".csv", ".tsv", ".tab", ".psv", ".txt", ".data", ".dat",
        ".all-data", ".train", ".test", ".tra", ".tes", ".trn", ".tst", ".xlsx", ".xls", ".ods",
        ".parquet", ".zip", ".xz", ".bz2", ".arff", ".libsvm", ".svm", ".rds", ".rdata", ".rda",
        ".tar", ".tgz", ".xml"};
    std::filesystem::path name = foldedText(std::filesystem::path(path).filename().string());
    if (name.extension() == ".gz")
        name = name.stem();
    const std::string start = startOfFile(path);
    return (std::ranges::count(extensions, name.extension().string()) > 0
               || !binaryFormatName(start).empty() || isArff(start) || isLibsvm(start))
        && !holdsScenarioOrRun(start.substr(0, 512));
}

Scenario tableTemplate(const std::string& path) {
    constexpr int hidden = 16, maxBatch = 50;
    Scenario scenario = scenarioFromJson(builtInScenarios().front().text);
    scenario.name = decodeText(std::filesystem::path(path).stem().string()).text.substr(0, 196);
    scenario.notes.clear();
    scenario.data.source = DataSource::Csv;
    scenario.data.path = std::filesystem::absolute(path).string();
    scenario.model.layers[1] = hidden;
    scenario.training.batch = maxBatch;
    return scenario;
}

Scenario fittedToTable(Scenario scenario, const TableReport& report) {
    constexpr int minStepsPerEpoch = 4;
    const bool regression = report.classes.empty();
    if (regression) // squared error has unbounded gradients, which grow with the number of inputs
        scenario.training.learningRate = std::min(scenario.training.learningRate,
            report.inputs.size() <= 20 ? 0.05 : 1.0 / double(report.inputs.size()));
    scenario.model.loss = regression ? Loss::MeanSquaredError : Loss::Softmax;
    scenario.model.layers.front() = int(report.inputs.size());
    scenario.model.layers.back() = report.outputs();
    const int share = int(report.trainRows)
        / (replicaCount(scenario) * scenario.training.accumulationSteps * minStepsPerEpoch);
    scenario.training.batch = std::clamp(share, 1, scenario.training.batch);
    rememberSampleCount(scenario.data, report.trainRows);
    return scenario;
}

bool fitLayersToTable(Scenario& scenario) {
    std::vector<int>& layers = scenario.model.layers;
    if (scenario.data.source != DataSource::Csv || layers.empty()
        || !supports(scenario, Capability::Training))
        return false;
    const std::vector<int> before = layers;
    try {
        const auto table = loadTable(scenario);
        layers.front() = int(table->report.inputs.size());
        layers.back() = table->report.outputs();
    } catch (const Error&) {
        return false; // reported by the code that needs the samples
    }
    return layers != before;
}

Scenario scenarioOfTable(
    const std::string& path, const std::vector<std::string>& assignments, TableTask task) {
    Scenario scenario = tableTemplate(path);
    scenario.model.loss = Loss::MeanSquaredError; // valid with any number of outputs
    const Scenario wanted = withValidSettings(scenario, assignments);
    scenario.data = wanted.data;
    const bool byLayers = wanted.model.layers != scenario.model.layers && task == TableTask::Auto;
    if (wanted.model.loss == Loss::Softmax && task == TableTask::Auto)
        task = TableTask::Classification;
    const auto table = byLayers ? loadTable(wanted) : loadTable(scenario.data, task);
    scenario = fittedToTable(scenario, table->report);
    const int rowsPerWorker
        = int(table->report.trainRows) / (replicaCount(wanted) * wanted.training.accumulationSteps);
    scenario.training.batch = std::clamp(rowsPerWorker, 1, scenario.training.batch);
    return scenario;
}

} // namespace ringside
