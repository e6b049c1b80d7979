// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/range_argument.h"

#include "engine/base/error.h"
#include "engine/base/whole_range.h"

#include <sstream>

namespace ringside {

StepRange roundsFrom(const std::string& text) {
    const auto range = wholeRangeFrom(text);
    if (!range || range->first < 1)
        throw ScenarioError(
            "--rounds", "must be a step such as 3, or a range such as 3..5, got " + text);
    return {range->first - 1, range->last - 1};
}

std::vector<int> workerCounts(const std::string& text) {
    constexpr Step most = 4096;
    std::vector<int> counts;
    std::istringstream parts(text + ' '); // a comma at the end has nothing behind it
    for (std::string part; std::getline(parts, part, ',');) {
        if (parts.eof())
            part.pop_back();
        const auto range = wholeRangeFrom(part);
        if (range && range->last > most)
            throw ScenarioError("--workers",
                "must be at most " + std::to_string(most) + ", got " + std::to_string(range->last));
        if (!range || range->first < 1)
            throw ScenarioError("--workers",
                "must be a number (4), a list (1,2,4) or a range (1..8), got \"" + text + '"');
        for (Step workers = range->first; workers <= range->last; ++workers)
            counts.push_back(static_cast<int>(workers));
    }
    return counts;
}

} // namespace ringside
