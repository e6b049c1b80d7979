// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/run_store.h"

#include <cstddef>
#include <optional>

namespace ringside {

struct ChangeEffect {
    std::size_t round = 0; ///< index into RunStore::rounds()
    Time moment;
};

/// The first moment that shows a changed setting or slowdown: the start of the next step or, if
/// compute times have changed, of the last affected worker's next gradient. Empty while that step
/// is incomplete.
std::optional<ChangeEffect> firstEffectOf(const ChangeEvent&, const RunStore&);

/// Whether the change gives a worker other compute times.
bool affectsComputeTimes(const ChangeEvent&);

} // namespace ringside
