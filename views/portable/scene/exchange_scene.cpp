// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/scene/exchange_plan.h"
#include "views/portable/scene/scenes.h"
#include "views/portable/scene/worker_places.h"

#include <algorithm>
#include <bit>

namespace ringside {

namespace {

/// An allreduce with a row per worker. Between two exchanges, a box shows what the worker holds.
class ExchangeScene {
public:
    ExchangeScene(StageScene& scene, const SceneInput& input)
        : m_scene(scene)
        , m_input(input)
        , m_room(placeWorkerRows(
              scene, input.scenario, scene.area.adjusted(0, 2 * scene.lineHeight(), -3, -2))) { }

    void draw() const {
        drawLabels();
        for (int exchange = 0; exchange < m_exchanges; ++exchange)
            for (const Link& link : exchangeAt(exchange).links) {
                m_scene.lanes.try_emplace(link, laneOf(link, exchange));
                if (std::ssize(exchangeAt(exchange).links)
                    <= m_workers) // all pairs would be a mesh
                    m_scene.line(laneOf(link, exchange), Ink::Link, 1);
            }
        for (Rank rank = 0; rank < m_workers; ++rank)
            for (int column = 0; column <= m_exchanges; ++column)
                m_scene.box(boxOf(rank, column), Ink::Inactive);
        if (m_input.slice.empty())
            return;
        for (int bucket = 0; bucket < m_input.index.buckets; ++bucket)
            drawBucket(bucket);
        drawMessages();
    }

private:
    /// For each chunk, a bit for every worker whose gradient is in its sum.
    using Sums = std::vector<std::uint64_t>;
    struct Worker {
        Sums sums;
        Lifetime shown;
    };

    const ExchangePlan::Exchange& exchangeAt(int number) const {
        return m_plan.exchanges()[std::size_t(number)];
    }
    /// Low bars need a darker colour than numbered cells.

    QRectF boxOf(Rank rank, int column) const {
        const QRectF cell
            = columnsOf(rowsOf(m_room, m_workers, rank), 2 * m_exchanges + 1, 2 * column);
        return centredOn(
            cell.center(), {cell.width(), std::min(0.8 * cell.height(), 2.6 * m_scene.textSize)});
    }
    QLineF laneOf(Link link, int exchange) const {
        const QRectF from = boxOf(link.from, exchange), to = boxOf(link.to, exchange + 1);
        return {from.right(), from.center().y(), to.left(), to.center().y()};
    }

    void drawLabels() const {
        const auto above = [&](int first, int end, int line) {
            const QRectF head(m_room.left(), m_scene.area.top() + line * m_scene.lineHeight(),
                m_room.width(), m_scene.lineHeight());
            return columnsOf(head, 2 * m_exchanges + 1, 2 * first + 0.5, 2 * (end - first))
                .adjusted(2, 0, -2, 0);
        };
        for (int first = 0, end = 1; end <= m_exchanges; ++end) {
            m_scene.text(above(end - 1, end, 1), exchangeAt(end - 1).names, {Ink::Text});
            if (end < m_exchanges && exchangeAt(end).phase == exchangeAt(first).phase)
                continue;
            const double margin = first == 0 && m_scene.isNarrow() ? boxOf(0, 0).width() / 2 : 0;
            m_scene.text(above(first, end, 0).adjusted(-margin, 0, 0, 0), {exchangeAt(first).phase},
                {Ink::Text, 0, true});
            first = end;
        }
        m_scene.key = {swatchEntry(sumInk(2, 4), SceneText::tr("partial sum")),
            swatchEntry(Ink::CompleteSum, SceneText::tr("complete sum")),
            {dotSymbol(Ink::Sending), SceneText::tr("message")}};
        m_scene.captions = m_plan.chunks() == 1
            ? QStringList{SceneText::tr("A box shows whose gradients are in a worker's sum."),
                SceneText::tr("One cell per worker's gradient.")}
            : QStringList{
                SceneText::tr(
                    "Bars are chunks of the gradient. They grow with each gradient that is added."),
                SceneText::tr("Bars are chunks of the gradient.")};
    }

    /// When a worker has its gradient of a bucket.
    Time readyAt(Rank rank, int bucket) const {
        if (m_input.index.buckets == 1)
            return bucket == 0 ? m_input.index.computeEnd[std::size_t(rank)].value_or(Time::max())
                               : Time::max();
        for (const std::size_t i : m_input.index.outgoing[std::size_t(rank)])
            if (m_plan.transferOf(m_input.slice.messages[i]).bucket == bucket)
                return m_input.slice.messages[i].queued;
        return Time::max();
    }

    void drawBucket(int bucket) const {
        std::vector<Worker> workers;
        for (Rank rank = 0; rank < m_workers; ++rank) {
            const Lifetime shown{readyAt(rank, bucket), readyAt(rank, bucket + 1)};
            workers.push_back(
                {Sums(std::size_t(m_plan.chunks()), std::uint64_t{1} << rank), shown});
            drawSums(boxOf(rank, 0), workers.back().sums, 0, m_plan.chunks(), shown);
            if (bucket == 0)
                forEachState(m_input.slice.states[std::size_t(rank)], {{}, shown.from},
                    [&](NodeState state, Lifetime time) {
                        if (state == NodeState::Compute)
                            m_scene.growingBox(
                                rowsOf(boxOf(rank, 0), 5, 2), Ink::Neutral, time, time.until);
                    });
        }
        for (int exchange = 0; exchange < m_exchanges; ++exchange)
            drawExchange(workers, bucket, exchange);
    }

    /// Follows the gradients through the recorded messages of one exchange.
    void drawExchange(std::vector<Worker>& workers, int bucket, int exchange) const {
        std::vector<const MessageEvent*> messages;
        std::map<std::pair<Rank, int>, Time> givenUp; // by worker and chunk
        std::vector<Time> finished(workers.size());
        const std::vector<Worker> before = workers;
        for (const MessageEvent& message : m_input.slice.messages) {
            const ExchangePlan::Transfer transfer = m_plan.transferOf(message);
            if (transfer.bucket != bucket || transfer.exchange != exchange)
                continue;
            messages.push_back(&message);
            finished[std::size_t(message.to)]
                = std::max(finished[std::size_t(message.to)], message.delivered);
            for (int chunk = transfer.firstChunk;
                 exchangeAt(exchange).scatters && chunk < transfer.firstChunk + transfer.chunks;
                 ++chunk) {
                givenUp[{message.from, chunk}] = message.delivered;
                workers[std::size_t(message.from)].sums[std::size_t(chunk)] = 0;
            }
        }
        for (Rank rank = 0; rank < m_workers; ++rank) {
            const Worker& worker = workers[std::size_t(rank)];
            drawSums(boxOf(rank, exchange + 1), worker.sums, 0, m_plan.chunks(),
                worker.shown.within({{}, finished[std::size_t(rank)]}));
        }
        std::ranges::stable_sort(messages, {}, &MessageEvent::delivered);
        workers = before;
        for (const MessageEvent* message : messages) {
            const ExchangePlan::Transfer transfer = m_plan.transferOf(*message);
            const auto from = std::size_t(message->from), to = std::size_t(message->to);
            for (int chunk = transfer.firstChunk; chunk < transfer.firstChunk + transfer.chunks;
                 ++chunk)
                workers[to].sums[std::size_t(chunk)] |= workers[from].sums[std::size_t(chunk)];
            const auto forwarded = givenUp.find({message->to, transfer.firstChunk});
            if (message->kind != MessageKind::Across) // those carry only a part of a chunk
                drawSums(boxOf(message->to, exchange + 1), workers[to].sums, transfer.firstChunk,
                    transfer.firstChunk + transfer.chunks,
                    workers[to].shown.within({message->delivered,
                        forwarded == givenUp.end() ? finished[to] : forwarded->second}));
        }
        for (const auto& [place, time] : givenUp)
            workers[std::size_t(place.first)].sums[std::size_t(place.second)] = 0;
        for (Rank rank = 0; rank < m_workers; ++rank) {
            Worker& worker = workers[std::size_t(rank)];
            worker.shown = worker.shown.within({finished[std::size_t(rank)]});
            drawSums(boxOf(rank, exchange + 1), worker.sums, 0, m_plan.chunks(), worker.shown);
        }
    }

    /// A bar for each chunk from `first` to before `end`; without chunks, a cell for each gradient.
    void drawSums(
        const QRectF& box, const Sums& sums, int first, int end, Lifetime lifetime) const {
        const bool isWhole = m_plan.chunks() == 1;
        const int cells = isWhole ? m_workers : m_plan.chunks();
        const double gap = box.width() >= 5 * cells ? 1 : 0;
        const auto countAt = [&](int cell) {
            return isWhole ? int(sums[0] >> cell & 1) * std::popcount(sums[0])
                           : std::popcount(sums[std::size_t(cell)]);
        };
        end = isWhole ? cells : end;
        for (int next = first + 1; first < end; first = next++) {
            const int count = countAt(first);
            while (gap == 0 && next < end && countAt(next) == count)
                ++next;
            if (count == 0)
                continue;
            const Ink shade = sumInk(count, m_workers);
            QRectF bar = columnsOf(box, cells, first, next - first).adjusted(0, 0, -gap, 0);
            if (!isWhole)
                bar.setTop(bar.bottom() - bar.height() * (0.25 + 0.75 * count / m_workers));
            m_scene.box(bar, shade, lifetime);
            if (isWhole && next == first + 1)
                m_scene.text(bar, {QString::number(first)}, {textOnSum(shade)}, lifetime);
        }
    }

    /// Marks are small enough to pass each other.
    void drawMessages() const {
        const std::vector<MessageEvent>& messages = m_input.slice.messages;
        const double side = std::max(
            4.0, std::min({0.6 * boxOf(0, 0).height(), m_scene.textSize, boxOf(0, 0).width() / 3}));
        for (const MessageEvent& message : messages)
            m_scene.line(laneOf({message.from, message.to}, m_plan.transferOf(message).exchange),
                Ink::Sending, m_workers > 8 ? 1 : 2, transitOf(message));
        for (std::size_t i = 0; i < messages.size(); ++i) {
            const MessageEvent& message = messages[i];
            const ExchangePlan::Transfer transfer = m_plan.transferOf(message);
            const QLineF lane = laneOf({message.from, message.to}, transfer.exchange);
            const double width = side
                * (1
                    + (transfer.chunks > 1 || m_plan.chunks() == 1
                            ? 1.0 * transfer.chunks / m_plan.chunks()
                            : 0));
            const QPointF inset = (lane.p2() - lane.p1())
                * std::min(0.5, width / 2 / std::max(1.0, lane.x2() - lane.x1()));
            m_scene.message(i, Mark::Circle, {lane.p1() + inset, lane.p2() - inset}, {width, side},
                {}, transitOf(message));
        }
    }

    StageScene& m_scene;
    const SceneInput& m_input;
    QRectF m_room;
    ExchangePlan m_plan{m_input.scenario};
    int m_workers = m_input.scenario.cluster.workers, m_exchanges = int(m_plan.exchanges().size());
};

} // namespace

void drawExchangeScene(StageScene& scene, const SceneInput& input) {
    ExchangeScene(scene, input).draw();
}

} // namespace ringside
