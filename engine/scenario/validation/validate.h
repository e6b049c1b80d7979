// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside {

/// The part of validate() that looks at one field at a time.
std::vector<Fault> outOfRange(const Scenario&);
/// The part that compares fields; every single one must be in range.
std::vector<Fault> contradictions(const Scenario&);

/// Of these, what concerns overlap, units and compression.
std::vector<Fault> sendingContradictions(const Scenario&);
/// Whether the run could outlast the range of cluster time.
std::vector<Fault> durationFaults(const Scenario&);
/// What concerns faults, jitter and loss.
std::vector<Fault> faultContradictions(const Scenario&);
/// And what concerns planned changes, when all else is well.
std::vector<Fault> changeContradictions(const Scenario&);

} // namespace ringside
