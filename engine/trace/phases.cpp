// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/trace/phases.h"

#include "engine/scenario/schema/scenario_json.h"

#include <algorithm>

namespace ringside {

namespace {

void startDisruption(std::vector<Disruption>& disruptions, const Disruption& disruption) {
    if (std::ranges::count(disruptions, disruption) == 0)
        disruptions.push_back(disruption);
}

Disruption cutLinkOf(const ChangeEvent& change) {
    const auto [low, high] = std::minmax(change.node, change.peer);
    return {Disruption::Kind::LinkCut, low, high};
}

bool canCause(const PlannedFault& fault, const ChangeEvent& change) {
    switch (fault.action) {
    case FaultAction::Kill:
    case FaultAction::Restart:
        return change.action == ChangeAction::Kill || change.action == ChangeAction::Depart
            || (change.action == ChangeAction::Restart && fault.action == FaultAction::Restart);
    case FaultAction::Freeze:
        return change.action == ChangeAction::Freeze;
    case FaultAction::Resume:
        return change.action == ChangeAction::Resume;
    case FaultAction::Slow:
        return change.action == ChangeAction::Slow
            && (change.factor == fault.factor || change.factor == 0);
    case FaultAction::Cut:
        return change.action == ChangeAction::Cut;
    case FaultAction::Heal:
        return change.action == ChangeAction::Heal;
    case FaultAction::Drop:
        return change.action == ChangeAction::Drop;
    case FaultAction::Nan:
        break;
    }
    return change.action == ChangeAction::Nan;
}

bool isPlanned(const Scenario& scenario, const ChangeEvent& change) {
    if (change.action == ChangeAction::Set)
        return std::ranges::any_of(scenario.changes, [&](const PlannedChange& planned) {
            return Time::fromSeconds(planned.clusterS) == change.at
                && (planned.path == change.field || change.field.empty());
        });
    return std::ranges::any_of(scenario.faults, [&](const PlannedFault& fault) {
        const Rank node = rankOf(fault.node, scenario.cluster.workers);
        return (node == change.node || node == change.peer) && canCause(fault, change);
    });
}

} // namespace

PhaseList::PhaseList(const Scenario& scenario, std::span<const ChangeEvent> changes)
    : m_settings(scenario) {
    clearPlans(m_settings);
    m_phases.push_back({{}, m_settings, {}});
    for (const ChangeEvent& change : changes)
        add(change);
}

bool PhaseList::add(const ChangeEvent& change) {
    Phase next{std::max(change.at, last().begin), {}, last().disruptions};
    apply(change, next.disruptions);
    next.scenario = m_settings;
    for (const auto& [worker, factor] : m_slowFactors)
        if (factor != 1)
            next.scenario.cluster.stragglers.push_back({.worker = worker, .factor = factor});
    if (next.scenario == last().scenario && next.disruptions == last().disruptions)
        return false;
    if (next.begin == last().begin)
        m_phases.pop_back();
    m_phases.push_back(std::move(next));
    return true;
}

void PhaseList::apply(const ChangeEvent& change, std::vector<Disruption>& disruptions) {
    const Disruption frozen{Disruption::Kind::Frozen, change.node};
    const Disruption dead{Disruption::Kind::Dead, change.node};
    const Disruption unknown{Disruption::Kind::UnknownChange, change.node};
    switch (change.action) {
    case ChangeAction::Kill:
    case ChangeAction::Depart:
        std::erase(disruptions, frozen);
        return startDisruption(disruptions, dead);
    case ChangeAction::Restart:
        std::erase(disruptions, dead);
        return;
    case ChangeAction::Freeze:
        return startDisruption(disruptions, frozen);
    case ChangeAction::Resume:
        std::erase(disruptions, frozen);
        return;
    case ChangeAction::Cut:
        return startDisruption(disruptions, cutLinkOf(change));
    case ChangeAction::Heal:
        std::erase(disruptions, cutLinkOf(change));
        return;
    case ChangeAction::Drop:
        return startDisruption(
            disruptions, {Disruption::Kind::MessageLost, change.node, change.peer});
    case ChangeAction::Slow:
        if (change.factor == 0)
            return startDisruption(disruptions, unknown);
        m_slowFactors[change.node] = change.factor;
        return;
    case ChangeAction::Set:
        if (change.field.empty())
            return startDisruption(disruptions, unknown);
        try {
            m_settings = withSetting(m_settings, change.field + '=' + change.value);
        } catch (const ScenarioError&) {
            return; // the run refused such a value too
        }
        return;
    case ChangeAction::Nan:
    case ChangeAction::Pause:
    case ChangeAction::Continue:
        return;
    }
}

Time PhaseList::endOf(std::size_t index) const {
    return index + 1 < size() ? m_phases[index + 1].begin : Time::max();
}

std::size_t PhaseList::indexAt(Time moment) const {
    if (moment >= last().begin)
        return size() - 1;
    const auto next = std::ranges::upper_bound(m_phases, moment, {}, &Phase::begin);
    return static_cast<std::size_t>(std::max<std::ptrdiff_t>(next - m_phases.begin() - 1, 0));
}

bool changedByHand(const Scenario& scenario, std::span<const ChangeEvent> changes) {
    return std::ranges::any_of(changes, [&](const ChangeEvent& change) {
        return change.action != ChangeAction::Pause && change.action != ChangeAction::Continue
            && !isPlanned(scenario, change);
    });
}

} // namespace ringside
