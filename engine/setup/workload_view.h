// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/workload.h"

#include <QString>

namespace ringside {

/// lackOf() in the reader's language.
QString lackText(const Scenario&, Capability);
/// In GiB for a GPU's memory, and in decimal units otherwise.
QString memoryAmountText(const Scenario&, double bytes);
/// "per epoch", or "per 256 sequences"; see reportedPartOfEpoch().
QString perReportedPartText(const Scenario&);
/// "1.2 s per epoch"; `seconds` are those of the reported part.
QString reportedTimeText(const Scenario&, double seconds);

} // namespace ringside
