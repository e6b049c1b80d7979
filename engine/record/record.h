// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/rows.h"
#include "engine/scenario/scenario.h"
#include "engine/trace/events.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ringside {

/// Rows that are new since the last read, in order of their seq within each kind.
struct RunBatch {
    std::vector<MessageEvent> messages;
    std::vector<StateEvent> states;
    std::vector<StepEvent> steps;
    std::vector<MemoryEvent> memory; ///< sharded, and steps that overlap
    std::vector<CallEvent> calls; ///< of Python code
    std::vector<ChunkValues> chunkValues; ///< each before the row of its round
    std::vector<RoundRow> rounds;
    std::vector<EpochRow> epochs;
    std::vector<EvaluationRow> evaluations;
    std::vector<NoteRow> notes;
    std::vector<TriggerEvent> triggers; ///< eager kinds
    std::vector<ContributionEvent> contributions; ///< eager kinds
    std::vector<DriftEvent> drift; ///< eager kinds that measure it
    std::vector<ChangeEvent> changes; ///< faults and live changes, as they took effect
    std::vector<UpdateEvent> updates; ///< ps-async only
    std::vector<NodeAccount> accounts; ///< current state of every node
    std::vector<MachineRow> machines; ///< none: the run was on one
    std::vector<MachineLinkRow> machineLinks; ///< between them, without emulation
    std::optional<RunRow> run;
    std::optional<EndRow> end;
    bool more = false; ///< the limit was reached; read again at once
};

/// Messages are most of a file; who has no use for them need not wait for them.
enum class RowsRead { All, AllButMessages };

/// Reads a run file, finished, unfinished or still growing. Opening never changes the file; a
/// damaged or hostile one gives a FileError with a sentence. Every read() ends its transaction
/// before it returns.
class RunReader {
public:
    explicit RunReader(const std::string& path, RowsRead = RowsRead::All);
    ~RunReader();
    RunReader(RunReader&&) noexcept;

    const Scenario& scenario() const;
    const HostRow& host() const;
    /// At most `limit` messages and `limit` states a call.
    RunBatch read(std::int64_t limit = 200000);
    /// Whether an end row exists (after the last read).
    bool finished() const;

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

/// Hands over the whole record, batch by batch; whether it has an end.
template <typename Reader, typename Take>
bool readBatches(Reader& reader, Take take, std::int64_t rowsAtOnce = 50'000) {
    bool ended = false;
    for (bool more = true; more;) {
        RunBatch batch = reader.read(rowsAtOnce);
        more = batch.more;
        ended = ended || batch.end;
        take(batch);
    }
    return ended;
}

} // namespace ringside
