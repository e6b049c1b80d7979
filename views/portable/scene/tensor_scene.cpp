// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/trace/part_numbers.h"
#include "views/portable/scene/block_spans.h"
#include "views/portable/scene/scenes.h"
#include "views/portable/scene/worker_places.h"

#include <algorithm>

namespace ringside {

namespace {

/// Tensor parallelism: the pair of weight matrices in use, and the result that the allreduce sums.
/// Matrices are drawn as in Y = XA, so a column belongs to one output.
class TensorScene {
public:
    TensorScene(StageScene& scene, const SceneInput& input)
        : m_scene(scene)
        , m_input(input)
        , m_columns(scene, input.scenario,
              m_grid.replicas > 1 ? std::vector{2.0, 2.0, 2.0, 1.0} : std::vector{1.0, 1.0, 1.0},
              m_grid.tensorRanks) { }

    void draw() const {
        drawLabels();
        for (Rank rank = 0; rank < m_grid.workers(); ++rank) {
            for (const Band band : {First, Second, Result})
                m_scene.box(m_columns.cell(rank, band), Ink::Inactive);
            const int own = m_grid.positionOf(rank).tensorRank;
            m_scene.box(
                columnsOf(m_columns.cell(rank, First), m_grid.tensorRanks, own), Ink::Neutral);
            m_scene.box(
                rowsOf(m_columns.cell(rank, Second), m_grid.tensorRanks, own), Ink::Neutral);
            for (const BlockSpan& span : blockSpans(m_input, rank))
                drawResult(rank, span);
        }
        for (std::size_t i = 0; i < m_input.slice.messages.size(); ++i)
            drawMessage(i);
    }

private:
    enum Band : std::uint8_t { First, Second, Result, Replicas };

    void nameLayers(const BlockSpan& span, bool isSummed, Lifetime lifetime) const {
        m_columns.name(First, {SceneText::tr("Layer %1").arg(span.layers.first + 1)}, lifetime);
        m_columns.name(Second, {SceneText::tr("Layer %1").arg(span.layers.first + 2)}, lifetime);
        m_columns.name(Result,
            {span.isForward() ? SceneText::tr("Activations") : SceneText::tr("Input gradient")},
            lifetime);
        m_columns.detail(
            Result, isSummed ? SceneText::tr("allreduce") : SceneText::tr("not needed"), lifetime);
    }

    void drawLabels() const {
        const std::vector<BlockSpan> spans = blockSpans(m_input, 0);
        if (spans.empty())
            nameLayers({}, true, {});
        for (std::size_t i = 0; i < spans.size(); ++i)
            nameLayers(spans[i], !spans[i].received.empty(),
                {i == 0 ? Time() : spans[i].begin,
                    i + 1 < spans.size() ? spans[i + 1].begin : Time::max()});
        m_columns.detail(First, SceneText::tr("by columns"));
        m_columns.detail(Second, SceneText::tr("by rows"));
        m_columns.link(Result);
        m_scene.key = {swatchEntry(Ink::Neutral, SceneText::tr("own weights")),
            swatchEntry(sumInk(2, 4), SceneText::tr("partial sum")),
            swatchEntry(Ink::CompleteSum, SceneText::tr("complete sum"))};
        m_scene.captions = QStringList{
            SceneText::tr(
                "Each worker computes one term of the result. The allreduce sums the %1 terms.")
                .arg(m_grid.tensorRanks),
            SceneText::tr("The allreduce sums one term per worker.")};
        if (m_grid.replicas == 1)
            return;
        m_columns.name(Replicas, {SceneText::tr("Gradients")});
        m_scene.line(replicaLane({0, m_grid.workers() - 1}), Ink::Link, 1);
        m_scene.key.push_back(markEntry(Mark::Circle, "g", SceneText::tr("between replicas")));
    }

    /// Each worker's term has the size of the whole result. Its columns are the chunks of the ring.
    void drawResult(Rank rank, const BlockSpan& span) const {
        const int ranks = m_grid.tensorRanks, own = m_grid.positionOf(rank).tensorRank;
        const QRectF result = m_columns.cell(rank, Result);
        for (const Band band : {First, Second})
            m_scene.outline(
                m_columns.cell(rank, band), Ink::Secondary, 2, {span.begin, span.computed});
        if (span.received.empty())
            return;
        // The complete sum exists only for an instant, so it stays for a while.
        const Time until = span.end + Time{(span.computed - span.begin).ps / 8};
        m_scene.growingBox(result, sumInk(2, 4), {span.begin, span.computed}, until);
        for (const std::size_t i : span.received) {
            const MessageEvent& message = m_input.slice.messages[i];
            const int part = TensorPart::decode(m_grid, message.part).ringPart;
            const QRectF chunk = columnsOf(result, ranks, part % ranks)
                                     .adjusted(0, 0, result.width() > 5 * ranks ? -1 : 0, 0);
            // The sum of chunk c starts at tensor rank c.
            if (part >= ranks || (own - part + ranks) % ranks == ranks - 1)
                m_scene.box(
                    chunk, Ink::CompleteSum, {std::max(message.delivered, span.computed), until});
        }
    }

    QLineF replicaLane(Link link) const {
        return {m_columns.cell(link.from, Replicas).center(),
            m_columns.cell(link.to, Replicas).center()};
    }

    void drawMessage(std::size_t i) const {
        const MessageEvent& message = m_input.slice.messages[i];
        if (message.kind == MessageKind::TensorChunk) {
            const bool isComplete
                = TensorPart::decode(m_grid, message.part).ringPart >= m_grid.tensorRanks;
            m_columns.send(i, message, Mark::Square, m_columns.band(Result).center().y(),
                isComplete ? QStringLiteral("=") : QStringLiteral("+"));
        } else if (m_grid.replicas > 1) {
            const double side = std::min(m_scene.lineHeight(), m_columns.cell(0, Replicas).width());
            m_scene.message(i, Mark::Circle, replicaLane({message.from, message.to}), {side, side},
                QStringLiteral("g"), transitOf(message));
        }
    }

    StageScene& m_scene;
    const SceneInput& m_input;
    ParallelGrid m_grid = gridOf(m_input.scenario);
    WorkerColumns m_columns;
};

} // namespace

void drawTensorScene(StageScene& scene, const SceneInput& input) {
    TensorScene(scene, input).draw();
}

} // namespace ringside
