// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/table/table_note.h"

#include <cstdint>
#include <string>
#include <vector>

namespace ringside {

inline constexpr std::size_t maxCategories = 65536;
/// An input with more categories is dropped, unless data.keep names it.
inline constexpr std::size_t maxOneHotCategories = 100;

/// Statistics of a column's values, without the missing ones.
struct ColumnProfile {
    std::size_t present = 0;
    double min = 0, max = 0;
    bool whole = true; ///< all are integers
    bool increasing = true; ///< strictly
    // These three describe a sample of at most a few thousand rows.
    std::size_t sampled = 0, distinct = 0, mostFrequent = 0;
};
ColumnProfile profileOf(const std::vector<double>& values);

struct TableColumn {
    std::size_t index = 0;
    std::string name; ///< empty if the header gives none
    std::vector<double>
        values; ///< per row: a number, an index into `categories`, or NaN if missing
    std::vector<std::string> categories; ///< sorted; empty for numbers
    ColumnProfile profile;
    std::string unit; ///< removed from the cells, such as "kg"
    TableNotes notes; ///< about the cells; reported only if the column is used

    bool isText() const { return !categories.empty(); }
    /// Text that rarely repeats, such as names. Above maxCategories, `values` is incomplete.
    bool isFreeText() const;
    /// Text or a few integers, which repeat.
    bool looksLikeClasses() const;
    /// For messages: the quoted name, or the number from 1.
    std::string title() const;
};

} // namespace ringside
