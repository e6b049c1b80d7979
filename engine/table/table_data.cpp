// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/table/table_data.h"

#include "engine/base/random.h"
#include "engine/table/column_roles.h"
#include "engine/table/label_choice.h"
#include "engine/table/table_cell.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace ringside {

namespace {

using RowList = std::vector<std::uint32_t>;

ColumnScaling scalingOf(const std::vector<double>& values, const RowList& rows) {
    double count = 0, sum = 0, squares = 0, origin = NAN;
    for (const std::uint32_t row : rows) {
        if (std::isnan(values[row]))
            continue;
        origin = count++ == 0 ? values[row] : origin; // shifting avoids cancellation
        const double value = values[row] - origin;
        sum += value;
        squares += value * value;
    }
    if (count == 0)
        return {};
    const double variance = (squares - sum * sum / count) / count;
    return {origin + sum / count, variance > 0 ? std::sqrt(variance) : 1};
}

float scaledValue(double value, const ColumnScaling& scaling) {
    constexpr double limit = 1e30; // an outlier among the test rows must stay a finite float
    return std::isnan(value)
        ? 0
        : float(std::clamp((value - scaling.mean) / scaling.deviation, -limit, limit));
}

class TableEncoder {
public:
    TableEncoder(const ParsedTable& table, const DataSettings& settings)
        : m_table(table)
        , m_settings(settings)
        , m_notes(table.notes) { }
    TableData encode(TableTask task);

private:
    const TableColumn& label() const { return m_table.columns[m_labelColumn]; }
    RowList labelledRows();
    std::vector<RowList> rowsByClass(const RowList& rows);
    void split(std::vector<RowList> groups, std::size_t rows);
    void addInputs(const TableColumn& column);
    void noteMissing(const TableColumn& column, const RowList& rows);
    TableSamples samplesOf(const RowList& rows) const;

    const ParsedTable& m_table;
    const DataSettings& m_settings;
    TableNotes m_notes;
    TableReport m_report;
    std::size_t m_labelColumn = 0;
    std::vector<std::int32_t> m_classOfRow;
    std::vector<double> m_categoryOfInput;
    RowList m_train, m_test;
};

RowList TableEncoder::labelledRows() {
    RowList rows, unlabelled;
    for (std::uint32_t row = 0; row < label().values.size(); ++row)
        (std::isnan(label().values[row]) ? unlabelled : rows).push_back(row);
    if (!unlabelled.empty())
        m_notes.add(tableNote(TableIssue::MissingLabels, label().title(),
            m_table.lines[unlabelled.front()], unlabelled.size()));
    m_report.skippedRows = m_table.skippedRows + std::ssize(unlabelled);
    if (rows.size() < 5)
        throw TableError(TableIssue::TooFewRows, rows.size());
    if (label().profile.min == label().profile.max)
        throw TableError(TableIssue::OneClass, label().title(),
            (m_labelColumn > 0 ? m_table.columns.front() : m_table.columns.back()).title());
    return rows;
}

std::vector<RowList> TableEncoder::rowsByClass(const RowList& rows) {
    std::map<double, RowList> classes;
    for (const std::uint32_t row : rows) {
        classes[label().values[row]].push_back(row);
        if (classes.size() > std::clamp<std::size_t>(rows.size() / 2, 4, maxCategories))
            throw TableError(TableIssue::NotClasses, label().title());
    }
    if (!label().looksLikeClasses() && classes.size() > 20)
        m_notes.add(tableNote(TableIssue::ManyClasses, label().title(), classes.size()));
    m_classOfRow.resize(label().values.size());
    std::vector<RowList> groups;
    for (auto& [value, members] : classes) {
        m_report.classes.push_back(
            label().isText() ? label().categories[std::size_t(value)] : cellOfNumber(value));
        if (members.size() == 1)
            m_notes.add(tableNote(TableIssue::RareClass, label().title(),
                quotedCell(m_report.classes.back()), m_table.lines[members.front()]));
        if (10 * members.size() >= 9 * rows.size())
            m_notes.add(tableNote(TableIssue::DominantClass, quotedCell(m_report.classes.back()),
                100 * members.size() / rows.size()));
        for (const std::uint32_t row : members)
            m_classOfRow[row] = std::int32_t(groups.size());
        groups.push_back(std::move(members));
    }
    return groups;
}

/// Takes the same fraction of each group for testing, but never a group's last row.
void TableEncoder::split(std::vector<RowList> groups, std::size_t rows) {
    // Small groups go first, so that larger ones can make up for what they cannot give.
    std::ranges::stable_sort(groups, {}, [](const RowList& group) { return group.size(); });
    Random random(m_settings.splitSeed, Purpose::Permutation, ~std::uint64_t{0});
    const auto wanted
        = std::max<std::size_t>(1, std::size_t(double(rows) * m_settings.testFraction + 1e-6));
    std::size_t seen = 0;
    for (RowList& group : groups) {
        seen += group.size();
        while (m_test.size() < (seen * wanted + rows / 2) / rows && group.size() > 1) {
            std::swap(group[random.below(group.size())], group.back());
            m_test.push_back(group.back());
            group.pop_back();
        }
        m_train.insert(m_train.end(), group.begin(), group.end());
    }
    std::ranges::sort(m_train);
    std::ranges::sort(m_test);
}

/// Numbers are standardized. Categories are one-hot and centred; two of them need only one input.
void TableEncoder::addInputs(const TableColumn& column) {
    if (column.categories.size() > maxCategories)
        throw TableError(TableIssue::TooManyCategories, column.title(), maxCategories);
    if (!column.isText()) {
        m_report.inputs.push_back(
            {column.index, {}, scalingOf(column.values, m_train), column.unit});
        m_categoryOfInput.push_back(NAN);
        return;
    }
    std::vector<double> counts(column.categories.size());
    double present = 0;
    for (const std::uint32_t row : m_train)
        if (!std::isnan(column.values[row])) {
            ++counts[std::size_t(column.values[row])];
            ++present;
        }
    for (std::size_t i = counts.size() == 2 ? 1 : 0; i < counts.size(); ++i) {
        m_report.inputs.push_back(
            {column.index, column.categories[i], {counts[i] / std::max(present, 1.0), 1}});
        m_categoryOfInput.push_back(double(i));
    }
}

void TableEncoder::noteMissing(const TableColumn& column, const RowList& rows) {
    if (column.profile.present == column.values.size())
        return;
    const auto missing = [&](std::uint32_t row) { return std::isnan(column.values[row]); };
    const auto count = std::ranges::count_if(rows, missing);
    m_report.missingCells += count;
    if (count > 0)
        m_notes.add(tableNote(TableIssue::MissingInputs, column.title(),
            m_table.lines[*std::ranges::find_if(rows, missing)], count));
}

TableSamples TableEncoder::samplesOf(const RowList& rows) const {
    constexpr std::size_t block = 128; // rows transposed at a time, to stay in the cache
    const std::size_t width = m_report.inputs.size();
    TableSamples samples;
    samples.inputs.resize(rows.size() * width);
    for (std::size_t first = 0; first < rows.size(); first += block)
        for (std::size_t input = 0; input < width; ++input) {
            const TableInput& source = m_report.inputs[input];
            const std::vector<double>& values = m_table.columns[source.column].values;
            const double category = m_categoryOfInput[input];
            for (std::size_t i = first; i < std::min(rows.size(), first + block); ++i) {
                const double value = values[rows[i]];
                samples.inputs[i * width + input]
                    = scaledValue(std::isnan(category + value) ? value : double(value == category),
                        source.scaling);
            }
        }
    for (const std::uint32_t row : rows)
        if (m_report.classes.empty())
            samples.targets.push_back(scaledValue(label().values[row], m_report.target));
        else
            samples.labels.push_back(m_classOfRow[row]);
    return samples;
}

TableData TableEncoder::encode(TableTask task) {
    if (m_table.lines.size() < 5)
        throw TableError(TableIssue::TooFewRows, m_table.lines.size());
    m_report.roles = assignRoles(m_table, m_settings, m_notes);
    m_labelColumn = m_report.labelColumn();
    const RowList rows = labelledRows();
    if (task == TableTask::Auto ? suggestsRegression(label()) : task == TableTask::Regression) {
        if (label().isText())
            throw TableError(TableIssue::TextTarget, label().title());
        const ColumnProfile& profile = label().profile;
        if (profile.whole && 4 * profile.distinct < profile.sampled && suggestsRegression(label()))
            m_notes.add(tableNote(TableIssue::GuessedRegression, label().title()));
        split({rows}, rows.size());
        m_report.target = scalingOf(label().values, m_train);
    } else {
        split(rowsByClass(rows), rows.size());
    }
    for (const TableColumn& column : m_table.columns) {
        m_report.names.push_back(column.name);
        if (m_report.roles[column.index] != ColumnRole::Input)
            continue;
        addInputs(column);
        noteMissing(column, rows);
        if (m_report.inputs.size() > maxCategories)
            throw TableError(TableIssue::TooWide, maxCategories);
    }
    if (rows.size() * m_report.inputs.size() > maxTableValues)
        throw TableError(TableIssue::TooLarge, maxTableValues / 1'000'000);
    m_report.encoding = m_table.encoding;
    m_report.separator = m_table.separator;
    m_report.headerLine = m_table.headerLine;
    m_report.trainRows = std::ssize(m_train);
    for (const std::uint32_t row : m_test)
        m_report.testLines.push_back(m_table.lines[row]);
    m_report.notes = m_notes.list();
    return {m_report, samplesOf(m_train), samplesOf(m_test)};
}

} // namespace

TableData encodeTable(const ParsedTable& table, const DataSettings& settings, TableTask task) {
    return TableEncoder(table, settings).encode(task);
}

} // namespace ringside
