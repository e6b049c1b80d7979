// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <QString>

#include <vector>

namespace ringside {

/// Points from shaped links that ship with the program, for systems that cannot measure their own.
struct RecordedPoints {
    struct Point {
        Scenario scenario;
        double measuredSeconds = 0, modelSeconds = 0, slowdown = 1;
    };
    Scenario example; ///< the built-in scenario whose architecture and workers were varied
    std::vector<Point> points;
    std::string machine, command;

    /// "Recorded on another computer (…)."
    QString originText() const;
};

/// From resources/data/recorded-links.json.
const RecordedPoints& recordedPoints();

} // namespace ringside
