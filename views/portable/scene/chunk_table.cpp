// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/scene/chunk_table.h"

#include "views/portable/moment/frame_annotator.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ringside {

namespace {

/// Above this, messages have neither arrows nor queues.
constexpr int maxWorkersWithArrows = 8;

/// Null unless a file's row has the size of the table.
const ChunkValues* fittingValues(const ChunkValues* values, const ChunkMap& map, int workers) {
    const int numbers = map.groups() * map.chunks() * workers;
    return values && workers <= 8 && std::ssize(values->gradients) == numbers ? values : nullptr;
}

} // namespace

ChunkTable::ChunkTable(StageScene& scene, const SceneInput& input, const ExchangePlan& plan,
    const ChunkValues* values, Places places, int number)
    : m_scene(scene)
    , m_input(input)
    , m_map(plan.map())
    , m_values(fittingValues(values, m_map, input.scenario.cluster.workers))
    , m_places(std::move(places))
    , m_firstSlot(std::uint64_t(number + 1) << 32)
    , m_workers(input.scenario.cluster.workers)
    , m_firstPartner(plan.firstPartner())
    , m_exchanges(chunkExchanges(input, plan)) { }

ValueCells ChunkTable::cellsOf(int group) const {
    ValueCells cells{.scene = m_scene,
        .workers = m_workers,
        .values = m_values,
        .firstChunk = group * m_map.chunks(),
        .firstSlot = m_firstSlot};
    for (Rank rank = 0; m_input.run && rank < m_workers; ++rank)
        if (const auto* taken = m_input.run->buffers().takenBy(m_input.slice.round.step, rank)) {
            cells.skipped |= std::uint32_t(taken->ages.empty()) << rank;
            cells.stale |= std::uint32_t(!taken->ages.empty() && taken->ages.front() > 0) << rank;
        }
    return cells;
}

int ChunkTable::rows() const {
    const int servers = serverCount(m_input.scenario);
    return m_workers + (servers > 0 ? servers + 1 : 0);
}

QRectF ChunkTable::rowOf(int row) const {
    QRectF all;
    for (int chunk = 0; chunk < m_map.chunks(); ++chunk)
        all |= m_places.cell(row, chunk) | m_places.lane(row, chunk, true);
    return all;
}

QLineF ChunkTable::laneOf(Link link) const {
    const int chunk = std::min(link.from, link.to) % m_map.chunks();
    const bool upward = link.to < link.from;
    return {m_places.lane(link.from, chunk, upward).center(),
        m_places.lane(link.to, chunk, upward).center()};
}

void ChunkTable::explain() const {
    const ArchitectureKind kind = m_input.scenario.architecture.kind;
    m_scene.key = {swatchEntry(Ink::FirstSum, SceneText::tr("partial sum")),
        swatchEntry(Ink::CompleteSum, SceneText::tr("complete sum"))};
    if (isEager(kind))
        m_scene.key.insert(
            m_scene.key.end(), {keyEntry(Contribution::Skipped), keyEntry(Contribution::Stale)});
    else if (shardsState(kind))
        m_scene.key.insert(m_scene.key.end(),
            {swatchEntry(Ink::Secondary, SceneText::tr("stored weights")),
                swatchEntry(Ink::Stale, SceneText::tr("copied weights"))});
    else
        m_scene.key.push_back(swatchEntry(Ink::Stale, SceneText::tr("weights")));
    const QString marks = SceneText::tr("Coloured marks: whose gradients a cell contains."),
                  frames = SceneText::tr("Blue frame: a message.");
    m_scene.captions = {marks + u' ' + frames, marks, SceneText::tr("Marks: whose gradients.")};
    if (m_map.pattern() == ExchangePattern::Owners)
        m_scene.captions.front()
            = SceneText::tr("W0 sums chunk A, W1 chunk B, and so on. ") + marks;
    if (m_map.pattern() != ExchangePattern::Halving)
        return;
    QStringList halves, doubles;
    for (int factor = 1; factor <= m_map.chunks(); factor *= 2) {
        halves << QString::number(m_map.chunks() / factor);
        doubles << QString::number(factor);
    }
    const QString arrow = QStringLiteral(" → ");
    m_scene.captions.front() = SceneText::tr("Chunks per worker: %1 by adding, then %2 by copying.")
                                   .arg(halves.join(arrow), doubles.join(arrow));
}

/// Images keep clear of what else is in their row: the weights of ZeRO-3, and other workers'
/// messages.
void ChunkTable::drawBatch(Rank rank, Step batch, BatchPlace where) const {
    constexpr int maxImages = 6;
    const QRectF row = rowOf(rank);
    const auto placeOf = [&](int chunk) {
        return where == BatchPlace::Lanes ? m_places.lane(rank, chunk, false)
                                          : m_places.cell(rank, chunk);
    };
    const bool fillsRow = where == BatchPlace::Row;
    const double side = fillsRow ? row.height() : std::min(row.height(), placeOf(0).width());
    const int count = fillsRow ? int(std::min<double>(maxImages, 0.7 * row.width() / (side + 2)))
                               : m_map.chunks();
    const QStringList images = side < 12
        ? QStringList()
        : m_input.run->values().images(m_input.scenario, rank, batch, count);
    if (!images.isEmpty() && fillsRow)
        m_scene.box(row.adjusted(-1, -1, 1, 1), Ink::Panel);
    QRectF box(row.left() - side - 2, row.top(), side, side);
    for (int place = 0; const QString& image : images) {
        box = fillsRow ? box.translated(side + 2, 0)
                       : centredOn(placeOf(place).center(), box.size());
        m_scene.image(box, image, Ink::Text, 1, 1);
        m_scene.shapes.back().slot = m_firstSlot + (1U << 24)
            + (std::uint64_t(batch % 256) << 16) * isEager(m_input.index.kind)
            + std::uint64_t(rank << 8 | place++);
    }
    const TrainingSettings& training = m_input.scenario.training;
    const int size = training.batch * training.accumulationSteps;
    if (!images.isEmpty() && fillsRow)
        m_scene.text({QPointF(box.right() + 6, row.top()), row.bottomRight()},
            {SceneText::tr("its batch of %1 images").arg(size),
                SceneText::tr("batch of %1").arg(size)},
            {.align = -1});
}

void ChunkTable::drawComputation(Rank rank) const {
    const ChunkExchange& first = m_exchanges.front();
    const RoundRow& round = m_input.slice.round;
    const Lifetime empty{
        round.begin, first.gathersWeights ? first.shown.until : first.ready[std::size_t(rank)]};
    const QRectF row = rowOf(rank);
    Time crowded = Time::max();
    for (const ChunkExchange::Message& message : first.messages)
        if ((message.fromRow - rank) * (message.toRow - rank) <= 0 && !first.gathersWeights)
            crowded = std::min(crowded, message.transit.from);
    forEachState(m_input.slice.states[std::size_t(rank)], {}, [&](NodeState state, Lifetime time) {
        if (state != NodeState::Compute)
            return;
        const auto drawImages = [&](Lifetime shown, BatchPlace where) {
            const Step batch = isEager(m_input.index.kind)
                ? m_input.run->buffers().finishedBy(rank, time.within(empty).from)
                : round.step;
            m_scene.during(
                time.within(empty).within(shown), [&] { drawBatch(rank, batch, where); });
        };
        if (m_input.run && !m_input.context.omitsImages) {
            drawImages({{}, crowded}, first.gathersWeights ? BatchPlace::Lanes : BatchPlace::Row);
            drawImages({crowded}, BatchPlace::Cells);
        }
        if (time.until < Time::max() && time.from < empty.until)
            m_scene.growingBox(
                {row.left(), row.bottom(), row.width(), 2}, Ink::Neutral, time, time.until);
    });
}

/// Among many peers or halving partners, only the first one's messages have space for their cells.
bool ChunkTable::isFollowed(const ChunkExchange::Message& message) const {
    if (m_map.pattern() == ExchangePattern::Halving && m_workers > 4)
        return message.toRow == m_firstPartner || message.fromRow == m_firstPartner;
    return m_map.pattern() != ExchangePattern::Peers || m_workers == 2 || message.toRow == 0;
}

/// The height of a message at some times. Messages that share one end queue there.
std::vector<std::pair<Time, double>> ChunkTable::pathOf(
    const ChunkExchange& exchange, const ChunkExchange::Message& message) const {
    constexpr double mergeShare = 0.2;
    const auto heightOf = [this](int row) { return m_places.cell(row, 0).center().y(); };
    const Lifetime transit = message.transit;
    std::vector path{std::pair(transit.from, heightOf(message.fromRow)),
        {transit.until, heightOf(message.toRow)}};
    int ahead = 0, behind = 0;
    for (std::size_t i = 0; m_workers <= maxWorkersWithArrows && i < exchange.messages.size();
        ++i) {
        const ChunkExchange::Message& other = exchange.messages[i];
        const auto isBetween
            = [&](int row) { return (row - message.fromRow) * (row - message.toRow) < 0; };
        if (other.transfer.firstChunk != message.transfer.firstChunk || !isFollowed(other)
            || other.transit.from >= transit.until || other.transit.until <= transit.from)
            continue;
        ahead += other.toRow == message.toRow && isBetween(other.fromRow);
        behind += other.fromRow == message.fromRow && isBetween(other.toRow);
    }
    if (ahead + behind > 0) {
        const double length = path.back().second - path.front().second;
        const double queue = std::copysign(
            std::min(std::abs(length),
                (std::max(ahead, behind) + 0.6) * m_places.lane(0, 0, false).height()),
            length);
        const Time merge{std::int64_t(mergeShare * double((transit.until - transit.from).ps))};
        path.insert(path.begin() + 1,
            ahead > 0 ? std::pair(transit.until - merge, path.back().second - queue)
                      : std::pair(transit.from + merge, path.front().second + queue));
    }
    path.emplace_back(message.used, path.back().second);
    return path;
}

/// From a cell of the sender, along the lane, into that of the receiver.
void ChunkTable::drawArrow(const ChunkExchange::Message& message) const {
    const ExchangePlan::Transfer& transfer = message.transfer;
    const int chunk
        = transfer.firstChunk + std::min(message.fromRow, message.toRow) % transfer.chunks;
    const bool upward = message.toRow < message.fromRow;
    const QPointF from = m_places.lane(message.fromRow, chunk, upward).center(),
                  to = m_places.lane(message.toRow, chunk, upward).center();
    double edge = m_places.cell(message.toRow, chunk).right();
    for (int other = 0; m_map.sendsWholeGroups() && other < m_map.chunks(); ++other)
        edge = std::max(edge, m_places.cell(message.toRow, other).right());
    // Partners that swap keep their arrows apart.
    const double apart = m_map.pattern() == ExchangePattern::Doubling ? (upward ? -3 : 3) : 0;
    const QPointF start(edge + 1, from.y() + apart), tip(edge + 1, to.y() + apart);
    const QPointF turn(from.x(), start.y()), back(to.x(), tip.y());
    for (const QLineF& line :
        {QLineF(start, turn), QLineF(turn, back), QLineF(back, tip + QPointF(4, 0))})
        m_scene.add(lineShape(SceneShape::Kind::FlatLine, line, Ink::Sending, 2));
    m_scene.symbol(
        {{{Ink::Sending, {{{-0.5, 0}, {0.5, -0.5}, {0.5, 0.5}}}}}}, tip + QPointF(4, 0), 10);
}

/// The `background` joins the cells of one message, behind those of the table.
void ChunkTable::drawMessage(
    const ChunkExchange& exchange, const ChunkExchange::Message& message, bool background) const {
    const ExchangePlan::Transfer& transfer = message.transfer;
    const auto laneAt = [&](int chunk, double y) {
        const QRectF lane = m_places.lane(message.fromRow, chunk, message.toRow < message.fromRow);
        return lane.translated(0, y - lane.center().y());
    };
    const ValueCells cells = cellsOf(exchange.group);
    const auto drawAt = [&](double y) {
        QRectF all;
        for (int chunk = transfer.firstChunk; const ChunkContent& content : message.contents) {
            all |= laneAt(chunk, y);
            if (!background && isFollowed(message))
                cells.drawMessage(laneAt(chunk, y), chunk, content, message.index);
            ++chunk;
        }
        if (background && transfer.chunks > 1 && isFollowed(message))
            m_scene.box(centredOn(all.center(), {all.width(), 4}), Ink::Sending);
        else if (background && !isFollowed(message) && !m_map.sendsWholeGroups())
            m_scene.add({.ink = Ink::Link,
                .rect = centredOn(all.center(), {all.width(), 3}),
                .message = message.index});
        else if (background && !isFollowed(message))
            m_scene.add({.ink = Ink::Link,
                .rect = centredOn({all.right() + 5, y}, {6, 6}),
                .message = message.index,
                .radius = 3});
    };
    if (background && isFollowed(message) && m_workers <= maxWorkersWithArrows)
        m_scene.during(message.transit.within(exchange.shown), [&] { drawArrow(message); });
    const auto path = pathOf(exchange, message);
    for (auto point = path.begin(); point + 1 != path.end(); ++point) {
        const Lifetime leg{point->first, point[1].first}, shown = leg.within(exchange.shown);
        const auto heightAt = [&](Time t) {
            return std::lerp(point->second, point[1].second,
                double((t - leg.from).ps) / double((leg.until - leg.from).ps));
        };
        if (shown.from < shown.until)
            m_scene.during(shown, [&] { drawAt(heightAt(shown.from)); },
                {0, heightAt(shown.until) - heightAt(shown.from)});
    }
}

void ChunkTable::draw() const {
    const auto drawMessages = [this](bool background) {
        for (const ChunkExchange& exchange : m_exchanges)
            for (const ChunkExchange::Message& message : exchange.messages)
                if (m_input.slice.messages[message.index].kind
                    != MessageKind::Across) // see the racks
                    drawMessage(exchange, message, background);
    };
    for (int row = 0; row < rows(); ++row)
        for (int chunk = 0; chunk < m_map.chunks(); ++chunk)
            if (row < m_workers || row + 1 == rows() || m_map.sendsWholeGroups()
                || row - m_workers == chunk)
                m_scene.box(m_places.cell(row, chunk), Ink::Inactive);
    for (Rank rank = 0; rank < m_workers && !m_exchanges.empty(); ++rank)
        drawComputation(rank);
    drawMessages(true);
    for (const ChunkExchange& exchange : m_exchanges) {
        const ValueCells cells = cellsOf(exchange.group);
        for (const ChunkExchange::Cell& cell : exchange.cells)
            m_scene.during(cell.lifetime.within(exchange.shown),
                [&] { cells.draw(m_places.cell(cell.row, cell.chunk), cell.chunk, cell.content); });
    }
    drawMessages(false);
}

} // namespace ringside
