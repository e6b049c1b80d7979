// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/memory_bar.h"

#include "views/theme/patterns.h"

#include <QFontMetricsF>
#include <QPolygonF>

#include <algorithm>

namespace ringside {

namespace {

constexpr double rowHeight = 17, swatchWidth = 18, swatchHeight = 10, toWords = 8, toNumber = 16;

void fill(QPainter& painter, const StageStyle& style, const QRectF& box, MemoryLook look) {
    switch (look) {
    case MemoryLook::Own:
        return painter.fillRect(box, style.hue);
    case MemoryLook::Weights:
        return painter.fillRect(box, style.theme.soft(style.hue, 0.3));
    case MemoryLook::Gradient:
        return paintState(painter, box, NodeState::Send, style.theme, style.hue, 0.8 * style.scale);
    case MemoryLook::Most:
        break;
    }
    const double k = style.scale, x = box.center().x();
    painter.fillRect(
        QRectF(x - 0.8 * k, box.top() - 2 * k, 1.6 * k, box.height() + 3 * k), style.theme.text);
    painter.setPen(Qt::NoPen);
    painter.setBrush(style.theme.text);
    painter.drawPolygon(QPolygonF({{x - 3.4 * k, box.top() - 5 * k},
        {x + 3.4 * k, box.top() - 5 * k}, {x, box.top() - 0.5 * k}}));
}

} // namespace

void paintMemoryBar(
    QPainter& painter, const StageStyle& style, const QRectF& box, const Holding& holding) {
    const double scale = box.width() / std::max(1.0, holding.most);
    QRectF part(box.left(), box.top(), 0, box.height());
    const auto add = [&](double amount, MemoryLook look) {
        part.setWidth(amount * scale);
        if (part.width() > 0.3)
            fill(painter, style, part, look);
        part.moveLeft(part.right());
    };
    painter.fillRect(box, style.theme.panel);
    add(holding.own, MemoryLook::Own);
    add(holding.weights - holding.coming, MemoryLook::Weights);
    part.moveLeft(part.left() + holding.coming * scale);
    if (holding.coming > 0) // up to here it will be
        painter.fillRect(QRectF(part.left() - style.scale, box.top(), style.scale, box.height()),
            style.theme.soft(style.hue, 0.6));
    add(holding.gradient, MemoryLook::Gradient);
    painter.setPen(QPen(style.theme.secondary, 0.8 * style.scale));
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(box);
    if (holding.most > 1) // where the whole model ends
        painter.drawLine(QPointF(box.left() + scale, box.top()),
            QPointF(box.left() + scale, box.bottom() + 2 * style.scale));
    fill(painter, style, QRectF(box.left() + holding.most * scale, box.top(), 0, box.height()),
        MemoryLook::Most);
}

double memoryKeyHeight(const StageStyle& style, const std::vector<MemoryRow>& rows) {
    return static_cast<double>(rows.size()) * rowHeight * style.scale;
}

double memoryKeyWidth(const StageStyle& style, const std::vector<MemoryRow>& rows) {
    const QFontMetricsF words(style.sized(12)), numbers(style.sized(12, true));
    double widest = 0, number = 0;
    for (const MemoryRow& row : rows) {
        widest = std::max(widest, words.horizontalAdvance(row.words));
        number = std::max(number, numbers.horizontalAdvance(row.number));
    }
    return widest + number + (swatchWidth + toWords + toNumber) * style.scale;
}

void paintMemoryKey(QPainter& painter, const StageStyle& style, const QPointF& topCentre,
    const std::vector<MemoryRow>& rows) {
    const double k = style.scale, width = memoryKeyWidth(style, rows);
    QRectF line(topCentre.x() - width / 2, topCentre.y(), width, rowHeight * k);
    for (const MemoryRow& row : rows) {
        const QRectF swatch(line.left(), line.center().y() - swatchHeight * k / 2, swatchWidth * k,
            swatchHeight * k);
        fill(painter, style, swatch, row.look);
        painter.setFont(style.sized(12));
        painter.setPen(style.theme.secondary);
        painter.drawText(line.adjusted((swatchWidth + toWords) * k, 0, 0, 0),
            Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine, row.words);
        painter.setFont(style.sized(12, true));
        painter.setPen(style.theme.text);
        painter.drawText(line, Qt::AlignRight | Qt::AlignVCenter | Qt::TextSingleLine, row.number);
        line.translate(0, line.height());
    }
}

} // namespace ringside
