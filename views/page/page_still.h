// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/page/page_run.h"

namespace ringside {

/// A card that repeats some moments of the second step without scripts, for previews that run none,
/// such as of files on a phone.
std::string pageStill(const PageRun&);

} // namespace ringside
