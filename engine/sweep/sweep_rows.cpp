// SPDX-License-Identifier: GPL-3.0-or-later
// Reading sweep.csv beside the program that writes it.
#include "engine/base/file_text.h"
#include "engine/base/input_guard.h"
#include "engine/export/folder_redactor.h"
#include "engine/scenario/schema/data_path.h"
#include "engine/sweep/sweep_migration.h"
#include "engine/sweep/sweep_table.h"

#include <algorithm>
#include <charconv>
#include <filesystem>

namespace ringside {

namespace {

constexpr std::size_t longest = 256 << 20; ///< bytes; 100,000 runs have some 50 MB

/// As many cells as columns, and numbers where means are made of them.
bool isSound(const std::vector<std::string>& columns, const std::vector<std::string>& row) {
    if (row.size() != columns.size())
        return false;
    for (const std::string& column : sweepResultColumns()) {
        const auto place = std::ranges::find(columns, column) - columns.begin();
        if (place == std::ptrdiff_t(row.size()) || row[std::size_t(place)].empty())
            continue;
        const std::string& cell = row[std::size_t(place)];
        double value = 0;
        const auto read = std::from_chars(cell.data(), cell.data() + cell.size(), value);
        if (read.ec != std::errc() || read.ptr != cell.data() + cell.size())
            return false;
    }
    return true;
}

} // namespace

std::map<int, std::vector<std::string>> rowsOf(std::string_view text, const SweepPlan& plan,
    const std::string& table, std::string* fault, const std::optional<std::string>& folder) {
    const std::vector<std::string> columns = sweepColumns(plan);
    const std::size_t last = text.rfind("\r\n"); // what comes after is still being written
    auto lines = parseSweepLines(text.substr(0, last == text.npos ? 0 : last + 2), plan);
    migrateSweepLines(lines, plan, folder);
    if (!lines.empty() && lines.front() != columns)
        throw FileError(phrase("%1 has columns that do not match sweep.json.", {table}));
    const std::size_t runs = placesOf(plan) * static_cast<std::size_t>(plan.repeats);
    std::map<int, std::vector<std::string>> rows;
    for (std::size_t i = 1; i < lines.size(); ++i) {
        int number = 0;
        const std::string& cell = lines[i].front();
        std::from_chars(cell.data(), cell.data() + cell.size(), number);
        if (number >= 1 && static_cast<std::size_t>(number) <= runs && isSound(columns, lines[i]))
            rows[number] = lines[i];
        else if (fault && fault->empty())
            *fault = table + " is damaged: row " + std::to_string(i + 1)
                + " does not belong to this sweep.";
    }
    return rows;
}

std::map<int, std::vector<std::string>> rowsBeforeResuming(
    const std::string& folder, const SweepPlan& plan) {
    const std::string table = (std::filesystem::path(folder) / "sweep.csv").string();
    return rowsOf(std::filesystem::exists(table) ? fileText(table, longest) : "", plan, table);
}

std::map<int, std::vector<std::string>> sweepRows(
    const std::string& folder, const SweepPlan& plan, std::string* fault, bool readRunFiles) {
    const std::string table = (std::filesystem::path(folder) / "sweep.csv").string();
    if (!std::filesystem::exists(table))
        return {}; // its first run has not ended
    protectInput(table);
    for (const std::string& path : dataPathsIn(sweepText(plan))) {
        DataSettings data{DataSource::Csv, path};
        locateRecordedData(data, table);
        protectInput(data.path, InputKind::Data);
    }
    return rowsOf(fileText(table, longest), plan, table, fault,
        readRunFiles ? std::optional(folder) : std::nullopt);
}

} // namespace ringside
