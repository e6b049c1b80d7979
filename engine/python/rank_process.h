// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/error.h"
#include "engine/python/python_protocol.h"

#include <sys/types.h>

#include <filesystem>
#include <functional>
#include <memory>
#include <span>

namespace ringside::python {

/// The user's code failed. what() says how, without rank or line.
class CodeError : public Error {
public:
    CodeError(const std::string& text, int sourceLine)
        : Error(text)
        , line(sourceLine) { }
    int line;
};

/// One child interpreter, in an empty folder and a process group of its own. Destruction kills the
/// group and removes the folder.
class RankProcess {
public:
    /// While this waits, `keepGoing` can end it with RunStopped.
    RankProcess(const std::string& program, std::function<bool()> keepGoing);
    ~RankProcess();
    RankProcess(const RankProcess&) = delete;
    RankProcess& operator=(const RankProcess&) = delete;

    /// Both throw CodeError if the interpreter dies, hangs or floods its output.
    Frame read();
    void write(FrameHeader, std::span<const std::byte> payload);
    /// The start of what it printed since the last call.
    std::string takeOutput();

private:
    void start(const std::string& program);
    void release();
    void transfer(std::span<std::byte> in, std::span<const std::byte> out);
    void drainOutput();
    double processorSeconds() const;
    [[noreturn]] void fail(const std::string& text) const;
    [[noreturn]] void failAfterExit() const;

    std::function<bool()> m_keepGoing;
    std::filesystem::path m_folder;
    pid_t m_pid = -1;
    int m_socket = -1, m_outputPipe = -1, m_lineFile = -1;
    std::string m_output;
    std::size_t m_outputBytes = 0;
};

/// The permission to run code. Create one only when the user has asked for that.
class PythonLauncher {
public:
    /// Uses $RINGSIDE_PYTHON, or the first python3 on PATH that has NumPy. Throws ScenarioError,
    /// which says what to install.
    explicit PythonLauncher(std::function<bool()> keepGoing = {});

    /// Interpreters that have received the source and wait for their first gradient.
    std::vector<std::unique_ptr<RankProcess>> start(
        int count, const std::string& fileName, const std::string& source) const;

private:
    std::function<bool()> m_keepGoing;
    std::string m_program;
};

} // namespace ringside::python
