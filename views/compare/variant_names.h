// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <QStringList>

namespace ringside {

/// Distinct names that say only what differs: "GPipe" and "1F1B", "1 Gbit/s" and "10 Gbit/s".
QStringList variantNames(const std::vector<Scenario>& scenarios);

} // namespace ringside
