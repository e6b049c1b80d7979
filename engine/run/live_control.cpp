// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/live_control.h"

#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/strategies/live_change.h"

#include <algorithm>

namespace ringside {

namespace {

using Json = nlohmann::json;

ControlAnswer refused(const std::string& why) {
    return {false, why};
}

ChangeMessage messageOf(const PlannedFault& fault) {
    Scenario scenario;
    scenario.faults = {fault};
    return {.path = "faults", .value = jsonText(scenarioToJson(scenario)["faults"])};
}

} // namespace

std::string listed(const ScenarioError& error) {
    std::string text;
    for (const Fault& fault : error.faults())
        text += (text.empty() ? "" : "; ") + (fault.path.empty() ? "" : fault.path + ' ')
            + fault.sentence;
    return text;
}

ControlAnswer LiveControl::fault(const std::string& text) {
    Json fault = parsedJsonIfAny(text);
    if (!fault.is_object())
        return refused(
            "a fault must be a JSON object such as {\"node\":\"worker-1\",\"action\":\"kill\"}");
    const bool planned = fault.contains("at");
    if (!planned)
        fault["at"] = parsedJson(atOnce(jsonText(fault.value("action", Json()))));
    const std::string faults = jsonText(Json::array({fault}));
    try {
        const Scenario asked = withSetting(m_live, "faults=" + faults);
        requireSentMessages(asked);
        const PlannedFault& known = asked.faults.at(0);
        const std::string why = refusal(known);
        return why.empty() ? inject(known, planned) : refused(why);
    } catch (const ScenarioError& error) {
        return refused(listed(error));
    }
}

/// Why this fault cannot come any more; empty: it can.
std::string LiveControl::refusal(const PlannedFault& fault) const {
    const Rank rank = m_run.nodes.rankOf(fault.node);
    const bool returning = m_deaths.departures().isReturning(rank);
    if (fault.action != FaultAction::Restart)
        return m_run.nodes[rank].lives()
            ? ""
            : fault.node + (returning ? " is restarting" : " is no longer running");
    if (returning)
        return fault.node + " is already restarting";
    return m_deaths.departures().anyOtherLives(rank)
        ? ""
        : "no surviving worker can send " + fault.node + " a copy of the current weights";
}

void LiveControl::tellAll(const PlannedFault& fault) {
    tellAll(messageOf(fault));
}

void LiveControl::record(Time at, ChangeAction action) {
    if (m_recordsPause)
        m_run.journal.change({.at = at, .action = action});
}

void LiveControl::sendPlans(Rank rank) const {
    Hub& hub = m_run.nodes.hub();
    std::vector<ChangeEvent> told = m_run.nodes.effects();
    for (const PlannedFault& fault : m_planned) {
        const bool own = m_run.nodes.rankOf(fault.node) == rank;
        const auto dropped = std::ranges::find_if(told, [&](const ChangeEvent& change) {
            return change.action == ChangeAction::Drop && change.node == rank
                && change.peer == m_run.nodes.rankOf(fault.peer);
        });
        if (own && fault.action == FaultAction::Drop && dropped != told.end())
            told.erase(dropped); // once
        else if (!own || !m_deaths.departures().hasBegun(rank, fault))
            hub.send(rank, messageOf(fault));
    }
    for (const ChangeMessage& change : m_changes)
        hub.send(rank, change);
}

} // namespace ringside
