// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/hosts/switchboard.h"

#include "engine/base/error.h"
#include "engine/hosts/node_exit.h"
#include "engine/process/process_clock.h"
#include "engine/process/socket.h"
#include "engine/scenario/cluster/placement.h"
#include "engine/scenario/schema/json_text.h"

#include <utility>

namespace ringside {

Switchboard::Switchboard(zmq::context_t& context, Door& door, zmq::socket_t leader, Setup setup)
    : m_context(context)
    , m_door(door)
    , m_leader(std::move(leader))
    , m_setup(std::move(setup))
    , m_telemetry(
          makeSocket(context, zmq::socket_type::push, {.queued = 0, .largest = maxTelemetryFrame}))
    , m_opened(monotonicNanoseconds()) {
    connect(m_telemetry, address(m_setup.directory, "t"));
}

void Switchboard::run() {
    while (!m_over) {
        try {
            wait();
            turn();
        } catch (const std::exception& error) {
            loseAll(error.what());
        }
    }
    for (int machine = 0; machine < machines(); ++machine)
        if (!at(machine).lost) // nobody would take it, and its sender wait for that
            send(machine, Subject::End, m_farewell);
    if (m_words > 0)
        sendLetter(m_leader, Subject::Tell, traffic());
}

std::string Switchboard::traffic() const {
    const auto tenths = (m_bytes + 50'000) / 100'000;
    return "The machines exchanged " + std::to_string(tenths / 10) + '.'
        + std::to_string(tenths % 10) + " MB of gradients and weights; each received "
        + std::to_string(m_words / machines()) + " time synchronization updates.";
}

void Switchboard::wait() {
    std::vector<zmq::pollitem_t> items;
    for (zmq::socket_t* socket :
        {&m_leader, &m_door.doorman(), &m_door.monitor(), &m_door.machines()})
        items.push_back({socket->handle(), 0, ZMQ_POLLIN, 0});
    for (auto& [key, node] : m_nodes)
        items.push_back({node.socket.handle(), 0, ZMQ_POLLIN, 0});
    if (m_leash)
        items.push_back({nullptr, m_leash->descriptor(), ZMQ_POLLIN, 0});
    const bool mayWait = !m_leash || m_leash->awaitCalls(true);
    zmq_poll(items.data(), static_cast<int>(items.size()), !mayWait ? 0 : m_room ? 20 : 250);
    if (m_leash)
        m_leash->awaitCalls(false);
}

void Switchboard::turn() {
    m_door.answer();
    for (const std::string& refusal : m_door.takeRefusals())
        if (!m_book || !m_setup.keeps) // else those knock whom the next run may need
            sendLetter(m_leader, Subject::Tell, refusal);
    while (auto order = receiveLetter(m_leader))
        obey(std::move(*order));
    std::string route;
    while (auto letter = receiveLetter(m_door.machines(), &route))
        take(route, std::move(*letter));
    if (m_room)
        lookAfterRoom();
    answerNodes();
    tellNews();
    lookAfterMachines();
}

// --- orders of the coordinator
// --------------------------------------------------------------------

void Switchboard::obey(Letter&& order) {
    if (order.subject == Subject::End) {
        m_over = true;
        m_farewell = order.text(0);
    } else if (order.subject == Subject::Clock) {
        m_comparing = m_room.has_value();
        if (m_room)
            m_room->compareOnceMore();
    } else if (order.subject == Subject::Board)
        m_leash.emplace(m_setup.directory, m_setup.nodes, std::stoi(std::string(order.text(0))));
    else if (order.subject == Subject::Spawn || order.subject == Subject::Signal)
        forward(std::move(order));
    else
        for (int machine = 0; machine < machines(); ++machine)
            send(machine, order.subject);
}

/// For the machine that has the node: its rank, then what is to be done.
void Switchboard::forward(Letter&& order) {
    const Rank rank = std::stoi(order.parts.front().to_string());
    const int machine = m_book->machineOf(rank);
    if (order.subject == Subject::Spawn)
        spawn(machine, rank, std::move(order));
    else
        send(machine, std::move(order));
}

void Switchboard::spawn(int machine, Rank rank, Letter&& order) {
    const nlohmann::json configuration = parsedJson(order.text(1));
    Process& process = m_processes[static_cast<std::size_t>(rank)];
    process = {configuration.at("incarnation").get<int>()};
    std::vector<int> places;
    for (Rank other = 0; other < m_book->nodes(); ++other)
        places.push_back(m_book->machineOf(other));
    const nlohmann::json placement{{"machine", machine}, {"machine_of", places},
        {"maths", m_setup.coordinator.maths}, {"encrypted", m_setup.encrypted}};
    order.parts.front() = zmq::message_t(jsonText(placement));
    if (at(machine).lost || !send(machine, std::move(order)))
        return tellLoss(rank);
    for (int other = 0; process.incarnation > 0 && other < machines(); ++other) {
        Letter letter{Subject::Anew, {}};
        letter.parts.emplace_back(std::to_string(rank));
        letter.parts.emplace_back(std::to_string(process.incarnation));
        if (other != machine)
            send(other, std::move(letter));
    }
}

// --- who comes in
// ---------------------------------------------------------------------------------

int Switchboard::numberOf(const std::string& route) const {
    const auto found = std::ranges::find(m_machines, route, &Machine::route);
    return found == m_machines.end() ? -1 : static_cast<int>(found - m_machines.begin());
}

std::string Switchboard::nameFor(const std::string& name) const {
    const auto taken = [&](const std::string& other) {
        return std::ranges::find(m_machines, other, &Machine::name) != m_machines.end();
    };
    std::string unique = name;
    for (int number = 2; taken(unique); ++number)
        unique = name + " (" + std::to_string(number) + ')';
    return unique;
}

void Switchboard::take(const std::string& route, Letter&& letter) {
    const int machine = numberOf(route);
    if (machine < 0 && letter.subject == Subject::Hello)
        return greet(route, letter.text(0));
    if (machine < 0 || at(machine).lost)
        return;
    try {
        take(machine, std::move(letter));
    } catch (const std::exception& error) {
        lose(machine, error.what());
    }
}

void Switchboard::greet(const std::string& route, std::string_view introduction) {
    std::string refusal;
    Introduction machine; // without a name: of whom nothing is understood
    try {
        machine = introductionFromJson(introduction);
        refusal = m_book ? machine.name + " connected after the run had started"
                         : refusalOf(machine, m_setup.coordinator);
        if (refusal.empty())
            return admit(route, machine);
    } catch (const Error& error) {
        refusal = error.what();
    }
    sendLetter(m_door.machines(), Subject::Refused, refusal, route);
    sendLetter(m_leader, Subject::Tell, "A machine was refused: " + refusal + '.');
    sendLetter(m_leader, Subject::Roster,
        "{\"refused\":" + toJson(machine) + ",\"coordinator\":" + toJson(m_setup.coordinator)
            + '}');
}

void Switchboard::admit(const std::string& route, const Introduction& machine) {
    m_machines.push_back(
        {route, nameFor(machine.name), machine.cores, monotonicNanoseconds(), machine});
    const int count = machines();
    send(count - 1, Subject::Welcome, plan());
    tryWindows(count - 1);
    std::string line = m_machines.back().name + " has joined as machine " + std::to_string(count)
        + (m_setup.machines > 0 ? " of " + std::to_string(m_setup.machines) : "") + '.';
    if (machine.cores < machine.allCores)
        line += " It provides " + std::to_string(machine.cores) + " of its "
            + std::to_string(machine.allCores) + " cores.";
    sendLetter(m_leader, Subject::Tell, line);
}

/// Nodes go to machines in the order of their names, whoever came first: people can tell where.
void Switchboard::begin() {
    m_door.close();
    std::ranges::sort(m_machines, {}, &Machine::name);
    while (machines() > m_setup.nodes) { // nothing to do for it this time
        send(machines() - 1, Subject::End, plan());
        m_machines.pop_back();
    }
    std::vector<int> cores;
    for (const Machine& each : m_machines)
        cores.push_back(each.cores);
    m_book.emplace(placeNodes(m_setup.nodes, cores), machines());
    m_processes.resize(static_cast<std::size_t>(m_setup.nodes));
    tellRoster();
    for (int each = 0; each < machines(); ++each)
        send(each, Subject::Files, toJson(m_setup.supplies));
    if (m_setup.native)
        openRoom();
}

void Switchboard::supply(int machine, const Letter& wish) {
    const auto file = static_cast<std::size_t>(std::stoul(std::string(wish.text(0))));
    const std::int64_t offset = std::stoll(std::string(wish.text(1)));
    if (file >= m_setup.supplies.size() || offset < 0)
        throw Error("it requested a file that is not part of this run");
    send(machine, Subject::Piece, pieceOf(m_setup.supplies[file], offset));
}

/// Once all have what they need, the nodes can be started. Of a lost one's that is told then.
void Switchboard::beginWhenReady() {
    int cores = 0;
    for (const Machine& machine : m_machines) {
        if (!machine.ready && !machine.lost)
            return;
        cores += machine.cores;
    }
    if (m_setup.native && !(m_room && m_room->isKnown() && m_room->fault().empty()))
        return;
    if (!std::exchange(m_begun, true))
        sendLetter(m_leader, Subject::Welcome, std::to_string(cores));
}

// --- what machines send
// ---------------------------------------------------------------------------

void Switchboard::take(int machine, Letter&& letter) {
    at(machine).heardAt = monotonicNanoseconds();
    if (letter.subject == Subject::Leave)
        return lose(machine, std::string(letter.text(0)));
    if (letter.subject == Subject::Echo)
        return takeEcho(machine, letter.text(0));
    if (letter.subject == Subject::Want)
        return supply(machine, letter);
    if (letter.subject == Subject::Ready) {
        at(machine).ready = true;
        return beginWhenReady();
    }
    if (m_room && m_room->take(machine, letter))
        return;
    if (letter.subject == Subject::Exit)
        exitFromJson(letter.text(0)); // else the machine is lost, not the run's leader
    if (letter.subject == Subject::Exit || letter.subject == Subject::Beat)
        return void(sendLetter(m_leader, std::move(letter)));
    if (letter.subject == Subject::Telemetry && letter.parts.size() == 1)
        return void(sendFrame(m_telemetry, std::move(letter.parts[0])));
    if (letter.subject == Subject::Control && letter.parts.size() == 2)
        return passControl(machine, std::move(letter));
    if (letter.subject == Subject::Frames && m_book)
        return passFrames(machine, std::move(letter));
    auto word = decodeMachineWord(bytesOf(letter.text(0)), static_cast<std::size_t>(m_setup.nodes));
    if (letter.subject != Subject::Word || !word || !m_book)
        return lose(machine, "it sent a malformed message");
    m_book->hear(machine, std::move(*word));
}

void Switchboard::passFrames(int machine, Letter&& letter) {
    const Passage passage = decodePassage(letter.text(0), m_book->nodes());
    if (isOfTheDead(passage))
        return m_book->drop(machine, passage.frame, passage.announced);
    m_book->pass(machine, passage.frame, passage.announced);
    for (const zmq::message_t& part : letter.parts)
        m_bytes += static_cast<std::int64_t>(part.size());
    send(m_book->machineOf(passage.frame.to), std::move(letter));
}

/// Who has heard of its end takes no frame of it any more, and could not say that it has come.
bool Switchboard::isOfTheDead(const Passage& passage) const {
    const Process& process = m_processes[static_cast<std::size_t>(passage.from)];
    return process.buried || passage.incarnation != process.incarnation;
}

/// The coordinator's socket sees a connection for each node.
void Switchboard::passControl(int machine, Letter&& letter) {
    const std::string route = letter.parts[0].to_string();
    const std::string key = std::to_string(machine) + ' ' + route;
    auto node = m_nodes.find(key);
    if (node == m_nodes.end()) {
        zmq::socket_t socket = makeSocket(
            m_context, zmq::socket_type::dealer, {.queued = 0, .largest = maxControlFrame});
        connect(socket, address(m_setup.directory, "c"));
        node = m_nodes.emplace(key, NodeConnection{machine, route, std::move(socket)}).first;
        if (m_room)
            tellClock(machine, route);
    }
    sendFrame(node->second.socket, std::move(letter.parts[1]));
}

void Switchboard::answerNodes() {
    for (auto& [key, node] : m_nodes)
        for (zmq::message_t text; receiveFrame(node.socket, text);) {
            if (m_leash && m_leash->hasNews()) // which the machines are to know first
                tellNews();
            Letter letter{Subject::Control, {}};
            letter.parts.emplace_back(node.route);
            letter.parts.push_back(std::move(text));
            send(node.machine, std::move(letter));
        }
}

void Switchboard::hearOfTheDead() {
    for (const Rank rank : m_leash->takeBuried()) {
        m_processes[static_cast<std::size_t>(rank)].buried = true;
        send(m_book->machineOf(rank), Subject::Bury, std::to_string(rank));
    }
}

void Switchboard::tellNews() {
    if (!m_leash || !m_book->isComplete())
        return;
    hearOfTheDead();
    m_leash->show(m_book->states());
    const bool over = m_book->isOver() && !m_leash->isOpen();
    const Time limit = m_leash->let();
    for (int machine = 0; machine < machines(); ++machine)
        if (const auto word = m_book->newsFor(machine, limit, m_leash->isTight(), over))
            tellWord(machine, *word);
}

void Switchboard::tellWord(int machine, const BoundWord& word) {
    ++m_words;
    const std::vector<std::byte> bytes = encodeWord(word);
    send(machine, Subject::Word, {reinterpret_cast<const char*>(bytes.data()), bytes.size()});
}

// --- who goes
// -------------------------------------------------------------------------------------

bool Switchboard::send(int machine, Letter&& letter) {
    return sendLetter(m_door.machines(), std::move(letter), at(machine).route);
}

void Switchboard::lookAfterMachines() {
    const std::int64_t now = monotonicNanoseconds();
    const bool beats = now >= m_nextBeat;
    if (beats)
        m_nextBeat = now + beatEvery;
    if (beats && !m_book)
        tellRoster();
    for (int machine = 0; machine < machines(); ++machine) {
        if (at(machine).lost)
            continue;
        if (beats && !(m_book ? beat(machine) : tryWindows(machine)))
            lose(machine, "its connection was closed");
        else if (now - at(machine).heardAt > silentAfter)
            lose(machine, "it does not answer (powered off, disconnected or frozen)");
    }
}

/// Before the run begins another may come in its place.
void Switchboard::lose(int machine, const std::string& why) {
    const std::string left = at(machine).name + " has left the run: " + why;
    sendLetter(m_leader, Subject::Tell, left + '.');
    if (!m_book) {
        sendLetter(m_leader, Subject::Leave, left);
        m_machines.erase(m_machines.begin() + machine);
        return tellRoster();
    }
    at(machine).lost = true;
    m_book->lose(machine);
    if (m_room)
        m_room->lose(machine);
    beginWhenReady();
    for (Rank rank = 0; rank < m_book->nodes(); ++rank)
        if (m_book->machineOf(rank) == machine)
            tellLoss(rank);
}

/// A node has gone with its machine.
void Switchboard::tellLoss(Rank rank) {
    ChildExit end;
    end.rank = rank;
    end.how = {Ending::Signal, "the loss of " + at(m_book->machineOf(rank)).name};
    sendLetter(m_leader, Subject::Exit, toJson(end));
}

void Switchboard::loseAll(const std::string& why) {
    for (int machine = machines() - 1; machine >= 0; --machine)
        if (!at(machine).lost)
            lose(machine, why);
}

} // namespace ringside
