// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/strategies/shard.h"

#include "engine/collectives/compression.h"

#include <algorithm>

namespace ringside {

Shard::Shard(Node& node, const Scenario& scenario, const RunPlan& plan, bool trains)
    : m_node(node)
    , m_scenario(scenario)
    , m_plan(plan)
    , m_trains(trains)
    , m_map(scenario)
    , m_optimizer(scenario.training)
    , m_pushes(static_cast<std::size_t>(node.workers())) {
    if (!trains)
        return;
    m_weights = ownPart(firstWeights(scenario, plan), 1);
    m_optimizer = OptimizerState(scenario.training,
        ownPart(firstVelocity(scenario, plan), optimizerSlots(scenario.training)),
        firstUpdate(scenario, plan));
    m_sum.resize(m_weights.size());
}

std::vector<float> Shard::ownPart(const std::vector<float>& whole, std::int64_t perWeight) const {
    std::vector<float> own;
    for (const Parcel::Range& range : m_map.whole(index()).ranges)
        own.insert(own.end(), whole.begin() + range.first * perWeight,
            whole.begin() + (range.first + range.count) * perWeight);
    return own;
}

void Shard::addVelocity(std::span<float> whole) const {
    const std::span<const float> own = m_optimizer.values();
    if (own.empty())
        return;
    const std::int64_t perWeight = optimizerSlots(m_scenario.training);
    for (const Parcel::Range& range : m_map.whole(index()).ranges)
        std::copy_n(own.begin() + range.local * perWeight, range.count * perWeight,
            whole.begin() + range.first * perWeight);
}

void Shard::keep(Message push) {
    const auto rank = static_cast<std::size_t>(push.from());
    m_pushes[rank].push_back(std::move(push));
}

Work Shard::updateWork(Step step) {
    m_step = step;
    Work work;
    work.state = NodeState::Update;
    work.step = step;
    work.duration = Time::fromSeconds(m_plan.native ? 0 : m_scenario.architecture.updateS);
    work.job = this;
    return work;
}

void Shard::add(const Message& push) {
    if (!m_trains)
        return;
    std::span<const float> values = push.values();
    if (m_scenario.architecture.compression != Compression::None) {
        m_unpacked.resize(m_sum.size());
        unpack(m_scenario.architecture.compression, values, m_unpacked);
        values = m_unpacked;
    }
    for (const Parcel::Range& range : m_map.push(index(), push.part() / m_node.servers()).ranges) {
        const auto count = static_cast<std::size_t>(range.count);
        accumulate(std::span(m_sum).subspan(static_cast<std::size_t>(range.local), count),
            values.first(count));
        values = values.subspan(count);
    }
}

void Shard::run() {
    std::fill(m_sum.begin(), m_sum.end(), 0.0f);
    for (std::vector<Message>& parts : m_pushes) {
        for (const Message& part : parts)
            add(part);
        parts.clear();
    }
    m_optimizer.update(m_weights, m_sum,
        effectiveLearningRate(m_scenario, m_step + m_plan.origin(), m_plan.stepsPerEpoch),
        m_node.workers());
}

void Shard::done(Step step) {
    if (!m_trains || !m_plan.evaluates(m_scenario, step))
        return;
    for (const Parcel::Range& range : m_map.whole(index()).ranges)
        m_node.trace().snapshot({m_node.rank(), step, m_node.now(), range.first,
            std::span(m_weights).subspan(
                static_cast<std::size_t>(range.local), static_cast<std::size_t>(range.count))});
}

} // namespace ringside
