// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/zero_validation.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/fault_list.h"

namespace ringside {

std::vector<Fault> zeroContradictions(const Scenario& scenario) {
    const ArchitectureSettings& settings = scenario.architecture;
    FaultList faults;
    if (shardsState(settings.kind) && settings.zeroStage < 3 && settings.overlap != Overlap::None)
        faults.add("architecture.overlap",
            "is not supported with ZeRO stage " + std::to_string(settings.zeroStage)
                + "; set it to \"none\", or set architecture.zero_stage to 3");
    return faults.take();
}

} // namespace ringside
