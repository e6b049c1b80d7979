// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QtGlobal>

namespace ringside {

/// The value for the tier that `packaging/test.sh --tier` chose. A test program that is started
/// directly runs the standard tier.
template <class Value>
Value byTier(Value quick, Value standard, Value full) {
    const QByteArray tier = qgetenv("RINGSIDE_TIER");
    if (tier == "quick")
        return quick;
    return tier == "full" ? full : standard;
}

inline bool isFullTier() {
    return byTier(false, false, true);
}

/// The reason for QSKIP in a function that only the full tier runs.
inline constexpr const char* fullTierOnly = "only in the full tier";

} // namespace ringside
