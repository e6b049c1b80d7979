// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/coupled_control.h"

#include "engine/scenario/schema/field_lookup.h"
#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/schema/settings.h"
#include "engine/scenario/schema/typed_values.h"
#include "engine/strategies/live_change.h"
#include "engine/strategies/planned_stops.h"
#include "engine/trace/change_text.h"
#include "engine/trace/setting_changes.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

namespace ringside {

namespace {

constexpr std::int64_t rowsArriveWithin = 100'000'000; // ns

} // namespace

ControlAnswer CoupledControl::pause() {
    if (m_run.time.paused())
        return {false, "the run is paused already"};
    m_run.time.pause(monotonicNanoseconds());
    record(m_leash.pause(), ChangeAction::Pause);
    return {true, "The run is paused."};
}

ControlAnswer CoupledControl::resume() {
    if (!m_run.time.paused())
        return {false, "the run is not paused"};
    record(m_leash.hold(), ChangeAction::Continue);
    m_run.time.resume(monotonicNanoseconds());
    m_leash.resume();
    return {true, "The run has resumed."};
}

ControlAnswer CoupledControl::setPace(double pace) {
    m_leash.setPace(pace);
    return {true, std::isfinite(pace) ? "The pace has changed." : "The run is at full speed."};
}

ControlAnswer CoupledControl::set(const std::string& field, const std::string& text) {
    const std::string path = canonicalFieldPath(field);
    if (!isLiveField(path))
        return {false, notLive(path)};
    std::string value = text;
    try {
        if (const TypedSetting typed = typedSetting(field, text);
            !(typed.value == parsedJsonIfAny(text)))
            value = jsonText(typed.value);
        m_live = withSetting(m_live, path + '=' + value);
    } catch (const ScenarioError& error) {
        return {false, listed(error)};
    }
    const ChangeMessage change{.path = path, .value = value, .at = m_leash.hold()};
    m_latest = std::max(m_latest, change.at);
    m_changes.push_back(change);
    tellAll(change);
    const ChangeEvent event = changeEvent({change.at.seconds(), path, value});
    plan(event);
    return {true, changeText(event, m_run.scenario)};
}

/// The run may end before it.
void CoupledControl::plan(const ChangeEvent& event) {
    m_run.journal.plan(event);
    if (m_run.time.paused())
        m_run.journal.reach(event.at);
}

void CoupledControl::tellAll(const ChangeMessage& change) {
    LiveControl::tellAll(change);
    for (Rank rank = 0; rank < m_run.nodes.count(); ++rank)
        if (m_run.nodes[rank].lives())
            m_leash.ordered(rank);
}

std::string CoupledControl::atOnce(const std::string&) {
    m_latest = std::max(m_leash.hold(), m_latest + Time{1});
    return jsonText(nlohmann::json{{"cluster_s", m_latest.seconds()}});
}

ControlAnswer CoupledControl::inject(const PlannedFault& fault, bool planned) {
    m_leash.hold();
    const bool restarts = fault.action == FaultAction::Restart;
    if (restarts && !fault.step)
        m_deaths.planReturn(
            m_run.nodes.rankOf(fault.node), Time::fromSeconds(fault.clusterS.value_or(0)));
    m_planned.push_back(fault);
    tellAll(fault);
    if (fault.action == FaultAction::Heal) { // no node tells of it
        Scenario healed = m_run.scenario;
        healed.changes.clear();
        healed.faults = {fault};
        plan(plannedRows(healed).front());
    }
    if (restarts && !planned)
        return {true, fault.node + " is restarting and will report when it has rejoined."};
    if (fault.step)
        return {true, "Scheduled for step " + std::to_string(*fault.step) + '.'};
    return {true, "Scheduled at " + std::to_string(*fault.clusterS) + " s of cluster time."};
}

/// Whether a node is frozen or a link is cut.
bool CoupledControl::hasOpenFault() const {
    std::set<std::pair<Rank, Rank>> cuts;
    for (const ChangeEvent& change : m_run.journal.changes())
        if (change.action == ChangeAction::Cut)
            cuts.insert(std::minmax(change.node, change.peer));
        else if (change.action == ChangeAction::Heal)
            cuts.erase(std::minmax(change.node, change.peer));
    return !cuts.empty() || std::ranges::any_of(m_run.nodes, [](const RunNode& node) {
        return node.frozenAt.has_value();
    });
}

/// No node has an event, or none before the next planned fault.
bool CoupledControl::isStalled() const {
    const Time latest = m_leash.latest();
    Time next = Time::max();
    for (const PlannedFault& fault : m_planned)
        if (const Time at = Time::fromSeconds(fault.clusterS.value_or(0));
            comesByItself(fault.action) && at > latest)
            next = std::min(next, at);
    const Time reached = m_leash.reached();
    return reached >= next && m_leash.allHaveObeyed() && !m_coupledDeaths.isOver()
        && (reached == Time::max() || hasOpenFault());
}

void CoupledControl::watchStall(std::int64_t now) {
    if (!isStalled())
        m_stalledSince = 0;
    else if (m_stalledSince == 0)
        m_stalledSince = now;
    m_stalled = m_stalledSince != 0 && now - m_stalledSince >= rowsArriveWithin;
    if (m_stalled) // no row will come that records the latest command
        m_run.journal.reach(std::min(m_latest, m_leash.clock()));
}

std::optional<Time> CoupledControl::stalledUntil(bool) const {
    if (!m_stalled)
        return std::nullopt;
    return std::max(m_leash.latest(), std::min(m_leash.clock(), m_leash.reached()));
}

/// Nothing happens any more, and nobody can mend it.
bool CoupledControl::standsForEver() const {
    const bool anyLost
        = std::ranges::count(m_run.nodes.effects(), ChangeAction::Drop, &ChangeEvent::action) > 0;
    const bool codeIsStuck = m_run.scenario.python && m_stalled && !hasOpenFault();
    const bool mendable = m_run.mayBeMended() && !codeIsStuck
        && !(anyLost && isSynchronous(m_run.scenario.architecture.kind));
    return !mendable && !m_run.time.paused() && !m_deaths.reason() && !m_coupledDeaths.isBusy()
        && m_leash.standsStill() && !m_coupledDeaths.isOver();
}

void CoupledControl::turn() {
    const std::int64_t now = monotonicNanoseconds();
    watchStall(now);
    if (!standsForEver())
        m_stillSince = 0;
    else if (m_stillSince == 0)
        m_stillSince = now;
    if (m_stillSince == 0 || now - m_stillSince < rowsArriveWithin)
        return;
    Time end = m_leash.latest();
    for (const ChangeEvent& planned : plannedRows(m_run.scenario))
        end = std::max(end, planned.at);
    for (const PlannedFault& fault : m_planned) // those of the dead, too
        if (comesByItself(fault.action))
            end = std::max(end, Time::fromSeconds(fault.clusterS.value_or(0)));
    m_coupledDeaths.endAt(end, standstillReason());
}

Remark CoupledControl::standstillReason() const {
    const RunNodes& nodes = m_run.nodes;
    for (Rank rank = 0; rank < nodes.count(); ++rank)
        if (nodes[rank].frozenAt)
            return {.topic = Topic::Frozen, .node = rank};
    Rank waiting = 0;
    while (waiting + 1 < nodes.count() && m_leash.hasFinished(waiting))
        ++waiting;
    std::vector<ChangeEvent> effects = nodes.effects();
    std::ranges::stable_sort(effects, {}, &ChangeEvent::at);
    if (m_run.scenario.python && !hasOpenFault()) // an earlier cut is not why the code is stuck
        std::erase_if(
            effects, [](const ChangeEvent& effect) { return effect.action == ChangeAction::Cut; });
    return waitsForEver(waiting, effects);
}

} // namespace ringside
