// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdlib>
#include <string_view>

namespace ringside {

/// Whether background threads and worker processes may raise their nice value. The tests set
/// RINGSIDE_KEEP_PRIORITY=1, because any busy program would otherwise starve that work.
inline bool mayLowerPriority() {
    const char* keep = std::getenv("RINGSIDE_KEEP_PRIORITY");
    return !keep || std::string_view(keep) != "1";
}

} // namespace ringside
