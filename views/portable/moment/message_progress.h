// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/presenter.h"

namespace ringside {

/// How much of the interval has passed at `t`, from 0 to 1.
double elapsedFraction(Time from, Time to, Time t);

struct MessageCount {
    int started = 0, delivered = 0, total = 0;
};
/// With `step`, leaves out the messages of other steps that the slice also holds.
MessageCount countMessages(const RoundSlice&, MessageKind, Time, std::optional<Step> step = {});

NodeTraffic trafficOf(const NodeFrame&, const RoundSlice&, const SliceIndex&, Time);

/// Sets parts[sender] to the fraction of that worker's messages of this kind that has arrived.
void partsBySender(NodeFrame&, const RoundSlice&, const SliceIndex&, MessageKind, Time);
/// With compression, one part per worker: how much of its gradient has arrived.
void gatheredParts(NodeFrame&, const RoundSlice&, const SliceIndex&, Time);

/// One stack for a card whose parts are whole gradients: those that have arrived completely.
std::vector<int> stackOfWholeGradients(const NodeFrame&);
/// Whether the worker's gradient of this step is ready.
bool hasGradient(Rank, const SliceIndex&, Time);
/// A worker's steps beside those of the slowest and the fastest worker in the slice.
StepTrack stepsAhead(const NodeFrame&, const RoundSlice&, Time);
/// A worker's local steps since the last average.
StepTrack stepsInPeriod(const NodeFrame&, const RoundSlice&, const SliceIndex&, Time);
/// The same at the beginning of a step. A period lasts from one recorded average to the next.
StepTrack periodOfStep(Step, const RoundSlice&, const SliceIndex&);

/// "W1, W2", or "5 workers".
QString nodeNames(const std::set<Rank>&, int workers);
/// "to W1, W2".
QString receiversText(const std::vector<std::size_t>& messages, const RoundSlice&, int workers);

} // namespace ringside
