// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/compare/comparison_figures.h"

namespace ringside {

inline NamedRuns namedRuns(const RunComparison& comparison) {
    return {{"A", std::make_shared<const ComparedRun>(comparison.first)},
        {"B", std::make_shared<const ComparedRun>(comparison.second)}};
}

} // namespace ringside
