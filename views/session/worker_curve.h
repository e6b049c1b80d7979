// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/adaptation/scenario_request.h"

#include <map>
#include <memory>
#include <optional>
#include <string>

namespace ringside {

/// One choice of settings at every number of workers. Copies share what has been computed.
class WorkerCurve {
public:
    /// Each count stands for what choosing it in the setup bar gives.
    explicit WorkerCurve(const ScenarioRequest&);
    /// The scenario under another architecture; see scalingVariant().
    WorkerCurve(const Scenario& base, ArchitectureKind, AdaptationScope);

    const std::optional<ScenarioRequest>& request() const { return m_data->request; }
    const Scenario& base() const { return m_data->base; }
    ArchitectureKind kind() const { return m_data->kind; }

    /// None if the architecture has no such size. A chosen straggler needs a second worker.
    const std::optional<Scenario>& at(int workers) const { return point(workers).scenario; }
    /// Whether the setup bar adjusts more for this count than scalingVariant() does, such as the
    /// quorum or the model.
    bool isAdjustedAt(int workers) const { return point(workers).isAdjusted; }
    /// Whether a run with this setupKey() is a point of the curve.
    bool contains(ArchitectureKind, int workers, const std::string& key) const;
    bool contains(const Scenario&) const;

private:
    struct Point {
        std::optional<Scenario> scenario;
        bool isAdjusted = false;
        std::string key;
    };
    struct Data {
        std::optional<ScenarioRequest> request;
        Scenario base;
        ArchitectureKind kind = ArchitectureKind::Ring;
        AdaptationScope scope = AdaptationScope::Comparison;
        std::map<int, Point> points;
    };
    const Point& point(int workers) const;

    std::shared_ptr<Data> m_data;
};

} // namespace ringside
