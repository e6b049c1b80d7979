// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/prediction/epoch_estimate.h"
#include "views/portable/theme/theme.h"

#include <QString>

namespace ringside {

class Measurements;

/// The estimate as one line of arithmetic, in rich text.
QString calculationHtml(const ModelInput& input, const EpochEstimate& estimate);
/// The corrected equation term by term, then the published one, and how both compare with the
/// simulation and with runs. Not for a transformer.
QString equationText(const Scenario& scenario, const ModelInput& input,
    const EpochEstimate& estimate, const Measurements& measurements, const Theme& theme);
/// The same for memory: what the worker that needs most keeps in it.
QString memoryText(const Scenario& scenario);

} // namespace ringside
