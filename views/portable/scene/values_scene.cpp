// SPDX-License-Identifier: GPL-3.0-or-later
// A table of nodes by chunks with real numbers and, where there is space, the baseline's beside it.
#include "engine/words/catalog_words.h"
#include "views/portable/moment/simulated_steps.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/scene/chunk_table.h"
#include "views/portable/scene/late_gradient.h"
#include "views/portable/scene/worker_places.h"
#include "views/portable/scene/written_sum.h"
#include "views/portable/stage/node_card.h"

#include <QLocale>

#include <algorithm>
#include <cmath>
#include <utility>

namespace ringside {

namespace {

/// The rectangles of a table. Each chunk has a lane beside its cells. Messages with whole rows
/// travel to the right of the table instead.
class ValueGrid {
public:
    static constexpr double linkRows = 0.9; ///< between the workers and the servers

    /// With `shift` 1, the chunks that a ring's workers sum form the diagonal.
    ValueGrid(const ChunkMap& map, int workers, int shift)
        : m_map(map)
        , m_workers(workers)
        , m_shift(shift) { }

    /// Of cells and messages, side by side.
    static int slotsOf(const ChunkMap& map) {
        return map.chunks() * (map.pattern() == ExchangePattern::Doubling ? 3 : 2);
    }
    void place(const QRectF& firstRow) { m_row = firstRow; }
    int columnOf(int chunk) const { return (chunk + m_map.chunks() - m_shift) % m_map.chunks(); }
    QRectF band(int row) const {
        return m_row.translated(0, (row + (row < m_workers ? 0 : linkRows)) * m_row.height());
    }
    QRectF cell(int row, int chunk) const {
        const int column = columnOf(chunk);
        return m_map.sendsWholeGroups() ? inset(row, column, 0, 1, 0.86)
                                        : inset(row, 2 * column, 0, m_cellSlots, 0.86);
    }
    QRectF lane(int row, int chunk, bool upward) const {
        const int column = columnOf(chunk),
                  blocks = upward ? slotsOf(m_map) / m_map.chunks() - 1 : 1;
        return m_map.sendsWholeGroups()
            ? inset(row, blocks * m_map.chunks() + 0.3 + 0.9 * column, 0, 0.96, 0.78)
            : inset(row, 2 * column, m_cellSlots, 1.98 - m_cellSlots, 0.78);
    }

private:
    /// Low rows leave almost no gap. Wide columns leave one after their lanes.
    QRectF inset(int row, double column, double offset, double width, double share) const {
        const double slot = m_row.width() / slotsOf(m_map),
                     used = slot > 60 && !m_map.sendsWholeGroups() ? 0.86 : 1;
        const QRectF box
            = columnsOf(band(row), slotsOf(m_map), column + used * offset, used * width);
        const double height = std::max(share * box.height(), std::min(0.95 * box.height(), 22.0));
        return centredOn(box.center(),
            {box.width() - std::min(2.0, box.width() / 10), std::min(height, 1.3 * share * slot)});
    }

    const ChunkMap& m_map;
    int m_workers, m_shift;
    double m_cellSlots = m_workers > 8 ? 1.45 : 1.04; ///< messages without numbers need less
    QRectF m_row;
};

bool showsDiagonal(const ChunkMap& map) {
    return map.pattern() == ExchangePattern::Ring || map.sendsWholeGroups();
}

/// One table with its headings, its cards and the addition below it.
class ValueTable {
public:
    struct Side {
        QRectF room;
        QString name;
        bool isOneOfTwo = false;
        int number = 0, shift = 0;
        const ChunkValues* values = nullptr;
    };

    ValueTable(StageScene& scene, const SceneInput& input, const Side& side)
        : m_scene(scene)
        , m_input(input)
        , m_side(side) { }

    void draw() {
        placeRows();
        m_table.draw();
        m_table.explain();
        for (const Link& link : linksOf(m_input.scenario))
            m_scene.lanes.try_emplace(link, m_table.laneOf(link));
        drawColumnNames();
        m_scene.write(lineAt(m_side.room.top()), {m_side.name + u':'}, m_scene.textSize,
            {Ink::Text, -1, true});
        for (const ChunkExchange& exchange : m_table.exchanges())
            drawExchange(exchange);
        if (m_input.run && !m_input.slice.empty() && isEager(m_input.index.kind))
            drawLateGradients();
    }

private:
    QRectF lineAt(double top) const {
        return {m_side.room.left(), top, m_side.room.width(), m_line};
    }

    /// The rows come first. What is left goes to the addition, and then to eager-SGD's notes.
    void placeRows() {
        constexpr double minPitch = 20, tag = 7;
        const int servers = serverCount(m_input.scenario);
        const double rows = m_workers + (servers > 0 ? ValueGrid::linkRows + servers + 1 : 0);
        const QRectF room = m_side.room.adjusted(tag, 2 * m_line, 0, 0);
        const double spare = room.height() - minPitch * rows;
        m_noteLines = isEager(m_input.scenario.architecture.kind)
            ? int(std::clamp(spare / m_line - 0.5, 0.0, 2.0))
            : 0;
        const double free = room.height() - m_noteLines * m_line;
        const bool hasSum = m_workers <= 8 && free - minPitch * rows > 28;
        const double pitch = std::clamp(
            hasSum ? (free - 6) / (rows + 0.85) : free / rows, 1.0, 6 * m_scene.textSize);
        const double textSize
            = std::exchange(m_scene.textSize, m_side.isOneOfTwo ? 13 : m_scene.textSize);
        const QRectF cells = placeWorkerRows(
            m_scene, m_input.scenario, {room.topLeft(), QSizeF(room.width(), pitch * m_workers)});
        m_scene.textSize = textSize;
        m_grid.place(rowsOf(cells, m_workers, 0));
        m_gutter = cells.left() - m_side.room.left();
        for (Rank rank = 0; rank < m_workers && m_workers <= 8; ++rank) {
            const QRectF& card = m_scene.cards[std::size_t(rank)].rect;
            m_scene.box({card.left() - tag, card.top(), tag - 2, card.height()},
                workerInk(rank, m_workers));
        }
        if (servers > 0)
            placeServers(servers);
        m_sumLine = {m_side.room.left(), room.top() + rows * pitch + 6, m_side.room.width(),
            hasSum ? std::min(0.8 * pitch, 3 * m_scene.textSize) : 0};
    }

    void placeServers(int servers) {
        const CardPlace first = m_scene.cards.front();
        for (Rank rank = m_workers; rank < m_workers + servers; ++rank)
            (m_scene.cards[std::size_t(rank)] = first)
                .rect.translate(0, m_grid.band(rank).top() - m_grid.band(0).top());
        const QRectF weights = m_grid.band(m_workers + servers), last = m_grid.band(m_workers - 1);
        m_scene.text({m_side.room.left(), weights.top(), m_gutter - 2, weights.height()},
            {SceneText::tr("weights")}, {Ink::Text, -1});
        if (servers == 1)
            m_scene.text({m_side.room.left(), last.bottom(), m_gutter + last.width() / 2,
                             ValueGrid::linkRows * last.height()},
                {SceneText::tr("All rows share the server's one link:"),
                    SceneText::tr("One link for all rows:"), SceneText::tr("One link:")},
                {Ink::Text, 1});
    }

    void drawColumnNames() const {
        const QRectF line = lineAt(m_side.room.top() + m_line);
        m_scene.text(
            {line.topLeft(), QSizeF(m_gutter - 4, m_line)}, {SceneText::tr("chunk")}, {.align = 1});
        for (int chunk = 0; chunk < m_map.chunks(); ++chunk) {
            const QRectF cell = m_grid.cell(0, chunk);
            m_scene.text({cell.left(), line.top(), cell.width(), m_line},
                {chunkLetter(m_grid.columnOf(chunk))}, {Ink::Text, 0, true});
        }
    }

    /// "Layer 2 of 3: one real gradient value per chunk, × 0.001"
    QStringList headingOf(const ChunkExchange& exchange, const ChunkValues* values) const {
        const ArchitectureSettings& settings = m_input.scenario.architecture;
        const bool hasUnits = shardsState(settings.kind) || stepsOverlap(settings);
        const int groups = m_map.groups(),
                  number = stepsOverlap(settings) && hasServers(settings.kind)
            ? groups - exchange.group
            : exchange.group + 1;
        const QString group = groups == 1
            ? QString()
            : (!hasUnits                              ? SceneText::tr("Bucket %1 of %2")
                      : settings.units.listed.empty() ? SceneText::tr("Layer %1 of %2")
                                                      : SceneText::tr("Unit %1 of %2"))
                    .arg(number)
                    .arg(groups)
                + QStringLiteral(": ");
        const QString plain = group
            + (exchange.gathersWeights ? SceneText::tr("weights") : SceneText::tr("gradients"));
        if (!values || (exchange.gathersWeights && m_side.isOneOfTwo))
            return {plain};
        if (exchange.gathersWeights)
            return {group + SceneText::tr("one real weight of each chunk"), plain};
        const QString unit
            = QStringLiteral("× ") + QLocale().toString(std::pow(10.0, -values->decimals), 'g', 12);
        const QStringList texts{
            group + SceneText::tr("one real gradient value of each chunk, %1").arg(unit),
            plain + u' ' + unit, group + unit, unit};
        return texts.mid(m_side.isOneOfTwo ? 1 : 0);
    }

    /// What a hop of the written sum's chunk does. The title counts the hops, except for a ring.
    QStringList wordsOf(
        const ChunkExchange::Message& message, std::size_t hop, std::size_t hops) const {
        const ExchangePlan::Transfer& transfer = message.transfer;
        if (m_map.pattern() == ExchangePattern::Ring) {
            const QString count = SceneText::tr("hop %1 of %2").arg(hop + 1).arg(hops);
            const QString phase
                = transfer.scatters ? SceneText::tr("reduce-scatter") : SceneText::tr("allgather");
            return {m_side.isOneOfTwo ? count : phase + QStringLiteral(", ") + count, count};
        }
        if (m_plan.isExtra(message.fromRow))
            return {shortName(message.fromRow, m_workers) + QStringLiteral(" → ")
                + shortName(message.toRow, m_workers)};
        const QString pair = shortName(message.toRow, m_workers) + QStringLiteral(" ↔ ")
            + shortName(message.fromRow, m_workers);
        if (m_map.sendsWholeGroups())
            return {pair};
        const int before = transfer.chunks * (transfer.scatters ? 2 : 1);
        return {(transfer.scatters ? SceneText::tr("%1 split and add: %2 → %3 chunks each")
                                   : SceneText::tr("%1 copy: %2 → %3 chunks each"))
                    .arg(pair)
                    .arg(before)
                    .arg(transfer.scatters ? before / 2 : 2 * before),
            pair};
    }

    /// A ring's hops are those of one chunk, and the others those of the first worker.
    void drawHops(const ChunkExchange& exchange, int chunk) const {
        std::vector<ChunkExchange::Message> hops;
        std::ranges::copy_if(exchange.messages, std::back_inserter(hops), [&](const auto& message) {
            return m_map.pattern() == ExchangePattern::Ring
                ? message.transfer.firstChunk == chunk
                : message.toRow == m_plan.firstPartner();
        });
        Time free;
        for (std::size_t hop = 0; hop < hops.size(); ++hop) {
            const Time from = std::max(free, hops[hop].transit.from);
            free = std::max(
                hops[hop].used, hop + 1 < hops.size() ? hops[hop + 1].transit.from : from);
            m_scene.during(exchange.shown.within({from, free}), [&] {
                m_scene.write(lineAt(m_side.room.top()), wordsOf(hops[hop], hop, hops.size()),
                    m_scene.textSize, {Ink::Sending, 1, true, TextStyle::Flow::Continues});
            });
        }
    }

    void drawExchange(const ChunkExchange& exchange) const {
        const ValueCells cells = m_table.cellsOf(exchange.group);
        const int chunk = std::ranges::min_element(exchange.messages, {}, [](const auto& message) {
            return message.transfer.firstChunk;
        })->transfer.firstChunk;
        if (m_map.pattern() == ExchangePattern::Ring || m_map.pattern() == ExchangePattern::Halving
            || m_map.pattern() == ExchangePattern::Doubling)
            drawHops(exchange, chunk);
        const bool namesLaterGroup = m_map.groups() > 1 && !exchange.gathersWeights;
        const Time named = namesLaterGroup ? std::ranges::min(exchange.ready) : Time();
        m_scene.during(exchange.shown.within({named}), [&] {
            m_scene.write(lineAt(m_side.room.top()), headingOf(exchange, cells.values),
                m_scene.textSize, {Ink::Text, -1, false, TextStyle::Flow::Continues});
            m_scene.shapes.back().slot = cells.firstSlot + (2U << 24)
                + 4 * std::uint64_t(exchange.group) + (exchange.gathersWeights ? 2 : 0)
                + m_side.isOneOfTwo;
        });
        if (m_sumLine.isEmpty())
            return;
        if (exchange.gathersWeights)
            return m_scene.text(m_sumLine, shardSentence(), {Ink::Text, -1}, exchange.shown);
        const QString words = drawWrittenSum(
            cells, exchange, chunk, chunkLetter(m_grid.columnOf(chunk)), m_sumLine);
        m_scene.description = m_scene.description.isEmpty() ? words : m_scene.description;
    }

    QStringList shardSentence() const {
        if (m_input.scenario.architecture.zeroStage < 3)
            return {
                SceneText::tr(
                    "Each worker has updated its own shard of the weights, and sends it to all."),
                SceneText::tr("Each sends its updated shard to all.")};
        return {SceneText::tr("Each worker stores one shard. Computing needs all of them, so it "
                              "copies the others, and frees them afterwards."),
            SceneText::tr("Each stores one shard, and copies the others only while it computes."),
            SceneText::tr("One shard is stored. Copies are freed after use.")};
    }

    void drawLateGradients() const {
        const Step round = m_input.slice.round.step;
        const auto path = lateGradientOf(m_input.run->buffers(), round);
        if (!path || m_noteLines == 0)
            return;
        const ValueCells cells = m_table.cellsOf(0);
        const double top = m_sumLine.bottom() + 3;
        if (m_noteLines == 2)
            drawLateGradient(cells, *path, round, lineAt(top));
        m_scene.write(lineAt(top + (m_noteLines - 1) * m_line), path->sentence, m_scene.textSize,
            {Ink::Straggler, -1, true});
        m_scene.shapes.back().slot = cells.firstSlot + (3U << 24);
    }

    StageScene& m_scene;
    const SceneInput& m_input;
    Side m_side;
    int m_workers = m_input.scenario.cluster.workers, m_noteLines = 0;
    double m_line = m_scene.lineHeight(), m_gutter = 0;
    QRectF m_sumLine;
    ExchangePlan m_plan{m_input.scenario, m_input.index.cube};
    const ChunkMap& m_map = m_plan.map();
    ValueGrid m_grid{m_map, m_workers, m_side.shift};
    ChunkTable m_table{m_scene, m_input, m_plan, m_side.values,
        {[this](int row, int chunk) { return m_grid.cell(row, chunk); },
            [this](int row, int chunk, bool upward) { return m_grid.lane(row, chunk, upward); }},
        m_side.number};
};

/// The painter draws only the cards of the run itself.
void drawBaselineCards(StageScene& scene, const SceneInput& input) {
    const StageLayout layout{.workers = input.scenario.cluster.workers, .cards = scene.cards};
    for (Rank rank = 0; rank < std::ssize(layout.cards); ++rank) {
        const bool isServer = rank >= layout.workers;
        const auto draw = [&](Activity activity, Lifetime lifetime) {
            scene.during(lifetime, [&] { drawCard(scene, layout, {rank, isServer, activity}, 0); });
        };
        if (input.slice.empty()) {
            draw(Activity::Idle, {});
            continue;
        }
        const std::vector<std::size_t>& incoming = input.index.incoming[std::size_t(rank)];
        const Time receives = isServer && !incoming.empty()
            ? input.slice.messages[incoming.front()].start
            : Time::max();
        forEachState(input.slice.states[std::size_t(rank)], {{}, input.slice.round.end},
            [&](NodeState state, Lifetime time) {
                const Activity activity = NodeFrame{.state = state,
                    .steadyState = input.index.steady.replacementAt(rank, time.from)}
                                              .activity();
                draw(activity, time.within({{}, receives}));
                draw(activity == Activity::Waiting ? Activity::Receiving : activity,
                    time.within({receives}));
            });
        draw(Activity::Finished, {input.slice.round.end});
    }
}

/// The baseline's step of the same number, started at the same time. If that has not been
/// simulated, an earlier one stands in for it, without numbers.
void drawBaseline(
    StageScene& scene, const SceneInput& own, const Scenario& baseline, ValueTable::Side side) {
    const SimulatedSteps* steps = own.slice.empty() ? nullptr : own.context.baselineSteps.get();
    const Step step = own.slice.round.step, known = steps ? std::ssize(steps->store.rounds()) : 0;
    const RoundSlice slice = known > 0 ? steps->store.slice(step % known) : RoundSlice();
    const SliceIndex index = slice.empty() ? SliceIndex() : SliceIndex(slice, baseline);
    const SceneContext context{.omitsImages = own.context.omitsImages || step >= known};
    const SceneInput input{
        baseline, slice, index, context, known > 0 ? &steps->annotator : nullptr};
    side.values = step < known && !slice.empty() ? steps->annotator.values().of(step) : nullptr;
    StageScene table{scene.area, scene.textSize};
    table.cards.resize(std::size_t(baseline.cluster.workers) + std::size_t(serverCount(baseline)));
    ValueTable(table, input, side).draw();
    drawBaselineCards(table, input);
    const Time offset = own.slice.round.begin - slice.round.begin;
    for (SceneShape& shape : table.shapes) {
        for (Time* time : {&shape.lifetime.from, &shape.lifetime.until})
            *time = *time == Time::max() || *time == Time() ? *time : *time + offset;
        shape.message.reset();
        if (shape.lifetime.from <= own.slice.round.end)
            scene.add(std::move(shape));
    }
}

} // namespace

void drawValuesScene(StageScene& scene, const SceneInput& input) {
    constexpr double gutter = 78, gap = 22, minTerm = 52;
    const double minSlot = shardsState(input.scenario.architecture.kind) ? 42 : 30; // for decimals
    const ChunkMap map(input.scenario);
    ValueTable::Side side{
        .room = scene.area.adjusted(0, 0, map.pattern() == ExchangePattern::Peers ? -8 : 0, -2),
        .name = capital(architectureShortName(input.scenario)),
        .shift = showsDiagonal(map),
        .values = input.run && !input.slice.empty()
            ? valuesOfStep(input.slice.round, input.run->values(), input.context)
            : nullptr};
    if (const std::optional<Scenario>& baseline = input.context.baseline;
        baseline && showsBaselineTable(input.scenario, input.context)) {
        const ChunkMap other(*baseline);
        const double slot = (side.room.width() - 2 * gutter - gap)
            / (ValueGrid::slotsOf(map) + ValueGrid::slotsOf(other));
        const int terms = std::max(input.scenario.cluster.workers, baseline->cluster.workers) + 1;
        if (slot >= minSlot && side.room.width() >= 2 * minTerm * terms
            && rackSize(input.scenario) >= input.scenario.cluster.workers
            && rackSize(*baseline) >= baseline->cluster.workers) {
            const double width = gutter + slot * ValueGrid::slotsOf(other);
            const QString otherName = architectureShortName(*baseline);
            const bool isSame = side.name == capital(otherName);
            side.shift = showsDiagonal(map) && showsDiagonal(other);
            drawBaseline(scene, input, *baseline,
                {side.room.adjusted(side.room.width() - width, 0, 0, 0),
                    isSame ? SceneText::tr("Baseline")
                           : SceneText::tr("Baseline, %1").arg(otherName),
                    true, 1, side.shift});
            side.room.adjust(0, 0, -width - gap, 0);
            scene.box(
                {side.room.right() + gap / 2, side.room.top(), 1, side.room.height()}, Ink::Border);
            side.name = isSame ? SceneText::tr("This setup") : side.name;
            side.isOneOfTwo = true;
        }
    }
    ValueTable(scene, input, side).draw();
}

} // namespace ringside
