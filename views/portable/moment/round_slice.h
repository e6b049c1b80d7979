// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/round_reader.h"
#include "engine/scenario/architectures.h"

#include <memory>
#include <optional>
#include <vector>

namespace ringside {

/// One recorded round, cut out of the record: all that the lens needs to draw any moment of it.
struct RoundSlice {
    RoundRow round; ///< as shownRound() has it
    /// Those that belongsTo() this round, by start.
    std::vector<MessageEvent> messages;
    /// Per node, by time, starting at or before round.begin.
    std::vector<std::vector<StateEvent>> states;
    /// Sharded models, and steps that overlap: what each worker did with its units and held, by
    /// time.
    std::vector<std::vector<MemoryEvent>> memory;
    /// The calls of Python code in this step, by worker and then in order.
    std::vector<CallEvent> calls;
    /// Local SGD: nearby steps whose messages average the weights, in ascending order.
    std::vector<Step> averagedSteps;
    bool empty() const { return states.empty(); }
};
using RoundSlicePointer = std::shared_ptr<const RoundSlice>;

/// Whether all workers take part in the same round at the same time. Where each goes on by itself
/// (eager, asynchronous and gossip kinds), rows of a step lie far apart and steps overlap.
bool hasCommonRounds(ArchitectureKind);
/// Whether a round is shown from the end of the one before: without common rounds, where a step
/// begins with messages, as that of a sharded model, and where it begins before the last one ends.
bool followsRound(const ArchitectureSettings&);
/// What the lens shows as one round. Without common rounds: from the moment at which the slowest
/// worker had done the step before (`previousEnd`) until it has done this one, so that rounds
/// follow each other without overlap.
RoundRow shownRound(
    const ArchitectureSettings&, const RoundRow& recorded, const std::optional<Time>& previousEnd);
/// Common rounds: messages of the step, and a server's weights of the next one that leave within
/// the round. Otherwise: every message that is on its way within the shown round, and for
/// gossip also those that faster workers sent earlier in this step.
bool belongsTo(ArchitectureKind, const MessageEvent&, const RoundRow& shown);
/// Whether a message of the slice counts towards the round's traffic. A slice also holds messages
/// of adjacent steps that are in flight during the round.
bool countsAsTraffic(ArchitectureKind, const MessageEvent&, const RoundRow& shown);
/// By start, then by delivery, sender and receiver: one order, wherever the rows come from.
void sortByStart(std::vector<MessageEvent>&);
/// Of rows that are in each node's order: a list a worker. Of the next step what begins in this
/// one.
void addMemory(std::vector<std::vector<MemoryEvent>>&, const std::vector<MemoryEvent>& rows,
    const RoundRow& shown);
/// Takes this step's calls from rows that are in each worker's order.
void setCalls(RoundSlice&, const std::vector<CallEvent>& rows);
/// The call that a worker's Python code is in at a moment; null before its first.
const CallEvent* callAt(const RoundSlice&, Rank, Time);
/// Adds the steps that end with an average of local SGD to an ascending list.
void addAveragedSteps(std::vector<Step>&, ArchitectureKind, const std::vector<MessageEvent>&);
/// Cuts a shown round out of rows that reach further on both sides.
RoundSlice cutRound(const Scenario&, const RoundRow& shown, const RunBatch& rows);
/// A round of a run file as the lens shows it; empty when the file has no such round. Throws
/// FileError.
RoundSlice roundFromFile(RoundReader&, const Scenario&, Step);

/// Whether the round shows half of an exchange: after the last update of a run no server sends its
/// weights any more. `steps` are those of the run, 0: not known.
inline bool endsShort(ArchitectureKind kind, Step step, Step steps) {
    return familyOf(kind) == Family::ParameterServer && step > 0 && step + 1 == steps;
}

} // namespace ringside
