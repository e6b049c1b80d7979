// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/shaping/shaped_network.h"

#include <optional>

namespace ringside {

/// Times a transfer between the first two nodes, which takes about 30 ms, and returns its rate over
/// the intended one. A single node needs no link, and gets 1. Throws ShapingUnavailable if the rate
/// is off by over 5 %, and Error.
double checkedLinkRate(const ShapedNetwork&);

/// Builds and checks two links to find out.
std::optional<ShapingUnavailable> whyShapingIsUnavailable();

} // namespace ringside
