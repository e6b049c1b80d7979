// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/adaptation/variant.h"
#include "views/charts/chart_catalog.h"
#include <array>

namespace ringside {

struct ReadyMadePair {
    QString title;
    std::vector<Variant> variants;
    bool needsStraggler = false;
    /// Those that show its point.
    std::array<OfferedChart, 2> charts{{{ChartKind::Waiting}, {ChartKind::Accuracy}}};
};

/// Comparisons that a course needs, based on `current`.
std::vector<ReadyMadePair> readyMadePairs(const Scenario& current);
/// For a setup without a baseline: its architecture and eager-SGD, or a script on two networks.
ReadyMadePair defaultPair(const Scenario& current);
/// The first variant takes a newly chosen architecture, unless the variants have it already.
void followArchitecture(std::vector<Variant>& variants, ArchitectureKind kind);

} // namespace ringside
