// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <string>

namespace CLI {
class App;
}

namespace ringside {

/// --python and --trust: the two ways in which the command line allows code to run.
class PythonArguments {
public:
    void addTo(CLI::App& command);
    /// The scenario with the code of --python in place of its own. Throws ScenarioError if it
    /// still has code that --trust does not name, or if code and scenario do not fit.
    Scenario appliedTo(Scenario) const;

private:
    std::string m_file, m_trusted;
};

} // namespace ringside
