// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "engine/table/record_scanner.h"
#include "engine/table/table_note.h"

#include <string>
#include <string_view>
#include <vector>

namespace ringside {

/// Where a table's cells are.
struct TableLayout {
    char separator = ',';
    std::size_t width = 0; ///< fields per record
    TableRecord header; ///< line 0 if there is none
    std::vector<std::string> names; ///< one per column; empty where there is none
    std::int64_t firstDataLine = 1;

    /// True if the record has `width` cells, apart from empty ones at its end.
    bool fits(const TableRecord& record) const;
};

/// Infers the layout from the start of `text`, where the settings leave it open. Throws TableError.
TableLayout detectLayout(std::string_view text, const DataSettings& settings, TableNotes& notes);

} // namespace ringside
