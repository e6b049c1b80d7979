// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/strategies/user_code.h"

#include "engine/scenario/python_code.h"

namespace ringside {

void requireConsent(const Scenario& scenario, const UserCode* allowed) {
    if (scenario.python && (!allowed || allowed->code() != *scenario.python))
        throw untrustedCode(*scenario.python);
}

} // namespace ringside
