// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/prediction/transformer_parts.h"
#include "engine/scenario/transformer/transformer.h"
#include "engine/scenario/workload.h"
#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"
#include "engine/words/split_text.h"
#include "views/portable/moment/holdings.h"
#include "views/portable/moment/step_diagrams.h"
#include "views/portable/scene/block_spans.h"
#include "views/portable/scene/scenes.h"
#include "views/portable/scene/worker_places.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

/// A transformer without pipeline stages: the block that the first GPU works on, what it exchanges
/// with the others, and the states of all GPUs.
class TransformerScene {
public:
    TransformerScene(StageScene& scene, const SceneInput& input)
        : m_scene(scene)
        , m_input(input) {
        const double line = scene.lineHeight();
        const bool narrow = scene.isNarrow();
        const QRectF head(
            scene.area.topLeft(), QSizeF(scene.area.width(), (narrow ? 2.2 : 1.2) * line));
        m_heading = narrow ? rowsOf(head, 2, 1) : columnsOf(head, 2, 0);
        if (const QString throughput = throughputText(input); !throughput.isEmpty())
            scene.text(narrow ? rowsOf(head, 2, 0) : columnsOf(head, 2, 1),
                {SceneText::tr("This step: %1").arg(throughput), throughput},
                {Ink::Text, narrow ? -1 : 1, true});
        m_model = {head.left(), head.bottom() + 2, head.width(), 0.7 * line};
        const QRectF rest = scene.area.adjusted(0, head.height() + 1.6 * line, 0, -4);
        m_block = columnsOf(rest, 100, 0, 28);
        m_lanes = columnsOf(rest, 100, 28, 38);
        m_gpus = columnsOf(rest, 100, 66, 34);
    }

    void draw() const {
        placeCardGrid(m_scene, m_input.scenario, m_gpus.adjusted(4, 4, -4, -4), 0, m_grid.workers(),
            rackSize(m_input.scenario));
        if (!m_scene.framesNodes)
            m_scene.outline(m_gpus, Ink::Link, 1);
        drawProgress();
        drawBlock();
        drawCollectives();
        m_scene.captions = QStringList{
            SceneText::tr("Left: the transformer block that W0 works on. Right: all GPUs."),
            SceneText::tr("Left: the block of W0. Right: all GPUs.")};
    }

private:
    void drawProgress() const {
        const int layers = ModelPartition(m_input.scenario).layers();
        m_scene.box(m_model, Ink::Inactive);
        for (const BlockSpan& span : blockSpans(m_input, 0)) {
            const Lifetime lifetime{span.begin, span.end};
            const auto [first, end] = span.layers;
            const QRectF current = columnsOf(m_model, layers, first, end - first);
            m_scene.box(span.pass.kind == PassKind::Forward
                    ? columnsOf(m_model, layers, 0, first)
                    : columnsOf(m_model, layers, end, layers - end),
                Ink::Link, lifetime);
            m_scene.box(current, Ink::Secondary, lifetime);
            m_scene.line({current.left(), current.bottom(), m_block.left(), m_block.top()},
                Ink::Link, 1, lifetime);
            m_scene.line({current.right(), current.bottom(), m_block.right(), m_block.top()},
                Ink::Link, 1, lifetime);
            const QString place
                = capital(SceneText::tr("%1 of %2").arg(layerRangeText({span.layers})).arg(layers));
            m_scene.text(m_heading,
                {QStringLiteral("%1, %2").arg(place, workText(unitWorkOf(span.pass.kind))), place},
                {Ink::Text, -1, true}, lifetime);
        }
    }

    /// The simulation does not time attention and MLP separately, so both have the block's state.
    void drawBlock() const {
        m_scene.outline(m_block, Ink::Link, 1);
        const QRectF inner = m_block.adjusted(8, 8, -8, -8);
        m_scene.line({inner.center().x(), m_block.top(), inner.center().x(), m_block.bottom()},
            Ink::Secondary, 2);
        const auto drawParts = [&](NodeState state, Lifetime lifetime) {
            const ActivityStyle& style = activityStyle(NodeFrame{.state = state}.activity());
            for (const int part : {0, 1}) {
                const QRectF box = rowsOf(inner, 9, 5 * part, 4);
                const bool isSplit = m_grid.tensorRanks > 1;
                m_scene.box(box, style.fill, lifetime);
                m_scene.text(isSplit ? rowsOf(box, 5, 0.5, 2) : box,
                    {part == 0 ? SceneText::tr("Attention") : SceneText::tr("MLP")},
                    {style.text, 0, true}, lifetime);
                if (isSplit)
                    m_scene.text(rowsOf(box, 5, 2.5, 2),
                        {(part == 0 ? SceneText::tr("1/%1 of the heads")
                                    : SceneText::tr("1/%1 of the units"))
                                .arg(m_grid.tensorRanks),
                            QStringLiteral("1/%1").arg(m_grid.tensorRanks)},
                        {style.text}, lifetime);
            }
        };
        if (m_input.slice.empty())
            drawParts(NodeState::Finished, {});
        else
            forEachState(m_input.slice.states.front(), {}, drawParts);
    }

    struct Lane {
        MessageKind kind;
        QString payload, collective;
    };

    void drawCollectives() const {
        const bool shards = zeroStageOf(m_input.scenario) > 0;
        std::vector<Lane> lanes;
        if (m_grid.replicas > 1 && shards)
            lanes.push_back(
                {MessageKind::Gathered, SceneText::tr("Weights"), SceneText::tr("allgather")});
        if (m_grid.tensorRanks > 1)
            lanes.push_back({MessageKind::TensorChunk, SceneText::tr("Activations"),
                SceneText::tr("allreduce")});
        if (m_grid.replicas > 1)
            lanes.push_back({MessageKind::Chunk, SceneText::tr("Gradients"),
                shards ? SceneText::tr("reduce-scatter") : SceneText::tr("allreduce")});
        for (std::size_t i = 0; i < lanes.size(); ++i)
            drawLane(lanes[i], rowsOf(m_lanes, double(lanes.size()), double(i)));
    }

    void drawLane(const Lane& lane, const QRectF& room) const {
        const double line = std::min(m_scene.lineHeight(), room.height() / 2.2),
                     y = room.center().y() + line / 2;
        const int gpus
            = lane.kind == MessageKind::TensorChunk ? m_grid.tensorRanks : m_grid.replicas;
        const QString named = QStringLiteral("%1: %2").arg(lane.payload, lane.collective);
        m_scene.text({room.left() + 4, y - 1.65 * line, room.width() - 8, line},
            {SceneText::tr("%1, %2 GPUs").arg(named).arg(gpus), named, lane.payload}, {Ink::Text});
        const QLineF wire(room.left(), y, room.right(), y);
        m_scene.line(wire, Ink::Link, 2);
        m_scene.lanes[{0, lane.kind == MessageKind::TensorChunk ? 1 : m_grid.tensorRanks}] = wire;
        if (m_input.slice.empty())
            return;
        const bool inbound = lane.kind == MessageKind::Gathered;
        const QSizeF size(std::min(4.8 * m_scene.textSize, room.width() / 2), 1.1 * line);
        const QPointF left(room.left() + size.width() / 2, y),
            right(room.right() - size.width() / 2, y);
        for (const std::size_t i :
            (inbound ? m_input.index.incoming : m_input.index.outgoing).front())
            if (const MessageEvent& message = m_input.slice.messages[i]; message.kind == lane.kind)
                m_scene.message(i, lane.kind == MessageKind::Chunk ? Mark::Circle : Mark::Square,
                    inbound ? QLineF(right, left) : QLineF(left, right), size,
                    bytesText(message.bytes.value), transitOf(message));
    }

    StageScene& m_scene;
    const SceneInput& m_input;
    ParallelGrid m_grid = gridOf(m_input.scenario);
    QRectF m_heading, m_model, m_block, m_lanes, m_gpus;
};

} // namespace

QString throughputText(const SceneInput& input) {
    const Scenario& scenario = input.scenario;
    if (!supports(scenario, Capability::GpuCosts)
        || std::ssize(input.slice.memory) != scenario.cluster.workers)
        return {};
    const double seconds = stepPeriod(gridOf(scenario), input.slice);
    if (seconds <= 0)
        return {};
    const double tokens = tokensPerStep(scenario) / seconds;
    const double thirdDigit = std::pow(10, std::max(0.0, std::floor(std::log10(tokens)) - 2));
    return SceneText::tr("%1 tokens/s, MFU %2")
        .arg(countText(std::llround(std::round(tokens / thirdDigit) * thirdDigit)),
            shareText(transformerStepOf(scenario, seconds).mfu));
}

void drawTransformerScene(StageScene& scene, const SceneInput& input) {
    TransformerScene(scene, input).draw();
}

} // namespace ringside
