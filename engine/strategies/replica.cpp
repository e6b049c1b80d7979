// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/strategies/replica.h"

#include "engine/base/hash.h"
#include "engine/collectives/compression.h"

#include <cmath>

namespace ringside {

nn::Shape networkShape(const Scenario& scenario) {
    return {scenario.model.layers, static_cast<nn::Activation>(scenario.model.activation),
        static_cast<nn::Loss>(scenario.model.loss)};
}

std::vector<float> initialWeights(const Scenario& scenario) {
    return nn::initialWeights(networkShape(scenario),
        static_cast<nn::Initialisation>(scenario.model.init), scenario.seed);
}

std::vector<float> firstWeights(const Scenario& scenario, const RunPlan& plan) {
    return plan.start ? plan.start->weights : initialWeights(scenario);
}

std::vector<float> firstVelocity(const Scenario& scenario, const RunPlan& plan) {
    if (scenario.training.momentum == 0)
        return {};
    if (plan.start && !plan.start->velocity.empty())
        return plan.start->velocity;
    return std::vector<float>(
        static_cast<std::size_t>(parameterCount(scenario.model.layers)), 0.0F);
}

namespace {
nn::SgdOptions sgdOptionsWithRate(const Scenario& scenario, double learningRate) {
    return {static_cast<float>(learningRate), static_cast<float>(scenario.training.momentum),
        static_cast<float>(scenario.training.weightDecay)};
}
} // namespace

nn::SgdOptions sgdOptions(const Scenario& scenario, Step step, Step stepsPerEpoch) {
    return sgdOptionsWithRate(scenario, effectiveLearningRate(scenario, step, stepsPerEpoch));
}

HandedOut handedOut(const Scenario& scenario) {
    const ArchitectureSettings& a = scenario.architecture;
    if (a.kind == ArchitectureKind::Gossip || a.kind == ArchitectureKind::LocalSgd)
        return HandedOut::Each;
    if (!isEager(a.kind))
        return HandedOut::One;
    if (a.missedResults == MissedResults::Newest)
        return HandedOut::Each;
    return a.onDeath == OnDeath::Continue ? HandedOut::Equal : HandedOut::One;
}

Replica::Replica(
    Node& node, const Scenario& scenario, const RunPlan& plan, std::shared_ptr<const Dataset> train)
    : m_node(node)
    , m_scenario(scenario)
    , m_plan(plan)
    , m_train(std::move(train))
    , m_conditions(scenario, plan.measuredSeconds, node.rank(), plan.origin())
    , m_parameters(parameterCount(scenario.model.layers))
    , m_statedBytes(statedGradientBytes(scenario))
    , m_buckets(bucketsOf(scenario))
    , m_units(unitsOf(scenario))
    , m_shards(scenario) {
    if (scenario.architecture.compression != Compression::None)
        m_compressor.emplace(scenario, m_train != nullptr);
    if (!m_train)
        return;
    m_network.emplace(networkShape(scenario), scenario.training.batch);
    m_sampler.emplace(
        m_train->samples, scenario.cluster.workers, scenario.training.batch, scenario.seed);
    if (scenario.data.deal == Deal::ByClass)
        m_sampler->dealByClass(m_train->labels);
    m_weights = firstWeights(scenario, plan);
    m_gradient.resize(m_weights.size());
    m_sum.resize(m_weights.size());
    m_velocity = firstVelocity(scenario, plan);
}

Work Replica::gradientWork(Step step, Step k) {
    m_step = k;
    m_passes.reset();
    Work work;
    work.step = step;
    const ComputeConditions::Gradient gradient
        = m_conditions.begin(k, m_node.now(), m_node.trace());
    if (!m_plan.native) {
        work.duration = gradient.duration;
        work.factor = gradient.factor;
        work.delay = gradient.delay;
    }
    m_spoilt = !gradient.finite;
    work.job = m_train ? this : nullptr;
    return work;
}

int Replica::pieces() const {
    const bool rest = !m_buckets.empty() && m_buckets.back().ready < 1;
    return static_cast<int>(m_buckets.size()) + (rest ? 1 : 0);
}

void Replica::beginPieces(Step step) {
    m_step = step;
    m_begin = m_node.now();
    m_whole = m_conditions.begin(step, m_begin, m_node.trace());
    if (m_plan.native)
        m_whole = {.finite = m_whole.finite};
    m_spoilt = !m_whole.finite;
    m_finite = true;
    m_ahead = 0;
    m_layer = layerCount();
}

Work Replica::shareOfWork(Step step, double share) const {
    Work work;
    work.step = step;
    work.duration = Time::fromSeconds(m_whole.duration.seconds() * share);
    work.delay = Time::fromSeconds(m_whole.delay.seconds() * share);
    work.factor = m_whole.factor;
    return work;
}

Work Replica::pieceWork(Step step, int piece) {
    const auto index = static_cast<std::size_t>(piece);
    const bool isBucket = index < m_buckets.size();
    const int lowest = isBucket ? m_buckets[index].layer : 0;
    if (piece == 0)
        beginPieces(step);
    const double share = isBucket ? m_buckets[index].ready : 1;
    Work work = shareOfWork(step, share - (piece > 0 ? m_buckets[index - 1].ready : 0));
    if (m_whole.factor == 0) { // else each piece takes what it takes
        const Time due = m_begin + Time::fromSeconds(m_whole.duration.seconds() * share);
        work.duration = std::max(Time{}, due - m_node.now());
    }
    work.continues = piece > 0;
    work.unfinished = piece + 1 < pieces();
    work.job = m_train && (piece == 0 || lowest < m_layer) ? this : nullptr;
    m_passes = {layerCount(), lowest};
    return work;
}

Work Replica::forwardWork(Step step, const ModelUnit& unit) {
    const bool first = &unit == &m_units.front();
    if (first)
        beginPieces(step);
    Work work = shareOfWork(step, unit.forward);
    work.continues = !first;
    work.unfinished = true;
    work.job = m_train ? this : nullptr;
    m_passes = {unit.endLayer, layerCount()};
    return work;
}

Work Replica::backwardWork(Step step, const ModelUnit& unit) {
    Work work = shareOfWork(step, unit.backward);
    work.continues = true;
    work.unfinished = &unit != &m_units.front();
    work.job = m_train ? this : nullptr;
    m_passes = {layerCount(), unit.firstLayer};
    return work;
}

nn::Batch Replica::gatheredBatch() const {
    return {m_scenario.training.batch, m_rows.inputs, m_rows.labels, m_rows.targets};
}

void Replica::run() {
    if (!m_passes || m_ahead == 0)
        m_train->gather(m_sampler->batch(m_step + m_plan.origin(), m_node.rank()), m_rows);
    if (m_passes)
        return runPasses(*m_passes);
    m_loss = m_network->gradient(m_weights, gatheredBatch(), m_gradient);
    m_finite = std::isfinite(m_loss) && nn::allFinite(m_gradient);
    if (m_compressor && m_finite) // its time is part of the computation's
        m_compressor->compress(m_gradient);
}

void Replica::runPasses(const Passes& passes) {
    const bool ends = m_ahead < layerCount() && passes.forwardTo == layerCount();
    for (; m_ahead < passes.forwardTo; ++m_ahead)
        m_network->forward(m_weights, gatheredBatch(), m_ahead);
    if (ends) {
        m_loss = m_network->loss(gatheredBatch());
        m_finite = std::isfinite(m_loss);
    }
    while (m_layer > passes.backwardTo) {
        const std::vector<int>& widths = m_scenario.model.layers;
        const auto end = static_cast<std::size_t>(
            parameterCount({widths.begin(), widths.begin() + m_layer + 1}));
        const auto begin
            = static_cast<std::size_t>(parameterCount({widths.begin(), widths.begin() + m_layer}));
        m_network->backward(m_weights, gatheredBatch(), --m_layer, m_gradient);
        m_finite = m_finite && nn::allFinite(std::span(m_gradient).subspan(begin, end - begin));
    }
}

Vector Replica::part(std::span<float> values, const ModelPart& which) const {
    if (!values.empty())
        values = values.subspan(
            static_cast<std::size_t>(which.first), static_cast<std::size_t>(which.count));
    std::optional<double> stated;
    if (m_statedBytes)
        stated = *m_statedBytes * which.fraction;
    return Vector(values, which.count, stated);
}

void Replica::requireFinite(Step step) const {
    if (!m_spoilt && m_finite)
        return;
    throw NotFinite(
        {.topic = m_spoilt ? Topic::Spoilt : Topic::BlewUp, .node = m_node.rank(), .step = step},
        m_node.workers());
}

Replica::Outgoing Replica::push(int server, int bucket) {
    if (m_compressor)
        return {m_compressor->values(server), m_compressor->size(server)};
    const Parcel& parcel = m_shards.push(server, bucket);
    m_parcel.clear();
    for (const Parcel::Range& range : parcel.ranges)
        if (!m_gradient.empty())
            m_parcel.insert(m_parcel.end(), m_gradient.begin() + range.first,
                m_gradient.begin() + range.first + range.count);
    return {m_parcel, parcel.size};
}

void Replica::addUp(std::span<const Message> others) {
    if (m_sum.empty())
        return;
    std::ranges::fill(m_sum, 0.0f);
    for (Rank rank = 0; rank < m_node.workers(); ++rank) {
        const bool own = rank == m_node.rank();
        const std::span<const float> words = own ? compressed().values : others.front().values();
        if (!own)
            others = others.subspan(1);
        addUnpacked(m_scenario.architecture.compression, words, m_sum);
    }
}

void Replica::checkLedger() const {
    if (m_compressor && !m_compressor->balances())
        throw Error(nodeName(m_node.rank(), m_node.workers())
            + ": the sent gradients plus the residual do not match the computed gradients; this is "
              "a bug in Ringside");
}

void Replica::take(const Parcel& parcel, std::span<const float> weights) {
    if (m_weights.empty())
        return;
    for (const Parcel::Range& range : parcel.ranges) {
        const auto count = static_cast<std::size_t>(range.count);
        assign(std::span(m_weights).subspan(static_cast<std::size_t>(range.first), count),
            weights.first(count));
        weights = weights.subspan(count);
    }
}

void Replica::update(std::span<float> weights, std::span<const float> sum,
    std::span<float> velocity, double learningRate, double divisor) const {
    if (m_train)
        nn::sgdStep(weights, sum, 1.0f / static_cast<float>(divisor), velocity,
            sgdOptionsWithRate(m_scenario, learningRate));
}

void Replica::apply(std::span<const float> sum, double learningRate, double divisor) {
    update(m_weights, sum, m_velocity, learningRate, divisor);
}

void Replica::apply(
    State& state, std::span<const float> sum, double learningRate, double divisor) const {
    update(state.weights, sum, state.velocity, learningRate, divisor);
}

void Replica::apply(const ModelUnit& unit, std::span<const float> sum, Step step) {
    update(part(m_weights, unit).values(), sum, part(m_velocity, unit).values(), rate(step),
        m_node.workers());
}

void Replica::apply(const ModelUnit& unit, int share, Step step) {
    const auto own = [&](std::vector<float>& values) {
        return part(values, unit).share(share, m_node.workers()).values;
    };
    update(own(m_weights), own(m_gradient), own(m_velocity), rate(step), m_node.workers());
}

std::optional<Vector> Replica::velocityVector() {
    if (m_scenario.training.momentum == 0)
        return std::nullopt;
    return vectorOf(m_velocity);
}

void Replica::applyOwn(Step step) {
    update(m_weights, m_gradient, m_velocity, rate(step), 1);
}

void Replica::divideWeights(int replicas) {
    for (float& weight : m_weights)
        weight /= static_cast<float>(replicas);
}

std::uint64_t Replica::fingerprint() const {
    return ringside::fingerprint(m_weights);
}

void Replica::done(Step step, bool owner) {
    report(step);
    if (owner)
        handOut(step);
}

double Replica::rate(Step step) const {
    return effectiveLearningRate(m_scenario, step + m_plan.origin(), m_plan.stepsPerEpoch);
}

void Replica::report(Step step, double squaredNorm, std::uint64_t fingerprint) {
    const Node::LastCompute& compute = m_node.lastCompute();
    m_node.trace().step({.node = m_node.rank(),
        .step = step,
        .computeBegin = compute.begin,
        .computeEnd = compute.end,
        .done = m_node.now(),
        .loss = m_loss,
        .fingerprint = fingerprint,
        .realComputeSeconds = compute.realSeconds,
        .squaredNorm = m_compressor ? m_compressor->squaredNorm() : squaredNorm,
        .squaredRest = m_compressor ? m_compressor->squaredRest() : 0});
}

void Replica::tell(Step step, int unit, UnitWork work) const {
    const double size = gradientBytes(m_scenario);
    m_node.trace().memory({.node = m_node.rank(),
        .at = m_node.now(),
        .step = step,
        .work = work,
        .unit = unit,
        .own = {m_scenario.training.momentum != 0 ? 2 * size : size},
        .weights = {},
        .gradient = {size}});
}

void Replica::handOut(Step step) {
    if (evaluates(step))
        reportWeights(step);
}

void Replica::reportWeights(Step step) {
    if (m_train)
        m_node.trace().snapshot({m_node.rank(), step, m_node.now(), 0, m_weights});
}

} // namespace ringside
