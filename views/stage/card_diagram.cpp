// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/card_diagram.h"

#include "views/portable/moment/stage_words.h"

#include <QPainterPath>

#include <algorithm>
#include <cmath>
#include <numbers>
#include <numeric>

namespace ringside {

namespace {

constexpr std::int64_t maxTrackCells = 16;

double stepsDone(const NodeFrame& node, const StepTrack& track) {
    return double(track.done) + (node.state == NodeState::Compute ? node.progress.value_or(0) : 0);
}

/// The part of a box between two fractions of its width.
QRectF spanOf(const QRectF& box, double from, double to) {
    return {box.left() + from * box.width(), box.top(), (to - from) * box.width(), box.height()};
}

void paintSumCount(QPainter& painter, const StageStyle& style, const QRectF& cell, int count,
    const NodeFrame& node) {
    if (count == 0 || !node.countsGradients() || cell.height() < 0.8 * minTextPixels)
        return;
    painter.setPen(style.color(textOnSum(sumInk(count, node.stackHeight))));
    painter.setFont(style.sized(std::min(15.0, 0.8 * cell.height() / style.scale), true));
    paintFitted(painter, cell, Qt::AlignHCenter, QString::number(count));
}

class CardDiagram {
public:
    CardDiagram(
        QPainter& painter, const StageStyle& style, const QRectF& box, const NodeFrame& node)
        : m_painter(painter)
        , m_style(style)
        , m_box(box)
        , m_node(node)
        , m_ink(style.color(activityStyle(node.activity()).text))
        , m_k(style.scale) { }

    void paint() const {
        const NodeFrame& node = m_node;
        if (std::ranges::any_of(node.shares, [](double share) { return share > 0; }))
            paintShares();
        else if (!node.call.isEmpty())
            write(m_box, Qt::AlignLeft, node.call, 0.54 * barBox().height() / m_k + 4);
        else if (node.track)
            paintTrack(*node.track);
        else if (node.showsProgress())
            paintBar(barBox(0.3), node.progress.value_or(0));
        else if (node.leftOver)
            paintResidual(*node.leftOver);
        else if (!node.stacks.empty())
            paintStacks();
        else if (!node.parts.empty() && node.stackHeight == 0)
            paintBar(barBox(),
                std::reduce(node.parts.begin(), node.parts.end()) / double(node.parts.size()));
    }

private:
    QRectF barBox(double marginShare = 0.17) const {
        const double margin = marginShare * m_box.height();
        return m_box.adjusted(0, margin, 0, -margin);
    }

    void fill(const QRectF& box, const QColor& color) const {
        const double radius = std::min(2.5 * m_k, box.width() / 2);
        m_painter.setPen(Qt::NoPen);
        m_painter.setBrush(color);
        if (box.width() > 0.3)
            m_painter.drawRoundedRect(box, radius, radius);
    }

    void write(const QRectF& box, Qt::Alignment alignment, const QString& text, double size) const {
        m_painter.setPen(m_ink);
        m_painter.setFont(m_style.sized(size, true));
        paintFitted(m_painter, box, alignment, text);
    }

    void paintBar(const QRectF& box, double done) const {
        fill(box, m_style.theme.panel);
        fill(spanOf(box, 0, done), m_style.color(Ink::Neutral));
    }

    /// The data-rate view: recent time by state.
    void paintShares() const {
        const QRectF box = barBox();
        fill(box.adjusted(-m_k, -m_k, m_k, m_k), m_style.color(Ink::Panel));
        double from = 0;
        for (const NodeState state :
            {NodeState::Compute, NodeState::Update, NodeState::Send, NodeState::Wait}) {
            const double to = std::min(1.0, from + m_node.shares[std::size_t(state)]);
            m_painter.fillRect(spanOf(box, std::exchange(from, to), to), m_style.theme.fill(state));
        }
    }

    void paintStacks() const {
        const auto count = double(m_node.stacks.size());
        const double width = count == 1 ? 0.4 : count == 2 ? 0.6 : 1;
        const QRectF box = spanOf(barBox(0.1), (1 - width) / 2, (1 + width) / 2);
        fill(box.adjusted(-m_k, -2 * m_k, m_k, 2 * m_k), m_style.theme.panel);
        const double gap = std::min(m_k, 0.1 * box.width() / count);
        for (std::size_t i = 0; i < m_node.stacks.size(); ++i) {
            const QRectF cell
                = spanOf(box, double(i) / count, double(i + 1) / count).adjusted(gap, 0, -gap, 0);
            fill(cell, m_style.color(sumInk(m_node.stacks[i], m_node.stackHeight)));
            paintSumCount(m_painter, m_style, cell, m_node.stacks[i], m_node);
        }
    }

    void paintTrack(const StepTrack& track) const {
        const QRectF box = barBox();
        const double cells = double(track.cells), done = stepsDone(m_node, track);
        if (track.cells > maxTrackCells)
            return paintBar(box, done / cells);
        for (double cell = 0; cell < cells; ++cell)
            paintBar(spanOf(box, cell / cells, (cell + 0.84) / cells),
                std::clamp(done - cell, 0.0, 1.0));
    }

    /// The latest gradient above what compression has not sent.
    void paintResidual(const LeftOver& amount) const {
        const double height = m_box.height() / 2,
                     words = height >= minTextPixels ? std::max(72.0, 54 * m_k) : 0;
        const std::pair<QString, double> rows[]{{StageText::tr("gradient"), amount.gradient},
            {amount.lost ? StageText::tr("dropped") : StageText::tr("residual"), amount.rest}};
        double top = m_box.top();
        for (const auto& [name, share] : rows) {
            if (words > 0)
                write({m_box.left(), top, words - 2 * m_k, height}, Qt::AlignLeft, name, 10.5);
            paintBar({m_box.left() + words, top + 2 * m_k, m_box.width() - words, height - 4 * m_k},
                share);
            top += height;
        }
    }

    QPainter& m_painter;
    const StageStyle& m_style;
    QRectF m_box;
    const NodeFrame& m_node;
    QColor m_ink;
    double m_k;
};

class RoundDiagram {
public:
    RoundDiagram(
        QPainter& painter, const StageStyle& style, const QRectF& box, const NodeFrame& node)
        : m_painter(painter)
        , m_style(style)
        , m_node(node)
        , m_centre(box.center())
        , m_diameter(box.width()) { }

    void paintSectors() {
        const NodeFrame& node = m_node;
        if (std::ranges::any_of(node.shares, [](double share) { return share > 0; }))
            paintShares();
        else if (node.track)
            paintTrack(*node.track);
        else if (node.showsProgress())
            paintProgress(1, node.progress.value_or(0));
        else if (!node.stacks.empty())
            paintChunks();
        else if (!node.parts.empty() && node.stackHeight == 0)
            paintProgress(
                1, std::reduce(node.parts.begin(), node.parts.end()) / double(node.parts.size()));
    }

    void paintCentre(const QString& name) const {
        const ActivityStyle& activity = activityStyle(m_node.activity());
        const double line = roundMetrics.line * m_diameter;
        if (m_node.track || !m_node.showsProgress() || m_node.activity() != Activity::Computing)
            paintSymbol(m_painter, activity.icon, m_centre - QPointF(0, std::max(line, 10.0)),
                roundMetrics.icon * m_diameter, m_style.theme);
        m_painter.setPen(m_style.color(activity.text));
        if (!write(name, 0, roundMetrics.name, 1.7 * roundMetrics.inner, true))
            write(name.mid(1), 0, roundMetrics.name, 1, true);
        if (m_inner == roundMetrics.thinInner && line >= minTextPixels)
            write(m_node.shownNote(), line, roundMetrics.note, 1.6 * m_inner, false);
    }

private:
    bool write(const QString& text, double y, double size, double width, bool bold) const {
        m_painter.setFont(m_style.sized(size * m_diameter / m_style.scale, bold));
        return paintFitted(m_painter, square(width / 2).translated(0, y), Qt::AlignHCenter, text)
            > 0;
    }

    QRectF square(double radius) const {
        const QPointF reach = QPointF(radius, radius) * m_diameter;
        return {m_centre - reach, m_centre + reach};
    }

    /// In turns, clockwise from the top.
    void fillSector(double from, double length, const QColor& color) const {
        if (length <= 0)
            return;
        const double start = 90 - 360 * from, sweep = 360 * length;
        QPainterPath path;
        path.arcMoveTo(square(roundMetrics.outer), start);
        path.arcTo(square(roundMetrics.outer), start, -sweep);
        path.arcTo(square(m_inner), start - sweep, sweep);
        m_painter.fillPath(path, color);
    }

    void fillCell(double cell, double cells, double done, Ink ink) const {
        const double gap = cells > 1 ? std::min(roundMetrics.gap / 2, 0.15 / cells) : 0;
        fillSector(cell / cells + gap / 2, (1 / cells - gap) * done, m_style.color(ink));
    }

    void paintProgress(int cells, double done) const {
        for (int cell = 0; cell < cells; ++cell) {
            fillCell(cell, cells, 1, Ink::Panel);
            fillCell(cell, cells, std::clamp(done - cell, 0.0, 1.0), Ink::Neutral);
        }
    }

    void paintTrack(const StepTrack& track) const {
        const double done = stepsDone(m_node, track);
        if (track.cells > maxTrackCells)
            return paintProgress(1, done / double(track.cells));
        paintProgress(int(track.cells), done);
    }

    void paintShares() {
        m_inner = roundMetrics.inner;
        fillSector(0, 1, m_style.theme.panel);
        double from = 0;
        for (const NodeState state :
            {NodeState::Compute, NodeState::Update, NodeState::Send, NodeState::Wait}) {
            const double share = std::min(1 - from, m_node.shares[std::size_t(state)]);
            fillSector(from, share, m_style.theme.fill(state));
            from += share;
        }
    }

    void paintChunks() {
        if (m_node.activity() != Activity::Waiting)
            m_inner = roundMetrics.inner;
        const auto cells = double(m_node.stacks.size());
        const double half = (roundMetrics.outer - m_inner) / 2;
        const double margin = m_inner == roundMetrics.inner ? 1.4 * roundMetrics.gap : 0;
        m_painter.setPen(QPen(m_style.theme.panel, (2 * half + margin) * m_diameter));
        m_painter.setBrush(Qt::NoBrush);
        m_painter.drawEllipse(square(m_inner + half));
        for (std::size_t i = 0; i < m_node.stacks.size(); ++i) {
            fillCell(double(i), cells, 1, sumInk(m_node.stacks[i], m_node.stackHeight));
            const double angle = 2 * std::numbers::pi * (double(i) + 0.5) / cells;
            const QPointF offset
                = QPointF(std::sin(angle), -std::cos(angle)) * (m_inner + half) * m_diameter;
            paintSumCount(
                m_painter, m_style, square(half).translated(offset), m_node.stacks[i], m_node);
        }
    }

    QPainter& m_painter;
    const StageStyle& m_style;
    const NodeFrame& m_node;
    QPointF m_centre;
    double m_diameter;
    double m_inner = roundMetrics.thinInner;
};

} // namespace

void paintCardDiagram(
    QPainter& painter, const StageStyle& style, const QRectF& box, const NodeFrame& node) {
    CardDiagram(painter, style, box, node).paint();
}

void paintRoundDiagram(QPainter& painter, const StageStyle& style, const QRectF& box,
    const NodeFrame& node, const QString& name) {
    RoundDiagram diagram(painter, style, box, node);
    if (!node.dead && !node.idle)
        diagram.paintSectors();
    diagram.paintCentre(name);
}

} // namespace ringside
