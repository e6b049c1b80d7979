// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/figure/figure.h"

namespace ringside {

class RunStore;

/// Each node's memory, stacked as weights, gradients, optimizer state and peak activations.
Figure memoryPurposeFigure(const RunStore&);

} // namespace ringside
