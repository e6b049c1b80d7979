// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/adaptation/scenario_request.h"
#include "engine/setup/choices.h"

#include <limits>

namespace ringside {

/// The models that the setup bar, What if and the playground offer: MLPs that fit the data, and
/// then real workloads.
class ModelList {
public:
    explicit ModelList(const ScenarioRequest&);

    const std::vector<Choice>& choices() const { return m_choices; }
    std::size_t mlpCount() const { return m_mlpCount; }
    /// The request's own model is always listed.
    int current() const { return static_cast<int>(m_current); }
    /// A workload brings its cluster. After another workload, it keeps the workers and the
    /// network that the user has set. An MLP after a workload brings the last MLP's setup.
    ScenarioRequest choose(int index, int maxWorkers = std::numeric_limits<int>::max()) const;

private:
    void addMlps();
    void addWorkloads();

    ScenarioRequest m_request, m_mlp;
    std::vector<Choice> m_choices;
    std::size_t m_mlpCount = 0, m_current = 0;
};

} // namespace ringside
