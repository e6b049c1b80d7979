// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/results/result.h"

#include "engine/catalog/catalog.h"
#include "engine/record/measured_scenario.h"
#include "engine/record/schema.h"
#include "engine/results/fault_schedule.h"
#include "engine/results/metric_json.h"
#include "engine/results/run_analysis.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/code/script_trace.h"
#include "engine/scenario/partition/memory_footprint.h"
#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/trace/change_text.h"
#include "engine/trace/overlap.h"
#include "engine/trace/remark_text.h"
#include "engine/trace/statistics.h"

#include <algorithm>
#include <cmath>
#include <sstream>
#include <tuple>
#include <utility>

namespace ringside {

namespace {

using Json = nlohmann::ordered_json;

/// Goes through a record once, holding no more of it than a batch.
class Gatherer {
public:
    Gatherer(const std::string& path, const StepEstimator& estimator)
        : m_reader(path)
        , m_book(nodeCount(m_reader.scenario()))
        , m_analysis(m_reader.scenario(), RunAnalysis::Depth::Culprits,
              {.hostCores = m_reader.host().cores, .estimator = estimator})
        , m_times(m_reader.scenario())
        , m_findsVerdict(estimator != nullptr) {
        if (scriptOf(m_reader.scenario()))
            readScriptSteps(path);
        if (m_result.steadyState)
            m_analysis.events().onWait
                = [this](const WaitInterval& wait) { m_result.steadyState->add(wait); };
    }

    RunResult gather(const std::function<void()>& onBatch);

private:
    static int nodeCount(const Scenario& scenario) {
        return scenario.cluster.workers + serverCount(scenario);
    }
    void readScriptSteps(const std::string& path);
    void add(RunBatch& batch);
    void addEvents(const RunBatch& batch);
    void addRounds(const RunBatch& batch);
    void keep(std::vector<EagerRound> rounds);
    void analyse();
    void fillAccounts();
    void endUnfinished();

    RunReader m_reader;
    AccountBook m_book;
    RunAnalysis m_analysis;
    PhaseTimes m_times;
    bool m_findsVerdict;
    std::optional<OverlapMeter> m_overlap; ///< in runs with overlap
    std::int64_t m_steps = 0;
    Step m_stepsDone = 0; ///< by the fastest worker
    Time m_latest;
    bool m_ended = false;
    RunResult m_result;
};

RunResult Gatherer::gather(const std::function<void()>& onBatch) {
    m_result.scenario = m_reader.scenario();
    m_result.host = m_reader.host();
    if (isEager(m_result.scenario.architecture.kind))
        m_result.eager.emplace(m_result.scenario);
    if (m_result.scenario.architecture.overlap != Overlap::None)
        m_overlap.emplace(m_result.scenario.cluster.workers);
    readBatches(m_reader, [&](RunBatch& batch) {
        if (onBatch)
            onBatch();
        add(batch);
        m_result.accounts = std::move(batch.accounts);
    });
    analyse();
    m_result.appliedGradients = m_steps;
    fillAccounts();
    if (m_overlap)
        m_result.overlapEfficiency = m_overlap->sums().efficiency();
    if (m_ended)
        m_result.missedFaults
            = missedPlans(m_result.scenario, m_result.changes, m_stepsDone, m_result.end.cluster);
    else
        endUnfinished();
    return std::move(m_result);
}

void Gatherer::readScriptSteps(const std::string& path) {
    std::vector<RoundRow> rounds;
    RunReader reader(path, RowsRead::AllButMessages);
    readBatches(reader, [&](const RunBatch& batch) {
        rounds.insert(rounds.end(), batch.rounds.begin(), batch.rounds.end());
    });
    std::ranges::transform(rounds, std::back_inserter(m_result.stepEnds), &RoundRow::end);
    if (rounds.size() > 1)
        m_result.steadyState.emplace(m_reader.scenario().cluster.workers, rounds);
}

void Gatherer::add(RunBatch& batch) {
    if (batch.run)
        m_result.run = *batch.run;
    if (!batch.rounds.empty())
        m_result.lastRound = batch.rounds.back();
    addEvents(batch);
    m_analysis.add(batch);
    m_times.add(batch);
    std::move(batch.epochs.begin(), batch.epochs.end(), std::back_inserter(m_result.epochs));
    std::move(batch.evaluations.begin(), batch.evaluations.end(),
        std::back_inserter(m_result.evaluations));
    std::move(batch.changes.begin(), batch.changes.end(), std::back_inserter(m_result.changes));
    std::move(batch.updates.begin(), batch.updates.end(), std::back_inserter(m_result.updates));
    std::move(batch.notes.begin(), batch.notes.end(), std::back_inserter(m_result.notes));
    std::ranges::copy(batch.machines, std::back_inserter(m_result.machines));
    std::ranges::copy(batch.machineLinks, std::back_inserter(m_result.machineLinks));
    std::move(batch.drift.begin(), batch.drift.end(), std::back_inserter(m_result.drift));
    if (batch.end) {
        m_result.end = *batch.end;
        m_ended = true;
    }
}

void Gatherer::addEvents(const RunBatch& batch) {
    for (const MessageEvent& message : batch.messages) {
        m_book.message(message);
        if (m_result.steadyState)
            m_result.steadyState->add(message);
        if (m_overlap)
            m_overlap->message(message);
        m_latest = std::max(m_latest, message.delivered);
    }
    for (const StateEvent& state : batch.states) {
        m_book.state(state);
        if (m_result.steadyState)
            m_result.steadyState->add(state);
        if (m_overlap)
            m_overlap->state(state);
        m_latest = std::max(m_latest, state.at);
    }
    for (const StepEvent& step : batch.steps) {
        m_stepsDone = std::max(m_stepsDone, step.step + 1);
        m_latest = std::max(m_latest, step.done);
    }
    m_steps += static_cast<std::int64_t>(batch.steps.size());
    if (m_result.eager)
        addRounds(batch);
}

void Gatherer::addRounds(const RunBatch& batch) {
    // First who takes part: a worker that died and came back has rounds of both its processes here.
    for (const ChangeEvent& change : batch.changes)
        if (change.action == ChangeAction::Depart)
            keep(m_result.eager->depart(change.node, change.step));
        else if (change.action == ChangeAction::Restart)
            m_result.eager->rejoin(change.node, change.step);
    for (const StepEvent& step : batch.steps)
        m_result.eager->step(step);
    for (const TriggerEvent& trigger : batch.triggers)
        m_result.eager->trigger(trigger);
    for (const ContributionEvent& contribution : batch.contributions)
        keep(m_result.eager->contribution(contribution));
    if (!batch.more)
        keep(m_result.eager->giveUp());
}

void Gatherer::keep(std::vector<EagerRound> rounds) {
    std::move(rounds.begin(), rounds.end(), std::back_inserter(m_result.eagerRounds));
}

void Gatherer::analyse() {
    m_analysis.events().settle(true);
    AttributedWaits attributed = m_analysis.waitsOfRun();
    m_result.waits = std::move(attributed.waits);
    m_result.blame = std::move(attributed.blame);
    m_result.receivingWaits = m_analysis.events().receivingWaits();
    if (m_findsVerdict)
        m_result.verdict = m_analysis.verdictOfRun();
    const PhaseList& phases = m_analysis.phases();
    if (phases.size() == 1)
        m_result.onlyPhase = m_times.stepTime(0);
    if (m_result.steadyState
        && (phases.size() > 1 || !tracedCausesHold(phases.last(), m_result.run.kind)))
        m_result.steadyState->useCausesOf(m_result.waits);
}

/// A run whose nodes did not come to tell their accounts: what the events say is the next best.
void Gatherer::fillAccounts() {
    std::vector<NodeAccount> complete = m_book.accounts();
    for (const NodeAccount& told : m_result.accounts)
        complete[static_cast<std::size_t>(told.node)] = told;
    m_result.accounts = std::move(complete);
}

void Gatherer::endUnfinished() {
    m_result.ended = false;
    m_result.end.outcome = Outcome::Stopped;
    m_result.end.text
        = "The run file is incomplete: the run is still in progress or was interrupted.";
    m_result.end.cluster = m_latest;
}

Json waitsByCause(const RunResult& result, std::size_t rank) {
    Json json = Json::object();
    for (std::size_t cause = 0; cause < waitCauseCount; ++cause) {
        const Time waited = rank < result.waits.size() ? result.waits[rank][cause] : Time{};
        json[std::string(cause < waitCauseLetters.size() ? waitCauseLetters[cause] : "U")]
            = waited.seconds();
    }
    return json;
}

Json memoryToJson(const MemoryFootprint& memory) {
    return {{"weights_bytes", memory.weights}, {"gradients_bytes", memory.gradients},
        {"optimizer_state_bytes", memory.optimizerState}, {"activations_bytes", memory.activations},
        {"buffers_bytes", memory.buffers}};
}

Json nodeToJson(const RunResult& result, const NodeAccount& account) {
    const int workers = result.scenario.cluster.workers;
    const bool counts = result.eager && account.node < workers;
    return {{"node", nodeName(account.node, workers)},
        {"role", account.node < workers ? "worker" : "server"}, {"rank", account.node},
        {"compute_s", account.compute.seconds()},
        {"exposed_communication_s", account.exposedCommunication.seconds()},
        {"wait_s", account.wait.seconds()},
        {"wait_by_cause_s", waitsByCause(result, static_cast<std::size_t>(account.node))},
        {"send_s", account.sendBusy.seconds()}, {"receive_s", account.receiveBusy.seconds()},
        {"finish_s", account.finish.seconds()}, {"bytes_sent", account.bytesSent.value},
        {"bytes_received", account.bytesReceived.value}, {"messages_sent", account.messagesSent},
        {"gradients", account.gradients}, {"memory_held_bytes", account.memoryHeld.value},
        {"memory_peak_bytes", account.memoryPeak.value},
        {"peak_microbatches", account.peakMicrobatches},
        {"activation_peak_bytes", account.activationPeak.value},
        {"memory",
            !supports(result.scenario, Capability::Memory)
                ? Json()
                : memoryToJson(memoryFootprint(result.scenario, account.node))},
        {"longest_late_streak", counts ? result.eager->longestLateStreak(account.node) : 0},
        {"longest_null_streak", counts ? result.eager->longestNullStreak(account.node) : 0}};
}

Json roundToJson(const EagerRound& round) {
    Json contributions = Json::array();
    for (const EagerRound::Contribution& contribution : round.contributions)
        contributions.push_back({{"worker", contribution.worker}, {"ages", contribution.ages}});
    return {{"round", round.round}, {"trigger_s", round.trigger.seconds()},
        {"snapshot_s", round.snapshot.seconds()}, {"delivered_s", round.delivered.seconds()},
        {"designated", round.designated == noRank ? Json() : Json(round.designated)},
        {"initiator", round.initiator}, {"arrived", round.arrived},
        {"contributions", contributions}, {"late_streak", round.lateStreak},
        {"null_streak", round.nullStreak}, {"workers", round.members}};
}

Json evaluationToJson(const EvaluationRow& row, bool replicasDiffer) {
    Json json = {{"epoch", row.epoch}, {"cluster_s", row.at.seconds()}, {"wall_s", row.wallS},
        {"train_loss", row.trainLoss}, {"test_loss", row.testLoss},
        {"test_accuracy", row.testAccuracy}};
    if (row.partialEpoch > 0)
        json["partial_epoch"] = row.partialEpoch;
    if (replicasDiffer)
        json["replica_spread"] = row.replicaSpread;
    return json;
}

Json updatesToJson(const RunResult& result) {
    std::vector<UpdateEvent> updates = result.updates;
    std::ranges::sort(updates, {}, [](const UpdateEvent& update) {
        return std::tuple(update.at.ps, update.server, update.version);
    });
    Json json = Json::array();
    for (const UpdateEvent& update : updates)
        json.push_back({{"t_s", update.at.seconds()},
            {"server", update.server - result.scenario.cluster.workers}, {"worker", update.worker},
            {"version", update.version}, {"age", update.age}});
    return json;
}

/// What became of the gradients. Cut: begun, and not ended when the run (or their worker) did.
/// Synchronous kinds apply every gradient in its own round; only the last ones of a stopped run are
/// left.
Json ledger(const RunResult& result) {
    std::int64_t started = 0;
    for (const NodeAccount& account : result.accounts)
        started += account.gradients;
    if (result.eager) {
        const GradientLedger counts = result.eager->ledger();
        return {{"produced", counts.produced}, {"on_time", counts.onTime}, {"late", counts.late},
            {"pending", counts.pending}, {"dropped", counts.dropped},
            {"cut", std::max<std::int64_t>(0, started - counts.produced)}};
    }
    const std::int64_t applied = result.appliedGradients;
    const std::int64_t produced = std::max(started, applied);
    return {{"produced", produced}, {"on_time", applied}, {"late", 0},
        {"pending", produced - applied}, {"dropped", 0}, {"cut", 0}};
}

Json linesOf(const std::string& text) {
    Json lines = Json::array();
    std::istringstream in(text);
    for (std::string line; std::getline(in, line);)
        lines.push_back(line);
    return lines;
}

/// A row, with the names of its columns.
template <typename Row>
Json rowsToJson(const std::vector<Row>& rows) {
    Json list = Json::array();
    for (const Row& row : rows) {
        list.push_back(Json::object());
        forEachColumn<Row>([&](const auto& column) {
            list.back()[std::string(column.name)] = row.*column.member;
        });
    }
    return list;
}

void addMetrics(Json& json, const RunResult& result) {
    const MetricSource source = metricSource(result);
    addMetricKeys(json, InRunJson, source);
    json["gradients"] = source.metrics.gradients;
    json["totals_complete"] = incompleteTotalsReason(result).empty();
    const std::string_view verdict = memoryVerdictId(result.scenario);
    json["memory_verdict"] = verdict.empty() ? Json() : Json(verdict);
    if (!scriptOf(result.scenario))
        return;
    Json& steps = json["step_s"] = Json::array();
    Time previous;
    for (const Time end : result.stepEnds)
        steps.push_back((end - std::exchange(previous, end)).seconds());
}

} // namespace

RunResult resultFromRecord(
    const std::string& path, const StepEstimator& estimator, const std::function<void()>& onBatch) {
    RunResult result = Gatherer(path, estimator).gather(onBatch);
    result.data = readRecordedData(path);
    return result;
}

std::string reasonOf(const RunResult& result) {
    return endText(result.end, result.changes, result.scenario.cluster.workers);
}

nlohmann::ordered_json resultToJson(const RunResult& result) {
    Json json;
    json["kind"] = runKindIds[static_cast<std::size_t>(result.run.kind)];
    json["version"] = result.host.version;
    json["scenario"] = scenarioToJson(result.scenario);
    if (Json data = parsedJsonIfAny<Json>(result.data.json); data.is_object())
        json["data"] = std::move(data);
    if (const auto& fork = result.run.fork)
        json["fork"] = {{"parent", fork->parentFile}, {"parent_started_at", fork->parentStartedAt},
            {"round", fork->round}, {"first_step", fork->firstStep},
            {"start_sha256", fork->weightsSha256}, {"source", fork->source},
            {"changes", linesOf(fork->changes)}};
    json["steps_per_epoch"] = result.run.stepsPerEpoch;
    json["epoch_s"] = Json::array();
    for (const EpochRow& epoch : result.epochs)
        json["epoch_s"].push_back((epoch.end - epoch.begin).seconds());
    addMetrics(json, result);
    json["verdict"] = result.verdict ? verdictToJson(*result.verdict) : Json();
    json["nodes"] = Json::array();
    for (const NodeAccount& account : result.accounts)
        json["nodes"].push_back(nodeToJson(result, account));
    if (updatesOnArrival(result.scenario.architecture.kind))
        json["updates"] = updatesToJson(result);
    if (result.eager) {
        json["rounds"] = Json::array();
        for (const EagerRound& round : result.eagerRounds)
            json["rounds"].push_back(roundToJson(round));
    }
    json["evaluations"] = Json::array();
    for (const EvaluationRow& row : result.evaluations)
        json["evaluations"].push_back(
            evaluationToJson(row, !isSynchronous(result.scenario.architecture.kind)));
    json["ledger"] = ledger(result);
    // Who was interrupted has no weights at the end that anybody could have compared.
    const bool isKnown = !result.end.weightsSha256.empty() || !result.end.replicasIdentical;
    json["replicas_identical"] = isKnown ? Json(result.end.replicasIdentical) : Json();
    json["weights_sha256"] = result.end.weightsSha256;
    json["maths_variant"] = result.host.mathsVariant;
    json["calibration"]
        = {{"t_c_s", result.run.calibratedComputeS}, {"source", result.run.calibrationSource}};
    if (const std::optional<Scenario> measured
        = measuredScenarioFromText(result.run.measuredScenario))
        json["measured_scenario"] = scenarioToJson(*measured);
    if (const RunRow& run = result.run; run.hasShapedLinks())
        json["shaped_links"] = {{"slowdown", run.shapingSlowdown},
            {"epoch_s", run.shapedEpochS > 0 ? Json(run.shapedEpochS) : Json()},
            {"model_epoch_s", run.shapedEpochS > 0 ? Json(run.shapedModelEpochS) : Json()},
            {"host_busy", run.hostBusy},
            {"disturbance", disturbanceIds[static_cast<std::size_t>(run.disturbance)]},
            {"link_check", run.linkCheck > 0 ? Json(run.linkCheck) : Json()}};
    if (!result.machines.empty())
        json["machines"] = rowsToJson(result.machines);
    if (result.run.linkBandwidthBitsPerS > 0) {
        json["calibration"]["latency_s"] = result.run.linkLatencyS;
        json["calibration"]["bandwidth_bits_per_s"] = result.run.linkBandwidthBitsPerS;
        json["machine_links"] = rowsToJson(result.machineLinks);
    }
    const LossPolicy policy = lossPolicy(result.scenario.architecture);
    json["policy"] = {{"on_death", policy.death}, {"on_freeze", policy.freeze}};
    Json deaths = Json::array(), restarts = Json::array();
    for (const ChangeEvent& change : result.changes)
        if (change.action == ChangeAction::Depart)
            deaths.push_back(changeText(change, result.scenario));
        else if (change.action == ChangeAction::Restart)
            restarts.push_back(changeText(change, result.scenario));
    Json missed = Json::array();
    for (const Remark& remark : result.missedFaults)
        missed.push_back(remarkText(remark, result.scenario.cluster.workers));
    json["outcome"] = {{"state",
                           result.ended ? outcomeIds[static_cast<std::size_t>(result.end.outcome)]
                                        : std::string_view("unfinished")},
        {"reason", reasonOf(result)}, {"deaths", deaths}, {"restarts", restarts},
        {"missed_faults", missed}};
    return json;
}

std::string stampText(const RunRow& run) {
    std::string text(runKindIds[static_cast<std::size_t>(run.kind)]);
    if (run.fork)
        text += ", forked at step " + std::to_string(run.fork->round);
    return text;
}

} // namespace ringside
