// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/run_nodes.h"

#include "engine/process/node_process.h"
#include "engine/process/process_clock.h"
#include "engine/process/shared_values.h"
#include "engine/run/supervisor.h"
#include "engine/shaping/shaped_network.h"

#include <algorithm>
#include <csignal>
#include <unistd.h>

namespace ringside {

namespace {

constexpr int mostIncarnations = 255; // a frame has a byte for it

/// All that a node counts but its wait and its finish.
void addCounts(NodeAccount& whole, const NodeAccount& more) {
    whole.compute += more.compute;
    whole.exposedCommunication += more.exposedCommunication;
    whole.update += more.update;
    whole.sendBusy += more.sendBusy;
    whole.receiveBusy += more.receiveBusy;
    whole.bytesSent += more.bytesSent;
    whole.bytesReceived += more.bytesReceived;
    whole.messagesSent += more.messagesSent;
    whole.messagesReceived += more.messagesReceived;
    whole.headerBytesSent += more.headerBytesSent;
    whole.gradients += more.gradients;
    whole.droppedEvents += more.droppedEvents;
    whole.processorSeconds += more.processorSeconds;
    whole.memoryHeld = std::max(whole.memoryHeld, more.memoryHeld);
    whole.memoryPeak = std::max(whole.memoryPeak, more.memoryPeak);
    whole.peakMicrobatches = std::max(whole.peakMicrobatches, more.peakMicrobatches);
    whole.activationPeak = std::max(whole.activationPeak, more.activationPeak);
}

} // namespace

RunNodes::RunNodes(const Scenario& scenario, const RunPlan& plan, std::string program,
    std::string version, double pace, const Elsewhere& elsewhere,
    std::vector<std::string> arguments, const ShapedNetwork* network)
    : m_scenario(scenario)
    , m_plan(plan)
    , m_network(network)
    , m_program(std::move(program))
    , m_version(std::move(version))
    , m_arguments(std::move(arguments))
    , m_nodes(static_cast<std::size_t>(scenario.cluster.workers + serverCount(scenario)))
    , m_incarnations(m_nodes.size())
    , m_accounts(m_nodes.size())
    , m_accountsBefore(m_nodes.size())
    , m_hub(m_directory.path(), m_nonce, count()) {
    if (plan.start) // before other machines ask for it
        writeTrainingStart(*plan.start, m_directory.startFile());
    if (elsewhere)
        m_supervisor = elsewhere(m_directory.path());
    else
        m_supervisor = std::make_unique<Supervisor>();
    if (network)
        return;
    if (scenario.cluster.emulate)
        m_leash.emplace(m_directory.path(), count(), pace);
    else if (!elsewhere)
        m_values = SharedValues::make(count(), sizeof(float) * mostValues(scenario));
}

RunNodes::~RunNodes() {
    if (m_values >= 0)
        close(m_values);
}

std::string RunNodes::nameOf(Rank rank) const {
    return nodeName(rank, m_scenario.cluster.workers);
}

void RunNodes::spawn(Rank rank, const Scenario& scenario) {
    const auto startFile = m_plan.start ? m_directory.startFile() : std::filesystem::path();
    Reach reach;
    std::function<void()> prepare;
    if (m_network) {
        reach = {.machine = rank, .address = ShapedNetwork::addressOf(rank), .encrypted = false};
        prepare = [this, rank] { m_network->enter(rank); };
    }
    m_supervisor->spawn(rank,
        {m_program, m_arguments,
            toJson(NodeConfiguration{m_directory.path(), m_nonce, rank, m_plan.samples, m_version,
                scenario, startFile, m_incarnations[static_cast<std::size_t>(rank)],
                m_leash.has_value(), m_values >= 0, reach, m_train->address}),
            m_leash ? m_leash->board() : m_values, prepare});
}

void RunNodes::startAnew(Rank rank) {
    const auto place = static_cast<std::size_t>(rank);
    if (m_incarnations[place] >= mostIncarnations)
        throw Error("the restart limit (255) is reached");
    ++m_incarnations[place];
    m_accountsBefore[place] = m_accounts[place];
    m_nodes[place] = RunNode{.life = RunNode::Life::Ended};
    m_hub.forget(rank);
    Scenario scenario = m_scenario;
    scenario.faults.clear();
    spawn(rank, scenario);
}

std::vector<Contact> RunNodes::contacts() const {
    std::vector<Contact> all;
    for (const RunNode& node : m_nodes)
        all.push_back(node.contact);
    return all;
}

void RunNodes::introduceAll() {
    m_hub.sendToAll(ConnectMessage{.contacts = contacts()});
}

void RunNodes::introduce(Rank rank) {
    ConnectMessage connect{.contacts = contacts()};
    for (Rank other = 0; other < count(); ++other) {
        if (other != rank && !(*this)[other].lives())
            connect.absent.push_back(other);
        connect.restarted.insert(connect.restarted.end(),
            static_cast<std::size_t>(m_incarnations[static_cast<std::size_t>(other)]), other);
    }
    m_hub.send(rank, connect);
    sendToLiving(ReconnectMessage{
        rank, m_incarnations[static_cast<std::size_t>(rank)], (*this)[rank].contact});
}

void RunNodes::discard(Rank rank) {
    if (m_supervisor->signal(rank, SIGKILL))
        m_discarded.insert(rank);
}

void RunNodes::sendToLiving(const CoordinatorMessage& message) {
    for (Rank rank = 0; rank < count(); ++rank)
        if ((*this)[rank].lives())
            m_hub.send(rank, message);
}

NodeAccount RunNodes::add(const NodeAccount& account) {
    const auto place = static_cast<std::size_t>(account.node);
    NodeAccount& whole = m_accounts[place] = account;
    if (m_incarnations[place] == 0)
        return whole;
    const NodeAccount& before = m_accountsBefore[place];
    const Time worked = before.compute + before.exposedCommunication + before.update;
    addCounts(whole, before);
    // A coupled process counts as wait all that was before it.
    whole.wait = m_leash ? account.wait - worked
                         : whole.finish - whole.compute - whole.exposedCommunication - whole.update;
    return whole;
}

void RunNodes::add(const ChangeEvent& event) {
    m_effects.push_back(event);
    if (event.action == ChangeAction::Freeze)
        (*this)[event.node].frozenAt = monotonicNanoseconds();
    else if (event.action == ChangeAction::Resume)
        (*this)[event.node].frozenAt.reset();
}

} // namespace ringside
