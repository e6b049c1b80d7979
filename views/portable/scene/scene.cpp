// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/scene/scene.h"

#include "views/portable/moment/message_progress.h"

#include <algorithm>
#include <cmath>

namespace ringside {

QRectF SceneShape::rectAt(Time t) const {
    if (!endRect)
        return rect;
    const double done = elapsedFraction(lifetime.from, lifetime.until, t);
    return {rect.topLeft() * (1 - done) + endRect->topLeft() * done,
        rect.size() * (1 - done) + endRect->size() * done};
}

double SceneShape::sizeAt(Time t) const {
    return sizeChange == 0 ? size
                           : size + sizeChange * elapsedFraction(lifetime.from, lifetime.until, t);
}

void StageScene::add(SceneShape shape) {
    if (shape.lifetime.from < shape.lifetime.until)
        shapes.push_back(std::move(shape));
}

void StageScene::box(const QRectF& rect, Ink ink, Lifetime lifetime) {
    if (!rect.isEmpty())
        add({SceneShape::Kind::Box, ink, rect, lifetime});
}

void StageScene::roundedBox(const QRectF& rect, Ink ink, double radius, double strength) {
    add({.ink = ink, .rect = rect, .radius = radius, .strength = strength});
}

void StageScene::growingBox(const QRectF& rect, Ink ink, Lifetime growth, Time until) {
    if (constexpr double visibleGrowth = 2; rect.width() > visibleGrowth)
        add({SceneShape::Kind::Box, ink, columnsOf(rect, 1, 0, 0), growth, 0, rect});
    box(rect, ink, {growth.until, until});
}

void StageScene::outline(const QRectF& rect, Ink ink, double width, Lifetime lifetime) {
    add({SceneShape::Kind::Outline, ink, rect, lifetime, width});
}

void StageScene::line(const QLineF& ends, Ink ink, double width, Lifetime lifetime) {
    add({SceneShape::Kind::Line, ink, {ends.p1(), ends.p2()}, lifetime, width});
}

double StageScene::fittingSize(const QString& words, const QSizeF& room) const {
    if (words.isEmpty() || room.height() < minTextPixels)
        return 0;
    const double size
        = std::floor(std::min({textSize, room.height(), room.width() / estimatedWidth(words, 1)}));
    return size < minTextPixels ? 0 : size;
}

void StageScene::text(
    const QRectF& rect, const QStringList& alternatives, TextStyle style, Lifetime lifetime) {
    for (qsizetype first = 0; first < alternatives.size(); ++first)
        if (const double size = fittingSize(alternatives.value(first), rect.size()); size > 0)
            return add({.kind = SceneShape::Kind::Text,
                .ink = style.ink,
                .rect = rect,
                .lifetime = lifetime,
                .size = size,
                .text = alternatives.value(first),
                .style = style,
                .shorterTexts = alternatives.mid(first + 1)});
}

void StageScene::write(
    const QRectF& rect, const QStringList& alternatives, double pixels, TextStyle style) {
    if (!alternatives.value(0).isEmpty())
        add({.kind = SceneShape::Kind::Text,
            .ink = style.ink,
            .rect = rect,
            .size = pixels,
            .text = alternatives.first(),
            .style = style,
            .shorterTexts = alternatives.mid(1)});
}

void StageScene::symbol(
    const Symbol& symbol, const QPointF& centre, double height, double minText) {
    const QRectF rect = centredOn(centre, {symbol.width * height, height});
    for (const SymbolShape& part : symbol.shapes)
        if (!part.polygons.empty())
            add({.kind = SceneShape::Kind::Polygon,
                .ink = part.ink,
                .rect = rect,
                .polygons = part.polygons});
    if (const double pixels = symbol.labelSize(height, minText); pixels > 0)
        write(rect, {symbol.label}, pixels, {symbol.labelInk, 0, true});
}

void StageScene::image(
    const QRectF& rect, const QString& pixels, Ink ink, double from, double to, Lifetime lifetime) {
    add({.kind = SceneShape::Kind::Image,
        .ink = ink,
        .rect = rect,
        .lifetime = lifetime,
        .size = std::round(100 * from),
        .text = pixels,
        .sizeChange = std::round(100 * to) - std::round(100 * from)});
}

void StageScene::message(std::size_t index, Mark mark, const QLineF& path, const QSizeF& size,
    const QString& label, Lifetime lifetime) {
    const double pixels = fittingSize(label, size + QSizeF(-2, -2));
    add({.kind = mark == Mark::Square ? SceneShape::Kind::Tile : SceneShape::Kind::Pill,
        .ink = Ink::Sending,
        .rect = centredOn(path.p1(), size),
        .lifetime = lifetime,
        .size = pixels,
        .endRect = centredOn(path.p2(), size),
        .text = pixels > 0 ? label : QString(),
        .style = {Ink::OnSending, 0, true},
        .message = index,
        .heading = path.isNull() ? QPointF() : (path.p2() - path.p1()) / path.length()});
}

SceneShape lineShape(
    SceneShape::Kind kind, const QLineF& ends, Ink ink, double width, double strength) {
    return {.kind = kind,
        .ink = ink,
        .rect = {ends.p1(), ends.p2()},
        .size = width,
        .strength = strength};
}

double legibleSize(double pixels) {
    return std::round(std::max(minTextPixels, pixels));
}

std::vector<SceneShape> tweened(std::vector<SceneShape> from, const std::vector<SceneShape>& to) {
    for (std::size_t i = 0; i < std::min(from.size(), to.size()); ++i) {
        if (from[i].rect.topLeft() != to[i].rect.topLeft()
            || from[i].rect.bottomRight() != to[i].rect.bottomRight())
            from[i].endRect = to[i].rect;
        from[i].arcGrowth = to[i].arcLength - from[i].arcLength;
    }
    return from;
}

QRectF columnsOf(const QRectF& rect, double parts, double first, double count) {
    const double width = rect.width() / parts;
    return {rect.left() + first * width, rect.top(), count * width, rect.height()};
}

QRectF rowsOf(const QRectF& rect, double parts, double first, double count) {
    const double height = rect.height() / parts;
    return {rect.left(), rect.top() + first * height, rect.width(), count * height};
}

QRectF centredOn(const QPointF& centre, const QSizeF& size) {
    return {centre - QPointF(size.width(), size.height()) / 2, size};
}

KeyEntry swatchEntry(Ink ink, const QString& text) {
    return {boxSymbol(ink, ink == Ink::Computing ? Ink::Secondary : ink, 0.7), text};
}

KeyEntry markEntry(Mark mark, const char* label, const QString& text) {
    const QString letter = QString::fromUtf8(label);
    return {mark == Mark::Square ? squareMessageSymbol(letter) : roundMessageSymbol(letter), text};
}

} // namespace ringside
