// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/prediction/epoch_estimate.h"

#include <QString>

namespace ringside {

/// "predicted", "simulated" or "approximate", translated.
QString sourceText(EstimateSource source);

} // namespace ringside
