// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/advice/advice.h"

#include <QString>

namespace ringside {

/// Whether an epoch of `then` seconds instead of `now` is another one at all: half a percent.
bool differs(double now, double then);

/// "Twice the servers", "Batch of 50, not 25", "Worker 3 as the others".
QString remedyName(const Advised&, const Setup& now);
/// What that means here: "2, each with half of the weights", "learns a little differently".
QString remedyDetail(const Advised&);
/// "37 % less", "no difference".
QString differenceText(double now, double then);
/// Why a change that learns otherwise stands where it does: "18 epochs, not 9, each 48 % shorter";
/// empty where nothing is known of that, or learning is the same.
QString goalText(const Advised&, const Advice&);

/// The best one by the ranking: "Twice the servers: 1.34 s an epoch instead of 2.15 s."
QString bestSentence(const Advice&);
/// A question that many ask, and its answer from two rows: servers or links where there are
/// servers, else processors or links.
struct Verdict {
    QString question, answer;
};
Verdict verdictOf(const Advice&);
/// Empty unless workers × batch size exceeds the data set.
Verdict globalBatchError(const Scenario&);

/// What a slow node costs alone and in the set-up, and what to mend first.
Verdict slowNodesVerdict(const SlowNodes&, const Scenario&);
/// "worker 3", "the slow workers".
QString slowNodesName(const SlowNodes&, const Scenario&);

} // namespace ringside
