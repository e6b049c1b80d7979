// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/partition/model_partition.h"
#include "engine/strategies/replica.h"
#include "engine/trace/events.h"

#include <map>
#include <optional>
#include <vector>

namespace ringside {

/// Puts the shards and slices of a step's weights together; where every worker's replica is handed
/// out, makes their mean and says how far they lie apart.
class SnapshotBook {
public:
    explicit SnapshotBook(const Scenario&);
    struct Whole {
        Step step = 0;
        Time at; ///< of its last part; of equal replicas when the lowest rank had it
        std::vector<float> weights; ///< the mean, where replicas may differ
        /// Root of the mean squared distance of the replicas from their mean; 0 with one.
        double spread = 0;
        std::vector<float>
            optimizerState; ///< if snapshotsOptimizerState(); a mean like the weights
    };
    /// The whole weights once the last part is in. Parts beyond the parameters are ignored.
    std::optional<Whole> add(const Snapshot&);
    /// The worker has died: nobody waits for its weights, and from this step on it never had any:
    /// the others did these steps again. What is whole with that.
    std::vector<Whole> depart(Rank, Step from);
    /// It was started anew, and hands out its weights again from this step on.
    void rejoin(Rank, Step from);

private:
    struct Part {
        Time at;
        std::vector<float> weights;
        std::int64_t filled = 0; ///< values
    };
    using Parts = std::map<Rank, Part>; ///< of shards one for all
    bool isWhole(Step, const Parts&) const;
    Whole take(Step);
    Whole meanOf(Step, Parts&) const;

    std::int64_t m_parameters;
    std::int64_t m_values; ///< of a whole snapshot: the weights, then any optimizer state
    HandedOut m_handed;
    std::optional<ModelPartition> m_partition; ///< of a split model, whose parts come in rank order
    std::map<Rank, Step> m_living; ///< who hand out their own, and from which step on
    std::map<Step, Parts> m_open;
    Step m_next = 0; ///< those before are whole, or never will be
};

} // namespace ringside
