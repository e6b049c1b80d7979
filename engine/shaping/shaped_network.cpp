// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/shaping/shaped_network.h"

#include "engine/base/subprocess.h"

#include <fcntl.h>
#include <linux/capability.h>
#include <sched.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cmath>
#include <csignal>
#include <cstring>
#include <sstream>

namespace ringside {

namespace {

using Cause = ShapingUnavailable::Cause;

/// Above the descriptors that a child process gets, which are in place before it calls enter().
constexpr int minNamespaceDescriptor = 8;

/// A user namespace would take away root's access to other users' files, such as these programs.
bool mayCreateNetworks() {
    __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
    std::array<__user_cap_data_struct, _LINUX_CAPABILITY_U32S_3> sets{};
    constexpr unsigned needed = CAP_TO_MASK(CAP_SYS_ADMIN) | CAP_TO_MASK(CAP_NET_ADMIN);
    return geteuid() == 0 && syscall(SYS_capget, &header, sets.data()) == 0
        && (sets[0].effective & needed) == needed;
}

/// A process with threads can neither create nor enter a user namespace, so a child does. It shares
/// this process's descriptors. Returns the child's result, which is 0 or an errno.
int runInChild(std::function<int()> work) {
    std::vector<std::max_align_t> stack(8192);
    const auto call
        = [](void* function) { return (*static_cast<std::function<int()>*>(function))(); };
    const pid_t child = clone(call, stack.data() + stack.size(), CLONE_FILES, &work);
    if (child < 0)
        return errno;
    int status = -1;
    while (waitpid(child, &status, __WALL) < 0 && errno == EINTR) { }
    return WIFEXITED(status) ? WEXITSTATUS(status) : EPERM;
}

/// Debian leaves sbin out of an ordinary user's PATH.
std::string networkTool(const std::string& name) {
    const char* path = std::getenv("PATH");
    std::istringstream folders(std::string(path ? path : "") + ":/usr/sbin:/sbin:/usr/bin:/bin");
    for (std::string file; std::getline(folders, file, ':');)
        if (file.starts_with('/') && access(file.append("/").append(name).c_str(), X_OK) == 0)
            return file;
    throw ShapingUnavailable(Cause::MissingTool, name);
}

UniqueFd reservedDescriptor() {
    UniqueFd reserved(fcntl(nullDevice().get(), F_DUPFD_CLOEXEC, minNamespaceDescriptor));
    if (reserved.get() < 0)
        throw Error(std::string("Cannot create shaped links: ") + std::strerror(errno) + '.');
    return reserved;
}

bool writeProcFile(const char* path, std::string_view text) {
    const UniqueFd file(open(path, O_WRONLY | O_CLOEXEC));
    return file.get() >= 0 && write(file.get(), text.data(), text.size()) >= 0;
}

bool openAs(const char* path, int descriptor) {
    const UniqueFd file(open(path, O_RDONLY | O_CLOEXEC));
    return file.get() >= 0 && dup3(file.get(), descriptor, O_CLOEXEC) >= 0;
}

std::string hardwareAddress(int node) {
    std::ostringstream text;
    text << "02:00:00:00:00:" << std::hex << node + 1;
    return text.str();
}

/// For ip in a node, with the switch's namespace as descriptor 3. Packets are not merged, so that
/// each is shaped on its own. The route keeps TCP's timers, which cannot be slowed down, and the
/// system's choice of congestion control out of the result.
std::string interfaceCommands(int node, int nodes) {
    std::ostringstream text;
    text << "link add name eth0 index 1000 address " << hardwareAddress(node)
         << " gso_max_segs 1 type veth peer name port" << node << " netns /proc/self/fd/3\n"
         << "address add " << ShapedNetwork::addressOf(node) << "/32 dev eth0\n"
         << "link set dev eth0 up\n"
         << "route add 10.77.0.0/24 dev eth0 congctl reno initcwnd 1000 initrwnd 1000 rto_min 60s "
            "quickack 1\n";
    for (int peer = 0; peer < nodes; ++peer)
        text << "neighbour add " << ShapedNetwork::addressOf(peer) << " lladdr "
             << hardwareAddress(peer) << " dev eth0\n";
    return text.str();
}

/// For tc: one first-in, first-out queue that drops nothing, with a burst of one packet. A
/// scenario's bandwidth is that of the payload, so the 66 bytes of Ethernet, IP and TCP are free.
std::string queueCommand(const std::string& device, double bitsPerS) {
    return "qdisc add dev " + device + " root stab overhead -66 tbf rate "
        + std::to_string(std::llround(bitsPerS)) + "bit burst 1600 limit 256mb\n";
}

} // namespace

ShapedNetwork::ShapedNetwork(std::span<const double> bitsPerS)
    : m_rates(bitsPerS.begin(), bitsPerS.end())
    , m_user(mayCreateNetworks() ? UniqueFd() : reservedDescriptor())
    , m_switch(reservedDescriptor()) {
    const std::string ip = networkTool("ip"), tc = networkTool("tc");
    while (m_nodes.size() < bitsPerS.size())
        m_nodes.push_back(reservedDescriptor());
    createNamespaces();
    std::string ports = "link add name switch up type bridge\n", queues;
    for (std::size_t node = 0; node < m_nodes.size(); ++node) {
        const std::string port = "port" + std::to_string(node);
        runBatch(ip, m_nodes[node],
            interfaceCommands(static_cast<int>(node), static_cast<int>(m_nodes.size())));
        runBatch(tc, m_nodes[node], queueCommand("eth0", bitsPerS[node]));
        ports += "link set dev " + port + " master switch up\n";
        queues += queueCommand(port, bitsPerS[node]);
    }
    runBatch(tc, m_switch, queues);
    runBatch(ip, m_switch, ports);
}

std::string ShapedNetwork::addressOf(int node) {
    return "10.77.0." + std::to_string(node + 1);
}

void ShapedNetwork::createNamespaces() {
    const std::string userMap = "0 " + std::to_string(geteuid()) + " 1",
                      groupMap = "0 " + std::to_string(getegid()) + " 1";
    const auto createUser = [&] {
        return unshare(CLONE_NEWUSER) == 0 && writeProcFile("/proc/self/setgroups", "deny")
            && writeProcFile("/proc/self/uid_map", userMap)
            && writeProcFile("/proc/self/gid_map", groupMap)
            && openAs("/proc/self/ns/user", m_user.get());
    };
    const auto createNetwork = [](const UniqueFd& network) {
        return unshare(CLONE_NEWNET) == 0 && openAs("/proc/self/ns/net", network.get());
    };
    const int error = runInChild([&] {
        return (m_user.get() < 0 || createUser()) && createNetwork(m_switch)
                && std::ranges::all_of(m_nodes, createNetwork)
            ? 0
            : errno;
    });
    if (error != 0)
        throw ShapingUnavailable(
            error == ENOSPC ? Cause::NamespaceLimit : Cause::Refused, std::strerror(error));
}

UniqueFd ShapedNetwork::openSocket(int node) const {
    UniqueFd reserved = reservedDescriptor();
    const int error = runInChild([&] {
        enter(node);
        const UniqueFd opened(socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
        return dup3(opened.get(), reserved.get(), O_CLOEXEC) < 0 ? errno : 0;
    });
    if (error != 0)
        throw Error(
            std::string("Cannot open a socket on a shaped link: ") + std::strerror(error) + '.');
    return reserved;
}

void ShapedNetwork::enter(int node) const {
    enter(m_nodes[static_cast<std::size_t>(node)]);
}

/// The process must never go on in the real network.
void ShapedNetwork::enter(const UniqueFd& network) const {
    if ((m_user.get() < 0 || setns(m_user.get(), CLONE_NEWUSER) == 0)
        && setns(network.get(), CLONE_NEWNET) == 0)
        return;
    constexpr std::string_view message = "setns: Operation not permitted\n";
    [[maybe_unused]] const ssize_t written = write(STDERR_FILENO, message.data(), message.size());
    _exit(1);
}

void ShapedNetwork::runBatch(
    const std::string& tool, const UniqueFd& network, const std::string& commands) const {
    const UniqueFd input = memoryFile(commands), output = memoryFile();
    Subprocess process({.arguments = {tool, "-batch", "-"},
        .environment = currentEnvironment(),
        .descriptors = {input.get(), output.get(), output.get(), m_switch.get()},
        .prepare = [&] { enter(network); }});
    if (process.succeeds())
        return;
    std::array<char, 256> text{};
    const std::string message
        = pread(output.get(), text.data(), text.size() - 1, 0) > 0 ? text.data() : "failed";
    throw ShapingUnavailable(
        message.find("not permitted") == std::string::npos ? Cause::Kernel : Cause::Refused,
        tool + ": " + message.substr(0, message.find('\n')));
}

} // namespace ringside
