// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <utility>

namespace ringside {

/// The causes of a step's time, in the order in which they are removed.
enum class StepPart : std::uint8_t {
    Stragglers,
    SlowLinks, ///< of single nodes
    Loss,
    Jitter,
    Transfer, ///< disappears with unlimited bandwidth
    Latency,
    Update, ///< of a server
    Compression,
    Bubble, ///< from here on, no setting removes a part
    UnevenSplit,
    Recomputation,
    Compute
};
inline constexpr int stepPartCount = std::to_underlying(StepPart::Compute) + 1;

/// Seconds per step. A part is negative if its cause hides more time than it costs.
struct StepParts {
    std::array<double, stepPartCount> seconds{};

    double& operator[](StepPart part) { return seconds.at(std::to_underlying(part)); }
    double operator[](StepPart part) const { return seconds.at(std::to_underlying(part)); }
    /// Of the parts from `first` to `last`.
    double sum(StepPart first = StepPart::Stragglers, StepPart last = StepPart::Compute) const;
    double communication() const { return sum(StepPart::SlowLinks, StepPart::Latency); }
    double idleStages() const { return sum(StepPart::Bubble, StepPart::UnevenSplit); }
};

/// The scenario without this cause, and without those before it.
Scenario withoutCauses(Scenario scenario, StepPart last);
/// The same cluster with links that take no time. Its stragglers stay.
Scenario withFreeLinks(Scenario scenario);

/// Seconds per step of a variant of a scenario; none if that is unknown.
using StepTimer = std::function<std::optional<double>(const Scenario&)>;

/// Splits a step of `seconds`: each part is the time that disappears when its cause is removed.
/// `calibratedSeconds` is the time of a batch if the scenario's compute times are measured.
std::optional<StepParts> stepParts(
    const Scenario& scenario, double seconds, const StepTimer& timer, double calibratedSeconds = 0);

/// Seconds per step that a transformer's tensor allreduces take, by the formula.
double tensorAllreduceSeconds(const Scenario& scenario);

/// Compute if nothing else is worth naming. Communication competes as a whole, and so does the
/// idle time of stages. The result is then the part that takes more than half of it, or else
/// Transfer.
StepPart largestCost(const StepParts& parts);

} // namespace ringside
