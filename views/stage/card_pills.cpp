// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/card_pills.h"

#include "views/portable/moment/stage_words.h"
#include "views/portable/scene/scene.h"
#include "views/portable/stage/stage_captions.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

void paintPill(QPainter& painter, const StageStyle& style, const QPointF& centre,
    const QString& words, bool straggler, const QRectF& area) {
    painter.setFont(style.sized(straggler ? 11.5 : 10, true));
    const double height = 1.25 * painter.font().pixelSize();
    QRectF box(0, 0, QFontMetricsF(painter.font()).horizontalAdvance(words) + height, height);
    box.moveCenter(centre);
    box.moveBottom(std::min(box.bottom(), area.bottom() + 2)); // clear of the key
    box.moveLeft(std::max(area.left(), std::min(box.left(), area.right() - box.width())));
    painter.setPen(straggler ? Qt::NoPen : QPen(style.color(Ink::Link), style.scale));
    painter.setBrush(style.color(straggler ? Ink::Straggler : Ink::Panel));
    painter.drawRoundedRect(box, height / 2, height / 2);
    painter.setPen(style.color(straggler ? Ink::OnStraggler : Ink::Text));
    painter.drawText(box, Qt::AlignCenter | Qt::TextSingleLine | Qt::TextDontClip, words);
}

/// Beside a round worker, outside its ring, if there is space. Otherwise near `fallback`.
QPointF pillCentre(const StageStyle& style, const CardPlace& place, const QString& text,
    const QRectF& area, const QPointF& fallback) {
    const QFont font = style.sized(11.5, true);
    const double half = QFontMetricsF(font).horizontalAdvance(text) / 2 + 0.7 * font.pixelSize();
    const QPointF centre = place.rect.center(), offset = centre - area.center();
    const double reach = 0.58 * place.rect.width() + half;
    if (place.style != CardStyle::Round || std::abs(offset.x()) < place.rect.width())
        return fallback;
    if (std::abs(offset.x()) + reach + half > area.width() / 2)
        return fallback + QPointF(std::copysign(0.8 * half, offset.x()), 0);
    return centre
        + QPointF(std::copysign(reach, offset.x()),
            std::copysign(0.7 * font.pixelSize(), fallback.y() - centre.y()));
}

} // namespace

void paintPills(QPainter& painter, const StageStyle& shared, const CardPlace& place,
    const NodeFrame& node, int workers, const QRectF& area) {
    const QString badge = badgeText(node), footer = footerText(node);
    const bool small = place.style >= CardStyle::Words;
    if (badge.isEmpty() && (small || footer.isEmpty()))
        return;
    StageStyle style = shared;
    style.scale
        = std::max(0.85, place.scale * (place.style == CardStyle::Compact || small ? 0.85 : 1));
    const double k = style.scale, x = place.rect.center().x();
    const bool below = small && place.rect.top() - 14 * k < area.top(); // clear of the title
    if (!badge.isEmpty())
        paintPill(painter, style,
            pillCentre(style, place, badge, area,
                {x, below ? place.rect.bottom() + 11 * k : place.rect.top() - (small ? 9 : 6) * k}),
            place.style == CardStyle::Disc ? shortName(node.rank, workers) + u' ' + badge : badge,
            true, area);
    if (!small && !footer.isEmpty())
        paintPill(painter, style,
            pillCentre(style, place, footer, area, {x, place.rect.bottom() + 5 * k}), footer, false,
            area);
}

void paintNotes(QPainter& painter, const StageStyle& style, const StageLayout& layout,
    const StageFrame& frame) {
    QRectF room = layout.notes;
    const QFont font = style.sized(11.5, true);
    const auto add = [&](const NodeFrame& node, const QString& text, bool straggler) {
        const QString words
            = QStringLiteral("%1: %2").arg(shortName(node.rank, layout.workers), text);
        const double width = text.isEmpty()
            ? 0
            : QFontMetricsF(font).horizontalAdvance(words) + 1.5 * font.pixelSize();
        if (text.isEmpty() || width > room.width())
            return;
        paintPill(
            painter, style, {room.right() - width / 2, room.center().y()}, words, straggler, room);
        room.adjust(0, 0, -width, 0);
    };
    for (const NodeFrame& node : frame.nodes)
        add(node, badgeText(node), true);
    for (const NodeFrame& node : frame.nodes)
        add(node, footerText(node), false);
    painter.setPen(style.theme.secondary);
    painter.setFont(style.sized(12));
    for (const QString& caption : layout.scene->captions)
        if (paintFitted(painter, room, Qt::AlignLeft, caption) > 0)
            break;
}

} // namespace ringside
