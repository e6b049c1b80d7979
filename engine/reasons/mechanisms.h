// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/reasons/step_breakdown.h"

namespace ringside {

/// What makes a part of a step differ, with the quantity that measures it.
enum class Mechanism : std::uint8_t {
    PartTime, ///< none is known; the part's seconds per step
    StepTime, ///< of the whole step
    Steps, ///< in the headline's period
    StepsOfSameComputation, ///< the same, where only the communication per step is affected
    AwaitedWorkers,
    HiddenDelay, ///< the seconds of communication during which slow workers compute
    SlowPace, ///< of workers that nobody waits for
    WaitForSlowest,
    Exchanges, ///< per step
    TakingTurns, ///< at an asynchronous server; the gradients that a worker waits for
    TensorRanks,
    CrossingRacks, ///< or nodes
    LinkBytes,
    Bandwidth,
    Overlap,
    EarlySending, ///< before the backward pass
    Buckets, ///< each pays the latency
    PushThenPull,
    RoundTrips, ///< of a pipeline's schedule
    Hops,
    HopLatency,
    WorkerBatch,
    MatrixSize,
    ShardedUpdate,
    Microbatches,
    ModelState, ///< bytes of memory, as are the next two
    Activations,
    Memory,
    // These explain why two times are equal.
    OnlyLearning,
    NobodyToSkip,
    OnlyLateGradients,
    GossipSpreadsDelay,
    QueueHidesDelay,
    SameBubble,
    LastLayerFirst,
    OwnLinksLimit,
    OverlapHidesBytes,
    LittleCommunication,
};

/// A cause of the difference between a scenario and its baseline.
struct Reason {
    Mechanism mechanism = Mechanism::PartTime;
    std::optional<StepPart> part; ///< none for the steps, memory and equal times
    double baseline = 0, own = 0; ///< the mechanism's quantity
    double seconds = 0; ///< that it adds to the headline's period; negative if it saves time
    bool operator==(const Reason&) const = default;
};

/// The first mechanism whose condition holds, and whose quantity changes in the same direction as
/// the part. Its `seconds` are 0.
Reason reasonForPart(StepPart part, const StepBreakdown& own, const StepBreakdown& baseline);
/// For times that differ by the fraction `difference`; none if no special condition holds.
std::optional<Reason> reasonForTie(
    const StepBreakdown& own, const StepBreakdown& baseline, double difference);

/// The workers whose gradients a step waits for: a mean if they are drawn at random, 0 with an
/// asynchronous server, and none where limits make it vary.
std::optional<double> awaitedWorkers(const Scenario& scenario);
/// Whether two quantities differ by more than rounding does.
bool differNotably(double one, double other);

} // namespace ringside
