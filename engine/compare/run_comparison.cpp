// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/run_comparison.h"

#include "engine/results/data_check.h"
#include "engine/results/quality_rule.h"
#include "engine/results/run_metrics.h"
#include "engine/scenario/adaptation/equal_work.h"
#include "engine/scenario/code/script_trace.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/workload.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <iterator>

namespace ringside {

namespace {

using Value = std::optional<double>;

Value finite(double value) {
    return std::isfinite(value) ? Value(value) : std::nullopt;
}

double bytesSentIn(const RunResult& result) {
    double bytes = 0;
    for (const NodeAccount& account : result.accounts)
        bytes += account.bytesSent.value;
    return bytes;
}

Value bestAccuracy(const RunResult& result) {
    Value best;
    for (const EvaluationRow& row : result.evaluations)
        if (std::isfinite(row.testAccuracy))
            best = std::max(best.value_or(0), row.testAccuracy);
    return best;
}

Value bestLoss(const RunResult& result) {
    Value best;
    for (const EvaluationRow& row : result.evaluations)
        if (std::isfinite(row.testLoss))
            best = std::min(best.value_or(row.testLoss), row.testLoss);
    return best;
}

const EvaluationRow* reaching(const RunResult& result, const Value& accuracy) {
    if (accuracy)
        for (const EvaluationRow& row : result.evaluations)
            if (row.testAccuracy >= *accuracy)
                return &row;
    return nullptr;
}

/// The last evaluation that had not yet reached the accuracy, or else the start of the run.
std::optional<EvaluationRow> beforeReaching(const RunResult& result, const Value& accuracy) {
    const EvaluationRow* row = reaching(result, accuracy);
    if (!row)
        return std::nullopt;
    if (row != result.evaluations.data())
        return *std::prev(row);
    EvaluationRow start;
    start.epoch = std::max(0, row->epoch - result.scenario.training.evaluateEveryEpochs);
    return start;
}

/// Evaluates one expression for both runs.
class ComparisonRows {
public:
    ComparisonRows(RunComparison& comparison)
        : m_comparison(comparison) { }

    /// `of` takes a RunResult: a quantity of the whole run.
    template <typename Of>
    void add(std::string_view id, std::string_view name, ComparedGroup group, ComparedUnit unit,
        Better better, Of of) {
        const ComparedRun &first = m_comparison.first, &second = m_comparison.second;
        ComparedQuantity row{id, name, group, unit, better, of(first.result), of(second.result)};
        row.spansPhases = (first.phase() && row.first) || (second.phase() && row.second);
        if (row.first || row.second)
            m_comparison.quantities.push_back(row);
    }

    /// `of` takes a ComparedRun: a quantity of the phase that the run stands for.
    template <typename Of>
    void addOfPhase(std::string_view id, std::string_view name, ComparedGroup group,
        ComparedUnit unit, Better better, Of of) {
        const ComparedQuantity row{
            id, name, group, unit, better, of(m_comparison.first), of(m_comparison.second)};
        if (row.first || row.second)
            m_comparison.quantities.push_back(row);
    }

    /// Makes the values of a row that was added upper bounds.
    template <typename Of>
    void setLowerBounds(std::string_view id, Of of) {
        for (ComparedQuantity& row : m_comparison.quantities)
            if (row.id == id) {
                row.firstLow = of(m_comparison.first.result);
                row.secondLow = of(m_comparison.second.result);
            }
    }

private:
    RunComparison& m_comparison;
};

void addSpeed(ComparisonRows& rows) {
    using enum ComparedUnit;
    constexpr auto group = ComparedGroup::Speed;
    for (const MetricInfo& metric : metricTable()) {
        if (metric.id == Metric::Samples)
            rows.add(metric.comparisonId, metric.name, group, metric.unit, metric.better,
                [&](const RunResult& r) {
                    return metricValue(metric.id, r.scenario, runMetrics(r));
                });
        else if (!metric.comparisonId.empty())
            rows.addOfPhase(metric.comparisonId, metric.name, group, metric.unit, metric.better,
                [&](const ComparedRun& run) -> Value {
                    const Value value = metricValue(metric.id, run.result.scenario, run.metrics());
                    const bool isKnown = metric.id == Metric::WholeEpochTime && !run.phase()
                        ? !run.result.epochs.empty()
                        : value > 0;
                    return value && isKnown ? finite(*value) : std::nullopt;
                });
    }
    rows.add("cluster_s", "cluster time of the run", group, Seconds, Better::Neither,
        [](const RunResult& r) { return Value(r.end.cluster.seconds()); });
    rows.add(
        "wall_s", "wall time of the run", group, Seconds, Better::Neither, [](const RunResult& r) {
            return r.end.wallS > 0 && !scriptOf(r.scenario) ? Value(r.end.wallS) : std::nullopt;
        });
}

void addTime(ComparisonRows& rows) {
    using enum ComparedUnit;
    constexpr auto group = ComparedGroup::Time;
    const auto share = [](auto member) {
        return [member](const ComparedRun& r) -> Value {
            const auto shares = timeShares(r);
            return shares ? Value(member(*shares)) : std::nullopt;
        };
    };
    rows.addOfPhase("compute_share", "computing", group, Share, Better::Neither,
        share([](const TimeShares& s) { return s.compute; }));
    rows.addOfPhase("exposed_communication_share", "exposed communication", group, Share,
        Better::Neither, share([](const TimeShares& s) { return s.exposedCommunication; }));
    rows.addOfPhase("wait_share", "waiting", group, Share, Better::Neither,
        share([](const TimeShares& s) { return s.wait; }));
    constexpr std::array<std::string_view, waitCauseCount> names{"waiting: straggler",
        "waiting: link", "waiting: server queue", "waiting: barrier", "waiting: pipeline bubble",
        "waiting: gradient computation", "waiting: unexplained"};
    static_assert(!names.back().empty());
    for (std::size_t cause = 0; cause < names.size(); ++cause)
        rows.addOfPhase(waitShareIds[cause], names[cause], group, Share, Better::Neither,
            [cause](const ComparedRun& r) -> Value {
                const auto shares = timeShares(r);
                return shares && shares->waitByCause[cause] > 0 ? Value(shares->waitByCause[cause])
                                                                : std::nullopt;
            });
}

void addTraffic(ComparisonRows& rows) {
    using enum ComparedUnit;
    constexpr auto group = ComparedGroup::Traffic;
    const auto perStep = [](auto combine) {
        return [combine](const ComparedRun& run) -> Value {
            const RunResult& r = run.result;
            // Settings do not change the payload of a step, but the loss of a worker does.
            const auto departs
                = std::ranges::count(r.changes, ChangeAction::Depart, &ChangeEvent::action);
            if (run.phases.size() > 1 && departs > 0)
                return std::nullopt;
            const Step steps = runMetrics(r).steps;
            double bytes = 0;
            for (const NodeAccount& account : r.accounts)
                bytes = combine(bytes, bytesPerStep(r, account, steps));
            return steps > 0 ? finite(bytes) : std::nullopt;
        };
    };
    rows.addOfPhase("bytes_per_round", "payload per step, all nodes", group, Bytes, Better::Less,
        perStep(std::plus()));
    rows.addOfPhase("busiest_node_bytes_per_round", "payload per step, busiest sender", group,
        Bytes, Better::Less, perStep(std::ranges::max));
    rows.add("bytes_total", "payload of the run", group, Bytes, Better::Neither,
        [](const RunResult& r) { return finite(bytesSentIn(r)); });
}

void addMemory(ComparisonRows& rows) {
    const auto largest = [](Bytes NodeAccount::*amount) {
        return [amount](const ComparedRun& run) {
            double bytes = 0;
            for (const NodeAccount& account : run.result.accounts)
                bytes = std::max(bytes, (account.*amount).value);
            return bytes > 0 ? Value(bytes) : std::nullopt;
        };
    };
    rows.addOfPhase("memory_peak_bytes", "peak model state, largest node", ComparedGroup::Memory,
        ComparedUnit::Bytes, Better::Less, largest(&NodeAccount::memoryPeak));
    rows.addOfPhase("activation_peak_bytes", "peak activations, largest node",
        ComparedGroup::Memory, ComparedUnit::Bytes, Better::Less,
        largest(&NodeAccount::activationPeak));
}

void addLearning(ComparisonRows& rows, const Value& target) {
    using enum ComparedUnit;
    constexpr auto group = ComparedGroup::Learning;
    rows.add("train_loss", "training loss, last epoch", group, Number, Better::Less,
        [](const RunResult& r) {
            // A simulation that computes no gradients writes 0.
            return r.epochs.empty() || r.epochs.back().trainLoss == 0
                ? std::nullopt
                : finite(r.epochs.back().trainLoss);
        });
    rows.add(
        "test_loss", "test loss, at the end", group, Number, Better::Less, [](const RunResult& r) {
            return r.evaluations.empty() ? std::nullopt : finite(r.evaluations.back().testLoss);
        });
    rows.add("test_accuracy", "test accuracy, at the end", group, Share, Better::More,
        [](const RunResult& r) {
            return r.evaluations.empty() ? std::nullopt : finite(r.evaluations.back().testAccuracy);
        });
    rows.add("best_test_accuracy", "best test accuracy", group, Share, Better::More, bestAccuracy);
    rows.add("best_test_loss", "best test loss", group, Number, Better::Less, bestLoss);
    rows.add("accuracy_s", "cluster time to that accuracy", group, Seconds, Better::Less,
        [&](const RunResult& r) {
            const EvaluationRow* row = reaching(r, target);
            return row ? Value(row->at.seconds()) : std::nullopt;
        });
    rows.add("accuracy_epochs", "epochs to that accuracy", group, Number, Better::Less,
        [&](const RunResult& r) {
            const EvaluationRow* row = reaching(r, target);
            return row ? Value(row->epochsTrained()) : std::nullopt;
        });
    rows.setLowerBounds("accuracy_s", [&](const RunResult& r) {
        const auto before = beforeReaching(r, target);
        return before ? Value(before->at.seconds()) : std::nullopt;
    });
    rows.setLowerBounds("accuracy_epochs", [&](const RunResult& r) {
        const auto before = beforeReaching(r, target);
        return before && before->epoch + 1 < reaching(r, target)->epoch ? Value(before->epoch + 1)
                                                                        : std::nullopt;
    });
}

void addEager(ComparisonRows& rows) {
    const auto add = [&rows](std::string_view id, std::string_view name, auto of) {
        rows.add(id, name, ComparedGroup::Learning, ComparedUnit::Number, Better::Neither,
            [of](const RunResult& r) {
                return r.eager && r.eager->rounds() > 0 ? Value(of(r)) : std::nullopt;
            });
    };
    add("mean_quorum", "mean quorum", [](const RunResult& r) { return r.eager->meanQuorum(); });
    add("longest_late_streak", "longest late streak, in rounds", [](const RunResult& r) {
        std::int64_t longest = 0;
        for (Rank worker = 0; worker < r.scenario.cluster.workers; ++worker)
            longest = std::max(longest, r.eager->longestLateStreak(worker));
        return double(longest);
    });
}

void addTrust(ComparisonRows& rows) {
    using enum ComparedUnit;
    constexpr auto group = ComparedGroup::Trust;
    rows.add(
        "processor_load", "processor load", group, Share, Better::Neither, [](const RunResult& r) {
            return r.end.processorLoad > 0 ? Value(r.end.processorLoad) : std::nullopt;
        });
}

/// Includes the training before a fork.
std::int64_t samplesSinceStart(const RunResult& result) {
    const Step before = result.run.fork ? result.run.fork->firstStep : 0;
    return runMetrics(result).samples + before * globalBatch(result.scenario);
}

/// Where both checksums are known, the content counts instead of the path.
bool usedSameData(const RunResult& a, const RunResult& b) {
    DataSettings first = a.scenario.data;
    if (!a.data.checksum.empty() && a.data.checksum == b.data.checksum)
        first.path = b.scenario.data.path;
    return first == b.scenario.data && !checksumsDiffer(a.data.checksum, b.data.checksum);
}

/// A pause changes nothing, and a setting from time 0 on is one of the run's settings.
bool wasChanged(const ComparedRun& run) {
    return run.phase() || std::ranges::any_of(run.result.changes, [](const ChangeEvent& change) {
        using enum ChangeAction;
        return change.action != Pause && change.action != Continue && change.action != Set
            && change.action != Slow;
    });
}

std::vector<ComparisonCaution> cautionsFor(const ComparedRun& a, const ComparedRun& b) {
    const RunResult &x = a.result, &y = b.result;
    std::vector<ComparisonCaution> found;
    const auto when = [&](bool holds, ComparisonCaution caution) {
        if (holds)
            found.push_back(caution);
    };
    const bool firstMeasured = x.run.kind == RunKind::Measured;
    const bool secondMeasured = y.run.kind == RunKind::Measured;
    when(firstMeasured != secondMeasured, ComparisonCaution::DifferentKinds);
    const bool firstCounts = supports(x.scenario, Capability::Samples),
               secondCounts = supports(y.scenario, Capability::Samples);
    when(memoryExcess(x.scenario).has_value(), ComparisonCaution::FirstDoesNotFit);
    when(memoryExcess(y.scenario).has_value(), ComparisonCaution::SecondDoesNotFit);
    when(!usedSameData(x, y), ComparisonCaution::DifferentData);
    when(!(x.scenario.model == y.scenario.model) || firstCounts != secondCounts,
        ComparisonCaution::DifferentModels);
    when(firstMeasured && secondMeasured
            && (x.host.processor != y.host.processor || x.host.mathsVariant != y.host.mathsVariant
                || x.host.version != y.host.version || x.host.cores != y.host.cores),
        ComparisonCaution::DifferentHosts);
    when(!x.ended || !y.ended, ComparisonCaution::Unfinished);
    const auto early
        = [](const RunResult& r) { return r.ended && r.end.outcome != Outcome::Finished; };
    when(early(x) || early(y), ComparisonCaution::StoppedEarly);
    when(x.run.fork || y.run.fork, ComparisonCaution::Forked);
    when(wasChanged(a) || wasChanged(b), ComparisonCaution::Changed);
    if (!firstCounts || !secondCounts)
        return found;
    when(isUnequalWork(samplesSinceStart(x), samplesSinceStart(y)), ComparisonCaution::UnequalWork);
    when(globalBatch(x.scenario) != globalBatch(y.scenario), ComparisonCaution::DifferentBatches);
    return found;
}

} // namespace

std::optional<double> ComparedQuantity::difference() const {
    return first && second && !firstLow && !secondLow ? Value(*second - *first) : std::nullopt;
}

std::optional<double> ComparedQuantity::factor() const {
    const bool mixesSpeeds = spansPhases && unit == ComparedUnit::Seconds;
    return first && second && *first > 0 && *second > 0 && !firstLow && !secondLow && !mixesSpeeds
        ? Value(*second / *first)
        : std::nullopt;
}

std::optional<std::pair<double, double>> ComparedQuantity::factorRange() const {
    if (!first || !second || spansPhases || (!firstLow && !secondLow)
        || !(firstLow.value_or(*first) > 0) || !(secondLow.value_or(*second) > 0))
        return std::nullopt;
    return std::pair(secondLow.value_or(*second) / *first, *second / firstLow.value_or(*first));
}

const ComparedQuantity* RunComparison::quantity(std::string_view id) const {
    const auto found = std::ranges::find(quantities, id, &ComparedQuantity::id);
    return found == quantities.end() ? nullptr : &*found;
}

std::optional<double> meanFinalAccuracy(const RunResult& result) {
    return result.evaluations.empty()
        ? std::nullopt
        : finite(meanOfLastQuarter(result.evaluations, &EvaluationRow::testAccuracy));
}

RunComparison compareRuns(ComparedRun first, ComparedRun second, std::optional<double> accuracy) {
    RunComparison comparison;
    comparison.first = std::move(first);
    comparison.second = std::move(second);
    const RunResult &a = comparison.first.result, &b = comparison.second.result;
    comparison.differences
        = scenarioDifferences(comparison.first.settings(), comparison.second.settings());
    for (const ScenarioDifference& row : scenarioDifferences(a.scenario, b.scenario))
        if (row.path == "faults" // the settings of a phase have no plans
            && std::ranges::count(comparison.differences, row.path, &ScenarioDifference::path) == 0)
            comparison.differences.push_back(row);
    if (globalBatch(a.scenario) != globalBatch(b.scenario)
        && supports(a.scenario, Capability::Samples) && supports(b.scenario, Capability::Samples))
        comparison.differences.push_back({"global_batch", "global batch",
            std::to_string(globalBatch(a.scenario)), std::to_string(globalBatch(b.scenario))});
    if (checksumsDiffer(a.data.checksum, b.data.checksum))
        comparison.differences.push_back(
            {"data.checksum", "the data differ (checksum)", a.data.checksum, b.data.checksum});
    comparison.targetAccuracy = accuracy;
    const Value own = meanFinalAccuracy(a), other = meanFinalAccuracy(b);
    if (!accuracy && own && other) {
        const double common = QualityRule().commonTarget(100 * *own, 100 * *other) / 100;
        comparison.targetAccuracy = common > 0 ? Value(common) : std::nullopt;
    }
    ComparisonRows rows(comparison);
    addSpeed(rows);
    addTime(rows);
    addTraffic(rows);
    addMemory(rows);
    addLearning(rows, comparison.targetAccuracy);
    addEager(rows);
    addTrust(rows);
    comparison.cautions = cautionsFor(comparison.first, comparison.second);
    return comparison;
}

} // namespace ringside
