// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/moment/stage_words.h"
#include "views/stage/node_card.h"

#include <QPainterPath>

#include <algorithm>
#include <cmath>
#include <numbers>

namespace ringside {

namespace {

/// Many parts as one bar of the finished share.
void paintBar(QPainter& painter, const StageStyle& style, const QRectF& box,
    const std::vector<double>& parts) {
    const double radius = box.height() / 2;
    painter.setPen(Qt::NoPen);
    painter.setBrush(style.theme.track);
    painter.drawRoundedRect(box, radius, radius);
    const double width = box.width() * finishedShare(parts);
    if (width <= 0)
        return;
    painter.setBrush(style.hue);
    painter.drawRoundedRect(
        QRectF(box.left(), box.top(), std::max(width, box.height()), box.height()), radius, radius);
}

} // namespace

double finishedShare(const std::vector<double>& parts) {
    double sum = 0;
    for (const double part : parts)
        sum += part;
    return parts.empty() ? 0 : sum / static_cast<double>(parts.size());
}

void paintParts(QPainter& painter, const StageStyle& style, const QRectF& box,
    const std::vector<double>& parts) {
    if (parts.empty())
        return;
    const auto count = static_cast<double>(parts.size());
    const double gap = 2.2 * style.scale;
    const double side = std::min(box.height(), (box.width() + gap) / count - gap);
    if (side < 4.4 * style.scale) {
        paintBar(painter, style,
            QRectF(
                box.left(), box.center().y() - box.height() * 0.3, box.width(), box.height() * 0.6),
            parts);
        return;
    }
    const double radius = 1.5 * style.scale;
    QRectF square(box.left(), box.center().y() - side / 2, side, side);
    for (const double part : parts) {
        if (part > 0 && part < 1) {
            const double height = side * part;
            painter.fillRect(QRectF(square.left(), square.bottom() - height, side, height),
                style.theme.soft(style.hue, 0.42));
        }
        painter.setPen(QPen(part > 0 ? style.hue : style.theme.soft(style.hue, 0.55), style.scale));
        painter.setBrush(part >= 1 ? QBrush(style.hue) : QBrush(Qt::NoBrush));
        painter.drawRoundedRect(square, radius, radius);
        square.translate(side + gap, 0);
    }
}

void paintLeftOver(QPainter& painter, const StageStyle& style, const QRectF& box,
    const LeftOver& amount, bool words) {
    const double k = style.scale, height = box.height() / 2;
    const double left = box.left() + (words ? 47 * k : 0), width = box.right() - left;
    QRectF row(box.left(), box.top(), box.width(), height);
    QRectF bar(left, box.top() + 1.5 * k, width * amount.gradient, height - 3 * k);
    const auto say = [&](const QString& text) {
        painter.setFont(style.sized(9.5));
        painter.setPen(style.theme.secondary);
        if (words)
            painter.drawText(row, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine, text);
    };
    say(StageText::tr("gradient"));
    painter.fillRect(bar, style.hue);
    row.translate(0, height);
    bar.translate(0, height);
    bar.setWidth(width * amount.rest);
    say(amount.lost ? StageText::tr("dropped") : StageText::tr("residual"));
    painter.setPen(QPen(style.theme.secondary, 0.8 * k));
    painter.setBrush(QBrush(style.theme.soft(style.theme.secondary, 0.7), Qt::BDiagPattern));
    painter.drawRect(bar);
}

/// What a disc can be full of: all that the worker holds, what it has not sent, or what has come.
static double levelOf(const NodeFrame& node) {
    if (node.holding)
        return node.holding->all() / std::max(1.0, node.holding->most);
    if (node.leftOver)
        return node.leftOver->rest;
    if (node.activations)
        return double(node.activations->microbatches.size())
            / std::max(1, node.activations->capacity);
    return node.server || node.parts.size() < 2 ? 0 : finishedShare(node.parts);
}

void paintLevel(QPainter& painter, const StageStyle& style, const QPointF& centre, double radius,
    const NodeFrame& node) {
    const double share = std::clamp(levelOf(node), 0.0, 1.0);
    if (share <= 0)
        return;
    const QRectF disc(centre.x() - radius, centre.y() - radius, 2 * radius, 2 * radius);
    const double angle = std::acos(1 - 2 * share) * 180 / std::numbers::pi; // from below
    QPainterPath path;
    path.arcMoveTo(disc, 270 - angle);
    path.arcTo(disc, 270 - angle, 2 * angle);
    path.closeSubpath();
    painter.fillPath(path,
        node.leftOver ? style.theme.soft(style.theme.secondary, 0.3)
                      : style.theme.soft(style.hue, 0.34));
}

void paintQueue(QPainter& painter, const StageStyle& shared, const CardPlace& place,
    const std::vector<QString>& labels) {
    StageStyle style = shared;
    style.scale = place.scale;
    const double k = style.scale, width = 26 * k, height = 15 * k, gap = 3 * k;
    if (labels.empty() || place.queue.height() < height)
        return;
    const int columns = std::max(1, static_cast<int>((place.queue.width() + gap) / (width + gap)));
    const int rows = std::max(1, static_cast<int>((place.queue.height() + gap) / (height + gap)));
    const auto room = static_cast<std::size_t>(columns * rows);
    const std::size_t shown = labels.size() > room ? room - 1 : labels.size();
    painter.setFont(style.sized(9.5, true));
    for (std::size_t i = 0; i < shown + (shown < labels.size()); ++i) {
        const bool rest = i == shown;
        const QRectF tile(place.queue.left()
                + static_cast<double>(i % static_cast<std::size_t>(columns)) * (width + gap),
            place.queue.top()
                + static_cast<double>(i / static_cast<std::size_t>(columns)) * (height + gap),
            width, height);
        painter.setPen(QPen(style.hue, 1.2 * k, rest ? Qt::DotLine : Qt::SolidLine));
        painter.setBrush(i == 0 ? style.theme.soft(style.hue, 0.28) : style.theme.panel);
        painter.drawRoundedRect(tile, 3 * k, 3 * k);
        painter.setPen(style.theme.text);
        painter.drawText(tile, Qt::AlignCenter,
            rest ? QStringLiteral("+%1").arg(labels.size() - shown) : labels[i]);
    }
}

} // namespace ringside
