// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ringside {

struct NumberWithUnit {
    std::string_view number, unit;
};

/// Splits cells such as "878.3 kg", "16GB" and "USD 12". Ordinals such as "4th" have no unit.
std::optional<NumberWithUnit> splitUnit(std::string_view cell);

/// Finds out whether the text cells of a column are numbers with one unit. The cells must outlive
/// it.
class UnitCounter {
public:
    /// Takes a cell that is neither a plain number nor missing.
    void add(std::string_view cell);

    /// The unit of nearly all cells, or empty. `plainNumbers` counts the column's other cells.
    std::string commonUnit(std::size_t plainNumbers) const;
    /// One cell per unit if the column has a few different units, otherwise nothing.
    std::vector<std::string_view> mixedUnitCells() const;

private:
    struct Unit {
        std::string key; ///< equal for "Year" and "years"
        std::string_view text, firstCell;
        bool hasSeveralNumbers = false;
    };
    bool holdsQuantities() const;

    std::vector<Unit> m_units;
    std::size_t m_quantities = 0, m_texts = 0;
};

} // namespace ringside
