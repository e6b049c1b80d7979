// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/data/dataset.h"
#include "engine/process/hub.h"
#include "engine/process/run_directory.h"
#include "engine/run/leash.h"
#include "engine/run/supervision.h"
#include "engine/strategies/run_plan.h"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace ringside {

class ShapedNetwork;

/// What the leader of a run knows of one node.
struct RunNode {
    enum class Life : std::uint8_t {
        Lives,
        Killed, ///< by a fault, and its process has still to tell the rest
        Ended, ///< the others go on without it
    };
    Life life = Life::Lives;
    Contact contact; ///< of its present process
    bool ready = false; ///< it is connected, and has its data
    std::optional<FinalMessage> final; ///< its program has ended
    std::uint64_t nextSequence = 0; ///< of telemetry
    std::optional<std::uint64_t> lastSequence; ///< where its telemetry ends, once it has stopped
    std::int64_t heardAt = 0; ///< ns, its last telemetry; at least every 0.5 s
    std::optional<std::int64_t> frozenAt; ///< ns, by a fault
    bool saidSilent = false, saidStopped = false;

    bool lives() const { return life == Life::Lives; }
    bool hasEnded() const { return life == Life::Ended; }
    bool isDone() const { return hasEnded() || (final && final->complete); }
    /// Rows that the node has announced and that have not arrived.
    std::uint64_t rowsInFlight() const {
        const std::uint64_t announced = lastSequence.value_or(final ? final->nextSequence : 0);
        return announced - std::min(announced, nextSequence);
    }
    bool hasReportedAll() const { return lastSequence && rowsInFlight() == 0; }
};

/// The processes of a run: starts them, lets them meet, speaks with them.
class RunNodes {
public:
    /// Makes what starts the nodes, on other machines than this; gets the folder of the run's
    /// sockets.
    using Elsewhere = std::function<std::unique_ptr<Supervision>(const std::filesystem::path&)>;
    /// `program`: path of ringside-node. `elsewhere` empty: the nodes run here. Scenario and plan
    /// must outlive it. Throws Error.
    RunNodes(const Scenario&, const RunPlan&, std::string program, std::string version, double pace,
        const Elsewhere& elsewhere, std::vector<std::string> arguments = {},
        const ShapedNetwork* = nullptr);

    int count() const { return static_cast<int>(m_nodes.size()); }
    RunNode& operator[](Rank rank) { return m_nodes[static_cast<std::size_t>(rank)]; }
    const RunNode& operator[](Rank rank) const { return m_nodes[static_cast<std::size_t>(rank)]; }
    auto begin() const { return m_nodes.begin(); }
    auto end() const { return m_nodes.end(); }
    std::string nameOf(Rank rank) const;
    Rank rankOf(const std::string& name) const {
        return ringside::rankOf(name, m_scenario.cluster.workers);
    }

    ~RunNodes();

    /// Starts the first process of this node. Throws Error.
    void start(Rank rank) { spawn(rank, m_scenario); }
    /// Starts another one in the place of one that has ended; what is planned still it hears before
    /// it begins. Throws Error.
    void startAnew(Rank);
    /// All open their edges to each other.
    void introduceAll();
    /// The new process opens its edges to those that live, and they theirs to it.
    void introduce(Rank);
    /// Its process is ended, and nobody needs to hear of it.
    void discard(Rank);
    /// Whether that was the end of such a process.
    bool wasDiscarded(Rank rank) { return m_discarded.erase(rank) > 0; }
    void sendToLiving(const CoordinatorMessage&);

    /// What a node has counted by now in its present process. Returns the whole of all its
    /// processes; between them it waits, so that the times add up.
    NodeAccount add(const NodeAccount&);
    /// A fault or a change has taken effect on a node.
    void add(const ChangeEvent&);
    /// All of them, as they were heard of.
    const std::vector<ChangeEvent>& effects() const { return m_effects; }

    Hub& hub() { return m_hub; }
    Supervision& supervisor() { return *m_supervisor; }
    /// Null: the nodes go by the clock.
    Leash* leash() { return m_leash ? &*m_leash : nullptr; }
    const Leash* leash() const { return m_leash ? &*m_leash : nullptr; }

private:
    void spawn(Rank, const Scenario&);
    std::vector<Contact> contacts() const;

    const Scenario& m_scenario;
    const RunPlan& m_plan;
    const ShapedNetwork* m_network;
    const std::string m_program, m_version;
    const std::vector<std::string> m_arguments;
    const std::uint64_t m_nonce = makeRunNonce();
    const std::shared_ptr<const Dataset> m_train = loadData(m_scenario, Part::Train);
    std::vector<RunNode> m_nodes;
    std::vector<int> m_incarnations; ///< how often a node was started anew
    std::vector<NodeAccount> m_accounts, m_accountsBefore; ///< whole; of the processes before
    std::vector<ChangeEvent> m_effects;
    std::set<Rank> m_discarded;
    RunDirectory m_directory;
    Hub m_hub;
    std::optional<Leash> m_leash;
    int m_values = -1; ///< memory for those of large messages, a descriptor; -1: none
    std::unique_ptr<Supervision> m_supervisor;
};

} // namespace ringside
