// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/record.h"
#include "engine/record/run_sink.h"

namespace ringside {

/// Collects the rows of a simulation in memory.
class MemorySink final : public RunSink {
public:
    /// Both outlive it.
    MemorySink(RunBatch& rows, std::vector<MessageEvent>& messages)
        : m_rows(rows)
        , m_messages(messages) { }

    void message(const MessageEvent& event) override { m_messages.push_back(event); }
    void state(const StateEvent& event) override { m_rows.states.push_back(event); }
    void step(const StepEvent& event) override { m_rows.steps.push_back(event); }
    void change(const ChangeEvent& event) override { m_rows.changes.push_back(event); }
    void update(const UpdateEvent& event) override { m_rows.updates.push_back(event); }
    void trigger(const TriggerEvent& event) override { m_rows.triggers.push_back(event); }
    void contribution(const ContributionEvent& row) override {
        m_rows.contributions.push_back(row);
    }
    void memory(const MemoryEvent& event) override { m_rows.memory.push_back(event); }
    using RunSink::drift;
    void drift(const DriftEvent& event) override { m_rows.drift.push_back(event); }
    void run(const RunRow& row) override { m_rows.run = row; }
    void chunkValues(const ChunkValues& row) override { m_rows.chunkValues.push_back(row); }
    void round(const RoundRow& row) override { m_rows.rounds.push_back(row); }
    void epoch(const EpochRow& row) override { m_rows.epochs.push_back(row); }
    void evaluation(const EvaluationRow& row) override { m_rows.evaluations.push_back(row); }
    void account(const NodeAccount& account) override { m_rows.accounts.push_back(account); }
    void finish(const EndRow& row) override { m_rows.end = row; }
    std::string failure() override { return {}; }

    // Weights are needed only to fork or export a run.
    void snapshot(const Snapshot&) override { }
    void dataset(RecordedData) override { }
    void finalWeights(std::vector<float>) override { }
    void checkpoint(const CheckpointRow&) override { }

private:
    RunBatch& m_rows;
    std::vector<MessageEvent>& m_messages;
};

} // namespace ringside
