// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/setup/table_overview.h"

#include "engine/data/table_file.h"
#include "engine/table/table_cell.h"
#include "engine/words/error_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

struct TableOverviewText {
    Q_DECLARE_TR_FUNCTIONS(TableOverviewText)
};

/// These name the preview's controls where the engine's messages name scenario fields.
constexpr std::pair<TableIssue, const char*> previewPatterns[]{
    {TableIssue::GuessedDecimal,
        QT_TRANSLATE_NOOP("TableOverviewText",
            "In column %1, %2 was read as %3. If this is wrong, choose the decimal mark above.")},
    {TableIssue::StrayText,
        QT_TRANSLATE_NOOP("TableOverviewText",
            "In column %1, text such as %2 in line %3 counts as missing (cells: %4). To read the "
            "column as categories, check Categorical.")},
    {TableIssue::MergedSpelling,
        QT_TRANSLATE_NOOP("TableOverviewText",
            "In column %1, %2 was read as %3. To keep both, check Categorical.")},
    {TableIssue::DroppedId,
        QT_TRANSLATE_NOOP("TableOverviewText",
            "Dropped column %1, which looks like a row number or ID. To use it, check its box.")},
    {TableIssue::PossibleId,
        QT_TRANSLATE_NOOP("TableOverviewText",
            "Column %1 is an input, but may be a row number or ID. To leave it out, clear its "
            "box.")},
    {TableIssue::DroppedText,
        QT_TRANSLATE_NOOP("TableOverviewText",
            "Dropped column %1, which has too many distinct text values, such as %2. Convert dates "
            "and values with units to plain numbers; to one-hot encode it, check its box.")},
    {TableIssue::GuessedLabel,
        QT_TRANSLATE_NOOP("TableOverviewText",
            "Column %1 was chosen as the label, but it could also be column %2. Choose under "
            "Label.")},
    {TableIssue::LabelCopy,
        QT_TRANSLATE_NOOP("TableOverviewText",
            "Input column %1 matches the label one to one, which inflates the accuracy. To leave "
            "it out, clear its box.")},
    {TableIssue::OneColumn,
        QT_TRANSLATE_NOOP("TableOverviewText",
            "Line %1 has one column, but an input and a label are needed. Check the separator.")},
    {TableIssue::Ragged,
        QT_TRANSLATE_NOOP("TableOverviewText",
            "Many lines have the wrong number of fields. Line %1: expected %3, found %2. Check the "
            "quotes and the separator.")},
    {TableIssue::NoInputs,
        QT_TRANSLATE_NOOP("TableOverviewText",
            "No column is left as an input. Check the separator and the boxes of the columns.")},
    {TableIssue::OneClass,
        QT_TRANSLATE_NOOP("TableOverviewText",
            "The label, column %1, has only one value. Choose another column under Label, such as "
            "%2.")},
    {TableIssue::NotClasses,
        QT_TRANSLATE_NOOP("TableOverviewText",
            "The label, column %1, has too many different values for classification. Choose "
            "another column under Label, or Regression under Task.")},
};

QString translatedNote(const TableNote& note) {
    std::vector<std::string> values(note.arguments.begin(), note.arguments.end());
    for (const auto& [issue, text] : previewPatterns)
        if (issue == note.issue)
            return QString::fromStdString(
                filledPattern(TableOverviewText::tr(text).toStdString(), values));
    return errorText(note.message());
}

TableOverview::Column columnOverview(const ParsedTable& table, const TableColumn& column) {
    QStringList examples;
    for (std::size_t row = 0; row < std::min<std::size_t>(3, column.values.size()); ++row) {
        const double value = column.values[row];
        examples << QString::fromStdString(std::isnan(value) ? "?"
                : column.isText()                            ? column.categories[std::size_t(value)]
                                                             : cellOfNumber(value))
                        .left(40);
    }
    const bool named = !column.name.empty() && column.name.size() < 100
        && column.name.find_first_of(",\"") == std::string::npos
        && std::ranges::count(table.columns, column.name, &TableColumn::name) == 1;
    return {column.index,
        column.name.empty() ? TableOverviewText::tr("Column %1").arg(column.index + 1)
                            : QString::fromStdString(column.name).left(40),
        examples.join(QStringLiteral(" · ")),
        named ? column.name : '#' + std::to_string(column.index + 1), column.isText()};
}

QString reportSummary(const TableReport& report) {
    constexpr std::size_t maxClasses = 8;
    QStringList classes;
    for (std::size_t i = 0; i < std::min(report.classes.size(), maxClasses + 1); ++i)
        classes << (i < maxClasses ? QString::fromStdString(report.classes[i]).left(24)
                                   : QStringLiteral("…"));
    return TableOverviewText::tr("Rows: %L1 for training, %L2 for testing. Inputs: %L3.")
               .arg(report.trainRows)
               .arg(report.testLines.size())
               .arg(report.inputs.size())
        + u' '
        + (classes.isEmpty() ? TableOverviewText::tr("Regression with one output.")
                             : TableOverviewText::tr("Classes (%L1): %2")
                                   .arg(report.classes.size())
                                   .arg(classes.join(QStringLiteral(", "))));
}

} // namespace

TableOverview readTableOverview(const Scenario& scenario, std::optional<TableTask> task) {
    constexpr std::size_t maxColumns = 1000;
    TableOverview overview;
    try {
        const ParsedTable table = parseTable(tableBytes(scenario.data.path), scenario.data);
        for (const TableColumn& column : table.columns)
            if (column.index < maxColumns || &column == &table.columns.back())
                overview.columns.push_back(columnOverview(table, column));
        const TableReport& report = overview.report.emplace(
            task ? encodeTable(table, scenario.data, *task).report : loadTable(scenario)->report);
        overview.summary = reportSummary(report);
        for (const TableNote& note : report.notes)
            overview.warnings << translatedNote(note);
    } catch (const TableError& error) {
        overview.summary = translatedNote(error.note());
    } catch (const std::exception& error) {
        overview.summary = errorText(error);
    }
    return overview;
}

} // namespace ringside
