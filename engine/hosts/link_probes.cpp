// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/hosts/link_probes.h"

#include <algorithm>
#include <functional>

namespace ringside {

namespace {

bool isMuchWorse(const TrialResult& result, const TrialResult& reference) {
    constexpr double latencyFactor = 2, bandwidthFactor = 0.95;
    return result.latencyS > latencyFactor * reference.latencyS
        || result.bandwidthBitsPerS < bandwidthFactor * reference.bandwidthBitsPerS;
}

} // namespace

LinkProbes::LinkProbes(int machines) {
    for (int from = 0; from < machines; ++from)
        for (const int distance : {1, 2})
            if (const int to = (from + distance) % machines; from != to)
                m_probes[{from, to}] = {};
}

void LinkProbes::addFastPartners() {
    const std::vector<Link> all = links();
    const auto bandwidthOf = [](const Link& link) { return link.result.bandwidthBitsPerS; };
    const Link fastest = std::ranges::max(all, {}, bandwidthOf);
    const Link nearest
        = std::ranges::min(all, {}, [](const Link& link) { return link.result.latencyS; });
    std::map<int, double> sent, received, latency;
    for (const Link& link : all) {
        sent[link.from] = std::max(sent[link.from], bandwidthOf(link));
        received[link.to] = std::max(received[link.to], bandwidthOf(link));
        for (const int machine : {link.from, link.to}) {
            double& least = latency.try_emplace(machine, link.result.latencyS).first->second;
            least = std::min(least, link.result.latencyS);
        }
    }
    const auto add = [this](int from, int to) {
        if (from != to)
            m_probes.try_emplace({from, to});
    };
    constexpr double slower = 0.8, farther = 3;
    for (const auto& [machine, least] : latency) {
        if (sent[machine] < slower * bandwidthOf(fastest))
            add(machine, machine == fastest.to ? fastest.from : fastest.to);
        if (received[machine] < slower * bandwidthOf(fastest))
            add(machine == fastest.from ? fastest.to : fastest.from, machine);
        if (least > farther * nearest.result.latencyS)
            add(machine, nearest.to);
    }
}

/// Nothing while a link is unmeasured or unreachable. Of two middle values it takes the better.
std::optional<TrialResult> LinkProbes::median() const {
    std::vector<double> latencies, bandwidths;
    for (const auto& [ends, probe] : m_probes) {
        if (probe.attempts == 0 || !probe.best.fault.empty())
            return std::nullopt;
        latencies.push_back(probe.best.latencyS);
        bandwidths.push_back(probe.best.bandwidthBitsPerS);
    }
    if (latencies.empty())
        return std::nullopt;
    std::ranges::sort(latencies);
    std::ranges::sort(bandwidths, std::greater());
    const std::size_t middle = (latencies.size() - 1) / 2;
    return TrialResult{latencies[middle], bandwidths[middle], {}};
}

std::optional<LinkProbes::Request> LinkProbes::next() const {
    const std::optional<TrialResult> typical = median();
    std::optional<Request> request;
    for (const auto& [ends, probe] : m_probes) {
        const bool outlier = typical && !probe.confirmed && probe.attempts < maxAttempts
            && isMuchWorse(probe.best, *typical);
        if (probe.attempts > 0 && !outlier)
            continue;
        if (!request)
            request = Request{ends.first, {}};
        if (request->from == ends.first && request->to.size() < 2) // so that progress shows
            request->to.push_back(ends.second);
    }
    return request;
}

void LinkProbes::record(const Request& request, const std::vector<TrialResult>& results) {
    for (std::size_t i = 0; i < request.to.size(); ++i) {
        const auto found = m_probes.find({request.from, request.to[i]});
        if (found == m_probes.end())
            continue;
        Probe& probe = found->second;
        const TrialResult result
            = i < results.size() ? results[i] : TrialResult{.fault = "its address: no result"};
        if (probe.attempts++ == 0 || !result.fault.empty()) {
            probe.best = result;
            continue;
        }
        probe.confirmed = !isMuchWorse(result, probe.best) && !isMuchWorse(probe.best, result);
        probe.best.latencyS = std::min(probe.best.latencyS, result.latencyS);
        probe.best.bandwidthBitsPerS
            = std::max(probe.best.bandwidthBitsPerS, result.bandwidthBitsPerS);
    }
    if (median() && !next() && !std::exchange(m_hasFastPartners, true))
        addFastPartners();
}

void LinkProbes::remove(int machine) {
    std::erase_if(m_probes, [machine](const auto& entry) {
        return entry.first.first == machine || entry.first.second == machine;
    });
}

std::vector<LinkProbes::Link> LinkProbes::links() const {
    std::vector<Link> measured;
    for (const auto& [ends, probe] : m_probes)
        if (probe.attempts > 0)
            measured.push_back({ends.first, ends.second, probe.best});
    return measured;
}

} // namespace ringside
