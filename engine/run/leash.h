// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/coupling/host_coupling.h"

#include <limits>
#include <optional>
#include <vector>

namespace ringside {

/// How far a coupled run may go: its pace, pauses, and standing still until all nodes know of a
/// change. It decides only when a command takes effect, and nothing here waits: standing still is a
/// state.
class Leash {
public:
    static constexpr double fullSpeed = std::numeric_limits<double>::infinity();

    Leash(const std::filesystem::path& directory, int nodes, double pace)
        : m_host(directory, nodes)
        , m_pace(pace)
        , m_orders(static_cast<std::size_t>(nodes)) {
        m_host.leash().let({}); // until they begin
    }
    int nodes() const { return static_cast<int>(m_orders.size()); }
    /// The descriptor that the nodes inherit.
    int board() const { return m_host.board(); }

    /// The nodes begin.
    void begin() { letGo(); }
    /// To be called every few milliseconds, with CLOCK_MONOTONIC in ns. Any sleep before `now` must
    /// have been skipped.
    void turn(std::int64_t now);

    /// Cluster seconds a wall second, from now on.
    void setPace(double pace);
    double pace() const { return m_pace; }

    /// Everything due before the moment that is returned will happen, nothing else. The run goes on
    /// by itself once no node has an order to obey.
    Time hold();
    /// An order was sent to this node.
    void ordered(Rank rank) { ++m_orders[static_cast<std::size_t>(rank)]; }
    bool allHaveObeyed() const;
    bool hasObeyed(Rank rank) const {
        return m_host.leash().obeyedBy(rank) >= m_orders[static_cast<std::size_t>(rank)];
    }
    /// A new process takes the place of this node's: it owes nothing.
    void forgive(Rank rank) {
        m_orders[static_cast<std::size_t>(rank)] = m_host.leash().obeyedBy(rank);
    }
    /// So many ns on the wall do not count for the pace.
    void skip(std::int64_t nanoseconds) { m_since += nanoseconds; }
    /// Nothing happens then or later, whatever the pace, until this is called again.
    void stopAt(Time);
    /// The same until resume().
    Time pause();
    void resume();

    /// Everything before has happened; Time::max(): everything has.
    Time reached() const { return m_host.leash().reached(); }
    /// Nothing will happen any more.
    bool standsStill() const { return reached() == Time::max() && allHaveObeyed(); }
    /// How far the pace has taken cluster time. It also advances while no node has an event, at
    /// full speed like real time.
    Time clock() const;
    /// The latest event that has happened.
    Time latest() const { return m_host.leash().latest(); }
    bool hasFinished(Rank rank) const { return m_host.leash().hasFinished(rank); }
    /// The process of this node has ended: nobody waits for it.
    void bury(Rank rank) { m_host.leash().bury(rank); }
    /// Every frame that was sent has been taken.
    bool nothingIsUnderWay() const { return m_host.leash().nothingIsUnderWay(); }
    /// How often a node had something to report, heard or not.
    std::uint32_t reportsOf(Rank rank) const { return m_host.leash().reportsOf(rank); }

    /// While that is so, nobody leaves though all have finished: there is more to come.
    void keepOpen(bool open) { m_host.leash().keepOpen(open); }

private:
    void let();
    void letGo();

    HostLeash m_host;
    double m_pace;
    bool m_paused = false;
    bool m_idle = false; ///< the last turn() found no event on any node
    std::vector<std::uint32_t> m_orders; ///< sent so far, by rank
    std::optional<Time> m_heldAt = Time{};
    Time m_stop = Time::max();
    Time m_from; ///< where the run was when it was let go, or its pace changed
    std::int64_t m_since = 0; ///< when that was, ns
    std::int64_t m_now = 0; ///< of the last turn()
};

} // namespace ringside
