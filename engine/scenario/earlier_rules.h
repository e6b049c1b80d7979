// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside {

/// Whether Scenario::earlierRules can change the result.
bool dependsOnEarlierRules(const Scenario&);

/// The scenario that gives the result which releases up to a235a982 gave for this one. It has
/// Scenario::earlierRules only where that matters.
Scenario withEarlierRules(Scenario);

/// Whether Scenario::unawaitedSends can change the result. Up to 9b121172, an overlapped step of an
/// allreduce ended before its messages had left. Equal workers on equal links have always sent
/// theirs by then.
bool dependsOnAwaitedSends(const Scenario&);

/// Whether a transformer's per-layer exchanges of ZeRO stages 2 and 3 run beside its passes.
bool overlapsShardExchanges(const Scenario&);

} // namespace ringside
