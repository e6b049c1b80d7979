// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/strategies/replica.h"

#include "engine/base/hash.h"
#include "engine/collectives/compression.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/partition/chunk_map.h"
#include "engine/scenario/partition/memory_footprint.h"
#include "engine/strategies/snapshot_layout.h"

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

namespace {
bool inheritsOptimizerState(const Scenario& scenario, const RunPlan& plan) {
    return plan.start
        && plan.start->velocity.size()
        == serializedStateSize(scenario.training, parameterCount(scenario.model.layers));
}
} // namespace

std::vector<float> firstVelocity(const Scenario& scenario, const RunPlan& plan) {
    std::vector<float> state;
    if (inheritsOptimizerState(scenario, plan))
        state = plan.start->velocity;
    state.resize(static_cast<std::size_t>(
        parameterCount(scenario.model.layers) * optimizerSlots(scenario.training)));
    return state;
}

Step firstUpdate(const Scenario& scenario, const RunPlan& plan) {
    return scenario.training.optimizer != Optimizer::Sgd && inheritsOptimizerState(scenario, plan)
        ? serializedStepCount(plan.start->velocity)
        : 0;
}

HandedOut handedOut(const Scenario& scenario) {
    const ArchitectureSettings& a = scenario.architecture;
    if (exchangesWeights(a.kind))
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
    , m_optimizer(scenario.training)
    , m_buckets(bucketsOf(scenario))
    , m_units(unitsOf(scenario))
    , m_shards(scenario) {
    if (scenario.architecture.compression != Compression::None)
        m_compressor.emplace(scenario, m_train != nullptr, node.rank());
    if (!m_train)
        return;
    m_computation.emplace(scenario, networkShape(scenario), m_train, node.rank());
    if (plan.diagnostics && hasChunkValues(scenario))
        m_probe.emplace(scenario, node.rank());
    m_weights = firstWeights(scenario, plan);
    m_gradient.resize(m_weights.size());
    m_sum.resize(m_weights.size());
    if (!hasServers(scenario.architecture.kind))
        m_optimizer = OptimizerState(
            scenario.training, firstVelocity(scenario, plan), firstUpdate(scenario, plan));
}

Work Replica::gradientWork(Step step, Step k) {
    if (m_computation)
        m_computation->begin(k + m_plan.origin());
    m_passes.reset();
    Work work;
    work.step = step;
    const ComputeConditions::Gradient gradient
        = m_conditions.begin(k, m_node.now(), m_node.trace());
    work.duration = gradient.duration;
    work.factor = gradient.factor;
    work.delay = gradient.delay;
    m_spoilt = !gradient.finite;
    work.job = m_train ? this : nullptr;
    return work;
}

int Replica::pieces() const {
    const bool rest = !m_buckets.empty() && m_buckets.back().ready < 1;
    return static_cast<int>(m_buckets.size()) + (rest ? 1 : 0);
}

void Replica::beginPieces(Step step) {
    if (m_computation)
        m_computation->begin(step + m_plan.origin());
    m_begin = m_node.now();
    m_whole = m_conditions.begin(step, m_begin, m_node.trace());

    m_spoilt = !m_whole.finite;
}

/// The share of the step's compute time after which a bucket is final. With gradient accumulation
/// that happens in the last batch.
double Replica::readyShare(std::size_t bucket) const {
    return bucket < m_buckets.size() ? (batches() - 1 + m_buckets[bucket].ready) / batches() : 1;
}

Work Replica::shareOfWork(Step step, double share) const {
    Work work;
    work.step = step;
    work.duration = Time::fromSeconds(m_whole.duration.seconds() * share);
    work.delay = Time::fromSeconds(m_whole.delay.seconds() * share);
    work.factor = m_whole.factor;
    return work;
}

Work Replica::pieceWork(Step step, int piece, Step k) {
    const auto index = static_cast<std::size_t>(piece);
    const bool isBucket = index < m_buckets.size();
    const int lowest = isBucket ? m_buckets[index].layer : 0;
    if (piece == 0)
        beginPieces(k);
    const double share = readyShare(index);
    Work work = shareOfWork(step, share - (piece > 0 ? readyShare(index - 1) : 0));
    if (m_whole.factor == 0) { // else each piece takes what it takes
        const Time due = m_begin + Time::fromSeconds(m_whole.duration.seconds() * share);
        work.duration = std::max(Time{}, due - m_node.now());
    }
    work.continues = piece > 0;
    work.unfinished = piece + 1 < pieces();
    work.job = m_train && (piece == 0 || lowest < m_buckets[index - 1].layer) ? this : nullptr;
    m_passes = {layerCount(), lowest, batches() - 1};
    return work;
}

Work Replica::forwardWork(Step step, const ModelUnit& unit, int batch, int batchesBetween) {
    const bool first = batch == 0 && &unit == &m_units.front();
    if (first)
        beginPieces(step);
    Work work = shareOfWork(step, (unit.forward + batchesBetween) / batches());
    work.continues = !first;
    work.unfinished = true;
    work.job = m_train ? this : nullptr;
    m_passes = {unit.endLayer, layerCount(), batch + batchesBetween};
    return work;
}

Work Replica::backwardWork(Step step, const ModelUnit& unit, int batch) {
    Work work = shareOfWork(step, unit.backward / batches());
    work.continues = true;
    work.unfinished = batch + 1 < batches() || &unit != &m_units.front();
    work.job = m_train ? this : nullptr;
    m_passes = {layerCount(), unit.firstLayer, batch};
    return work;
}

void Replica::run() {
    if (!m_computation)
        return;
    const std::size_t finalBefore = m_computation->firstFinal();
    if (m_passes)
        m_computation->advance(*m_passes, m_weights, m_gradient);
    else
        m_computation->computeAll(m_weights, m_gradient);
    if (m_probe)
        m_probe->read(
            m_passes ? m_computation->firstFinal() : 0, finalBefore, m_weights, m_gradient);
    // Its time is part of the computation's.
    if (!m_passes && m_compressor && m_shards.chunks() == 1 && m_computation->isFinite())
        m_compressor->compress(m_gradient);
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
    if (!m_spoilt && (!m_computation || m_computation->isFinite()))
        return;
    throw NotFinite(
        {.topic = m_spoilt ? Topic::Spoilt : Topic::BlewUp, .node = m_node.rank(), .step = step},
        m_node.workers());
}

Replica::Outgoing Replica::push(int server, const Parcel& parcel) {
    if (m_compressor)
        return {m_compressor->values(server), m_compressor->size(server)};
    m_parcel = parcel.gather(m_gradient);
    return {m_parcel, parcel.size};
}

void Replica::compressOwnChunk() {
    if (!m_compressor || !m_train)
        return;
    for (int chunk = 0; chunk < m_shards.chunks(); ++chunk)
        if (chunk != m_shards.chunkOf(m_node.rank()))
            std::ranges::fill(gradient().share(chunk, m_shards.chunks()).values, 0.0F);
    m_compressor->compress(m_gradient);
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

void Replica::apply(std::span<const float> sum, double learningRate, double divisor) {
    m_optimizer.update(m_weights, sum, learningRate, divisor);
}

void Replica::apply(const ModelUnit& unit, std::span<const float> sum, Step step) {
    m_optimizer.updatePart(unit.first, weights(unit).values(), sum,
        {rate(step), static_cast<double>(m_node.workers()), step});
}

void Replica::apply(const ModelUnit& unit, int share, Step step) {
    const Share own = weights(unit).share(share, m_node.workers());
    m_optimizer.updatePart(unit.first + own.first, own.values,
        gradient(unit).share(share, m_node.workers()).values,
        {rate(step), static_cast<double>(m_node.workers()), step});
}

std::vector<Vector> Replica::restartState(OptimizerState& state) const {
    const int perWeight = optimizerSlots(m_scenario.training);
    if (perWeight == 0
        || (m_scenario.training.optimizer == Optimizer::Sgd && exchangesWeights(settings().kind)))
        return {};
    std::optional<double> stated;
    if (m_statedBytes)
        stated = *m_statedBytes * optimizerStateRatio(m_scenario);
    return {Vector(state.serialized(), m_parameters * perWeight, stated,
        state.serialized().size() - state.values().size())};
}

void Replica::applyOwn(Step step) {
    m_optimizer.update(m_weights, m_gradient, rate(step), 1);
}

void Replica::divideWeights(int replicas) {
    for (float& weight : m_weights)
        weight /= static_cast<float>(replicas);
}

std::uint64_t Replica::fingerprint() const {
    return m_plan.diagnostics ? ringside::fingerprint(m_weights) : 0;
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
    if (m_probe && !isEager(settings().kind))
        m_node.trace().candidates(m_probe->event(step, m_weights));
    m_node.trace().step({.node = m_node.rank(),
        .step = step,
        .computeBegin = compute.begin,
        .computeEnd = compute.end,
        .done = m_node.now(),
        .loss = m_computation ? m_computation->loss() : 0,
        .fingerprint = fingerprint,
        .realComputeSeconds = compute.realSeconds,
        .squaredNorm = m_compressor ? m_compressor->squaredNorm() : squaredNorm,
        .squaredRest = m_compressor ? m_compressor->squaredRest() : 0});
}

void Replica::reportContribution(Step round, std::span<const float> sum) const {
    if (m_probe)
        m_node.trace().candidates(m_probe->contribution(round, sum));
}

void Replica::tell(Step step, int unit, UnitWork work) const {
    const double size = gradientBytes(m_scenario);
    m_node.trace().memory({.node = m_node.rank(),
        .at = m_node.now(),
        .step = step,
        .work = work,
        .unit = unit,
        .own = {(1 + (m_node.servers() > 0 ? 0 : optimizerStateRatio(m_scenario))) * size},
        .weights = {},
        .gradient = {size}});
}

void Replica::handOut(Step step) {
    if (evaluates(step))
        reportWeights(step);
}

void Replica::reportWeights(Step step) {
    if (!m_train)
        return;
    if (snapshotsOptimizerState(m_scenario))
        m_node.trace().snapshot(
            {m_node.rank(), step, m_node.now(), m_parameters, m_optimizer.serialized()});
    m_node.trace().snapshot({m_node.rank(), step, m_node.now(), 0, m_weights});
}

} // namespace ringside
