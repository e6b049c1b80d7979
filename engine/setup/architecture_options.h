// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/setup/choices.h"

#include <string>
#include <vector>

namespace ringside {

/// The values of one setting that a list offers. They include the scenario's own.
struct ArchitectureOption {
    std::string path;
    std::vector<Choice> choices;
};

/// The settings that matter most for the scenario's architecture: at most two.
std::vector<ArchitectureOption> mainOptions(const Scenario& scenario);

/// False if the workload cannot have this architecture, whatever its other settings are.
bool suitsWorkload(ArchitectureKind, const Scenario&);
/// Those that fill whole nodes and whole replicas, and the request's own. For a timing study,
/// only valid ones.
std::vector<int> offeredWorkers(const ScenarioRequest&);

/// The three that a chart starts with: those of arXiv 1909.02061, or those for GPU nodes.
std::vector<ArchitectureKind> standardArchitectures(const Scenario& scenario);
/// The scenario's architecture, the ring as its baseline, and its closest relatives.
std::vector<ArchitectureKind> relevantArchitectures(const Scenario& scenario);

std::vector<Choice> scheduleChoices();
/// The micro-batch counts up to 32 that are valid for the scenario, and its own.
std::vector<Choice> microbatchChoices(const Scenario& scenario);

} // namespace ringside
