// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "engine/table/table_data.h"

#include <string>
#include <vector>

namespace ringside {

/// Whether the file has a table's extension, gzipped or not, or starts like a known data format,
/// and holds no scenario or run.
bool isTable(const std::string& path);

/// The first built-in scenario with the user's table as its data. The model
/// is not fitted yet.
Scenario tableTemplate(const std::string& path);

/// Sets the input and output widths, the loss, the batch size and the learning rate to suit a
/// table.
Scenario fittedToTable(Scenario scenario, const TableReport& report);

/// Sets only the input and output widths. False if they fit already, or there is no readable table.
bool fitLayersToTable(Scenario& scenario);

/// A scenario that trains on the table, read as the assignments ("data.label=kind") say. The caller
/// applies all of them afterwards. Throws FileError or ScenarioError.
Scenario scenarioOfTable(const std::string& path, const std::vector<std::string>& assignments = {},
    TableTask task = TableTask::Auto);

} // namespace ringside
