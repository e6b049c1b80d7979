// SPDX-License-Identifier: GPL-3.0-or-later
// Seven collectives as the arrows between four tables. Each plays in the table that it leads to.
#include "engine/lesson/lesson.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/scene/learning_scene.h"
#include "views/portable/scene/value_cells.h"

#include <algorithm>
#include <array>

namespace ringside {

namespace {

constexpr int tableWorkers = 4;
/// By worker and column: the workers whose gradients the cell has.
using TableState = std::array<std::array<std::uint32_t, tableWorkers>, tableWorkers>;

enum TableName : std::uint8_t { OwnGradients, SumInShards, SumAtOne, SumAtAll };

struct TableMove {
    int from = 0, to = 0, firstColumn = 0, columns = 1;
};
struct TableHop {
    std::vector<TableMove> moves;
    bool keepsCopy = false;
    QString text;
};
struct TableCollective {
    TableName from, to;
    std::vector<TableHop> hops;
};

/// As in engine/collectives/ring_allreduce.cpp, with the column of each owner on the diagonal.
std::vector<TableHop> ringHops(bool gathers) {
    std::vector<TableHop> hops(tableWorkers - 1,
        {{}, gathers,
            gathers ? LearningSceneText::tr(
                          "Each worker passes a complete sum to the next, and keeps a copy.")
                    : LearningSceneText::tr(
                          "Each worker passes one chunk to the next, which adds its own value.")});
    for (int hop = 0; hop + 1 < tableWorkers; ++hop)
        for (int rank = 0; rank < tableWorkers; ++rank)
            hops[std::size_t(hop)].moves.push_back({rank, (rank + 1) % tableWorkers,
                (rank - hop + tableWorkers - !gathers) % tableWorkers});
    return hops;
}

std::vector<TableHop> shardHops(bool gathers) {
    std::vector<TableHop> hops;
    for (int rank = 1; rank < tableWorkers; ++rank)
        hops.push_back({{{gathers ? rank : 0, gathers ? 0 : rank, rank}}, false,
            gathers ? LearningSceneText::tr("W0 collects the shards. Nothing is added.")
                    : LearningSceneText::tr("W0 sends each worker a different chunk.")});
    return hops;
}

/// Towards W0, or away from it.
std::vector<TableHop> treeHops(bool broadcasts) {
    if (broadcasts) {
        const QString text
            = LearningSceneText::tr("Every worker that has the row sends a copy to another.");
        return {{{{0, 2, 0, 4}}, true, text}, {{{0, 1, 0, 4}, {2, 3, 0, 4}}, true, text}};
    }
    const QString text
        = LearningSceneText::tr("Whole rows go up a tree, and each receiver adds its own.");
    return {{{{1, 0, 0, 4}, {3, 2, 0, 4}}, false, text}, {{{2, 0, 0, 4}}, false, text}};
}

/// In the order of collectiveIds.
std::vector<TableCollective> tableCollectives() {
    std::vector<TableHop> both = ringHops(false);
    both.append_range(ringHops(true));
    return {{OwnGradients, SumInShards, ringHops(false)}, {SumInShards, SumAtAll, ringHops(true)},
        {OwnGradients, SumAtOne, treeHops(false)}, {SumAtOne, SumAtAll, treeHops(true)},
        {SumAtOne, SumInShards, shardHops(false)}, {SumInShards, SumAtOne, shardHops(true)},
        {OwnGradients, SumAtAll, both}};
}

TableState stateOfTable(TableName name) {
    TableState state{};
    for (std::size_t rank = 0; rank < tableWorkers; ++rank)
        for (std::size_t column = 0; column < tableWorkers; ++column)
            if (name == OwnGradients)
                state[rank][column] = 1U << rank;
            else if (name == SumAtAll || rank == (name == SumAtOne ? 0 : column))
                state[rank][column] = (1U << tableWorkers) - 1;
    return state;
}

class CollectivesScene {
public:
    CollectivesScene(LearningScene& learning, const CollectivesPicture& picture, const QRectF& room)
        : m_learning(learning)
        , m_picture(picture)
        , m_room(room.adjusted(0, 0, 0, -2 * line)) { }

    /// It begins and ends at rest, with all tables complete.
    void draw() {
        const auto collectives = tableCollectives();
        for (const TableName name : {OwnGradients, SumInShards, SumAtOne, SumAtAll})
            drawFrame(name);
        for (std::size_t index = 0; index < collectives.size(); ++index)
            drawArrow(index, Ink::Secondary, 3);
        rest(m_picture.play.empty()
                ? LearningSceneText::tr("A number is one real gradient value. The marks show whose "
                                        "gradients it contains.")
                : LearningSceneText::tr("Click an arrow to play it. The marks show whose gradients "
                                        "a number contains."));
        m_learning.slides = {Time()};
        for (std::size_t index = 0; index < collectives.size() && !m_picture.play.empty(); ++index)
            play(index, collectives[index]);
        m_learning.end = m_now;
    }

private:
    static constexpr double line = 22, nameWidth = 34;

    QRectF tableOf(TableName name) const {
        const QSizeF size(0.27 * m_room.width(),
            std::min(0.5 * m_room.height() - 2 * line - 22, 0.22 * m_room.width()));
        const double x = name == OwnGradients ? 0
            : name == SumAtAll                ? 1
                                              : 0.5,
                     y = name == SumInShards ? 0
            : name == SumAtOne               ? 1
                                             : 0.5;
        return {m_room.topLeft()
                + QPointF(x * (m_room.width() - size.width()),
                    2 * line + y * (m_room.height() - 2 * line - size.height())),
            size};
    }
    QRectF cellOf(TableName name, int rank, int column) const {
        return columnsOf(rowsOf(tableOf(name).adjusted(nameWidth, 0, 0, 0), tableWorkers, rank),
            tableWorkers, column)
            .adjusted(1, 1, -1, -1);
    }
    Lifetime advance(double seconds) { return {m_now, m_now += Time::fromSeconds(seconds)}; }

    static QString titleOf(TableName name) {
        return std::array{LearningSceneText::tr("Four different gradients"),
            LearningSceneText::tr("Each has a shard of the sum"),
            LearningSceneText::tr("One has the whole sum"),
            LearningSceneText::tr("All have the whole sum")}[name];
    }
    void drawTitle(TableName name, const QString& title) const {
        const QRectF table = tableOf(name);
        const double wider = name == SumInShards || name == SumAtOne ? 24 : 0;
        m_scene.write(
            {table.left() - wider, table.top() - 2 * line, table.width() + 2 * wider, line},
            {title}, 16, {Ink::Text, 0, true});
    }
    void drawFrame(TableName name) const {
        const QRectF table = tableOf(name);
        for (int i = 0; i < tableWorkers; ++i) {
            const QRectF row = cellOf(name, i, 0), column = cellOf(name, 0, i);
            m_scene.box({table.left(), row.top(), 4, row.height()}, workerInk(i, tableWorkers));
            m_scene.write({table.left() + 5, row.top(), nameWidth - 5, row.height()},
                {shortName(i, tableWorkers)}, 15, {Ink::Text, 0, true});
            m_scene.write({column.left(), table.top() - line, column.width(), line},
                {chunkLetter(i)}, 15, {});
            for (int k = 0; k < tableWorkers; ++k)
                m_scene.box(cellOf(name, i, k), Ink::Track);
        }
    }

    /// The corners of a collective's arrow, and the box of its name.
    std::pair<std::vector<QPointF>, QRectF> arrowOf(std::size_t index) const {
        const QRectF left = tableOf(OwnGradients), top = tableOf(SumInShards),
                     bottom = tableOf(SumAtOne), right = tableOf(SumAtAll);
        const double x = m_room.center().x(), first = left.left() + 0.3 * left.width(),
                     last = right.right() - 0.3 * right.width();
        const double high = top.top() + 4, low = bottom.bottom() - 4,
                     above = left.top() - 2 * line - 2, below = left.bottom() + 6;
        const double upper = top.bottom() + 4, lower = bottom.top() - 2 * line - 2,
                     middle = (upper + lower) / 2, width = top.left() - first - 40;
        const std::array<std::pair<std::vector<QPointF>, QRectF>, collectiveIds.size()> arrows{{
            {{{first, above}, {first, high}, {top.left() - 8, high}},
                {first, high - line - 6, width, line}},
            {{{top.right() + 8, high}, {last, high}, {last, above}},
                {last - width, high - line - 6, width, line}},
            {{{first, below}, {first, low}, {bottom.left() - 8, low}},
                {first + 8, low - line - 6, width, line}},
            {{{bottom.right() + 8, low}, {last, low}, {last, below}},
                {last - width - 8, low - line - 6, width, line}},
            {{{x + 20, lower}, {x + 20, upper}}, {x + 32, upper - 3, 72, line - 2}},
            {{{x - 20, upper}, {x - 20, lower}}, {x - 104, lower - line + 5, 72, line - 2}},
            {{{left.right() + 8, middle}, {right.left() - 8, middle}},
                {left.right() + 8, middle - line - 1, 96, line - 2}},
        }};
        return arrows[index];
    }

    void drawArrow(std::size_t index, Ink ink, double width) const {
        const auto [corners, name] = arrowOf(index);
        for (std::size_t i = 0; i + 1 < corners.size(); ++i) {
            const QLineF part(corners[i], corners[i + 1]);
            const bool isLast = i + 2 == corners.size();
            const QPointF ahead = (part.p2() - part.p1()) / part.length(),
                          side(-ahead.y(), ahead.x());
            m_scene.line({part.p1(), part.p2() - ahead * (isLast ? 12 : 0)}, ink, width);
            if (isLast)
                m_scene.symbol({{{ink, {{QPointF(), side * 0.5 - ahead, side * -0.5 - ahead}}}}},
                    part.p2(), 11 + width);
        }
        if (ink == Ink::Secondary)
            m_scene.write(name, {QString::fromStdString(std::string(collectiveIds[index]))}, 18,
                {Ink::Text, 0, true});
        else
            m_scene.outline(name.adjusted(-3, -1, 3, 2), ink, 2);
    }

    /// Before the vote, only the gradients are known.
    void drawTables(
        std::optional<TableName> playing, const TableState& state, Lifetime lifetime) const {
        m_scene.during(lifetime, [&] {
            for (const TableName name : {OwnGradients, SumInShards, SumAtOne, SumAtAll}) {
                const TableState shown = name == playing ? state : stateOfTable(name);
                drawTitle(name,
                    shown == stateOfTable(name) ? titleOf(name)
                                                : LearningSceneText::tr("In progress"));
                for (int rank = 0; rank < tableWorkers; ++rank)
                    for (int column = 0; column < tableWorkers; ++column)
                        if (const std::uint32_t workers
                            = shown[std::size_t(rank)][std::size_t(column)];
                            workers == 0)
                            continue;
                        else if (name != OwnGradients && m_picture.play.empty())
                            m_scene.write(cellOf(name, rank, column), {QStringLiteral("?")}, 20,
                                {Ink::Text, 0, true});
                        else
                            m_cells.draw(cellOf(name, rank, column), (column + 1) % tableWorkers,
                                {ChunkContent::Kind::Sum, workers});
            }
        });
    }
    void writeBelow(const QString& title, const QString& text, Lifetime lifetime) const {
        const QRectF box(m_room.left(), m_room.bottom() + 0.7 * line, m_room.width(), 1.2 * line);
        m_scene.during(lifetime, [&] {
            m_scene.write(box, {title}, 17, {Ink::Text, -1, true});
            m_scene.write(box, {text}, 17,
                {Ink::Text, -1, false,
                    title.isEmpty() ? TextStyle::Flow::Starts : TextStyle::Flow::Continues});
        });
    }
    void rest(const QString& text) {
        m_learning.stops.push_back(m_now);
        const Lifetime pause = advance(3);
        drawTables(std::nullopt, {}, pause);
        writeBelow({}, text, pause);
    }

    void playHop(TableName table, const TableHop& hop, TableState& state) {
        const Lifetime moving = advance(1.4);
        const TableState before = state;
        TableState during = state;
        for (const auto& [from, to, first, columns] : hop.moves)
            for (auto column = std::size_t(first);
                column < std::size_t(first) + std::size_t(columns); ++column) {
                state[std::size_t(to)][column] |= before[std::size_t(from)][column];
                if (!hop.keepsCopy)
                    state[std::size_t(from)][column] = during[std::size_t(from)][column] = 0;
            }
        drawTables(table, during, moving);
        for (const auto& [from, to, first, columns] : hop.moves)
            for (int column = first; column < first + columns; ++column) {
                const QRectF start = cellOf(table, from, column);
                const ChunkContent content{
                    ChunkContent::Kind::Sum, before[std::size_t(from)][std::size_t(column)]};
                m_scene.during(
                    moving,
                    [&] {
                        m_cells.drawMessage(
                            start, (column + 1) % tableWorkers, content, std::nullopt);
                    },
                    cellOf(table, to, column).topLeft() - start.topLeft());
            }
        m_learning.stops.push_back(m_now);
        drawTables(table, state, advance(1.2));
    }

    void play(std::size_t index, const TableCollective& collective) {
        const QString name = QString::fromStdString(std::string(collectiveIds[index]));
        const Time begin = m_now;
        const auto [corners, label] = arrowOf(index);
        m_learning.links.emplace_back(label, begin);
        for (std::size_t i = 0; i + 1 < corners.size(); ++i)
            m_learning.links.emplace_back(
                centredOn(corners[i], {20, 20}) | centredOn(corners[i + 1], {20, 20}), begin);
        if (m_picture.play == collectiveIds[index])
            m_learning.start = m_learning.slides.front() = begin;
        TableState state = stateOfTable(collective.from);
        m_learning.stops.push_back(m_now);
        const Lifetime opening = advance(1.5);
        drawTables(collective.to, state, opening);
        writeBelow(name + u':',
            LearningSceneText::tr("It starts from “%1”.").arg(titleOf(collective.from)), opening);
        for (int number = 0; const TableHop& hop : collective.hops) {
            const Time from = m_now;
            playHop(collective.to, hop, state);
            writeBelow(LearningSceneText::tr("%1, hop %2 of %3:")
                           .arg(name)
                           .arg(++number)
                           .arg(collective.hops.size()),
                hop.text, {from, m_now});
        }
        m_scene.during({begin, m_now}, [&] {
            drawArrow(index, Ink::Sending, 6);
            m_scene.outline(tableOf(collective.to).adjusted(-4, -line, 3, 3), Ink::Sending, 2);
        });
    }

    LearningScene& m_learning;
    StageScene& m_scene = m_learning.scene;
    const CollectivesPicture& m_picture;
    QRectF m_room;
    ValueCells m_cells{m_scene, tableWorkers, &m_picture.values};
    Time m_now;
};

} // namespace

void drawCollectivesScene(
    LearningScene& learning, const CollectivesPicture& picture, const QRectF& room) {
    CollectivesScene(learning, picture, room).draw();
}

QString collectivesDescription(const CollectivesPicture& picture) {
    QStringList sentences;
    for (Rank rank = 0; rank < tableWorkers; ++rank) {
        QStringList numbers;
        for (int column = 0; column < tableWorkers; ++column)
            numbers << signedText(
                picture.values.gradients[std::size_t((column + 1) % tableWorkers * tableWorkers)
                    + std::size_t(rank)]);
        sentences << LearningSceneText::tr("In the chunks A to D, %1 has %2.")
                         .arg(shortName(rank, tableWorkers), numbers.join(QStringLiteral(", ")));
    }
    return (
        sentences << LearningSceneText::tr(
            "A reduce-scatter leaves each worker with the sum of one chunk, and an allgather gives "
            "all sums to everyone. A reduce leaves the sums at one worker, and a broadcast copies "
            "them to all. Scatter and "
            "gather move chunks from and to one worker. An allreduce leads from the gradients to "
            "all sums at all workers."))
        .join(u' ');
}

} // namespace ringside
