// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/hosts/machines.h"

#include "engine/base/error.h"
#include "engine/hosts/addresses.h"
#include "engine/hosts/connection.h"
#include "engine/hosts/launcher.h"
#include "engine/hosts/node_exit.h"
#include "engine/hosts/switchboard.h"
#include "engine/process/run_directory.h"
#include "engine/process/socket.h"
#include "engine/run/supervisor.h"
#include "engine/scenario/schema/json_text.h"

#include <chrono>
#include <iterator>
#include <set>
#include <thread>

namespace ringside {

std::vector<Fault> faultsOverMachines(const Scenario& scenario, int machines) {
    std::vector<Fault> faults;
    const auto check = [&](bool wrong, const char* path, const std::string& sentence) {
        if (wrong)
            faults.push_back({path, sentence});
    };
    const int nodes = scenario.cluster.workers + serverCount(scenario);
    check(machines > nodes, "cluster.workers",
        std::to_string(machines) + " machines are too many for the " + std::to_string(nodes)
            + " nodes of this run; each machine needs at least one node");
    check(scenario.python.has_value(), "python",
        "Python code runs on this machine only: a join code is not consent to run programs");
    return faults;
}

/// What the main thread knows of the machines, and its line to the switchboard.
class Machines::Office {
public:
    Office(const std::filesystem::path& directory, MachinesSetup setup)
        : m_setup(std::move(setup))
        , m_keys(keysOf(m_setup.code))
        , m_door(m_context, m_keys, m_setup.port)
        , m_line(m_context, zmq::socket_type::pair)
        , m_states(static_cast<std::size_t>(m_setup.nodes), '\0') {
        keeps = m_setup.keeps;
        zmq::socket_t leader(m_context, zmq::socket_type::pair);
        leader.bind(lineName);
        m_line.connect(lineName);
        m_thread = std::thread(
            [this,
                setupOfBoard = Switchboard::Setup{directory, m_setup.nodes, m_setup.machines,
                    m_setup.keeps, introduceThisMachine(m_setup.version),
                    suppliesOf(m_setup.data, directory / RunDirectory::startName), m_setup.native,
                    m_setup.encrypted, m_setup.measuresAgain},
                end = std::move(leader)]() mutable {
                Switchboard(m_context, m_door, std::move(end), std::move(setupOfBoard)).run();
            });
    }
    ~Office() {
        order(Subject::End, keeps ? "again" : "");
        m_thread.join();
        collect(); // the last words
        m_launcher.finish();
        m_door.machines().set(zmq::sockopt::linger, farewellMilliseconds);
    }

    /// Nobody who does not know the code may get in, whatever became of ZeroMQ's settings.
    void tryTheLock() {
        Connection stranger(m_context, "127.0.0.1:" + std::to_string(m_door.port()),
            m_keys.coordinator.publicKey, randomKeys());
        if (stranger.await(patienceMilliseconds) != Connection::State::Refused)
            throw Error("Machines cannot join: the authentication self-test failed");
    }

    void callMachines() {
        std::vector<std::string> addresses = ownAddresses();
        if (m_setup.show)
            m_setup.show(jsonText(nlohmann::json{{"join",
                {{"addresses", addresses}, {"port", m_door.port()}, {"code", m_setup.code}}}}));
        if (m_door.port() != joinPort)
            for (std::string& address : addresses)
                address = hostAndPort(address, m_door.port());
        std::string all;
        for (const std::string& address : addresses)
            all += (all.empty() ? "" : ",") + address;
        for (const std::string& host : m_setup.hosts)
            m_launcher.startOn(host, all, m_setup.code);
        if (!m_setup.launch.empty())
            m_launcher.startWith(m_setup.launch, all);
        if (isLaunched())
            m_setup.tell("Waiting for " + countOfMachines() + " launched by "
                + (m_setup.launch.empty() ? "ssh" : '"' + m_setup.launch + '"') + '.');
        else if (m_setup.machines > 0)
            sayHowToJoin(addresses);
    }

    std::string countOfMachines() const {
        return std::to_string(m_setup.machines)
            + (m_setup.machines == 1 ? " machine" : " machines");
    }

    void sayHowToJoin(const std::vector<std::string>& addresses) const {
        const std::string quote = addresses.front().starts_with('[') ? "'" : ""; // for the shell
        std::string text = "Waiting for " + countOfMachines()
            + (m_setup.machines == 1 ? ". On that machine, run" : ". On each machine, run")
            + ":  ringside-cli join " + quote + addresses.front() + quote + "\nThe code is "
            + m_setup.code;
        for (std::size_t i = 1; i < addresses.size(); ++i)
            text += (i == 1 ? "\nOther addresses of this machine: " : ", ") + addresses[i];
        m_setup.tell(text);
    }

    void order(Subject subject, std::string_view text = {}) { sendLetter(m_line, subject, text); }
    void order(Subject subject, Rank rank, const std::string& text) {
        Letter letter{subject, {}};
        letter.parts.emplace_back(std::to_string(rank));
        letter.parts.emplace_back(text);
        sendLetter(m_line, std::move(letter));
    }

    std::vector<ChildExit> collect() {
        std::vector<ChildExit> ended;
        while (const auto letter = receiveLetter(m_line))
            take(*letter, ended);
        const std::vector<std::string> ends = m_launcher.ends();
        if (!machines.empty()) // nobody needs a launcher once all are there
            return ended;
        for (const std::string& line : m_launcher.words())
            m_setup.tell(line);
        for (const std::string& end : ends)
            miss(end);
        return ended;
    }

    /// Throws Error when nobody will start the machines that are missing, or one of them cannot
    /// reach another one.
    void requireAll() const {
        if (!m_missing.empty())
            throw Error("Not all machines have joined: " + m_missing);
        if (!fault.empty())
            throw Error(fault);
    }

    /// Once more, when there is nothing else to do.
    void compareClocks() {
        using std::chrono::steady_clock;
        order(Subject::Clock);
        const auto limit = steady_clock::now() + std::chrono::seconds(1);
        for (; !m_compared && steady_clock::now() < limit; collect())
            std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }

    int port() const { return m_door.port(); }
    int descriptor() const { return ringside::descriptor(m_line); }

    /// The switchboard keeps the board of the run's leash, as nodes of this machine would.
    void share(int board) {
        if (board >= 0 && !std::exchange(m_shared, true))
            order(Subject::Board, std::to_string(board));
    }

    bool keeps = false; ///< for the next run
    int cores = 0; ///< of all machines, once they are there
    std::string fault; ///< why the run cannot begin
    std::vector<MachineRow> machines; ///< with their nodes
    std::vector<MachineLinkRow> links; ///< between them
    bool linksWereKept = false;
    std::set<Rank> alive;
    bool isNative() const { return m_setup.native; }
    char state(Rank rank) const { return m_states[static_cast<std::size_t>(rank)]; }

private:
    static constexpr auto lineName = "inproc://leader";
    static constexpr int farewellMilliseconds = 500, patienceMilliseconds = 5000;

    bool isLaunched() const { return !m_setup.hosts.empty() || !m_setup.launch.empty(); }
    void miss(const std::string& why) { m_missing += (m_missing.empty() ? "" : "; ") + why; }

    void takeRoster(const std::string& roster) {
        if (m_setup.show)
            m_setup.show(roster);
        const nlohmann::json facts = parsedJson(roster);
        const nlohmann::json none = nlohmann::json::array();
        std::vector<MachineRow> placed;
        for (const nlohmann::json& machine : facts.value("machines", none))
            if (machine.contains("first_node"))
                placed.push_back({machine.at("name"), machine.at("processor"), machine.at("cores"),
                    machine.at("round_trip_s"), machine.at("first_node"), machine.at("last_node"),
                    machine.value("clock_ahead_s", 0.0), machine.value("clock_drift", 0.0),
                    machine.value("clock_band_s", 0.0)});
        if (!placed.empty())
            machines = std::move(placed);
        linksWereKept = facts.value("links_were_kept", false);
        links.clear();
        for (const nlohmann::json& link : facts.value("links", none))
            links.push_back({link.at("from_node"), link.at("to_node"), link.at("latency_s"),
                link.at("bandwidth_bits_per_s")});
    }

    void take(const Letter& letter, std::vector<ChildExit>& ended) {
        if (letter.subject == Subject::Tell)
            m_setup.tell(std::string(letter.text(0)));
        else if (letter.subject == Subject::Roster)
            takeRoster(std::string(letter.text(0)));
        else if (letter.subject == Subject::Leave && isLaunched())
            miss(std::string(letter.text(0))); // else somebody may type on another
        else if (letter.subject == Subject::Refused)
            fault = letter.text(0);
        else if (letter.subject == Subject::Clock)
            m_compared = true;
        else if (letter.subject == Subject::Welcome)
            cores = std::stoi(std::string(letter.text(0)));
        else if (letter.subject == Subject::Exit) {
            const ChildExit end = exitFromJson(letter.text(0));
            if (alive.erase(end.rank) > 0)
                ended.push_back(end);
        } else if (letter.subject == Subject::Beat)
            takeStates(letter.text(0));
    }

    /// A letter for each rank; a blank: it is not on that machine.
    void takeStates(std::string_view states) {
        for (std::size_t i = 0; i < std::min(states.size(), m_states.size()); ++i)
            if (states[i] != ' ')
                m_states[i] = states[i];
    }

    const MachinesSetup m_setup;
    const JoinKeys m_keys;
    zmq::context_t m_context = makeContext();
    Door m_door;
    zmq::socket_t m_line;
    std::vector<char> m_states;
    bool m_shared = false, m_compared = false;
    std::thread m_thread;
    Launcher m_launcher;
    std::string m_missing; ///< why some machines will not come
};

Machines::Machines(const std::filesystem::path& directory, MachinesSetup setup)
    : m_office(std::make_unique<Office>(directory, std::move(setup))) {
    m_office->tryTheLock();
    m_office->callMachines();
}

Machines::~Machines() = default;

int Machines::port() const {
    return m_office->port();
}
std::vector<MachineRow> Machines::machines() const {
    return m_office->machines;
}
std::vector<MachineLinkRow> Machines::links() const {
    return m_office->links;
}
bool Machines::linksWereKept() const {
    return m_office->linksWereKept;
}
void Machines::dismiss() {
    m_office->keeps = false;
}
bool Machines::isReady() const {
    m_office->requireAll();
    return m_office->cores > 0;
}
int Machines::cores() const {
    return m_office->cores;
}
int Machines::descriptor() const {
    return m_office->descriptor();
}
std::vector<ChildExit> Machines::collect() {
    return m_office->collect();
}

/// Nothing but the configuration goes there: a machine starts its own program.
void Machines::spawn(Rank rank, const ChildCommand& command) {
    m_office->share(command.shared);
    m_office->alive.insert(rank);
    m_office->order(Subject::Spawn, rank, command.configuration);
}

bool Machines::signal(Rank rank, int signalNumber) {
    if (!isAlive(rank))
        return false;
    m_office->order(Subject::Signal, rank, std::to_string(signalNumber));
    return true;
}

void Machines::stop() {
    m_office->order(Subject::Stop);
}

std::vector<ChildExit> Machines::stopAndWait() {
    using std::chrono::steady_clock;
    stop();
    const auto limit = steady_clock::now() + Supervisor::unkillableTime;
    std::vector<ChildExit> ended = collect();
    while (alive() > 0 && steady_clock::now() < limit) {
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
        auto more = collect();
        std::move(more.begin(), more.end(), std::back_inserter(ended));
    }
    if (cores() > 0 && m_office->isNative())
        m_office->compareClocks();
    return ended;
}

int Machines::alive() const {
    return static_cast<int>(m_office->alive.size());
}
bool Machines::isAlive(Rank rank) const {
    return m_office->alive.contains(rank);
}
char Machines::state(Rank rank) const {
    return m_office->state(rank);
}

} // namespace ringside
