// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <array>
#include <optional>
#include <span>
#include <string_view>

namespace ringside {

/// A network that people know, as the fields of a scenario's cluster.
struct NetworkPreset {
    std::string_view id;
    std::string_view name;
    double bandwidthBitsPerS; ///< of one direction
    double latencyS; ///< one way
    double jitterS;
    double loss; ///< share of segments that are lost once
};

/// From slow to fast: home Wi-Fi, 100 Mbit/s, gigabit and 10 gigabit Ethernet, a data centre. Round
/// numbers of the order that such networks have; wired ones without jitter and loss, so that the
/// formulas hold for them.
std::span<const NetworkPreset> networkPresets();
/// The scenario on that network: all nodes alike, everything else as it is.
Scenario withPreset(const Scenario&, const NetworkPreset&);
/// The preset whose numbers the scenario has; null when it has none's.
const NetworkPreset* presetOf(const Scenario&);

/// Named sets of the policies that the paper on eager-SGD (arXiv 1908.04207) and its released code
/// leave open or decide differently; and synchronous SGD with backup workers (Chen et al., 2016,
/// arXiv 1604.00981), which is a quorum with other policies.
enum class EagerPreset : std::uint8_t {
    Idealised, ///< late gradients are added up, every result is applied in order
    AsInPaper, ///< only the newest result can be read; models are copied every 10 epochs
    BackupWorkers, ///< eager-quorum: the first Q gradients make the step, others are thrown away
    AsReleased, ///< late gradients are dropped, workers walk through every round, every 33rd is
                ///< full
};

struct EagerPresetInfo {
    EagerPreset preset;
    std::string_view id;
    std::string_view name;
    std::string_view summary; ///< one sentence
};
inline constexpr std::array<EagerPresetInfo, 4> eagerPresets{{
    {EagerPreset::Idealised, "idealised", "Idealised",
        "A late gradient is kept and sent in a later allreduce. Every worker applies every "
        "allreduce result in order."},
    {EagerPreset::AsInPaper, "as-in-the-paper", "As published",
        "As in arXiv 1908.04207: a late worker applies only the newest allreduce result, and the "
        "model replicas are synchronized every 10 epochs."},
    {EagerPreset::AsReleased, "as-released", "As released",
        "As in the released eager-SGD code: late gradients are dropped, and a late worker catches "
        "up round by round. Every 33rd round waits for all workers, and rank 0 broadcasts its "
        "model every 10 epochs."},
    {EagerPreset::BackupWorkers, "backup-workers", "Backup workers",
        "Each step uses the first gradients to arrive, until the quorum is reached. Gradients from "
        "the slower (backup) workers are dropped."},
}};

/// The architecture with the preset's policies; all else stays, also the quorum. Backup workers are
/// of eager-quorum.
ArchitectureSettings withPreset(ArchitectureSettings, EagerPreset);
/// The preset whose policies these are; none if they are somebody's own.
std::optional<EagerPreset> presetOf(const ArchitectureSettings&);

} // namespace ringside
