// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/presenters.h"

#include "engine/trace/part_numbers.h"
#include "engine/trace/pass_timeline.h"
#include "engine/words/split_text.h"
#include "views/portable/moment/holdings.h"
#include "views/portable/moment/message_progress.h"
#include "views/portable/moment/stage_words.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace ringside {

namespace {

const ModelPartition& partitionOf(const SliceIndex& index) {
    if (!index.partition)
        throw std::logic_error("the scenario of this slice does not split the model");
    return *index.partition;
}

bool startsPass(const MemoryEvent& row) {
    return passKindOf(row.work).has_value();
}

/// "F3" for the activations of the third micro-batch, "B3" for their gradient.
QString microbatchLabel(bool forward, int microbatch) {
    return (forward ? QStringLiteral("F%1") : QStringLiteral("B%1")).arg(microbatch + 1);
}

/// One worker's memory rows, divided at a moment. Each pass has a row at its start and its end.
class PassCursor {
public:
    PassCursor(Rank rank, const RoundSlice& slice, Time t) {
        if (static_cast<std::size_t>(rank) >= slice.memory.size())
            return;
        const std::vector<MemoryEvent>& rows = slice.memory[static_cast<std::size_t>(rank)];
        const auto next = std::ranges::upper_bound(rows, t, {}, &MemoryEvent::at);
        past = {rows.begin(), next};
        future = {next, rows.end()};
    }
    /// The pass or replica allreduce in progress.
    const MemoryEvent* current() const {
        return past.empty() || past.back().work == UnitWork::Keep ? nullptr : &past.back();
    }

    std::span<const MemoryEvent> past, future;
};

/// The layers that a worker in this pass is computing, or whose result it is allreducing.
LayerRange activeLayers(const NodeFrame& node, const MemoryEvent& pass, const RoundSlice& slice,
    const SliceIndex& index, Time t) {
    const ParallelGrid& grid = partitionOf(index).grid();
    const LayerRange all = partitionOf(index).layersOf(pass.unit);
    if (grid.tensorRanks == 1)
        return all;
    const bool recomputed = pass.work == UnitWork::Recompute,
               backward = !recomputed && pass.work != UnitWork::Forward;
    const std::vector<Block> blocks = partitionOf(index).blocksOf(pass.unit, 0);
    LayerRange active
        = blocks.front().layers; // an MLP's first pair has no allreduce in the backward pass
    for (const std::size_t i : index.outgoing[static_cast<std::size_t>(node.rank)]) {
        const MessageEvent& message = slice.messages[i];
        const TensorPart part = TensorPart::decode(grid, message.part);
        if (message.kind != MessageKind::TensorChunk || part.backward != backward
            || part.recomputed != recomputed || part.microbatch != pass.microbatch)
            continue;
        const auto block = std::ranges::find(blocks, part.block, &Block::number);
        if (block == blocks.end())
            continue;
        if (node.state != NodeState::Compute && message.queued <= t)
            active = block->layers;
        else if (node.state == NodeState::Compute && message.queued > t)
            return block->layers;
    }
    return active;
}

void describePass(NodeFrame& node, const MemoryEvent& pass, const RoundSlice& slice,
    const SliceIndex& index, Time t) {
    const ParallelGrid& grid = partitionOf(index).grid();
    const bool summing = grid.tensorRanks > 1 && node.state != NodeState::Compute;
    node.action = summing ? StageText::tr("tensor allreduce") : workText(pass.work);
    node.note = summing ? StageText::tr("allreduce") : node.action;
    if (partitionOf(index).transformer() && !summing && node.state != NodeState::Compute)
        node.action = node.note = StageText::tr("allgather");
    if (grid.virtualStages > 1 && !summing)
        node.action += u' ' + layerRangeText({partitionOf(index).layersOf(pass.unit)}, true);
    if (pass.step > slice.round.step)
        node.detail = StageText::tr("next step");
    else if (grid.stages > 1 || grid.microbatches > 1)
        node.detail = StageText::tr("micro-batch %1").arg(pass.microbatch + 1);
    else
        node.detail = layerRangeText({activeLayers(node, pass, slice, index, t)});
}

/// Whether the worker has begun the second half of the allreduce among the replicas.
bool gathersGradient(Rank rank, const RoundSlice& slice, const SliceIndex& index, Time t) {
    return std::ranges::any_of(index.outgoing[static_cast<std::size_t>(rank)], [&](std::size_t i) {
        const MessageEvent& message = slice.messages[i];
        return isRingPart(message) && message.queued <= t && index.summed[i] == index.members;
    });
}

/// A wait keeps the step in which it began, so only a later state of that step counts as work left.
bool isInPreviousStep(const NodeFrame& node, const RoundSlice& slice, Time t) {
    const std::vector<StateEvent>& states = slice.states[static_cast<std::size_t>(node.rank)];
    const StateEvent* state = stateAt(states, t);
    if (state && state->state == NodeState::Wait)
        state = state == &states.back() ? nullptr : state + 1;
    return state && state->step < slice.round.step;
}

/// Between two passes: the input of the next one is in transit, or has not been computed yet.
void describeGap(NodeFrame& node, const MemoryEvent& next, const RoundSlice& slice,
    const SliceIndex& index, Time t) {
    const bool forward = next.work == UnitWork::Forward;
    const StagePart input{next.unit + (forward ? -1 : 1), next.microbatch};
    const QString label = microbatchLabel(forward, next.microbatch);
    for (const std::size_t i : index.incoming[static_cast<std::size_t>(node.rank)])
        if (const MessageEvent& message = slice.messages[i]; message.queued <= t
            && message.kind == (forward ? MessageKind::Forward : MessageKind::Backward)
            && message.part == input.encode(partitionOf(index).grid())) {
            node.action = StageText::tr("receiving %1").arg(label);
            node.detail = StageText::tr("from %1").arg(shortName(message.from, index.workers));
            return;
        }
    node.action = StageText::tr("pipeline bubble");
    node.note = StageText::tr("bubble");
    node.detail = StageText::tr("waits for %1").arg(label);
}

/// How far the workers together have come in the step. A pass in progress counts as left.
struct StepProgress {
    bool forwardsLeft = false, backwardsBegun = false, passesLeft = false;
    bool reducing = false;
    bool filling = false; ///< some worker has not begun a backward pass
    std::set<int> busyStages;
};

StepProgress stepProgress(const RoundSlice& slice, const SliceIndex& index, Time t) {
    StepProgress progress;
    for (Rank rank = 0; rank < index.workers; ++rank) {
        const PassCursor cursor(rank, slice, t);
        const auto note = [&](const MemoryEvent& row) {
            progress.passesLeft |= row.step == slice.round.step && startsPass(row);
            progress.forwardsLeft |= row.step == slice.round.step && row.work == UnitWork::Forward;
        };
        std::ranges::for_each(cursor.future, note);
        const bool begun = std::ranges::any_of(cursor.past, [](const MemoryEvent& row) {
            return startsPass(row) && row.work != UnitWork::Forward;
        });
        progress.backwardsBegun |= begun;
        progress.filling |= !begun;
        if (const MemoryEvent* row = cursor.current()) {
            note(*row);
            progress.reducing |= row->work == UnitWork::Reduce;
            if (startsPass(*row))
                progress.busyStages.insert(partitionOf(index).grid().positionOf(rank).stage);
        }
    }
    return progress;
}

QString pipelinePhase(const StepProgress& progress, const ParallelGrid& grid) {
    if (grid.schedule == PipelineSchedule::GPipe || grid.microbatches == 1)
        return progress.backwardsBegun ? StageText::tr("backward passes")
                                       : StageText::tr("forward passes");
    if (!progress.backwardsBegun || (progress.filling && progress.forwardsLeft))
        return StageText::tr("warm-up");
    return progress.forwardsLeft ? StageText::tr("steady state") : StageText::tr("cool-down");
}

/// Without stages, all workers do nearly the same; this follows the first that is in a pass.
QString tensorPhase(StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) {
    for (const NodeFrame& node : frame.nodes) {
        const MemoryEvent* pass = PassCursor(node.rank, slice, frame.at).current();
        if (!pass || !startsPass(*pass) || pass->step != slice.round.step)
            continue;
        if (partitionOf(index).transformer()) {
            frame.step = StageText::tr("micro-batch %1").arg(pass->microbatch + 1);
            return QStringLiteral("%1, %2").arg(workText(pass->work), frame.step);
        }
        frame.step = layerRangeText({activeLayers(node, *pass, slice, index, frame.at)});
        return (node.state == NodeState::Compute ? StageText::tr("%1 through %2")
                                                 : StageText::tr("%1, tensor allreduce after %2"))
            .arg(workText(pass->work), frame.step);
    }
    return StageText::tr("computing");
}

class ModelParallelPresenter : public Presenter {
public:
    int ringSize(const RoundSlice&, const Scenario& scenario) const override {
        return replicaCount(scenario);
    }
    int stackHeight(const SliceIndex& index) const override { return index.members; }
    bool waitsForAll(const SliceIndex& index) const override {
        return partitionOf(index).grid().stages == 1 && partitionOf(index).grid().replicas == 1;
    }
    int gradientsIn(const MessageEvent& message, int hop, const SliceIndex& index) const override {
        return isRingPart(message) && !partitionOf(index).transformer()
            ? std::min(hop + 1, index.members)
            : 0;
    }

    QString label(const MessageEvent& message, const SliceIndex& index) const override {
        const ParallelGrid& grid = partitionOf(index).grid();
        if (partitionOf(index).transformer() && message.kind != MessageKind::Forward
            && message.kind != MessageKind::Backward)
            return QString::fromUtf8(message.kind == MessageKind::TensorChunk ? "t"
                    : message.kind == MessageKind::Gathered                   ? "w"
                    : message.kind == MessageKind::Chunk                      ? "g"
                                                                              : "");
        if (message.kind == MessageKind::TensorChunk)
            return QStringLiteral("t%1").arg(
                TensorPart::decode(grid, message.part).ringPart % grid.tensorRanks);
        if (message.kind == MessageKind::Forward || message.kind == MessageKind::Backward)
            return microbatchLabel(message.kind == MessageKind::Forward,
                StagePart::decode(grid, message.part).microbatch);
        return Presenter::label(message, index);
    }

    void fillCard(
        NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) const override {
        if (partitionOf(index).grid().stages == 1 && !partitionOf(index).transformer())
            return;
        const PassCursor cursor(node.rank, slice, t);
        node.activations = {cursor.past.empty()
                ? 0
                : index.storedMicrobatches[std::size_t(node.rank)][cursor.past.size() - 1],
            cursor.past.empty() ? 0 : cursor.past.back().activations.value};
        const MemoryEvent* pass = cursor.current();
        if (!pass || !startsPass(*pass)) {
            node.progress = 0;
            return;
        }
        if (!cursor.future.empty())
            node.progress = elapsedFraction(pass->at, cursor.future.front().at, t);
    }

    void describeNode(NodeFrame& node, const NodeTraffic& traffic, const RoundSlice& slice,
        const SliceIndex& index, Time t) const override {
        const PassCursor cursor(node.rank, slice, t);
        if (const MemoryEvent* row = cursor.current(); row && startsPass(*row)) {
            describePass(node, *row, slice, index, t);
        } else if (row && partitionOf(index).transformer()) {
            node.action = StageText::tr("gradient exchange");
        } else if (row) {
            node.action = StageText::tr("replica allreduce");
            node.detail = gathersGradient(node.rank, slice, index, t)
                ? StageText::tr("allgather")
                : StageText::tr("reduce-scatter");
        } else if (cursor.past.empty() && isInPreviousStep(node, slice, t)) {
            node.action = StageText::tr("finishing");
            node.detail = StageText::tr("previous step");
        } else if (!cursor.future.empty() && cursor.future.front().step == slice.round.step) {
            describeGap(node, cursor.future.front(), slice, index, t);
        } else if (node.state != NodeState::Wait) {
            Presenter::describeNode(node, traffic, slice, index, t);
        } else {
            const bool bubble = partitionOf(index).grid().stages > 1 && t < slice.round.end;
            node.action = bubble ? StageText::tr("pipeline bubble") : StageText::tr("step done");
            node.detail = bubble ? StageText::tr("step done") : StageText::tr("ready");
            node.note = bubble ? StageText::tr("bubble") : QString();
        }
        if (node.state == NodeState::Send && node.activations)
            node.note = activityWord(Activity::Sending);
    }

    QString phase(
        StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) const override {
        const ParallelGrid& grid = partitionOf(index).grid();
        const StepProgress progress = stepProgress(slice, index, frame.at);
        if (!progress.passesLeft)
            return !progress.reducing ? StageText::tr("complete")
                : partitionOf(index).transformer()
                ? StageText::tr("gradient exchange among the replicas")
                : StageText::tr("gradient allreduce among the replicas");
        if (grid.stages == 1)
            return tensorPhase(frame, slice, index);
        frame.step = StageText::tr("%1 of %2 stages busy")
                         .arg(progress.busyStages.size())
                         .arg(grid.stages);
        return QStringLiteral("%1, %2").arg(pipelinePhase(progress, grid), frame.step);
    }
};

} // namespace

const Presenter& modelParallelPresenter() {
    static const ModelParallelPresenter presenter;
    return presenter;
}

} // namespace ringside
