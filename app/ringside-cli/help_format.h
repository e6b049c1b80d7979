// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace CLI {
class App;
}

namespace ringside {

/// Gives --help one layout under every version of CLI11, and lists the program's commands by task.
/// Call it before adding the commands, which inherit it.
void useHelpFormat(CLI::App& program);

} // namespace ringside
