// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/grid_painter.h"

#include "views/moment/stage_words.h"

#include <QFontMetricsF>

#include <algorithm>

namespace ringside {

namespace {

void paintSlot(QPainter& painter, const StageStyle& style, const QRectF& box,
    ActivationSlot::Use use, const QString& label) {
    const bool computing = use == ActivationSlot::Use::Computing;
    const bool waits = use == ActivationSlot::Use::AwaitsWeightGradient;
    QPen pen(computing ? style.theme.ink : style.hue, style.scale);
    if (waits)
        pen.setDashPattern({1.5, 2});
    painter.setPen(pen);
    painter.setBrush(computing ? style.theme.ink : style.theme.soft(style.hue, waits ? 0 : 0.3));
    painter.drawRoundedRect(box, 1.5 * style.scale, 1.5 * style.scale);
    painter.setFont(style.sized(label.size() > 1 ? 8.5 : 9.5, true));
    painter.setPen(computing ? style.theme.panel : style.theme.text);
    painter.drawText(box, Qt::AlignCenter | Qt::TextDontClip, label);
}

QPen linkPen(const StageStyle& style, bool betweenRacks) {
    QPen pen(style.theme.soft(style.hue, betweenRacks ? 0.9 : 0.4), 1.6 * style.scale);
    pen.setCapStyle(betweenRacks ? Qt::FlatCap : Qt::RoundCap);
    if (betweenRacks)
        pen.setDashPattern({2.5, 2});
    return pen;
}

void paintKeySign(
    QPainter& painter, const StageStyle& style, const QRectF& box, const GridKeyEntry& entry) {
    using enum GridKeyEntry::Sign;
    using enum ActivationSlot::Use;
    if (entry.sign == Slot || entry.sign == DashedSlot)
        return paintSlot(
            painter, style, box, entry.sign == Slot ? Stored : AwaitsWeightGradient, entry.label);
    if (entry.sign == DashedLine) {
        painter.setPen(linkPen(style, true));
        return painter.drawLine(
            QPointF(box.left() - 3, box.center().y()), QPointF(box.right() + 2, box.center().y()));
    }
    const double radius = entry.sign == Circle ? box.width() / 2 : 2;
    painter.setPen(QPen(style.hue, 1.5 * style.scale));
    painter.setBrush(style.theme.panel);
    painter.drawRoundedRect(box, radius, radius);
    painter.setFont(style.sized(9.5, true));
    painter.setPen(style.theme.text);
    painter.drawText(box, Qt::AlignCenter | Qt::TextDontClip, entry.label);
}

void paintGridKey(QPainter& painter, const StageStyle& style, const StageLayout& layout,
    const std::vector<GridKeyEntry>& entries) {
    const QRectF& row = layout.grid.key;
    const double k = style.scale, side = 14 * k;
    const bool hasSlots = layout.cards.front().style <= CardStyle::Compact;
    double x = row.left();
    for (const GridKeyEntry& entry : entries) {
        const double width = QFontMetricsF(style.sized(12)).horizontalAdvance(entry.text);
        const bool slot = entry.sign == GridKeyEntry::Sign::Slot
            || entry.sign == GridKeyEntry::Sign::DashedSlot;
        if ((slot && !hasSlots) || x + side + 5 * k + width > row.right())
            continue;
        paintKeySign(painter, style, {x, row.center().y() - side / 2, side, side}, entry);
        x += side + 5 * k;
        painter.setFont(style.sized(12));
        painter.setPen(style.theme.secondary);
        painter.drawText(
            QRectF(x, row.top(), width + 2, row.height()), Qt::AlignVCenter, entry.text);
        x += width + 14 * k;
    }
}

} // namespace

void paintGridGround(QPainter& painter, const StageStyle& marks, const StageStyle& frame,
    const StageLayout& layout, const std::vector<GridKeyEntry>& key) {
    const double k = frame.scale;
    painter.setFont(frame.sized(10.5, true));
    for (const GridPlaces::Group& group : layout.grid.groups) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(frame.theme.soft(frame.theme.track, 0.55));
        painter.drawRoundedRect(group.box, 7 * marks.scale, 7 * marks.scale);
        painter.setPen(frame.theme.secondary);
        painter.drawText(group.box.adjusted(group.indent + 2 * k, k, 0, 0),
            Qt::AlignLeft | Qt::AlignTop, group.name);
    }
    painter.setPen(linkPen(marks, false));
    for (const QLineF& connector : layout.grid.connectors)
        painter.drawLine(connector);
    for (const auto& [link, lane] : layout.grid.lanes) {
        painter.setPen(linkPen(marks, layout.isBetweenRacks(link)));
        painter.drawLine(lane);
    }
    if (!layout.grid.key.isEmpty())
        paintGridKey(painter, frame, layout, key);
}

void paintActivations(QPainter& painter, const StageStyle& style, const QRectF& box,
    const StoredActivations& stored) {
    const double k = style.scale, gap = 1.8 * k, count = double(stored.microbatches.size());
    const double pitch = std::min(20 * k, (box.width() + gap) / std::max(1, stored.capacity));
    if (pitch < 11.5 * k) {
        painter.fillRect(box, style.theme.track);
        painter.fillRect(
            QRectF(box.topLeft(), QSizeF(box.width() * count / stored.capacity, box.height())),
            style.theme.soft(style.hue, 0.4));
        painter.setFont(style.sized(9.5, true));
        painter.setPen(style.theme.text);
        painter.drawText(box, Qt::AlignCenter | Qt::TextDontClip,
            StageText::tr("%1 stored").arg(stored.microbatches.size()));
        return;
    }
    QRectF place(box.topLeft(), QSizeF(pitch - gap, box.height()));
    for (std::size_t i = 0; i < std::size_t(stored.capacity); ++i, place.translate(pitch, 0)) {
        if (i < stored.microbatches.size()) {
            const ActivationSlot& slot = stored.microbatches[i];
            paintSlot(painter, style, place, slot.use, QString::number(slot.microbatch + 1));
        } else {
            painter.fillRect(place, style.theme.soft(style.theme.track, 0.7));
        }
    }
}

} // namespace ringside
