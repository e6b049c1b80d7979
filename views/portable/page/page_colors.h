// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "views/portable/page/page_text.h"

namespace ringside {

/// The GUI's colours for the placeholders of style.css. The class run-N gets the hue of `hues[N]`.
PageValues pageColors(const std::vector<ArchitectureKind>& hues);

} // namespace ringside
