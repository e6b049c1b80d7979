// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/cluster/compressed_size.h"

#include <algorithm>
#include <cmath>

namespace ringside {

std::int64_t keptEntries(double keep, double entries) {
    constexpr double rounding = 1e-12; // 7 % of 100 are 7, though 0.07 is a little more in binary
    return std::max<std::int64_t>(
        1, static_cast<std::int64_t>(std::ceil(keep * entries * (1 - rounding))));
}

double compressedBytes(const ArchitectureSettings& settings, double bytes) {
    const double entries = bytes / 4;
    switch (settings.compression) {
    case Compression::None:
        break;
    case Compression::TopK:
        return 8 * static_cast<double>(keptEntries(settings.keep, entries));
    case Compression::Sign:
        return std::ceil(entries / 8) + 4;
    case Compression::Int8:
        return entries + 4;
    }
    return bytes;
}

} // namespace ringside
