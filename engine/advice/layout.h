// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/advice/remedies.h"
#include "engine/prediction/epoch_estimate.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/theory/transformer_step.h"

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
    theory::StepParts parts; ///< they add up to the step time
    std::optional<double> mfu; ///< of a transformer
    double idleFraction = 0; ///< of the workers' time, in which they do not compute
    MemoryRange memory; ///< of the fullest worker; an MLP's is exact
    MemoryVerdict verdict = MemoryVerdict::Fits;
    EstimateSource source = EstimateSource::Approximation;
    bool tied = false; ///< a transformer's estimate cannot tell it from the best layout
    bool needless = false; ///< recomputes, although it fits without and is faster then
    /// Paths of the settings that have an effect in the scenario but not in this layout.
    std::vector<std::string> droppedSettings;

    bool isPossible() const { return status <= LayoutStatus::OverLimit; }
    /// Whether the scenario has exactly this layout, on the same model and cluster.
    bool isLayoutOf(const Scenario&) const;
    double peakBytes() const { return memory.low.total(); }
    bool recomputes() const { return setup.scenario.training.recompute != Recompute::None; }
};

/// Layouts whose estimates differ by less are a tie.
inline constexpr double layoutTie = 0.15;

struct LayoutQuery {
    std::optional<double> memoryLimit; ///< bytes per worker; by default the GPU's memory, if any
    // These apply to transformers.
    std::optional<std::int64_t> globalBatch; ///< by default the scenario's
    std::optional<Recompute> recompute; ///< by default, all kinds are tried
    /// Adds the scenario's own layout, if the search gives its split other micro-batches or
    /// options.
    bool listsOwn = false;
    bool operator==(const LayoutQuery&) const = default;
};

/// Single changes with which a transformer would fit.
struct LayoutRemedies {
    std::optional<int> workers, sequence;
    bool recomputation = false;
};

struct LayoutReport {
    Scenario scenario;
    std::int64_t globalBatch = 0;
    std::optional<double> memoryLimit;
    /// Those that fit, then the tight ones, each by step time; then the others.
    std::vector<Layout> rows;
    LayoutRemedies remedies; ///< empty if a layout fits
    /// A larger global batch that allows more replicas, if a transformer would gain much from them.
    std::optional<std::int64_t> fasterBatch;

    /// Data parallelism without ZeRO and recomputation; null if the batch does not allow it.
    const Layout* plainRow() const;
};

/// The dropped settings of all rows, as paths.
struct DroppedSettings {
    std::vector<std::string> byAll;
    std::vector<std::string> bySplitLayouts; ///< pure data parallelism keeps these
};
DroppedSettings droppedSettingsOf(const std::vector<Layout>&);

} // namespace ringside
