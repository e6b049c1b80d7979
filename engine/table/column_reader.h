// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/table/category_set.h"
#include "engine/table/cell_unit.h"

#include <string_view>

namespace ringside {

/// Infers one column's type and reads its values. The first pass assumes numbers; a second one is
/// needed only for text mixed with numbers, and for numbers whose decimal mark was unclear.
class ColumnReader {
public:
    /// `decimal` is 0 if it is to be inferred. A `categorical` column is read as text, exactly as
    /// written.
    ColumnReader(TableColumn column, char decimal, bool categorical)
        : m_column(std::move(column))
        , m_decimal(decimal)
        , m_categorical(categorical) { }

    void read(std::string_view cell, std::int64_t line);
    /// If the cells so far are numbers with a common unit, forgets them and returns true. The first
    /// pass must then be repeated, and removes the unit.
    bool restartWithoutUnit();
    /// '.' or ',' if the cells allow only that decimal mark, otherwise 0.
    char provenDecimal() const;
    /// True for cells such as "1.411" beside "696".
    bool suggestsThousandsPoints() const {
        return m_unmarked > 0 && m_ambiguous.find('.') != m_ambiguous.npos;
    }
    /// Ends the first pass. `fileDecimal` is what the other columns prove. Returns true if a second
    /// pass is needed.
    bool decide(char fileDecimal, char separator);
    void reread(std::size_t row, std::string_view cell);
    TableColumn finish();

private:
    std::string_view withoutUnit(std::string_view cell) const;
    void weighDecimal(std::string_view cell, double withPoint);
    char guessDecimal(char fileDecimal, char separator);

    TableColumn m_column;
    char m_decimal;
    bool m_categorical;
    bool m_isText = false;
    std::size_t m_pointOnly = 0, m_commaOnly = 0, m_unmarked = 0, m_texts = 0;
    std::string_view m_ambiguous; ///< a cell such as "1,411"
    std::string_view m_firstText;
    std::int64_t m_firstTextLine = 0;
    std::vector<std::string_view> m_leadingCells; ///< those before the first number
    CategorySet m_categories;
    UnitCounter m_units;
};

} // namespace ringside
