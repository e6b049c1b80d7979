// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/python/test_gradients.h"

#include <optional>
#include <string>

namespace ringside::python {

struct WrongElement {
    Rank rank = 0;
    std::size_t index = 0;
    float expected = 0, found = 0;
    std::vector<float> terms; ///< by rank
};
/// The first element that is not the sum of the inputs, within `tolerance` times the sum of
/// their magnitudes.
std::optional<WrongElement> firstWrongElement(
    const Gradients& inputs, const Gradients& results, double tolerance = 0);

/// Names the element and its values.
std::string wrongSumText(const WrongElement&);
/// What went wrong at that element, given the results for markedGradients().
std::string explainWrongSum(const WrongElement&, const Gradients& markedResults);

} // namespace ringside::python
