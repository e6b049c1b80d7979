// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/partition/block.h"
#include "engine/scenario/transformer/transformer_costs.h"

namespace ringside {

/// A transformer's cost table. A layer has four allreduces and a large ring a thousand hops, which
/// is too much to simulate or to watch. So a block merges layers, as many as a budget of messages
/// requires, and one message to the ring neighbour stands for all hops of a block's collectives.
class TransformerBlocks {
public:
    explicit TransformerBlocks(const Scenario&);

    const TransformerCosts& costs() const { return m_costs; }
    std::vector<Block> of(int chunk, LayerRange) const;
    /// The optimizer's time per step, as a fraction of t_c.
    double updateTime(int stage) const;

    // What a worker sends, in bytes.
    double tensorBytes(double allreduces) const;
    /// One allgather of the weights, or one reduce-scatter of gradients in their format.
    double replicaBytes(double parameters) const;
    /// Each tensor rank sends its part of the activations to the next stage.
    double stageBytes() const { return m_costs.messageBytes / m_costs.grid.tensorRanks; }

    struct Traffic {
        double bytes = 0, messages = 0;
    };
    /// Per step, of the stage that sends most.
    Traffic traffic() const;

private:
    TransformerCosts m_costs;
    double m_stepSeconds; ///< t_c of all batches of a step
    int m_perChunk = 1; ///< the most blocks of a virtual stage
};

} // namespace ringside
