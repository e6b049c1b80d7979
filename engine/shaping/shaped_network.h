// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/error.h"
#include "engine/base/unique_fd.h"

#include <cstdint>
#include <optional>
#include <span>

namespace ringside {

/// This system cannot provide shaped links.
class ShapingUnavailable : public Error {
public:
    enum class Cause : std::uint8_t {
        MissingTool, ///< ip or tc
        Forbidden, ///< user or network namespaces, as in containers
        AppArmor, ///< as on Ubuntu 24.04
        Kernel, ///< ip or tc failed, for example without the module veth or sch_tbf
    };
    ShapingUnavailable(Cause, std::string detail);

    Cause cause() const { return m_cause; }
    /// The tool's name, or the system's own message.
    const std::string& detail() const { return m_detail; }

private:
    Cause m_cause;
    std::string m_detail;
};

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

private:
    void createNamespaces();
    void enter(const UniqueFd& network) const;
    void runBatch(
        const std::string& tool, const UniqueFd& network, const std::string& commands) const;

    UniqueFd m_user, m_switch;
    std::vector<UniqueFd> m_nodes;
};

/// Builds one link to find out, which takes some tens of milliseconds.
std::optional<ShapingUnavailable> whyShapingIsUnavailable();

} // namespace ringside
