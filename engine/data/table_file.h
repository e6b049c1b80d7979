// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/data/dataset.h"
#include "engine/table/table_data.h"

#include <memory>
#include <string>

namespace ringside {

struct LoadedTable {
    TableReport report;
    std::shared_ptr<const Dataset> train, test;
};

/// The content of a table file, unpacked if it is gzipped. Throws FileError.
std::string tableBytes(const std::string& path);

/// Reads data.path as `data` says. The latest tables are cached until
/// their files change. Throws FileError, or ScenarioError for a wrong setting.
std::shared_ptr<const LoadedTable> loadTable(const DataSettings& data, TableTask task);

void forgetTables();

/// The scenario's table, for the task that its model has.
std::shared_ptr<const LoadedTable> loadTable(const Scenario& scenario);

} // namespace ringside
