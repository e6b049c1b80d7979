// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDeadlineTimer>
#include <QTest>

namespace ringside {

/// How long a test waits for a condition. It only ends a test that hangs, so it leaves room for a
/// slow and busy machine.
inline constexpr int hangTimeoutMs = 120'000;

} // namespace ringside

// Qt's own QTRY macros give up after five seconds. Every batch of tests includes these instead.
#define RINGSIDE_WAIT_THEN(condition, check)                                                       \
    do {                                                                                           \
        const QDeadlineTimer hangDeadline(::ringside::hangTimeoutMs);                              \
        for (int pollMs = 0; !(condition) && !hangDeadline.hasExpired(); pollMs = 50)              \
            QTest::qWait(pollMs);                                                                  \
        check;                                                                                     \
    } while (false)

#undef QTRY_VERIFY
#undef QTRY_VERIFY2
#undef QTRY_COMPARE
#define QTRY_VERIFY(condition) RINGSIDE_WAIT_THEN(condition, QVERIFY(condition))
#define QTRY_VERIFY2(condition, message) RINGSIDE_WAIT_THEN(condition, QVERIFY2(condition, message))
#define QTRY_COMPARE(actual, expected)                                                             \
    RINGSIDE_WAIT_THEN((actual) == (expected), QCOMPARE(actual, expected))
