// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/stage/card_diagram.h"

#include "views/portable/moment/stage_words.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <utility>

namespace ringside {

namespace {

double cellDone(const CardLook& look, double progress, int cell) {
    return std::clamp(look.done + look.growth * progress - cell, 0.0, 1.0);
}

void drawSumCount(
    StageScene& scene, const QRectF& cell, double scale, const CardLook& look, int count) {
    if (count > 0 && look.countsSums && cell.height() >= 0.8 * minTextPixels)
        scene.write(cell, {QString::number(count)},
            legibleSize(std::min(15 * scale, 0.8 * cell.height())),
            {textOnSum(sumInk(count, look.completeSum)), 0, true});
}

struct CardDiagram {
    StageScene& scene;
    QRectF box;
    double scale;
    const CardLook& look;

    void draw(double progress) const {
        using enum CardLook::Diagram;
        if (!look.compression.empty())
            drawResidual();
        else if (look.diagram == Shares)
            drawShares();
        else if (look.diagram == Call)
            write(box, look.call, 0.54 * barBox().height() + 4 * scale);
        else if (look.diagram == Sums)
            drawSums();
        else if (look.diagram != None)
            for (int cell = 0; cell < look.cells; ++cell)
                drawBar(columnsOf(barBox(look.diagram == Progress ? 0.3 : 0.17), look.cells, cell,
                            look.cells > 1 ? 0.84 : 1),
                    cellDone(look, progress, cell));
    }

    QRectF barBox(double margin = 0.17) const { return rowsOf(box, 1, margin, 1 - 2 * margin); }
    void fill(const QRectF& part, Ink ink) const { scene.roundedBox(part, ink, 2.5 * scale); }
    void write(const QRectF& place, const QString& text, double pixels) const {
        scene.write(
            place, {text}, legibleSize(pixels), {activityStyle(look.activity).text, -1, true});
    }

    void drawBar(const QRectF& bar, double done) const {
        fill(bar, Ink::Panel);
        fill(columnsOf(bar, 1, 0, done), Ink::Neutral);
    }

    void drawShares() const {
        fill(barBox().adjusted(-scale, -scale, scale, scale), Ink::Panel);
        for (double from = 0; const auto& [ink, share] : look.shares) {
            scene.box(columnsOf(barBox(), 1, from, std::min(share, 1 - from)), ink);
            from += share;
        }
    }

    void drawSums() const {
        const auto count = double(look.sums.size());
        const double width = count == 1 ? 0.4 : count == 2 ? 0.6 : 1;
        const QRectF row = columnsOf(barBox(0.1), 1, (1 - width) / 2, width);
        fill(row.adjusted(-scale, -2 * scale, scale, 2 * scale), Ink::Panel);
        const double gap = std::min(scale, 0.1 * row.width() / count);
        for (int chunk = 0; const int sum : look.sums) {
            const QRectF cell = columnsOf(row, count, chunk++).adjusted(gap, 0, -gap, 0);
            fill(cell, sumInk(sum, look.completeSum));
            drawSumCount(scene, cell, scale, look, sum);
        }
    }

    /// The latest gradient above what compression has not sent.
    void drawResidual() const {
        const double words = box.height() >= 2 * minTextPixels ? std::max(72.0, 54 * scale) : 0;
        const QStringList names{StageText::tr("gradient"),
            look.dropsResidual ? StageText::tr("dropped") : StageText::tr("residual")};
        for (int index = 0; const double share : look.compression) {
            const QRectF row = rowsOf(box, 2, index);
            if (words > 0)
                write({row.topLeft(), QSizeF(words - 2 * scale, row.height())}, names.value(index),
                    10.5 * scale);
            drawBar(row.adjusted(words, 2 * scale, 0, -2 * scale), share);
            ++index;
        }
    }
};

/// Its lengths are in diameters of the worker.
class RoundDiagram {
public:
    RoundDiagram(StageScene& scene, const CardPlace& place, const CardLook& look)
        : m_scene(scene)
        , m_place(place)
        , m_look(look) { }

    void drawSectors(double progress) const {
        if (m_look.diagram == CardLook::Diagram::Shares) {
            drawSector(0, 1, Ink::Panel);
            for (double from = 0; const auto& [ink, share] : m_look.shares) {
                drawSector(from, std::min(share, 1 - from), ink);
                from += share;
            }
        } else if (m_look.diagram == CardLook::Diagram::Sums) {
            drawChunks();
        } else if (m_look.diagram != CardLook::Diagram::None) {
            for (int cell = 0; cell < m_look.cells; ++cell) {
                drawCell(cell, m_look.cells, 1, Ink::Panel);
                drawCell(cell, m_look.cells, cellDone(m_look, progress, cell), Ink::Neutral);
            }
        }
    }

    void drawCentre(const QString& name) const {
        constexpr double nameSize = 0.24, noteSize = 0.135, iconSize = 0.17, linePitch = 0.2;
        const ActivityStyle& activity = activityStyle(m_look.activity);
        const double line = linePitch * m_diameter;
        if (m_look.diagram != CardLook::Diagram::Progress || m_look.activity != Activity::Computing)
            m_scene.symbol(activity.icon, m_place.rect.center() - QPointF(0, std::max(line, 10.0)),
                iconSize * m_diameter);
        m_scene.write(square(0.92 * wideInner), {name, name.mid(1)},
            legibleSize(nameSize * m_diameter), {activity.text, 0, true});
        if (m_inner == thinInner && line >= minTextPixels)
            m_scene.write(square(0.8 * m_inner).translated(0, line), {m_look.note},
                legibleSize(noteSize * m_diameter), {activity.text});
    }

private:
    /// The radii of the sectors, and the gap between two.
    static constexpr double outer = 0.465, wideInner = 0.285, thinInner = 0.385, gap = 0.028;

    QRectF square(double radius) const {
        return centredOn(m_place.rect.center(), QSizeF(2, 2) * radius * m_diameter);
    }

    /// `margin` widens it on both sides.
    void drawSector(double from, double length, Ink ink, double margin = 0) const {
        m_scene.add({.kind = SceneShape::Kind::Arc,
            .ink = ink,
            .rect = square(outer + margin),
            .size = (outer - m_inner + 2 * margin) * m_diameter,
            .arcStart = from,
            .arcLength = length});
    }

    void drawCell(double cell, double cells, double done, Ink ink) const {
        const double between = cells > 1 ? std::min(gap / 2, 0.15 / cells) : 0;
        drawSector(cell / cells + between / 2, (1 / cells - between) * done, ink);
    }

    void drawChunks() const {
        const auto cells = double(m_look.sums.size());
        const double half = (outer - m_inner) / 2;
        drawSector(0, 1, Ink::Panel, m_inner == wideInner ? 0.7 * gap : 0);
        for (double cell = 0; const int sum : m_look.sums) {
            drawCell(cell, cells, 1, sumInk(sum, m_look.completeSum));
            const double angle = 2 * std::numbers::pi * (cell++ + 0.5) / cells;
            const QPointF offset
                = QPointF(std::sin(angle), -std::cos(angle)) * (m_inner + half) * m_diameter;
            drawSumCount(m_scene, square(half).translated(offset), m_place.scale, m_look, sum);
        }
    }

    StageScene& m_scene;
    const CardPlace& m_place;
    const CardLook& m_look;
    double m_diameter = m_place.rect.width();
    double m_inner = m_look.diagram == CardLook::Diagram::Shares
            || (m_look.diagram == CardLook::Diagram::Sums && m_look.activity != Activity::Waiting)
        ? wideInner
        : thinInner;
};

} // namespace

void drawCardDiagram(
    StageScene& scene, const QRectF& box, double scale, const CardLook& look, double progress) {
    CardDiagram{scene, box, scale, look}.draw(progress);
}

void drawRoundDiagram(StageScene& scene, const CardPlace& place, const CardLook& look,
    double progress, const QString& name) {
    const RoundDiagram diagram(scene, place, look);
    diagram.drawSectors(progress);
    diagram.drawCentre(name);
}

} // namespace ringside
