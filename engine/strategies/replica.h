// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/collectives/vector.h"
#include "engine/data/dataset.h"
#include "engine/nn/mlp.h"
#include "engine/node/node.h"
#include "engine/scenario/partition/buckets.h"
#include "engine/scenario/partition/shard_map.h"
#include "engine/strategies/candidate_probe.h"
#include "engine/strategies/compressor.h"
#include "engine/strategies/compute_conditions.h"
#include "engine/strategies/optimizer.h"
#include "engine/strategies/run_plan.h"
#include "engine/strategies/step_gradient.h"
#include "engine/trace/remark.h"

#include <algorithm>
#include <optional>

namespace ringside {

/// The loss or the gradient is no longer a number: training has blown up.
class NotFinite : public RunFailed {
public:
    using RunFailed::RunFailed;
};

/// The network's shape as engine/nn wants it.
nn::Shape networkShape(const Scenario&);
std::vector<float> initialWeights(const Scenario&);
/// Those that the plan starts from: the scenario's initial ones, or another run's.
std::vector<float> firstWeights(const Scenario&, const RunPlan&);
/// The optimizer state at the start, with optimizerSlots() adjacent floats per weight: zeros, or
/// another run's if it used the same kind of state.
std::vector<float> firstVelocity(const Scenario&, const RunPlan&);
/// Adam's step count at the start. It differs from plan.origin() if a fork changed the optimizer
/// or the global batch.
Step firstUpdate(const Scenario&, const RunPlan&);

/// Whose weights are handed out where an evaluation is due.
enum class HandedOut : std::uint8_t {
    One, ///< the first worker's, or the servers' shards
    Equal, ///< every worker's, because any may die; they are the same
    Each, ///< every worker's, because they differ
};
HandedOut handedOut(const Scenario&);

/// One worker's copy of the model, with its data and its gradient. Without data (timing runs) it
/// has the sizes and no values.
class Replica final : private Job {
public:
    Replica(Node&, const Scenario&, const RunPlan&, std::shared_ptr<const Dataset> train);

    /// Stragglers and faults of this worker, for who changes them during the run.
    ComputeConditions& conditions() { return m_conditions; }

    Step steps() const { return m_plan.steps; }
    const Scenario& scenario() const { return m_scenario; }
    const RunPlan& plan() const { return m_plan; }
    const ArchitectureSettings& settings() const { return m_scenario.architecture; }
    int rackSize() const { return ringside::rackSize(m_scenario); }
    /// The gradient of this step's mini-batch, as work for Node::compute.
    Work gradientWork(Step step) { return gradientWork(step, step); }
    /// The same for kinds in which a worker may skip steps: the k-th gradient that it starts takes
    /// the k-th mini-batch.
    Work gradientWork(Step step, Step k);
    /// The buckets of a scenario with overlap; none without.
    std::span<const Bucket> buckets() const { return m_buckets; }
    /// Pieces that the gradient is computed in: one a bucket, and what is left after the last.
    int pieces() const;
    /// Piece by piece, in order: the gradient of the mini-batch; after piece k bucket k is final.
    Work pieceWork(Step step, int piece) { return pieceWork(step, piece, step); }
    Work pieceWork(Step step, int piece, Step k);
    /// The units of a sharded model, and of steps that overlap; none with another.
    std::span<const ModelUnit> units() const { return m_units; }
    /// Unit by unit: the forward pass from the first to the last, then the backward pass back to
    /// the first. Reads the weights of that unit alone. With `batchesBetween`, the last unit's
    /// forward pass continues to the loss of that many further batches, which needs all weights.
    Work forwardWork(Step step, const ModelUnit&, int batch, int batchesBetween = 0);
    Work backwardWork(Step step, const ModelUnit&, int batch);
    /// Accumulated batches per step.
    int batches() const { return m_scenario.training.accumulationSteps; }
    /// Throws NotFinite when the gradient just computed is not one.
    void requireFinite(Step step) const;

    Vector gradient() { return Vector(m_gradient, m_parameters, m_statedBytes); }
    Vector weights() { return Vector(m_weights, m_parameters, m_statedBytes); }
    /// The part of the gradient (of the sum, of the weights) that a bucket or a unit holds.
    Vector gradient(const ModelPart& which) { return part(m_gradient, which); }
    Vector sum(const ModelPart& which) { return part(m_sum, which); }
    Vector weights(const ModelPart& which) { return part(m_weights, which); }
    /// A unit's weights with the size in which ZeRO gathers them.
    Vector gatheredWeights(ModelPart which) {
        which.fraction *= gatheredWeightShare(m_scenario);
        return weights(which);
    }
    std::span<float> sum() { return m_sum; }
    Vector sumVector() { return Vector(m_sum, m_parameters, m_statedBytes); }

    const ShardMap& shards() const { return m_shards; }
    /// What goes to a server of the gradient: good until the next call.
    struct Outgoing {
        std::span<const float> values;
        Bytes size;
    };
    Outgoing push(int server, const Parcel&);
    /// After a machine's reduce-scatter: compresses the chunk of the sum that this GPU pushes.
    void compressOwnChunk();
    /// The whole gradient, compressed, as it goes to all others.
    Outgoing compressed() const { return {m_compressor->values(0), m_compressor->size(0)}; }
    /// Adds up the own compressed gradient and those of all others, in rank order.
    void addUp(std::span<const Message> others);
    /// Throws Error if some of the gradients is neither sent nor left over.
    void checkLedger() const;

    /// Updates the weights with the mean gradient, sum / w.
    void apply(std::span<const float> sum, Step step) { apply(sum, rate(step), m_node.workers()); }
    /// The same with the gradient sum / divisor.
    void apply(std::span<const float> sum, double learningRate, double divisor);
    /// The same for one unit alone.
    void apply(const ModelUnit&, std::span<const float> sum, Step step);
    /// The same for one share of a unit, whose gradient holds the sum there.
    void apply(const ModelUnit&, int share, Step step);
    /// A copy of the weights and the optimizer state.
    struct State {
        std::vector<float> weights;
        OptimizerState optimizer;
    };
    State state() const { return {m_weights, m_optimizer}; }
    /// This process was started anew, and gets another's weights: its momentum is gone.
    void forgetMomentum() { m_optimizer.reset(); }
    /// Of the weights as they are.
    std::uint64_t fingerprint() const;
    /// Updates the weights with the own gradient alone.
    void applyOwn(Step step);
    /// Turns the sum of this many replicas' weights into their mean.
    void divideWeights(int replicas);
    /// Tells the trace that this worker holds all that its next step needs; hands out the weights
    /// where an evaluation is due (`owner`: whether this replica's weights are the ones to
    /// evaluate).
    void done(Step step, bool owner);
    /// The two halves of done(): the step's row, and the weights where an evaluation is due.
    /// `squaredNorm` of its gradient, where the run measures drift.
    void report(Step step, double squaredNorm = 0) { report(step, squaredNorm, fingerprint()); }
    void report(Step step, double squaredNorm, std::uint64_t fingerprint);
    /// Reports the candidate values of what this worker adds to a round of eager-SGD.
    void reportContribution(Step round, std::span<const float> sum) const;
    /// Tells the trace what this worker begins, or waits for, of a unit. It holds all of them.
    void tell(Step step, int unit, UnitWork work) const;
    bool evaluates(Step step) const { return m_train && m_plan.evaluates(m_scenario, step); }
    void handOut(Step step);
    /// Reports the weights for evaluation, whatever the plan says about this step.
    void reportWeights(Step step);
    /// Learning rate in this step.
    double rate(Step step) const;
    /// The optimizer state, laid out as by firstVelocity(); empty if servers do the updates.
    std::span<const float> velocity() const { return m_optimizer.values(); }
    /// The optimizer state that a restarted worker gets with the weights: Adam's, and the momentum
    /// if all replicas share it.
    std::vector<Vector> restartState() { return restartState(m_optimizer); }
    std::vector<Vector> restartState(OptimizerState&) const;
    /// Values of one a parameter, with the size that a link sees.
    Vector vectorOf(std::span<float> values) const {
        return Vector(values, m_parameters, m_statedBytes);
    }
    bool trains() const { return m_train != nullptr; }
    std::int64_t parameters() const { return m_parameters; }
    std::optional<double> statedBytes() const { return m_statedBytes; }

private:
    void run() override;
    void beginPieces(Step step);
    Work shareOfWork(Step step, double share) const;
    double readyShare(std::size_t bucket) const;
    int layerCount() const { return static_cast<int>(m_scenario.model.layers.size()) - 1; }
    Vector part(std::span<float> values, const ModelPart&) const;

    Node& m_node;
    const Scenario& m_scenario;
    RunPlan m_plan;
    std::shared_ptr<const Dataset> m_train;
    ComputeConditions m_conditions;
    std::int64_t m_parameters;
    std::optional<double> m_statedBytes;
    std::optional<StepGradient> m_computation; ///< only in a run that trains
    std::optional<CandidateProbe> m_probe;
    std::vector<float> m_weights, m_gradient, m_sum;
    OptimizerState m_optimizer;
    std::vector<Bucket> m_buckets;
    std::vector<ModelUnit> m_units;
    ShardMap m_shards;
    std::vector<float> m_parcel;
    std::optional<Compressor> m_compressor;
    std::optional<StepGradient::Passes> m_passes; ///< to compute next; nullopt: all at once
    Time m_begin; ///< of the whole gradient
    ComputeConditions::Gradient m_whole;
    bool m_spoilt = false; ///< by a fault
};

} // namespace ringside
