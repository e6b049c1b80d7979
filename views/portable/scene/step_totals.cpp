// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/scene/step_totals.h"

#include "engine/scenario/cluster/stragglers.h"
#include "engine/words/number_text.h"

#include <algorithm>

namespace ringside {

namespace {

struct TotalsPart {
    Ink ink;
    double seconds;
    QStringList texts;
};

TotalsPart idlePart(double seconds) {
    const QString time = durationText(seconds);
    return {Ink::Waiting, seconds, {SceneText::tr("idle for %1").arg(time), time}};
}

/// The mean of the workers that are no stragglers, as in the baseline's bar.
double secondsComputing(const SceneInput& input) {
    const RoundSlice& slice = input.slice;
    std::vector<Rank> skipped = slowerWorkers(input.scenario);
    if (skipped.size() >= slice.states.size())
        skipped.clear();
    double seconds = 0;
    for (Rank rank = 0; rank < std::ssize(slice.states); ++rank)
        if (!std::ranges::contains(skipped, rank))
            forEachState(slice.states[std::size_t(rank)], {slice.round.begin, slice.round.end},
                [&](NodeState state, Lifetime part) {
                    if (state == NodeState::Compute || state == NodeState::Update)
                        seconds += (part.until - part.from).seconds()
                            / double(slice.states.size() - skipped.size());
                });
    return seconds;
}

std::vector<TotalsPart> baselineParts(const BaselineStep& step) {
    const QString time = durationText(step.sending);
    QStringList computing{SceneText::tr("computing")},
        sending{
            SceneText::tr("sending for %1").arg(time), SceneText::tr("sends %1").arg(time), time};
    if (step.bytes > 0) {
        computing = QStringList{SceneText::tr("each computes all layers")} + computing;
        sending = QStringList{SceneText::tr("idle for %1, sending %2 of gradients")
                          .arg(time, bytesText(step.bytes))}
            + sending;
    }
    return {{Ink::Computing, step.computing, computing}, {Ink::Sending, step.sending, sending},
        idlePart(step.seconds - step.computing - step.sending)};
}

} // namespace

void drawStepTotals(
    StageScene& scene, const SceneInput& input, const BaselineStep& baseline, const QRectF& axis) {
    const double ownSeconds = baseline.ownSeconds;
    const double line = scene.lineHeight(), longest = std::max(baseline.seconds, ownSeconds);
    const auto drawRow = [&](int number, const QStringList& names, double seconds,
                             const QStringList& totals, const std::vector<TotalsPart>& parts) {
        const QRectF row(
            axis.left(), scene.area.top() + 1.35 * line * number, axis.width(), 1.2 * line);
        scene.text({scene.area.left(), row.top(), row.left() - scene.area.left() - 4, row.height()},
            names, {Ink::Text, -1, true});
        for (double from = 0; const auto& [ink, length, texts] : parts) {
            const QRectF part = columnsOf(row, longest, from, length);
            if (part.width() >= 0.5)
                scene.box(part, ink);
            scene.text(part.adjusted(2, 0, -2, 0), texts,
                {ink == Ink::Computing        ? Ink::OnComputing
                        : ink == Ink::Sending ? Ink::OnSending
                                              : Ink::OnWaiting,
                    0, ink != Ink::Computing});
            from += length;
        }
        scene.text({QPointF(columnsOf(row, longest, 0, seconds).right() + 6, row.top()),
                       QPointF(scene.area.right(), row.bottom())},
            totals, {Ink::Text, -1, true});
    };
    drawRow(0, {baseline.name, baseline.name.section(u',', 0, 0), SceneText::tr("Baseline")},
        baseline.seconds, {durationText(baseline.seconds)}, baselineParts(baseline));
    const double computing = std::min(ownSeconds, secondsComputing(input));
    QStringList totals{durationText(ownSeconds)};
    if (ownSeconds < baseline.seconds)
        totals = QStringList{SceneText::tr("%1, which saves %2")
                         .arg(totals.first(), durationText(baseline.seconds - ownSeconds))}
            + totals;
    drawRow(1, {SceneText::tr("Pipeline")}, ownSeconds, totals,
        {{Ink::Computing, computing,
             {SceneText::tr("each computes its layers"), SceneText::tr("computing")}},
            idlePart(input.slice.empty() ? 0 : ownSeconds - computing)});
}

} // namespace ringside
