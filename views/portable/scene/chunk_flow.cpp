// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/scene/chunk_flow.h"

#include "views/portable/moment/frame_annotator.h"

#include <algorithm>
#include <map>
#include <span>
#include <tuple>

namespace ringside {

namespace {

/// Fills in an exchange whose messages are known, hop by hop. A worker may receive the messages of
/// later hops early, so the order of their arrival would give wrong sums.
class ChunkFlow {
public:
    using enum ChunkContent::Kind;

    ChunkFlow(ChunkExchange& exchange, const SceneInput& input, const ChunkMap& map)
        : m_exchange(exchange)
        , m_input(input)
        , m_map(map) { }

    void follow() {
        std::vector<ChunkExchange::Message>& messages = m_exchange.messages;
        for (Rank rank = 0; rank < m_workers; ++rank)
            fillRow(rank);
        std::ranges::stable_sort(messages, {}, [](const ChunkExchange::Message& message) {
            return std::pair(message.transfer.hop, message.transit.until);
        });
        for (auto first = messages.begin(), end = first; first != messages.end(); first = end) {
            while (end != messages.end() && end->transfer.hop == first->transfer.hop)
                ++end;
            std::for_each(first, end, [this](auto& message) { send(message); });
            std::for_each(first, end, [this](auto& message) { receive(message); });
        }
        for (std::size_t i = 0; i < m_cells.size(); ++i) {
            const int row = int(i) / m_map.chunks(), chunk = int(i) % m_map.chunks();
            set(row, chunk, {},
                m_cells[i].content.kind == CopiedWeight ? freedAt(row, m_cells[i].since)
                                                        : Time::max());
        }
        std::ranges::stable_sort(m_exchange.cells, {},
            [](const ChunkExchange::Cell& cell) { return std::pair(cell.row, cell.chunk); });
    }

private:
    struct OpenCell {
        ChunkContent content;
        Time since;
    };

    OpenCell& cell(int row, int chunk) {
        return m_cells[std::size_t(row) * std::size_t(m_map.chunks()) + std::size_t(chunk)];
    }

    void set(int row, int chunk, ChunkContent content, Time at) {
        OpenCell& open = cell(row, chunk);
        if (open.content == content)
            return;
        at = std::max(at, open.since);
        if (open.content.kind != Nothing && open.since < at)
            m_exchange.cells.push_back({row, chunk, open.content, {open.since, at}});
        open = {content, at};
    }

    /// With eager-SGD, a gradient may lie ready long before a round takes it.
    Time readyAt(Rank rank) const {
        const RoundRow& round = m_input.slice.round;
        if (const auto* taken
            = m_input.run ? m_input.run->buffers().takenBy(round.step, rank) : nullptr) {
            Time computed = round.begin;
            forEachState(
                m_input.slice.states[std::size_t(rank)], {}, [&](NodeState state, Lifetime time) {
                    if (state == NodeState::Compute && time.until <= taken->snapshot)
                        computed = time.until;
                });
            // A worker that never pauses between two gradients has only one state.
            const bool isKnown = !taken->ages.empty()
                && m_input.run->buffers().finishedBy(rank, computed)
                    == m_input.run->buffers().finishedBy(rank, taken->snapshot);
            return isKnown ? computed : taken->snapshot;
        }
        Time ready = m_map.groups() > 1 || isEager(m_input.index.kind)
            ? Time::max()
            : m_input.index.computeEnd[std::size_t(rank)].value_or(Time::max());
        for (const ChunkExchange::Message& message : m_exchange.messages)
            if (message.fromRow == rank)
                ready = std::min(ready, m_input.slice.messages[message.index].queued);
        return ready;
    }

    void fillRow(Rank rank) {
        const Time ready = m_exchange.ready.emplace_back(readyAt(rank));
        m_notBefore[std::size_t(rank)] = ready;
        const bool keepsCopies = m_input.scenario.architecture.zeroStage < 3;
        for (int chunk = 0; chunk < m_map.chunks(); ++chunk)
            if (!m_exchange.gathersWeights)
                set(rank, chunk,
                    {m_map.parcel(m_exchange.group, chunk).count() > 0 ? Sum : Nothing, 1U << rank},
                    ready);
            else if (chunk == (rank + 1) % m_workers)
                set(rank, chunk, {StoredWeight}, {});
            else if (keepsCopies)
                set(rank, chunk, {OldWeight}, {});
    }

    void send(ChunkExchange::Message& message) {
        const ExchangePlan::Transfer& transfer = message.transfer;
        for (int chunk = transfer.firstChunk; chunk < transfer.firstChunk + transfer.chunks;
            ++chunk) {
            if (message.fromRow == m_input.index.nodes())
                set(message.fromRow, chunk, {StoredWeight},
                    m_input.slice.messages[message.index].queued);
            const ChunkContent content = cell(message.fromRow, chunk).content;
            message.contents.push_back(
                transfer.carriesWeights ? ChunkContent{CopiedWeight} : content);
            if (transfer.scatters)
                set(message.fromRow, chunk, {}, message.transit.from);
        }
    }

    /// Messages between racks carry parts of a chunk, so the last one to a worker completes it.
    void receive(ChunkExchange::Message& message) {
        Time& notBefore = m_notBefore[std::size_t(message.toRow)];
        message.used = notBefore = std::max(notBefore, message.transit.until);
        const auto crossesRacks = [&](const ChunkExchange::Message& other) {
            return other.toRow == message.toRow
                && m_input.slice.messages[other.index].kind == MessageKind::Across;
        };
        int chunk = message.transfer.firstChunk;
        if (crossesRacks(message)) {
            if (std::none_of(&message + 1, &m_exchange.messages.back() + 1, crossesRacks))
                set(message.toRow, chunk, {Sum, ~0U >> (32 - m_workers)}, message.used);
            return;
        }
        for (ChunkContent content : message.contents) {
            if (const ChunkContent& own = cell(message.toRow, chunk).content;
                content.kind == Sum && own.kind == Sum)
                content.workers |= own.workers;
            set(message.toRow, chunk++, content, message.used);
        }
    }

    /// When a worker with ZeRO stage 3 frees the weights that it has gathered.
    Time freedAt(int row, Time after) const {
        if (!m_exchange.gathersWeights || std::size_t(row) >= m_input.slice.memory.size())
            return Time::max();
        const std::vector<MemoryEvent>& rows = m_input.slice.memory[std::size_t(row)];
        for (auto next = std::ranges::lower_bound(rows, after, {}, &MemoryEvent::at);
            next != rows.end(); ++next)
            if (next != rows.begin() && next->unit == m_exchange.group
                && next->weights.value < next[-1].weights.value)
                return next->at;
        return Time::max();
    }

    ChunkExchange& m_exchange;
    const SceneInput& m_input;
    const ChunkMap& m_map;
    int m_workers = m_input.index.workers;
    std::vector<Time> m_notBefore{std::size_t(m_input.index.nodes()) + 1, Time()};
    std::vector<OpenCell> m_cells{m_notBefore.size() * std::size_t(m_map.chunks()), OpenCell()};
};

} // namespace

std::vector<ChunkExchange> chunkExchanges(const SceneInput& input, const ExchangePlan& plan) {
    std::vector<ChunkExchange> exchanges;
    std::map<int, std::size_t> places;
    for (std::size_t i = 0; i < input.slice.messages.size();
        ++i) { // they are sorted by their start
        const MessageEvent& message = input.slice.messages[i];
        const auto transfer = plan.transferOf(message, input.slice.round.step);
        if (!transfer)
            continue;
        const auto [place, isNew] = places.try_emplace(transfer->exchange, exchanges.size());
        if (isNew)
            exchanges.push_back(
                {transfer->group, message.kind == MessageKind::Gathered, {message.start}});
        const bool isReply = message.kind == MessageKind::Weights;
        exchanges[place->second].messages.push_back({i, *transfer,
            isReply ? input.index.nodes() : message.from, message.to, transitOf(message)});
    }
    Time free;
    for (auto exchange = exchanges.begin(); exchange != exchanges.end(); ++exchange) {
        ChunkFlow(*exchange, input, plan.map()).follow();
        const Time end
            = std::ranges::max_element(exchange->messages, {}, &ChunkExchange::Message::used)->used;
        const Time next = exchange + 1 == exchanges.end() ? Time::max() : exchange[1].shown.from;
        exchange->shown = {free, std::max({free, end, next})};
        free = exchange->shown.until;
    }
    return exchanges;
}

} // namespace ringside
