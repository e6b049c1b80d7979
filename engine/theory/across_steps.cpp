// SPDX-License-Identifier: GPL-3.0-or-later
// Steps that overlap. All that one begins with is there when its backward pass begins, so that
// every cycle from there to the next backward pass is the same: exact for equal workers and links,
// whose network interfaces all do the same at the same time.
#include "engine/base/phrase.h"
#include "engine/base/time.h"
#include "engine/scenario/architectures.h"
#include "engine/theory/equations.h"
#include "engine/theory/sum.h"

#include <algorithm>
#include <vector>

namespace ringside::theory {

namespace {

/// The gradient of one unit at one network interface: what leaves at once, and how often.
struct Exchange {
    Time ready; ///< when the next may leave
    std::vector<double> segments; ///< bytes, of each time
    std::size_t next = 0; ///< segment
    int times = 0; ///< left
    BytesPerSecond rate{};
    Time latency{};
    int priority = 0;
};

/// Around the ring: 2(w-1) times a chunk, each when the one before is in. Peer to peer: once, the
/// segments to the w-1 others in turn.
Exchange exchangeOf(ArchitectureKind kind, const Constants& c, const ModelUnit& unit, Time ready) {
    const bool ring = topologyOf(kind) == Topology::Ring;
    const double bytes = unit.fraction * c.modelBytes / (ring ? c.workers : 1);
    const int copies = ring ? 1 : c.workers - 1;
    Exchange exchange{.ready = ready, .segments = {}, .times = ring ? 2 * (c.workers - 1) : 1};
    exchange.rate = {c.bandwidth};
    exchange.latency = Time::fromSeconds(c.latency);
    if (ring && (c.allreduceTable || c.racks > 1)) {
        const RingHop hop = allreduceHop(c, unit.fraction * c.modelBytes);
        exchange.rate = {bytes / hop.busy};
        exchange.latency = Time::fromSeconds(hop.seconds() - hop.busy);
    }
    constexpr double mostSegments = 1024; // of larger gradients they are counted in larger pieces
    const double most
        = std::max(c.segmentBytes > 0 ? c.segmentBytes : bytes, bytes * copies / mostSegments);
    for (double left = bytes; left > 0; left -= most)
        exchange.segments.insert(
            exchange.segments.end(), static_cast<std::size_t>(copies), std::min(left, most));
    return exchange;
}

/// One interface from the beginning of a backward pass on.
class Link {
public:
    Link(ArchitectureKind kind, const Constants& c, double computing)
        : m_in(c.units.size()) {
        const std::vector<std::int16_t> priorities = sendPriorities(c.units, c.transmit);
        for (std::size_t unit = c.units.size(); unit-- > 0;) {
            m_computed += Time::fromSeconds(c.units[unit].backward * computing);
            m_exchanges.push_back(exchangeOf(kind, c, c.units[unit], m_computed));
            m_exchanges.back().priority = priorities[unit];
        }
        std::ranges::reverse(m_exchanges);
        while (sendSegment()) { }
    }
    Time computed() const { return m_computed; } ///< the backward pass is over
    Time in(std::size_t unit) const { return m_in[unit]; } ///< its sum is there
    Time busy() const { return m_busy; } ///< something is under way

private:
    /// Of all that may leave now, the one with the highest priority, or else the longest wait. If
    /// none may, the one that will be first. Null: all is sent.
    Exchange* choose() {
        const auto goesBefore = [&](const Exchange& one, const Exchange& other) {
            const bool bothWait = one.ready <= m_now && other.ready <= m_now;
            return bothWait && one.priority != other.priority ? one.priority < other.priority
                                                              : one.ready < other.ready;
        };
        Exchange* chosen = nullptr;
        for (Exchange& one : m_exchanges)
            if (one.times > 0 && (!chosen || goesBefore(one, *chosen)))
                chosen = &one;
        return chosen;
    }
    bool sendSegment() {
        Exchange* const chosen = choose();
        if (!chosen)
            return false;
        const Time latency = chosen->latency;
        const Time start = std::max(m_now, chosen->ready);
        m_now = start + transferTime({chosen->segments[chosen->next]}, chosen->rate);
        m_busy += m_now + latency - std::max(start, m_until);
        m_until = m_now + latency;
        if (++chosen->next < chosen->segments.size())
            return true;
        chosen->next = 0;
        chosen->ready = m_until;
        if (--chosen->times == 0)
            m_in[static_cast<std::size_t>(chosen - m_exchanges.data())] = m_until;
        return true;
    }

    std::vector<Exchange> m_exchanges; ///< by unit
    std::vector<Time> m_in;
    Time m_now, m_until, m_computed, m_busy;
};

} // namespace

AcrossSteps acrossSteps(ArchitectureKind kind, const Constants& c) {
    const double computing = slowestSeconds(c);
    if (c.workers < 2)
        return {.step = computing, .last = computing, .exchange = 0};
    const Link link(kind, c, computing);
    Time forward = link.computed(), last = link.computed(), passes;
    for (std::size_t unit = 0; unit < c.units.size(); ++unit) {
        const Time pass = Time::fromSeconds(c.units[unit].forward * computing);
        forward = std::max(forward, link.in(unit)) + pass;
        last = std::max(last, link.in(unit));
        passes += pass;
    }
    return {.step = forward.seconds(),
        .last = (passes + last).seconds(),
        .exchange = link.busy().seconds()};
}

void addAcrossSteps(Sum& sum, ArchitectureKind kind, const Constants& c) {
    sum.add(Part::Communication, "K (T - t_c)",
        translatable(
            "communication not hidden by the backward pass or the next forward pass; T is the step "
            "time"),
        acrossSteps(kind, c).step - slowestSeconds(c));
}

} // namespace ringside::theory
