// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/card_pills.h"

#include "views/moment/stage_words.h"

#include <QFontMetricsF>

namespace ringside {

namespace {

/// Where the node is. Returns where its label ends.
double paintMachine(
    QPainter& painter, const StageStyle& style, const QPointF& left, const QString& machine) {
    painter.setFont(style.sized(9.5, true));
    const QFontMetricsF metrics(painter.font());
    const QString words = metrics.elidedText(machine, Qt::ElideMiddle, 62 * style.scale);
    const double right = left.x() + metrics.horizontalAdvance(words) + 10 * style.scale;
    paintPill(painter, style, {right, left.y()}, words, style.theme.track, style.theme.text);
    return right;
}

/// On the lower edge at the left: gradients that are ready and not handed in.
void paintBuffer(
    QPainter& painter, const StageStyle& style, const QRectF& card, const NodeFrame& node) {
    painter.setFont(style.sized(9.5, true));
    const double width
        = QFontMetricsF(painter.font()).horizontalAdvance(node.buffer) + 10 * style.scale;
    // A low card has its parts close to the edge.
    const double below = (card.height() < 50 * style.scale ? 6 : 4) * style.scale;
    paintPill(painter, style, {card.left() + 8 * style.scale + width, card.bottom() + below},
        node.buffer, style.theme.panel, style.theme.text);
}

} // namespace

void paintPill(QPainter& painter, const StageStyle& style, const QPointF& right,
    const QString& words, const QColor& ground, const QColor& ink) {
    painter.setFont(style.sized(9.5, true));
    const double width = QFontMetricsF(painter.font()).horizontalAdvance(words) + 10 * style.scale;
    const double height = 14 * style.scale;
    const QRectF box(right.x() - width, right.y() - height / 2, width, height);
    painter.setPen(ground == style.theme.panel ? QPen(style.hue, style.scale) : Qt::NoPen);
    painter.setBrush(ground);
    painter.drawRoundedRect(box, height / 2, height / 2);
    painter.setPen(ink);
    painter.drawText(box, Qt::AlignCenter | Qt::TextSingleLine, words);
}

void paintDamage(QPainter& painter, const StageStyle& style, const QPointF& left, bool centred,
    const NodeFrame& node) {
    if (node.damage.isEmpty())
        return;
    painter.setFont(style.sized(9.5, true));
    const double width
        = QFontMetricsF(painter.font()).horizontalAdvance(node.damage) + 10 * style.scale;
    paintPill(painter, style, {left.x() + (centred ? width / 2 : width), left.y()}, node.damage,
        style.theme.text, style.theme.panel);
}

void paintPills(
    QPainter& painter, const StageStyle& style, const QRectF& card, const NodeFrame& node) {
    const double right = card.right() - 8 * style.scale;
    const double top = card.top() - 3 * style.scale; // clear of the words in the card
    const bool both = !node.role.isEmpty() && !node.tag.isEmpty() && node.damage.isEmpty();
    if (!node.tag.isEmpty())
        paintPill(painter, style, {right, top},
            both ? QStringLiteral("%1 \u00b7 %2").arg(node.role, node.tag) : node.tag,
            style.culpritInk(), style.theme.panel);
    else if (!node.role.isEmpty())
        paintPill(painter, style, {right, top}, node.role, style.theme.panel, style.theme.text);
    double left = card.left() + 8 * style.scale;
    if (!node.machine.isEmpty())
        left = paintMachine(painter, style, {left, top}, node.machine) + 3 * style.scale;
    paintDamage(painter, style, {left, top}, false, node);
    if (!node.buffer.isEmpty())
        paintBuffer(painter, style, card, node);
    if (node.waitingToSend > 0)
        paintPill(painter, style, {right, card.bottom() + 3 * style.scale},
            StageText::tr("%1 to send").arg(node.waitingToSend), style.theme.panel,
            style.theme.text);
}

} // namespace ringside
