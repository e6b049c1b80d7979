// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/presets/presets.h"

#include <algorithm>
#include <array>

namespace ringside {

std::span<const NetworkPreset> networkPresets() {
    static constexpr std::array presets{
        NetworkPreset{"home-wifi", "home Wi-Fi", 50e6, 2e-3, 4e-3, 0.001},
        NetworkPreset{"100-mbit", "100 Mbit/s Ethernet", 100e6, 1e-4, 0, 0},
        NetworkPreset{"gigabit", "gigabit Ethernet", 1e9, 1e-4, 0, 0},
        NetworkPreset{"10-gigabit", "10 gigabit Ethernet", 10e9, 5e-5, 0, 0},
        NetworkPreset{"data-centre", "data centre, 25 Gbit/s", 25e9, 1e-5, 0, 0},
    };
    return presets;
}

Scenario withPreset(const Scenario& scenario, const NetworkPreset& preset) {
    Scenario result = scenario;
    ClusterSettings& cluster = result.cluster;
    cluster.emulate = true;
    cluster.nodes.clear();
    cluster.machines.clear();
    const bool multiGpu = cluster.gpusPerNode.has_value();
    (multiGpu ? cluster.betweenRacks.bandwidthBitsPerS : cluster.bandwidthBitsPerS)
        = preset.bandwidthBitsPerS;
    (multiGpu ? cluster.betweenRacks.latencyS : cluster.latencyS) = preset.latencyS;
    cluster.jitterS = preset.jitterS;
    cluster.loss = preset.loss;
    return result;
}

const NetworkPreset* presetOf(const Scenario& scenario) {
    const auto presets = networkPresets();
    const auto found = std::ranges::find_if(presets,
        [&](const NetworkPreset& preset) { return withPreset(scenario, preset) == scenario; });
    return found == presets.end() ? nullptr : &*found;
}

ArchitectureSettings withPreset(ArchitectureSettings settings, EagerPreset preset) {
    settings.contribute = Contribute::Buffer;
    settings.divisor = Divisor::Workers;
    settings.lateGradient = LateGradient::Accumulate;
    settings.missedResults = MissedResults::Newest;
    settings.lateWorker = LateWorker::Rejoin;
    settings.fullRoundEvery = 0;
    settings.modelSyncEveryEpochs = 10;
    settings.modelSync = ModelSync::Copy;
    switch (preset) {
    case EagerPreset::Idealised:
        settings.missedResults = MissedResults::Queue;
        settings.modelSyncEveryEpochs = 0;
        break;
    case EagerPreset::AsInPaper:
        break;
    case EagerPreset::BackupWorkers:
        settings.kind = ArchitectureKind::EagerQuorum;
        settings.lateGradient = LateGradient::Drop;
        settings.missedResults = MissedResults::Queue;
        settings.divisor = Divisor::Contributors;
        settings.modelSyncEveryEpochs = 0;
        break;
    case EagerPreset::AsReleased:
        settings.lateGradient = LateGradient::Drop;
        settings.lateWorker = LateWorker::CatchUp;
        settings.fullRoundEvery = 33;
        break;
    }
    return settings;
}

std::optional<EagerPreset> presetOf(const ArchitectureSettings& settings) {
    for (const EagerPresetInfo& info : eagerPresets)
        if (withPreset(settings, info.preset) == settings)
            return info.preset;
    return std::nullopt;
}

} // namespace ringside
