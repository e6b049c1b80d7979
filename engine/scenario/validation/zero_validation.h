// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside {

/// The settings that a ZeRO stage cannot be combined with.
std::vector<Fault> zeroContradictions(const Scenario&);

} // namespace ringside
