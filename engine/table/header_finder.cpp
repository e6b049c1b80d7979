// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/table/header_finder.h"

#include "engine/table/cell_unit.h"
#include "engine/table/column_names.h"
#include "engine/table/table_cell.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <string>

namespace ringside {

namespace {

class HeaderFinder {
public:
    HeaderFinder(const std::vector<TableRecord>& records, const TableLayout& layout);

    /// The first record that looks like a sample.
    std::size_t firstSample() const;
    /// The record before `sample` that names the most columns; `sample` if there is none.
    std::size_t headerAbove(std::size_t sample) const;
    /// For a record without text above numbers, such as "0,1,2" or the header of a text-only table.
    bool isHeader(const TableRecord& record) const;
    /// Counts the record's cells of this type in numeric columns.
    std::size_t count(const TableRecord& record, CellType type) const;
    bool hasNumbers() const { return std::ranges::count(m_numeric, true) > 0; }

private:
    static std::size_t filled(const TableRecord& record) {
        return record.cells.size() - std::size_t(std::ranges::count(record.cells, ""));
    }
    /// True for ",price" or ",0": pandas and R leave the columns of the index unnamed.
    bool isIndexHeader(const TableRecord& record) const;
    bool recurs(const TableRecord& record, std::size_t column) const;
    bool sharesUnit(const TableRecord& record, std::size_t column) const;

    const std::vector<TableRecord>& m_records;
    const TableLayout& m_layout;
    std::vector<const TableRecord*> m_fitting;
    std::vector<bool> m_numeric;
    std::size_t m_minFilled; ///< a title row has fewer nonempty cells
};

HeaderFinder::HeaderFinder(const std::vector<TableRecord>& records, const TableLayout& layout)
    : m_records(records)
    , m_layout(layout) {
    for (const TableRecord& record : records)
        if (layout.fits(record))
            m_fitting.push_back(&record);
    std::vector<int> balance(layout.width);
    std::vector<std::size_t> sizes;
    for (std::size_t i = m_fitting.size() / 2; i < m_fitting.size(); ++i) {
        sizes.push_back(filled(*m_fitting[i]));
        for (std::size_t column = 0; column < layout.width; ++column) {
            const CellType type = cellType(m_fitting[i]->cells[column]);
            balance[column] += (type == CellType::Number) - 4 * (type == CellType::Text);
        }
    }
    for (const int votes : balance)
        m_numeric.push_back(votes > 0);
    std::ranges::sort(sizes);
    m_minFilled = sizes[sizes.size() / 2] / 2 + 1;
}

std::size_t HeaderFinder::count(const TableRecord& record, CellType type) const {
    std::size_t found = 0;
    for (std::size_t column = 0; column < std::min(record.cells.size(), m_layout.width); ++column)
        found += m_numeric[column] && cellType(record.cells[column]) == type;
    return found;
}

bool HeaderFinder::recurs(const TableRecord& record, std::size_t column) const {
    return std::ranges::any_of(m_fitting, [&](const TableRecord* other) {
        return other->cells[column] == record.cells[column] && other->cells != record.cells;
    });
}

bool HeaderFinder::sharesUnit(const TableRecord& record, std::size_t column) const {
    const auto own = splitUnit(record.cells[column]),
               other = splitUnit(m_fitting.back()->cells[column]);
    return own && other && own->unit == other->unit;
}

bool HeaderFinder::isIndexHeader(const TableRecord& record) const {
    constexpr std::size_t maxLevels = 3;
    const auto levels = std::size_t(
        std::ranges::find_if_not(record.cells, &std::string_view::empty) - record.cells.begin());
    if (!m_layout.fits(record) || levels == 0 || levels > maxLevels)
        return false;
    bool named = true, numbered = true;
    for (std::size_t column = levels; column < m_layout.width; ++column) {
        named &= cellType(record.cells[column]) == CellType::Text && !recurs(record, column)
            && !sharesUnit(record, column);
        numbered &= record.cells[column] == std::to_string(column - levels);
    }
    // ",0" could also be a sample with a gap, unless the first columns identify the rows.
    std::set<std::vector<std::string_view>> keys;
    for (const TableRecord* row : m_fitting)
        numbered &= row->cells[0].find_first_of(".,") == std::string_view::npos
            && keys.emplace(row->cells.begin(), row->cells.begin() + std::ptrdiff_t(levels)).second;
    return named || numbered;
}

std::size_t HeaderFinder::firstSample() const {
    const auto isSample = [this](const TableRecord& record) {
        return m_layout.fits(record) && filled(record) >= m_minFilled
            && count(record, CellType::Text)
            < std::max<std::size_t>(1, count(record, CellType::Number));
    };
    const auto hasNames = [this](const TableRecord& record) {
        return m_layout.fits(record) && count(record, CellType::Text) > 1
            && count(record, CellType::Number) == 0;
    };
    // A line of export details may contain a number; the header then follows it.
    const auto start = m_records.begin(),
               early = start + std::min<std::ptrdiff_t>(5, std::ssize(m_records) / 2);
    const auto names = std::find_if(start, early, hasNames);
    const bool sparseAbove = names != early && std::all_of(start, names, [&](const auto& record) {
        return filled(record) < filled(*names);
    });
    const auto found = std::find_if(sparseAbove ? names : start, m_records.end(), isSample);
    return std::size_t((found == m_records.end() ? m_fitting.front() : &*found) - m_records.data());
}

std::size_t HeaderFinder::headerAbove(std::size_t sample) const {
    std::size_t best = sample, bestScore = 0;
    for (std::size_t i = 0; i < sample; ++i) {
        const TableRecord& record = m_records[i];
        const std::size_t size = record.cells.size();
        const bool shifted
            = size + 1 == m_layout.width || (size == m_layout.width + 1 && record.cells[0] == "#");
        const auto texts = std::size_t(std::ranges::count(record.cells, CellType::Text, cellType));
        const bool hasNames
            = m_layout.fits(record) ? count(record, CellType::Text) > 0 : shifted && texts == size;
        if ((filled(record) < m_minFilled || !hasNames) && !isIndexHeader(record))
            continue;
        std::set<std::string_view> names(record.cells.begin(), record.cells.end());
        names.erase("");
        const bool adjacent = m_records[i + 1].line == record.line + 1;
        const std::size_t score = 4 * std::min(names.size(), m_layout.width)
            + (m_layout.fits(record) ? 2 : 0) + adjacent;
        if (score > bestScore) {
            best = i;
            bestScore = score;
        }
    }
    return best;
}

bool HeaderFinder::isHeader(const TableRecord& record) const {
    if (isIndexHeader(record))
        return true;
    std::vector<double> numbers;
    std::size_t texts = 0, recurringTexts = 0, newNumbers = 0;
    for (std::size_t column = 0; column < m_layout.width; ++column) {
        const std::string_view cell = record.cells[column];
        if (const auto number
            = cellNumber(cell, '.') ? cellNumber(cell, '.') : cellNumber(cell, ',')) {
            numbers.push_back(*number);
            newNumbers += !recurs(record, column);
        } else if (!isMissingNumber(cell)) {
            ++texts;
            if (recurs(record, column) || sharesUnit(record, column))
                ++recurringTexts;
            else if (cell.size() > 1 && labelHint(cell) >= LabelHint::Likely
                && cell.find_first_of("0123456789") == cell.npos)
                return true;
        }
    }
    if (4 * recurringTexts > texts)
        return false;
    if (numbers.empty())
        return texts > 0 && !hasNumbers();
    // Column numbers, years or wavelengths rise in equal steps.
    if (numbers.size() > 3 && numbers.back() == 0)
        numbers.pop_back(); // an unnamed pandas Series
    const double step = numbers.size() > 1 ? numbers[1] - numbers[0] : 1;
    const auto uneven = [step](double a, double b) { return b - a != step; };
    if (step <= 0 || numbers[0] != std::floor(numbers[0])
        || std::ranges::adjacent_find(numbers, uneven) != numbers.end())
        return false;
    if (numbers.size() > 3 || count(record, CellType::Text) > 0)
        return true;
    if (step != 1 || texts > 0)
        return step == 1 && (numbers.size() > 1 || numbers[0] == 0);
    return numbers[0] == 0 ? newNumbers > 0 : numbers[0] == 1 && 2 * newNumbers > numbers.size();
}

} // namespace

void findHeader(const std::vector<TableRecord>& records, TableLayout& layout, TableNotes& notes) {
    const HeaderFinder finder(records, layout);
    const std::size_t sample = finder.firstSample();
    std::size_t header = finder.headerAbove(sample), data = sample;
    const bool weak = header == sample || !finder.hasNumbers();
    if (weak && finder.isHeader(records[sample])) {
        header = data++;
        if (finder.hasNumbers())
            notes.add(tableNote(TableIssue::GuessedHeader, records[header].line));
    }
    if (header < data) {
        layout.header = records[header];
        while (data > header + 1 && finder.count(records[data - 1], CellType::Number) > 0)
            --data; // an incomplete sample
    }
    if (data == records.size())
        throw TableError(TableIssue::NoRows);
    layout.firstDataLine = records[data].line;
    if (const std::size_t skipped = data - (header < data); skipped > 0)
        notes.add(
            tableNote(TableIssue::SkippedPreamble, records[header == 0 ? 1 : 0].line, skipped));
}

} // namespace ringside
