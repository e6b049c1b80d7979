// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/reasons/reasons.h"

#include <QString>

namespace ringside {

/// The one quantity that decides a comparison, with its value on each side: "Hops per step", "14
/// hops" and "6".
struct DecidingComparison {
    QString quantity, baseline, own;
    bool isMemory = false; ///< a longer step is then the price

    bool isEmpty() const { return quantity.isEmpty(); }
    /// For screen readers.
    QString text() const;
    bool operator==(const DecidingComparison&) const = default;
};

/// An explanation in words.
struct CauseText {
    QString sentence; ///< of at most maxCauseWords
    DecidingComparison deciding;
    QString calculation; ///< from the parts of both steps to the headline
};
inline constexpr int maxCauseWords = 25;

CauseText causeText(
    const Explanation& explanation, const StepBreakdown& own, const StepBreakdown& baseline);
/// The sentence for explainMemory().
QString memoryCauseText(const Reason& reason);

/// For counts that may have a fraction.
QString threeDigits(double value);

} // namespace ringside
