// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/adaptation/scenario_request.h"

namespace ringside {

/// One side of a comparison, stated as changes, so that it follows the current scenario.
struct Variant {
    std::optional<ArchitectureKind> architecture; ///< none: that of its base
    std::optional<Scenario> origin; ///< its base in place of the current scenario
    PathSet paths; ///< the settings that it takes from `values`
    Scenario values;
    std::string runFile; ///< a saved run, whose scenario is `origin` once it is known
    std::optional<Scenario> layout; ///< whose split it gives a base with the same workload

    /// Takes over what differs between `shown`, its adapted scenario, and `edited`. A saved run
    /// thereby becomes a scenario to run.
    Variant withEdit(const Scenario& shown, const Scenario& edited) const;
    ScenarioRequest appliedTo(const ScenarioRequest& base) const;
    bool operator==(const Variant&) const = default;
};

/// Gives `base` the model and cluster that an architecture needs, except for the `fixed` fields.
std::vector<Adjustment> shareRequirements(
    ScenarioRequest& base, ArchitectureKind, const PathSet& fixed = {});

struct AdaptedVariants {
    std::vector<Adaptation> variants;
    /// Changes of the model or cluster that one architecture needs, and that all variants get.
    Adaptation shared;
};

/// The variants' scenarios, with the same model, cluster and global batch unless
/// they change these themselves. The current scenario's faults and Python code are left out.
AdaptedVariants adaptVariants(const ScenarioRequest& current, const std::vector<Variant>& variants);

} // namespace ringside
