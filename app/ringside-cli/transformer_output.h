// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/theory/transformer_step.h"

#include <nlohmann/json_fwd.hpp>

namespace ringside {

// What layouts and predict both say about a transformer.

/// "8 x 1 x 8"
std::string layoutName(const ParallelGrid&);
/// "8 x 1 x 8, ZeRO-2, with recomputation"
std::string transformerLayoutText(const Scenario&);
/// Two lines about the model and the cluster. `details` ends the first.
std::string transformerHeading(const Scenario&, const std::string& details = {});
/// One line about the uncertainty of the times.
std::string transformerCaveat(const Scenario&);
/// Lines about the precision, and about what is not modelled.
std::string transformerAssumptions(const Scenario&);
/// One line about the limit of the verdict "fits"; see scarceBytesPerParameter().
std::string scarceMemoryText(const Scenario&, double spareBytesPerParameter);
/// "bf16, 8 bytes per parameter (2 weights, 2 gradients, 4 Adam)"
std::string precisionSummary(const Scenario&);
/// "Network: ...", without a line break.
std::string clusterLinksText(const ClusterSettings&);

/// "44-68 GiB"
std::string memoryRangeText(const MemoryRange&);
std::string verdictText(MemoryVerdict);

nlohmann::ordered_json estimateJson(
    const MemoryRange&, MemoryVerdict, const theory::StepParts&, std::optional<double> mfu);
/// The same for the scenario's own layout, with the memory of each stage.
nlohmann::ordered_json transformerJson(const Scenario&, double stepSeconds);
MemoryVerdict verdictOf(const Scenario&);

} // namespace ringside
