// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/transformer/transformer_blocks.h"

#include <span>

namespace ringside {

/// The rectangle of a layer's weight matrix that one tensor rank owns. It is stored row-major
/// [outputs x inputs], followed by the biases if the rank has them.
struct LayerShard {
    int layer = 0;
    int firstInput = 0, inputs = 0;
    int firstOutput = 0, outputs = 0;
    bool hasBias = true;

    std::int64_t weights() const { return std::int64_t{inputs} * outputs; }
    std::int64_t parameters() const { return weights() + (hasBias ? outputs : 0); }
};

/// The first layer of each virtual stage, and then the layer count.
std::vector<int> firstLayersOf(const Scenario&, const ParallelGrid&);

/// Which worker owns which weights under pipeline and tensor parallelism, and what its passes cost.
/// Each pair of layers is split by hidden unit, as in Megatron-LM (arXiv 1909.08053): columns of
/// the first, rows of the second. Only tensor rank 0 has the second bias, so no copies can drift.
/// A transformer has only a grid, layer ranges, parameter counts and blocks.
class ModelPartition {
public:
    /// The scenario must be valid.
    explicit ModelPartition(const Scenario&);

    const ParallelGrid& grid() const { return m_grid; }
    int layers() const { return m_firstLayers.back(); }
    /// Inputs of a layer; `layers()` gives the model's outputs.
    int width(int layer) const { return m_widths[static_cast<std::size_t>(layer)]; }
    int microbatchSize() const { return m_microbatchSize; }
    LayerRange layersOf(int chunk) const;
    LayerShard shard(int layer, int tensorRank) const;
    /// All of a worker's shards in layer order, which is the order of its parameter buffer.
    std::vector<LayerShard> shardsOf(Rank) const;
    std::int64_t parametersOf(Rank) const;

    /// Null for an MLP.
    const TransformerBlocks* transformer() const {
        return m_transformer ? &*m_transformer : nullptr;
    }

    /// The cost table of a virtual stage. An MLP keeps each layer's inputs until its weight
    /// gradient is done, or with recomputation only those of each segment.
    std::vector<Block> blocksOf(int chunk, int tensorRank) const;
    /// The fraction of the compute time t_c that a pass of one micro-batch takes through the layers
    /// of one block, from its first up to `last`.
    double partialBlockTime(PassKind, int last, int tensorRank) const;
    /// The same through a whole virtual stage.
    double chunkTime(PassKind, int chunk, int tensorRank) const;
    /// Bytes of one micro-batch's complete input to a layer: the size of a message there.
    double cutBytes(int layer) const { return 4.0 * m_microbatchSize * width(layer); }

    /// A worker's values from a vector of the whole model, which has equally many adjacent floats
    /// for each parameter.
    std::vector<float> extract(Rank, std::span<const float> model) const;
    /// The inverse: writes a worker's values to their positions in the whole model.
    void insert(Rank, std::span<const float> own, std::span<float> model) const;
    /// Where a worker's parameters start if those of its replica are concatenated by rank.
    std::int64_t offsetInReplica(Rank) const;
    /// The model's parameters from that concatenation.
    std::vector<float> assemble(std::span<const float> concatenated) const;

private:
    template <typename Copy>
    void forEachRow(Rank, Copy copy) const;
    Block mlpBlock(int layer, int tensorRank, bool startsSegment) const;

    ParallelGrid m_grid;
    std::vector<int> m_widths;
    int m_microbatchSize;
    std::vector<int> m_firstLayers; ///< of each virtual stage, then the layer count
    std::vector<std::array<double, 3>> m_times; ///< per layer, as in LayerTimes
    bool m_recomputes;
    std::optional<int> m_segmentLayers;
    std::optional<TransformerBlocks> m_transformer;
};

} // namespace ringside
