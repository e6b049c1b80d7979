// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/validation/validate.h"

#include "engine/scenario/schema/field_values.h"

namespace ringside {

std::vector<Fault> outOfRange(const Scenario& scenario) {
    FaultList faults;
    checkFields(faults, "", scenario);
    return faults.take();
}

std::vector<Fault> validate(const Scenario& scenario) {
    std::vector<Fault> faults = outOfRange(scenario);
    if (faults.empty())
        faults = contradictions(scenario);
    return faults.empty() ? changeContradictions(scenario) : faults;
}

} // namespace ringside
