// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/stage_frame.h"

#include <array>
#include <optional>
#include <span>
#include <vector>

namespace ringside {

/// The run as it is now, averaged over its newest rounds: at full speed single states and messages
/// come and go too fast to be seen.
struct LiveState {
    struct Node {
        /// Of recent cluster time, per NodeState; sum 1 (or all 0). A server's Send includes the
        /// time in which it only receives.
        std::array<double, 5> shares{};
        double bytesPerSecond = 0; ///< payload sent
        std::int64_t messages = 0; ///< sent since the run began
    };
    struct Traffic {
        Link link;
        double bytesPerSecond = 0;
    };
    Step step = 0; ///< newest complete round
    double roundsPerSecond = 0; ///< per second of cluster time
    std::vector<Node> nodes;
    std::vector<Traffic> links;
    std::optional<Rank> slow; ///< computes longest and arrived last in most of the newest rounds
    bool empty() const { return nodes.empty(); }
};

/// So many of the newest rounds make it.
inline constexpr std::size_t liveRounds = 8;
/// `newest`: complete rounds that follow each other, by time. `accounts`: by rank, as they are now.
LiveState liveStateOf(std::span<const RoundSlice> newest, std::span<const NodeAccount> accounts,
    const Scenario& scenario);

/// Cards with shares of time, links with rates, no messages.
StageFrame frameOf(const LiveState&, const Scenario&);

} // namespace ringside
