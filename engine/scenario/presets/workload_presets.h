// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <cstdint>
#include <span>
#include <string_view>

namespace ringside {

/// A real model, described by published sizes and times. Ringside never trains it.
struct WorkloadPreset {
    std::string_view id, name;
    std::int64_t parameters = 0;
    int batch = 0; ///< per GPU
    double secondsPerSample = 0; ///< on one GPU
    std::int64_t samples = 0; ///< in the training set
    int parts = 0; ///< equal buckets, and as many FSDP units
    std::string_view source; ///< of each figure, in English
    std::string_view gpu; ///< on which the time was measured
    double gpuGib = 0;
    std::string_view transformer; ///< id of the preset with the same model; empty if there is none
};

/// Those that also exist as a transformer come last.
std::span<const WorkloadPreset> workloadPresets();
/// Throws ScenarioError if there is none.
const WorkloadPreset& workloadNamed(std::string_view id);

/// A timing study of the workload, with the scenario's cluster and architecture.
Scenario withWorkload(Scenario scenario, const WorkloadPreset& workload);
/// The workload whose gradient size and compute time the scenario has, or null.
const WorkloadPreset* workloadPresetOf(const Scenario& scenario);
/// The built-in scenario of the same name: the workload on 64 GPUs.
Scenario workloadScenario(const WorkloadPreset& workload);

/// `count` units with equal shares of the weights and the compute time.
Units equalUnits(int count);

} // namespace ringside
