// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/partition/model_partition.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/partition/model_units.h"
#include "engine/scenario/transformer/transformer.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

/// Where part `index` starts if the first parts take the remainder.
int partStart(int total, int parts, int index) {
    return index * (total / parts) + std::min(index, total % parts);
}

std::vector<std::array<double, 3>> passTimesOf(const Scenario& scenario) {
    const LayerTimes& wanted = scenario.architecture.layerTimes;
    if (!wanted.listed.empty() && splitsModel(scenario.architecture.kind))
        return wanted.listed;
    std::vector<std::array<double, 3>> times;
    const std::vector<ModelUnit> layers = layersOf(scenario.model.layers);
    const double equal = 1.0 / (3.0 * static_cast<double>(layers.size()));
    for (const ModelUnit& layer : layers) {
        const double input = layer.firstLayer > 0 ? layer.backward / 2 : 0;
        times.push_back(wanted.equal ? std::array{equal, equal, equal}
                                     : std::array{layer.forward, input, layer.backward - input});
    }
    return times;
}

} // namespace

std::vector<int> firstLayersOf(const Scenario& scenario, const ParallelGrid& grid) {
    const ArchitectureSettings& a = scenario.architecture;
    std::vector<int> first{0};
    if (a.stageLayers && hasFeature(a.kind, HasStages)
        && std::ssize(a.stageLayers->counts) == grid.chunks()) {
        for (const int count : a.stageLayers->counts)
            first.push_back(first.back() + count);
        return first;
    }
    const int unit = scenario.model.transformer ? 1 : grid.layersPerBlock();
    for (int chunk = 1; chunk <= grid.chunks(); ++chunk)
        first.push_back(partStart(layerCount(scenario) / unit, grid.chunks(), chunk) * unit);
    return first;
}

ModelPartition::ModelPartition(const Scenario& scenario)
    : m_grid(gridOf(scenario))
    , m_widths(scenario.model.layers)
    , m_microbatchSize(microbatchSizeOf(scenario))
    , m_firstLayers(firstLayersOf(scenario, m_grid))
    , m_times(passTimesOf(scenario))
    , m_recomputes(scenario.training.recompute != Recompute::None)
    , m_segmentLayers(scenario.training.recomputeLayers) {
    if (scenario.model.transformer)
        m_transformer.emplace(scenario);
}

LayerRange ModelPartition::layersOf(int chunk) const {
    const auto index = static_cast<std::size_t>(chunk);
    return {m_firstLayers[index], m_firstLayers[index + 1]};
}

LayerShard ModelPartition::shard(int layer, int tensorRank) const {
    LayerShard shard{.layer = layer, .inputs = width(layer), .outputs = width(layer + 1)};
    if (m_grid.tensorRanks == 1)
        return shard;
    const bool splitsColumns = layer % 2 == 0;
    int& first = splitsColumns ? shard.firstOutput : shard.firstInput;
    int& count = splitsColumns ? shard.outputs : shard.inputs;
    first = partStart(count, m_grid.tensorRanks, tensorRank);
    count = partStart(count, m_grid.tensorRanks, tensorRank + 1) - first;
    shard.hasBias = splitsColumns || tensorRank == 0;
    return shard;
}

std::vector<LayerShard> ModelPartition::shardsOf(Rank rank) const {
    const GridPosition at = m_grid.positionOf(rank);
    std::vector<LayerShard> shards;
    for (int chunk = at.stage; chunk < m_grid.chunks(); chunk += m_grid.stages)
        for (int layer = layersOf(chunk).first; layer < layersOf(chunk).end; ++layer)
            shards.push_back(shard(layer, at.tensorRank));
    return shards;
}

std::int64_t ModelPartition::parametersOf(Rank rank) const {
    if (m_transformer) {
        const TransformerCosts& costs = m_transformer->costs();
        return std::llround(costs.parameters(costs.contentOf(m_grid.positionOf(rank).stage)));
    }
    std::int64_t count = 0;
    for (const LayerShard& shard : shardsOf(rank))
        count += shard.parameters();
    return count;
}

Block ModelPartition::mlpBlock(int layer, int tensorRank, bool startsSegment) const {
    const int end = layer + m_grid.layersPerBlock();
    const int forward = m_grid.tensorRanks > 1 ? 1 : 0, backward = layer > 0 ? forward : 0;
    Block block{.layers = {layer, end},
        .number = layer / 2,
        .allreduces = {forward, backward, backward, 0, m_recomputes ? forward : 0},
        .startsSegment = startsSegment};
    for (std::size_t kind = 0; kind < passKindCount; ++kind)
        block.times[kind] = partialBlockTime(static_cast<PassKind>(kind), end - 1, tensorRank);
    for (int l = layer; l < end; ++l) {
        const LayerShard own = shard(l, tensorRank);
        const bool isKept = !m_recomputes || (startsSegment && l == layer);
        (isKept ? block.keptBytes : block.temporaryBytes) += 4.0 * m_microbatchSize * own.inputs;
        block.deferredBytes += 4.0 * m_microbatchSize * own.outputs;
        block.parameters += static_cast<double>(own.parameters());
    }
    return block;
}

std::vector<Block> ModelPartition::blocksOf(int chunk, int tensorRank) const {
    const LayerRange range = layersOf(chunk);
    if (m_transformer)
        return m_transformer->of(chunk, range);
    const int size = m_grid.layersPerBlock(), layers = range.end - range.first;
    const int wanted = m_segmentLayers.value_or(static_cast<int>(std::ceil(std::sqrt(layers))));
    const int segment = (wanted + size - 1) / size * size;
    std::vector<Block> blocks;
    blocks.reserve(static_cast<std::size_t>(layers / size));
    for (int done = 0; done < layers; done += size)
        blocks.push_back(
            mlpBlock(range.first + done, tensorRank, m_recomputes && done % segment == 0));
    return blocks;
}

double ModelPartition::partialBlockTime(PassKind kind, int last, int tensorRank) const {
    const int layer = last - last % m_grid.layersPerBlock();
    double time = 0;
    for (int l = layer; l <= last; ++l) {
        const auto [forward, input, weight] = m_times[static_cast<std::size_t>(l)];
        if (kind == PassKind::Forward || (kind == PassKind::Recompute && m_recomputes))
            time += forward;
        if (kind == PassKind::Backward || kind == PassKind::InputGradient)
            time += input;
        if (kind == PassKind::Backward || kind == PassKind::WeightGradient)
            time += weight;
    }
    return time / m_grid.microbatches * shard(layer, tensorRank).outputs / width(layer + 1);
}

double ModelPartition::chunkTime(PassKind kind, int chunk, int tensorRank) const {
    double time = 0;
    for (const Block& block : blocksOf(chunk, tensorRank))
        time += block.time(kind);
    return time;
}

/// Calls `copy(offset in the model, offset in the worker's buffer, count)` for each contiguous run.
template <typename Copy>
void ModelPartition::forEachRow(Rank rank, Copy copy) const {
    std::int64_t own = 0;
    for (const LayerShard& shard : shardsOf(rank)) {
        const std::int64_t start
            = parameterCount({m_widths.begin(), m_widths.begin() + shard.layer + 1});
        const std::int64_t stride = width(shard.layer);
        for (int row = 0; row < shard.outputs; ++row, own += shard.inputs)
            copy(start + (shard.firstOutput + row) * stride + shard.firstInput, own, shard.inputs);
        if (shard.hasBias) {
            copy(start + stride * width(shard.layer + 1) + shard.firstOutput, own, shard.outputs);
            own += shard.outputs;
        }
    }
}

std::vector<float> ModelPartition::extract(Rank rank, std::span<const float> model) const {
    const std::int64_t slots = std::ssize(model) / parameterCount(m_widths);
    std::vector<float> own(static_cast<std::size_t>(slots * parametersOf(rank)));
    forEachRow(rank, [&](std::int64_t inModel, std::int64_t inOwn, int count) {
        std::copy_n(model.begin() + slots * inModel, slots * count, own.begin() + slots * inOwn);
    });
    return own;
}

void ModelPartition::insert(Rank rank, std::span<const float> own, std::span<float> model) const {
    const std::int64_t slots = std::ssize(own) / parametersOf(rank);
    forEachRow(rank, [&](std::int64_t inModel, std::int64_t inOwn, int count) {
        std::copy_n(own.begin() + slots * inOwn, slots * count, model.begin() + slots * inModel);
    });
}

std::int64_t ModelPartition::offsetInReplica(Rank rank) const {
    const int replica = m_grid.positionOf(rank).replica;
    std::int64_t offset = 0;
    for (Rank before = 0; before < rank; ++before)
        if (m_grid.positionOf(before).replica == replica)
            offset += parametersOf(before);
    return offset;
}

std::vector<float> ModelPartition::assemble(std::span<const float> concatenated) const {
    std::vector<float> model(concatenated.size());
    for (Rank rank = 0; rank < m_grid.workers(); ++rank)
        if (m_grid.positionOf(rank).replica == 0) {
            const auto count = static_cast<std::size_t>(parametersOf(rank));
            insert(rank, concatenated.first(count), model);
            concatenated = concatenated.subspan(count);
        }
    return model;
}

} // namespace ringside
