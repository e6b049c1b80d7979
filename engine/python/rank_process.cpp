// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/python/rank_process.h"

#include "engine/node/node.h"
#include "engine/python/python_files.h"
#include "engine/scenario/code/python_code.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <csignal>
#include <cstring>
#include <ctime>
#include <iterator>
#include <optional>
#include <thread>
#include <utility>

namespace ringside::python {

namespace {

constexpr int maxPayloadBytes = 4 * (maxPythonValues + maxPythonWorkers) + sizeof(MessageOptions);
constexpr std::size_t inputBufferBytes = 64 << 10;
/// Most calls come within this time, and then need no poll().
constexpr timeval receiveTimeout{0, 20'000};
constexpr std::size_t keptOutputBytes = 1000, maxOutputBytes = 8 << 20;
/// Between two calls. Waiting for a processor counts as neither.
constexpr int maxBusySeconds = 10, maxIdleSeconds = 10;
constexpr int maxStartSeconds = 120;
constexpr int pollMilliseconds = 100;
/// The CUDA builds of PyTorch map several GiB of libraries.
constexpr rlim_t maxAddressSpace = 4ULL << 30, maxTorchAddressSpace = 16ULL << 30;

void requireSystemCall(bool succeeded) {
    if (!succeeded)
        throw Error(std::string("cannot start Python: ") + std::strerror(errno));
}

std::vector<char*> nullTerminated(std::vector<std::string>& texts) {
    std::vector<char*> pointers(texts.size() + 1);
    std::ranges::transform(texts, pointers.begin(), [](std::string& text) { return text.data(); });
    return pointers;
}

/// In the child, after fork: `descriptors` become 0 to 5.
[[noreturn]] void becomeInterpreter(pid_t parent, const char* folder, const InterpreterSetup& setup,
    std::array<int, 6> descriptors, char* const* arguments, char* const* environment) {
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, nullptr);
    const rlim_t addressSpace = setup.importsTorch ? maxTorchAddressSpace : maxAddressSpace;
    const rlimit memory{addressSpace, addressSpace}, noCore{0, 0};
    setrlimit(RLIMIT_AS, &memory);
    setrlimit(RLIMIT_CORE, &noCore);
    if ((setup.ownGroup && setsid() < 0) || prctl(PR_SET_PDEATHSIG, SIGKILL) != 0
        || getppid() != parent || chdir(folder) != 0)
        _exit(127);
    for (int& descriptor : descriptors) // above the targets, so that none is overwritten
        descriptor = fcntl(descriptor, F_DUPFD_CLOEXEC, 10);
    for (int target = 0; target < std::ssize(descriptors); ++target)
        dup2(descriptors[static_cast<std::size_t>(target)], target);
    execve(arguments[0], arguments, environment);
    _exit(127);
}

pid_t executeInterpreter(const InterpreterSetup& setup, const std::filesystem::path& folder,
    const std::array<int, 6>& descriptors) {
    std::vector<std::string> arguments = setup.command.arguments,
                             variables = setup.command.environment;
    arguments.insert(arguments.end(), {"-c", workerScript, setup.importsTorch ? "torch" : "numpy"});
    std::ranges::move(workerModules(), std::back_inserter(arguments));
    const std::vector<char*> argv = nullTerminated(arguments), envp = nullTerminated(variables);
    const pid_t parent = getpid();
    const pid_t child = fork();
    if (child == 0)
        becomeInterpreter(parent, folder.c_str(), setup, descriptors, argv.data(), envp.data());
    return child;
}

struct OwnedDescriptors {
    std::array<int, 4> descriptors;
    ~OwnedDescriptors() { std::ranges::for_each(descriptors, close); }
};

bool sendDescriptors(int socket, const std::array<int, 6>& descriptors) {
    char byte = 0;
    iovec data{&byte, 1};
    alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof descriptors)> control{};
    msghdr message{};
    message.msg_iov = &data;
    message.msg_iovlen = 1;
    message.msg_control = control.data();
    message.msg_controllen = control.size();
    cmsghdr* header = CMSG_FIRSTHDR(&message);
    header->cmsg_level = SOL_SOCKET;
    header->cmsg_type = SCM_RIGHTS;
    header->cmsg_len = CMSG_LEN(sizeof descriptors);
    std::memcpy(CMSG_DATA(header), descriptors.data(), sizeof descriptors);
    return sendmsg(socket, &message, MSG_NOSIGNAL) == 1;
}

/// The process that wrote the next data of a socket with SO_PASSCRED; -1 if there is none.
pid_t senderOf(int socket) {
    char first = 0;
    iovec data{&first, 1};
    alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof(ucred))> control{};
    msghdr message{};
    message.msg_iov = &data;
    message.msg_iovlen = 1;
    message.msg_control = control.data();
    message.msg_controllen = control.size();
    const cmsghdr* header = recvmsg(socket, &message, MSG_PEEK | MSG_DONTWAIT) > 0
        ? CMSG_FIRSTHDR(&message)
        : nullptr;
    if (!header || header->cmsg_type != SCM_CREDENTIALS)
        return -1;
    ucred sender{};
    std::memcpy(&sender, CMSG_DATA(header), sizeof sender);
    return sender.pid;
}

std::string mebibyteText(std::size_t bytes) {
    return std::to_string(bytes >> 20) + " MiB";
}

} // namespace

void requireValid(bool valid, const FrameHeader& header) {
    if (!valid)
        throw CodeError("made a call that Ringside does not understand", header.line);
}

std::vector<float> floatsOf(std::string_view payload) {
    std::vector<float> values(payload.size() / sizeof(float));
    if (!values.empty())
        std::memcpy(values.data(), payload.data(), values.size() * sizeof(float));
    return values;
}

ScratchFolder::ScratchFolder(const std::filesystem::path& parent) {
    std::string folder = parent / "ringside-python-XXXXXX";
    requireSystemCall(mkdtemp(folder.data()) != nullptr);
    m_path = folder;
}

ScratchFolder::~ScratchFolder() {
    std::error_code ignored;
    std::filesystem::remove_all(m_path, ignored);
}

RankProcess::RankProcess(const InterpreterSetup& setup)
    : m_keepGoing(setup.keepGoing)
    , m_folder(setup.parentFolder)
    , m_isSandboxed(setup.command.isSandboxed)
    , m_importsTorch(setup.importsTorch) {
    try {
        start(setup);
    } catch (...) {
        release();
        throw;
    }
}

RankProcess::~RankProcess() {
    release();
}

void RankProcess::start(const InterpreterSetup& setup) {
    m_lineFile = memfd_create("line", MFD_CLOEXEC);
    requireSystemCall(m_lineFile >= 0 && ftruncate(m_lineFile, sizeof(std::int32_t)) == 0);
    std::array<int, 2> sockets{-1, -1}, replies{-1, -1}, output{-1, -1};
    const int on = 1;
    const int input = open("/dev/null", O_RDONLY | O_CLOEXEC);
    const bool opened = input >= 0
        && socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, sockets.data()) == 0
        && setsockopt(sockets[0], SOL_SOCKET, SO_PASSCRED, &on, sizeof on) == 0
        && setsockopt(sockets[0], SOL_SOCKET, SO_RCVTIMEO, &receiveTimeout, sizeof receiveTimeout)
            == 0
        && socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, replies.data()) == 0
        && pipe2(output.data(), O_CLOEXEC) == 0 && fcntl(output[0], F_SETFL, O_NONBLOCK) == 0;
    m_socket = sockets[0];
    m_replySocket = replies[0];
    m_outputPipe = output[0];
    const OwnedDescriptors childEnds{{input, sockets[1], replies[1], output[1]}};
    requireSystemCall(opened);
    const std::array descriptors{input, output[1], output[1], sockets[1], m_lineFile, replies[1]};
    m_pid = setup.forkServer ? setup.forkServer->forkRank(m_folder.path(), descriptors)
                             : executeInterpreter(setup, m_folder.path(), descriptors);
    requireSystemCall(m_pid > 0);
}

pid_t RankProcess::forkRank(
    const std::filesystem::path& folder, const std::array<int, 6>& descriptors) {
    if (!sendDescriptors(m_socket, descriptors))
        failAfterExit();
    write({.operation = Operation::Fork, .arguments = {getpid()}},
        std::as_bytes(std::span(folder.native())));
    const FrameHeader reply = read().header;
    const pid_t pid = reply.as<ForkArguments>().pid;
    requireValid(reply.operation == Operation::Done && pid > 1, reply);
    return pid;
}

void RankProcess::release() {
    if (m_pid > 0) {
        kill(m_pid, SIGKILL); // it may not have its group yet
        kill(-m_pid, SIGKILL);
        waitpid(m_pid, nullptr, 0);
    }
    for (const int descriptor : {m_socket, m_replySocket, m_outputPipe, m_lineFile})
        close(descriptor);
}

Frame RankProcess::awaitReady() {
    awaitSocket(POLLIN);
    m_interpreter = senderOf(m_socket);
    const int off = 0;
    setsockopt(m_socket, SOL_SOCKET, SO_PASSCRED, &off, sizeof off);
    return read();
}

Frame RankProcess::read() {
    Frame frame;
    std::memcpy(&frame.header, take(sizeof frame.header).data(), sizeof frame.header);
    if (frame.header.payloadBytes < 0 || frame.header.payloadBytes > maxPayloadBytes)
        fail("sent a message of more than " + mebibyteText(maxPayloadBytes));
    frame.payload = take(static_cast<std::size_t>(frame.header.payloadBytes));
    return frame;
}

std::string_view RankProcess::take(std::size_t bytes) {
    if (m_inputEnd - m_inputBegin < bytes) {
        if (m_keepGoing && !m_keepGoing())
            throw RunStopped();
        m_inputEnd -= m_inputBegin;
        std::memmove(m_input.data(), m_input.data() + std::exchange(m_inputBegin, 0), m_inputEnd);
        m_input.resize(std::max({m_input.size(), bytes, inputBufferBytes}));
    }
    while (m_inputEnd - m_inputBegin < bytes) {
        const ssize_t count
            = recv(m_socket, m_input.data() + m_inputEnd, m_input.size() - m_inputEnd, 0);
        if (count > 0)
            m_inputEnd += static_cast<std::size_t>(count);
        else if (count == 0 || (errno != EAGAIN && errno != EINTR))
            failAfterExit();
        else
            awaitSocket(POLLIN);
    }
    m_inputBegin += bytes;
    return {m_input.data() + m_inputBegin - bytes, bytes};
}

void RankProcess::write(FrameHeader header, std::span<const std::byte> payload) {
    header.payloadBytes = static_cast<std::int32_t>(payload.size());
    m_reply.assign(
        reinterpret_cast<const char*>(&header), sizeof header); // one piece wakes it once
    if (!payload.empty())
        m_reply.append(reinterpret_cast<const char*>(payload.data()), payload.size());
    for (std::string_view rest = m_reply; !rest.empty();) {
        const ssize_t count
            = send(m_replySocket, rest.data(), rest.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
        if (count > 0)
            rest.remove_prefix(static_cast<std::size_t>(count));
        else if (count == 0 || (errno != EAGAIN && errno != EINTR))
            failAfterExit();
        else
            awaitSocket(POLLOUT);
    }
}

/// Meanwhile watches the interpreter.
void RankProcess::awaitSocket(short event) {
    std::optional<double> start;
    double used = 0;
    const int socket = event == POLLIN ? m_socket : m_replySocket;
    const bool isStarting = m_interpreter <= 0;
    const int busyLimit = isStarting && m_importsTorch ? maxStartSeconds : maxBusySeconds;
    // Before the first frame, a sandboxed interpreter's processor time is unknown.
    const int idleLimit
        = isStarting && (m_isSandboxed || m_importsTorch) ? maxStartSeconds : maxIdleSeconds;
    for (int idlePolls = 0;;) {
        if (m_keepGoing && !m_keepGoing())
            throw RunStopped();
        std::array<pollfd, 2> watched{{{socket, event, 0}, {m_outputPipe, POLLIN, 0}}};
        const bool timedOut = poll(watched.data(), watched.size(), pollMilliseconds) == 0;
        if (watched[0].revents != 0)
            return;
        drainOutput();
        const double before = std::exchange(used, processorSeconds());
        start = start.value_or(used);
        // Short sleeps in a loop use a little processor time.
        idlePolls += timedOut && used - before < 0.002 ? 1 : 0;
        if (m_outputBytes > maxOutputBytes)
            fail("wrote more than " + mebibyteText(maxOutputBytes) + " of output");
        if (used - *start > busyLimit)
            fail("computed for more than " + std::to_string(busyLimit)
                + " s without communicating or returning");
        if (idlePolls * pollMilliseconds > idleLimit * 1000)
            fail("slept or was blocked for more than " + std::to_string(idleLimit)
                + " s outside a call of comm");
    }
}

void RankProcess::drainOutput() {
    std::array<char, 65536> buffer{};
    const ssize_t count
        = m_outputPipe < 0 ? -1 : ::read(m_outputPipe, buffer.data(), buffer.size());
    if (count == 0)
        close(std::exchange(m_outputPipe, -1));
    if (count <= 0)
        return;
    m_outputBytes += static_cast<std::size_t>(count);
    m_output.append(buffer.data(),
        std::min(static_cast<std::size_t>(count), keptOutputBytes - m_output.size()));
}

std::string RankProcess::takeOutput() {
    drainOutput();
    if (std::exchange(m_outputBytes, 0) > m_output.size())
        m_output += " ...";
    return std::exchange(m_output, {});
}

double RankProcess::processorSeconds() const {
    clockid_t clock = 0;
    timespec time{};
    if (clock_getcpuclockid(m_interpreter > 0 ? m_interpreter : m_pid, &clock) != 0
        || clock_gettime(clock, &time) != 0)
        return 0;
    return static_cast<double>(time.tv_sec) + 1e-9 * static_cast<double>(time.tv_nsec);
}

void RankProcess::fail(const std::string& text) const {
    std::int32_t line = 0;
    throw CodeError(text, pread(m_lineFile, &line, sizeof line, 0) == sizeof line ? line : 0);
}

void RankProcess::failAfterExit() const {
    siginfo_t end{};
    const auto hasEnded = [&](int options) {
        return waitid(P_PID, static_cast<id_t>(m_pid), &end, WEXITED | WNOWAIT | options) != 0
            || end.si_pid != 0;
    };
    // A sandbox needs a moment to pass the status on.
    for (int ms = 0; m_isSandboxed && ms < maxIdleSeconds * 1000 && !hasEnded(WNOHANG); ++ms)
        std::this_thread::sleep_for(std::chrono::milliseconds(1));
    kill(m_pid, SIGKILL); // in case it only closed the socket; an exit keeps its status
    hasEnded(0);
    constexpr int signalOffset = 128;
    const bool exited = end.si_code == CLD_EXITED;
    if (exited && !(m_isSandboxed && end.si_status > signalOffset))
        fail("Python exited with code " + std::to_string(end.si_status)
            + " before the function returned");
    const int signal = exited ? end.si_status - signalOffset : end.si_status;
    fail("Python crashed with signal " + std::to_string(signal) + " (" + strsignal(signal) + ')');
}

} // namespace ringside::python
