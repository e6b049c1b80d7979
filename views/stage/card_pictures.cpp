// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/card_pictures.h"

#include "views/portable/stage/node_card.h"

#include <cmath>

namespace ringside {

namespace {

QPixmap cardPixmap(
    const ScenePainter& shapes, const StageScene& card, const QRect& area, double ratio) {
    QPixmap pixmap(area.size() * ratio);
    pixmap.setDevicePixelRatio(ratio);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.translate(-area.topLeft());
    shapes.paint(painter, card);
    return pixmap;
}

} // namespace

void CardPictures::paint(QPainter& painter, const ScenePainter& shapes, const StageLayout& layout,
    CardLook look, double progress) {
    const auto slot = static_cast<std::size_t>(look.rank);
    if (slot >= m_pictures.size())
        m_pictures.resize(slot + 1);
    Picture& picture = m_pictures[slot];
    const CardPlace& place = layout.cards[slot];
    const double margin // for its outlines
        = look.isStraggler || look.isHighlighted ? 12 * std::max(1.0, place.scale)
                                                 : 1 + place.scale;
    // Whole pixels, or the copy would be blurred.
    const QRect area = place.rect.adjusted(-margin, -margin, margin, margin).toAlignedRect();
    progress = look.growth > 0 ? std::floor(100 * progress) / 100 : 0;
    if (picture.pixmap.isNull() || picture.look != look || picture.progress != progress) {
        QPixmap own, *pixmap = &own;
        if (place.style == CardStyle::Disc) {
            const QPointF offset = 3 * (place.rect.topLeft() - area.topLeft());
            CardLook unnamed = look;
            unnamed.rank = noRank;
            pixmap = &m_dots[{unnamed,
                {std::lround(8 * place.rect.width()), std::lround(offset.x()),
                    std::lround(offset.y())}}];
        }
        if (pixmap->isNull()) {
            StageScene card;
            drawCard(card, layout, look, progress);
            *pixmap = cardPixmap(shapes, card, area, painter.device()->devicePixelRatioF());
        }
        picture = {std::move(look), progress, *pixmap};
    }
    painter.drawPixmap(area.topLeft(), picture.pixmap);
}

} // namespace ringside
