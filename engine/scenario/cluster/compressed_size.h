// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside {

/// How many of a message's entries top-k sends: keep of them, at least one.
std::int64_t keptEntries(double keep, double entries);
/// Bytes that a message of `bytes` takes when it is compressed: of top-k place and value of each
/// entry that is kept, of sign a bit and of int8 a byte an entry, and 4 more for the scale.
double compressedBytes(const ArchitectureSettings&, double bytes);

} // namespace ringside
