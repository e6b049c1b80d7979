// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/answer/price.h"
#include "views/figure/figure.h"

#include <span>

namespace ringside {

class RunStore;

/// Each node's memory, stacked as weights, gradients, optimizer state and peak activations.
Figure memoryPurposeFigure(const RunStore&);
/// One bar per run, for its largest worker.
Figure memoryPurposeFigure(std::span<const RunStore* const> runs, const QStringList& names);

/// The same for a baseline and the current setup.
Figure memoryPurposeFigure(const PricePair<Scenario>&, const QStringList& names);

/// A transformer's current layout and the latest others, the largest first, against the GPU's
/// memory. Setups that differ only in their timing share a bar.
Figure layoutMemoryFigure(const std::vector<Scenario>& tried, const Scenario& current);

} // namespace ringside
