// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/table/table_column.h"

#include <string_view>
#include <unordered_map>
#include <vector>

namespace ringside {

/// Numbers the distinct texts of a column. The cells must outlive it.
class CategorySet {
public:
    /// Returns a provisional index, or NaN once there are more than maxCategories texts.
    double add(std::string_view cell);

    /// Sets the column's categories and replaces its provisional indices. Unless `exact`, spellings
    /// that differ only in case or a final period may be merged.
    void finish(TableColumn& column, bool exact) const;

private:
    std::unordered_map<std::string_view, std::size_t> m_indices;
    std::vector<std::size_t> m_counts;
};

} // namespace ringside
