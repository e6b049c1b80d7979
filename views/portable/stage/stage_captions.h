// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "views/portable/moment/stage_frame.h"

#include <QString>

#include <array>
#include <cstdint>
#include <vector>

namespace ringside {

/// How fast links are, where workers stand in several racks.
struct RackWords {
    QString inside, between, note;
};
RackWords rackWords(const Scenario&);
/// Above the two trees of a double tree.
std::array<QString, 2> treeHeadings(const Scenario&);

/// Above the card of a straggler, or of the worker that arrived last; otherwise empty.
QString badgeText(const NodeFrame&);
/// Below a card: its role in this round, its machine, or that it has rejoined.
QString footerText(const NodeFrame&);

} // namespace ringside
