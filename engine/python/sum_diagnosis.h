// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <optional>
#include <string>
#include <vector>

namespace ringside::python {

/// One vector per rank.
using Gradients = std::vector<std::vector<float>>;

/// Seeded small integers, whose sums are exact in any order.
Gradients integerGradients(int workers, int length);
/// Seeded fractions, whose sums depend on the order.
Gradients fractionalGradients(int workers, int length);
/// Rank r supplies 4^r, so that the digits of a sum count each rank's contributions.
Gradients markedGradients(int workers, int length);

struct WrongElement {
    Rank rank = 0;
    std::size_t index = 0;
    float expected = 0, found = 0;
};
/// The first element that is not the sum of the inputs, within a relative `tolerance`.
std::optional<WrongElement> firstWrongElement(
    const Gradients& inputs, const Gradients& results, double tolerance = 0);

/// What went wrong at that element, given the results for markedGradients().
std::string explainWrongSum(const WrongElement&, const Gradients& markedResults);

} // namespace ringside::python
