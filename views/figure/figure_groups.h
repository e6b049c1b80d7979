// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/figure/figure.h"

namespace ringside {

/// Replaces a row per node with means over consecutive workers, where there are too many to draw.
/// The first `workers` rows must be the workers. Servers, and stragglers among bars, stay apart.
void groupManyRows(Figure&, int workers);

} // namespace ringside
