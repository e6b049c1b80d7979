// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/adaptation/scenario_request.h"

#include <QString>

namespace ringside {

/// How charts draw a setup, whatever else they show; see FigureSeries.
struct SetupColour {
    static constexpr double faintStrength = 0.4;
    ArchitectureKind kind = ArchitectureKind::Ring;
    int variant = 0;
    bool isFaint = false; ///< for a baseline that would else look like another setup
};
SetupColour colourOfSetup(const Scenario&, bool isFaint = false);
SetupColour colourOfBaseline(const Scenario& own, const Scenario& baseline);
/// Numbers the values of the architecture's main option, from 0 for the default.
int mainOptionVariant(const Scenario&);

// A baseline that lies on none of a chart's curves gets a faint curve of its own.

/// Whether both have the same times, so that one curve stands for both.
bool shareCurve(const Scenario& own, const Scenario& other);
/// Its architecture, and what sets it apart from the closest of the other curves.
QString baselineCurveName(const Scenario& baseline, const std::vector<Scenario>& others);

/// The settings that do not set curves apart.
PathSet pathsOfPoints();

} // namespace ringside
