// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "engine/table/table_column.h"
#include "engine/table/table_note.h"

#include <set>
#include <string>
#include <vector>

namespace ringside {

inline constexpr std::size_t maxTableValues = 200'000'000;

/// A table's typed columns, before any of them is chosen as the label.
struct ParsedTable {
    std::string encoding;
    char separator = ',';
    std::int64_t headerLine = 0; ///< 0 if there is no header
    std::vector<TableColumn> columns;
    std::vector<std::int32_t> lines; ///< of each row in the file, from 1
    std::int64_t skippedRows = 0;
    TableNotes notes; ///< about the file; each column has its own
};

/// Parses a file's content. Throws TableError, or ScenarioError for a wrong setting.
ParsedTable parseTable(std::string bytes, const DataSettings& settings);

/// Resolves a comma-separated list of column names, numbers from 1, "first" and "last". Throws
/// ScenarioError, naming `field`, for an unknown column.
std::set<std::size_t> columnsNamed(
    const std::vector<TableColumn>& columns, const std::string& list, const std::string& field);

} // namespace ringside
