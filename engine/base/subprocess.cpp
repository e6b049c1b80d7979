// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/subprocess.h"

#include "engine/base/error.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <ctime>

namespace ringside {

namespace {

void requireSuccess(bool succeeded) {
    if (!succeeded)
        throw Error(std::string("Cannot start a process: ") + std::strerror(errno) + '.');
}

DescriptorPair blockingPipe() {
    std::array<int, 2> ends{};
    requireSuccess(pipe2(ends.data(), O_CLOEXEC) == 0);
    return {UniqueFd(ends[0]), UniqueFd(ends[1])};
}

std::vector<char*> nullTerminated(std::vector<std::string>& texts) {
    std::vector<char*> pointers(texts.size() + 1);
    std::ranges::transform(texts, pointers.begin(), [](std::string& text) { return text.data(); });
    return pointers;
}

/// Copies them above the targets first, so that none is overwritten.
bool placeDescriptors(std::vector<int>& descriptors) {
    const auto count = static_cast<int>(descriptors.size());
    for (int& descriptor : descriptors)
        if (descriptor >= 0) {
            descriptor = fcntl(descriptor, F_DUPFD_CLOEXEC, count);
            if (descriptor < 0)
                return false;
        }
    for (int target = 0; target < count; ++target)
        if (const int source = descriptors[static_cast<std::size_t>(target)];
            source >= 0 && dup2(source, target) < 0)
            return false;
    return true;
}

/// In the child, after fork. A failure is written to `report` as an errno.
[[noreturn]] void becomeProgram(SubprocessSetup& setup, pid_t parent, int report,
    char* const* arguments, char* const* environment) {
    constexpr int notExecuted = 127;
    if (setup.group == SubprocessSetup::Group::Session)
        setsid();
    else if (setup.group == SubprocessSetup::Group::Own)
        setpgid(0, 0);
    // If the parent has ended already, nobody would send the signal.
    if (setup.diesWithParent && (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != parent))
        _exit(notExecuted);
    for (int number = 1; number < NSIG; ++number)
        static_cast<void>(std::signal(number, SIG_DFL));
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, nullptr);
    report = fcntl(report, F_DUPFD_CLOEXEC, static_cast<int>(setup.descriptors.size()));
    if (placeDescriptors(setup.descriptors)
        && (setup.folder.empty() || chdir(setup.folder.c_str()) == 0)) {
        if (setup.prepare)
            setup.prepare();
        execve(arguments[0], arguments, environment);
    }
    const int error = errno;
    [[maybe_unused]] const ssize_t written = write(report, &error, sizeof error);
    _exit(notExecuted);
}

} // namespace

DescriptorPair outputPipe() {
    DescriptorPair ends = blockingPipe();
    requireSuccess(fcntl(ends.own.get(), F_SETFL, O_NONBLOCK) == 0);
    return ends;
}

DescriptorPair socketPair(int type, bool identifiesSender) {
    std::array<int, 2> ends{};
    requireSuccess(socketpair(AF_UNIX, type | SOCK_CLOEXEC, 0, ends.data()) == 0);
    DescriptorPair pair{UniqueFd(ends[0]), UniqueFd(ends[1])};
    const int on = 1;
    requireSuccess(
        !identifiesSender || setsockopt(ends[0], SOL_SOCKET, SO_PASSCRED, &on, sizeof on) == 0);
    return pair;
}

UniqueFd memoryFile(std::string_view contents) {
    UniqueFd file(memfd_create("ringside", MFD_CLOEXEC));
    requireSuccess(file.get() >= 0);
    for (std::size_t done = 0; done < contents.size();) {
        const ssize_t count = pwrite(
            file.get(), contents.data() + done, contents.size() - done, static_cast<off_t>(done));
        requireSuccess(count > 0 || errno == EINTR);
        done += static_cast<std::size_t>(std::max<ssize_t>(count, 0));
    }
    return file;
}

UniqueFd nullDevice() {
    UniqueFd device(open("/dev/null", O_RDWR | O_CLOEXEC));
    requireSuccess(device.get() >= 0);
    return device;
}

pid_t senderOf(int socket) {
    char first = 0;
    iovec data{&first, 1};
    alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof(ucred))> control{};
    msghdr message{};
    message.msg_iov = &data;
    message.msg_iovlen = 1;
    message.msg_control = control.data();
    message.msg_controllen = control.size();
    ucred sender{-1, 0, 0};
    if (recvmsg(socket, &message, MSG_PEEK | MSG_DONTWAIT) > 0)
        if (const cmsghdr* header = CMSG_FIRSTHDR(&message);
            header && header->cmsg_type == SCM_CREDENTIALS)
            std::memcpy(&sender, CMSG_DATA(header), sizeof sender);
    return sender.pid;
}

double processorSecondsOf(pid_t pid) {
    clockid_t clock = 0;
    timespec time{};
    if (pid <= 0 || clock_getcpuclockid(pid, &clock) != 0 || clock_gettime(clock, &time) != 0)
        return 0;
    return static_cast<double>(time.tv_sec) + 1e-9 * static_cast<double>(time.tv_nsec);
}

std::vector<std::string> currentEnvironment() {
    std::vector<std::string> entries;
    for (char** entry = environ; *entry; ++entry)
        entries.emplace_back(*entry);
    return entries;
}

Subprocess::Subprocess(SubprocessSetup setup) {
    const std::vector<char*> arguments = nullTerminated(setup.arguments),
                             environment = nullTerminated(setup.environment);
    DescriptorPair report = blockingPipe();
    const pid_t parent = getpid();
    m_pid = fork();
    if (m_pid == 0)
        becomeProgram(setup, parent, report.child.get(), arguments.data(), environment.data());
    requireSuccess(m_pid > 0);
    report.child = UniqueFd();
    int error = 0;
    while (read(report.own.get(), &error, sizeof error) < 0 && errno == EINTR) { }
    if (error != 0)
        m_startError
            = "Cannot start " + setup.arguments.front() + ": " + std::strerror(error) + '.';
}

Subprocess::~Subprocess() {
    if (m_pid <= 0)
        return;
    kill(m_pid, SIGKILL);
    kill(-m_pid, SIGKILL);
    succeeds();
}

void Subprocess::requireStarted() const {
    if (!m_startError.empty())
        throw Error(m_startError);
}

bool Subprocess::succeeds() {
    int status = -1;
    while (waitpid(m_pid, &status, 0) < 0 && errno == EINTR) { }
    m_pid = -1;
    return status == 0;
}

} // namespace ringside
