// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/python/model_calls.h"

#include "engine/trace/pass_timeline.h"

#include <nlohmann/json.hpp>

#include <utility>

namespace ringside::python {

namespace {

using std::to_string;

int chunkOf(const ModelPartition& partition, int layer) {
    int chunk = 0;
    while (layer >= partition.layersOf(chunk).end)
        ++chunk;
    return chunk;
}

std::string passText(int layer, int microbatch) {
    return "layer " + to_string(layer) + ", micro-batch " + to_string(microbatch);
}

} // namespace

ModelCalls::ModelCalls(Node& node, Stage& stage)
    : m_node(node)
    , m_stage(stage) {
    for (const LayerShard& shard : m_partition.shardsOf(node.rank()))
        m_shards[shard.layer] = shard;
    m_passesLeft = static_cast<int>(m_shards.size()) * m_partition.grid().microbatches;
}

std::string ModelCalls::layout() const {
    const ParallelGrid& grid = m_partition.grid();
    const GridPosition& at = m_stage.position();
    nlohmann::json shards = nlohmann::json::array();
    for (const auto& [layer, shard] : m_shards)
        shards.push_back({layer, shard.inputs, shard.outputs});
    return nlohmann::json{{"stage", at.stage}, {"num_stages", grid.stages},
        {"tensor_rank", at.tensorRank}, {"tensor_size", grid.tensorRanks}, {"replica", at.replica},
        {"num_replicas", grid.replicas}, {"num_layers", m_partition.layers()},
        {"num_microbatches", grid.microbatches}, {"samples", m_partition.microbatchSize()},
        {"shards", shards}}
        .dump();
}

Task<std::span<const float>> ModelCalls::serve(const Frame& frame) {
    const FrameHeader& header = frame.header;
    const ModelCall call = header.as<ModelArguments>().call;
    const int microbatch = header.as<ModelArguments>().microbatch;
    requireValid(microbatch >= 0 && microbatch < m_partition.grid().microbatches
            && call >= ModelCall::Input && call <= ModelCall::Apply,
        header);
    if (call == ModelCall::Gradient)
        co_return gradientOf(header);
    if (m_applied)
        throw CodeError("model.apply() has already ended this step", header.line);
    if (call == ModelCall::Input) {
        requireOwn(0, header.line);
        m_model.loadInput(microbatch);
    } else if (call == ModelCall::Loss) {
        applyLoss(frame);
    } else if (call == ModelCall::Apply) {
        apply(frame);
    } else {
        static_assert(
            static_cast<int>(ModelCall::BackwardWeight) - static_cast<int>(ModelCall::Loss)
            == static_cast<int>(PassKind::WeightGradient));
        const PassKind kind = call == ModelCall::Forward
            ? PassKind::Forward
            : static_cast<PassKind>(static_cast<int>(call) - static_cast<int>(ModelCall::Loss));
        co_await runPass(kind, frame);
    }
    co_return m_model.signal();
}

void ModelCalls::requireOwn(int layer, int line) const {
    if (m_shards.contains(layer))
        return;
    std::string own;
    for (const auto& entry : m_shards)
        own += (own.empty() ? "" : ", ") + to_string(entry.first);
    throw CodeError("this needs layer " + to_string(layer)
            + ", but this worker's model.layers are [" + own + ']',
        line);
}

void ModelCalls::takeSignal(const Frame& frame, int width) {
    m_model.signal() = floatsOf(frame.payload);
    requireValid(std::ssize(m_model.signal()) == std::int64_t{m_partition.microbatchSize()} * width,
        frame.header);
}

void ModelCalls::requirePossible(PassKind kind, const FrameHeader& header) {
    const auto arguments = header.as<ModelArguments>();
    requireOwn(arguments.layer, header.line);
    const Progress progress = m_progress[{arguments.microbatch, arguments.layer}];
    const auto fail = [&](const char* text) {
        throw CodeError(passText(arguments.layer, arguments.microbatch) + ": " + text, header.line);
    };
    if (kind == PassKind::WeightGradient && progress < Progress::InputGradient)
        fail("backward_weight() needs backward_input() first");
    if (progress > (kind == PassKind::WeightGradient ? Progress::InputGradient : Progress::Forward))
        fail("its backward pass has already run");
    if (kind != PassKind::Forward && progress == Progress::None)
        fail("backward() needs the activations that forward() stores, but that has not run");
}

Task<> ModelCalls::runPass(PassKind kind, const Frame& frame) {
    const FrameHeader& header = frame.header;
    const auto arguments = header.as<ModelArguments>();
    requirePossible(kind, header);
    const bool forward = kind == PassKind::Forward;
    const LayerShard& shard = m_shards.at(arguments.layer);
    m_model.signal().clear();
    if (kind != PassKind::WeightGradient)
        takeSignal(frame, forward ? shard.inputs : shard.outputs);
    m_node.trace().call({m_node.rank(), m_node.now(), m_stage.step(),
        forward ? CallKind::Forward : CallKind::Backward, false, noRank, arguments.microbatch,
        header.line});

    const PipelinePass pass{kind, arguments.microbatch, chunkOf(m_partition, shard.layer)};
    if (pass != m_pass)
        endPass();
    m_pass = pass;
    m_layer = shard.layer;
    if (!std::exchange(m_passIsOpen, true))
        m_stage.recordMemory(unitWorkOf(kind), pass.chunk, pass.microbatch);
    const Progress after = forward        ? Progress::Forward
        : kind == PassKind::InputGradient ? Progress::InputGradient
                                          : Progress::Done;
    countActivations(std::exchange(m_progress[{pass.microbatch, m_layer}], after));
    m_passesLeft -= after == Progress::Done ? 1 : 0;

    const auto timeUpTo = [&](int layer) {
        return m_partition.partialBlockTime(kind, layer, m_stage.position().tensorRank);
    };
    const bool startsBlock = m_layer % m_partition.grid().layersPerBlock() == 0;
    const Work work = m_stage.work(
        startsBlock ? 0 : timeUpTo(m_layer - 1), timeUpTo(m_layer), m_passesLeft == 0, this);
    co_await m_node.compute(work);
    const LayerRange layers = m_partition.layersOf(pass.chunk);
    // Without stages, the communication after a pass belongs to it, as in the built-in loop.
    if (m_layer == (forward ? layers.end - 1 : layers.first) && m_partition.grid().stages > 1)
        endPass();
}

void ModelCalls::run() {
    if (m_pass.kind == PassKind::Forward)
        m_model.forwardLayer(m_pass.microbatch, m_layer);
    else
        m_model.backwardLayer(m_pass, m_layer);
}

/// A layer keeps its input until its weight gradient is done, and the output gradient while that
/// is deferred.
void ModelCalls::countActivations(Progress before) {
    const LayerShard& shard = m_shards.at(m_layer);
    const auto stored = [&](Progress progress) {
        return progress == Progress::Forward      ? shard.inputs
            : progress == Progress::InputGradient ? shard.inputs + shard.outputs
                                                  : 0;
    };
    const int was = stored(before), is = stored(m_progress.at({m_pass.microbatch, m_layer}));
    int& layers = m_storedLayers[{m_pass.microbatch, m_pass.chunk}];
    const int wasLive = layers > 0 ? 1 : 0;
    layers += (is > 0 ? 1 : 0) - (was > 0 ? 1 : 0);
    m_stage.addActivations(
        (layers > 0 ? 1 : 0) - wasLive, 4.0 * m_partition.microbatchSize() * (is - was));
}

void ModelCalls::endPass() {
    if (std::exchange(m_passIsOpen, false))
        m_stage.recordMemory(UnitWork::Keep, m_pass.chunk, m_pass.microbatch);
}

void ModelCalls::applyLoss(const Frame& frame) {
    const FrameHeader& header = frame.header;
    const auto arguments = header.as<ModelArguments>();
    requireOwn(m_partition.layers() - 1, header.line);
    if (!m_losses.insert(arguments.microbatch).second)
        throw CodeError(
            "the loss of micro-batch " + to_string(arguments.microbatch) + " is already computed",
            header.line);
    takeSignal(frame, m_partition.width(m_partition.layers()));
    m_model.applyLoss(arguments.microbatch);
}

std::span<const float> ModelCalls::gradientOf(const FrameHeader& header) const {
    const auto arguments = header.as<ModelArguments>();
    std::span<const float> gradient = m_model.gradient();
    if (arguments.layer < 0)
        return gradient;
    requireOwn(arguments.layer, header.line);
    for (auto shard = m_shards.begin(); shard->first < arguments.layer; ++shard)
        gradient = gradient.subspan(static_cast<std::size_t>(shard->second.parameters()));
    return gradient.first(static_cast<std::size_t>(m_shards.at(arguments.layer).parameters()));
}

void ModelCalls::apply(const Frame& frame) {
    const int line = frame.header.line;
    for (int microbatch = 0; microbatch < m_partition.grid().microbatches; ++microbatch) {
        for (const auto& entry : m_shards)
            if (m_progress[{microbatch, entry.first}] != Progress::Done)
                throw CodeError("model.apply() needs all backward passes, but this one is missing: "
                        + passText(entry.first, microbatch),
                    line);
        if (m_shards.contains(m_partition.layers() - 1) && !m_losses.contains(microbatch))
            throw CodeError(
                "model.loss() was not called for micro-batch " + to_string(microbatch), line);
    }
    if (const std::vector<float> given = floatsOf(frame.payload); !given.empty()) {
        if (given.size() != m_model.gradient().size())
            throw CodeError("model.apply() got " + to_string(given.size())
                    + " values, but this worker has " + to_string(m_model.gradient().size())
                    + " parameters",
                line);
        std::ranges::copy(given, m_model.gradient().begin());
    }
    endPass();
    m_node.trace().call({.node = m_node.rank(),
        .at = m_node.now(),
        .step = m_stage.step(),
        .kind = CallKind::Apply,
        .line = line});
    m_stage.requireFinite();
    m_stage.update();
    m_model.signal().clear();
    m_applied = true;
}

void ModelCalls::requireApplied(int line) const {
    if (!m_applied)
        throw CodeError("step() returned without calling model.apply()", line);
}

} // namespace ringside::python
