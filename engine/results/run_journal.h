// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/run_sink.h"
#include "engine/results/chunk_value_book.h"
#include "engine/results/drift_book.h"
#include "engine/results/evaluator.h"
#include "engine/results/result.h"
#include "engine/results/round_book.h"
#include "engine/results/sample_epoch_tracker.h"
#include "engine/results/snapshot_book.h"
#include "engine/results/update_book.h"
#include "engine/strategies/run_plan.h"
#include "engine/trace/eager_accounts.h"
#include "engine/trace/wait_cycle.h"

#include <algorithm>
#include <deque>

namespace ringside {

/// SHA-256 of weights as they lie in memory, hexadecimal.
std::string sha256Of(const std::vector<float>& weights);

/// Turns the nodes' events into the run's rows: rounds, epochs, evaluations. The same for simulated
/// and measured runs; writes them to the recorder as they come, when there is one.
class RunJournal final : public TraceSink {
public:
    /// `test` null: nothing is evaluated. It records the checksum of the data, which must precede
    /// the RunRow.
    RunJournal(const Scenario&, const RunPlan&, std::shared_ptr<const Dataset> test, RunSink*);

    void message(const MessageEvent&) override;
    void state(const StateEvent&) override;
    void step(const StepEvent&) override;
    void snapshot(const Snapshot&) override;
    void change(const ChangeEvent&) override;
    void update(const UpdateEvent&) override;
    void trigger(const TriggerEvent&) override;
    void contribution(const ContributionEvent&) override;
    void drift(const DriftPart&) override;
    void memory(const MemoryEvent&) override;
    void call(const CallEvent&) override;
    void candidates(const CandidateEvent&) override;
    /// A change of which no node tells. It becomes a row when the run has come as far, if it does.
    void plan(const ChangeEvent&);
    /// The run has come to this moment.
    void reach(Time);

    /// Puts what follows of each round and each update there, too. Only for who reads no record
    /// later: in a night there are many millions.
    void gather(RunResult& result) { m_gathered = &result; }
    /// Stamps what follows with this wall time (seconds since the run's start).
    void setWall(double seconds) { m_wallS = seconds; }
    /// Writes the evaluations that are done by now.
    void collectEvaluations();
    /// The run has ended at `end`: last epoch, all evaluations.
    void finish(Time end);

    const std::vector<EpochRow>& epochs() const { return m_epochs; }
    const std::vector<EvaluationRow>& evaluations() const { return m_evaluations; }
    /// Faults and other changes so far.
    const std::vector<ChangeEvent>& changes() const { return m_changes; }
    /// Empty without a recorder.
    const RecordedData& data() const { return m_data; }
    const RoundBook& rounds() const { return m_rounds; }
    /// Eager kinds: what was contributed; else nullopt.
    const std::optional<EagerBook>& eager() const { return m_eager; }
    const std::optional<SampleEpochTracker>& sampleEpochs() const { return m_sampleEpochs; }
    /// Replaces a remark that a worker waits forever by the wait cycle of its Python code, if any.
    Remark withWaitCycle(const Remark&) const;
    /// Latest event seen: how far the cluster is.
    Time latest() const { return m_latest; }
    /// Steps that worker has done.
    Step stepsDone(Rank worker) const { return m_stepsDone[static_cast<std::size_t>(worker)]; }
    /// The same of the fastest worker.
    Step mostStepsDone() const { return *std::ranges::max_element(m_stepsDone); }
    /// SHA-256 of the last whole weights, hexadecimal; empty without any.
    const std::string& weightsSha256() const { return m_weightsSha256; }

private:
    void add(const EpochRow&);
    void add(const RoundBook::Complete&);
    void add(EagerRound&);
    void add(SnapshotBook::Whole&);
    void depart(const ChangeEvent&);
    void rejoin(const ChangeEvent&);
    void addCompleteEpochs(bool last = false);
    double openEpochLoss() const;
    std::optional<double> epochLoss(Epoch) const;
    void add(const Evaluator::Result&, Epoch, double trainLoss);
    bool addIfEpochKnown(const Evaluator::Result&);
    void keep(const SnapshotBook::Whole&);

    Scenario m_scenario;
    RunPlan m_plan;
    RunSink* m_recorder;
    RunResult* m_gathered = nullptr;
    RoundBook m_rounds;
    UpdateBook m_updateBook; ///< ps-async: its epochs are counted in updates
    std::optional<SampleEpochTracker> m_sampleEpochs;
    std::optional<EagerBook> m_eager;
    std::optional<DriftBook> m_drift;
    SnapshotBook m_snapshots;
    ChunkValueBook m_chunkValues{m_scenario};
    std::optional<Evaluator> m_evaluator;
    std::deque<Evaluator::Result> m_evaluated; ///< that wait for the end of their epoch
    bool m_finished = false;
    std::vector<ChangeEvent> m_changes;
    std::deque<ChangeEvent> m_plans; ///< in their order
    std::vector<EpochRow> m_epochs;
    std::vector<EvaluationRow> m_evaluations;
    std::vector<Step> m_stepsDone;
    LatestCalls m_calls;
    Time m_latest;
    double m_wallS = 0;
    std::string m_weightsSha256;
    std::vector<float> m_finalWeights;
    RecordedData m_data;
    std::size_t m_keptBytes = 0; ///< of checkpoints
};

} // namespace ringside
