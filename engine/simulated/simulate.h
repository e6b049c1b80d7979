// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/stored_baseline.h"
#include "engine/results/fork_start.h"
#include "engine/results/result.h"

#include <functional>
#include <string>
#include <utility>

namespace ringside {

class RunSink;
class UserCode;

struct SimulateOptions {
    bool train = false; ///< compute the real gradients, too
    bool causes = true; ///< find out why nodes waited; half of the work
    bool diagnostics = true; ///< see RunPlan; the weights do not depend on it
    StepEstimator verdict; ///< if set, finds the run's largest cost with it
    std::string recordPath; ///< empty: no record
    std::string version;
    double measuredSeconds = 0; ///< calibrated t_c, for compute kind "measured"
    std::string calibrationSource; ///< where it comes from
    std::optional<ForkStart> fork; ///< go on from another run's weights; trains, then
    std::function<bool()> keepGoing;
    std::int64_t samples = 0; ///< size of the training set, if known: saves reading it
    std::optional<double> untilAccuracy; ///< ends as if stopped once a test has it
    std::function<void(Step done, const RunRow& run, Time now)> progress; ///< called often
    std::shared_ptr<const UserCode> userCode; ///< required for Python code, which always trains
    StoredComparison comparison{}; ///< for the run file
    RunSink* sink = nullptr; ///< receives the rows if there is no run file
    /// Ends the run early. Unlike training.steps, it leaves the learning rate's schedule as it is.
    std::optional<Step> maxSteps;
};

/// Throws ScenarioError if only a real run can tell the compute or network times.
void requireSimulatedTimes(const Scenario&, double measuredSeconds);

/// Runs the scenario's strategy in virtual time. Deterministic but for wallS. Throws ScenarioError
/// when the scenario cannot be simulated, FileError for data and record. Told to stop, it
/// ends the record as a stopped run and returns what it has.
RunResult simulate(const Scenario&, const SimulateOptions&);

/// The rows of the first steps of a simulation, in memory. It has at least so many rounds, unless
/// the run is shorter. Throws as simulate().
RunBatch simulateFirstSteps(
    const Scenario&, Step steps, bool train, const std::function<bool()>& keepGoing = {});

/// Thrown by simulate(): the run has come to its end, and its record has not taken all of it.
class RecordCutShort : public FileError {
public:
    RecordCutShort(const std::string& sentence, RunResult result)
        : FileError(sentence)
        , m_result(std::move(result)) { }
    const RunResult& result() const { return m_result; }

private:
    RunResult m_result;
};

} // namespace ringside
