// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/code/script_trace.h"

namespace ringside {

/// Among how many workers a shared uplink is divided: the bytes that a rack sends to other racks,
/// divided by those of its busiest worker. That is 1 for a single ring, and the whole rack for an
/// all-to-all. Broadcasts, which mostly belong to the setup, and scatters do not count.
double scriptUplinkSharers(const ScriptTrace&, int rackSize);

} // namespace ringside
