// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/trace/setting_changes.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

namespace ringside {

namespace {

bool isSameTarget(const PlannedFault& a, const PlannedFault& b) {
    return (a.node == b.node && a.peer == b.peer) || (a.node == b.peer && a.peer == b.node);
}

/// The fault that repeats a row.
PlannedFault faultOfRow(const ChangeEvent& event, FaultAction action, int workers) {
    PlannedFault fault;
    fault.clusterS = event.at.seconds();
    fault.action = action;
    fault.node = nodeName(event.node, workers);
    if (event.peer != noRank)
        fault.peer = nodeName(event.peer, workers);
    return fault;
}

/// Plans the freezes and cuts that were resolved, unless they are planned already. Other injected
/// faults may have ended the run, and are not repeated.
void repeatStalls(Scenario& scenario, std::span<const ChangeEvent> events) {
    const std::vector<PlannedFault> planned = scenario.faults;
    const auto plan = [&](const ChangeEvent& event, FaultAction action) {
        const PlannedFault fault = faultOfRow(event, action, scenario.cluster.workers);
        if (std::ranges::none_of(planned, [&](const PlannedFault& other) {
                return other.action == action && isSameTarget(other, fault)
                    && (other.step ? event.step >= 0
                                   : Time::fromSeconds(other.clusterS.value_or(0)) == event.at);
            }))
            scenario.faults.push_back(fault);
    };
    std::vector<ChangeEvent> open;
    for (const ChangeEvent& event : events) {
        const bool resumes = event.action == ChangeAction::Resume;
        if (event.action == ChangeAction::Freeze || event.action == ChangeAction::Cut)
            open.push_back(event);
        const auto sameTarget = [&](const ChangeEvent& start) {
            return std::minmax(start.node, start.peer) == std::minmax(event.node, event.peer);
        };
        if (event.action == ChangeAction::Kill)
            std::erase_if(open, sameTarget);
        const auto start = std::ranges::find_if(open, sameTarget);
        if ((!resumes && event.action != ChangeAction::Heal) || start == open.end())
            continue;
        plan(*start, resumes ? FaultAction::Freeze : FaultAction::Cut);
        plan(event, resumes ? FaultAction::Resume : FaultAction::Heal);
        std::erase_if(open, sameTarget);
    }
}

} // namespace

ChangeEvent changeEvent(const PlannedChange& change) {
    return {.at = Time::fromSeconds(change.clusterS),
        .action = ChangeAction::Set,
        .field = change.path,
        .value = change.value};
}

std::optional<PlannedChange> plannedChange(const ChangeEvent& event) {
    if (event.action != ChangeAction::Set || event.field.empty())
        return std::nullopt;
    return PlannedChange{event.at.seconds(), event.field, event.value};
}

void repeatChanges(Scenario& scenario, std::span<const ChangeEvent> events) {
    std::vector<PlannedChange> changes;
    for (const ChangeEvent& event : events)
        if (auto change = plannedChange(event))
            changes.push_back(std::move(*change));
    // Planned ones that came are among the rows; the run may have ended before the others.
    const auto came = [&](const PlannedChange& planned) {
        return std::ranges::any_of(changes, [&](const PlannedChange& change) {
            return change.path == planned.path
                && Time::fromSeconds(change.clusterS) == Time::fromSeconds(planned.clusterS);
        });
    };
    std::ranges::remove_copy_if(scenario.changes, std::back_inserter(changes), came);
    scenario.changes = std::move(changes);
    if (scenario.cluster.emulate) // signals are not recorded at their planned times
        repeatStalls(scenario, events);
}

} // namespace ringside
