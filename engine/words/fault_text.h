// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <QString>

namespace ringside {

/// A validation error in the user's language, with labels instead of field paths: "File or folder:
/// must name the CSV file."
QString faultText(const Fault& fault);
/// False if faultText() shows the message as it is, as for a syntax error in a scenario file.
bool hasGuiText(const Fault& fault);

} // namespace ringside
