// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/results/fault_schedule.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/schema/words.h"
#include "engine/strategies/planned_stops.h"

#include <algorithm>

namespace ringside {

namespace {

Remark remarkOn(const PlannedFault& fault, Topic topic, int workers) {
    return {.topic = topic,
        .node = rankOf(fault.node, workers),
        .peer = rankOf(fault.peer, workers),
        .step = fault.step.value_or(-1),
        .amount = fault.clusterS.value_or(0),
        .text = std::string(textOf(fault.action))};
}

/// Whether this change is that fault, as it took effect. A link has no direction, but for a message
/// that is lost on it.
bool tells(const ChangeEvent& change, const PlannedFault& fault, int workers) {
    const auto is = [&](Rank rank, const std::string& name) {
        return (rank == noRank ? std::string() : nodeName(rank, workers)) == name;
    };
    if (changeActionIds[static_cast<std::size_t>(change.action)] != textOf(fault.action))
        return false;
    if (is(change.node, fault.node) && (fault.peer.empty() || is(change.peer, fault.peer)))
        return true;
    return fault.action != FaultAction::Drop && !fault.peer.empty() && is(change.node, fault.peer)
        && is(change.peer, fault.node);
}

} // namespace

FaultSchedule::FaultSchedule(const std::vector<PlannedFault>& faults) {
    for (const PlannedFault& fault : faults)
        add(fault);
}

void FaultSchedule::add(const PlannedFault& fault) {
    if (comesByItself(fault.action))
        m_pending.push_back(fault);
}

std::vector<PlannedFault> FaultSchedule::due(Step firstWorkerBegins, double clusterS) {
    const auto isDue = [&](const PlannedFault& fault) {
        return fault.step ? firstWorkerBegins >= *fault.step
                          : clusterS >= fault.clusterS.value_or(0);
    };
    std::vector<PlannedFault> found;
    std::ranges::copy_if(m_pending, std::back_inserter(found), isDue);
    std::erase_if(m_pending, isDue);
    return found;
}

bool FaultSchedule::willEnd(FaultAction action, const std::string& node) const {
    return std::ranges::any_of(m_pending, [&](const PlannedFault& fault) {
        return fault.action == action && (fault.node == node || fault.peer == node);
    });
}

std::vector<Remark> faultsBeyond(std::span<const PlannedFault> faults,
    const ArchitectureSettings& architecture, int workers, Step steps) {
    const bool shared = updatesOnArrival(architecture.kind) && architecture.quota == Quota::Shared;
    std::vector<Remark> remarks;
    for (const PlannedFault& fault : faults)
        if (fault.step && *fault.step >= (shared ? steps * workers : steps)) {
            remarks.push_back(remarkOn(fault, Topic::WillNotCome, workers));
            remarks.back().amount = static_cast<double>(steps);
        }
    return remarks;
}

std::vector<Remark> missedFaults(std::span<const PlannedFault> faults,
    std::span<const ChangeEvent> changes, int workers, Step stepsDone, Time end) {
    std::vector<bool> used(changes.size());
    std::vector<Remark> remarks;
    for (const PlannedFault& fault : faults) {
        std::size_t place = 0;
        while (place < changes.size() && (used[place] || !tells(changes[place], fault, workers)))
            ++place;
        if (place < changes.size()) {
            used[place] = true;
            continue;
        }
        const bool beyond
            = fault.step ? *fault.step >= stepsDone : fault.clusterS.value_or(0) > end.seconds();
        remarks.push_back(remarkOn(fault, beyond ? Topic::TooLate : Topic::NeverCame, workers));
    }
    return remarks;
}

std::vector<Remark> missedPlans(
    const Scenario& scenario, std::span<const ChangeEvent> changes, Step stepsDone, Time end) {
    std::vector<Remark> remarks
        = missedFaults(scenario.faults, changes, scenario.cluster.workers, stepsDone, end);
    for (const PlannedChange& change : scenario.changes)
        if (Time::fromSeconds(change.clusterS) > end)
            remarks.push_back(
                {.topic = Topic::TooLate, .amount = change.clusterS, .text = change.path});
    return remarks;
}

} // namespace ringside
