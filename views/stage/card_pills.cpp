// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/card_pills.h"

#include "views/portable/moment/stage_words.h"
#include "views/portable/stage/stage_captions.h"

#include <algorithm>

namespace ringside {

namespace {

void paintPill(QPainter& painter, const StageStyle& style, const QPointF& centre,
    const QString& words, bool straggler, const QRectF& area) {
    painter.setFont(style.sized(straggler ? 11.5 : 10, true));
    const double height = (straggler ? 17 : 14) * style.scale;
    QRectF box(0, 0, QFontMetricsF(painter.font()).horizontalAdvance(words) + height, height);
    box.moveCenter(centre);
    box.moveLeft(std::max(area.left(), std::min(box.left(), area.right() - box.width())));
    painter.setPen(straggler ? Qt::NoPen : QPen(style.theme.secondary, style.scale));
    painter.setBrush(style.color(straggler ? Ink::Straggler : Ink::Panel));
    painter.drawRoundedRect(box, height / 2, height / 2);
    painter.setPen(style.color(straggler ? Ink::OnStraggler : Ink::Text));
    painter.drawText(box, Qt::AlignCenter | Qt::TextSingleLine | Qt::TextDontClip, words);
}

} // namespace

void paintPills(QPainter& painter, const StageStyle& shared, const CardPlace& place,
    const NodeFrame& node, int workers, const QRectF& area) {
    const QString badge = badgeText(node), footer = footerText(node);
    const bool small = place.style >= CardStyle::Words;
    if (badge.isEmpty() && (small || footer.isEmpty()))
        return;
    StageStyle style = shared;
    style.scale = std::max(0.85, place.scale * (place.style == CardStyle::Full ? 1 : 0.85));
    const double k = style.scale, x = place.rect.center().x();
    const bool below = small && place.rect.top() - 14 * k < area.top(); // clear of the title
    if (!badge.isEmpty())
        paintPill(painter, style,
            {x, below ? place.rect.bottom() + 11 * k : place.rect.top() - (small ? 9 : 4) * k},
            place.style == CardStyle::Disc ? shortName(node.rank, workers) + u' ' + badge : badge,
            true, area);
    if (!small && !footer.isEmpty())
        paintPill(painter, style, {x, place.rect.bottom() + 5 * k}, footer, false, area);
}

} // namespace ringside
