// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <nlohmann/json_fwd.hpp>

namespace ringside {

/// The price of the request's "scenario" against its "baseline". The page does the training, and
/// passes the evaluationsJson() that it has as "known", by link.
///
/// The answer has the "text", its "explanation", the links that are still "missing" for the next
/// seed, whether their training "isLong", and after one seed a "chart" in the form of
/// PlaygroundCurve.
nlohmann::json priceJson(const nlohmann::json& request);

/// Trains, and gives [microseconds, test loss, test accuracy] for each evaluation.
nlohmann::json evaluationsJson(const Scenario&);

} // namespace ringside
