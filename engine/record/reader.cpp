// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/record/record.h"

#include "engine/base/input_guard.h"
#include "engine/record/row_reader.h"
#include "engine/record/run_file.h"
#include "engine/record/schema.h"
#include "engine/scenario/schema/data_path.h"
#include "engine/scenario/schema/recorded_scenario.h"

#include <sqlite3.h>

#include <algorithm>
#include <limits>

namespace ringside {

namespace {

Scenario readScenario(const Database& database, const std::string& path) {
    Statement statement(database, "SELECT seq, json FROM scenario ORDER BY seq LIMIT 1");
    if (!statement.next())
        throw FileError(
            phrase("%1 contains no scenario: recording stopped before the run started.", {path}));
    const std::string json = CheckedRow(statement, path, "scenario").text("json", longestScenario);
    try {
        Scenario scenario = scenarioOfRecord(json);
        locateRecordedData(scenario.data, path);
        return scenario;
    } catch (const ScenarioError& error) {
        throw FileError(phrase("%1 contains an invalid scenario: %2", {path, error.message()}));
    }
}

HostRow readHost(const Database& database, const std::string& path) {
    const std::vector<HostRow> hosts = rowsOf<HostRow>(database, path, {}, "", 1);
    if (hosts.empty())
        throw FileError(phrase("%1 is damaged: the 'host' table is empty.", {path}));
    return hosts.front();
}

} // namespace

struct RunReader::Impl {
    Impl(const std::string& path, RowsRead);
    RunBatch read(std::int64_t limit);
    void readRows(std::int64_t limit, RunBatch& batch);
    void followWriter();

    std::string path;
    RowsRead wanted;
    std::unique_ptr<RunFile>
        file; ///< let go once the end has been read: its lock would hold up the writer
    std::unique_ptr<RowReader> rows;
    Scenario scenario;
    HostRow host;
    std::vector<NodeAccount> lastAccounts;
    std::int64_t lastSeq = 0;
    bool finished = false;
};

RunReader::Impl::Impl(const std::string& filePath, RowsRead rowsRead)
    : path(filePath)
    , wanted(rowsRead)
    , file(std::make_unique<RunFile>(filePath)) {
    try {
        scenario = readScenario(file->database(), path);
        protectInput(path, InputKind::RunFile);
        protectInput(scenario.data.path, InputKind::Data);
        host = readHost(file->database(), path);
        rows = std::make_unique<RowReader>(file->database(), path, scenario);
    } catch (const DatabaseError& error) {
        throw readFailure(path, error);
    }
}

/// One snapshot of the file, from lastSeq up to at most `limit` numbers further.
void RunReader::Impl::readRows(std::int64_t limit, RunBatch& batch) {
    const std::int64_t newest = rows->newest();
    std::int64_t after = lastSeq;
    if (newest - after > limit) // the numbers may have gaps; begin at the next one that is there
        after = std::max(after, rows->firstAfter(after) - 1);
    const std::int64_t upTo = newest - after > limit ? after + limit : newest;
    if (wanted == RowsRead::All)
        rows->read(after, upTo, batch);
    else
        rows->readAllButMessages(after, upTo, batch);
    batch.more = upTo < newest;
    finished = finished || batch.end.has_value();
    lastSeq = upTo;
}

/// A file opened in the moment before its writer's first transaction looks like one that nobody
/// writes: it is opened anew, or not a row would ever be seen.
void RunReader::Impl::followWriter() {
    if (!file->isLeftBehind())
        return;
    rows.reset();
    file.reset(); // before the next is opened: closing a file ends all locks on it
    file = std::make_unique<RunFile>(path);
    rows = std::make_unique<RowReader>(file->database(), path, scenario);
}

RunBatch RunReader::Impl::read(std::int64_t limit) {
    RunBatch batch;
    if (!file) {
        batch.accounts = lastAccounts;
        return batch;
    }
    followWriter();
    file->allowSeconds(readingSeconds);
    try {
        file->database().execute("BEGIN");
        readRows(std::max<std::int64_t>(limit, 1), batch);
        file->database().rollBack();
    } catch (const DatabaseError& error) {
        file->database().rollBack();
        // A writer that just ends its run locks the file for a moment; the next read catches up.
        if (error.code() != SQLITE_BUSY)
            throw readFailure(path, error);
        batch = {};
        batch.accounts = lastAccounts;
        return batch;
    } catch (...) {
        file->database().rollBack();
        throw;
    }
    lastAccounts = batch.accounts;
    if (finished && !batch.more) {
        rows.reset();
        file.reset();
    }
    return batch;
}

RunReader::RunReader(const std::string& path, RowsRead rows)
    : m_impl(std::make_unique<Impl>(path, rows)) { }

RunReader::~RunReader() = default;
RunReader::RunReader(RunReader&&) noexcept = default;

const Scenario& RunReader::scenario() const {
    return m_impl->scenario;
}

const HostRow& RunReader::host() const {
    return m_impl->host;
}

RunBatch RunReader::read(std::int64_t limit) {
    return m_impl->read(limit);
}

bool RunReader::finished() const {
    return m_impl->finished;
}

} // namespace ringside
