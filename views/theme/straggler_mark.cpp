// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/theme/straggler_mark.h"

#include <QFontMetricsF>

namespace ringside {

QColor stragglerColour(const Theme& theme) {
    return theme.legible(theme.culprit, 4.5);
}

void paintRowName(QPainter& painter, const QRectF& rect, const QString& name, bool straggler,
    const Theme& theme) {
    if (straggler) {
        const QFontMetricsF metrics(painter.font());
        const double height = metrics.capHeight() * 1.6;
        painter.setPen(Qt::NoPen);
        painter.setBrush(stragglerColour(theme));
        painter.drawRoundedRect(QRectF(rect.left() - 3, rect.center().y() - height / 2,
                                    metrics.horizontalAdvance(name) + 6, height),
            3, 3);
    }
    painter.setPen(straggler ? theme.panel : theme.text);
    painter.drawText(rect, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextDontClip, name);
}

} // namespace ringside
