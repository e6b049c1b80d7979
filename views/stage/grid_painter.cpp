// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/grid_painter.h"

#include <QFontMetricsF>

#include <algorithm>

namespace ringside {

namespace {

QPen linkPen(const StageStyle& style, bool betweenRacks) {
    QPen pen(style.color(betweenRacks ? Ink::Secondary : Ink::Link), 2 * style.scale);
    pen.setCapStyle(betweenRacks ? Qt::FlatCap : Qt::RoundCap);
    if (betweenRacks)
        pen.setDashPattern({2.5, 2});
    return pen;
}

} // namespace

void paintGridGround(QPainter& painter, const StageStyle& marks, const StageStyle& frame,
    const StageLayout& layout) {
    const double k = frame.scale;
    painter.setFont(frame.sized(10.5, true));
    const bool namesFit
        = std::ranges::all_of(layout.grid.groups, [&](const GridPlaces::Group& group) {
              return painter.fontMetrics().horizontalAdvance(group.name)
                  <= group.box.width() - group.indent;
          });
    for (const GridPlaces::Group& group : layout.grid.groups) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(frame.theme.soft(frame.theme.track, 0.55));
        painter.drawRoundedRect(group.box, 7 * marks.scale, 7 * marks.scale);
        painter.setPen(frame.theme.secondary);
        if (namesFit)
            painter.drawText(group.box.adjusted(group.indent + 2 * k, k, 0, 0),
                Qt::AlignLeft | Qt::AlignTop, group.name);
    }
    painter.setPen(frame.theme.secondary);
    for (const GridPlaces::Label& label : layout.grid.labels)
        painter.drawText(label.box, Qt::AlignCenter | Qt::TextDontClip, label.text);
    if (layout.grid.dense)
        return;
    painter.setPen(linkPen(marks, false));
    for (const QLineF& connector : layout.grid.connectors)
        painter.drawLine(connector);
    for (const auto& [link, lane] : layout.grid.lanes) {
        painter.setPen(linkPen(marks, layout.isBetweenRacks(link)));
        painter.drawLine(lane);
    }
}

} // namespace ringside
