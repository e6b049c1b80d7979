// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/hosts/bound_book.h"
#include "engine/hosts/door.h"
#include "engine/hosts/introduction.h"
#include "engine/hosts/leash_mirror.h"
#include "engine/hosts/letter.h"
#include "engine/hosts/passage.h"
#include "engine/hosts/room.h"
#include "engine/hosts/supplies.h"

#include <filesystem>
#include <map>

namespace ringside {

/// The machines of a run meet here, on a thread of the coordinator: it lets them in, hands frames
/// from one to the other, tells each how far the others are, and stands in for their nodes at the
/// coordinator's own sockets.
class Switchboard {
public:
    struct Setup {
        std::filesystem::path directory; ///< of the coordinator's sockets
        int nodes = 0;
        int machines = 0; ///< that are awaited; 0: as many as come, and there is no run
        bool keeps = false; ///< they come back for the next run
        Introduction coordinator;
        std::vector<Supply> supplies; ///< for all machines
        bool native = false; ///< without emulation: nodes speak to each other by themselves
        bool encrypted = true; ///< then
        bool measuresAgain = false; ///< see MachinesSetup
    };
    /// `leader`: the other end of a pair is with the coordinator's main thread.
    Switchboard(zmq::context_t&, Door&, zmq::socket_t leader, Setup);

    /// Until the leader says that the run is over.
    void run();

private:
    struct Machine {
        std::string route, name;
        int cores = 0;
        std::int64_t heardAt = 0; ///< ns
        Introduction introduction = {};
        std::int64_t beatAt = 0, roundTrip = 0; ///< ns
        std::int64_t trialAt = 0, window = 0; ///< ns; see tryWindows()
        double byteTime = 0; ///< ns, of many at once from here to there and back
        int echoes = 0; ///< of this trial
        bool lost = false;
        bool ready = false; ///< it has what its nodes will read
    };
    /// Of a node elsewhere, at the coordinator's socket.
    struct NodeConnection {
        int machine;
        std::string route;
        zmq::socket_t socket;
    };

    void wait();
    void turn();
    void obey(Letter&&);
    void forward(Letter&&);
    void spawn(int machine, Rank, Letter&&);
    void take(const std::string& route, Letter&&);
    void take(int machine, Letter&&);
    void greet(const std::string& route, std::string_view introduction);
    void admit(const std::string& route, const Introduction&);
    void supply(int machine, const Letter& wish);
    void beginWhenReady();
    void begin();
    void takeEcho(int machine, std::string_view stamp);
    bool isComplete() const;
    void tellRoster();
    std::string_view plan() const { return m_setup.keeps ? "again" : ""; }
    void passFrames(int machine, Letter&&);
    bool isOfTheDead(const Passage&) const;
    void passControl(int machine, Letter&&);
    void answerNodes();
    void hearOfTheDead();
    void tellNews();
    void tellWord(int machine, const BoundWord&);
    void lookAfterMachines();
    void openRoom();
    void lookAfterRoom();
    void tellProgress();
    void tellClock(int machine, const std::string& route);
    bool beat(int machine, std::size_t bytes = 0);
    bool tryWindows(int machine);
    void endTrial(Machine&);
    void lose(int machine, const std::string& why);
    void loseAll(const std::string& why);
    std::string traffic() const;
    void tellLoss(Rank);
    bool send(int machine, Letter&&);
    bool send(int machine, Subject subject, std::string_view text = {}) {
        return sendLetter(m_door.machines(), subject, text, at(machine).route);
    }
    int machines() const { return static_cast<int>(m_machines.size()); }
    Machine& at(int machine) { return m_machines[static_cast<std::size_t>(machine)]; }
    int numberOf(const std::string& route) const;
    std::string nameFor(const std::string& name) const;

    zmq::context_t& m_context;
    Door& m_door;
    zmq::socket_t m_leader;
    const Setup m_setup;
    zmq::socket_t m_telemetry;
    std::vector<Machine> m_machines;
    std::map<std::string, NodeConnection> m_nodes; ///< by machine and route
    std::optional<BoundBook> m_book; ///< once all machines are there
    std::optional<LeashMirror> m_leash; ///< once the first node is started
    std::optional<Room> m_room; ///< without emulation, once all machines are there
    std::int64_t m_nextClock = 0; ///< ns
    Room::Progress m_toldProgress;
    std::int64_t m_nextProgressLine = 0; ///< ns
    bool m_roomTold = false; ///< what was found out before the run
    bool m_comparing = false; ///< clocks, for the last time
    struct Process {
        int incarnation = 0; ///< how often this rank was started anew
        bool buried = false;
    };
    std::vector<Process> m_processes; ///< by rank
    std::int64_t m_nextBeat = 0;
    std::int64_t m_words = 0, m_bytes = 0; ///< to machines; of frames between them
    const std::int64_t m_opened; ///< ns
    bool m_begun = false, m_over = false;
    std::string m_farewell; ///< as the leader has it
};

} // namespace ringside
