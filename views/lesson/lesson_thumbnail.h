// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/lesson/prepared_lesson.h"
#include "views/portable/theme/theme.h"

#include <QRectF>

#include <vector>

class QPainter;

namespace ringside {

/// A small timeline: the first steps of the run that a lesson asks about, with one row per node.
struct LessonThumbnail {
    struct Interval {
        QRectF rect; ///< within the unit square
        NodeState state = NodeState::Wait;
    };
    std::vector<Interval> intervals;

    void paint(QPainter& painter, const QRectF& rect, const Theme& theme) const;
};

/// Simulates, so it belongs on a background thread. Empty if the lesson cannot be simulated.
LessonThumbnail simulateThumbnail(const LessonSource& source);

} // namespace ringside
