// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/validation/zero_validation.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/schema/fault_list.h"

namespace ringside {

std::vector<Fault> zeroContradictions(const Scenario& scenario) {
    const ArchitectureSettings& settings = scenario.architecture;
    FaultList faults;
    if (shardsState(settings.kind) && settings.zeroStage == 0)
        faults.add("architecture.zero_stage",
            phrase("must be from 1 to 3")
                + cliOnly(" for sharded, got 0; use ring to shard nothing"));
    else if (shardsState(settings.kind) && settings.zeroStage < 3
        && settings.overlap != Overlap::None && !scenario.model.transformer)
        faults.add("architecture.overlap",
            Phrase("is not supported with ZeRO stage " + std::to_string(settings.zeroStage)
                + "; set it to \"none\", or set architecture.zero_stage to 3")
                .inGui(phrase("needs ZeRO stage 3")));
    return faults.take();
}

} // namespace ringside
