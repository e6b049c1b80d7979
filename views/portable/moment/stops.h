// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/round_slice.h"

#include <vector>

namespace ringside {

/// The moments of a step at which a presentation stops, in order. The presenter's title names each.
///
/// Together they show every computation, update, payload message and wait for a slower worker, in
/// as few pictures as possible; the last one is the end of the step. Each lies in the middle of an
/// interval in which nothing starts or ends, so workers that differ by a rounding error are in the
/// same state.
std::vector<Time> stopsOf(const RoundSlice&);

} // namespace ringside
