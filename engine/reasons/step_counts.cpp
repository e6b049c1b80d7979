// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/reasons/step_counts.h"

#include "engine/reasons/step_parts.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/presets/cluster_links.h"
#include "engine/sim/simulation.h"
#include "engine/strategies/run_plan.h"
#include "engine/theory/model.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <ranges>

namespace ringside {

namespace {

class MessageCounter final : public TraceSink {
public:
    explicit MessageCounter(const Scenario& scenario)
        : m_scenario(scenario)
        , m_chains(static_cast<std::size_t>(scenario.cluster.workers + serverCount(scenario))) { }

    void message(const MessageEvent& event) override {
        if (info(event.kind).control)
            return;
        extendChain(event);
        const int workers = m_scenario.cluster.workers;
        const double bytes = event.bytes.value;
        if (event.to >= workers)
            m_bytes[{LinkOwner::Server, -event.to}] += bytes;
        m_bytes[{event.from < workers ? LinkOwner::Worker : LinkOwner::Server, event.from}]
            += bytes;
        if (const int rack = event.from / m_rackSize;
            m_usesUplinks && event.from < workers && rack != event.to / m_rackSize)
            m_bytes[{LinkOwner::Rack, rack}] += bytes;
    }
    void state(const StateEvent& /*event*/) override { }
    void step(const StepEvent& /*event*/) override { }
    void snapshot(const Snapshot& /*part*/) override { }

    StepCounts perStep(double steps) const {
        StepCounts counts{.hops = m_longestChain / steps};
        double longest = 0;
        for (const auto& [link, bytes] : m_bytes) // of equal links, the shared one comes last
            if (const double seconds = bytes / bandwidthOf(link.first); seconds > 0.999 * longest) {
                longest = std::max(longest, seconds);
                counts.busiestLink = link.first;
                counts.linkBytes = bytes / steps;
            }
        return counts;
    }

private:
    struct Chain {
        Time end;
        int hops = 0;
    };

    /// A message continues the longest chain that had reached its sender when it was sent.
    void extendChain(const MessageEvent& event) {
        int hops = 1;
        for (const Chain& chain :
            m_chains[static_cast<std::size_t>(event.from)] | std::views::reverse)
            if (chain.end <= event.queued) {
                hops += chain.hops;
                break;
            }
        std::vector<Chain>& arrived = m_chains[static_cast<std::size_t>(event.to)];
        if (arrived.empty() || hops > arrived.back().hops)
            arrived.push_back({event.delivered, hops});
        m_longestChain = std::max(m_longestChain, hops);
    }

    double bandwidthOf(LinkOwner owner) const {
        const ClusterSettings& cluster = m_scenario.cluster;
        if (owner == LinkOwner::Worker)
            return cluster.bandwidthBitsPerS;
        const bool hasLinkPerWorker = owner == LinkOwner::Rack && !cluster.betweenRacks.shared;
        return networkSpeed(cluster).bandwidthBitsPerS * (hasLinkPerWorker ? m_rackSize : 1);
    }

    const Scenario& m_scenario;
    int m_rackSize = rackSize(m_scenario);
    bool m_usesUplinks = usesUplinks(m_scenario);
    std::vector<std::vector<Chain>> m_chains; ///< by node, each longer than the one before
    int m_longestChain = 0;
    /// By link. A server's incoming link has its negated rank.
    std::map<std::pair<LinkOwner, int>, double> m_bytes;
};

/// Links that differ in nothing and only have a latency, so that messages arrive hop by hop.
Scenario withOnlyLatency(const Scenario& scenario, double latency) {
    Scenario plain = withoutCauses(scenario, StepPart::Transfer);
    plain.cluster.latencyS = plain.cluster.betweenRacks.latencyS = latency;
    plain.architecture.overlap = Overlap::None;
    return plain;
}

theory::Constants constantsOfStep(const Scenario& scenario) {
    return theory::constantsOf(scenario, globalBatch(scenario), 1, {});
}

bool hasHops(const Scenario& scenario) {
    return !hasFeature(executedKind(scenario), HasStages) && !scenario.model.transformer;
}

} // namespace

StepCounts formulaCounts(const Scenario& scenario) {
    const ArchitectureKind kind = scenario.architecture.kind;
    const auto stepAt = [&](double latency) {
        return theory::stepSeconds(kind, constantsOfStep(withOnlyLatency(scenario, latency)));
    };
    constexpr double latency = 1000; // so that nothing hides it
    StepCounts counts{.hops = hasHops(scenario) ? stepAt(2 * latency) - stepAt(latency) : 0};
    counts.hops /= latency;
    if (hasServers(kind)) {
        counts.busiestLink = LinkOwner::Server;
        counts.linkBytes = gradientBytes(scenario) * scenario.cluster.workers
            / gpusPerPush(scenario) / serverCount(scenario);
    } else if (!usesUplinks(scenario)) {
        counts.linkBytes = theory::predict(kind, constantsOfStep(scenario)).bytesPerStepWorker;
    }
    return counts;
}

StepCounts stepCounts(const Scenario& scenario) {
    constexpr double maxMessages = 3e5, usualMessages = 2e4;
    constexpr int maxWorkers = 1024; // the simulator's memory grows with their square
    constexpr double maxExchanges = 12; // whole cycles of most gossip graphs
    Scenario plain = withOnlyLatency(scenario, 1e-3);
    const Step period = localStepCount(plain.architecture);
    const double messages = static_cast<double>(period * plain.cluster.workers)
        * theory::predict(plain.architecture.kind, constantsOfStep(plain)).messagesPerStepWorker;
    if (messages > maxMessages || plain.cluster.workers > maxWorkers)
        return formulaCounts(scenario);
    const Step steps
        = period * static_cast<Step>(std::clamp(usualMessages / (messages + 1), 1.0, maxExchanges));
    plain.training.steps = steps;
    MessageCounter counter(scenario);
    Simulation(plain, planOf(plain, steps * globalBatch(plain), 0), nullptr, counter).run();
    StepCounts counts = counter.perStep(static_cast<double>(steps));
    const auto perExchange = static_cast<double>(period); // a last round may add a few
    counts.hops = hasHops(scenario) ? std::round(counts.hops * perExchange) / perExchange : 0;
    return counts;
}

} // namespace ringside
