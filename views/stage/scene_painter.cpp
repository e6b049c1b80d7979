// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/scene_painter.h"

#include "views/portable/moment/message_progress.h"
#include "views/portable/theme/fill_outline.h"

#include <QImage>
#include <QPainterPath>

#include <cmath>

namespace ringside {

namespace {

using ShapeKind = SceneShape::Kind;

/// Whole pixels keep small cells equally sharp, and are quicker to fill.
QRect snappedToPixels(const QRectF& rect) {
    const QPoint corner = rect.topLeft().toPoint(), end = rect.bottomRight().toPoint();
    return {corner, QSize(end.x() - corner.x(), end.y() - corner.y()).expandedTo({1, 1})};
}

void fillRounded(QPainter& painter, const QRectF& rect, double radius, const QColor& color) {
    if (rect.width() <= 0.3)
        return;
    radius = std::min({radius, rect.width() / 2, rect.height() / 2});
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawRoundedRect(rect, radius, radius);
}

void paintOutline(
    QPainter& painter, const QRectF& rect, double radius, double width, const QColor& color) {
    if (radius > 0) {
        QPainterPath ring;
        ring.addRoundedRect(rect, radius, radius);
        ring.addRoundedRect(
            rect.adjusted(width, width, -width, -width), radius - width, radius - width);
        return painter.fillPath(ring, color);
    }
    const QRect pixels = snappedToPixels(rect);
    const int side = int(width);
    for (const int top : {pixels.top(), pixels.bottom() + 1 - side})
        painter.fillRect(pixels.left(), top, pixels.width(), side, color);
    for (const int left : {pixels.left(), pixels.right() + 1 - side})
        painter.fillRect(left, pixels.top(), side, pixels.height(), color);
}

void paintLine(
    QPainter& painter, const SceneShape& shape, const QRectF& rect, const QColor& color) {
    QPen pen(color, shape.size, Qt::SolidLine,
        shape.kind == ShapeKind::Line ? Qt::RoundCap : Qt::FlatCap);
    if (shape.kind == ShapeKind::DashedLine)
        pen.setDashPattern({3, 2});
    painter.setPen(pen);
    painter.drawLine(rect.topLeft(), rect.bottomRight());
}

/// A long message has its tip at the front end.
void paintTip(QPainter& painter, const SceneShape& shape, QRectF mark, const QColor& color) {
    if (shape.heading.isNull())
        return;
    if (shape.kind == ShapeKind::Line)
        mark = centredOn(mark.bottomRight(), {shape.size, shape.size});
    const double radius = std::min(mark.width(), mark.height()) / 2;
    const QPointF ahead = shape.heading, side = QPointF(-ahead.y(), ahead.x()) * tipWidth * radius;
    const QPointF base = mark.center()
        + QPointF(
            ahead.x() * (mark.width() / 2 - radius), ahead.y() * (mark.height() / 2 - radius));
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawConvexPolygon(
        QPolygonF({base + side, base - side, base + ahead * tipLength * radius}));
}

QPainterPath arcPath(const SceneShape& shape, const QRectF& rect, Time t) {
    const double start = 90 - 360 * shape.arcStart, width = shape.size;
    const double sweep = 360
        * (shape.arcLength
            + shape.arcGrowth * elapsedFraction(shape.lifetime.from, shape.lifetime.until, t));
    QPainterPath path;
    if (sweep > 0) {
        path.arcMoveTo(rect, start);
        path.arcTo(rect, start, -sweep);
        path.arcTo(rect.adjusted(width, width, -width, -width), start - sweep, sweep);
    }
    return path;
}

QPainterPath polygonPath(const SceneShape& shape, const QRectF& rect) {
    QPainterPath path;
    for (const std::vector<QPointF>& polygon : shape.polygons) {
        path.moveTo(rect.center() + polygon.back() * rect.height());
        for (const QPointF& point : polygon)
            path.lineTo(rect.center() + point * rect.height());
    }
    return path;
}

QImage shapeImage(const QString& pixels, const QColor& color, double opacity) {
    const int side = int(std::lround(std::sqrt(pixels.size())));
    QImage image(side, side, QImage::Format_ARGB32);
    for (int pixel = 0; pixel < side * side; ++pixel) {
        const int digit = pixels[pixel].unicode(),
                  level = digit <= '9' ? digit - '0' : digit - 'a' + 10;
        image.setPixel(pixel % side, pixel / side,
            (color.rgb() & RGB_MASK) | QRgb(std::lround(17 * level * opacity)) << 24);
    }
    return image;
}

struct FittedText {
    QString text;
    QFont font;
    double width = 0, condensing = 1;
};

/// See minTextScale.
std::optional<FittedText> fittedText(
    const SceneShape& shape, const StageStyle& style, double space) {
    const double smallest
        = std::min(shape.size, std::max(minTextPixels, std::ceil(minTextScale * shape.size)));
    std::optional<FittedText> condensed;
    for (qsizetype i = 0; i <= shape.shorterTexts.size(); ++i) {
        FittedText fit{i == 0 ? shape.text : shape.shorterTexts[i - 1]};
        for (double size = shape.size;;
            size = std::max(smallest, std::floor(size * space / fit.width))) {
            fit.font = style.sized(size, shape.style.bold);
            fit.width = QFontMetricsF(fit.font).horizontalAdvance(fit.text);
            if (fit.width <= space + 0.5)
                return fit;
            if (size <= smallest)
                break;
        }
        if (!condensed && space >= minTextCondensing * fit.width)
            condensed = FittedText{fit.text, fit.font, space, space / fit.width};
    }
    return condensed;
}

} // namespace

QFont StageStyle::sized(double pixels, bool bold) const {
    QFont result = font;
    result.setPixelSize(std::max(1, int(std::lround(pixels))));
    result.setWeight(bold ? QFont::DemiBold : QFont::Normal);
    return result;
}

ScenePainter::ScenePainter(const StageStyle& style)
    : m_style(style) {
    for (std::size_t ink = 0; ink < inkNames.size(); ++ink)
        m_colors[ink] = style.inks.contains(Ink(ink)) ? style.inks.at(Ink(ink))
                                                      : colorOf(Ink(ink), style.theme);
    for (const Ink ink : {Ink::Computing, Ink::Waiting, Ink::SendingCard})
        m_outlines[std::size_t(ink)] = fillOutline(m_colors[std::size_t(ink)], style.theme);
}

void ScenePainter::paint(QPainter& painter, const StageScene& scene, Time t) const {
    painter.setRenderHint(QPainter::Antialiasing);
    QRectF free;
    for (const SceneShape& shape : scene.shapes) {
        if (!shape.lifetime.contains(t))
            continue;
        const QRectF rect = shape.rectAt(t);
        paintShape(painter, shape, rect, t);
        if (!shape.text.isEmpty() && shape.kind != ShapeKind::Image)
            paintText(painter, shape, rect, free);
    }
}

QColor ScenePainter::color(const SceneShape& shape) const {
    const QColor& full = m_colors[std::size_t(shape.ink)];
    return shape.strength < 1 ? m_style.theme.soft(full, shape.strength) : full;
}

void ScenePainter::paintShape(
    QPainter& painter, const SceneShape& shape, const QRectF& rect, Time t) const {
    switch (shape.kind) {
    case ShapeKind::Box:
        paintTip(painter, shape, rect, color(shape));
        return paintBox(painter, shape, rect);
    case ShapeKind::Outline:
        return paintOutline(painter, rect, shape.radius, shape.size, color(shape));
    case ShapeKind::Line:
    case ShapeKind::FlatLine:
    case ShapeKind::DashedLine:
        paintTip(painter, shape, rect, color(shape));
        return paintLine(painter, shape, rect, color(shape));
    case ShapeKind::Arc:
        return painter.fillPath(arcPath(shape, rect, t), color(shape));
    case ShapeKind::Polygon:
        return painter.fillPath(polygonPath(shape, rect), color(shape));
    case ShapeKind::Image:
        painter.setRenderHint(QPainter::SmoothPixmapTransform);
        return painter.drawImage(rect, shapeImage(shape.text, color(shape), shape.sizeAt(t) / 100));
    case ShapeKind::Tile:
    case ShapeKind::Pill:
        return paintMessage(painter, shape, rect);
    case ShapeKind::Text:
    case ShapeKind::Label:
        break;
    }
}

void ScenePainter::paintBox(QPainter& painter, const SceneShape& shape, const QRectF& rect) const {
    const QColor& edge = m_outlines[std::size_t(shape.ink)];
    if (shape.radius > 0) {
        const double width = edge.isValid() ? shape.size : 0;
        if (width > 0)
            fillRounded(painter, rect, shape.radius, edge);
        return fillRounded(painter, rect.adjusted(width, width, -width, -width),
            shape.radius - width, color(shape));
    }
    painter.fillRect(snappedToPixels(rect), color(shape));
    if (edge.isValid() && shape.ink != Ink::SendingCard && snappedToPixels(rect).width() >= 5)
        paintOutline(painter, rect, 0, 1, edge);
}

/// Its margin separates it from other messages.
void ScenePainter::paintMessage(
    QPainter& painter, const SceneShape& shape, const QRectF& rect) const {
    const double radius = rect.height() * (shape.kind == ShapeKind::Pill ? 0.5 : 0.15);
    paintTip(painter, shape, rect, color(shape));
    fillRounded(painter, rect.adjusted(-1, -1, 1, 1), radius + 1, m_style.theme.panel);
    fillRounded(painter, rect, radius, color(shape));
}

void ScenePainter::paintText(
    QPainter& painter, const SceneShape& shape, QRectF box, QRectF& free) const {
    const TextStyle& style = shape.style;
    if (style.flow == TextStyle::Flow::Wraps) {
        constexpr int flags = Qt::AlignHCenter | Qt::AlignTop | Qt::TextWordWrap;
        painter.setFont(m_style.sized(shape.size, style.bold));
        painter.setPen(m_colors[std::size_t(style.ink)]);
        if (box.adjusted(-1, -1, 1, 1).contains(painter.boundingRect(box, flags, shape.text)))
            painter.drawText(box, flags, shape.text);
        return;
    }
    if (style.flow == TextStyle::Flow::Continues) {
        box.setLeft(std::max(box.left(), free.left()));
        box.setRight(std::min(box.right(), free.right()));
    }
    free = box;
    const double padding = shape.kind == ShapeKind::Label ? shape.radius : 0;
    const std::optional<FittedText> fit = fittedText(shape, m_style, box.width() - 2 * padding);
    if (!fit)
        return;
    const double width = fit->width + 2 * padding, used = width + 0.35 * shape.size;
    const QRectF plate(
        box.left() + (box.width() - width) * (style.align + 1) / 2, box.top(), width, box.height());
    free.adjust(style.align > 0 ? 0 : used, 0, style.align > 0 ? -used : 0, 0);
    if (shape.kind == ShapeKind::Label)
        fillRounded(painter, plate, padding, color(shape));
    if (shape.kind == ShapeKind::Label && shape.ink == Ink::Panel)
        paintOutline(painter, plate, padding, 1, m_colors[std::size_t(Ink::Link)]);
    painter.setFont(fit->font);
    painter.setPen(m_colors[std::size_t(style.ink)]);
    const QFontMetricsF metrics(fit->font);
    const QPointF start((plate.left() + padding) / fit->condensing,
        std::round(box.center().y() + (metrics.ascent() - metrics.descent()) / 2));
    const QTransform transform = painter.transform();
    painter.scale(fit->condensing, 1);
    painter.drawText(start, fit->text);
    painter.setTransform(transform);
}

} // namespace ringside
