// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/unique_fd.h"

#include <cstdint>
#include <vector>

namespace ringside {

/// Tells whether a node on a shaped link still holds data: in ZeroMQ, in a TCP socket, or in its
/// interface's queue. It reads the kernel's counters, and never waits for a peer. It needs a
/// network namespace of its own, in which all TCP sockets of the process carry the node's messages.
class UnsentData {
public:
    /// The connections are open and idle. `handedBytes`: what ZeroMQ has been given so far. Throws
    /// Error.
    explicit UnsentData(std::int64_t handedBytes);

    bool exists(std::int64_t handedBytes);

private:
    std::int64_t bytesPastTcp() const;
    bool isQueueEmpty() const;

    std::vector<int> m_sockets; ///< ZeroMQ owns them
    UniqueFd m_netlink;
    int m_interface = 0;
    std::int64_t m_handshakeBytes = 0;
    std::int64_t m_leftBytes = 0; ///< of those handed, as far as that is known
};

} // namespace ringside
