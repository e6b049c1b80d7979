// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/model_tables.h"
#include "engine/record/rows.h"
#include "engine/record/stored_baseline.h"
#include "engine/scenario/scenario.h"
#include "engine/trace/events.h"

#include <memory>
#include <string>
#include <vector>

namespace ringside {

/// Receives the rows of a run: a run file on the desktop, or memory in the browser.
class RunSink : public TraceSink {
public:
    using TraceSink::drift;
    virtual void drift(const DriftEvent& event) = 0;
    virtual void run(const RunRow& row) = 0;
    virtual void chunkValues(const ChunkValues& row) = 0;
    virtual void round(const RoundRow& row) = 0;
    virtual void epoch(const EpochRow& row) = 0;
    virtual void evaluation(const EvaluationRow& row) = 0;
    virtual void account(const NodeAccount& account) = 0;
    virtual void dataset(RecordedData data) = 0;
    virtual void finalWeights(std::vector<float> weights) = 0;
    virtual void checkpoint(const CheckpointRow& row) = 0;
    virtual void finish(const EndRow& row) = 0;
    /// Why rows are missing; empty if all were stored.
    virtual std::string failure() = 0;
};

/// The sink for a simulation, which RunReader and RoundReader then find under `path`. It blocks
/// instead of dropping rows. Throws FileError.
std::unique_ptr<RunSink> openSimulationRecord(const std::string& path, const Scenario& scenario,
    const HostRow& host, const StoredComparison&);

} // namespace ringside
