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

/// The best one by the ranking: "Twice the servers: 1.34 s an epoch instead of 2.15 s."
QString bestSentence(const Advice&);

} // namespace ringside
