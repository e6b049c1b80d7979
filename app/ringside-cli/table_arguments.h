// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/table/table_data.h"

#include <string>
#include <vector>

namespace CLI {
class App;
}

namespace ringside {

struct RunResult;

/// --label and --task.
class TableArguments {
public:
    void addTo(CLI::App& command);
    /// `assignments` with those that --label stands for.
    std::vector<std::string> withLabel(std::vector<std::string> assignments) const;
    TableTask task() const;

private:
    std::string m_label, m_task;
};

/// Throws ScenarioError if two runs of a sweep have one model, but tables that need different ones.
void requireEqualTableShapes(const Scenario& first, const Scenario& other);

/// Prints how the scenario's table is read, and its warnings, on standard error. It prints nothing
/// for other data, or for a table that cannot be read: commands that need the data report that.
void reportTable(const Scenario& scenario);

/// Warns if a finished run on a table is no better than always predicting the largest class.
void warnAboutMajorityClass(const RunResult& result);

} // namespace ringside
