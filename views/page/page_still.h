// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/page/page_run.h"

namespace ringside {

/// A card with the second round, which moves without scripts, in a loop: for previews that run none
/// (files on a phone, attachments), and it says so.
std::string pageStill(const PageRun&);

} // namespace ringside
