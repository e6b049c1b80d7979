// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/scenario/forecast.h"

#include <vector>

namespace ringside {

/// For the scenario's number of workers: which synchronous architecture takes the shortest step at
/// which size of the model, from 1 kB to 1 GB or the scenario's size, smallest first. The last one
/// has no upper end.
struct FastestBelow {
    ArchitectureKind kind = ArchitectureKind::Ring;
    std::optional<double> bytes; ///< W up to which it wins
};
std::vector<FastestBelow> fastestBySize(const Scenario& scenario, double computeSeconds);
/// The same as a sentence: "With 8 workers: below 110 kB recursive doubling is fastest, ..."
QString crossoverSentence(const Scenario& scenario, const std::vector<FastestBelow>& parts);

} // namespace ringside
