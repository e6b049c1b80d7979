// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/assignment/torch_interpreter.h"

#include "engine/assignment/embedded_files.h"
#include "engine/node/node.h"
#include "engine/python/interpreters.h"
#include "engine/python/rank_process.h"
#include "engine/scenario/schema/json_text.h"
#include "engine/script/script_package.h"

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
#include <csignal>
#include <cstring>
#include <ctime>

namespace ringside::python {

namespace {

constexpr std::chrono::seconds maxTransferTime(120), maxImportTime(600);
/// Not of the address space, of which CUDA builds reserve far more than they use.
constexpr rlim_t maxDataBytes = 4ULL << 30, maxFileBytes = 64 << 20;
constexpr std::size_t shownOutputBytes = 1000;

/// Descriptor 3 has the code. From 4, each interpreter has a socket and a file for its output.
constexpr const char* bootstrapCode
    = "import os, sys; sys.path[:] = filter(None, sys.path); code = os.pread(3, 1 << 22, 0); "
      "os.close(3); exec(compile(code, '<ringside_script>', 'exec'), {})";

constexpr const char* installationProbe = R"(
import importlib.util, os, socket, sys
from ringside_script.channel import Channel
channel = Channel(socket.socket(fileno=4))
folder = os.path.dirname(os.path.dirname(importlib.util.find_spec("torch").origin))
channel.send({"op": "ready", "executable": sys.executable, "folder": folder, "prefixes": [sys.prefix, sys.base_prefix]})
channel.flush()
)";

std::string gradingCode(int count) {
    return "\nSOURCES = " + jsonText(nlohmann::json(gradingPackage())) + R"(
import gc, sys, types
gc.disable()  # until main(), which makes importing PyTorch faster
for name in ("case", "judge", "rank", "main"):
    module = sys.modules["ringside_grading." + name] = types.ModuleType("ringside_grading." + name)
    module.__package__ = "ringside_grading"
    sys.modules.setdefault("ringside_grading", types.ModuleType("ringside_grading"))
    exec(compile(SOURCES[name + ".py"], f"<ringside_script.grading.{name}>", "exec"), vars(module))
module.main()"
        + std::to_string(count) + ")\n";
}

void requireStarted(bool succeeded) {
    if (!succeeded)
        throw Error(std::string("cannot start Python: ") + std::strerror(errno));
}

std::vector<char*> argumentPointers(std::vector<std::string>& texts) {
    std::vector<char*> pointers(texts.size() + 1);
    std::ranges::transform(texts, pointers.begin(), [](std::string& text) { return text.data(); });
    return pointers;
}

/// In the child, after fork: `descriptors` become 0, 1 and so on.
[[noreturn]] void becomeTorchInterpreter(pid_t parent, const char* folder,
    std::vector<int>& descriptors, char* const* arguments, char* const* environment) {
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, nullptr);
    const rlimit data{maxDataBytes, maxDataBytes}, file{maxFileBytes, maxFileBytes}, noCore{0, 0};
    setrlimit(RLIMIT_DATA, &data);
    setrlimit(RLIMIT_FSIZE, &file);
    setrlimit(RLIMIT_CORE, &noCore);
    if (setsid() < 0 || prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != parent
        || chdir(folder) != 0)
        _exit(127);
    const auto count = static_cast<int>(descriptors.size());
    for (int& descriptor : descriptors)
        descriptor = fcntl(descriptor, F_DUPFD_CLOEXEC, count);
    for (int target = 0; target < count; ++target)
        dup2(descriptors[static_cast<std::size_t>(target)], target);
    execve(arguments[0], arguments, environment);
    _exit(127);
}

/// The process that wrote the next data of a socket with SO_PASSCRED; -1 if there is none.
pid_t writerOf(int socket) {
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
        if (const cmsghdr* header = CMSG_FIRSTHDR(&message))
            std::memcpy(&sender, CMSG_DATA(header), sizeof sender);
    return sender.pid;
}

std::string textAt(int file, off_t offset) {
    std::string text(shownOutputBytes, '\0');
    text.resize(static_cast<std::size_t>(
        std::max<ssize_t>(pread(file, text.data(), text.size(), offset), 0)));
    return text;
}

} // namespace

class TorchInterpreter::ProcessGroup {
public:
    ProcessGroup() = default;
    ~ProcessGroup() {
        if (m_leader <= 0)
            return;
        kill(m_leader, SIGKILL); // it may not have its group yet
        kill(-m_leader, SIGKILL);
        waitpid(m_leader, nullptr, 0);
    }
    ProcessGroup(const ProcessGroup&) = delete;
    ProcessGroup& operator=(const ProcessGroup&) = delete;

    bool start(InterpreterCommand command, std::vector<int> descriptors) {
        command.arguments.insert(command.arguments.end(), {"-c", bootstrapCode});
        // PyTorch asks for the user's name, and a sandbox has no /etc/passwd.
        command.environment.insert(
            command.environment.begin(), {"CUDA_VISIBLE_DEVICES=", "LOGNAME=student"});
        const std::vector<char*> arguments = argumentPointers(command.arguments),
                                 environment = argumentPointers(command.environment);
        const pid_t parent = getpid();
        m_leader = fork();
        if (m_leader == 0)
            becomeTorchInterpreter(
                parent, m_folder.path().c_str(), descriptors, arguments.data(), environment.data());
        return m_leader > 0;
    }

private:
    ScratchFolder m_folder{std::filesystem::temp_directory_path()};
    pid_t m_leader = -1;
};

namespace {

/// Starts one process with the sockets of `count` interpreters.
TorchInterpreters startProcessGroup(const InterpreterCommand& command, const std::string& code,
    int count, const std::function<bool()>& keepGoing) {
    const auto group = std::make_shared<TorchInterpreter::ProcessGroup>();
    const std::string text = script::scriptPackageLoader() + code;
    const int input = open("/dev/null", O_RDONLY | O_CLOEXEC), on = 1;
    const int file = memfd_create("ringside-grading", MFD_CLOEXEC);
    bool isOpen = input >= 0 && pwrite(file, text.data(), text.size(), 0) == std::ssize(text);
    std::vector<int> inherited{input, -1, -1, file}, temporary{input, file};
    TorchInterpreters interpreters;
    for (int i = 0; i < count && isOpen; ++i) {
        std::array<int, 2> ends{-1, -1};
        const int output = memfd_create("output", MFD_CLOEXEC);
        isOpen = output >= 0 && fcntl(output, F_SETFL, O_APPEND) == 0
            && socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) == 0
            && setsockopt(ends[0], SOL_SOCKET, SO_PASSCRED, &on, sizeof on) == 0;
        interpreters.push_back(
            std::make_unique<TorchInterpreter>(group, ends[0], output, keepGoing));
        inherited.insert(inherited.end(), {ends[1], output});
        temporary.push_back(ends[1]);
    }
    inherited[STDOUT_FILENO] = inherited[STDERR_FILENO] = isOpen ? inherited[5] : -1;
    const bool hasStarted = isOpen && group->start(command, inherited);
    const int error = errno;
    std::ranges::for_each(temporary, close);
    errno = error;
    requireStarted(hasStarted);
    return interpreters;
}

} // namespace

TorchInterpreter::TorchInterpreter(std::shared_ptr<ProcessGroup> group, int socket, int output,
    const std::function<bool()>& keepGoing)
    : m_keepGoing(keepGoing)
    , m_socket(
          socket, [this] { return m_keepGoing() && std::chrono::steady_clock::now() < m_deadline; })
    , m_group(std::move(group))
    , m_output(output) { }

TorchInterpreter::~TorchInterpreter() {
    close(m_output);
}

std::optional<script::ScriptFrame> TorchInterpreter::awaitReady() {
    const auto deadline = std::chrono::steady_clock::now() + maxImportTime;
    for (pollfd entry{descriptor(), POLLIN, 0}; poll(&entry, 1, 100) <= 0;) {
        if (!m_keepGoing())
            throw RunStopped();
        if (std::chrono::steady_clock::now() > deadline)
            return std::nullopt;
    }
    m_pid = writerOf(descriptor());
    return read();
}

std::optional<script::ScriptFrame> TorchInterpreter::read() {
    m_deadline = std::chrono::steady_clock::now() + maxTransferTime;
    std::optional<script::ScriptFrame> frame = m_socket.read();
    if (!frame && !m_keepGoing())
        throw RunStopped();
    return frame;
}

void TorchInterpreter::write(std::string_view payload) {
    m_deadline = std::chrono::steady_clock::now() + maxTransferTime;
    m_socket.write(payload);
}

void TorchInterpreter::command(const nlohmann::json& fields, std::string_view data) {
    write((jsonText(fields) + '\n').append(data));
}

double TorchInterpreter::processorSeconds() const {
    clockid_t clock = 0;
    timespec time{};
    if (m_pid <= 0 || clock_getcpuclockid(m_pid, &clock) != 0 || clock_gettime(clock, &time) != 0)
        return 0;
    return static_cast<double>(time.tv_sec) + 1e-9 * static_cast<double>(time.tv_nsec);
}

std::string TorchInterpreter::takeOutput() {
    const std::string text = textAt(m_output, 0);
    const bool isCleared = ftruncate(m_output, 0) == 0;
    return text + (text.size() == shownOutputBytes || !isCleared ? " ..." : "");
}

std::string TorchInterpreter::lastOutputLine() const {
    std::string text = textAt(
        m_output, std::max<off_t>(lseek(m_output, 0, SEEK_END) - off_t{shownOutputBytes}, 0));
    text.erase(text.find_last_not_of('\n') + 1);
    return text.empty() ? "no output" : text.substr(text.rfind('\n') + 1);
}

TorchLauncher::TorchLauncher(std::function<bool()> keepGoing)
    : m_keepGoing(std::move(keepGoing))
    , m_command(plainCommand(pythonWithTorch())) { }

std::optional<std::string> TorchLauncher::isolate(
    const std::vector<std::filesystem::path>& hidden) {
    const std::vector<std::string> bubblewrap = programsNamed("bwrap");
    if (bubblewrap.empty())
        return "bubblewrap is not installed (on Debian: apt install bubblewrap)";
    std::string reason;
    const auto probe = [&](const InterpreterCommand& command) {
        const TorchInterpreters started
            = startProcessGroup(command, installationProbe, 1, m_keepGoing);
        std::optional<script::ScriptFrame> ready = started.front()->awaitReady();
        reason = started.front()->lastOutputLine();
        return ready;
    };
    const std::optional<script::ScriptFrame> plain = probe(m_command);
    if (!plain)
        throw ScenarioError("PyTorch", m_command.arguments.front() + " does not start: " + reason);
    const nlohmann::json& fields = plain->fields;
    const PythonInstallation installation{fields.value("executable", ""),
        fields.value("folder", ""), fields.value("prefixes", std::vector<std::string>())};
    for (const InterpreterCommand& command :
        sandboxedCommands(bubblewrap.front(), installation, hidden))
        if (probe(command)) {
            m_command = command;
            return std::nullopt;
        }
    return "Python does not start under bubblewrap here (" + reason + ')';
}

TorchInterpreters TorchLauncher::start(int count, bool forks) const {
    TorchInterpreters interpreters;
    const int perProcess = forks ? count : 1;
    while (std::ssize(interpreters) < count) // they import PyTorch in parallel
        std::ranges::move(
            startProcessGroup(m_command, gradingCode(perProcess), perProcess, m_keepGoing),
            std::back_inserter(interpreters));
    for (const auto& interpreter : interpreters) {
        if (!interpreter->awaitReady())
            throw ScenarioError("PyTorch",
                "it cannot be used for grading (" + interpreter->lastOutputLine()
                    + "). Install a current version (pip install torch), or set RINGSIDE_PYTHON to "
                      "an interpreter that has one");
        interpreter->takeOutput();
    }
    return interpreters;
}

} // namespace ringside::python
