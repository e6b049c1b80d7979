// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/shaping/link_check.h"

#include <arpa/inet.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <iomanip>
#include <sstream>

namespace ringside {

namespace {

constexpr double burstBytes = 1600; ///< pass at once; see queueCommand()

struct LinkEnds {
    UniqueFd sender, receiver;
};

bool becomesReadable(const UniqueFd& socket, int milliseconds) {
    pollfd wanted{socket.get(), POLLIN, 0};
    return poll(&wanted, 1, milliseconds) > 0;
}

/// A new link drops packets until the kernel has noticed it, and TCP would retry only after a
/// second.
LinkEnds connectedEnds(const ShapedNetwork& network) {
    constexpr int attempts = 100, attemptMilliseconds = 30;
    const UniqueFd listener = network.openSocket(1);
    sockaddr_in address{.sin_family = AF_INET};
    inet_pton(AF_INET, ShapedNetwork::addressOf(1).c_str(), &address.sin_addr);
    auto* generic = reinterpret_cast<sockaddr*>(&address);
    socklen_t size = sizeof address;
    const bool listens = bind(listener.get(), generic, size) == 0 && listen(listener.get(), 1) == 0
        && getsockname(listener.get(), generic, &size) == 0;
    for (int attempt = 0; listens && attempt < attempts; ++attempt) {
        UniqueFd sender = network.openSocket(0);
        if ((connect(sender.get(), generic, size) == 0 || errno == EINPROGRESS)
            && becomesReadable(listener, attemptMilliseconds))
            return {std::move(sender),
                UniqueFd(accept4(listener.get(), nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC))};
    }
    throw ShapingUnavailable(ShapingUnavailable::Cause::WrongRate, "0");
}

/// In bit/s. It gives up after `limitSeconds`, with what has arrived.
double timedRate(const LinkEnds& ends, std::size_t bytes, double limitSeconds) {
    std::vector<char> buffer(bytes);
    const auto start = std::chrono::steady_clock::now();
    std::size_t sent = 0, received = 0;
    double seconds = 0;
    while (received < bytes && seconds < limitSeconds) {
        if (sent < bytes)
            sent += static_cast<std::size_t>(std::max<ssize_t>(
                0, send(ends.sender.get(), buffer.data(), bytes - sent, MSG_NOSIGNAL)));
        if (becomesReadable(ends.receiver, 100))
            received += static_cast<std::size_t>(
                std::max<ssize_t>(0, recv(ends.receiver.get(), buffer.data(), bytes, 0)));
        seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
    }
    return 8 * std::max(0.0, static_cast<double>(received) - burstBytes) / seconds;
}

} // namespace

/// A delay of this process can only make a transfer look slower, so a slow one is repeated.
double checkedLinkRate(const ShapedNetwork& network) {
    constexpr double tolerance = 0.05, minBytes = 8 * 1448, maxBitsPerS = 50e6;
    if (network.rates().size() < 2)
        return 1;
    const double intended = std::min(network.rates()[0], network.rates()[1]);
    if (intended > maxBitsPerS) // the plan leaves a link this fast only if it hardly matters
        return 1;
    double ratio = 0;
    for (const double seconds : {0.03, 0.06, 0.12, 0.24, 0.48}) {
        const double bytes = std::max(minBytes, intended / 8 * seconds);
        const double limit = 1 + 3 * 8 * bytes / intended;
        ratio = std::max(ratio,
            timedRate(connectedEnds(network), static_cast<std::size_t>(bytes), limit) / intended);
        if (ratio >= 1 - tolerance)
            break;
    }
    if (std::abs(ratio - 1) <= tolerance)
        return ratio;
    std::ostringstream text;
    text << std::fixed << std::setprecision(ratio < 10 ? 2 : 0) << ratio;
    throw ShapingUnavailable(ShapingUnavailable::Cause::WrongRate, text.str());
}

std::optional<ShapingUnavailable> whyShapingIsUnavailable() {
    try {
        checkedLinkRate(ShapedNetwork(std::array{1e7, 1e7}));
        return std::nullopt;
    } catch (const ShapingUnavailable& error) {
        return error;
    }
}

} // namespace ringside
