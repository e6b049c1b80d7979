// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/partition/shard_map.h"

#include "engine/scenario/architectures.h"

#include <algorithm>

namespace ringside {

namespace {

using Range = Parcel::Range;

/// Weight matrices in layer order, then biases.
std::vector<Range> variables(const std::vector<int>& widths) {
    std::vector<Range> matrices, biases;
    std::int64_t at = 0;
    for (std::size_t layer = 0; layer + 1 < widths.size(); ++layer) {
        const std::int64_t weights = static_cast<std::int64_t>(widths[layer]) * widths[layer + 1];
        matrices.push_back({at, weights});
        biases.push_back({at + weights, widths[layer + 1]});
        at += weights + widths[layer + 1];
    }
    matrices.insert(matrices.end(), biases.begin(), biases.end());
    return matrices;
}

std::vector<Range> dealtRanges(const std::vector<int>& widths, int server, int servers) {
    const std::vector<Range> all = variables(widths);
    std::vector<Range> own;
    for (std::size_t i = static_cast<std::size_t>(server); i < all.size();
        i += static_cast<std::size_t>(servers))
        own.push_back(all[i]);
    std::ranges::sort(own, {}, &Range::first);
    std::vector<Range> joined;
    for (const Range& range : own) {
        if (!joined.empty() && joined.back().first + joined.back().count == range.first)
            joined.back().count += range.count;
        else
            joined.push_back(range);
    }
    return joined;
}

std::vector<Range> cut(std::span<const Range> ranges, Range within) {
    std::vector<Range> parts;
    for (const Range& range : ranges) {
        const std::int64_t from = std::max(range.first, within.first);
        const std::int64_t to = std::min(range.first + range.count, within.first + within.count);
        if (from < to)
            parts.push_back({from, to - from});
    }
    return parts;
}

} // namespace

Parcel::Range evenRange(Parcel::Range whole, int index, int parts) {
    const std::int64_t base = whole.count / parts, longer = whole.count % parts;
    return {whole.first + index * base + std::min<std::int64_t>(index, longer),
        base + (index < longer ? 1 : 0)};
}

int variableCount(const Scenario& scenario) {
    return 2 * (static_cast<int>(scenario.model.layers.size()) - 1);
}

std::int64_t Parcel::count() const {
    std::int64_t count = 0;
    for (const Range& range : ranges)
        count += range.count;
    return count;
}

std::vector<float> Parcel::gather(std::span<const float> whole, std::int64_t width) const {
    std::vector<float> values;
    for (const Range& range : ranges)
        if (!whole.empty())
            values.insert(values.end(), whole.begin() + range.first * width,
                whole.begin() + (range.first + range.count) * width);
    return values;
}

void Parcel::scatter(
    std::span<const float> values, std::span<float> whole, std::int64_t width) const {
    for (auto next = values.begin(); const Range& range : ranges)
        if (!values.empty())
            next = std::ranges::copy_n(
                next, range.count * width, whole.begin() + range.first * width)
                       .in;
}

ShardMap::ShardMap(const Scenario& scenario)
    : m_servers(scenario.architecture.servers)
    , m_chunks(gpusPerPush(scenario))
    , m_parameters(parameterCount(scenario.model.layers))
    , m_bytes(gradientBytes(scenario))
    , m_isStated(scenario.cluster.gradientBytes.has_value()) {
    const ArchitectureSettings& settings = scenario.architecture;
    if (settings.placement != Placement::Even) {
        m_servers = hasServers(settings.kind) ? m_servers : scenario.cluster.workers;
        for (int server = 0; server < m_servers; ++server)
            m_variables.push_back(dealtRanges(scenario.model.layers, server, m_servers));
    }
    for (const Bucket& bucket : bucketsOf(scenario))
        m_buckets.push_back(bucket);
    if (stepsOverlap(settings) && hasServers(settings.kind))
        for (const ModelUnit& unit : unitsOf(scenario))
            m_buckets.insert(m_buckets.begin(), unit);
    if (m_buckets.empty())
        m_buckets.push_back({0, m_parameters, 1});
}

Parcel ShardMap::push(int server, int index, int chunk) const {
    const ModelPart& part = bucket(index);
    const Range pushed = evenRange({part.first, part.count}, chunk, m_chunks);
    Parcel parcel;
    double share = 0; // of a stated W
    if (!m_variables.empty()) {
        parcel.ranges = cut(m_variables[static_cast<std::size_t>(server)], pushed);
        share = static_cast<double>(parcel.count()) / static_cast<double>(m_parameters);
    } else {
        parcel.ranges = {evenRange(pushed, server, m_servers)};
        share = part.fraction / m_chunks / m_servers;
    }
    parcel.size = {m_isStated ? m_bytes * share : 4 * static_cast<double>(parcel.count())};
    return parcel;
}

Parcel ShardMap::whole(int server) const {
    Parcel whole;
    for (int part = 0; part < buckets() * m_chunks; ++part) {
        const Parcel parcel = push(server, part / m_chunks, part % m_chunks);
        whole.ranges.insert(whole.ranges.end(), parcel.ranges.begin(), parcel.ranges.end());
        whole.size += parcel.size;
    }
    return whole;
}

double ShardMap::largestShare() const {
    double largest = 0;
    for (int server = 0; server < m_servers; ++server)
        largest = std::max(largest, whole(server).size.value);
    return m_bytes > 0 ? largest / m_bytes : 0;
}

} // namespace ringside
