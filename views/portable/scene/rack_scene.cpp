// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/words/number_text.h"
#include "views/portable/moment/simulated_steps.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/scene/chunk_table.h"
#include "views/portable/scene/worker_places.h"
#include "views/portable/stage/stage_captions.h"

#include <algorithm>
#include <numeric>

namespace ringside {

namespace {

/// Racks side by side, each with a grid of its workers by chunks, and the slow link between them.
class RackScene {
public:
    RackScene(StageScene& scene, const SceneInput& input)
        : m_scene(scene)
        , m_input(input) { }

    void draw() const {
        for (int rack = 0; rack < m_racks; ++rack)
            drawRack(rack);
        drawLinks();
        m_cells.draw();
        m_cells.explain();
        const std::vector<MessageEvent>& messages = m_input.slice.messages;
        for (std::size_t i = 0; i < messages.size(); ++i)
            if (messages[i].kind == MessageKind::Across)
                drawCrossing(i);
    }

private:
    bool isPair() const { return m_racks == 2; }

    /// More than two racks form a ring, whose last link leaves at the right and returns at the
    /// left.
    QRectF rackOf(int rack) const {
        const double gap = isPair() ? 1.0 : 0.3; // in widths of a rack
        const QRectF room = m_scene.area.adjusted(0, isPair() ? 0 : m_line, 0, -2);
        return columnsOf(room, m_racks + gap * (isPair() ? 1 : m_racks),
            rack * (1 + gap) + (isPair() ? 0 : gap / 2));
    }
    double gapWidth() const { return rackOf(1).left() - rackOf(0).right(); }
    QRectF rowOf(Rank rank) const {
        const QRectF rows = rackOf(rank / m_size).adjusted(4, m_line + 2, -4, -m_line - 2);
        const double height = std::min(rows.height(), 6 * m_scene.textSize * m_size);
        return rowsOf(centredOn(rows.center(), {rows.width(), height}), m_size, rank % m_size);
    }
    double cardColumn() const {
        const QRectF row = rowOf(0);
        const bool hasNames = row.width() > 2 * cardWidth(m_scene);
        return hasNames ? std::min(cardWidth(m_scene), 62.0)
                        : std::min(0.3 * row.width(), row.height());
    }
    /// A chunk's column has its cell and, if it is wide enough, a lane beside that. A worker sums
    /// the chunk after its place.
    QRectF placeOf(Rank rank, int chunk, bool isLane) const {
        const QRectF column = columnsOf(
            rowOf(rank).adjusted(cardColumn() + 4, 0, 0, 0), m_size, (chunk + m_size - 1) % m_size);
        const double share = column.width() < 56 ? 0.9 : 0.52;
        const QRectF box = columnsOf(column, 1, isLane ? 1 - share : 0, share);
        return centredOn(
            box.center(), {0.94 * box.width(), std::min(0.84 * box.height(), 1.2 * box.width())});
    }

    void drawRack(int rack) const {
        const QRectF box = rackOf(rack);
        m_scene.outline(box, Ink::Link, 2);
        m_scene.text({box.topLeft() + QPointF(0, 2), QSizeF(box.width(), m_line)},
            {rackNamePattern(m_input.scenario).arg(rack)}, {Ink::Text, 0, true});
        m_scene.text({box.left(), box.bottom() - m_line - 2, box.width(), m_line},
            {rackWords(m_input.scenario).inside,
                rateText(m_input.scenario.cluster.bandwidthBitsPerS)});
        for (Rank rank = rack * m_size; rank < (rack + 1) * m_size; ++rank) {
            const QRectF row = rowOf(rank);
            m_scene.cards[std::size_t(rank)]
                = cardIn(m_scene, {row.topLeft(), QSizeF(cardColumn(), row.height())});
            const Link next{rank, rack * m_size + (rank + 1) % m_size};
            m_scene.lanes.try_emplace(next, m_cells.laneOf(next));
        }
    }

    double linkHeight() const { return rowsOf(rackOf(0), 1, isPair() ? 0.42 : 0.5).top(); }

    void drawLinks() const {
        const double y = linkHeight(), gap = gapWidth();
        for (int rack = 0; rack < m_racks; ++rack) {
            const QRectF box = rackOf(rack);
            if (!isPair() || rack == 0)
                m_scene.line({box.right(), y, box.right() + gap / 2, y}, Ink::Text, 1.5);
            if (!isPair() || rack == 1)
                m_scene.line({box.left() - gap / 2, y, box.left(), y}, Ink::Text, 1.5);
        }
        for (Rank rank = 0; rank < m_workers; ++rank) {
            const double x = rackOf(isPair() ? 0 : rank / m_size).right();
            m_scene.lanes.try_emplace(
                {rank, (rank + m_size) % m_workers}, QLineF(x, y, x + gap / (isPair() ? 1 : 2), y));
        }
        const QString rate = rackWords(m_input.scenario).between;
        const QString between = m_input.scenario.cluster.gpusPerNode
            ? SceneText::tr("%1 between nodes")
            : SceneText::tr("%1 between racks");
        if (!isPair())
            return m_scene.text({m_scene.area.topLeft(), QSizeF(m_scene.area.width(), m_line)},
                {rate.isEmpty() ? rate : between.arg(rate)}, {Ink::Text, 0, true});
        const QRectF line(rackOf(0).right() + 8, y - markSide() - 6 - m_line, gap - 16, m_line);
        m_scene.text(line.translated(0, -m_line), {rate}, {Ink::Text, 0, true});
        m_scene.text(line, {rackWords(m_input.scenario).note});
        drawTraffic({QPointF(line.left(), y + markSide() + 10),
            QPointF(line.right(), m_scene.area.bottom())});
    }

    /// Each way between two racks: one gradient, against a chunk in each hop of a flat ring.
    void drawTraffic(const QRectF& room) const {
        const double height = std::min(room.height(), 6 * m_line);
        if (height < 4 * m_line || m_input.context.hidesResults)
            return;
        const int hops = 2 * (m_workers - 1);
        const QRectF both(room.topLeft(), QSizeF(room.width(), height));
        for (const bool isRing : {true, false}) {
            const QRectF half = rowsOf(both, 2, isRing ? 0 : 1);
            const int chunks = isRing ? hops : m_workers;
            const QString bytes = bytesText(gradientBytes(m_input.scenario) * chunks / m_workers);
            m_scene.text({half.topLeft(), QSizeF(half.width(), m_line)},
                isRing ? QStringList{SceneText::tr("A ring crosses in all %1 hops").arg(hops),
                             SceneText::tr("%1 in a ring").arg(bytes)}
                       : QStringList{SceneText::tr("Each rack's sum crosses once"),
                             SceneText::tr("Crosses once")},
                {Ink::Text, -1, !isRing});
            const QRectF bar(
                half.left(), half.top() + m_line, half.width(), 0.7 * (half.height() - m_line));
            for (int chunk = 0; chunk < (isRing ? hops : 1); ++chunk)
                m_scene.box(columnsOf(bar, hops, chunk, isRing ? 1 : chunks)
                                .adjusted(0, 0, bar.width() > 6 * hops ? -2 : 0, 0),
                    isRing ? Ink::Neutral : Ink::Sending);
            if (!isRing)
                m_scene.text(columnsOf(bar, hops, 0, chunks), {bytes}, {Ink::OnSending, 0, true});
        }
    }

    double markSide() const {
        return std::clamp(gapWidth() / (isPair() ? 3 * m_size : 4), 4.0, 1.3 * m_scene.textSize);
    }

    /// The messages of a rack share its link, so they travel in a row.
    void drawCrossing(std::size_t index) const {
        const MessageEvent& message = m_input.slice.messages[index];
        const QRectF from = rackOf(message.from / m_size), to = rackOf(message.to / m_size);
        const double side = markSide(), y = linkHeight();
        const int place = message.from % m_size;
        const auto travel = [&](const QLineF& path, Lifetime lifetime) {
            m_scene.message(index, Mark::Circle, path, {side, side}, {}, lifetime);
        };
        if (isPair()) {
            const double sign = message.to > message.from ? 1 : -1;
            const double pitch = std::min(1.5 * side, gapWidth() / 2 / m_size);
            const double start
                = (sign > 0 ? from.right() : from.left()) + sign * (side + place * pitch);
            const double distance = gapWidth() - 2 * side - (m_size - 1) * pitch;
            const double lane = y - sign * (side / 2 + 3);
            return travel({start, lane, start + sign * distance, lane}, transitOf(message));
        }
        const double pitch = std::min(side + 2, 0.8 * from.height() / m_size);
        const double lane = y + (place - (m_size - 1) / 2.0) * pitch;
        if (message.to > message.from)
            return travel(
                {from.right() + side / 2, lane, to.left() - side / 2, lane}, transitOf(message));
        const Time half{std::midpoint(message.start.ps, message.delivered.ps)};
        const double reach = (gapWidth() - side) / 2;
        travel({from.right() + side / 2, lane, from.right() + reach, lane}, {message.start, half});
        travel({to.left() - reach, lane, to.left() - side / 2, lane}, {half, message.delivered});
    }

    StageScene& m_scene;
    const SceneInput& m_input;
    double m_line = m_scene.lineHeight();
    int m_workers = m_input.scenario.cluster.workers, m_size = rackSize(m_input.scenario),
        m_racks = m_workers / m_size;
    ExchangePlan m_plan{m_input.scenario, m_input.index.cube};
    ChunkTable m_cells{m_scene, m_input, m_plan,
        m_input.run && !m_input.slice.empty()
            ? valuesOfStep(m_input.slice.round, m_input.run->values(), m_input.context)
            : nullptr,
        {[this](int row, int chunk) { return placeOf(row, chunk, false); },
            [this](int row, int chunk, bool) { return placeOf(row, chunk, true); }}};
};

} // namespace

void drawRackScene(StageScene& scene, const SceneInput& input) {
    RackScene(scene, input).draw();
}

} // namespace ringside
