// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/scene/scene.h"

namespace ringside {

/// A message as it stands on the stage.
struct PlacedMark {
    const MessageFrame* message = nullptr;
    QPointF centre;
    QPointF direction; ///< unit vector of travel
    double radius = 0; ///< half its height
    double width = 1; ///< relative to its height
    bool isBehindAnother = false; ///< in a queue, where its tip would cover that one
    bool isFaded = false; ///< see StageLayout::followed
    double reach = 0; ///< of a dash: how much further than its radius it extends to either end

    QRectF box() const {
        return {centre - QPointF(width, 1) * radius, centre + QPointF(width, 1) * radius};
    }
};

/// How much of each message is drawn. With more than 24 of them, or no space between the nodes,
/// they are dashes without words. With more than 64, they also lose their tips.
enum class MarkDetail : std::uint8_t { Labelled, Dashes, DashesWithoutTips };
/// `inTransit` does not count faded messages.
MarkDetail markDetail(std::size_t inTransit, const StageLayout&);
MarkDetail markDetail(const StageFrame&, const StageLayout&);
/// Whether the place of a message depends on the others, because they queue or evade each other.
bool marksInteract(const StageLayout&);

/// In the order of the frame's messages.
std::vector<PlacedMark> placeMarks(const StageFrame&, const StageLayout&, MarkDetail);
inline std::vector<PlacedMark> placeMarks(const StageFrame& frame, const StageLayout& layout) {
    return placeMarks(frame, layout, markDetail(frame, layout));
}
SceneShape markShape(const PlacedMark&, const StageLayout&, MarkDetail);

} // namespace ringside
