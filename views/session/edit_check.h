// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <QString>

#include <functional>

namespace ringside {

/// Returns the scenario that an edit would lead to, after adaptation.
using EditPreview = std::function<Scenario(const Scenario& edited)>;

/// Empty unless the scenario names a data file that cannot be read.
QString missingDataText(const Scenario&);

/// Why an edit must be refused, in the user's language; empty if it is acceptable. An invalid
/// scenario can be repaired one error at a time.
QString editError(const Scenario& before, const Scenario& after);

} // namespace ringside
