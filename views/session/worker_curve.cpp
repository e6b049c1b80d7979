// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/session/worker_curve.h"

#include "engine/library/measurement.h"
#include "engine/prediction/epoch_estimate.h"
#include "engine/scenario/architectures.h"
#include "views/portable/scenario/setup_summary.h"

#include <utility>

namespace ringside {

WorkerCurve::WorkerCurve(const ScenarioRequest& request)
    : m_data(
        std::make_shared<Data>(Data{request, request.adapted().scenario, request.architecture()})) {
}

WorkerCurve::WorkerCurve(const Scenario& base, ArchitectureKind kind, AdaptationScope scope)
    : m_data(std::make_shared<Data>(Data{std::nullopt, base, kind, scope})) { }

const WorkerCurve::Point& WorkerCurve::point(int workers) const {
    const auto [entry, isNew] = m_data->points.try_emplace(workers);
    Point& found = entry->second;
    const bool isOwnCount = workers == base().cluster.workers;
    if (!isNew || (request() && workers == 1 && !isOwnCount && !base().cluster.stragglers.empty()))
        return found;
    found.scenario = scalingVariant(base(), kind(), workers, m_data->scope);
    if (const std::optional<ScenarioRequest>& asked = request()) {
        Scenario edited = base();
        edited.cluster.workers = workers;
        Adaptation chosen = asked->withEdit(base(), edited).adapted();
        found.isAdjusted = chosen.errors.empty() && (isOwnCount || !defeatingNote(chosen))
            && chosen.scenario != found.scenario;
        if (found.isAdjusted)
            found.scenario = std::move(chosen.scenario);
    }
    if (request() && triggerOf(kind()) == Trigger::Quorum && found.scenario
        && found.scenario->architecture.quorum != base().architecture.quorum)
        return found = {}; // the curve is named after its quorum
    found.key = setupKey(found.scenario.value_or(base()));
    return found;
}

bool WorkerCurve::contains(ArchitectureKind other, int workers, const std::string& key) const {
    return other == kind() && point(workers).key == key;
}

bool WorkerCurve::contains(const Scenario& scenario) const {
    return scenario.architecture.kind == kind()
        && contains(kind(), scenario.cluster.workers, setupKey(scenario));
}

} // namespace ringside
