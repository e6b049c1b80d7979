// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/table/column_roles.h"

#include "engine/table/column_names.h"
#include "engine/table/label_choice.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace ringside {

namespace {

bool isIdColumn(const TableColumn& column, bool hasHeader) {
    const ColumnProfile& profile = column.profile;
    const bool first = column.index == 0;
    if (first && hasHeader && column.name.empty())
        return !column.isText() || column.isFreeText(); // from pandas or R
    if (!profile.whole || column.looksLikeClasses() || labelHint(column.name) != LabelHint::None)
        return false;
    if (isIdName(column.name))
        return 4 * profile.distinct > profile.sampled;
    if (column.isText() || profile.present < 10)
        return false;
    const bool counts = profile.distinct == profile.sampled
        && profile.max - profile.min + 1 == double(profile.present);
    if (counts)
        return first || profile.min == 0 || profile.min == 1;
    const bool serials
        = profile.min >= 1000 && profile.max >= 1e6 && 10 * profile.distinct > 8 * profile.sampled;
    return first && !hasHeader && (profile.increasing || serials);
}

/// True for a counter that restarts, such as 1, 2, 3, ... within each site.
bool countsWithinGroups(const TableColumn& column) {
    std::size_t increments = 0;
    for (std::size_t row = 1; row < column.values.size(); ++row)
        increments += column.values[row] == column.values[row - 1] + 1;
    return 5 * increments >= 4 * column.values.size() && !isAttributeName(column.name);
}

bool mayBeId(const TableColumn& column) {
    const ColumnProfile& profile = column.profile;
    if (column.isText() || !profile.whole || profile.present < 10)
        return false;
    return profile.increasing || isIdName(column.name) || isCounterName(column.name)
        || countsWithinGroups(column)
        || (column.index == 0 && profile.present >= 50 && profile.distinct == profile.sampled);
}

/// True if the input is the label under other names, such as "setosa" beside 0.
bool copiesLabel(const TableColumn& input, const TableColumn& label) {
    if (!label.looksLikeClasses())
        return input.values == label.values;
    if (input.profile.distinct != label.profile.distinct)
        return false;
    std::map<double, double> labelOfValue;
    for (std::size_t row = 0; row < input.values.size(); ++row) {
        const double value = input.values[row], target = label.values[row];
        if (!std::isnan(value + target)
            && labelOfValue.emplace(value, target).first->second != target)
            return false;
    }
    return true;
}

ColumnRole inferRole(const TableColumn& column, bool hasHeader) {
    if (column.profile.present == 0)
        return ColumnRole::Empty;
    if (isIdColumn(column, hasHeader))
        return ColumnRole::Id;
    return column.isFreeText() || column.categories.size() > maxOneHotCategories
        ? ColumnRole::Text
        : ColumnRole::Input;
}

/// True if the header marks the column as an index: by its name, or by none up to that column.
bool isDeclaredIndex(const ParsedTable& table, const TableColumn& column) {
    const auto end = table.columns.begin() + std::ptrdiff_t(column.index) + 1;
    return table.headerLine > 0
        && (isIdName(column.name)
            || std::all_of(table.columns.begin(), end,
                [](const TableColumn& other) { return other.name.empty(); }));
}

/// Names the columns that were dropped automatically, and why.
[[noreturn]] void refuseWithoutInputs(
    const ParsedTable& table, const std::vector<ColumnRole>& roles) {
    constexpr std::size_t maxListed = 5;
    constexpr std::pair<ColumnRole, TableIssue> causes[]{{ColumnRole::Text, TableIssue::OnlyText},
        {ColumnRole::Id, TableIssue::OnlyIds}, {ColumnRole::Constant, TableIssue::OnlyConstants},
        {ColumnRole::Empty, TableIssue::OnlyEmpty}};
    for (const auto& [role, issue] : causes) {
        std::string titles, example;
        std::size_t count = 0;
        for (const TableColumn& column : table.columns) {
            if (roles[column.index] != role || count == maxListed)
                continue;
            if (count++ > 0)
                titles += ", ";
            else if (column.isText())
                example = quotedCell(column.categories.back());
            titles += column.title();
        }
        if (count > 0)
            throw TableError(issue, titles, example);
    }
    throw TableError(TableIssue::NoInputs);
}

const TableColumn& chooseLabel(const ParsedTable& table, const std::vector<ColumnRole>& roles,
    const DataSettings& settings, TableNotes& notes) {
    const auto named = columnsNamed(table.columns, settings.label, "data.label");
    if (named.size() > 1)
        throw ScenarioError("data.label", phrase("must name one column"));
    if (!named.empty())
        return table.columns[*named.begin()];
    for (const bool withIds : {false, true}) {
        std::vector<const TableColumn*> candidates;
        for (const TableColumn& column : table.columns) {
            const ColumnRole role = roles[column.index];
            const bool constantText = column.categories.size() == 1 && table.headerLine > 0
                && labelHint(column.name) == LabelHint::None;
            const bool usable = role == ColumnRole::Input
                || (role == ColumnRole::Text && !column.isFreeText())
                || (role == ColumnRole::Id && withIds);
            if (role != ColumnRole::Dropped
                && (labelHint(column.name) == LabelHint::Certain
                    || (usable && (withIds || !constantText))))
                candidates.push_back(&column);
        }
        if (candidates.size() > 1)
            return guessLabel(candidates, table.headerLine > 0, notes);
    }
    refuseWithoutInputs(table, roles);
}

void explainRole(
    const TableColumn& column, ColumnRole role, const TableColumn& label, TableNotes& notes) {
    if (role == ColumnRole::Id)
        notes.add(tableNote(TableIssue::DroppedId, column.title()));
    else if (role == ColumnRole::Text)
        notes.add(tableNote(
            TableIssue::DroppedText, column.title(), quotedCell(column.categories.back())));
    else if (role == ColumnRole::Input && copiesLabel(column, label))
        notes.add(tableNote(TableIssue::LabelCopy, column.title()));
    else if (role == ColumnRole::Input && mayBeId(column))
        notes.add(tableNote(TableIssue::PossibleId, column.title()));
}

} // namespace

std::vector<ColumnRole> assignRoles(
    const ParsedTable& table, const DataSettings& settings, TableNotes& notes) {
    const auto dropped = columnsNamed(table.columns, settings.drop, "data.drop");
    auto kept = columnsNamed(table.columns, settings.keep, "data.keep");
    kept.merge(columnsNamed(table.columns, settings.categorical, "data.categorical"));
    std::vector<ColumnRole> roles(table.columns.size());
    for (const TableColumn& column : table.columns)
        roles[column.index] = dropped.contains(column.index) ? ColumnRole::Dropped
            : kept.contains(column.index)                    ? ColumnRole::Input
                                          : inferRole(column, table.headerLine > 0);
    for (const TableColumn& column : table.columns) // further levels of an unnamed index
        if (column.name.empty() && !column.isText() && column.profile.whole
            && roles[column.index] == ColumnRole::Input && !kept.contains(column.index)
            && isDeclaredIndex(table, column))
            roles[column.index] = ColumnRole::Id;
    const TableColumn& label = chooseLabel(table, roles, settings, notes);
    roles[label.index] = ColumnRole::Label;
    if (std::ranges::count(roles, ColumnRole::Input) == 0) // x = 0, 1, 2, ... is then the input
        for (const TableColumn& column : table.columns)
            if (roles[column.index] == ColumnRole::Id && !column.isText()
                && !isDeclaredIndex(table, column))
                roles[column.index] = ColumnRole::Input;
    for (const TableColumn& column : table.columns)
        if (!kept.contains(column.index)) {
            ColumnRole& role = roles[column.index];
            if (role == ColumnRole::Input && column.categories.size() == 1)
                role = ColumnRole::Constant;
            explainRole(column, role, label, notes);
        }
    if (std::ranges::count(roles, ColumnRole::Input) == 0)
        refuseWithoutInputs(table, roles);
    for (const TableColumn& column : table.columns)
        if (roles[column.index] <= ColumnRole::Label)
            notes.add(column.notes);
    return roles;
}

} // namespace ringside
