// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace ringside {

/// In one run. Larger clusters can only be simulated.
inline constexpr int maxWorkerProcesses = 256;
/// The largest cluster that the GUI's lists offer for training.
inline constexpr int maxListedWorkers = 32;

} // namespace ringside
