// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/shaping/shaped_network.h"

#include "engine/base/subprocess.h"

#include <fcntl.h>
#include <sched.h>
#include <sys/wait.h>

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

std::string unavailableText(Cause cause, const std::string& detail) {
    const std::string manual = " For a remedy, see \"Measure on real links\" in the manual. The "
                               "example `measured` needs no shaped links.";
    switch (cause) {
    case Cause::MissingTool:
        return "Shaped links need the program " + detail
            + ". Install the package iproute2 (on Fedora: iproute-tc).";
    case Cause::Forbidden:
        return "This system forbids the user and network namespaces that shaped links need ("
            + detail + ")." + manual;
    case Cause::AppArmor:
        return "AppArmor restricts the user namespaces that shaped links need (" + detail + ")."
            + manual;
    case Cause::Kernel:
        break;
    }
    return "The kernel could not set up a shaped link (" + detail + ")." + manual;
}

Cause causeOfRefusal() {
    const UniqueFd setting(
        open("/proc/sys/kernel/apparmor_restrict_unprivileged_userns", O_RDONLY | O_CLOEXEC));
    char digit = '0';
    const bool isRestricted = read(setting.get(), &digit, 1) == 1 && digit != '0';
    const bool isContainer
        = access("/.dockerenv", F_OK) == 0 || access("/run/.containerenv", F_OK) == 0;
    return isRestricted && !isContainer ? Cause::AppArmor : Cause::Forbidden;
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

struct NamespaceRequest {
    std::string userMap, groupMap;
    int user = -1;
    std::vector<int> networks;
};

bool writeProcFile(const char* path, std::string_view text) {
    const UniqueFd file(open(path, O_WRONLY | O_CLOEXEC));
    return file.get() >= 0 && write(file.get(), text.data(), text.size()) >= 0;
}

bool openAs(const char* path, int descriptor) {
    const UniqueFd file(open(path, O_RDONLY | O_CLOEXEC));
    return file.get() >= 0 && dup3(file.get(), descriptor, O_CLOEXEC) >= 0;
}

/// Runs in a child that shares its parent's descriptor table. Returns 0 or errno.
int openNamespaces(void* argument) {
    const auto& request = *static_cast<const NamespaceRequest*>(argument);
    if (unshare(CLONE_NEWUSER) != 0 || !writeProcFile("/proc/self/setgroups", "deny")
        || !writeProcFile("/proc/self/uid_map", request.userMap)
        || !writeProcFile("/proc/self/gid_map", request.groupMap)
        || !openAs("/proc/self/ns/user", request.user))
        return errno;
    for (const int network : request.networks)
        if (unshare(CLONE_NEWNET) != 0 || !openAs("/proc/self/ns/net", network))
            return errno;
    return 0;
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

ShapingUnavailable::ShapingUnavailable(Cause cause, std::string detail)
    : Error(unavailableText(cause, detail))
    , m_cause(cause)
    , m_detail(std::move(detail)) { }

ShapedNetwork::ShapedNetwork(std::span<const double> bitsPerS)
    : m_user(reservedDescriptor())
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

/// A process with threads cannot create a user namespace, so a child does.
void ShapedNetwork::createNamespaces() {
    NamespaceRequest request{"0 " + std::to_string(geteuid()) + " 1",
        "0 " + std::to_string(getegid()) + " 1", m_user.get(), {m_switch.get()}};
    for (const UniqueFd& node : m_nodes)
        request.networks.push_back(node.get());
    std::vector<std::max_align_t> stack(8192);
    const pid_t child = clone(openNamespaces, stack.data() + stack.size(), CLONE_FILES, &request);
    if (child < 0)
        throw ShapingUnavailable(Cause::Forbidden, std::strerror(errno));
    int status = -1;
    while (waitpid(child, &status, __WALL) < 0 && errno == EINTR) { }
    const int error = WIFEXITED(status) ? WEXITSTATUS(status) : EPERM;
    if (error == ENOSPC)
        throw ShapingUnavailable(
            Cause::Forbidden, "user.max_user_namespaces, user.max_net_namespaces");
    if (error != 0)
        throw ShapingUnavailable(causeOfRefusal(), std::strerror(error));
}

void ShapedNetwork::enter(int node) const {
    enter(m_nodes[static_cast<std::size_t>(node)]);
}

/// The process must never go on in the real network.
void ShapedNetwork::enter(const UniqueFd& network) const {
    if (setns(m_user.get(), CLONE_NEWUSER) == 0 && setns(network.get(), CLONE_NEWNET) == 0)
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
        message.find("not permitted") == std::string::npos ? Cause::Kernel : causeOfRefusal(),
        tool + ": " + message.substr(0, message.find('\n')));
}

std::optional<ShapingUnavailable> whyShapingIsUnavailable() {
    try {
        const ShapedNetwork network(std::array{1e7});
        return std::nullopt;
    } catch (const ShapingUnavailable& error) {
        return error;
    }
}

} // namespace ringside
