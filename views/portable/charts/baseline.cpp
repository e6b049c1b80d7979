// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/charts/baseline.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/code/python_code.h"
#include "engine/scenario/workload.h"
#include "views/portable/charts/result_headline.h"
#include "views/portable/scenario/result_names.h"

#include <QCoreApplication>

namespace ringside {

namespace {

/// With the compression and overlap of `current`; none if that architecture cannot have them. In a
/// timing study, the overlap counts as part of the architecture.
std::optional<ScenarioRequest> withArchitectureUndone(
    ArchitectureKind kind, const ScenarioRequest& chosen, const Scenario& current) {
    const auto withSameOptions = [&current](Scenario other) {
        other.architecture.compression = current.architecture.compression;
        if (supports(current, Capability::Training))
            other.architecture.overlap = current.architecture.overlap;
        return other;
    };
    ScenarioRequest undone = chosen.under(kind);
    Adaptation other = undone.adapted();
    if (const Scenario wanted = withSameOptions(other.scenario); wanted != other.scenario) {
        undone = undone.withEdit(other.scenario, wanted);
        other = undone.adapted();
    }
    return isFairRival(current, other) && withSameOptions(other.scenario) == other.scenario
        ? std::optional(undone)
        : std::nullopt;
}

/// An entry of the training list can change both the optimizer and the split of the data. The
/// baseline then differs only in the split.
ScenarioRequest withSettingUndone(
    const ScenarioRequest& before, const ScenarioRequest& chosen, const Scenario& current) {
    Scenario other = current;
    other.data.deal = before.scenario().data.deal;
    return other.data == current.data || before.scenario().training == chosen.scenario().training
        ? before
        : chosen.withEdit(current, other);
}

} // namespace

std::optional<ScenarioRequest> withChoiceUndone(
    const ScenarioRequest& before, const ScenarioRequest& chosen, const Scenario& current) {
    if (before.origin() != chosen.origin())
        return std::nullopt; // another workload, with its own cluster
    if (before.architecture() != chosen.architecture())
        return withArchitectureUndone(before.architecture(), chosen, current);
    const int workers = before.scenario().cluster.workers;
    if (workers == chosen.scenario().cluster.workers)
        return withSettingUndone(before, chosen, current);
    const ScenarioRequest undone = chosen.settled().withWorkers(workers);
    const Scenario other = undone.adapted().scenario;
    const bool keepsCluster = haveSameRacks(other, current)
        && other.cluster.stragglers.size() == current.cluster.stragglers.size();
    return keepsCluster ? std::optional(undone) : std::nullopt;
}

ComparedSetup afterChoice(const ComparedSetup& before, const ScenarioRequest& chosen) {
    const Adaptation current = chosen.adapted();
    if (haveSameSettings(current.scenario, before.request.adapted().scenario))
        return {chosen, before.baseline};
    const std::optional<ScenarioRequest> undone = current.errors.empty()
        ? withChoiceUndone(before.request, chosen, current.scenario)
        : std::nullopt;
    return undone ? comparedWith(chosen, *undone) : ComparedSetup{chosen};
}

ComparedSetup comparedWith(const ScenarioRequest& chosen, const ScenarioRequest& baseline) {
    Adaptation current = chosen.adapted(), other = baseline.adapted();
    clearPlans(current.scenario);
    clearPlans(other.scenario);
    if (!current.errors.empty() || !other.errors.empty()
        || !canCompareTimes(current.scenario, other.scenario))
        return {chosen};
    return {
        chosen, Baseline{baseline, other.scenario, baselineName(other.scenario, current.scenario)}};
}

QString baselineName(const Scenario& baseline, const Scenario& current) {
    const bool isSetting = baseline.architecture.kind == current.architecture.kind;
    const ResultNames names = nameResults(
        std::vector{baseline, current}, {.style = NameStyle::Brief, .namesAbsences = isSetting});
    if (!isSetting || names.differences[0].isEmpty())
        return names.names.first();
    return QCoreApplication::translate("Tried", "with %1")
        .arg(names.differences[0].join(QStringLiteral(", ")));
}

ScenarioRequest setupOfCurves(const ScenarioRequest& request) {
    Scenario plain = withoutPython(request.scenario());
    clearPlans(plain);
    return request.withValues(plain, {}).settled();
}

bool continuesAlongWorkers(const Scenario& point, const Scenario& setup) {
    return haveSameLayout(point, setup)
        && point.cluster.stragglers.size() == setup.cluster.stragglers.size()
        && (triggerOf(setup.architecture.kind) != Trigger::Quorum
            || point.architecture.quorum == setup.architecture.quorum);
}

} // namespace ringside
