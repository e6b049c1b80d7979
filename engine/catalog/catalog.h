// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/cluster/topology.h"

#include <string>

namespace ringside {

/// What becomes of the others when a worker dies, and when one is frozen, in a sentence each; said
/// before a run.
struct LossPolicy {
    std::string death, freeze;
};
LossPolicy lossPolicy(const ArchitectureSettings&);

} // namespace ringside
