// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/results/host.h"

#include <functional>
#include <string>
#include <vector>

namespace ringside {

/// How to start a node.
struct ChildCommand {
    std::string program; ///< absolute path
    std::vector<std::string> arguments; ///< without the program's name; never anything secret
    std::string configuration; ///< what the child reads on its standard input, then end of file
    int shared = -1; ///< a descriptor that it inherits as 3
    std::function<void()> prepare = {}; ///< see SubprocessSetup
};

/// The end of a child.
struct ChildExit {
    Rank rank = noRank;
    bool clean = false; ///< ended by itself with exit code 0
    bool byUs = false; ///< ended by a signal that the stop protocol sent
    ProcessEnd how;
    std::string errorOutput; ///< the last 64 KiB the child wrote to stdout and stderr
};

/// Who starts the nodes of a run, notices their end, and makes sure that none is left: on this
/// machine a Supervisor. None of these calls waits for a node but stopAndWait().
class Supervision {
public:
    virtual ~Supervision() = default;

    /// Whether nodes can be started by now: other machines may have to come first. Throws Error
    /// when they will not.
    virtual bool isReady() const { return true; }
    /// Where they will be, once it is ready; none: all on this one.
    virtual std::vector<MachineRow> machines() const { return {}; }
    /// And the network between them, where nodes speak over it by themselves.
    virtual std::vector<MachineLinkRow> links() const { return {}; }
    /// Whether those were measured before an earlier run.
    virtual bool linksWereKept() const { return false; }
    /// That the nodes have, all together.
    virtual int cores() const = 0;
    /// Throws Error (a sentence) when it cannot be started.
    virtual void spawn(Rank, const ChildCommand&) = 0;
    /// Readable when collect() has something to do.
    virtual int descriptor() const = 0;
    /// Takes in what has happened; returns the children that have ended since the last call.
    virtual std::vector<ChildExit> collect() = 0;

    /// Begins to end all nodes; the caller has just asked every one politely. Again: does nothing.
    virtual void stop() = 0;
    /// The same, and collects until no child is left, or that takes too long.
    virtual std::vector<ChildExit> stopAndWait() = 0;

    /// Children whose end was not collected.
    virtual int alive() const = 0;
    virtual bool isAlive(Rank) const = 0;
    /// Sends a signal to one child (a fault on purpose). False when it is not alive.
    virtual bool signal(Rank, int signalNumber) = 0;
    /// State letter of its process (R, S, D, T, ...; man proc_pid_stat); 0 when it is not known.
    virtual char state(Rank) const = 0;
    /// Whether the child is stopped by a signal or a debugger: silent, but not dead.
    bool isStopped(Rank rank) const {
        const char letter = state(rank);
        return letter == 'T' || letter == 't';
    }
};

} // namespace ringside
