// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/record/row_reader.h"

#include "engine/record/measured_scenario.h"

#include <sqlite3.h>

#include <algorithm>
#include <optional>

namespace ringside {

namespace {

/// Ends the statement's read whatever happens, so that no lock stays behind.
struct ResetAtEnd {
    Statement& statement;
    ~ResetAtEnd() { statement.reset(); }
};

} // namespace

Ranks ranksOf(const Scenario& scenario) {
    const int workers = scenario.cluster.workers;
    return {workers, workers, workers + serverCount(scenario)};
}

RowReader::RowReader(const Database& database, const std::string& path, const Scenario& scenario)
    : m_path(path)
    , m_ranks(ranksOf(scenario))
    , m_scenario(scenario)
    , m_selects(database)
    , m_accounts(database, "rank") {
    for (const std::string_view table : m_selects.tables(database)) {
        const std::string from = " FROM \"" + std::string(table) + "\"";
        m_newest.emplace_back(database, "SELECT max(seq)" + from);
        m_firstAfter.emplace_back(database, "SELECT min(seq)" + from + " WHERE seq > ?1");
    }
}

template <typename Row>
std::int64_t RowReader::readTable(Select<Row>& select, Piece piece, std::vector<Row>& rows) {
    const ResetAtEnd reset{select.statement};
    select.statement.bindAll(piece.after, piece.upTo, piece.limit);
    std::int64_t before = piece.after;
    while (select.statement.next()) {
        CheckedRow row(select.statement, m_path, rowTable<Row>.name);
        // A damaged tree may lead back to where it came from.
        if (row.number() <= before || row.number() > piece.upTo)
            row.fail("the row's number", "is out of order");
        before = row.number();
        rows.push_back(rowFrom<Row>(row, m_ranks));
    }
    return before;
}

void RowReader::read(std::int64_t after, std::int64_t upTo, RunBatch& batch) {
    read({after, upTo}, batch.messages);
    readAllButMessages(after, upTo, batch);
}

void RowReader::readAllButMessages(std::int64_t after, std::int64_t upTo, RunBatch& batch) {
    const Piece piece{after, upTo};
    const auto readAll = [&](auto&... rows) { (read(piece, rows), ...); };
    readAll(batch.states, batch.steps, batch.rounds, batch.epochs, batch.evaluations, batch.notes,
        batch.changes, batch.updates, batch.triggers, batch.contributions, batch.drift,
        batch.memory, batch.calls, batch.chunkValues);
    readSingleRows(after, upTo, batch);
}

/// What a run has a few rows of, and the accounts.
void RowReader::readSingleRows(std::int64_t after, std::int64_t upTo, RunBatch& batch) {
    const Piece piece{after, upTo};
    std::vector<RunRow> runs;
    read(piece, runs);
    if (!runs.empty())
        batch.run = runs.back();
    if (!runs.empty() && runs.back().kind != RunKind::Simulated && !runs.back().hasShapedLinks())
        batch.run->kind = kindOfProcesses(m_scenario); // the first files call all of these measured
    if (batch.run && !runs.empty() && runs.back().linkBandwidthBitsPerS > 0
        && runs.back().measuredScenario.empty()) {
        std::vector<MachineRow> machines;
        std::vector<MachineLinkRow> links;
        read({0, anyNumber}, machines);
        read({0, anyNumber}, links);
        deriveMeasuredScenario(*batch.run, m_scenario, machines, links);
    }
    read(piece, batch.machines);
    read(piece, batch.machineLinks);
    std::vector<EndRow> ends;
    read(piece, ends);
    if (!ends.empty())
        batch.end = ends.front();
    readTable(m_accounts, {-1, anyNumber}, batch.accounts);
}

bool RowReader::readSummary(
    SummaryPlace& place, std::int64_t upTo, std::int64_t limit, RunBatch& batch) {
    bool more = false;
    std::size_t table = 0;
    const auto readSome = [&](auto& rows) {
        const std::size_t had = rows.size();
        place[table] = read({place[table], upTo, limit}, rows);
        ++table;
        more = more || static_cast<std::int64_t>(rows.size() - had) >= limit;
    };
    const auto readAll = [&](auto&... rows) { (readSome(rows), ...); };
    readAll(
        batch.states, batch.rounds, batch.epochs, batch.evaluations, batch.notes, batch.changes);
    readSingleRows(0, upTo, batch);
    return more;
}

std::int64_t RowReader::newest() {
    std::int64_t newest = 0;
    for (Statement& statement : m_newest) {
        const ResetAtEnd reset{statement};
        if (statement.next())
            newest = std::max<std::int64_t>(newest, sqlite3_column_int64(statement.handle(), 0));
    }
    return newest;
}

std::int64_t RowReader::firstAfter(std::int64_t after) {
    std::optional<std::int64_t> first;
    for (Statement& statement : m_firstAfter) {
        const ResetAtEnd reset{statement};
        statement.bindAll(after);
        if (!statement.next() || sqlite3_column_type(statement.handle(), 0) != SQLITE_INTEGER)
            continue;
        const std::int64_t here = sqlite3_column_int64(statement.handle(), 0);
        first = std::min(first.value_or(here), here);
    }
    return first.value_or(after);
}

} // namespace ringside
