// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <string>

namespace CLI {
class App;
}

namespace ringside {

/// --workload, --gpu, --network, --interconnect and --gpus-per-node.
class PresetArguments {
public:
    void addTo(CLI::App& command);
    /// All but --workload.
    void addClusterOptions(CLI::App& command, const std::string& gpuEffect);
    /// 0 if the option is not given.
    int gpusPerNode() const { return m_gpusPerNode; }
    void setGpusPerNode(int count) { m_gpusPerNode = count; }
    bool empty() const;
    bool hasWorkload() const { return !m_workload.empty(); }
    /// Does not validate the result, because --set may still change it.
    Scenario appliedTo(Scenario scenario) const;
    /// Says which link presets act on no link of the final scenario, with up to `mostWorkers`.
    void warnIfUnused(const Scenario&, int mostWorkers = 0) const;

private:
    std::string m_workload, m_gpu, m_network, m_interconnect;
    int m_gpusPerNode = 0;
};

} // namespace ringside
