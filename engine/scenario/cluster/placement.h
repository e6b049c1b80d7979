// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <vector>

namespace ringside {

/// Which machine each rank is on. Neighbours stand together; a machine gets at least one node, and
/// the more the more cores it has. There are as many nodes as machines, or more.
std::vector<int> placeNodes(int nodes, const std::vector<int>& cores);

} // namespace ringside
