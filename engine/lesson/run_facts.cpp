// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lesson/run_facts.h"

#include "engine/results/metric_table.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/partition/chunk_map.h"
#include "engine/scenario/schema/nearest_name.h"
#include "engine/scenario/transformer/transformer.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/whole_epoch.h"
#include "engine/scenario/workload.h"
#include "engine/simulated/simulate.h"
#include "engine/theory/model.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <limits>
#include <numeric>

namespace ringside {

namespace {

constexpr std::string_view predictedPrefix = "predicted.", reportedPrefix = "reported.";

/// The number N of "to_N_s" or "on_time.N"; -1: the name is another one.
int numberIn(std::string_view name, std::string_view before, std::string_view after = "") {
    if (!name.starts_with(before) || !name.ends_with(after)
        || name.size() <= before.size() + after.size())
        return -1;
    name = name.substr(before.size(), name.size() - before.size() - after.size());
    int number = -1;
    const auto [end, error] = std::from_chars(name.data(), name.data() + name.size(), number);
    return error == std::errc() && end == name.data() + name.size() ? number : -1;
}

int workerIn(std::string_view name) {
    return std::max(numberIn(name, "on_time."), numberIn(name, "streak."));
}

/// The worker that sums the chunk which the fact is about; -1 for other facts.
int chunkOwnerIn(std::string_view name) {
    return std::max(numberIn(name, "sum."), numberIn(name, "own."));
}

/// In a ring, worker i ends the reduce-scatter with chunk i + 1.
double gradientFact(std::string_view name, const Scenario& scenario) {
    const int workers = scenario.cluster.workers, owner = chunkOwnerIn(name);
    const ChunkValues values = firstChunkValues(scenario);
    const auto chunk = values.gradients.begin() + std::ptrdiff_t((owner + 1) % workers) * workers;
    return name.starts_with("own") ? chunk[owner] : std::reduce(chunk, chunk + workers);
}

/// Sum over the workers' accounts, per worker.
template <typename Value>
double meanOfWorkers(const RunResult& result, const Value& value) {
    double sum = 0;
    for (const NodeAccount& account : result.accounts)
        sum += account.node < result.scenario.cluster.workers ? value(account) : 0;
    return sum / result.scenario.cluster.workers;
}

/// Rounds with a fresh gradient of each worker; kinds without partial sums use each at once.
std::vector<std::int64_t> roundsInTime(const RunResult& result) {
    std::vector<std::int64_t> rounds(static_cast<std::size_t>(result.scenario.cluster.workers));
    if (!result.eager)
        for (std::size_t worker = 0; worker < rounds.size(); ++worker)
            rounds[worker] = result.accounts.at(worker).gradients;
    for (const EagerRound& round : result.eagerRounds)
        for (const EagerRound::Contribution& given : round.contributions)
            rounds.at(static_cast<std::size_t>(given.worker))
                += std::ranges::count(given.ages, 0) > 0 ? 1 : 0;
    return rounds;
}

bool isTransformerFact(std::string_view name) {
    return name.ends_with("_gib") || name == "mfu" || name == "token_rate";
}

/// Of the fullest GPU.
double gibibytesOf(std::string_view name, const Scenario& scenario) {
    const MemoryRange memory = peakMemory(TransformerCosts(scenario));
    const std::pair<std::string_view, double> values[]{{"weights_gib", memory.low.weights},
        {"state_gib", memory.low.modelState()}, {"activations_gib", memory.low.activations},
        {"memory_high_gib", memory.highBytes},
        {"gpu_gib", scenario.cluster.gpu.value_or(GpuSettings()).memoryBytes.value_or(0)}};
    for (const auto& [known, bytes] : values)
        if (known == name)
            return bytes / gibibyte;
    return memory.low.total() / gibibyte;
}

} // namespace

RunFacts::RunFacts(const RunResult& result)
    : m_scenario(result.scenario)
    , m_samples(result.run.samples)
    , m_batchS(result.run.calibratedComputeS)
    , m_measured(result.run.kind == RunKind::Measured)
    , m_clusterS(result.end.cluster.seconds())
    , m_wholeEpochS(runMetrics(result).wholeEpochSeconds)
    , m_rounds(static_cast<double>(result.eager ? result.eager->rounds() : result.run.steps))
    , m_onTime(roundsInTime(result)) {
    const MetricSource source = metricSource(result);
    for (const Metric& metric : metricTable())
        if (const std::string_view name = metric.nameIn(InLessons); !name.empty())
            m_results.emplace(name, metric.valueOf(source).value_or(0));
    auto epochs = static_cast<double>(std::max<std::size_t>(1, result.epochs.size()));
    for (const EpochRow& epoch : result.epochs)
        m_epochS += (epoch.end - epoch.begin).seconds() / epochs;
    if (result.epochs.empty()
        && runMetrics(result).epochSeconds > 0) { // extrapolated from its steps
        m_epochS = runMetrics(result).epochSeconds;
        epochs = m_clusterS / m_epochS;
    }
    // As in headlines and bars, an epoch includes the samples of an incomplete last batch.
    const double whole = wholeEpochFactor(m_scenario, m_samples);
    m_epochS *= whole;
    epochs /= whole;
    m_computeS = meanOfWorkers(result, [](const NodeAccount& account) {
        return account.compute.seconds();
    }) / epochs;
    m_sent = meanOfWorkers(result,
                 [](const NodeAccount& account) {
                     return static_cast<double>(account.bytesSent.value);
                 })
        / static_cast<double>(std::max<Step>(1, runMetrics(result).steps))
        / gradientBytes(m_scenario);
    for (const NodeAccount& account : result.accounts)
        if (account.node < m_scenario.cluster.workers) {
            const double modelBytes = gradientBytes(m_scenario);
            m_memory = std::max(m_memory, account.memoryPeak.value / modelBytes);
            m_activations = std::max(m_activations, account.activationPeak.value / modelBytes);
            m_microbatches
                = std::max(m_microbatches, static_cast<double>(account.peakMicrobatches));
        }
    for (const EvaluationRow& row : result.evaluations) {
        m_accuracies.emplace_back(row.at.seconds(), row.testAccuracy);
        m_learningCurve.emplace_back(row.epochsTrained(), row.testAccuracy);
    }
    for (Rank worker = 0; worker < m_scenario.cluster.workers; ++worker)
        m_streaks.push_back(result.eager ? result.eager->longestLateStreak(worker) : 0);
}

Quantity RunFacts::fact(std::string_view name) const {
    Quantity fact = factUnit(name);
    fact.value = number(name);
    return fact;
}

double RunFacts::number(std::string_view name) const {
    if (const auto result = m_results.find(name); result != m_results.end())
        return result->second;
    if (name == "epoch_s")
        return m_epochS;
    if (isTransformerFact(name))
        return gibibytesOf(name, m_scenario);
    if (name == "compute_s")
        return m_computeS;
    if (name == "exchange_s")
        return m_epochS - m_computeS;
    if (name == "sent")
        return m_sent;
    if (name == "memory")
        return m_memory;
    if (name == "activations")
        return m_activations;
    if (name == "peak_microbatches")
        return m_microbatches;
    if (name == "rounds")
        return m_rounds;
    if (chunkOwnerIn(name) >= 0)
        return gradientFact(name, m_scenario);
    if (const int percent = numberIn(name, "to_", "_s"); percent >= 0)
        return timeTo(percent / 100.0);
    if (const int worker = workerIn(name); worker >= 0)
        return static_cast<double>(
            (name.starts_with("on") ? m_onTime : m_streaks).at(static_cast<std::size_t>(worker)));
    return byFormula(name);
}

double RunFacts::timeTo(double accuracy) const {
    const auto there = std::ranges::find_if(
        m_accuracies, [&](const auto& evaluation) { return evaluation.second >= accuracy; });
    return there == m_accuracies.end() ? std::numeric_limits<double>::infinity() : there->first;
}

double RunFacts::byFormula(std::string_view name) const {
    const theory::Constants constants = theory::constantsOf(m_scenario, m_samples, m_batchS);
    const theory::Prediction prediction = theory::predict(m_scenario.architecture.kind, constants);
    const bool reported = name.starts_with(reportedPrefix);
    const double epoch
        = reported ? prediction.printed->epochSeconds : prediction.corrected.epochSeconds;
    const double compute
        = reported ? prediction.printed->computeSeconds : prediction.corrected.computeSeconds;
    return wholeEpochFactor(m_scenario, m_samples)
        * (name.ends_with("exchange_s") ? epoch - compute : epoch);
}

Quantity factUnit(std::string_view fact) {
    const Metric* metric = findMetric(InLessons, fact);
    return {1, fact.ends_with("_s") ? 1 : 0,
        fact == "sent" || fact == "memory" || fact == "activations" ? 1 : 0,
        metric && metric->unit == ComparedUnit::Share ? 1 : 0, fact.ends_with("_gib") ? 1 : 0};
}

ChunkValues firstChunkValues(const Scenario& scenario) {
    const RunBatch rows = simulateFirstSteps(scenario, 1, true);
    if (rows.chunkValues.empty())
        throw Error(phrase("The run ends before its first step."));
    return rows.chunkValues.front();
}

bool needsTraining(std::string_view fact) {
    return fact == "accuracy" || numberIn(fact, "to_", "_s") >= 0;
}

std::string factFault(const std::string& run, const Scenario& scenario, std::string_view fact) {
    const std::string ofRun = "Run \"" + run + "\" has no ";
    std::vector<std::string> names{"epoch_s", "compute_s", "exchange_s", "sent", "memory", "rounds",
        "predicted.epoch_s", "predicted.exchange_s", "reported.epoch_s", "reported.exchange_s",
        "to_72_s", "on_time.0", "streak.0", "sum.0", "own.0", "activations", "peak_microbatches",
        "memory_gib", "memory_high_gib", "weights_gib", "state_gib", "activations_gib", "gpu_gib"};
    for (const Metric& metric : metricTable())
        if (metric.outputs & InLessons)
            names.emplace_back(metric.nameIn(InLessons));
    if (chunkOwnerIn(fact) >= 0
        && (!hasChunkValues(scenario) || scenario.architecture.kind != ArchitectureKind::Ring))
        return ofRun + "table of values. That needs a trained ring of 2 to 8 workers.";
    if (const int worker = std::max(workerIn(fact), chunkOwnerIn(fact)); worker >= 0)
        return worker < scenario.cluster.workers ? ""
                                                 : ofRun + "worker-" + std::to_string(worker) + '.';
    if (needsTraining(fact) && !supports(scenario, Capability::Training))
        return ofRun + "accuracy because it is a timing study.";
    if (needsTraining(fact))
        return isRegression(scenario) ? ofRun + "accuracy because it trains a regression model."
                                      : "";
    if (std::ranges::find(names, fact) == names.end())
        return ofRun + "metric \"" + std::string(fact) + "\"; did you mean \""
            + nearestName(fact, names) + "\"?";
    if (isTransformerFact(fact) && !supports(scenario, Capability::GpuCosts))
        return ofRun + "metric \"" + std::string(fact) + "\" because it is not a transformer.";
    if (fact == "quorum" && triggerOf(scenario.architecture.kind) != Trigger::Quorum)
        return ofRun + "quorum.";
    const bool unknown = fact.starts_with(reportedPrefix)
        && !theory::predict(scenario.architecture.kind, theory::constantsOf(scenario, 1'000'000, 1))
                .printed;
    return unknown ? ofRun + "published equation for its architecture." : "";
}

} // namespace ringside
