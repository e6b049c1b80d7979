// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/hosts/introduction.h"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace ringside {

struct AgentSetup {
    /// Its address, with or without port. Several, with commas between, are tried one by one.
    std::string coordinator;
    std::string code;
    Introduction machine;
    std::string nodeProgram; ///< path of ringside-node
    /// A line for people.
    std::function<void(const std::string&)> tell;
};

/// One machine's part in a run that another one leads: starts the nodes that it is told to, with
/// its own program, and passes on what they say. One thread, the program's main one.
class Agent {
public:
    explicit Agent(AgentSetup);
    ~Agent();
    Agent(const Agent&) = delete;

    /// Calls `handler` when the descriptor is readable during run(). It returns why this machine is
    /// to leave; empty: it stays.
    void watch(int descriptor, std::function<std::string()> handler);
    /// Until the run is over, and those after it for which the coordinator wants this machine, too.
    /// Throws Error: this machine was not let in, or is out; whatever it had started has ended
    /// then.
    void run();

private:
    class Work;
    struct Watch {
        int descriptor;
        std::function<std::string()> handler;
    };
    void lookAtWatches(int milliseconds);

    const AgentSetup m_setup;
    std::vector<Watch> m_watches;
    std::string m_keptLinks; ///< see RoomGuest
};

} // namespace ringside
