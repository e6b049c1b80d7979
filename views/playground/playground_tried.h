// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <nlohmann/json.hpp>

namespace ringside {

/// The headline and the list *Tried*. The request has "rows", each with a "scenario" and, once it
/// is known, the "time" of playgroundRun(). It is provisional unless the row "isFinal".
/// The headline compares the row "shown", which is a setupOfRequest(), and the row "baseline". That
/// may be missing, and is called A if the two are "compared" side by side.
///
/// The answer has the "headline" in three parts, of which the second is the baseline's name, its
/// "tag" and "note" as in SetupAnswer, the "caption" that holds for all rows, and for each of the
/// "rows" its "name", its "time" as text and the lengths of its "bar", as fractions of the longest.
nlohmann::json triedJson(const nlohmann::json& request);

} // namespace ringside
