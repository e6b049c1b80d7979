// SPDX-License-Identifier: GPL-3.0-or-later
// What the colours of the timeline mean.
#include "views/portable/moment/stage_words.h"
#include "views/timeline/timeline_painter.h"

namespace ringside {

void TimelinePainter::paintLegend(QPainter& painter, bool hasServers) const {
    constexpr double side = 12, gap = 14, toWord = 5;
    QRectF room = m_layout.key;
    if (room.isEmpty())
        return;
    painter.setFont(sized(12));
    painter.setPen(m_theme.text);
    for (const auto& [state, activity] : {std::pair{NodeState::Compute, Activity::Computing},
             {NodeState::Send, Activity::Sending}, {NodeState::Wait, Activity::Waiting}}) {
        const QString word = hasServers && state == NodeState::Send
            ? StageText::tr("sending (server: also receiving)")
            : activityWord(activity);
        painter.fillRect(
            QRectF(room.left(), room.center().y() - side / 2, side, side), m_theme.fill(state));
        room.setLeft(room.left() + side + toWord);
        painter.drawText(room, Qt::AlignVCenter | Qt::TextDontClip, word);
        room.setLeft(room.left() + QFontMetricsF(painter.font()).horizontalAdvance(word) + gap);
    }
}

} // namespace ringside
