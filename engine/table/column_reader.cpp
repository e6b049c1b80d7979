// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/table/column_reader.h"

#include "engine/table/table_cell.h"

#include <algorithm>
#include <cmath>

namespace ringside {

std::string_view ColumnReader::withoutUnit(std::string_view cell) const {
    const auto parts = m_column.unit.empty() ? std::nullopt : splitUnit(cell);
    return parts ? parts->number : cell;
}

void ColumnReader::read(std::string_view cell, std::int64_t line) {
    constexpr std::size_t enoughEvidence = 8;
    cell = withoutUnit(cell);
    auto value = cellNumber(cell, m_decimal ? m_decimal : '.');
    if (m_decimal == 0 && !value) {
        value = cellNumber(cell, ',');
        m_commaOnly += value.has_value();
    } else if (m_decimal == 0 && value && m_pointOnly < m_commaOnly + enoughEvidence) {
        weighDecimal(cell, *value);
    }
    if (!value && m_leadingCells.size() == m_column.values.size())
        m_leadingCells.push_back(cell);
    m_column.values.push_back(value.value_or(NAN));
    if (value || isMissingNumber(cell))
        return;
    m_units.add(cell);
    if (m_texts++ == 0) {
        m_firstText = cell;
        m_firstTextLine = line;
    }
}

bool ColumnReader::restartWithoutUnit() {
    if (m_categorical || m_texts == 0)
        return false;
    const auto numbers
        = std::ranges::count_if(m_column.values, [](double value) { return !std::isnan(value); });
    m_column.unit = m_units.commonUnit(std::size_t(numbers));
    if (m_column.unit.empty())
        return false;
    m_column.values.clear();
    *this = ColumnReader(std::move(m_column), m_decimal, false);
    return true;
}

void ColumnReader::weighDecimal(std::string_view cell, double withPoint) {
    if (std::ranges::none_of(cell, [](char c) { return c == '.' || c == ','; }))
        m_unmarked += std::abs(withPoint) >= 10;
    else if (!cellNumber(cell, ','))
        ++m_pointOnly;
    else if (m_ambiguous.empty())
        m_ambiguous = cell;
}

char ColumnReader::provenDecimal() const {
    if (m_pointOnly == m_commaOnly || 2 * m_texts > m_column.values.size())
        return 0;
    return m_pointOnly > m_commaOnly ? '.' : ',';
}

/// For a column in which every mark is followed by three digits.
char ColumnReader::guessDecimal(char fileDecimal, char separator) {
    const char mark = m_ambiguous.find(',') == m_ambiguous.npos ? '.' : ',';
    const bool besideIntegers = m_unmarked > 0; // "696" beside "1,411"
    const bool usualPoint = mark == '.' && fileDecimal != ',';
    if ((!besideIntegers && fileDecimal == mark) || (usualPoint && separator != ';'))
        return mark;
    const char other = mark == '.' ? ',' : '.';
    const char decimal = fileDecimal         ? fileDecimal
        : besideIntegers || separator == ',' ? other
                                             : mark;
    m_column.notes.add(tableNote(TableIssue::GuessedDecimal, m_column.title(),
        quotedCell(m_ambiguous), cellOfNumber(cellNumber(m_ambiguous, decimal).value_or(0))));
    return decimal;
}

bool ColumnReader::decide(char fileDecimal, char separator) {
    TableNotes& notes = m_column.notes;
    m_column.profile = profileOf(m_column.values);
    const std::size_t numbers = m_column.profile.present;
    // "5more" beside 2, 3 and 4 is a category; a rare text among numbers is a typo.
    const bool frequent = m_texts > 1 && 50 * m_texts > numbers;
    m_isText = m_categorical || (m_texts > 0 && m_texts >= numbers)
        || (frequent && m_column.looksLikeClasses());
    if (m_isText) {
        m_column.unit.clear();
        if (const auto mixed = m_units.mixedUnitCells(); !m_categorical && !mixed.empty())
            notes.add(tableNote(TableIssue::MixedUnits, m_column.title(), quotedCell(mixed[0]),
                quotedCell(mixed[1])));
        else if (!m_categorical && numbers > 0 && m_column.profile.distinct <= 100)
            notes.add(tableNote(TableIssue::MixedTypes, m_column.title(), quotedCell(m_firstText),
                m_firstTextLine));
        const auto cells = std::move(m_leadingCells);
        if (numbers > 0)
            return true;
        for (std::size_t row = 0; row < cells.size(); ++row)
            reread(row, cells[row]);
        return false;
    }
    if (m_texts > 0)
        notes.add(tableNote(TableIssue::StrayText, m_column.title(), quotedCell(m_firstText),
            m_firstTextLine, m_texts));
    if (m_pointOnly > 0 && m_commaOnly > 0)
        notes.add(tableNote(TableIssue::MixedDecimals, m_column.title()));
    if (m_ambiguous.empty())
        return false;
    m_decimal = provenDecimal() ? provenDecimal() : guessDecimal(fileDecimal, separator);
    return m_decimal == ',';
}

void ColumnReader::reread(std::size_t row, std::string_view cell) {
    double& value = m_column.values[row];
    value = m_isText ? m_categories.add(cell)
                     : cellNumber(withoutUnit(cell), m_decimal).value_or(value);
}

TableColumn ColumnReader::finish() {
    if (m_isText)
        m_categories.finish(m_column, m_categorical);
    if (m_isText || m_decimal == ',')
        m_column.profile = profileOf(m_column.values);
    return std::move(m_column);
}

} // namespace ringside
