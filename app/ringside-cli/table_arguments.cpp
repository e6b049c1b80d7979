// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/table_arguments.h"

#include "app/ringside-cli/commands.h"
#include "app/ringside-cli/messages.h"
#include "engine/data/majority_class.h"
#include "engine/data/table_file.h"
#include "engine/results/result.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/schema/json_text.h"

#include <filesystem>
#include <set>

namespace ringside {

void TableArguments::addTo(CLI::App& command) {
    addValue(command, "--label", m_label,
        "The table column to predict: its name, or its number from 1. Short for --set "
        "data.label=COLUMN",
        "COLUMN");
    addValue(command, "--task", m_task,
        "When SCENARIO is a table: classification or regression. By default, it is inferred from "
        "the label column",
        "TASK");
}

std::vector<std::string> TableArguments::withLabel(std::vector<std::string> assignments) const {
    if (!m_label.empty())
        assignments.push_back("data.label=" + jsonText(nlohmann::json(m_label)));
    return assignments;
}

TableTask TableArguments::task() const {
    if (m_task.empty())
        return TableTask::Auto;
    if (m_task != "classification" && m_task != "regression")
        throw ScenarioError(
            "--task", "must be classification or regression, got " + quotedCell(m_task));
    return m_task == "regression" ? TableTask::Regression : TableTask::Classification;
}

void requireEqualTableShapes(const Scenario& first, const Scenario& other) {
    const bool tables
        = first.data.source == DataSource::Csv && other.data.source == DataSource::Csv;
    if (!tables || first.data == other.data || first.model != other.model)
        return;
    const auto a = loadTable(first), b = loadTable(other);
    if (a->report.inputs.size() != b->report.inputs.size()
        || a->report.outputs() != b->report.outputs())
        throw ScenarioError("--vary",
            "changes the table's number of inputs or classes, but all runs share model.layers; run "
            "one sweep per value, with --set");
}

void reportTable(const Scenario& scenario) {
    static std::set<std::vector<std::string>> reported; // a sweep reads the same table many times
    if (scenario.data.source != DataSource::Csv)
        return;
    std::shared_ptr<const LoadedTable> table;
    try {
        table = loadTable(scenario);
    } catch (const FileError&) {
        return;
    }
    rememberSampleCount(scenario.data, table->report.trainRows);
    std::vector<std::string> lines = summaryLines(table->report);
    lines.front().insert(
        0, "table " + std::filesystem::path(scenario.data.path).filename().string() + ": ");
    if (scenario.data.label.empty())
        lines[1] += " (inferred; change it with --label)";
    for (const TableNote& note : table->report.notes) {
        const bool ofTask
            = note.issue == TableIssue::ManyClasses || note.issue == TableIssue::GuessedRegression;
        lines.push_back("warning: " + note.text() + (ofTask ? " See --task." : ""));
    }
    if (reported.insert(lines).second)
        for (const std::string& line : lines)
            say(line);
}

void warnAboutMajorityClass(const RunResult& result) {
    if (result.scenario.data.source != DataSource::Csv || result.evaluations.empty()
        || result.end.outcome != Outcome::Finished)
        return;
    std::shared_ptr<const LoadedTable> table;
    try {
        table = loadTable(result.scenario);
    } catch (const Error&) {
        return; // the file has changed during the run
    }
    const double accuracy = result.evaluations.back().testAccuracy;
    if (const std::string warning = majorityClassWarning(*table, accuracy); !warning.empty())
        say("warning: " + warning);
}

} // namespace ringside
