// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/trace/events.h"

#include <QString>

#include <array>
#include <span>

namespace ringside {

/// A server's row in *Time per worker* without the causes of waiting.
struct NodeTimes {
    std::array<double, 3> seconds{}; ///< computing, sending and waiting
    QString sendingText, waitingText; ///< "link busy 79 %" and "idle 21 %"
};

/// A server waits while its link receives, but is not idle then. `receiving` is that part of its
/// wait, which counts as sending. The texts give shares of `wholeSeconds`.
NodeTimes serverTimes(std::array<double, 3> seconds, Time receiving, double wholeSeconds);

/// The fractions of the median worker's time in which it computes, sends and waits. A worker that
/// has finished waits until `elapsed`.
std::array<double, 3> medianWorkerShares(std::span<const NodeAccount>, int workers, Time elapsed);

} // namespace ringside
