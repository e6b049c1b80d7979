// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QTest>

namespace ringside {

/// Each nested layout needs its own pass of the event loop. On a busy machine, a single qWait()
/// may make only one.
inline void waitForLayout(int minimumMs) {
    constexpr int passes = 10;
    for (int pass = 0; pass < passes; ++pass)
        QTest::qWait(minimumMs / passes);
}

} // namespace ringside
