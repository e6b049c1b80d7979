// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulated/simulate.h"

#include "engine/node/node.h"
#include "engine/record/memory_sink.h"
#include "engine/results/fault_schedule.h"
#include "engine/results/host.h"
#include "engine/results/memory_estimate.h"
#include "engine/results/run_analysis.h"
#include "engine/results/run_journal.h"
#include "engine/scenario/code/script_trace.h"
#include "engine/scenario/validation/validate.h"
#include "engine/scenario/workload.h"
#include "engine/sim/simulation.h"
#include "engine/strategies/user_code.h"
#include "engine/trace/change_text.h"
#include "engine/trace/overlap.h"

#include <algorithm>
#include <chrono>

namespace ringside {

namespace {

/// Passes events on to the journal and the analysis.
class SimulationSink final : public TraceSink {
public:
    /// `phases` may be null.
    SimulationSink(const Scenario& scenario, RunJournal& journal, PhaseTracker* phases)
        : m_journal(journal)
        , m_phases(phases) {
        if (scenario.architecture.overlap != Overlap::None)
            m_overlap.emplace(scenario.cluster.workers);
    }
    void message(const MessageEvent& event) override {
        m_journal.message(event);
        if (m_phases)
            m_phases->message(event);
        if (m_overlap)
            m_overlap->message(event);
    }
    void state(const StateEvent& event) override {
        m_journal.state(event);
        if (m_phases)
            m_phases->state(event);
        if (m_overlap)
            m_overlap->state(event);
    }
    void step(const StepEvent& event) override {
        m_journal.step(event);
        if (m_phases)
            m_phases->step(event);
        ++m_steps;
    }
    void snapshot(const Snapshot& part) override { m_journal.snapshot(part); }
    void trigger(const TriggerEvent& event) override { m_journal.trigger(event); }
    void contribution(const ContributionEvent& event) override {
        m_journal.contribution(event);
        if (m_phases)
            m_phases->contribution(event);
    }
    void drift(const DriftPart& part) override { m_journal.drift(part); }
    void memory(const MemoryEvent& event) override { m_journal.memory(event); }
    void call(const CallEvent& event) override { m_journal.call(event); }
    void candidates(const CandidateEvent& event) override { m_journal.candidates(event); }
    void change(const ChangeEvent& event) override {
        m_journal.change(event);
        if (m_phases)
            m_phases->change(event);
    }
    void update(const UpdateEvent& event) override {
        m_journal.update(event);
        if (m_phases)
            m_phases->update(event);
    }
    std::int64_t steps() const { return m_steps; } ///< of all workers
    std::optional<double> overlapEfficiency() {
        return m_overlap ? m_overlap->sums().efficiency() : std::nullopt;
    }

private:
    RunJournal& m_journal;
    PhaseTracker* m_phases;
    std::optional<OverlapMeter> m_overlap;
    std::int64_t m_steps = 0;
};

void addAnalysis(RunResult& result, RunAnalysis& analysis, const SimulateOptions& options) {
    analysis.add(result.evaluations);
    analysis.events().finish(result.end, result.accounts);
    result.receivingWaits = analysis.events().receivingWaits();
    if (options.causes)
        result.waits = analysis.waitsOfRun().waits;
    if (options.verdict)
        result.verdict = analysis.verdictOfRun();
}

void requireSimulable(
    const Scenario& scenario, const SimulateOptions& options, const RunPlan& plan) {
    requireSimulatedTimes(scenario, options.measuredSeconds);
    if (options.train)
        requireTrainable(scenario);
    if (auto faults = !supports(scenario, Capability::Training) ? durationFaults(scenario)
                                                                : std::vector<Fault>();
        !faults.empty())
        throw ScenarioError(std::move(faults));
    constexpr double maxScriptSeconds = 1e6;
    if (const ScriptTrace* script = scriptOf(scenario))
        for (const std::vector<ScriptCall>& body : script->bodies)
            for (const ScriptCall& call : body)
                if (computeSeconds(call, scenario.cluster.gpu.value_or(GpuSettings()))
                        * static_cast<double>(plan.steps)
                    > maxScriptSeconds)
                    throw ScenarioError("cluster.gpu",
                        phrase("is too slow: the script would outlast the range of cluster time"));
    requireOneStep(scenario, plan.samples);
    requireMemory(scenario, plan.samples,
        options.train ? Execution::SimulatedTraining : Execution::TimingOnly);
}

} // namespace

void requireSimulatedTimes(const Scenario& scenario, double measuredSeconds) {
    if (scenario.cluster.compute.kind == ComputeKind::Measured && measuredSeconds <= 0
        && !scriptOf(scenario))
        throw ScenarioError("cluster.compute",
            phrase("a simulation cannot measure compute times")
                + cliOnly(". Pass --calibration with a run file of the same model and batch size, "
                          "or replace \"measured\" with {\"kind\": \"fixed\", \"seconds\": ...}"));
    if (!scenario.cluster.emulate)
        throw ScenarioError("cluster.emulate",
            phrase("simulation requires an emulated network")
                + cliOnly("; set this field to true"));
}

RunResult simulate(const Scenario& scenario, const SimulateOptions& options) {
    const auto begin = std::chrono::steady_clock::now();
    requireConsent(scenario, options.train ? options.userCode.get() : nullptr);
    RunPlan plan
        = planOf(scenario, options.samples > 0 ? options.samples : trainingSamples(scenario),
            options.measuredSeconds, options.fork ? options.fork->training : nullptr);
    plan.userCode = options.userCode;
    plan.diagnostics = options.diagnostics;
    if (options.maxSteps && plan.gradientTarget)
        plan.gradientTarget
            = std::min(*plan.gradientTarget, *options.maxSteps * scenario.cluster.workers);
    plan.steps = std::min(plan.steps, options.maxSteps.value_or(plan.steps));
    requireSimulable(scenario, options, plan);
    const auto train = options.train ? loadData(scenario, Part::Train) : nullptr;
    const auto test = options.train ? loadData(scenario, Part::Test) : nullptr;
    if (train)
        if (auto faults = checkAgainstModel(*train, scenario); !faults.empty())
            throw ScenarioError(std::move(faults));

    RunResult result;
    result.scenario = scenario;
    result.host = thisHost(options.version);
    result.run.kind = RunKind::Simulated;
    result.run.startedAt = utcNow();
    result.run.samples = plan.samples;
    result.run.stepsPerEpoch = plan.stepsPerEpoch;
    result.run.steps = plan.steps;
    if (options.fork)
        result.run.fork = options.fork->origin;
    result.run.calibratedComputeS = ComputeTimes(scenario, options.measuredSeconds).meanSeconds();
    result.run.calibrationSource = scenario.cluster.compute.kind == ComputeKind::Measured
        ? options.calibrationSource
        : "stated in the scenario";
    if (const ScriptTrace* script = scriptOf(scenario)) {
        result.run.calibratedComputeS
            = scriptStepCompute(*script, scenario.cluster.gpu.value_or(GpuSettings()));
        result.run.calibrationSource = "counted operations";
    }
    std::unique_ptr<RunSink> file;
    if (!options.recordPath.empty())
        file = openSimulationRecord(options.recordPath, scenario, result.host, options.comparison);
    RunSink* const recorder = file ? file.get() : options.sink;
    RunJournal journal(scenario, plan, test, recorder);
    if (recorder)
        recorder->run(result.run);
    if (recorder && plan.start)
        recorder->checkpoint(checkpointOf(*plan.start));
    journal.gather(result);
    result.data = journal.data();
    std::optional<RunAnalysis> analysis;
    if (options.causes || options.verdict)
        analysis.emplace(scenario,
            options.causes ? RunAnalysis::Depth::Causes : RunAnalysis::Depth::Verdict,
            RunContext{.run = result.run, .estimator = options.verdict}, options.keepGoing);
    SimulationSink sink(scenario, journal, analysis ? &analysis->events() : nullptr);
    Simulation simulation(scenario, plan, train, sink);
    const auto hasLearnt = [&] {
        if (!options.untilAccuracy)
            return false;
        journal.collectEvaluations();
        return std::ranges::any_of(journal.evaluations(),
            [&](const EvaluationRow& row) { return row.testAccuracy >= *options.untilAccuracy; });
    };
    const auto keepGoing = [&] {
        if (options.progress)
            options.progress(sink.steps() / scenario.cluster.workers, result.run, simulation.end());
        return (!options.keepGoing || options.keepGoing()) && !hasLearnt();
    };
    const auto end = [&result](Outcome outcome, const Remark& why) {
        static_cast<Remark&>(result.end) = why;
        result.end.outcome = outcome;
    };
    try {
        simulation.run(keepGoing);
    } catch (const RunStopped&) {
        end(Outcome::Stopped, {.topic = Topic::Interrupted});
    } catch (const RunFailed& error) {
        const bool blewUp = error.why.topic == Topic::BlewUp || error.why.topic == Topic::Spoilt;
        if (!blewUp && scenario.faults.empty() && !scenario.python)
            throw;
        end(Outcome::Failed,
            error.why.topic == Topic::Waits
                ? journal.withWaitCycle(waitsForEver(error.why.node, journal.changes()))
                : error.why);
    } catch (const Error& error) {
        if (scenario.faults.empty())
            throw;
        end(Outcome::Failed, {.text = error.what()});
    }
    result.appliedGradients = sink.steps();
    result.changes = journal.changes();
    result.overlapEfficiency = sink.overlapEfficiency();
    journal.finish(simulation.end());
    result.accounts = simulation.accounts();
    result.waits.resize(result.accounts.size());
    result.epochs = journal.epochs();
    result.evaluations = journal.evaluations();
    result.eager = journal.eager();
    result.end.cluster = simulation.end();
    if (analysis)
        addAnalysis(result, *analysis, options);
    result.missedFaults
        = missedPlans(scenario, journal.changes(), journal.mostStepsDone(), simulation.end());
    result.end.replicasIdentical = journal.rounds().replicasIdentical();
    result.end.weightsSha256 = journal.weightsSha256();
    result.end.wallS
        = std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
    if (recorder) {
        for (const NodeAccount& account : result.accounts)
            recorder->account(account);
        recorder->finish(result.end);
        if (!recorder->failure().empty())
            throw RecordCutShort(recorder->failure(), std::move(result));
    }
    return result;
}

/// The last step of a run differs from the others, so it simulates a few more and drops them.
RunBatch simulateFirstSteps(
    const Scenario& scenario, Step steps, bool train, const std::function<bool()>& keepGoing) {
    RunBatch rows;
    MemorySink sink(rows, rows.messages);
    simulate(scenario,
        {.train = train,
            .causes = false,
            .keepGoing = keepGoing,
            .sink = &sink,
            .maxSteps = steps + 2});
    if (std::ssize(rows.rounds) >= steps + 2) {
        rows.rounds.pop_back();
        rows.end.reset();
        std::erase_if(rows.chunkValues,
            [&rows](const ChunkValues& row) { return row.step > rows.rounds.back().step; });
    }
    return rows;
}

} // namespace ringside
