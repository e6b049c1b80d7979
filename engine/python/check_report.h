// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/python/checker.h"

#include <nlohmann/json_fwd.hpp>

namespace ringside::python {

/// "With 2 workers and 4 elements: deadlock: ..."; empty if the check passed.
std::string failureText(const CheckResult&);
nlohmann::ordered_json checkToJson(const CheckResult&);

} // namespace ringside::python
