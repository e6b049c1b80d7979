// SPDX-License-Identifier: GPL-3.0-or-later
// Planned faults and changes: their order, and what they must not contradict.
#include "engine/scenario/cluster/topology.h"
#include "engine/scenario/schema/fault_list.h"
#include "engine/scenario/schema/object_reader.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/schema/words.h"
#include "engine/scenario/validation/validate.h"

#include <algorithm>
#include <numeric>

namespace ringside {

namespace {

bool ofLink(FaultAction action) {
    return action == FaultAction::Cut || action == FaultAction::Heal || action == FaultAction::Drop;
}

struct Names {
    std::vector<std::string> all; ///< by rank
    explicit Names(const Scenario& scenario) {
        if (scenario.faults.empty() && scenario.changes.empty())
            return; // nothing will be looked up, and curves validate many large scenarios
        const int nodes = scenario.cluster.workers + serverCount(scenario);
        for (Rank rank = 0; rank < nodes; ++rank)
            all.push_back(nodeName(rank, scenario.cluster.workers));
    }
    /// noRank when there is no such node.
    Rank rank(const std::string& name) const {
        const auto found = std::ranges::find(all, name);
        return found == all.end() ? noRank : static_cast<Rank>(found - all.begin());
    }
    void require(FaultList& faults, const std::string& path, const std::string& name) const {
        if (rank(name) == noRank)
            faults.add(path,
                phrase("%1 is not a node of this scenario; the nodes are %2 to %3",
                    {shortText(name), all.front(), all.back()}));
    }
};

void comparePeer(FaultList& faults, const Scenario& scenario, const Names& names,
    const PlannedFault& fault, const std::string& path) {
    names.require(faults, path + ".peer", fault.peer);
    const Rank node = names.rank(fault.node);
    const Rank peer = names.rank(fault.peer);
    if (node == noRank || peer == noRank)
        return;
    const auto links = linksOf(scenario);
    const bool there = std::ranges::find(links, Link{node, peer}) != links.end();
    const bool back = std::ranges::find(links, Link{peer, node}) != links.end();
    if (fault.action == FaultAction::Drop && !there)
        faults.add(path + ".peer", phrase("%1 sends nothing to %2", {fault.node, fault.peer}));
    else if (!there && !back)
        faults.add(
            path + ".peer", phrase("there is no link between %1 and %2", {fault.node, fault.peer}));
}

/// A process that starts anew gets the weights of those that live: somebody must go on meanwhile.
void compareRestart(FaultList& faults, const Scenario& scenario, const Names& names,
    const PlannedFault& fault, const std::string& path) {
    const ArchitectureSettings& a = scenario.architecture;
    if (names.rank(fault.node) >= scenario.cluster.workers)
        faults.add(path + ".node",
            phrase("must be a worker: the run cannot continue without a server's shard of the "
                   "weights"));
    if (!outlivesWorkers(a.kind))
        faults.add(path + ".action",
            unsupportedBy(a.kind,
                "the action \"restart\" is not available with " + std::string(textOf(a.kind))
                    + ": a synchronous run ends when a worker dies. Use \"ringside-cli fork\" to "
                      "continue from an earlier step"));
    else if (a.onDeath == OnDeath::Stop)
        faults.add(path + ".action",
            conflict("architecture.on_death",
                "restarting a worker needs architecture.on_death set to \"continue\"; otherwise "
                "the "
                "run ends when the worker dies"));
    if (isEager(a.kind) && a.activationS)
        faults.add(path + ".action",
            conflict("architecture.activation_s",
                "a worker cannot be restarted while architecture.activation_s is set; set that "
                "field "
                "to null"));
}

void compareFault(
    FaultList& faults, const Scenario& scenario, const Names& names, std::size_t index) {
    const PlannedFault& fault = scenario.faults[index];
    const std::string path = indexed("faults", index);
    names.require(faults, path + ".node", fault.node);
    if (ofLink(fault.action))
        comparePeer(faults, scenario, names, fault, path);
    const bool ofWorker = fault.action == FaultAction::Slow || fault.action == FaultAction::Nan;
    if (ofWorker && names.rank(fault.node) >= scenario.cluster.workers)
        faults.add(path + ".node", phrase("must be a worker: a server computes no gradient"));
    if (fault.action == FaultAction::Slow && !scenario.cluster.emulate)
        faults.add(path + ".action",
            needsSetting("cluster.emulate",
                "a worker can be slowed down only in an emulated run; set cluster.emulate to "
                "true"));
    if (fault.action == FaultAction::Restart)
        compareRestart(faults, scenario, names, fault, path);
    const bool ends = fault.action == FaultAction::Resume || fault.action == FaultAction::Heal;
    if (ends && fault.step)
        faults.add(path + ".at",
            Phrase(
                "must be a time (cluster_s), not a step: a frozen or disconnected worker may never "
                "reach another step")
                .inGui(phrase("the end of a fault needs a time, not a step")));
}

} // namespace

std::vector<Fault> faultContradictions(const Scenario& scenario) {
    FaultList faults;
    const Names names(scenario);
    for (std::size_t i = 0; i < scenario.faults.size(); ++i)
        compareFault(faults, scenario, names, i);
    for (const auto& [path, value] : {std::pair{"cluster.jitter_s", scenario.cluster.jitterS},
             {"cluster.loss", scenario.cluster.loss}})
        if (!scenario.cluster.emulate && value != 0)
            faults.add(path,
                needsSetting("cluster.emulate",
                    "jitter and packet loss apply only to emulated links; set cluster.emulate to "
                    "true"));
    return faults.take();
}

std::vector<std::size_t> orderOfChanges(const Scenario& scenario) {
    std::vector<std::size_t> order(scenario.changes.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::ranges::stable_sort(
        order, {}, [&](std::size_t index) { return scenario.changes[index].clusterS; });
    return order;
}

void clearPlans(Scenario& scenario) {
    scenario.faults.clear();
    scenario.changes.clear();
}

/// Each new value is tried where its turn comes: one may need the one before.
std::vector<Fault> changeContradictions(const Scenario& scenario) {
    FaultList faults;
    Scenario now = scenario;
    now.changes.clear();
    if (!scenario.changes.empty() && !scenario.cluster.emulate)
        faults.add("changes",
            needsSetting("cluster.emulate",
                "settings can change during a run only in an emulated cluster; set cluster.emulate "
                "to "
                "true"));
    for (const std::size_t index : orderOfChanges(scenario)) {
        const PlannedChange& change = scenario.changes[index];
        const std::string path = indexed("changes", index) + ".value";
        try {
            now = withSetting(now, change.path + '=' + change.value);
        } catch (const ScenarioError& error) {
            for (const Fault& fault : error.faults())
                if (fault.path.starts_with(change.path))
                    faults.add(path + fault.path.substr(change.path.size()), fault.sentence);
                else
                    faults.add(
                        path, identifier(fault.path) + Phrase(' ').inGui(": ") + fault.sentence);
        }
    }
    return faults.take();
}

} // namespace ringside
