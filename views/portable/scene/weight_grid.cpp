// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/transformer/transformer_costs.h"
#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"
#include "engine/words/split_text.h"
#include "views/portable/moment/holdings.h"
#include "views/portable/moment/step_diagrams.h"
#include "views/portable/scene/block_spans.h"
#include "views/portable/scene/scenes.h"

#include <algorithm>

namespace ringside {

namespace {

/// A transformer's weights as layers by shards: what the first GPU keeps, and what it gathers.
class WeightGrid {
public:
    WeightGrid(StageScene& scene, const SceneInput& input, const QRectF& room)
        : m_scene(scene)
        , m_input(input)
        , m_room(room)
        , m_cells(room.adjusted(0, 2.1 * m_line, 0, -2 * m_line - 4)) { }

    void draw() const {
        m_scene.text(textLine(m_room.top()),
            {SceneText::tr("The weights, as W0 has them"), SceneText::tr("The weights on W0")},
            {Ink::Text, -1, true});
        m_scene.box(m_cells, Ink::Inactive);
        const std::vector<BlockSpan> spans = blockSpans(m_input, 0);
        for (const BlockSpan& span : spans)
            if (m_shards > 1)
                m_scene.box(sliceOf(span.layers), Ink::Sending, {span.begin, span.end});
        for (int chunk = 0; chunk < m_grid.chunks(); chunk += m_grid.stages) {
            const QRectF slice = sliceOf(m_partition.layersOf(chunk));
            m_scene.box(
                {slice.topLeft(), QSizeF(std::max(3.0, slice.width() / m_shards), slice.height())},
                Ink::Text);
        }
        drawSeparators();
        for (const BlockSpan& span : spans)
            drawPass(span);
        if (spans.empty())
            m_scene.text(textLine(m_room.top() + m_line),
                {SceneText::tr("%1 layers, from the top").arg(m_layers)}, {.align = -1});
        drawLegend();
    }

private:
    QRectF textLine(double top) const { return {m_room.left(), top, m_room.width(), m_line}; }
    /// The part of these layers that the first tensor rank computes with.
    QRectF sliceOf(LayerRange layers) const {
        return columnsOf(rowsOf(m_cells, m_layers, layers.first, layers.end - layers.first),
            m_grid.tensorRanks, 0);
    }

    void drawSeparators() const {
        constexpr double minPitch = 4;
        for (int layer = 1; layer < m_layers && m_cells.height() >= minPitch * m_layers; ++layer)
            m_scene.box(rowsOf(m_cells, m_layers, layer, 0).adjusted(0, 0, 0, 1), Ink::Panel);
        const int columns = m_grid.tensorRanks * m_shards;
        for (int column = 1; column < columns && m_cells.width() >= minPitch * columns; ++column)
            m_scene.box(columnsOf(m_cells, columns, column, 0).adjusted(0, 0, 1, 0), Ink::Panel);
    }

    void drawPass(const BlockSpan& span) const {
        const Lifetime lifetime{span.begin, span.end};
        if (m_shards == 1)
            m_scene.outline(sliceOf(span.layers).adjusted(-3, -1, 3, 1), Ink::Neutral, 3, lifetime);
        const QString place = layerRangeText({span.layers});
        m_scene.text(textLine(m_room.top() + m_line),
            {QStringLiteral("%1, %2").arg(workText(unitWorkOf(span.pass.kind)), place), place},
            {.align = -1}, lifetime);
    }

    void drawLegend() const {
        const auto entry = [this](int row, Ink ink, const QStringList& texts) {
            const QRectF line = textLine(m_cells.bottom() + 4 + row * m_line);
            const double side = 0.6 * m_line;
            m_scene.box({line.left(), line.center().y() - side / 2, side, side}, ink);
            m_scene.text(line.adjusted(side + 5, 0, 0, 0), texts, {Ink::Text, -1});
        };
        const int parts = m_grid.stages * m_grid.tensorRanks * m_shards;
        entry(0, Ink::Text,
            {parts == 1 ? SceneText::tr("keeps all of them")
                        : SceneText::tr("keeps 1/%1 of them").arg(parts)});
        if (m_shards == 1)
            return entry(1, Ink::Neutral, {SceneText::tr("in use")});
        entry(1, Ink::Sending,
            {SceneText::tr("gathered from %1 GPUs, used, freed").arg(countText(m_shards)),
                SceneText::tr("gathered, used, freed"), SceneText::tr("gathered")});
    }

    StageScene& m_scene;
    const SceneInput& m_input;
    const Scenario& m_setup = m_input.context.setupOf(m_input.scenario);
    ModelPartition m_partition{m_setup};
    ParallelGrid m_grid = m_partition.grid();
    int m_layers = m_partition.layers(), m_shards = zeroStageOf(m_setup) == 3 ? m_grid.replicas : 1;
    double m_line = m_scene.lineHeight();
    QRectF m_room, m_cells;
};

} // namespace

void drawWeightGrid(StageScene& scene, const SceneInput& input, const QRectF& room) {
    WeightGrid(scene, input, room).draw();
}

} // namespace ringside
