// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/record/checked_row.h"

#include "engine/base/shown_text.h"

#include <sqlite3.h>

#include <cmath>
#include <limits>

namespace ringside {

CheckedRow::CheckedRow(const Statement& statement, const std::string& path, std::string_view table)
    : m_statement(statement.handle())
    , m_path(path)
    , m_table(table)
    , m_number(sqlite3_column_int64(statement.handle(), 0)) { }

void CheckedRow::fail(std::string_view what, const std::string& problem) const {
    throw FileError(phrase("%1 is damaged: in table %2, row %3", {m_path, m_table, m_number})
        + cliOnly(", " + std::string(what) + ' ' + problem) + '.');
}

int CheckedRow::nextOfType(std::string_view what, int type, std::string_view typeName) {
    ++m_column;
    if (sqlite3_column_type(m_statement, m_column) != type)
        fail(what, "is not " + std::string(typeName));
    return m_column;
}

std::int64_t CheckedRow::integer(std::string_view what, std::int64_t low, std::int64_t high) {
    const int column = nextOfType(what, SQLITE_INTEGER, "a whole number");
    const std::int64_t value = sqlite3_column_int64(m_statement, column);
    if (value < low || value > high)
        fail(what,
            "is " + std::to_string(value) + ", not between " + std::to_string(low) + " and "
                + std::to_string(high));
    m_last = value;
    return value;
}

std::int64_t CheckedRow::count(std::string_view what) {
    return integer(what, 0, std::numeric_limits<std::int64_t>::max() / 4096);
}

Time CheckedRow::time(std::string_view what, Time least) {
    return {integer(what, least.ps, farthestTime)};
}

bool CheckedRow::flag(std::string_view what) {
    return integer(what, 0, 1) == 1;
}

Bytes CheckedRow::size(std::string_view what) {
    const double value = real(what);
    if (!(value >= 0) || std::isinf(value))
        fail(what, "is not a valid size");
    return {value};
}

double CheckedRow::real(std::string_view what) {
    ++m_column;
    const int type = sqlite3_column_type(m_statement, m_column);
    if (type == SQLITE_NULL)
        return std::numeric_limits<double>::quiet_NaN();
    if (type != SQLITE_FLOAT && type != SQLITE_INTEGER)
        fail(what, "is not a number");
    return sqlite3_column_double(m_statement, m_column);
}

std::string CheckedRow::text(std::string_view what, std::size_t longest) {
    const int column = nextOfType(what, SQLITE_TEXT, "a string");
    const auto* bytes = reinterpret_cast<const char*>(sqlite3_column_text(m_statement, column));
    const auto length = static_cast<std::size_t>(sqlite3_column_bytes(m_statement, column));
    if (!bytes || length > longest)
        fail(what, "is longer than " + std::to_string(longest) + " bytes");
    return shownText({bytes, length}); // a node's last words may be anything
}

} // namespace ringside
