// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/round_slice.h"
#include "views/timeline/timeline_painter.h"

#include <span>

namespace ringside {

/// What a picture of the timeline contains besides the three states.
struct TimelineMarks {
    bool straggler = false, overlappedSending = false, messageLines = false;
    bool collectives = false, passes = false; ///< of a sharded model
    bool shares = false; ///< steps are so narrow that a lane shows each state's share
};

/// The timeline of consecutive steps, for figures and videos. It needs no widget.
class TimelinePicture {
public:
    /// `slices` must not be empty.
    TimelinePicture(const Scenario&, std::span<const RoundSlice> slices,
        const std::vector<ChangeEvent>& changes);

    const Lanes& lanes() const { return m_lanes; }
    const TimelineAxis& axis() const { return m_axis; }
    double preferredHeight() const;
    /// `range` is in seconds.
    void paint(QPainter&, const QRectF& area, const Theme&, const QFont&, AxisRange range,
        std::optional<Time> playhead = {}) const;
    /// Of paint() with an area of this width and the preferred height.
    TimelineMarks marks(double width, AxisRange range) const;

private:
    TimelineLayout layoutIn(const QRectF& area) const;
    TimelineScene sceneOf(const TimelineLayout&, AxisRange range) const;

    Lanes m_lanes;
    TimelineAxis m_axis;
    std::vector<std::vector<MessageEvent>> m_messages; ///< by step, each once
    std::vector<TimelinePass> m_passes;
    std::vector<TimelineChange> m_changes;
    std::vector<Absence> m_absences;
    std::vector<WaitInterval> m_noWaits;
};

/// Faults and live changes in the timeline's words, by time.
std::vector<TimelineChange> timelineChanges(const std::vector<ChangeEvent>&, int workers);

} // namespace ringside
