// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/theme/symbol_painter.h"

#include <QPainterPath>

#include <algorithm>
#include <cmath>

namespace ringside {

void paintSymbol(QPainter& painter, const Symbol& symbol, const QPointF& centre, double height,
    const Theme& theme, double minText) {
    for (const SymbolShape& shape : symbol.shapes) {
        QPainterPath path;
        for (const std::vector<QPointF>& polygon : shape.polygons) {
            path.moveTo(centre + polygon.back() * height);
            for (const QPointF& point : polygon)
                path.lineTo(centre + point * height);
        }
        painter.fillPath(path, colorOf(shape.ink, theme));
    }
    const double pixels = symbol.labelSize(height, minText);
    if (pixels <= 0)
        return;
    painter.save();
    QFont font = painter.font();
    font.setPixelSize(int(pixels));
    font.setWeight(QFont::DemiBold);
    painter.setFont(font);
    painter.setPen(colorOf(symbol.labelInk, theme));
    const QPointF reach(symbol.width * height / 2, height / 2);
    painter.drawText(
        QRectF(centre - reach, centre + reach), Qt::AlignCenter | Qt::TextDontClip, symbol.label);
    painter.restore();
}

void paintAbsence(QPainter& painter, const QRectF& box, bool back, const Theme& theme) {
    const double reach = std::clamp(box.height() / 2 - 2, 1.5, 5.0), y = box.center().y();
    const double left = box.left() + reach + 1, right = box.right() - 1.5;
    painter.setPen(QPen(theme.text, 1.6, Qt::SolidLine, Qt::FlatCap));
    painter.drawLine(QPointF(left - reach, y - reach), QPointF(left + reach, y + reach));
    painter.drawLine(QPointF(left - reach, y + reach), QPointF(left + reach, y - reach));
    if (right > left)
        painter.drawLine(QPointF(left, y), QPointF(right, y));
    if (back)
        painter.drawLine(QPointF(right, y - reach - 1), QPointF(right, y + reach + 1));
}

} // namespace ringside
