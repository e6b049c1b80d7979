// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/table/parsed_table.h"
#include "engine/table/table_report.h"

namespace ringside {

/// One role per column, with exactly one label and at least one input. Adds a note for every guess.
/// Throws TableError, or ScenarioError for an unknown column in the settings.
std::vector<ColumnRole> assignRoles(
    const ParsedTable& table, const DataSettings& settings, TableNotes& notes);

} // namespace ringside
