// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/advice/advice.h"
#include "engine/scenario/parallel_grid.h"

namespace ringside {

/// In the order of the ranking. The last five are reasons why a layout is impossible.
enum class LayoutStatus : std::uint8_t {
    Fits,
    OverLimit, ///< with every schedule and micro-batch count
    UnevenBatch, ///< the replicas do not divide the global batch
    TooFewLayers,
    OddLayers, ///< tensor parallelism splits pairs of layers
    NarrowLayer, ///< fewer hidden units than tensor ranks
    Invalid, ///< see Layout::error
};
inline constexpr std::array<std::string_view, 7> layoutStatusIds{"fits", "over_limit",
    "uneven_batch", "too_few_layers", "odd_layers", "narrow_layer", "invalid"};

/// One way to arrange the workers as replicas x pipeline stages x tensor ranks.
struct Layout {
    /// With the fastest schedule and micro-batch count that fit, or else with the least memory.
    /// Without a split, micro-batches are gradient accumulation steps.
    ParallelGrid grid;
    LayoutStatus status = LayoutStatus::Fits;
    Fault error;

    // The rest is set only if the layout is possible.
    Setup setup;
    double stepSeconds = 0;
    double idleFraction = 0; ///< of the workers' time, in which they do not compute
    double peakBytes = 0; ///< of the fullest worker, activations included
    bool simulated = true; ///< else too large for that, and estimated by formula
    /// Paths of the settings that have an effect in the scenario but not in this layout.
    std::vector<std::string> droppedSettings;

    bool isPossible() const { return status <= LayoutStatus::OverLimit; }
};

/// All layouts of the scenario's workers: those that fit into `memoryLimit` bytes per worker,
/// fastest first, then the others. Each trains on the scenario's global batch, and compute time is
/// proportional to the number of samples. Only pure data parallelism, a ring, uses the
/// scenario's overlap, compression and allreduce table. Planned faults and changes are left out.
///
/// Throws ScenarioError if the scenario states a gradient size instead of layers, and RunStopped
/// if `keepGoing` returns false.
std::vector<Layout> rankLayouts(
    const Setup&, std::optional<double> memoryLimit, const KeepGoing& keepGoing = {});

/// The dropped settings of all rows, as paths.
struct DroppedSettings {
    std::vector<std::string> byAll;
    std::vector<std::string> bySplitLayouts; ///< pure data parallelism keeps these
};
DroppedSettings droppedSettingsOf(const std::vector<Layout>&);

} // namespace ringside
