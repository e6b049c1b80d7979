// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/answer/baseline.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/workload.h"
#include "engine/setup/layout_table.h"
#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"
#include "views/portable/scene/scenes.h"
#include "views/portable/scene/worker_places.h"

#include <algorithm>
#include <array>

namespace ringside {

namespace {

struct MemoryPart {
    QString name;
    Ink ink;
    double bytes;
};

/// From the bottom of a column to its top.
std::array<MemoryPart, 4> memoryParts(const MemoryFootprint& memory) {
    return {{{SceneText::tr("weights"), Ink::Text, memory.weights},
        {SceneText::tr("gradients"), Ink::Gradients, memory.gradients},
        {SceneText::tr("optimizer"), Ink::OptimizerState, memory.optimizerState},
        {SceneText::tr("activations"), Ink::Activations, memory.activations + memory.buffers}}};
}

/// One setup, with a column for each of a few GPUs.
struct MemorySide {
    QString name;
    QStringList layout; ///< alternatives that say what a GPU holds
    std::vector<MemoryFootprint> gpus;
    double peak = 0, capacity = 0;
};

QStringList memoryLayoutTexts(const Scenario& scenario) {
    const ParallelGrid grid = gridOf(scenario);
    const int stage = zeroStageOf(scenario), parts = grid.stages * grid.tensorRanks;
    const QString share = QStringLiteral("1/%1").arg(parts * (stage == 3 ? grid.replicas : 1));
    if (parts > 1 || (stage == 3 && grid.replicas > 1))
        return {SceneText::tr("%1 of the model each").arg(share),
            SceneText::tr("%1 each").arg(share), share};
    if (grid.replicas == 1)
        return {SceneText::tr("1 GPU")};
    if (stage == 0)
        return {SceneText::tr("%1 full copies").arg(countText(grid.replicas))};
    return {stage == 1 ? SceneText::tr("optimizer sharded")
                       : SceneText::tr("optimizer and gradients sharded"),
        SceneText::tr("weights whole")};
}

MemorySide memorySideOf(const Scenario& scenario, const QString& name) {
    MemorySide side{name, memoryLayoutTexts(scenario)};
    const ParallelGrid grid = gridOf(scenario);
    const std::optional<MemoryExcess> excess = memoryExcess(scenario);
    const bool isTransformer = supports(scenario, Capability::GpuCosts);
    const int columns = grid.stages > 1 ? grid.stages : std::min(3, grid.workers());
    for (int column = 0; column < columns; ++column)
        side.gpus.push_back(excess && !isTransformer
                ? excess->needed
                : memoryFootprint(scenario, grid.rankAt({.stage = column % grid.stages})));
    side.peak = std::ranges::max(side.gpus, {}, &MemoryFootprint::total).total();
    side.capacity = excess ? excess->capacityBytes
                           : scenario.cluster.gpu.value_or(GpuSettings()).memoryBytes.value_or(0);
    return side;
}

/// The baseline first.
std::vector<MemorySide> memorySides(const Scenario& run, const SceneContext& context) {
    const Scenario& setup = context.setupOf(run);
    const std::optional<Scenario>& baseline = context.baseline;
    if (baseline && supports(*baseline, Capability::GpuCosts))
        return {memorySideOf(*baseline, capital(baselineName(*baseline, setup))),
            memorySideOf(setup, capital(baselineName(setup, *baseline)))};
    return {memorySideOf(setup,
        capital(supports(setup, Capability::GpuCosts) ? techniqueName(setup)
                                                      : architectureShortName(setup)))};
}

/// What the GPUs of a setup and of its baseline hold, against their capacity.
class MemoryColumns {
public:
    MemoryColumns(StageScene& scene, const SceneInput& input, const QRectF& room)
        : m_scene(scene)
        , m_sides(memorySides(input.scenario, input.context)) {
        for (const MemorySide& side : m_sides)
            m_largest = std::max({m_largest, side.peak, side.capacity});
        if (m_sides.size() > 1 && input.context.isSideBySide) // both pictures keep one scale
            m_sides.erase(m_sides.begin());

        const bool isTall = room.height() > 9 * m_line;
        m_captionLines = isTall ? 2 : input.context.isSideBySide ? 0 : 1;
        if (isTall)
            scene.text({room.topLeft(), QSizeF(room.width(), m_line)},
                {SceneText::tr("What each GPU holds")}, {Ink::Text, -1, true});
        m_names = isTall && room.width() > 26 * scene.textSize
            ? estimatedWidth(memoryParts({}).back().name, scene.textSize) + 2
            : 0;
        m_plot = room.adjusted(m_names, (isTall ? 2.1 : 1) * m_line, -4.4 * scene.textSize,
            -m_captionLines * m_line - 4);
    }

    void draw() const {
        for (std::size_t index = 0; index < m_sides.size(); ++index)
            drawSide(m_sides[index], columnsOf(m_plot, double(m_sides.size()), double(index)));
        drawPartNames();
        drawCapacityName(m_sides.back().capacity);
    }

private:
    double yOf(double bytes) const { return m_plot.bottom() - bytes / m_largest * m_plot.height(); }

    void drawSide(const MemorySide& side, const QRectF& room) const {
        const auto count = double(side.gpus.size());
        const QRectF group = centredOn(
            room.center(), {std::min(0.84 * room.width(), count * 4 * m_line), room.height()});
        for (std::size_t index = 0; index < side.gpus.size(); ++index) {
            const QRectF column = columnsOf(group, count, double(index));
            const double gap = std::min(3.0, 0.1 * column.width());
            drawGpu(side.gpus[index], side.capacity, column.adjusted(gap, 0, -gap, 0));
        }
        const double limit = yOf(side.capacity), dash = 0.4 * m_line;
        for (int i = 0; side.capacity > 0 && (2 * i + 1) * dash < room.width(); ++i)
            m_scene.box({room.left() + 2 * i * dash, limit - 1, dash, 2}, Ink::Straggler);

        const bool fits = side.capacity <= 0 || side.peak <= side.capacity;
        const double top = yOf(side.peak), above = fits && top - limit < m_line + 2 ? limit : top;
        const bool differ = side.gpus.front().total() != side.gpus.back().total();
        const QString peak = gibibyteText(side.peak);
        const QString total = differ && room.width() > 9 * m_scene.textSize
            ? SceneText::tr("up to %1").arg(peak)
            : peak;
        const QRectF label(room.left(), std::min(top, above) - m_line - 1, room.width(), m_line);
        if (above > limit) // between the walls
            m_scene.box(
                centredOn(label.center(), {estimatedWidth(total, m_scene.textSize) + 6, m_line}),
                Ink::Panel);
        m_scene.text(label, {fits ? total : SceneText::tr("%1: too much").arg(peak), total},
            {fits ? Ink::Text : Ink::Straggler, 0, true});
        const QRectF caption(room.left(), room.bottom() + 4, room.width(), m_line);
        if (m_captionLines > 0)
            m_scene.text(caption,
                {side.name, side.name.left(side.name.indexOf(u',')),
                    &side == &m_sides.back() ? SceneText::tr("This setup")
                                             : SceneText::tr("Baseline")},
                {Ink::Text, 0, true});
        if (m_captionLines > 1)
            m_scene.text(caption.translated(0, m_line), side.layout);
    }

    /// A vessel as high as the capacity, which too large a model overflows.
    void drawGpu(const MemoryFootprint& memory, double capacity, const QRectF& column) const {
        const double wall = column.width() > 12 ? 2 : 0;
        double below = 0;
        for (const MemoryPart& part : memoryParts(memory)) {
            m_scene.box({QPointF(column.left() + wall, yOf(below + part.bytes)),
                            QPointF(column.right() - wall, yOf(below))},
                part.ink);
            below += part.bytes;
        }
        if (capacity <= 0 || wall <= 0)
            return;
        for (const double left : {column.left(), column.right() - wall})
            m_scene.box({QPointF(left, yOf(capacity)), QPointF(left + wall, column.bottom())},
                Ink::Secondary);
        m_scene.box({column.left(), column.bottom(), column.width(), wall}, Ink::Secondary);
    }

    /// Beside the first column, for those of its parts that are high enough.
    void drawPartNames() const {
        double below = 0;
        for (const MemoryPart& part : memoryParts(m_sides.front().gpus.front())) {
            const double bottom = yOf(below), top = yOf(below + part.bytes);
            below += part.bytes;
            if (bottom - top >= 0.85 * m_line)
                m_scene.text(
                    {m_plot.left() - m_names, (top + bottom - m_line) / 2, m_names, m_line},
                    {part.name}, {Ink::Text, 1});
        }
    }

    void drawCapacityName(double capacity) const {
        if (capacity <= 0)
            return;
        const QRectF line(m_plot.right() + 2, yOf(capacity), 4.3 * m_scene.textSize, m_line);
        m_scene.text(line.translated(0, -m_line),
            {SceneText::tr("capacity"), SceneText::tr("limit")}, {Ink::Straggler, -1, true});
        m_scene.text(line, {gibibyteText(capacity)}, {Ink::Straggler, -1, true});
    }

    StageScene& m_scene;
    std::vector<MemorySide> m_sides; ///< the baseline first
    double m_line = m_scene.lineHeight(), m_largest = 1, m_names = 0;
    int m_captionLines = 0;
    QRectF m_plot;
};

} // namespace

QString memoryInWords(const Scenario& scenario, const SceneContext& context) {
    QStringList sentences;
    for (const MemorySide& side : memorySides(scenario, context))
        sentences << SceneText::tr("%1 (%2) needs %3 per GPU.")
                         .arg(side.name, side.layout.first(), gibibyteText(side.peak));
    return sentences.join(u' ');
}

void drawMemoryScene(StageScene& scene, const SceneInput& input) {
    const double line = scene.lineHeight();
    const int workers = input.scenario.cluster.workers;
    const bool isTall = scene.area.height() > 11 * line;
    const double gpus = (isTall && workers > 8 ? 1.9 : 1.2) * line;
    const QRectF room = scene.area.adjusted(0, 0, 0, -gpus - (isTall ? 10 : 4));
    placeCardGrid(scene, input.scenario,
        {room.left(), scene.area.bottom() - gpus - 2, room.width(), gpus}, 0,
        int(scene.cards.size()), rackSize(input.scenario));

    const bool isTransformer = supports(input.scenario, Capability::GpuCosts);
    const bool showsWeights = isTall && isTransformer && room.width() > 40 * scene.textSize
        && !showsOutOfMemory(input.scenario, input.context);
    MemoryColumns(scene, input, columnsOf(room, 100, 0, showsWeights ? 64 : 100)).draw();
    if (showsWeights)
        drawWeightGrid(scene, input, columnsOf(room, 100, 66, 34));
    for (const MemoryPart& part : memoryParts({}))
        if (isTransformer || part.ink != Ink::Computing)
            scene.key.push_back(swatchEntry(part.ink, part.name));
    scene.captions = isTransformer
        ? QStringList{SceneText::tr("Peak memory with fused kernels. A column is one GPU."),
              SceneText::tr("Peak memory with fused kernels.")}
        : QStringList{SceneText::tr("With Adam in mixed precision, and without activations.")};
}

} // namespace ringside
