// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/record/recorder.h"

#include "engine/base/processor_time.h"
#include "engine/record/log_ownership.h"
#include "engine/record/new_run_file.h"
#include "engine/record/schema.h"

#include <sqlite3.h>

#include <algorithm>
#include <chrono>
#include <ctime>
#include <utility>

namespace ringside {

namespace {

using namespace std::chrono_literals;

constexpr auto commitInterval = 50ms;
constexpr auto claimRenewalInterval = 10s;
/// How long finish() waits for readers to let go before it leaves the file in WAL mode.
constexpr auto patienceWithReaders = 2s;

constexpr const char* overwrittenReason = "another program overwrote the run file";

constexpr Step keptStep = 10; ///< of a record that has grown large, every so many steps

/// Readers refuse longer texts. Cut between characters of UTF-8.
std::string clipped(const std::string& text) {
    if (text.size() <= longestText)
        return text;
    std::size_t end = longestText - 3;
    while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xC0) == 0x80)
        --end;
    return text.substr(0, end) + "...";
}

/// Bytes of the file once everything committed is in it.
std::int64_t sizeOf(const Database& database) {
    const auto number = [&](std::string_view pragma) {
        Statement statement(database, pragma);
        return statement.next() ? sqlite3_column_int64(statement.handle(), 0) : 0;
    };
    return number("PRAGMA page_count") * number("PRAGMA page_size");
}

} // namespace

Recorder::Recorder(const std::string& path, const Scenario& scenario, const HostRow& host,
    const RecorderOptions& options)
    : m_path(path)
    , m_options(options)
    , m_endSpace(path, endBytes)
    , m_database(newRunFile(path, scenario, host, options.comparison, options.reserved))
    , m_recovery(path)
    , m_rows(std::make_unique<RowWriter>(*m_database, scenario))
    , m_writerThread([this] { writeUntilEnd(); }) { }

Recorder::~Recorder() {
    stopWriting();
}

bool Recorder::keeps(Step step) const {
    return m_detail == Detail::All || (m_detail == Detail::EveryTenthStep && step % keptStep == 0);
}

void Recorder::message(const MessageEvent& event) {
    if (keeps(event.step))
        add(event, true);
}

void Recorder::memory(const MemoryEvent& event) {
    if (keeps(event.step))
        add(event, true);
}

void Recorder::call(const CallEvent& event) {
    if (keeps(event.step))
        add(event, true);
}

void Recorder::chunkValues(const ChunkValues& row) {
    if (keeps(row.step))
        add(row, true);
}

/// Once a large record keeps no states, each node gets a last one, so that the state before it does
/// not seem to last until the end of the run.
void Recorder::state(const StateEvent& event) {
    StateEvent kept = event;
    if (m_detail == Detail::Summary) {
        if (!m_closed.insert(event.node).second)
            return;
        kept.state = NodeState::Finished;
    }
    add(kept, true);
}

void Recorder::step(const StepEvent& event) {
    if (m_detail != Detail::Summary)
        add(event, true);
}

void Recorder::note(const NoteRow& row) {
    NoteRow stored = row;
    stored.text = clipped(row.text);
    add(stored);
}

void Recorder::account(const NodeAccount& account) {
    const std::lock_guard lock(m_mutex);
    auto& accounts = m_incoming.accounts;
    const auto same = std::find_if(accounts.begin(), accounts.end(),
        [&](const NodeAccount& other) { return other.node == account.node; });
    if (same != accounts.end())
        *same = account;
    else
        accounts.push_back(account);
}

void Recorder::dataset(RecordedData data) {
    const std::lock_guard lock(m_mutex);
    m_incoming.data = std::move(data);
}

void Recorder::finalWeights(std::vector<float> weights) {
    const std::lock_guard lock(m_mutex);
    if (m_reason.empty())
        m_incoming.weights = std::move(weights);
}

void Recorder::writeUntilEnd() {
    bool ending = false;
    auto due = std::chrono::steady_clock::now();
    auto renewal = due + claimRenewalInterval;
    while (!ending) {
        if (due >= renewal) {
            renewLogClaim(m_path);
            renewal = due + claimRenewalInterval;
        }
        due = std::max(due + commitInterval, std::chrono::steady_clock::now());
        {
            std::unique_lock lock(m_mutex);
            m_wake.wait_until(lock, due, [this] { return m_ending; });
            ending = m_ending;
        }
        writeOnce();
        m_writerSeconds = threadSeconds();
    }
    // What a locked file made wait gets more chances, each with the busy timeout.
    for (int attempt = 0; attempt < 20 && m_batch.size() > 0; ++attempt)
        writeOnce();
    writeOnce();
    if (m_batch.size() > 0)
        giveUp("another program keeps the file locked");
    m_writerSeconds = threadSeconds();
}

/// One commit of what has come in; a batch that met a locked file is tried again the next time.
void Recorder::writeOnce() {
    {
        const std::lock_guard lock(m_mutex);
        if (!m_reason.empty())
            return;
        if (m_batch.size() == 0)
            std::swap(m_batch, m_incoming);
    }
    m_taken.notify_one();
    if (m_batch.size() == 0)
        return;
    try {
        writeBatch();
    } catch (const std::bad_alloc&) {
        m_database->rollBack();
        giveUp("memory ran out"); // so short that it needs none
    }
}

void Recorder::writeBatch() {
    if (RunFileRecovery::isOverwritten(*m_database))
        return giveUp(overwrittenReason);
    try {
        commit({&m_batch});
        m_batch.clear();
        watchSize();
    } catch (const DatabaseError& error) {
        m_database->rollBack();
        if (error.code() != SQLITE_BUSY && error.code() != SQLITE_LOCKED)
            giveUp(reasonOf(error));
    }
}

void Recorder::commit(std::initializer_list<const PendingRows*> all) {
    const auto begin = std::chrono::steady_clock::now();
    m_database->execute("BEGIN IMMEDIATE");
    for (const PendingRows* rows : all) {
        m_rows->write(*rows);
        insertRecordedData(*m_database, rows->data);
        insertWeights(*m_database, rows->weights);
    }
    m_database->execute("COMMIT");
    const std::chrono::duration<double> took = std::chrono::steady_clock::now() - begin;
    m_longestCommit = std::max(m_longestCommit.load(), took.count());
}

/// Reduces what is recorded once the file has grown to its limits; each change is told by a note.
void Recorder::watchSize() {
    const std::int64_t bytes = sizeOf(*m_database);
    if (bytes >= m_options.summaryAbove && m_detail != Detail::Summary)
        reduceTo(
            Detail::Summary, {.topic = Topic::Summarised, .amount = static_cast<double>(bytes)});
    else if (bytes >= m_options.thinnedAbove && m_detail == Detail::All)
        reduceTo(Detail::EveryTenthStep,
            {.topic = Topic::Thinned, .amount = static_cast<double>(bytes)});
}

void Recorder::reduceTo(Detail detail, const Remark& remark) {
    m_detail = detail;
    NoteRow note{remark, NoteKind::Warning};
    {
        const std::lock_guard lock(m_mutex);
        note.at = m_latest;
    }
    add(note);
}

void Recorder::dropDetail(PendingRows& rows) {
    const auto drop = [&](auto&... lists) {
        ((m_dropped += static_cast<std::int64_t>(lists.size()), lists = {}), ...);
    };
    drop(rows.of<MessageEvent>(), rows.of<StateEvent>(), rows.of<StepEvent>(), rows.of<RoundRow>(),
        rows.of<TriggerEvent>(), rows.of<ContributionEvent>(), rows.of<DriftEvent>(),
        rows.of<MemoryEvent>(), rows.of<CallEvent>(), rows.of<UpdateEvent>(),
        rows.of<ChunkValues>(), rows.of<CheckpointRow>());
    rows.weights.clear();
}

void Recorder::giveUp(std::string reason) {
    const std::lock_guard lock(m_mutex);
    if (m_reason.empty()) // else what follows comes of that
        m_reason = std::move(reason);
    dropDetail(m_batch);
    dropDetail(m_incoming);
    m_taken.notify_one();
}

/// The rows that say how the run went are few, and room for them has been held.
void Recorder::lastRowsAfterFailure() {
    add(NoteRow{{.topic = Topic::NotRecorded, .text = failure()}, NoteKind::Failure});
    m_endSpace.giveUp();
    for (const bool emptyLog : {false, true}) {
        try {
            releaseFileSizeReserve(*m_database);
            if (emptyLog) // it may have reached a file size limit
                m_database->execute("PRAGMA wal_checkpoint(TRUNCATE)");
            return commit({&m_batch, &m_incoming});
        } catch (const DatabaseError&) {
            // The failure is told already; the run stays one without an end.
            m_database->rollBack();
        }
    }
}

std::string Recorder::failure() {
    const std::lock_guard lock(m_mutex);
    const std::string dropped = std::to_string(m_dropped) + " rows are missing from the run file";
    if (!m_saved.message.empty())
        return m_saved.message
            + (m_dropped > 0 && !m_saved.path.empty() ? ' ' + dropped + '.' : "");
    if (m_reason == overwrittenReason)
        return "The recording is lost because " + m_reason + '.';
    if (!m_reason.empty())
        return "Recording stopped because " + m_reason + "; the data recorded so far is in "
            + m_path + ", " + dropped + "."
            + (m_unjoined.empty() ? "" : " Keep " + m_path + "-wal beside it.");
    if (!m_unjoined.empty())
        return "The run was recorded completely, but some data is still in a second file (the "
               "write-ahead log); keep "
            + m_path + "-wal beside " + m_path + ": " + m_unjoined + ".";
    if (m_dropped > 0)
        return "The disk is too slow to record this run; " + dropped + ".";
    return {};
}

void Recorder::stopWriting() {
    {
        const std::lock_guard lock(m_mutex);
        m_ending = true;
    }
    m_wake.notify_all();
    if (m_writerThread.joinable())
        m_writerThread.join();
}

void Recorder::finish(const EndRow& row) {
    if (std::exchange(m_ended, true))
        return;
    EndRow stored = row;
    stored.text = clipped(row.text);
    add(stored);
    stopWriting();
    const bool isOverwritten = RunFileRecovery::isOverwritten(*m_database);
    if (!failure().empty() && !isOverwritten)
        lastRowsAfterFailure();
    m_rows.reset();
    if (isOverwritten || RunFileRecovery::isNeeded(*m_database)) {
        RunFileRecovery::Result saved = isOverwritten ? m_recovery.abandon(std::move(m_database))
                                                      : m_recovery.recover(std::move(m_database));
        const std::lock_guard lock(m_mutex);
        m_saved = std::move(saved);
        return;
    }
    leaveWal();
    m_database.reset();
}

/// Moves all of the WAL into the file, which waits for the disk. What comes after it changes no
/// row, and need not wait again. False: somebody reads what was there before.
bool Recorder::settleOnDisk() {
    int frames = 0, moved = 0;
    const int code = sqlite3_wal_checkpoint_v2(
        m_database->handle(), nullptr, SQLITE_CHECKPOINT_PASSIVE, &frames, &moved);
    const bool all = code == SQLITE_OK && frames == moved;
    if (all)
        m_database->execute("PRAGMA synchronous = OFF");
    return all;
}

/// A finished run is one file. A reader that still looks at the end keeps the lock for a moment.
void Recorder::leaveWal() {
    const auto patience = std::chrono::steady_clock::now() + patienceWithReaders;
    sqlite3_busy_timeout(m_database->handle(), 100);
    while (true) {
        bool whole = false;
        try {
            whole = settleOnDisk();
            m_database->execute("PRAGMA journal_mode = DELETE");
            return;
        } catch (const DatabaseError& error) {
            const bool locked = error.code() == SQLITE_BUSY || error.code() == SQLITE_LOCKED;
            const bool late = std::chrono::steady_clock::now() > patience;
            if (!locked || (late && !whole))
                tellUnjoined(error);
            if (!locked || late)
                return; // complete all the same, with its WAL beside it
        }
        std::this_thread::sleep_for(20ms);
    }
}

void Recorder::tellUnjoined(const DatabaseError& error) {
    const std::lock_guard lock(m_mutex);
    m_unjoined = reasonOf(error);
}

std::unique_ptr<RunSink> openSimulationRecord(const std::string& path, const Scenario& scenario,
    const HostRow& host, const StoredComparison& comparison) {
    return std::make_unique<Recorder>(path, scenario, host,
        RecorderOptions{.mostPending = 500'000, .patient = true, .comparison = comparison});
}

} // namespace ringside
