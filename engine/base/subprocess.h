// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/unique_fd.h"

#include <sys/types.h>

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace ringside {

// These throw Error if the system has no descriptor left. All descriptors close on exec.

struct DescriptorPair {
    UniqueFd own, child;
};
/// `own` reads without blocking what is written to `child`.
DescriptorPair outputPipe();
/// With `identifiesSender`, senderOf() works on `own`.
DescriptorPair socketPair(int type, bool identifiesSender = false);
/// A file that exists only in memory, positioned at its start.
UniqueFd memoryFile(std::string_view contents = {});
UniqueFd nullDevice();

/// The process that wrote the next data of a socket; -1 if there is none.
pid_t senderOf(int socket);
/// 0 if the process is gone.
double processorSecondsOf(pid_t);
std::vector<std::string> currentEnvironment();

struct SubprocessSetup {
    enum class Group : std::uint8_t { Inherited, Own, Session };

    std::vector<std::string> arguments; ///< the first is the program's path
    std::vector<std::string> environment;
    std::vector<int> descriptors; ///< become 0, 1 and so on; -1 keeps that of this process
    std::string folder; ///< empty for the current one
    Group group = Group::Session;
    bool diesWithParent = true;
    /// Runs in the child just before the program, so it must be async-signal-safe.
    std::function<void()> prepare;
};

/// A child process. Destruction kills it with its process group, and waits for it.
class Subprocess {
public:
    /// Throws Error if no process can be created.
    explicit Subprocess(SubprocessSetup);
    /// Takes over a child that was started by other means.
    explicit Subprocess(pid_t child)
        : m_pid(child) { }
    ~Subprocess();
    Subprocess(const Subprocess&) = delete;
    Subprocess& operator=(const Subprocess&) = delete;

    pid_t pid() const { return m_pid; }
    /// Throws Error if the program could not be executed. The child then exits with code 127.
    void requireStarted() const;
    /// Waits for the end, and returns whether the exit code is 0.
    bool succeeds();
    /// The caller must end and reap the process.
    pid_t release() { return std::exchange(m_pid, -1); }

private:
    pid_t m_pid = -1;
    std::string m_startError;
};

} // namespace ringside
