// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/cluster_damage.h"
#include "views/portable/theme/theme.h"
#include "views/theme/fill_painter.h"
#include "views/timeline/lane_boxes.h"
#include "views/timeline/message_lines.h"
#include "views/timeline/step_details.h"
#include "views/timeline/timeline_layout.h"
#include "views/timeline/wait_finder.h"

#include <QBrush>
#include <QFont>
#include <QPainter>

#include <array>

namespace ringside {

/// A fault or a live change, marked where it took effect.
struct TimelineChange {
    Time at;
    QString words; ///< "W3 frozen"
    QString sentence; ///< the same for the tool tip
};

/// What the lanes show.
struct TimelineScene {
    const Lanes& lanes;
    const TimelineAxis& axis;
    AxisRange range;
    const std::vector<WaitInterval>& waits; ///< by node and begin, as far as they are explained
    const WaitInterval* selected = nullptr;
    Rank lane = noRank; ///< whose name is marked
    std::vector<std::size_t> epochStarts = {}; ///< index of the first round of each epoch
    std::vector<TimelineChange> changes = {}; ///< by time
    std::vector<Absence> absences = {}; ///< of dead nodes
    std::vector<MessageEvent> messages = {}; ///< drawn from lane to lane, as far as there is room
    std::optional<MessageEvent> message = {}; ///< the one that is selected
    std::vector<MachineRow> machines = {}; ///< with their clocks
    std::optional<std::size_t> current = {}; ///< index of the round that the animation shows
    std::vector<TimelinePass> passes = {}; ///< by time

    std::vector<Slowdown> stragglers() const {
        return lanes.computes().stragglers(axis.timeAt(range.from), axis.timeAt(range.to));
    }
};

/// Draws the timeline on any device. On a screen, boxes end at whole pixels.
class TimelinePainter {
public:
    TimelinePainter(const TimelineLayout&, const Theme&, const QFont&, bool screen);

    /// Everything that stays while the lens plays.
    void paintScene(QPainter&, const TimelineScene&) const;
    void paintHeader(
        QPainter&, const QString& subtitle, double right, const QString& name = {}) const;
    /// The states and marks, where the layout has a key. Otherwise the marks that the animation's
    /// key does not explain stand in the header, before `right`; returns where they begin.
    double paintLegend(QPainter&, const TimelineScene&, double right) const;
    /// Describes the selection: over the title if it fits before `right`, otherwise at the bottom.
    void paintSentence(QPainter&, const QString&, double right) const;
    /// A sentence in the middle, while there are no lanes.
    void paintEmpty(QPainter&, const QString&) const;
    /// The lens's moment, at a place between the plot's edges.
    void paintPlayhead(QPainter&, double x) const;

    double x(const TimelineScene&, Time) const;
    /// The messages that are drawn as lines between lanes.
    std::vector<MessageLine> shownMessageLines(const TimelineScene&) const;
    /// Whether any allgather or reduce-scatter has room for its label, and any pass for its
    /// bracket.
    bool labelsCollectives(const TimelineScene&) const;
    bool marksPasses(const TimelineScene&) const;

private:
    /// A box in the colour of `state`, and its meaning.
    struct LegendEntry {
        QString text;
        NodeState state = NodeState::Wait;
        bool overlapped = false; ///< the box has a strip
    };
    std::vector<LegendEntry> legendOfMarks(const TimelineScene&) const;
    void paintNames(QPainter&, const TimelineScene&) const;
    void paintRounds(QPainter&, const TimelineScene&) const;
    QRectF currentLabelRect(const TimelineScene&) const;
    void paintCurrent(QPainter&, const TimelineScene&) const;
    void paintAxis(QPainter&, const TimelineScene&) const;
    void paintEpochs(QPainter&, const TimelineScene&, std::size_t first, std::size_t last) const;
    void paintLane(QPainter&, const TimelineScene&, Rank) const;
    void paintLane(QPainter&, const QRectF& lane, const std::vector<LaneBox>&) const;
    /// A strip under a computation, for as long as the node also sends.
    void paintOverlap(QPainter&, const TimelineScene&, Rank, const std::vector<LaneBox>&) const;
    /// Names a sharded worker's allgathers and reduce-scatters where they have room.
    void paintCollectives(QPainter&, const TimelineScene&, Rank) const;
    /// The place and text of each label.
    std::vector<std::pair<QRectF, QString>> collectiveLabels(const TimelineScene&, Rank) const;
    /// The ends of a pass within the plot; none if it is too narrow.
    std::optional<std::pair<double, double>> bracketOf(
        const TimelineScene&, const TimelinePass&) const;
    void paintPasses(QPainter&, const TimelineScene&) const;
    void paintLegendEntry(QPainter&, const QRectF& row, const LegendEntry&) const;
    QRectF placeOf(const QRectF& lane, const LaneBox&) const;
    void paintMessages(QPainter&, const TimelineScene&) const;
    void paintEnd(QPainter&, const TimelineScene&, const MessageEvent&) const;
    void paintAbsences(QPainter&, const TimelineScene&) const;
    void paintChanges(QPainter&, const TimelineScene&) const;
    void paintSelection(QPainter&, const TimelineScene&) const;
    void paintArrow(QPainter&, const QPointF& from, const QPointF& to) const;
    QFont sized(int pixels, bool bold = false) const;

    const TimelineLayout& m_layout;
    Theme m_theme;
    QFont m_font;
    bool m_screen;
    std::vector<FillPainter> m_fills; ///< by NodeState
};

} // namespace ringside
