// SPDX-License-Identifier: GPL-3.0-or-later
// The sink and readers of engine/record, with rows in memory instead of SQLite.
#include "app/ringside-web/memory_record.h"

#include "engine/base/error.h"
#include "engine/record/memory_sink.h"
#include "engine/record/round_reader.h"

#include <algorithm>
#include <iterator>
#include <map>

namespace ringside {

namespace {

struct MemoryRecord {
    Scenario scenario;
    HostRow host;
    RunBatch rows; ///< without the messages
    std::vector<MessageEvent> messages;
};

std::map<std::string, std::shared_ptr<MemoryRecord>> records;

std::shared_ptr<const MemoryRecord> recordAt(const std::string& path) {
    const auto found = records.find(path);
    if (found == records.end())
        throw FileError("There is no record named " + path + '.');
    return found->second;
}

/// For each node, its last state up to `begin` and all states from then until `end`.
std::vector<StateEvent> statesBetween(const std::vector<StateEvent>& all, Time begin, Time end) {
    std::vector<const StateEvent*> before;
    std::vector<StateEvent> states;
    for (const StateEvent& state : all)
        if (state.at <= begin) {
            before.resize(std::max(before.size(), std::size_t(state.node) + 1));
            before[std::size_t(state.node)] = &state;
        } else if (state.at <= end) {
            states.push_back(state);
        }
    for (const StateEvent* state : before)
        if (state)
            states.insert(states.begin(), *state);
    return states;
}

} // namespace

void deleteRecords(const std::string& prefix) {
    std::erase_if(records, [&](const auto& entry) { return entry.first.starts_with(prefix); });
}

std::unique_ptr<RunSink> openSimulationRecord(const std::string& path, const Scenario& scenario,
    const HostRow& host, const StoredComparison&) {
    MemoryRecord& record
        = *(records[path] = std::make_shared<MemoryRecord>(MemoryRecord{scenario, host, {}, {}}));
    return std::make_unique<MemorySink>(record.rows, record.messages);
}

struct RunReader::Impl {
    std::shared_ptr<const MemoryRecord> record;
    RowsRead wanted = RowsRead::All;
    bool done = false;
};

RunReader::RunReader(const std::string& path, RowsRead wanted)
    : m_impl(std::make_unique<Impl>(Impl{recordAt(path), wanted})) { }

RunReader::~RunReader() = default;

const Scenario& RunReader::scenario() const {
    return m_impl->record->scenario;
}

const HostRow& RunReader::host() const {
    return m_impl->record->host;
}

RunBatch RunReader::read(std::int64_t) {
    if (std::exchange(m_impl->done, true))
        return {};
    RunBatch rows = m_impl->record->rows;
    if (m_impl->wanted == RowsRead::All)
        rows.messages = m_impl->record->messages;
    return rows;
}

struct RoundReader::Impl {
    std::shared_ptr<const MemoryRecord> record;
};

RoundReader::RoundReader(const std::string& path, const Scenario&)
    : m_impl(std::make_unique<Impl>(Impl{recordAt(path)})) { }

RoundReader::~RoundReader() = default;

RunBatch RoundReader::around(Step step, bool) {
    const MemoryRecord& record = *m_impl->record;
    const std::vector<RoundRow>& rounds = record.rows.rounds;
    const auto round = std::ranges::lower_bound(rounds, step, {}, &RoundRow::step);
    if (round == rounds.end() || round->step != step)
        return {};
    const bool first = round == rounds.begin();
    const Time begin = first ? Time{} : std::min({round->begin, std::prev(round)->end, round->end});
    const auto isOfStep
        = [step](const auto& row) { return row.step == step || row.step == step + 1; };
    RunBatch rows;
    rows.rounds.assign(first ? round : std::prev(round), std::next(round));
    rows.states = statesBetween(record.rows.states, begin, round->end);
    std::ranges::copy_if(record.rows.memory, std::back_inserter(rows.memory), isOfStep);
    std::ranges::copy_if(
        record.messages, std::back_inserter(rows.messages), [&](const MessageEvent& message) {
            return isOfStep(message) || (message.start <= round->end && message.delivered >= begin);
        });
    return rows;
}

} // namespace ringside
