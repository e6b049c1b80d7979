// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/card_pictures.h"

#include "views/portable/stage/node_card.h"

#include <cmath>

namespace ringside {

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
        const double ratio = painter.device()->devicePixelRatioF();
        StageScene card;
        drawCard(card, layout, look, progress);
        picture = {std::move(look), progress, QPixmap(area.size() * ratio)};
        picture.pixmap.setDevicePixelRatio(ratio);
        picture.pixmap.fill(Qt::transparent);
        QPainter own(&picture.pixmap);
        own.translate(-area.topLeft());
        shapes.paint(own, card);
    }
    painter.drawPixmap(area.topLeft(), picture.pixmap);
}

} // namespace ringside
