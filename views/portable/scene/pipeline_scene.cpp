// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/workload.h"
#include "engine/trace/pass_timeline.h"
#include "engine/words/number_text.h"
#include "engine/words/split_text.h"
#include "views/portable/moment/holdings.h"
#include "views/portable/moment/message_progress.h"
#include "views/portable/moment/presenter.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/scene/scenes.h"
#include "views/portable/scene/step_totals.h"
#include "views/portable/scene/worker_places.h"

#include <algorithm>
#include <map>

namespace ringside {

namespace {

/// The schedule of a split model: a row per worker, under a moving cursor. With many workers, each
/// stage has one row, that of its first worker. It follows one micro-batch through the stages, and
/// has both steps' totals above it, on the same time axis.
class PipelineScene {
public:
    PipelineScene(StageScene& scene, const SceneInput& input)
        : m_scene(scene)
        , m_input(input) {
        QRectF room = scene.area.adjusted(0, scene.lineHeight() + 2, 0, -2);
        if (m_baseline)
            room = scene.area.adjusted(0,
                (stepTotalsLines + (isEnlarged() ? 0.6 : 0.1)) * scene.lineHeight(), 0,
                -scene.lineHeight() - 2);
        room.setHeight(std::clamp(room.height(), 1.0, 6 * scene.textSize * rows()));
        room = m_perRow == 1 ? placeWorkerRows(scene, input.scenario, room) : placeStages(room);
        const double stored = (scene.isNarrow() && !m_baseline ? 2.6 : 3.6) * scene.textSize;
        m_stored = {room.right() - stored, room.top(), stored, room.height()};
        m_tile
            = {1.9 * scene.textSize, std::min(1.35 * scene.textSize, 0.8 * room.height() / rows())};
        if (scene.isNarrow() || m_tile.height() < minTextPixels + 2)
            m_tile = {m_tile.height(), m_tile.height()};
        m_axis = m_plot = room.adjusted(0, 0, -stored - m_tile.width() / 2 - 4, 0);
        if (!m_baseline || isEnlarged())
            return;
        const double unused = m_axis.width() - widthOf(ownSeconds());
        m_plot = m_plot.adjusted(0, 0, -unused, 0);
        m_stored = m_stored.translated(-unused, 0);
        m_showsSaving
            = m_baseline->bytes > 0 && room.right() - m_plot.right() > 7.5 * scene.textSize;
    }

    void draw() const {
        drawLabels();
        explain();
        for (int row = 0; row < rows(); ++row) {
            const Rank rank = row * m_perRow;
            m_scene.box(laneOf(rank), Ink::Inactive);
            drawLayers(rank);
            if (std::size_t(rank) >= m_input.slice.memory.size())
                continue;
            drawPasses(rank, passSpans(m_input.slice.memory[std::size_t(rank)]));
            m_showsSaving ? drawSent(rank) : drawStored(rank);
        }
        if (m_baseline)
            drawStepTotals(m_scene, m_input, *m_baseline,
                {m_axis.topLeft(), QSizeF(widthOf(longestMean()), m_axis.height())});
        if (isEnlarged())
            drawEnlargement();
        if (m_input.slice.empty())
            return;
        drawFollowedPath();
        const QRectF cursor(m_plot.left() - 1.5, m_plot.top() - 2, 3, m_plot.height() + 4);
        m_scene.add({SceneShape::Kind::Box, Ink::Text, cursor, m_step, 0,
            cursor.translated(m_plot.width(), 0)});
        for (std::size_t i = 0; i < m_input.slice.messages.size(); ++i)
            drawMessage(i);
    }

private:
    static constexpr int maxWorkerRows = 8;

    double ownSeconds() const {
        return m_input.slice.empty() && m_baseline ? m_baseline->ownSeconds
                                                   : (m_step.until - m_step.from).seconds();
    }
    bool isFollowed(const PipelinePass& pass) const {
        return m_grid.stages > 1 && m_grid.microbatches > 1 && pass.microbatch == followed();
    }
    int followed() const { return (m_grid.microbatches - 1) / 2; }

    /// Beside a much longer step of the baseline, the passes would be too narrow to read.
    bool isEnlarged() const {
        return m_baseline && m_baseline->ownSeconds < 0.3 * m_baseline->seconds;
    }
    double longestMean() const { return std::max(m_baseline->seconds, m_baseline->ownSeconds); }
    double widthOf(double seconds) const {
        return m_axis.width() * seconds / std::max(longestMean(), ownSeconds());
    }

    /// From the ends of the pipeline's bar to those of its schedule.
    void drawEnlargement() const {
        const double top = m_scene.area.top() + (stepTotalsLines - 0.25) * m_scene.lineHeight();
        for (const auto& [from, to] :
            {std::pair{0.0, 0.0}, {widthOf(ownSeconds()), m_plot.width()}})
            m_scene.line({m_axis.left() + from, top, m_plot.left() + to, laneOf(0).top()},
                Ink::Secondary, 1);
    }

    void drawSent(Rank rank) const {
        double bytes = 0;
        for (const MessageEvent& message : m_input.slice.messages)
            if (message.from == rank && !info(message.kind).control)
                bytes += static_cast<double>(message.bytes.value);
        const QRectF lane = laneOf(rank);
        const QRectF room(
            QPointF(lane.right() + 8, lane.top()), QPointF(m_scene.area.right(), lane.bottom()));
        const bool hasTwoLines = m_stageSize == 1 && room.height() >= 2 * m_scene.lineHeight();
        const QRectF lines = centredOn(room.center(), {room.width(), 2 * m_scene.lineHeight()});
        m_scene.text(hasTwoLines ? rowsOf(lines, 2, 0) : room,
            {SceneText::tr("sends %1").arg(bytesText(bytes)), bytesText(bytes)},
            {Ink::Sending, -1, true});
        if (hasTwoLines)
            m_scene.text(
                rowsOf(lines, 2, 1), {SceneText::tr("of activations")}, {Ink::Sending, -1});
    }

    bool namesLayersAtCards() const {
        return m_perRow == 1 && m_grid.stages > 1 && m_grid.virtualStages == 1
            && !m_scene.isNarrow()
            && m_plot.height() / rows() >= 2 * m_scene.textSize + 1.5 * m_scene.lineHeight();
    }

    void drawLayers(Rank rank) const {
        if (!namesLayersAtCards())
            return;
        const QRectF card = m_scene.cards[std::size_t(rank)].rect;
        const std::vector layers{ModelPartition(m_input.scenario).layersOf(rank / m_stageSize)};
        m_scene.text({card.left(), card.bottom(), card.width() + 6, m_scene.lineHeight()},
            {layerRangeText(layers), layerRangeText(layers, true)}, {Ink::Text, -1});
    }

    /// From each pass of the followed micro-batch to its next one on another stage.
    void drawFollowedPath() const {
        std::map<Time, std::pair<Rank, Time>> passes;
        for (Rank rank = 0; rank < m_grid.workers(); rank += m_stageSize)
            if (std::size_t(rank) < m_input.slice.memory.size())
                for (const PassSpan& span : passSpans(m_input.slice.memory[std::size_t(rank)]))
                    if (span.pass && isFollowed(*span.pass)
                        && span.pass->kind != PassKind::WeightGradient)
                        passes[span.begin] = {rank, span.end};
        for (auto from = passes.begin(); from != passes.end() && std::next(from) != passes.end();
            ++from) {
            const auto& [rank, end] = from->second;
            const Rank next = std::next(from)->second.first;
            const QRectF one = laneOf(rank), other = laneOf(next);
            if (next != rank)
                m_scene.line(
                    {xOf(end), next > rank ? one.bottom() : one.top(), xOf(std::next(from)->first),
                        next > rank ? other.top() : other.bottom()},
                    Ink::CompleteSum, 3);
        }
    }

    int rows() const { return m_grid.workers() / m_perRow; }
    QRectF rowIn(const QRectF& room, Rank rank) const {
        const int row = rank / m_perRow;
        return rowsOf(room, rows(), row + 0.14, 0.72);
    }
    QRectF laneOf(Rank rank) const { return rowIn(m_plot, rank); }
    double xOf(Time t) const {
        return m_plot.left() + m_plot.width() * elapsedFraction(m_step.from, m_step.until, t);
    }
    QRectF boxOf(Rank rank, Lifetime time) const {
        return {QPointF(xOf(time.from), laneOf(rank).top()),
            QPointF(xOf(time.until), laneOf(rank).bottom())};
    }

    QRectF placeStages(const QRectF& room) const {
        const QRectF cards = columnsOf(room, 5, 0);
        for (Rank first = 0; first < m_grid.workers(); first += m_perRow)
            placeCardGrid(m_scene, m_input.scenario, rowIn(cards, first), first, m_perRow,
                m_grid.tensorRanks);
        return room.adjusted(cards.width() + 8, 0, 0, 0);
    }

    static Ink fillOf(NodeState state) {
        return state == NodeState::Send ? Ink::Sending
                                        : activityStyle(NodeFrame{.state = state}.activity()).fill;
    }

    /// The fill and the text of a pass.
    static std::pair<Ink, Ink> inksOf(PassKind kind) {
        if (kind == PassKind::Forward)
            return {Ink::Forward, Ink::Text};
        if (kind == PassKind::Recompute || kind == PassKind::WeightGradient)
            return {Ink::Secondary, Ink::Panel};
        return {Ink::Computing, Ink::OnComputing};
    }

    void drawLabels() const {
        const double top = m_baseline ? m_plot.bottom() - 2 : m_scene.area.top();
        const QRectF head(QPointF(m_plot.left(), top),
            QPointF(m_scene.area.right(), m_baseline ? top + m_scene.lineHeight() : m_plot.top()));
        const QString stored = SceneText::tr("stored"), throughput = throughputText(m_input);
        const double width = m_showsSaving ? 0 : estimatedWidth(stored, m_scene.textSize) + 4;
        const QString heading
            = m_grid.stages > 1 && m_grid.microbatches > 1 && !m_input.slice.empty()
            ? SceneText::tr("Micro-batch %1 of %2 goes down the layers and back up")
                  .arg(followed() + 1)
                  .arg(m_grid.microbatches)
            : SceneText::tr("Micro-batches over the time of one step");
        const double free = head.right() - m_stored.right();
        if (!m_showsSaving && free > width)
            m_scene.text(
                {m_stored.right() + 8, m_stored.top(), free - 8, m_stored.height() / rows()},
                {SceneText::tr("micro-batches stored"), stored}, {.align = -1});
        else if (!m_showsSaving)
            m_scene.text(head.adjusted(head.width() - width, 0, 0, 0), {stored}, {.align = 1});
        if (throughput.isEmpty())
            m_scene.text(
                head.adjusted(0, 0, -width, 0), {heading, SceneText::tr("Time")}, {.align = -1});
        else
            m_scene.text(head.adjusted(m_scene.area.left() - head.left(), 0, -width, 0),
                {SceneText::tr("This step: %1").arg(throughput), throughput},
                {Ink::Text, -1, true});
    }

    void explain() const {
        const bool defers = m_grid.schedule == PipelineSchedule::ZeroBubbleH1;
        std::vector kinds{PassKind::Forward, defers ? PassKind::InputGradient : PassKind::Backward};
        if (defers)
            kinds.push_back(PassKind::WeightGradient);
        if (m_input.scenario.training.recompute != Recompute::None && !m_mergesSegments)
            kinds.push_back(PassKind::Recompute);
        for (const PassKind kind : kinds)
            m_scene.key.push_back(swatchEntry(inksOf(kind).first, workText(unitWorkOf(kind))));
        if (m_perRow == 1 && m_grid.workers() > m_grid.stages && m_grid.stages == 1)
            m_scene.key.push_back({dotSymbol(Ink::Sending), SceneText::tr("allreduce")});
        if (m_grid.stages == 1)
            return;
        m_scene.key.push_back(markEntry(Mark::Square, "F", SceneText::tr("activations")));
        m_scene.key.push_back(markEntry(Mark::Circle, "B", SceneText::tr("their gradients")));
        if (m_perRow > 1)
            m_scene.captions << SceneText::tr("Each row shows the first worker of a stage.");
        else if (m_grid.virtualStages > 1)
            m_scene.captions << SceneText::tr(
                "Underlined: every second virtual stage. Each one stores its own micro-batches.")
                             << SceneText::tr("Underlined: every second virtual stage.");
        else if (namesLayersAtCards())
            m_scene.captions << splitText(m_grid);
        else
            m_scene.captions << stageTexts(false) << stageTexts(true) << splitText(m_grid);
        for (Rank rank = 0; rank + m_stageSize < m_grid.workers() && m_stageSize == m_perRow;
            rank += m_perRow) {
            const double y = (laneOf(rank).bottom() + laneOf(rank + m_perRow).top()) / 2;
            m_scene.lanes[{rank, rank + m_perRow}] = {m_plot.left(), y, m_plot.right(), y};
            m_scene.lanes[{rank + m_perRow, rank}] = {m_plot.right(), y, m_plot.left(), y};
        }
    }

    /// "W0: layers 1–2, W1: layers 3–4"; `brief` names only the first and the last stage.
    QString stageTexts(bool brief) const {
        const ModelPartition partition(m_input.scenario);
        QStringList texts;
        for (int stage = 0; stage < m_grid.stages; stage += brief ? m_grid.stages - 1 : 1) {
            QString workers = shortName(stage * m_stageSize, m_grid.workers());
            if (m_stageSize > 1)
                workers += QString::fromUtf8("–%1").arg((stage + 1) * m_stageSize - 1);
            texts << QStringLiteral("%1: %2").arg(
                workers, layerRangeText({partition.layersOf(stage)}));
        }
        return texts.join(QString::fromUtf8(brief ? ", …, " : ", "));
    }

    /// The result states the bubble for links that take no time.
    QString idleText() const {
        const std::optional<StepPart> part = m_input.context.reason.part;
        return part >= StepPart::SlowLinks && part <= StepPart::Latency ? SceneText::tr("idle")
                                                                        : SceneText::tr("bubble");
    }

    void drawPasses(Rank rank, const std::vector<PassSpan>& spans) const {
        const auto drawStates = [&](Lifetime period) {
            forEachState(m_input.slice.states[std::size_t(rank)], period,
                [&](NodeState state, Lifetime part) {
                    m_scene.box(boxOf(rank, part), fillOf(state));
                    const bool isAtEnd = part.from == m_step.from || part.until == m_step.until;
                    if (state == NodeState::Wait && isAtEnd && m_grid.stages > 1)
                        m_scene.text(boxOf(rank, part), {idleText()}, {Ink::OnWaiting});
                });
        };
        Time drawn = m_step.from;
        for (std::size_t i = 0; i < spans.size(); ++i) {
            if (!spans[i].pass)
                continue;
            const Time begin = spans[i].begin;
            while (m_mergesSegments && !endsPass(spans, i))
                ++i;
            drawStates({std::exchange(drawn, spans[i].end), begin});
            drawPass(
                rank, spans[i].pass.value_or(PipelinePass()), m_step.within({begin, spans[i].end}));
        }
        drawStates({drawn, m_step.until});
    }

    /// With recomputation, a backward pass has two spans for each of its segments.
    static bool endsPass(const std::vector<PassSpan>& spans, std::size_t i) {
        if (i + 1 == spans.size())
            return true;
        const PipelinePass pass = spans[i].pass.value_or(PipelinePass()),
                           next = spans[i + 1].pass.value_or(PipelinePass());
        return pass.kind == PassKind::Forward || pass.chunk != next.chunk
            || pass.microbatch != next.microbatch
            || (pass.kind != PassKind::Recompute && next.kind != PassKind::Recompute);
    }

    void drawPass(Rank rank, const PipelinePass& pass, Lifetime time) const {
        constexpr double minVisible = 3;
        const auto [fill, text] = isFollowed(pass)
            ? std::pair{Ink::CompleteSum, textOnSum(Ink::CompleteSum)}
            : inksOf(pass.kind);
        QRectF box = boxOf(rank, time);
        box.adjust(0, 0, box.width() > minVisible ? -1 : 0, 0);
        m_scene.box(box, fill);
        forEachState(
            m_input.slice.states[std::size_t(rank)], time, [&](NodeState state, Lifetime part) {
                if (state != NodeState::Compute && boxOf(rank, part).width() >= minVisible)
                    m_scene.box(rowsOf(boxOf(rank, part), 4, 3), fillOf(state));
            });
        const QString number = QString::number(pass.microbatch + 1);
        if (isFollowed(pass))
            m_scene.text(box, {number}, {text, 0, true});
        else if (box.width() > estimatedWidth(number, m_scene.textSize) + 0.5 * m_scene.textSize)
            m_scene.text(box, {number}, {text}); // narrower ones would run together
        if (pass.chunk / m_grid.stages % 2 == 1)
            m_scene.box({box.left() + 1, box.bottom() - 4, box.width() - 2, 2}, text);
    }

    void drawStored(Rank rank) const {
        const QRectF room = rowIn(m_stored, rank);
        const double digits = 1.4 * m_scene.textSize;
        const QRectF bar = centredOn(
            room.center(), {room.width(), std::min(room.height(), m_scene.lineHeight())})
                               .adjusted(0, 0, -digits, 0);
        const int capacity = m_grid.microbatches * m_grid.virtualStages;
        const std::vector<MemoryEvent>& events = m_input.slice.memory[std::size_t(rank)];
        const std::vector<int>& stored = m_input.index.storedMicrobatches[std::size_t(rank)];
        Time since;
        for (std::size_t i = 0; i <= stored.size(); ++i) {
            const int count = i == 0 ? 0 : stored[i - 1];
            if (i < stored.size() && stored[i] == count)
                continue;
            const Lifetime lifetime{since, i < stored.size() ? events[i].at : Time::max()};
            m_scene.box(columnsOf(bar, capacity, 0, count), Ink::Neutral, lifetime);
            m_scene.text(room.adjusted(bar.width(), 0, 0, 0), {QString::number(count)},
                {Ink::Text, 1, true}, lifetime);
            since = lifetime.until;
        }
        for (int slot = 1; slot < capacity && bar.width() >= 4 * capacity; ++slot)
            m_scene.box(columnsOf(bar, capacity, slot, 0).adjusted(0, 0, 1, 0), Ink::Panel);
    }

    /// Messages travel with the cursor.
    void drawMessage(std::size_t i) const {
        const MessageEvent& message = m_input.slice.messages[i];
        if (message.from % m_perRow != 0 || message.to % m_perRow != 0
            || info(message.kind).control)
            return;
        const bool forward = message.kind == MessageKind::Forward,
                   betweenStages = forward || message.kind == MessageKind::Backward;
        const QRectF from = laneOf(message.from), to = laneOf(message.to);
        const double start = xOf(message.start), end = xOf(message.delivered);
        const QSizeF size = betweenStages ? m_tile : QSizeF(0.5, 0.5) * m_tile.height();
        QString label
            = betweenStages ? m_input.index.presenter->label(message, m_input.index) : QString();
        if (estimatedWidth(label, minTextPixels) > size.width() - 2)
            label = label.left(1);
        m_scene.message(i, forward ? Mark::Square : Mark::Circle,
            {start, from.center().y(), end, to.center().y()}, size, label, transitOf(message));
    }

    StageScene& m_scene;
    const SceneInput& m_input;
    ParallelGrid m_grid = gridOf(m_input.scenario);
    int m_stageSize = m_grid.workers() / m_grid.stages;
    int m_perRow = m_grid.workers() > maxWorkerRows ? m_stageSize : 1;
    /// A transformer recomputes every layer, which would cut its backward passes into stripes.
    bool m_mergesSegments = supports(m_input.scenario, Capability::GpuCosts);
    Lifetime m_step{m_input.slice.round.begin, m_input.slice.round.end};
    const BaselineStep* m_baseline = m_input.context.baselineStep && m_grid.stages > 1
        ? &*m_input.context.baselineStep
        : nullptr;
    QRectF m_axis, m_plot, m_stored; ///< the axis includes the baseline's longer step
    QSizeF m_tile;
    bool m_showsSaving = false; ///< and the bytes sent, instead of the stored micro-batches
};

} // namespace

void drawPipelineScene(StageScene& scene, const SceneInput& input) {
    PipelineScene(scene, input).draw();
}

} // namespace ringside
