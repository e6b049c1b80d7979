// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/strategies/programs.h"

#include <algorithm>

namespace ringside {

namespace {
Task<> workerProgram(ArchitectureKind kind, Node& node, Replica& replica, Membership& members) {
    const bool overlap = !replica.buckets().empty();
    const bool compressed = replica.settings().compression != Compression::None;
    if (stepsOverlap(replica.settings()))
        return trainAcrossSteps(node, replica);
    switch (kind) {
    case ArchitectureKind::Ps:
        return overlap ? trainPsOverlapped(node, replica) : trainPs(node, replica);
    case ArchitectureKind::P2p:
        return overlap   ? trainP2pOverlapped(node, replica)
            : compressed ? trainCompressed(node, replica)
                         : trainP2p(node, replica);
    case ArchitectureKind::Ring:
        return overlap   ? trainRingOverlapped(node, replica)
            : compressed ? trainCompressed(node, replica)
                         : trainRing(node, replica);
    case ArchitectureKind::P2pSharded:
        return trainP2pSharded(node, replica);
    case ArchitectureKind::RecursiveDoubling:
        return trainRecursiveDoubling(node, replica);
    case ArchitectureKind::HalvingDoubling:
        return trainHalvingDoubling(node, replica);
    case ArchitectureKind::Tree:
        return trainTree(node, replica);
    case ArchitectureKind::Hierarchical:
        return overlap ? trainRingOverlapped(node, replica) : trainHierarchical(node, replica);
    case ArchitectureKind::PsAsync:
        return trainPsAsync(node, replica, members);
    case ArchitectureKind::Gossip:
        return trainGossip(node, replica, members);
    case ArchitectureKind::LocalSgd:
        return trainLocalSgd(node, replica, members);
    case ArchitectureKind::Sharded:
    case ArchitectureKind::EagerSolo:
    case ArchitectureKind::EagerMajority:
    case ArchitectureKind::EagerQuorum:
        break; // see Participant::start
    }
    return {};
}

/// The messages of which a worker's sums are made, or its mixtures.
MessageKind sumsOf(ArchitectureKind kind) {
    if (kind == ArchitectureKind::Gossip)
        return MessageKind::Mix;
    return kind == ArchitectureKind::LocalSgd ? MessageKind::Average : MessageKind::Partial;
}
} // namespace

Bytes heldBytes(const Scenario& scenario, Rank rank) {
    const double copies = scenario.training.momentum != 0 ? 3 : 2;
    const int server = rank - scenario.cluster.workers;
    return {copies
        * (server < 0 ? gradientBytes(scenario) : ShardMap(scenario).whole(server).size.value)};
}

Participant::Participant(Node& node, const Scenario& scenario, const RunPlan& plan,
    std::shared_ptr<const Dataset> train, bool takesOver)
    : m_node(node)
    , m_settings(scenario.architecture)
    , m_members(node, scenario) {
    if (node.isWorker())
        m_replica.emplace(node, scenario, plan, std::move(train));
    else if (m_settings.kind == ArchitectureKind::PsAsync)
        m_asyncShard.emplace(node, scenario, plan, train != nullptr);
    else
        m_shard.emplace(node, scenario, plan, train != nullptr);
    if (m_replica && isEager(m_settings.kind))
        m_eager.emplace(node, *m_replica, m_members, scenario);
    if (m_replica && m_settings.kind == ArchitectureKind::Sharded)
        m_sharded.emplace(node, *m_replica);
    else
        node.holds(heldBytes(scenario, node.rank()));
    if (takesOver)
        m_members.awaitJoin();
    else
        addLinkFaults(node, scenario.faults);
    if (plan.changes)
        setChanges(*plan.changes);
}

void Participant::setChanges(const std::vector<LiveChange>& changes) {
    m_node.forgetNetworkChanges();
    if (m_replica)
        m_replica->conditions().forgetChanges();
    if (m_eager)
        m_eager->trigger().forgetChanges();
    for (const LiveChange& change : changes)
        if (change.network)
            m_node.changeNetwork(change.at, change.network);
        else if (m_eager && change.path == "architecture.quorum")
            m_eager->trigger().setQuorum(change.at, change.scenario.architecture.quorum);
        else if (m_replica)
            m_replica->conditions().setStragglers(change.at, change.scenario);
}

void Participant::add(const std::vector<PlannedFault>& faults) {
    addLinkFaults(m_node, faults);
    for (const PlannedFault& fault : faults)
        if (m_replica)
            m_replica->conditions().add(fault);
}

Standing Participant::halt(const std::vector<Rank>& dead, const std::vector<Rank>& joining) {
    if (!m_asyncShard) {
        Standing standing = m_members.halt(dead, sumsOf(m_settings.kind));
        if (m_eager)
            standing.rounds = m_eager->rounds();
        return standing;
    }
    loseWorkers(m_node, *m_asyncShard, dead);
    return m_asyncShard->standing(joining);
}

void Participant::goOn(const Departure& departure) {
    if (m_asyncShard)
        return settle(m_node, *m_asyncShard, departure);
    m_members.goOn(departure, sumsOf(m_settings.kind));
    if (m_eager)
        m_eager->regroup(departure);
}

void Participant::join(const Departure& rejoin) {
    m_members.join(rejoin);
    m_replica->forgetMomentum();
    m_replica->conditions().startAt(rejoin.from, m_node.now());
    if (m_eager)
        m_eager->startAt(rejoin.from);
}

std::optional<Standing> Participant::obey(const DepartureOrder& order) {
    if (!order.departure)
        return halt(order.dead, order.joining);
    const std::vector<Rank>& joined = order.departure->joined;
    if (std::ranges::find(joined, m_node.rank()) == joined.end()) {
        goOn(*order.departure);
    } else {
        join(*order.departure);
        start();
    }
    return std::nullopt;
}

void Participant::addVelocity(std::span<float> whole) const {
    if (m_shard)
        m_shard->addVelocity(whole);
    else if (m_sharded)
        m_sharded->addVelocity(whole);
    else if (m_replica && m_node.servers() == 0)
        std::ranges::copy(m_replica->velocity(), whole.begin());
}

void Participant::start() {
    if (m_eager) {
        m_node.spawn(trainEager(m_node, *m_eager, m_settings));
    } else if (m_sharded) {
        m_node.spawn(m_settings.overlap == Overlap::None
                ? trainSharded(m_node, *m_sharded)
                : trainShardedOverlapped(m_node, *m_sharded));
    } else if (m_replica) {
        m_node.spawn(workerProgram(m_settings.kind, m_node, *m_replica, m_members));
    } else if (m_asyncShard) {
        m_node.spawn(answerFirstPulls(m_node, *m_asyncShard));
        m_node.spawn(servePsAsync(m_node, *m_asyncShard));
    } else {
        m_node.spawn(servePs(m_node, *m_shard));
    }
}

} // namespace ringside
