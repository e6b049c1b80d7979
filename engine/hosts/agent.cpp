// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/hosts/agent.h"

#include "engine/base/error.h"
#include "engine/hosts/connection.h"
#include "engine/hosts/machines.h"
#include "engine/hosts/maths_build.h"
#include "engine/hosts/node_exit.h"
#include "engine/hosts/relay.h"
#include "engine/hosts/room.h"
#include "engine/hosts/supplies.h"
#include "engine/process/node_process.h"
#include "engine/process/process_clock.h"
#include "engine/process/run_directory.h"
#include "engine/process/socket.h"
#include "engine/run/supervisor.h"

#include "engine/hosts/addresses.h"
#include "engine/hosts/node_launcher.h"
#include "engine/scenario/schema/json_text.h"
#include <poll.h>

#include <algorithm>
#include <chrono>
#include <optional>
#include <set>
#include <sstream>
#include <thread>
#include <utility>

namespace ringside {

namespace {

constexpr int patience = handshakeMilliseconds; // for the first connection
constexpr int retryEvery = 200; // ms, between two runs
constexpr std::int64_t returnPatience = 30'000'000'000; // ns, for the next run

struct JoinCandidate {
    std::string address, reason;
    bool retry = true, answered = false;
};

/// ZeroMQ tries only the first address of a name, so names are resolved here.
std::vector<JoinCandidate> joinCandidates(const std::string& list) {
    std::vector<JoinCandidate> candidates;
    std::istringstream names(list);
    for (std::string name; std::getline(names, name, ',');) {
        const std::vector<std::string> addresses = resolvedAddresses(name);
        for (const std::string& address : addresses)
            candidates.push_back({address});
        if (addresses.empty())
            candidates.push_back({name, "cannot resolve the host name " + name, false});
    }
    return candidates;
}

/// If any address answered, the silent ones are left out.
std::string joinFailure(const std::vector<JoinCandidate>& candidates) {
    const bool answered = std::ranges::any_of(candidates, &JoinCandidate::answered);
    std::string reasons;
    for (const JoinCandidate& candidate : candidates)
        if (candidate.answered == answered)
            reasons += (reasons.empty() ? "" : "; ") + candidate.reason;
    return reasons.empty() ? "the address of the run is missing" : reasons;
}
} // namespace

/// Its part in one run.
class Agent::Work {
public:
    Work(const AgentSetup& setup, const std::vector<Watch>& watches, std::string& keptLinks)
        : m_setup(setup)
        , m_watches(watches)
        , m_keptLinks(keptLinks)
        , m_keys(keysOf(m_setup.code)) { }

    void run() {
        join();
        try {
            while (!m_over)
                turn();
        } catch (const std::exception& error) {
            leave(error.what());
            throw;
        }
        m_supervisor.stopAndWait();
    }

    /// The coordinator has let this machine in.
    bool wasWelcome() const { return m_welcome; }
    /// It waits for the next run then, also when this one has ended badly.
    bool isWantedAgain() const { return m_wantedAgain && !m_leaves; }
    bool isTooLate() { return m_connection && m_connection->state() == Connection::State::Refused; }

private:
    /// Retries, because the coordinator or the network may be ready in a moment.
    void join() {
        const std::int64_t end = monotonicNanoseconds() + 3'000'000'000;
        std::vector<JoinCandidate> candidates = joinCandidates(m_setup.coordinator);
        while (!connectToAny(candidates)) {
            if (monotonicNanoseconds() > end
                || std::ranges::none_of(candidates, &JoinCandidate::retry))
                throw Error(joinFailure(candidates));
            std::this_thread::sleep_for(std::chrono::milliseconds(100));
        }
        m_heardAt = monotonicNanoseconds();
        sendLetter(m_connection->socket(), Subject::Hello, toJson(m_setup.machine));
    }

    bool connectToAny(std::vector<JoinCandidate>& candidates) {
        for (JoinCandidate& candidate : candidates) {
            if (!candidate.retry)
                continue;
            m_connection.emplace(
                m_context, candidate.address, m_keys.coordinator.publicKey, m_keys.machine);
            const Connection::State state = m_connection->await(patience);
            if (state == Connection::State::Open)
                return true;
            if (state == Connection::State::Refused) // the right run, so no other address can help
                throw Error(m_connection->reason());
            candidate.reason = m_connection->reason();
            candidate.retry = state == Connection::State::Unreachable;
            candidate.answered = !candidate.retry && state != Connection::State::Trying;
        }
        return false;
    }

    /// The coordinator need not wait to miss this machine, if it can hear that.
    void leave(const std::string& why) {
        if (m_connection->state() == Connection::State::Open && !isSilent()) {
            sendLetter(m_connection->socket(), Subject::Leave, why);
            m_connection->socket().set(zmq::sockopt::linger, 500);
        }
        m_supervisor.stopNow();
        m_supervisor.stopAndWait();
    }

    void turn() {
        bool any = false;
        while (auto letter = receiveLetter(m_connection->socket())) {
            any = any || letter->subject != Subject::Beat;
            obey(std::move(*letter));
        }
        any = (m_relay && m_relay->turn()) || any;
        if (auto found = m_guest ? m_guest->turn() : std::nullopt)
            sendLetter(m_connection->socket(), std::move(*found));
        m_launcher.launchIfLoaded();
        lookAround();
        if (any)
            m_pause = shortestPause;
        if (any || m_over)
            return;
        if (m_relay)
            m_relay->awaitCalls(true);
        if (!m_relay || !m_relay->turn()) // once more, now that nodes call
            sleep();
        if (m_relay)
            m_relay->awaitCalls(false);
    }

    /// Nodes do not call for all that others may want to know, only for what lets them go on. So
    /// this looks by itself, less and less often while nothing happens.
    void sleep() {
        std::vector<zmq::pollitem_t> items;
        for (const Watch& watch : m_watches)
            items.push_back({nullptr, watch.descriptor, ZMQ_POLLIN, 0});
        items.push_back({nullptr, m_supervisor.descriptor(), ZMQ_POLLIN, 0});
        items.push_back({m_connection->socket().handle(), 0, ZMQ_POLLIN, 0});
        items.push_back({m_connection->monitor().handle(), 0, ZMQ_POLLIN, 0});
        if (m_relay)
            m_relay->addTo(items);
        if (m_guest && m_guest->isBusy())
            m_pause = shortestPause;
        if (zmq_poll(items.data(), static_cast<int>(items.size()), m_pause) == 0)
            m_pause = std::min(2 * m_pause, longestPause);
        for (std::size_t i = 0; i < m_watches.size(); ++i)
            if (items[i].revents != 0)
                if (const std::string why = m_watches[i].handler(); !why.empty()) {
                    m_leaves = true;
                    throw Error(why);
                }
    }

    void obey(Letter&& letter) {
        m_heardAt = monotonicNanoseconds();
        switch (letter.subject) {
        case Subject::Beat:
            return void(sendLetter(m_connection->socket(), Subject::Echo, letter.text(0)));
        case Subject::Welcome:
            m_wantedAgain = letter.text(0) == "again";
            m_welcome = true;
            return m_setup.tell("This machine has joined and is waiting for the run to start.");
        case Subject::Clock:
        case Subject::Trial:
            return speakOfRoom(letter);
        case Subject::Refused:
            throw Error(std::string(letter.text(0)));
        case Subject::Files:
            return receiveFiles(letter.text(0));
        case Subject::Piece:
            m_delivery.value().take(letter.text(0));
            return askForFiles();
        case Subject::Spawn:
            return spawn(letter);
        case Subject::Signal:
            m_launcher.launchNow();
            m_supervisor.signal(
                std::stoi(std::string(letter.text(0))), std::stoi(std::string(letter.text(1))));
            return;
        case Subject::Anew:
            return renew(
                std::stoi(std::string(letter.text(0))), std::stoi(std::string(letter.text(1))));
        case Subject::Bury:
            if (m_relay)
                m_relay->bury(std::stoi(std::string(letter.text(0))));
            return;
        case Subject::Stop:
            m_launcher.launchNow(); // the coordinator waits for their exits
            return m_supervisor.stop();
        case Subject::End:
            m_wantedAgain = letter.text(0) == "again";
            m_over = true;
            return;
        default:
            if (!m_relay)
                throw Error("received a malformed message from the coordinator");
            m_relay->take(std::move(letter));
        }
    }

    void speakOfRoom(const Letter& letter) {
        if (!m_guest)
            m_guest.emplace(
                m_keys.machine, m_connection->ends().own, m_connection->ends().other, m_keptLinks);
        if (auto answer = m_guest->take(letter))
            sendLetter(m_connection->socket(), std::move(*answer));
    }

    void receiveFiles(std::string_view listing) {
        RunDirectory::removeStale();
        m_directory.emplace();
        m_delivery.emplace(listing);
        if (m_delivery->next())
            m_setup.tell("Receiving the run's data.");
        askForFiles();
    }

    void askForFiles() {
        const auto wish = m_delivery->next();
        if (!wish)
            return void(sendLetter(m_connection->socket(), Subject::Ready));
        Letter letter{Subject::Want, {}};
        letter.parts.emplace_back(std::to_string(wish->supply));
        letter.parts.emplace_back(std::to_string(wish->offset));
        sendLetter(m_connection->socket(), std::move(letter));
    }

    /// Who leads the run says what is computed, and nothing of what is started, read or written.
    void spawn(const Letter& letter) {
        NodeConfiguration configuration = nodeConfigurationFromJson(letter.text(1));
        const Scenario& scenario = configuration.scenario;
        if (const auto faults = faultsOverMachines(scenario, 1); !faults.empty())
            throw Error(faults.front().sentence);
        const nlohmann::json placement = parsedJson(letter.text(0));
        if (!m_relay)
            begin(configuration, placement);
        if (configuration.incarnation > 0)
            renew(configuration.rank, configuration.incarnation);
        configuration.directory = m_directory->path();
        if (!configuration.coupled)
            configuration.reach = {m_number, m_connection->ends().own, m_connection->ends().other,
                placement.at("encrypted")};
        m_delivery->redirect(configuration);
        m_ranks.insert(configuration.rank);
        m_launcher.add(std::move(configuration), m_relay->board());
    }

    void renew(Rank rank, int incarnation) {
        if (m_relay)
            m_relay->renew(rank, incarnation);
    }

    void begin(const NodeConfiguration& configuration, const nlohmann::json& placement) {
        const auto machineOf = placement.at("machine_of").get<std::vector<int>>();
        const Scenario& scenario = configuration.scenario;
        if (static_cast<int>(machineOf.size()) != scenario.cluster.workers + serverCount(scenario))
            throw Error("the coordinator sent a list of nodes that does not match the scenario");
        if (const std::string maths = placement.at("maths"); maths != m_setup.machine.maths)
            computeWith(maths);
        m_states.assign(machineOf.size(), ' ');
        m_number = placement.at("machine").get<int>();
        // Without emulation nodes reach those elsewhere by themselves: nobody stands in for them.
        m_relay.emplace(m_context, m_connection->socket(), m_directory->path(),
            configuration.coupled ? machineOf : std::vector<int>(machineOf.size(), m_number),
            m_number, configuration.nonce);
        m_setup.tell("The run is starting.");
    }

    /// What needs no hurry.
    void lookAround() {
        const std::int64_t now = monotonicNanoseconds();
        if (now < m_nextLook)
            return;
        m_nextLook = now + lookEvery;
        for (const ChildExit& end : m_supervisor.collect())
            sendLetter(m_connection->socket(), Subject::Exit, toJson(end));
        if (m_connection->state() != Connection::State::Open && !m_over)
            throw Error(m_connection->reason());
        if (isSilent())
            throw Error("the coordinator does not answer (powered off, disconnected or frozen)");
        if (now >= m_nextBeat)
            beat(now);
    }

    bool isSilent() const { return monotonicNanoseconds() - m_heardAt > silentAfter; }

    void beat(std::int64_t now) {
        m_nextBeat = now + beatEvery;
        for (const Rank rank : m_ranks)
            m_states[static_cast<std::size_t>(rank)] = m_supervisor.state(rank);
        sendLetter(m_connection->socket(), Subject::Beat, m_states);
    }

    static constexpr std::int64_t lookEvery = 10'000'000; // ns
    static constexpr int shortestPause = 5, longestPause = 200; // ms
    const AgentSetup& m_setup;
    const std::vector<Watch>& m_watches;
    std::string& m_keptLinks;
    const JoinKeys m_keys;
    zmq::context_t m_context = makeContext();
    std::optional<Connection> m_connection;
    std::optional<RunDirectory> m_directory; ///< of this machine's nodes
    std::optional<Delivery> m_delivery;
    std::optional<Relay> m_relay;
    std::optional<RoomGuest> m_guest; ///< without emulation
    int m_number = 0; ///< of this machine
    Supervisor m_supervisor;
    NodeLauncher m_launcher{m_supervisor, m_setup.nodeProgram};
    std::set<Rank> m_ranks; ///< that were started here
    std::string m_states; ///< a letter for each rank; a blank: not here
    std::int64_t m_heardAt = 0, m_nextLook = 0, m_nextBeat = 0;
    int m_pause = shortestPause;
    bool m_over = false, m_welcome = false, m_wantedAgain = false;
    bool m_leaves = false; ///< of its own accord
};

Agent::Agent(AgentSetup setup)
    : m_setup(std::move(setup)) { }

Agent::~Agent() = default;

void Agent::watch(int descriptor, std::function<std::string()> handler) {
    m_watches.push_back({descriptor, std::move(handler)});
}

void Agent::run() {
    std::int64_t waitsUntil = 0; // for another run
    do {
        Work work(m_setup, m_watches, m_keptLinks);
        try {
            work.run();
        } catch (const Error& error) {
            if (work.isWantedAgain())
                m_setup.tell(error.what());
            else if (work.wasWelcome() || waitsUntil == 0)
                throw;
        }
        if (work.wasWelcome() && !work.isWantedAgain())
            return;
        if (work.wasWelcome() || work.isTooLate()) // somebody is there
            waitsUntil = monotonicNanoseconds() + returnPatience;
        lookAtWatches(retryEvery);
    } while (monotonicNanoseconds() < waitsUntil);
}

/// Between two runs.
void Agent::lookAtWatches(int milliseconds) {
    std::vector<pollfd> descriptors;
    for (const Watch& watch : m_watches)
        descriptors.push_back({watch.descriptor, POLLIN, 0});
    poll(descriptors.data(), descriptors.size(), milliseconds);
    for (std::size_t i = 0; i < m_watches.size(); ++i)
        if (descriptors[i].revents != 0)
            if (const std::string why = m_watches[i].handler(); !why.empty())
                throw Error(why);
}

} // namespace ringside
