// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/advice/layout.h"

#include <functional>

namespace ringside {

/// Ranks a transformer's layouts by formula, with one row per grid, ZeRO stage and kind of
/// recomputation. Each has its best micro-batch size, sequence parallelism and overlap. The
/// scenario's own layout does not matter, except that a pipeline keeps its schedule. The leading
/// rows get the estimator's time, which is simulated where the formula does not cover them.
LayoutReport rankTransformerLayouts(
    const Scenario&, const LayoutQuery& = {}, const std::function<bool()>& keepGoing = {});

} // namespace ringside
