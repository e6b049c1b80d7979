// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/table/table_report.h"

#include "engine/table/parsed_table.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <sstream>

namespace ringside {

namespace {

constexpr const char* roleIds[]{
    "input", "label", "data.drop", "id", "free text", "empty", "constant"};

std::string columnTitle(const TableReport& report, std::size_t column) {
    return TableColumn{column, report.names[column]}.title();
}

std::string abridgedList(const std::vector<std::string>& items) {
    constexpr std::size_t maxItems = 12;
    std::string text;
    for (std::size_t i = 0; i < std::min(items.size(), maxItems); ++i)
        text += (i > 0 ? ", " : "") + items[i];
    return items.size() > maxItems
        ? text + " and " + std::to_string(items.size() - maxItems) + " more"
        : text;
}

std::string labelLine(const TableReport& report) {
    std::ostringstream line;
    line << "label: column " << columnTitle(report, report.labelColumn()) << ", ";
    std::vector<std::string> classes(report.classes.size());
    std::ranges::transform(report.classes, classes.begin(), quotedCell);
    if (!classes.empty())
        line << classes.size() << " classes: " << abridgedList(classes);
    else
        line << "regression on the standardized target (mean " << report.target.mean
             << ", standard deviation " << report.target.deviation << ')';
    return line.str();
}

} // namespace

std::size_t TableReport::labelColumn() const {
    return std::size_t(std::ranges::find(roles, ColumnRole::Label) - roles.begin());
}

std::vector<std::string> summaryLines(const TableReport& report) {
    std::ostringstream rows;
    rows << report.trainRows + std::ssize(report.testLines) << " rows (" << report.trainRows
         << " training, " << report.testLines.size() << " test), " << report.inputs.size()
         << (report.inputs.size() == 1 ? " input" : " inputs");
    rows << (report.headerLine > 0 ? "" : ", no header")
         << (report.encoding == "UTF-8" ? "" : ", read as " + report.encoding);
    if (report.skippedRows > 0)
        rows << "; skipped rows: " << report.skippedRows;
    if (report.missingCells > 0)
        rows << "; filled cells: " << report.missingCells;
    std::vector<std::string> lines{rows.str(), labelLine(report)}, encoded, withUnits, dropped;
    for (const TableInput& input : report.inputs)
        if (!input.unit.empty())
            withUnits.push_back(
                columnTitle(report, input.column) + " in " + quotedCell(input.unit));
    for (std::size_t i = 0; i < report.inputs.size(); ++i)
        if (const TableInput& input = report.inputs[i];
            !input.category.empty() && (i == 0 || report.inputs[i - 1].column != input.column))
            encoded.push_back(columnTitle(report, input.column));
    for (std::size_t column = 0; column < report.roles.size(); ++column)
        if (report.roles[column] > ColumnRole::Label)
            dropped.push_back(columnTitle(report, column) + " ("
                + roleIds[std::size_t(report.roles[column])] + ')');
    if (!encoded.empty())
        lines.push_back("categorical columns: " + abridgedList(encoded));
    if (!withUnits.empty())
        lines.push_back("numbers with units: " + abridgedList(withUnits));
    if (!dropped.empty())
        lines.push_back("dropped columns: " + abridgedList(dropped));
    return lines;
}

nlohmann::ordered_json reportToJson(const TableReport& report) {
    using Object = nlohmann::ordered_json;
    const auto columnJson = [&](std::size_t column) {
        return Object{{"column", column + 1}, {"name", report.names[column]}};
    };
    const auto scalingJson = [](const ColumnScaling& scaling) {
        return Object{{"mean", scaling.mean}, {"std", scaling.deviation}};
    };
    Object json{{"checksum", report.checksum},
        {"rows", report.trainRows + std::ssize(report.testLines)}, {"train_rows", report.trainRows},
        {"test_rows", report.testLines.size()}, {"skipped_rows", report.skippedRows},
        {"missing_cells", report.missingCells}, {"label", columnJson(report.labelColumn())},
        {"classes", report.classes},
        {"target", report.classes.empty() ? scalingJson(report.target) : Object()},
        {"inputs", Object::array()}, {"dropped", Object::array()}, {"warnings", Object::array()},
        {"encoding", report.encoding}, {"separator", std::string(1, report.separator)},
        {"header_line", report.headerLine}};
    for (const TableInput& input : report.inputs) {
        Object& entry = json["inputs"].emplace_back(columnJson(input.column));
        if (!input.category.empty())
            entry["category"] = input.category;
        if (!input.unit.empty())
            entry["unit"] = input.unit;
        entry.update(scalingJson(input.scaling));
    }
    for (std::size_t column = 0; column < report.roles.size(); ++column)
        if (report.roles[column] > ColumnRole::Label)
            json["dropped"].emplace_back(columnJson(column))["reason"]
                = roleIds[std::size_t(report.roles[column])];
    for (const TableNote& note : report.notes)
        json["warnings"].push_back(note.text());
    return json;
}

} // namespace ringside
