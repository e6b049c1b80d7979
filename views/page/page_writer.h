// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/page/page_request.h"

namespace ringside {

/// A run as one web page that plays anywhere and loads nothing: its rounds as the window's stage
/// tells them, charts, numbers, the scenario. Any thread. Throws FileError (also for a run
/// without a complete round) and PageStopped.
std::string pageText(const PageRequest& request);
/// The same as a file, which appears whole or not at all.
void writePage(const PageRequest& request, const std::string& path);

} // namespace ringside
