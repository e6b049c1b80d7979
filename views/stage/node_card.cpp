// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/node_card.h"

#include "views/portable/moment/stage_words.h"
#include "views/portable/theme/fill_outline.h"
#include "views/stage/card_diagram.h"

#include <QPainterPath>

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

void paintOutline(
    QPainter& painter, const QRectF& rect, double radius, double gap, const QPen& pen) {
    const double out = gap + pen.widthF() / 2;
    painter.setPen(pen);
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(rect.adjusted(-out, -out, out, out), radius + out, radius + out);
}

/// The fill, the band (if 0: the rim) of a node that also communicates, and the outline of a
/// straggler.
void paintBody(QPainter& painter, const StageStyle& style, const QRectF& rect, double radius,
    double band, const NodeFrame& node, bool highlighted) {
    const Ink fill = activityStyle(node.activity()).fill;
    const double k = style.scale;
    QPainterPath body;
    body.addRoundedRect(rect, radius, radius);
    painter.fillPath(body, style.color(fill));
    if (fill == Ink::Inactive) {
        paintOutline(painter, rect, radius, -1.2 * k, QPen(style.color(Ink::Link), 1.2 * k));
    } else if (node.communicating && band > 0) {
        QPainterPath strip;
        strip.addRect(QRectF(rect.left(), rect.bottom() - band, rect.width(), band));
        painter.fillPath(body.intersected(strip), style.theme.sending);
    }
    if (fill != Ink::Inactive)
        if (const QColor outline = fillOutline(style.color(fill), style.theme); outline.isValid())
            paintOutline(painter, rect, radius, -k, QPen(outline, k));
    if (fill != Ink::Inactive && fill != Ink::SendingCard && node.communicating && band <= 0)
        paintOutline(painter, rect, radius, -1.5 * k, QPen(style.theme.sending, 2.5 * k));
    if (node.culprit)
        paintOutline(painter, rect, radius, 2 * k, QPen(style.color(Ink::Straggler), 2.8 * k));
    if (highlighted)
        paintOutline(painter, rect, radius, (node.culprit ? 6 : 2) * k, QPen(style.theme.text, 2));
}

void paintHeading(QPainter& painter, const StageStyle& style, const CardPlace& place,
    const NodeFrame& node, int workers) {
    const CardMetrics metrics = cardMetrics(place);
    const ActivityStyle& activity = activityStyle(node.activity());
    const double k = style.scale;
    const QRectF inner = place.rect.adjusted(metrics.padding * k, 0, -metrics.padding * k, 0);
    QRectF row(inner.left(), inner.top(), inner.width() - (metrics.icon + 2) * k,
        2 * metrics.nameLine * k);
    paintSymbol(painter, activity.icon, {inner.right() - metrics.icon * k / 2, row.center().y()},
        metrics.icon * k, style.theme);
    painter.setPen(style.color(activity.text));
    painter.setFont(style.sized(metrics.name, true));
    const double name = paintFitted(painter, row, Qt::AlignLeft, shortName(node.rank, workers));
    row.setLeft(row.left() + name + 0.6 * metrics.padding * k);
    if (metrics.note > 0) {
        painter.setFont(style.sized(metrics.note, true));
        paintFitted(painter, row.translated(0, k), Qt::AlignLeft, node.shownNote());
    }
    if (!place.title.isEmpty()) {
        painter.setFont(style.sized(metrics.title));
        const double top = inner.top() + (metrics.titleLine - 10) * k;
        paintFitted(
            painter, {inner.left(), top, inner.width(), 20 * k}, Qt::AlignLeft, place.title);
    }
}

} // namespace

QFont StageStyle::sized(double pixels, bool bold) const {
    QFont result = font;
    // Pixel sizes are whole numbers in QFont; points at 72 per inch would depend on the device.
    result.setPixelSize(static_cast<int>(std::lround(std::max(minTextPixels, pixels * scale))));
    result.setWeight(bold ? QFont::DemiBold : QFont::Normal);
    return result;
}

double paintFitted(
    QPainter& painter, const QRectF& box, Qt::Alignment alignment, const QString& text) {
    constexpr double smallest = 0.76;
    QFont font = painter.font();
    const double limit = std::max(smallest * font.pixelSize(), minTextPixels);
    double width = 0;
    while ((width = QFontMetricsF(font).horizontalAdvance(text)) > box.width() + 1) {
        if (font.pixelSize() - 1 < limit)
            return 0;
        font.setPixelSize(font.pixelSize() - 1);
    }
    painter.setFont(font);
    painter.drawText(
        box, int(alignment | Qt::AlignVCenter) | Qt::TextSingleLine | Qt::TextDontClip, text);
    return width;
}

void paintDot(QPainter& painter, const StageStyle& shared, const QRectF& rect,
    const NodeFrame& node, const QString& name, bool highlighted) {
    StageStyle style = shared;
    style.scale = std::max(0.45, rect.width() / 44);
    const ActivityStyle& activity = activityStyle(node.activity());
    paintBody(painter, style, rect, rect.width() / 2, 0.17 * rect.height(), node, highlighted);
    if (!name.isEmpty() && rect.width() >= 18) {
        painter.setPen(style.color(activity.text));
        painter.setFont(style.sized(18, true));
        if (paintFitted(painter, rect, Qt::AlignHCenter, name) <= 0)
            paintFitted(painter, rect, Qt::AlignHCenter, name.mid(1)); // its number
    } else if (rect.width() >= 7) {
        const double size = std::max(0.46 * rect.width(), 5.5);
        paintSymbol(painter, activity.icon, rect.center(), size, style.theme);
    }
}

void paintCard(QPainter& painter, const StageStyle& shared, const CardPlace& place,
    const NodeFrame& node, int workers, bool highlighted) {
    StageStyle style = shared;
    style.scale = place.scale;
    if (place.style == CardStyle::Disc)
        return paintDot(painter, style, place.rect, node, {}, highlighted);
    if (place.style == CardStyle::Round) {
        paintBody(painter, style, place.rect, place.rect.width() / 2, 0, node, highlighted);
        return paintRoundDiagram(painter, style, place.rect, node, shortName(node.rank, workers));
    }
    const CardMetrics metrics = cardMetrics(place);
    const double k = style.scale, padding = metrics.padding * k;
    paintBody(painter, style, place.rect, node.server ? 3 * k : padding, metrics.band * k, node,
        highlighted);
    paintHeading(painter, style, place, node, workers);
    if (place.style <= CardStyle::Compact && !node.dead && !node.idle)
        paintCardDiagram(painter, style,
            place.rect.adjusted(padding, metrics.diagramTop * k, -padding, -(metrics.band + 3) * k),
            node);
}

} // namespace ringside
