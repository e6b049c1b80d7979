// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/cluster/topology.h"
#include "views/portable/moment/stage_index.h"
#include "views/portable/theme/symbols.h"

#include <QString>

#include <array>
#include <optional>
#include <utility>
#include <vector>

namespace ringside {

/// Compression: the size of a worker's latest gradient, and of all that it has not sent of its
/// gradients so far; shares of the largest of the run.
struct LeftOver {
    double gradient = 0, rest = 0;
    bool lost = false; ///< it does not come back
    bool operator==(const LeftOver&) const = default;
};

/// What a pipeline stage stores at one moment.
struct StoredActivations {
    int microbatches = 0;
    double bytes = 0;
    bool operator==(const StoredActivations&) const = default;
};

/// How far a worker has come where workers are at different steps, with one cell per step.
struct StepTrack {
    Step step = 0; ///< its own latest, from 0
    std::int64_t cells = 1, done = 0;
    bool operator==(const StepTrack&) const = default;
};

/// One node as the stage shows it at one moment.
struct NodeFrame {
    Rank rank = noRank;
    bool server = false;
    NodeState state = NodeState::Wait;
    std::optional<double> progress; ///< of the compute, 0..1; nullopt = its end is not in the slice
    QString action; ///< "computing", "sending c3"
    QString detail; ///< "58 %", "sum of 3"
    QString note; ///< beside the name, in place of `detail`: "for W3"
    QString call; ///< of Python code, in place of the card's diagram: "recv from W1"
    QString tag; ///< culprit only: "2× slower", "slow" or "last"; otherwise empty
    QString buffer; ///< the staleness of its gradients, for screen readers; may be empty
    std::optional<LeftOver> leftOver; ///< where gradients are compressed
    std::optional<double> memory; ///< where the model is sharded, in model sizes
    std::optional<StoredActivations> activations; ///< in a pipeline
    std::optional<StepTrack> track;
    std::optional<Contribution> contribution; ///< to this round of eager-SGD
    int staleness = 0; ///< of the oldest gradient in that contribution
    QString role; ///< "drawn", "began it", "started 100 µs later"; otherwise empty
    QString damage; ///< done on purpose: "2× slower", "frozen", "killed"; otherwise empty
    QString machine; ///< of a run over several
    QString link; ///< "slow link" if its machine has one; otherwise empty
    QString lateReason; ///< why a worker that is no straggler is late in this round
    double slowdown = 0; ///< stragglers: compute time relative to the median worker; otherwise 0
    bool culprit = false;
    bool dead = false; ///< its process has ended while the run goes on
    bool frozen = false;
    bool idle = false; ///< before the first run
    bool communicating = false; ///< data flows in or out although its state is not Send
    std::optional<NodeState> steadyState; ///< its colour, if not that of `state`; see SteadyStates
    bool showsDetail = true; ///< false where the picture already says it
    /// One value per part of the node's work, 0 = nothing yet, 1 = finished: chunks of a ring
    /// worker, gradients in hand of a p2p worker, shards of a ps worker, pushes in of a server.
    std::vector<double> parts;
    /// For each chunk, how many gradients its sum has here; complete at `stackHeight`.
    std::vector<int> stacks;
    int stackHeight = 0;
    std::vector<std::size_t>
        queue; ///< at the ingress: first bit is here, last one is not (servers)
    std::array<double, 5> shares{}; ///< live only: shares of recent time per NodeState

    Activity activity() const;
    /// A computing node shows its progress, unless it takes part in a sum or has just received one.
    bool showsProgress() const;
    QString shownNote() const;
    /// Whether the parts of its sum show how many gradients they have.
    bool countsGradients() const { return stackHeight <= maxCountedSum && !contribution; }
    bool operator==(const NodeFrame&) const = default;
};

/// One message on its way.
struct MessageFrame {
    std::size_t index = 0; ///< into RoundSlice::messages
    Link link;
    double position = 0; ///< 0 = leaves the sender, 1 = delivered
    Mark mark = Mark::Circle;
    QString label; ///< "c3", "g0", "w"
    int tree = 0; ///< of a double tree: in which of the two it travels
    bool isSum = false; ///< a chunk of a sum, which shows its number and never its label
    std::optional<int> number = {}; ///< the gradients in that sum, or a gradient's age
    double share = 1; ///< of the whole gradient
    double unqueued = 1; ///< the part of its time in transit that it would need on an idle link
    Time delivered = {};
};

/// Where it is not told in which tree of a double tree something happened.
inline constexpr int eitherTree = -1;

/// A link that carries a message. Live, `heat` is its rate relative to the busiest link.
struct LinkFrame {
    Link link;
    int tree = eitherTree;
    double heat = 0;
    QString rate; ///< live only: "118 MB/s"
};

struct StageFrame {
    Time at;
    std::vector<NodeFrame> nodes;
    std::vector<MessageFrame> messages;
    std::vector<LinkFrame> links;
    std::vector<Link> cuts; ///< cut both ways; from the lower rank to the higher
    std::vector<Link> waits; ///< in a deadlock: from a waiting worker to the one it waits for
    QString headline; ///< "round 813, reduce-scatter, step 3 of 6"
    QString sentence; ///< for the title, where `headline` is not one: "all others wait for W3"
    Step number = 0; ///< of the step
    QString step; ///< for the badge: "ring step 3 of 6"
    QString hop; ///< of a ring: "hop 3 of 6"
    /// Two lines for the centre of a ring: its hop and "reduce-scatter", or a technique's rule.
    std::pair<QString, QString> centre;
    int serverHop = 0; ///< 1 during the push, and 2 during the pull
    std::optional<Time> waitingSince; ///< while workers wait for others that still compute
    bool isUnfinished = false; ///< of a step that is not complete: only the states are known
};

/// What is happening, in one sentence: "Step 3: all others wait for W3".
QString titleOf(const StageFrame&);

/// The same for a screen whose other parts follow the training: "Replay of step 3: ...".
/// Before a run, it is "Simulated step 3: ...".
QString replayTitleOf(const StageFrame&, bool isSimulated = false);

/// One of the slice's messages, without its position.
MessageFrame messageFrameOf(std::size_t message, const RoundSlice&, const SliceIndex&);

/// The picture of a moment: a function of the slice and the time alone. Moments outside the round
/// show its first and last state. The index must belong to the slice.
StageFrame frameAt(const RoundSlice&, const SliceIndex&, Time);
StageFrame frameAt(const RoundSlice&, const Scenario&, Time);
/// The same without messages and links, for who asks at thousands of moments what is said.
StageFrame cardsAt(const RoundSlice&, const SliceIndex&, Time);

/// What a node does, without the texts and diagrams of its card.
Activity activityAt(Rank, const RoundSlice&, const SliceIndex&, Time);

/// The state in force at `t`, or nullptr before the first.
const StateEvent* stateAt(const std::vector<StateEvent>&, Time t);

} // namespace ringside
