// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/child_process.h"

#include "engine/base/error.h"
#include "engine/base/subprocess.h"
#include "engine/run/kernel_fallbacks.h"
#include "engine/run/supervisor.h"

#include <cerrno>
#include <csignal>
#include <cstring>
#include <fcntl.h>
#include <fstream>
#include <poll.h>
#include <sys/stat.h>
#include <sys/types.h>
#include <sys/wait.h>
#include <unistd.h>
#include <utility>
#include <vector>

namespace ringside {

namespace {

/// The kernel shoots a node before the coordinator or the window when memory runs out.
void offerToOutOfMemoryKiller() {
    const int file = open("/proc/self/oom_score_adj", O_WRONLY | O_CLOEXEC);
    if (file < 0)
        return;
    [[maybe_unused]] const ssize_t written = write(file, "500", 3);
    close(file);
}

std::vector<std::string> childEnvironment() {
    std::vector<std::string> entries = currentEnvironment();
    std::erase_if(entries, [](const std::string& entry) {
        return entry.starts_with("OMP_NUM_THREADS=") || entry.starts_with("OPENBLAS_NUM_THREADS=");
    });
    entries.insert(entries.end(), {"OMP_NUM_THREADS=1", "OPENBLAS_NUM_THREADS=1"});
    return entries;
}

} // namespace

void TailBuffer::append(const char* bytes, std::size_t count) {
    m_bytes.append(bytes, count);
    if (m_bytes.size() > 2 * m_capacity)
        m_bytes.erase(0, m_bytes.size() - m_capacity);
}

std::string TailBuffer::text() const {
    return m_bytes.size() > m_capacity ? m_bytes.substr(m_bytes.size() - m_capacity) : m_bytes;
}

ChildProcess::ChildProcess(const ChildCommand& command) {
    // The configuration is never on a disk, in the arguments or in the environment.
    const UniqueFd input = memoryFile(command.configuration);
    DescriptorPair output = outputPipe();
    SubprocessSetup setup{.arguments = command.arguments,
        .environment = childEnvironment(),
        .descriptors = {input.get(), output.child.get(), output.child.get()},
        .group = SubprocessSetup::Group::Own};
    setup.arguments.insert(setup.arguments.begin(), command.program);
    if (command.shared >= 0)
        setup.descriptors.push_back(command.shared);
    setup.prepare = [&command, inherited = static_cast<int>(setup.descriptors.size())] {
        umask(077);
        offerToOutOfMemoryKiller();
        if (command.prepare)
            command.prepare();
        closeOnExecFrom(inherited);
    };
    Subprocess process(std::move(setup));
    process.requireStarted();
    m_pidDescriptor = openExitNotifier(process.pid());
    if (m_pidDescriptor < 0)
        throw Error("Cannot start " + command.program + ": " + std::strerror(errno) + '.');
    m_pid = process.release();
    m_output = output.own.release();
}

ChildProcess::~ChildProcess() {
    if (!m_reaped) {
        signal(SIGKILL);
        signalGroup(SIGKILL);
        pollfd end{m_pidDescriptor, POLLIN, 0};
        for (int waitedMs = 0; !reap() && waitedMs < 200; waitedMs += 2)
            poll(&end, 1, 2);
    }
    close(m_pidDescriptor);
    if (m_output >= 0)
        close(m_output);
}

void ChildProcess::readOutput() {
    char bytes[4096];
    // Bounded, so that a child that never stops writing does not hold up the others.
    for (int i = 0; i < 64 && m_output >= 0; ++i) {
        const ssize_t count = read(m_output, bytes, sizeof bytes);
        if (count > 0) {
            m_tail.append(bytes, static_cast<std::size_t>(count));
        } else if (count == 0 || (errno != EAGAIN && errno != EINTR)) {
            close(m_output);
            m_output = -1;
        } else if (errno == EAGAIN) {
            return;
        }
    }
}

bool ChildProcess::signal(int number) const {
    return !m_reaped && kill(m_pid, number) == 0; // the pid is not reused before it is reaped
}

void ChildProcess::signalGroup(int number) const {
    if (!m_reaped)
        kill(-m_pid, number);
}

std::optional<ExitStatus> ChildProcess::reap() {
    acknowledgeExitNotifier(m_pidDescriptor);
    siginfo_t ended{};
    const auto id = static_cast<id_t>(m_pid);
    if (m_reaped || waitid(P_PID, id, &ended, WEXITED | WNOHANG | WNOWAIT) != 0
        || ended.si_pid == 0)
        return std::nullopt;
    // As long as the child is not reaped its number cannot belong to another group.
    signalGroup(SIGKILL);
    waitid(P_PID, id, &ended, WEXITED);
    m_reaped = true;
    while (waitpid(-m_pid, nullptr, WNOHANG) > 0) { } // orphans of the group that have come to us
    return ExitStatus{ended.si_code != CLD_EXITED, ended.si_status};
}

char ChildProcess::state() const {
    std::ifstream file("/proc/" + std::to_string(m_pid) + "/stat");
    std::string line;
    std::getline(file, line);
    const std::size_t name = line.rfind(')');
    return !m_reaped && name != std::string::npos && name + 2 < line.size() ? line[name + 2] : 0;
}

} // namespace ringside
