// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/code/script_trace.h"

#include <nlohmann/json.hpp>

namespace ringside {

/// The value of python.trace in a scenario. A call lists only the fields that it uses.
nlohmann::ordered_json scriptTraceToJson(const ScriptTrace&);
nlohmann::ordered_json scriptCallToJson(const ScriptCall&);
/// Both throw Error, which names what is wrong. The indices and ranks of a trace are in range.
ScriptTrace scriptTraceFromJson(const nlohmann::json&);
ScriptCall scriptCallFromJson(const nlohmann::json&, int workers);

} // namespace ringside
