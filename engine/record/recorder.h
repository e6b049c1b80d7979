// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/database.h"
#include "engine/record/held_space.h"
#include "engine/record/row_writer.h"
#include "engine/record/run_file_recovery.h"
#include "engine/record/run_sink.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <initializer_list>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <thread>
#include <type_traits>
#include <vector>

namespace ringside {

/// How a record is begun, and how large it may grow.
struct RecorderOptions {
    /// The caller has made the empty file itself, exclusively, to hold the name for this record.
    bool reserved = false;
    /// From this size on (bytes) only every tenth step keeps its messages.
    std::int64_t thinnedAbove = 1'500'000'000;
    /// From this size on messages, states and steps of single nodes are left out; rounds, epochs
    /// and evaluations are still written.
    std::int64_t summaryAbove = 2'000'000'000;
    /// Rows that may wait for a slow disk: about 200 MB. More are left out ...
    std::size_t mostPending = 2'000'000;
    /// ... or whoever tells them waits: a simulation, which has no clock to keep up with.
    bool patient = false;
    StoredComparison comparison{};
};

/// Writes a run file as it happens: rows are gathered under a short lock, and a thread commits them
/// every 50 ms. Calls return at once and come from one thread.
/// A write failure (disk full, I/O error) does not throw: it stops writing, keeps what is committed
/// readable, and is told by failure().
class Recorder : public RunSink {
public:
    /// Throws FileError when the file cannot be made.
    Recorder(const std::string& path, const Scenario&, const HostRow&, const RecorderOptions& = {});
    ~Recorder() override;

    void message(const MessageEvent&) override;
    void state(const StateEvent&) override;
    void step(const StepEvent&) override;
    void snapshot(const Snapshot&) override { } ///< not stored
    void change(const ChangeEvent& event) override { add(event); }
    void update(const UpdateEvent& event) override { add(event, true); }
    void trigger(const TriggerEvent& event) override { add(event, true); }
    void contribution(const ContributionEvent& event) override { add(event, true); }
    void memory(const MemoryEvent&) override;
    void call(const CallEvent&) override;
    void chunkValues(const ChunkValues&) override;
    using TraceSink::drift;
    void drift(const DriftEvent& event) override { add(event, true); }
    void run(const RunRow& row) override { add(row); }
    void machine(const MachineRow& row) { add(row); } ///< replaces the one with its first node
    void machineLink(const MachineLinkRow& row) { add(row); }
    void round(const RoundRow& row) override { add(row, true); }
    void epoch(const EpochRow& row) override { add(row); }
    void evaluation(const EvaluationRow& row) override { add(row); }
    void account(const NodeAccount&) override; ///< replaces the node's row
    void note(const NoteRow&);
    void dataset(RecordedData data) override;
    void finalWeights(std::vector<float> weights) override;
    void checkpoint(const CheckpointRow& row) override {
        add(row, true);
    } ///< replaces that of its round
    /// Writes what is left and makes the file one file; nothing may come after it.
    void finish(const EndRow&) override;
    std::string failure()
        override; ///< a sentence, empty while all is well
                  /// After finish(): the file that holds the run; empty if the recording is lost.
    std::string savedPath() const { return m_saved.path; }
    /// Processor seconds of the thread that writes, so far.
    double writerSeconds() const { return m_writerSeconds; }
    /// Wall seconds of the commit that took longest so far.
    double longestCommitSeconds() const { return m_longestCommit; }

private:
    /// How much of the run is still written; less once the file is large.
    enum class Detail { All, EveryTenthStep, Summary };

    /// Queues a row. A droppable one is dropped and counted once writing has failed, or while too
    /// many wait.
    template <typename Row>
    void add(const Row& row, bool droppable = false);
    /// Whether the record is still small enough for all that happens in this step.
    bool keeps(Step step) const;
    void writeUntilEnd();
    void writeOnce();
    void writeBatch();
    void commit(std::initializer_list<const PendingRows*> all);
    void watchSize();
    void reduceTo(Detail detail, const Remark& remark);
    void dropDetail(PendingRows& rows);
    void giveUp(std::string reason);
    void lastRowsAfterFailure();
    void stopWriting();
    bool settleOnDisk();
    void leaveWal();
    void tellUnjoined(const DatabaseError& error);

    /// For the rows that say how a run went and ended, when the disk is full: some hundred pages.
    static constexpr std::size_t endBytes = 1 << 20;

    std::string m_path;
    RecorderOptions m_options;
    HeldSpace m_endSpace;
    std::unique_ptr<Database> m_database;
    RunFileRecovery m_recovery;
    std::unique_ptr<RowWriter> m_rows;
    PendingRows m_batch; ///< being written; only the writer thread's

    std::mutex m_mutex; ///< guards what follows
    std::condition_variable m_wake, m_taken;
    PendingRows m_incoming;
    std::int64_t m_seq = 0;
    Time m_latest; ///< of the states queued
    std::int64_t m_dropped = 0;
    std::string m_reason; ///< why writing stopped; empty while all is well
    std::string m_unjoined; ///< why the finished record is not one file; empty when it is
    RunFileRecovery::Result m_saved{m_path, {}};

    bool m_ending = false;
    bool m_ended = false;

    std::atomic<Detail> m_detail{Detail::All};
    std::set<Rank> m_closed; ///< nodes that have got their last state, since none are kept any more
    std::atomic<double> m_longestCommit{0};
    std::atomic<double> m_writerSeconds{0};
    std::thread m_writerThread; ///< comes last: it uses all of the above
};

template <typename Row>
void Recorder::add(const Row& row, bool droppable) {
    std::unique_lock lock(m_mutex);
    const auto hasRoom = [this] {
        return m_incoming.of<MessageEvent>().size() + m_incoming.of<StateEvent>().size()
            < m_options.mostPending;
    };
    constexpr std::chrono::seconds standstill(20); // of a file that somebody else locks
    if (droppable && m_options.patient && !hasRoom())
        m_options.patient
            = m_taken.wait_for(lock, standstill, [&] { return hasRoom() || !m_reason.empty(); });
    const bool full = droppable && !hasRoom();
    if (full || (!m_reason.empty() && droppable))
        ++m_dropped;
    else
        m_incoming.of<Row>().push_back({++m_seq, row});
    if constexpr (std::is_same_v<Row, StateEvent>)
        m_latest = std::max(m_latest, row.at);
}

} // namespace ringside
