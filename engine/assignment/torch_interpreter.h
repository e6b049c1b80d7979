// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/python/sandbox.h"
#include "engine/script/frame_socket.h"

#include <sys/types.h>

#include <chrono>
#include <memory>

namespace ringside::python {

/// A process that runs resources/python/ringside_grading, as the judge or as a rank.
class TorchInterpreter {
public:
    class ProcessGroup;
    /// Takes ownership of the descriptors. The last interpreter of a group kills its processes.
    TorchInterpreter(std::shared_ptr<ProcessGroup>, int socket, int output,
        const std::function<bool()>& keepGoing);
    ~TorchInterpreter();
    TorchInterpreter(const TorchInterpreter&) = delete;
    TorchInterpreter& operator=(const TorchInterpreter&) = delete;

    /// The first frame, which it sends before it has seen any user code; nothing if it has ended.
    std::optional<script::ScriptFrame> awaitReady();
    /// Nothing if it has ended or does not answer. Throws RunStopped when interrupted.
    std::optional<script::ScriptFrame> read();
    void write(std::string_view payload);
    void command(const nlohmann::json& fields, std::string_view data = {});

    int descriptor() const { return m_socket.descriptor(); }
    double processorSeconds() const;
    /// The start of what it printed since the last call.
    std::string takeOutput();
    /// The last line that it printed; empty if there is none.
    std::string lastOutputLine() const;

private:
    std::function<bool()> m_keepGoing;
    std::chrono::steady_clock::time_point m_deadline;
    script::FrameSocket m_socket;
    std::shared_ptr<ProcessGroup> m_group;
    int m_output;
    pid_t m_pid = -1; ///< in a sandbox, a descendant of the started process
};

using TorchInterpreters = std::vector<std::unique_ptr<TorchInterpreter>>;

/// The permission to run PyTorch code. Create one only when the user has asked for that.
class TorchLauncher {
public:
    /// Throws ScenarioError, which says what to install.
    explicit TorchLauncher(std::function<bool()> keepGoing);

    /// As PythonLauncher::isolate().
    std::optional<SandboxProblem> isolate(const std::vector<std::filesystem::path>& hidden);
    /// Each interpreter has its own sandbox. Without sandboxes, those of one start() are forked
    /// from one process, and so share the time and memory of importing PyTorch.
    bool forks() const { return !m_command.isSandboxed; }
    /// Throws ScenarioError if PyTorch cannot be used, and MachineFailure.
    TorchInterpreters start(int count) const;

private:
    std::function<bool()> m_keepGoing;
    InterpreterCommand m_command;
};

} // namespace ringside::python
