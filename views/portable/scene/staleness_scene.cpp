// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/scene/scenes.h"
#include "views/portable/scene/worker_places.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

/// The asynchronous server: which version of the weights each worker has, beside the version that
/// the first server has reached.
class StalenessScene {
public:
    StalenessScene(StageScene& scene, const SceneInput& input)
        : m_scene(scene)
        , m_input(input) {
        const double unit = scene.textSize;
        const QRectF room = scene.area.adjusted(0, 2 * scene.lineHeight() + 2, 0, -2);
        m_links = {room.left() + 3.9 * unit, room.top(), (scene.isNarrow() ? 3.2 : 8) * unit,
            room.height()};
        const QRectF rest = placeWorkerRows(
            scene, input.scenario, room.adjusted(m_links.right() - room.left(), 0, 0, 0));
        const double steps = (m_bound >= 0 && !scene.isNarrow() ? 6.5 : 3.6) * unit;
        m_steps = rest.adjusted(rest.width() - steps, 0, 0, 0);
        m_ages = {m_steps.left() - 3 * unit, rest.top(), 2.6 * unit, rest.height()};
        m_axis = {rest.topLeft(), QPointF(m_ages.left() - 2, rest.bottom())};
        placeServers({room.topLeft(), QPointF(m_links.left(), room.bottom())});
    }

    void draw() {
        drawLabels();
        if (m_input.slice.empty())
            return;
        const RoundRow& step = m_input.slice.round;
        m_updates = m_input.updates.between(step.begin, step.end);
        m_oldest = m_initial = m_input.updates.versionAt(step.begin);
        std::vector<std::vector<Weights>> held;
        for (Rank rank = 0; rank < m_workers && !m_updates.empty(); ++rank)
            for (const Weights& weights : held.emplace_back(weightsOf(rank)))
                m_oldest = std::min(m_oldest, weights.version);
        const Time advance = slowestAdvance();
        for (Rank rank = 0; rank < std::ssize(held); ++rank)
            for (const Weights& weights : held[std::size_t(rank)]) {
                drawAge(rank, weights);
                drawStep(rank, weights, advance);
            }
        if (!m_updates.empty())
            drawServerVersions();
        drawMessages();
    }

private:
    struct Weights {
        Step step = 0;
        std::int64_t version = 0;
        Lifetime lifetime;
    };

    QRectF rowIn(const QRectF& room, Rank rank) const { return rowsOf(room, m_workers, rank); }
    QRectF barIn(const QRectF& room, Rank rank, double height) const {
        const QRectF row = rowIn(room, rank);
        return centredOn(
            row.center(), {row.width(), height * std::min(row.height(), 1.5 * m_scene.textSize)});
    }
    QRectF above(const QRectF& room, int line) const {
        return {room.left(), m_scene.area.top() + line * m_scene.lineHeight(), room.width(),
            m_scene.lineHeight()};
    }
    std::int64_t newest() const { return m_initial + std::ssize(m_updates); }
    QRectF columnOf(std::int64_t version) const {
        return columnsOf(m_axis, double(newest() - m_oldest + 1), double(version - m_oldest));
    }
    /// While the server is at a version that it has during this step.
    Lifetime lifetimeOf(std::int64_t version) const {
        const auto i = std::size_t(version - m_initial);
        return {i == 0 ? Time() : m_updates[i - 1].at,
            i < m_updates.size() ? m_updates[i].at : Time::max()};
    }

    void placeServers(const QRectF& room) const {
        for (Rank rank = m_workers; rank < m_workers + m_servers; ++rank) {
            const QRectF cell = rowsOf(room, m_servers, rank - m_workers);
            CardPlace& card = m_scene.cards[std::size_t(rank)] = cardIn(m_scene, cell);
            if (card.style != CardStyle::Disc)
                card.rect = cell.adjusted(0, 1, 0, -1);
        }
    }

    QLineF laneOf(Link link, double inset = 0) const {
        const Rank worker = std::min(link.from, link.to),
                   server = std::max(link.from, link.to) - m_workers;
        const QPointF atWorker(m_links.right() - inset, rowIn(m_links, worker).center().y());
        const QPointF atServer(
            m_links.left() + inset, rowIn(rowsOf(m_links, m_servers, server), worker).center().y());
        return link.from == worker ? QLineF(atWorker, atServer) : QLineF(atServer, atWorker);
    }

    void drawLabels() const {
        constexpr int maxLinks = 64;
        for (Rank worker = 0; worker < m_workers && m_workers * m_servers <= maxLinks; ++worker)
            for (Rank server = m_workers; server < m_workers + m_servers; ++server) {
                m_scene.line(
                    m_scene.lanes[{worker, server}] = laneOf({worker, server}), Ink::Link, 1);
                m_scene.lanes[{server, worker}] = laneOf({server, worker});
            }
        m_scene.text(above(m_axis | m_ages, 0),
            {SceneText::tr("Version of the weights"), SceneText::tr("Version")},
            {Ink::Text, -1, true});
        m_scene.text(above({m_scene.area.topLeft(), QPointF(m_axis.left() - 8, 0)}, 1),
            {m_servers > 1 ? SceneText::tr("at S0:") : SceneText::tr("at the server:")},
            {.align = 1});
        const bool hasNumbers = rowIn(m_ages, 0).height() >= minTextPixels;
        if (hasNumbers)
            m_scene.text(above(m_ages, 1), {SceneText::tr("age")}, {.align = 1});
        if (hasNumbers || m_bound >= 0)
            m_scene.text(above(m_steps, 1),
                m_bound >= 0 ? QStringList{SceneText::tr("steps ahead"), SceneText::tr("ahead")}
                             : QStringList{SceneText::tr("step")},
                {.align = 1});
        m_scene.key = {keyEntry(Activity::Receiving),
            markEntry(Mark::Circle, "g", SceneText::tr("gradient")),
            markEntry(Mark::Square, "w", SceneText::tr("weights"))};
        m_scene.captions = m_bound >= 0
            ? QStringList{SceneText::tr("Staleness bound %1: a worker waits rather than get "
                                        "further ahead of the slowest.")
                              .arg(m_bound),
                SceneText::tr("Staleness bound: %1").arg(m_bound)}
            : QStringList{
                SceneText::tr(
                    "Age: the server's updates since a worker's version. No staleness bound."),
                SceneText::tr("No staleness bound")};
    }

    /// Leaves out weights whose version is not recorded.
    std::vector<Weights> weightsOf(Rank rank) const {
        const RoundSlice& slice = m_input.slice;
        const std::vector<StateEvent>& states = slice.states[std::size_t(rank)];
        std::vector<Weights> all;
        if (states.empty())
            return all;
        const auto add = [&](Step step, std::int64_t fallback, Time from) {
            if (!all.empty())
                all.back().lifetime.until = std::min(all.back().lifetime.until, from);
            const UpdateEvent* update = m_input.updates.find(rank, step);
            all.push_back({step, update ? update->version - update->age : fallback,
                {from,
                    states.back().state == NodeState::Finished ? states.back().at : Time::max()}});
        };
        if (slice.round.step > 0
            && !(m_input.index.incoming[std::size_t(rank)].empty()
                && states.back().step < slice.round.step))
            add(states.front().step, -1, {});
        for (const std::size_t i : m_input.index.incoming[std::size_t(rank)])
            if (const MessageEvent& pull = slice.messages[i];
                pull.kind == MessageKind::Weights && pull.from == m_workers)
                add(pull.step, m_input.updates.versionAt(pull.queued), pull.delivered);
        std::erase_if(all, [&](const Weights& one) {
            return one.version < 0 || one.lifetime.until <= slice.round.begin;
        });
        return all;
    }

    /// The bar reaches to the end of the axis; drawServerVersions() hides what lies ahead.
    void drawAge(Rank rank, const Weights& weights) const {
        const QRectF column = columnOf(weights.version);
        m_scene.box(barIn({column.topLeft(), m_axis.bottomRight()}, rank, 0.3), sumInk(2, 4),
            weights.lifetime);
        m_scene.box(barIn(column.adjusted(std::min(0.0, column.width() - 4), 0, -1, 0), rank, 0.8),
            Ink::Neutral, weights.lifetime);
        if (rowIn(m_ages, rank).height() < minTextPixels)
            return;
        for (auto version = std::max(m_initial, weights.version);
             version <= newest() && lifetimeOf(version).from < weights.lifetime.until; ++version)
            m_scene.text(rowIn(m_ages, rank), {QString::number(version - weights.version)},
                {Ink::Text, 1, true}, weights.lifetime.within(lifetimeOf(version)));
    }

    /// When the server has applied the last gradient of this step.
    Time slowestAdvance() const {
        Time last;
        for (const UpdateEvent& update : m_updates)
            if (update.step == m_input.slice.round.step)
                last = update.at;
        return last;
    }

    void drawStep(Rank rank, const Weights& weights, Time advance) const {
        const QRectF row = rowIn(m_steps, rank);
        if (m_bound < 0)
            return m_scene.text(
                row, {QString::number(weights.step + 1)}, {.align = 1}, weights.lifetime);
        for (const int advanced : {0, 1}) {
            const Lifetime lifetime
                = weights.lifetime.within(advanced > 0 ? Lifetime{advance} : Lifetime{{}, advance});
            const Step lead = std::max<Step>(0, weights.step - m_input.slice.round.step - advanced);
            if (row.height() < minTextPixels) {
                m_scene.box(barIn(m_steps, rank, 0.6), Ink::Inactive, lifetime);
                m_scene.box(columnsOf(barIn(m_steps, rank, 0.6),
                                double(std::max<Step>({1, lead, m_bound})), 0, double(lead)),
                    Ink::Neutral, lifetime);
            }
            m_scene.text(row,
                {SceneText::tr("%1 of %2").arg(lead).arg(m_bound), QString::number(lead)},
                {lead < m_bound ? Ink::Secondary : Ink::Text, 1, lead >= m_bound}, lifetime);
        }
    }

    void drawServerVersions() const {
        const double label = estimatedWidth(QString::number(newest()), m_scene.textSize) + 4;
        const bool allLabelled = columnOf(0).width() >= label;
        for (auto version = m_oldest; version <= newest(); ++version) {
            const QRectF column = columnOf(version),
                         cell = above(column, 1).adjusted(0, 0, column.width() > 4 ? -1 : 0, 0);
            const Lifetime past{version < m_initial ? Time() : lifetimeOf(version).until};
            if (column.width() > 4)
                m_scene.box(cell, Ink::Inactive, past);
            if (allLabelled)
                m_scene.text(cell, {QString::number(version)}, {}, past);
            if (version < m_initial)
                continue;
            const Lifetime current = lifetimeOf(version);
            m_scene.box(
                {QPointF(column.right(), column.top() + 1), m_axis.bottomRight() + QPointF(1, -1)},
                Ink::Panel, current);
            m_scene.box({column.right() - 2, cell.bottom(), 1, column.bottom() - cell.bottom()},
                Ink::CompleteSum, current);
            const QRectF flag = allLabelled ? cell
                                            : QRectF(std::max(m_axis.left(), cell.right() - label),
                                                cell.top(), label, cell.height());
            m_scene.box(flag, Ink::CompleteSum, current);
            m_scene.text(flag, {QString::number(version)}, {Ink::Panel, 0, true}, current);
        }
    }

    void drawMessages() const {
        const double side = std::max(3.0, barIn(m_links, 0, m_servers > 1 ? 0.8 : 0.95).height());
        for (std::size_t i = 0; i < m_input.slice.messages.size(); ++i)
            if (const MessageEvent& message = m_input.slice.messages[i];
                !info(message.kind).control)
                m_scene.message(i, info(message.kind).mark,
                    laneOf({message.from, message.to}, side / 2 + 1), {side, side},
                    message.kind == MessageKind::Push ? QStringLiteral("g") : QStringLiteral("w"),
                    transitOf(message));
    }

    StageScene& m_scene;
    const SceneInput& m_input;
    int m_workers = m_input.scenario.cluster.workers, m_servers = serverCount(m_input.scenario);
    Step m_bound = m_input.scenario.architecture.stalenessBound.value_or(-1);
    QRectF m_links, m_axis, m_ages, m_steps;
    std::span<const UpdateEvent> m_updates; ///< during this step
    std::int64_t m_oldest = 0, m_initial = 0; ///< versions: of any worker, and the server's first
};

} // namespace

void drawStalenessScene(StageScene& scene, const SceneInput& input) {
    StalenessScene(scene, input).draw();
}

} // namespace ringside
