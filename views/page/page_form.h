// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "views/portable/page/page_text.h"

#include <QString>

#include <string>
#include <vector>

namespace ringside {

/// What makes one kind of page of the player in resources/page.
struct PageForm {
    std::string markup; ///< its file there
    std::vector<std::string> styles, scripts; ///< of its own, behind the player's
    std::vector<ArchitectureKind> hues; ///< what each run-0, run-1 ... has the colour of
};

/// The whole page: the form with its phrases and `values`, the player, the window's colours, and a
/// policy that lets nothing else run and loads nothing.
std::string finishedPage(const PageForm&, const PagePhrases&, PageValues values);

/// JSON that no reader of HTML takes for the end of its block.
std::string inBlock(std::string json);

} // namespace ringside
