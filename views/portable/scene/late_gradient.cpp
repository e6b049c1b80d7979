// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/scene/late_gradient.h"

#include "views/portable/moment/send_buffers.h"
#include "views/portable/moment/stage_words.h"

#include <algorithm>

namespace ringside {

namespace {

LateGradientPath pathOf(const SendBuffers& buffers, Step round, Rank rank) {
    const Scenario& scenario = buffers.scenario();
    const QString name = shortName(rank, scenario.cluster.workers);
    const auto skips = [&](Step step) {
        const SendBuffers::Taken* taken = buffers.takenBy(step, rank);
        return taken && taken->ages.empty();
    };
    LateGradientPath path{.worker = rank, .firstSkipped = round};
    while (skips(path.firstSkipped - 1))
        --path.firstSkipped;
    const SendBuffers::Taken* next
        = skips(round) ? buffers.nextTaken(round, rank) : buffers.takenBy(round, rank);
    // A gradient from newer weights is not the one that is missing here.
    if (scenario.architecture.lateGradient == LateGradient::Drop
        || (next && next->round - next->ages.front() > round)) {
        path.sentence = {SceneText::tr("The late gradient of %1 is discarded.").arg(name)};
    } else if (!next) {
        path.sentence = {SceneText::tr("%1 keeps its late gradient for later.").arg(name)};
    } else {
        const int age = next->ages.front();
        path.added = next->round;
        path.joinsFreshOne = next->fresh;
        const QStringList patterns = next->ages.size() > 1
            ? QStringList{SceneText::tr("Step %1 adds several gradients of %2. The oldest is from "
                                        "step %3: age %4."),
                  SceneText::tr("Step %1 adds %2's gradients since step %3: age ≤ %4."),
                  SceneText::tr("%2: step %3 → %1, age %4")}
            : QStringList{SceneText::tr("Step %1 adds the gradient that %2 computed "
                                        "from the weights of step %3: its age is %4."),
                  SceneText::tr("Step %1 adds %2's gradient of step %3: age %4."),
                  SceneText::tr("%2: step %3 → %1, age %4")};
        for (const QString& pattern : patterns)
            path.sentence
                << pattern.arg(next->round + 1).arg(name).arg(next->round - age + 1).arg(age);
    }
    return path;
}

} // namespace

std::optional<LateGradientPath> lateGradientOf(const SendBuffers& buffers, Step round) {
    std::optional<Rank> stale;
    for (Rank rank = buffers.scenario().cluster.workers - 1; rank >= 0; --rank) {
        const SendBuffers::Taken* taken = buffers.takenBy(round, rank);
        if (taken && taken->ages.empty())
            return pathOf(buffers, round, rank);
        if (taken && taken->ages.front() > 0)
            stale = rank;
    }
    return stale.transform([&](Rank rank) { return pathOf(buffers, round, rank); });
}

void drawLateGradient(
    const ValueCells& cells, const LateGradientPath& path, Step round, const QRectF& line) {
    constexpr int places = 3;
    StageScene& scene = cells.scene;
    const double label = 3 * scene.textSize, side = 0.55 * line.height();
    scene.text({line.topLeft(), QSizeF(label, line.height())},
        {shortName(path.worker, cells.workers) + u':'}, {Ink::Text, -1, true});
    const Step last = path.added.value_or(round),
               first = std::max(path.firstSkipped, std::min(round, last - places + 1));
    for (int place = 0; place < places && first + place <= last; ++place) {
        const Step step = place + 1 == places ? last : first + place;
        const QRectF box
            = columnsOf(line.adjusted(label, 0, 0, 0), places, place).adjusted(0, 0, -3, -1);
        const QPointF mark(box.left() + 3 + side / 2, box.center().y());
        scene.outline(box, step == round ? Ink::Text : Ink::Border, step == round ? 2 : 1);
        if (step == path.added)
            scene.roundedBox(centredOn(mark, {side, side}), Ink::Secondary, side / 2);
        else
            scene.symbol(crossSymbol(Ink::Straggler), mark, side);
        const QString term = step != path.added ? QStringLiteral("0")
            : path.joinsFreshOne                ? SceneText::tr("stale + fresh")
                                                : SceneText::tr("stale");
        const QString brief = QStringLiteral("%1: %2").arg(step + 1).arg(term);
        scene.write(box.adjusted(side + 6, 0, -2, 0),
            {SceneText::tr("step %1").arg(brief), brief, term}, scene.textSize,
            {Ink::Text, -1, step == round});
        scene.shapes.back().slot = cells.firstSlot + (4U << 24) + std::uint64_t(place);
    }
}

} // namespace ringside
