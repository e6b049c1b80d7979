// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/strategies/user_code.h"

#include "engine/scenario/code/python_code.h"
#include "engine/scenario/code/script_trace.h"

namespace ringside {

void requireConsent(const Scenario& scenario, const UserCode* allowed) {
    if (scenario.python && executesCode(scenario)
        && (!allowed || allowed->code() != *scenario.python))
        throw untrustedCode(*scenario.python);
}

} // namespace ringside
