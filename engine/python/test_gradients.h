// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <vector>

namespace ringside::python {

/// One vector per rank.
using Gradients = std::vector<std::vector<float>>;

enum class GradientPattern : std::uint8_t {
    /// Small integers of both signs, with zeros, ties and sums that cancel. They add exactly.
    Integers,
    EqualRanks, ///< the same integers on every rank
    OneRankOnly, ///< integers on the last rank, zeros on the others
    Fractions, ///< of both signs and many magnitudes; their sums depend on the order
};

/// The same on every machine, so that a failure can be repeated. `variant` selects other values.
Gradients seededGradients(GradientPattern, int workers, int length, unsigned variant = 0);
/// Fractions from the operating system's random source, which no rank can compute from its own.
Gradients secretGradients(int workers, int length);
/// Rank r supplies 4^r, so that the digits of a sum count each rank's contributions.
Gradients markedGradients(int workers, int length);
/// From the same source as secretGradients().
std::uint32_t secretSeed();

} // namespace ringside::python
