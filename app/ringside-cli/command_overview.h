// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace CLI {
class App;
}

namespace ringside {

/// Makes --help list the program's commands by task, one line each. Call it after adding them.
void useCommandOverview(CLI::App& program);

} // namespace ringside
