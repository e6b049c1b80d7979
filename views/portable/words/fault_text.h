// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <QString>

namespace ringside {

/// "File or folder: must name the CSV file": a fault of a scenario, the field named as the set-up
/// names it.
QString faultText(const Fault& fault);

} // namespace ringside
