// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/results/snapshot_book.h"

#include "engine/scenario/architectures.h"
#include "engine/strategies/optimizer.h"
#include "engine/strategies/snapshot_layout.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ringside {

SnapshotBook::SnapshotBook(const Scenario& scenario)
    : m_parameters(parameterCount(scenario.model.layers))
    , m_values(m_parameters)
    , m_handed(handedOut(scenario)) {
    if (snapshotsOptimizerState(scenario))
        m_values += static_cast<std::int64_t>(serializedStateSize(scenario.training, m_parameters));
    if (splitsModel(scenario.architecture.kind))
        m_partition.emplace(scenario);
    for (Rank rank = 0; m_handed != HandedOut::One && rank < scenario.cluster.workers; ++rank)
        m_living[rank] = 0;
}

std::optional<SnapshotBook::Whole> SnapshotBook::add(const Snapshot& given) {
    const auto count = static_cast<std::int64_t>(given.weights.size());
    const auto living = m_living.find(given.node);
    const bool counts
        = m_handed == HandedOut::One || (living != m_living.end() && given.step >= living->second);
    if (!counts || given.step < m_next || given.firstParameter < 0
        || given.firstParameter + count > m_values)
        return std::nullopt;
    Parts& parts = m_open[given.step];
    Part& part = parts[m_handed == HandedOut::One ? 0 : given.node];
    part.at = std::max(part.at, given.at);
    part.weights.resize(static_cast<std::size_t>(m_values));
    std::ranges::copy(given.weights, part.weights.begin() + given.firstParameter);
    part.filled += count;
    return isWhole(given.step, parts) ? std::optional(take(given.step)) : std::nullopt;
}

bool SnapshotBook::isWhole(Step step, const Parts& parts) const {
    const auto isHere = [&](Rank rank) {
        const auto part = parts.find(rank);
        return part != parts.end() && part->second.filled >= m_values;
    };
    if (m_handed == HandedOut::One)
        return isHere(0);
    return std::ranges::all_of(
        m_living, [&](const auto& worker) { return worker.second > step || isHere(worker.first); });
}

SnapshotBook::Whole SnapshotBook::take(Step step) {
    Parts parts = std::move(m_open.extract(step).mapped());
    m_next = step + 1;
    Part& lowest = parts.begin()->second;
    Whole whole = m_handed == HandedOut::Each
        ? meanOf(step, parts)
        : Whole{step, lowest.at, std::move(lowest.weights), 0, {}};
    whole.optimizerState.assign(whole.weights.begin() + m_parameters, whole.weights.end());
    whole.weights.resize(static_cast<std::size_t>(m_parameters));
    if (m_partition)
        whole.weights = m_partition->assemble(whole.weights);
    return whole;
}

std::vector<SnapshotBook::Whole> SnapshotBook::depart(Rank rank, Step from) {
    std::vector<Whole> whole;
    if (m_handed == HandedOut::One)
        return whole;
    m_living.erase(rank);
    std::vector<Step> complete;
    for (auto& [step, parts] : m_open) {
        const auto part = parts.find(rank);
        if (part != parts.end() && (step >= from || part->second.filled < m_values))
            parts.erase(part);
        if (!parts.empty() && isWhole(step, parts))
            complete.push_back(step);
    }
    for (const Step step : complete)
        whole.push_back(take(step));
    return whole;
}

void SnapshotBook::rejoin(Rank rank, Step from) {
    if (m_handed != HandedOut::One)
        m_living[rank] = from;
}

/// In rank order, so that the mean does not depend on who reported first.
SnapshotBook::Whole SnapshotBook::meanOf(Step step, Parts& parts) const {
    Whole whole{step, {}, parts.begin()->second.weights, 0, {}};
    for (const auto& [node, part] : parts)
        whole.at = std::max(whole.at, part.at);
    if (parts.size() == 1)
        return whole;
    const auto replicas = static_cast<double>(parts.size());
    double squares = 0;
    for (std::size_t i = 0; i < whole.weights.size(); ++i) {
        double sum = 0;
        for (const auto& [node, part] : parts)
            sum += static_cast<double>(part.weights[i]);
        const double mean = sum / replicas;
        whole.weights[i] = static_cast<float>(mean);
        if (std::cmp_greater_equal(i, m_parameters))
            continue;
        for (const auto& [node, part] : parts)
            squares += (static_cast<double>(part.weights[i]) - mean)
                * (static_cast<double>(part.weights[i]) - mean);
    }
    whole.spread = std::sqrt(squares / replicas);
    return whole;
}

} // namespace ringside
