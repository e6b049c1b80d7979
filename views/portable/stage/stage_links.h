// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/scene/scene.h"

namespace ringside {

/// All links at rest.
void drawQuietLinks(StageScene&, const StageLayout&, const std::vector<Link>&);
/// The links that were busy lately, thicker the more they carried; live also their rates.
/// `allLinks` is the number of the network's links.
void drawBusyLinks(
    StageScene&, const StageLayout&, const std::vector<LinkFrame>&, std::size_t allLinks);
/// A dashed arrow from a worker in a deadlock to the one that it waits for.
void drawWait(StageScene&, const StageLayout&, Link);
/// A gap with a cross in each direction of a link that is cut.
void drawCut(StageScene&, const StageLayout&, const std::vector<Link>& links, Link cut);

} // namespace ringside
