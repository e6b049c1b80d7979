// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/export/export_data.h"

#include "engine/base/error.h"
#include "engine/export/export_rows.h"
#include "engine/export/export_trace.h"

#include <algorithm>
#include <filesystem>
#include <utility>

namespace ringside {

namespace {

constexpr const char* traceName = "trace";

std::string listed(const std::vector<std::string>& names) {
    std::string text;
    for (const std::string& name : names)
        text += (text.empty() ? "" : ", ") + name;
    return text;
}

TableFormat formatOf(const std::string& what, const std::string& path) {
    const std::string ending = endingOf(path);
    if (ending == ".csv")
        return TableFormat::Csv;
    if (ending == ".json")
        return TableFormat::Json;
    throw ScenarioError(
        "--to", what + " can be written as .csv or .json; " + path + " has a different extension");
}

ExportedData exportTrace(
    const std::string& runFile, const std::string& path, std::optional<StepRange> steps) {
    if (endingOf(path) != ".json")
        throw ScenarioError(
            "--to", "a trace can be written as .json only; " + path + " has a different extension");
    RunReader reader(runFile);
    ExportFile file(path);
    const ExportedData written = writeTrace(reader, file, steps);
    file.commit();
    return written;
}

/// So that a table tells which run it is of, wherever it ends up.
std::vector<ConstantColumn> originOf(const std::string& runFile) {
    const RunReader reader(runFile);
    const std::uint64_t seed = reader.scenario().seed;
    const bool fits = std::in_range<std::int64_t>(seed);
    return {{"seed", fits ? Cell(static_cast<std::int64_t>(seed)) : Cell(std::to_string(seed))},
        {"version", reader.host().version}};
}

ExportedData exportRows(const RowSet& rows, const std::string& runFile, const std::string& path,
    const StepFilter& filter) {
    const TableFormat format = formatOf(std::string(rows.name), path);
    const std::vector<ConstantColumn> origin = originOf(runFile);
    ExportFile file(path);
    ExportTable table(file, format, rows.columns, origin);
    const RowCount count = rows.write(runFile, table, filter);
    table.end();
    file.commit();
    return {count.rows, count.ended};
}

} // namespace

std::string endingOf(const std::string& path) {
    std::string ending = std::filesystem::path(path).extension().string();
    for (char& letter : ending)
        if (letter >= 'A' && letter <= 'Z')
            letter = static_cast<char>(letter - 'A' + 'a');
    return ending;
}

std::vector<std::string> exportDataNames() {
    std::vector<std::string> names;
    for (const RowSet& rows : rowSets())
        names.emplace_back(rows.name);
    names.emplace_back(traceName);
    return names;
}

ExportedData exportData(const std::string& what, const std::string& runFile,
    const std::string& path, std::optional<StepRange> steps) {
    const StepFilter filter = steps ? StepFilter(stepWindow(runFile, *steps)) : std::nullopt;
    if (what == traceName)
        return exportTrace(runFile, path, steps);
    const auto sets = rowSets();
    const auto found = std::find_if(
        sets.begin(), sets.end(), [&](const RowSet& rows) { return rows.name == what; });
    if (found == sets.end())
        throw ScenarioError(
            "--what", "unknown export \"" + what + "\"; available: " + listed(exportDataNames()));
    return exportRows(*found, runFile, path, filter);
}

} // namespace ringside
