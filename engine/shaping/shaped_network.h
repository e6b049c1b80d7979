// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/unique_fd.h"
#include "engine/shaping/shaping_unavailable.h"

#include <span>
#include <vector>

namespace ringside {

/// A network namespace per node, each linked to one switch at a rate that the kernel limits. There
/// is no route to any other network. The namespaces have no names, so the kernel removes them when
/// this object and the processes in them are gone.
class ShapedNetwork {
public:
    /// Takes each node's rate of TCP payload per direction. Throws ShapingUnavailable.
    explicit ShapedNetwork(std::span<const double> bitsPerS);

    static std::string addressOf(int node);
    /// Moves the calling process to a node, or ends it. For use between fork and exec.
    void enter(int node) const;
    const std::vector<double>& rates() const { return m_rates; }
    /// A non-blocking TCP socket of that node. Throws Error.
    UniqueFd openSocket(int node) const;

private:
    void createNamespaces();
    void enter(const UniqueFd& network) const;
    void runBatch(
        const std::string& tool, const UniqueFd& network, const std::string& commands) const;

    std::vector<double> m_rates;
    UniqueFd m_user; ///< none for root
    UniqueFd m_switch;
    std::vector<UniqueFd> m_nodes;
};

} // namespace ringside
