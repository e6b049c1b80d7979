// SPDX-License-Identifier: GPL-3.0-or-later
// What patterns and crosses on the stage mean, in the row under it.
#include "views/moment/stage_words.h"
#include "views/stage/node_card.h"
#include "views/stage/stage_painter.h"
#include "views/theme/patterns.h"

#include <QFontMetricsF>
#include <QPolygonF>

#include <algorithm>
#include <array>

namespace ringside {

namespace {

struct StateEntry {
    NodeState state;
    QString word;
};

std::array<StateEntry, 4> stateEntries() {
    return {{{NodeState::Compute, StageText::tr("compute")},
        {NodeState::Send, StageText::tr("send, receive")},
        {NodeState::Update, StageText::tr("update")}, {NodeState::Wait, StageText::tr("wait")}}};
}

constexpr double legendMargin = 16, swatch = 22, toWord = 6, between = 16; ///< pixels at scale 1

} // namespace

double StagePainter::legendEnd(QPainter& painter) const {
    const QFontMetricsF metrics(painter.font());
    double x = m_layout.legend.left() + legendMargin * m_frame.scale;
    for (const StateEntry& entry : stateEntries())
        x += (swatch + toWord + between) * m_frame.scale + metrics.horizontalAdvance(entry.word);
    return x;
}

void StagePainter::paintLegend(QPainter& painter) const {
    const double k = m_frame.scale;
    painter.setFont(m_frame.sized(12));
    const QFontMetricsF metrics(painter.font());
    double x = m_layout.legend.left() + legendMargin * k;
    const bool narrow = legendEnd(painter) - between * k > m_layout.legend.right();
    for (const auto& [state, word] : stateEntries()) {
        if (narrow && (state == NodeState::Send || state == NodeState::Update))
            continue;
        const QRectF place(x, m_layout.legend.center().y() - 6 * k, swatch * k, 12 * k);
        paintState(painter, place, state, m_style.theme, m_style.hue, k);
        if (const QColor colour = stateOutline(state, m_style.theme); colour.isValid()) {
            painter.setPen(QPen(colour, k));
            painter.setBrush(Qt::NoBrush);
            painter.drawRect(place);
        }
        painter.setPen(m_style.theme.secondary);
        const double width = metrics.horizontalAdvance(word);
        painter.drawText(QRectF(place.right() + toWord * k, m_layout.legend.top(), width + 2,
                             m_layout.legend.height()),
            Qt::AlignLeft | Qt::AlignVCenter, word);
        x = place.right() + toWord * k + width + between * k;
    }
}

QString StagePainter::controlWords() const {
    return m_eager ? StageText::tr("allreduce starts") : StageText::tr("control message");
}

/// A triangle is what a round of an eager kind is about: its words always have their room.
double StagePainter::signRoom() const {
    if (!m_eager)
        return 0;
    const double words = QFontMetricsF(m_frame.sized(12)).horizontalAdvance(controlWords());
    return words + (9 + toWord + between) * m_frame.scale;
}

/// What discs are full of, where cards have no room for bars.
QString StagePainter::levelWords(const StageFrame& frame) const {
    if (m_plain || frame.nodes.empty() || m_layout.cards.front().style != CardStyle::Disc)
        return {};
    const NodeFrame& node = frame.nodes.front();
    if (node.holding)
        return StageText::tr("fill: memory used");
    if (node.leftOver)
        return StageText::tr("fill: residual");
    if (node.activations)
        return StageText::tr("fill: stored");
    return node.parts.size() > 1 ? StageText::tr("fill: received") : QString();
}

/// Crosses and triangles come and go, and their words with them.
void StagePainter::paintSigns(QPainter& painter, const StageFrame& frame) const {
    const double k = m_frame.scale, arm = 4.5 * k;
    double right = m_layout.legend.right() - 8 * k;
    if (m_layout.traffic == TrafficPlace::LegendRow) {
        const QString words = trafficInRow(painter);
        right -= 16 * k + QFontMetricsF(m_frame.sized(12, true)).horizontalAdvance(words);
    }
    painter.setFont(m_frame.sized(12));
    const QFontMetricsF metrics(painter.font());
    QPointF middle(legendEnd(painter) + arm, m_layout.legend.center().y());
    const auto paintWords = [&](const QString& words) {
        painter.setPen(m_style.theme.secondary);
        painter.drawText(QRectF(middle.x() + arm + toWord * k, m_layout.legend.top(),
                             metrics.horizontalAdvance(words) + 2, m_layout.legend.height()),
            Qt::AlignLeft | Qt::AlignVCenter, words);
        middle.rx() += 2 * arm + (toWord + between) * k + metrics.horizontalAdvance(words);
    };
    const auto fits = [&](const QString& words) {
        return middle.x() + arm + toWord * k + metrics.horizontalAdvance(words) <= right;
    };
    const QString control
        = m_eager ? StageText::tr("allreduce starts") : StageText::tr("control message");
    if (fits(control) && std::ranges::any_of(frame.messages, [](const MessageFrame& message) {
            return message.mark == Mark::Triangle;
        })) {
        painter.setPen(QPen(m_style.hue, 1.6 * k));
        painter.setBrush(m_style.theme.panel);
        painter.drawPolygon(QPolygonF(
            {middle + QPointF(0, -arm), middle + QPointF(arm, arm), middle + QPointF(-arm, arm)}));
        paintWords(control);
    }
    const QString compressed = StageText::tr("compressed (outline: full size)");
    if (fits(compressed) && std::ranges::any_of(frame.messages, &MessageFrame::compressed)) {
        painter.setPen(QPen(m_style.hue, 1.2 * k, Qt::DashLine));
        painter.setBrush(m_style.theme.panel);
        painter.drawEllipse(middle, 6 * k, 6 * k);
        painter.setPen(Qt::NoPen);
        painter.setBrush(m_style.hue);
        painter.drawEllipse(middle, 2 * k, 2 * k);
        paintWords(compressed);
    }
    if (const QString sum = StageText::tr("sum in transit"); !m_memory.empty() && fits(sum)) {
        painter.setPen(QPen(m_style.hue, 2 * k));
        painter.setBrush(m_style.theme.panel);
        painter.drawEllipse(middle, 5 * k, 5 * k);
        paintWords(sum);
    }
    if (const QString weights = StageText::tr("weights"); !m_memory.empty() && fits(weights)) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(m_style.hue);
        painter.drawRoundedRect(QRectF(middle - QPointF(5, 5) * k, QSizeF(10, 10) * k), 2, 2);
        paintWords(weights);
    }
    if (const QString level = levelWords(frame); !level.isEmpty() && fits(level)) {
        NodeFrame half; // as full as a disc can look
        half.parts = {1, 0};
        half.leftOver = frame.nodes.front().leftOver;
        painter.setPen(QPen(m_style.theme.border, 1.5 * k));
        painter.setBrush(m_style.theme.panel);
        painter.drawEllipse(middle, 6 * k, 6 * k);
        paintLevel(painter, m_frame, middle, 5 * k, half);
        paintWords(level);
    }
    const QString cut = StageText::tr("cut link");
    if (frame.cuts.empty() || !fits(cut))
        return;
    painter.setPen(QPen(m_style.culpritInk(), 2 * k, Qt::SolidLine, Qt::RoundCap));
    painter.drawLine(middle - QPointF(arm, arm), middle + QPointF(arm, arm));
    painter.drawLine(middle - QPointF(arm, -arm), middle + QPointF(arm, -arm));
    paintWords(cut);
}

} // namespace ringside
