// SPDX-License-Identifier: GPL-3.0-or-later
// Epochs counted in samples, and the work that a run reports.
#include "engine/advice/advice.h"
#include "engine/catalog/catalog.h"
#include "engine/compare/run_comparison.h"
#include "engine/fork/fork.h"
#include "engine/record/epoch_index.h"
#include "engine/results/run_metrics.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/schema/settings.h"
#include "engine/simulated/simulate.h"
#include "engine/strategies/gradient_counter.h"
#include "tests/support/adapted.h"
#include "tests/support/tier.h"

#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <set>

using namespace ringside;

namespace {

using Settings = std::vector<std::string>;

constexpr std::int64_t perEpoch = 40; ///< gradients: 5,000 samples in batches of 125
constexpr const char* fixedCompute = R"(cluster.compute={"kind":"fixed","seconds":0.01})";

Scenario soloWith(const Settings& settings) {
    return withSettings(scenarioFromJson(R"({"ringside": 1,
        "architecture": {"kind": "eager-solo"}, "model": {"layers": [196, 10]},
        "cluster": {"workers": 4, "compute": {"kind": "lognormal", "mean_s": 0.01, "cv": 1}},
        "training": {"batch": 125, "epochs": 3, "epoch_by": "samples"}})"),
        settings);
}

struct RecordedRun {
    std::string path;
    RunResult result;
    RunBatch rows;
};

/// Gradients that each worker had computed when it entered the round, from timestamps alone.
std::int64_t finishedAt(const RunBatch& rows, Step round) {
    std::int64_t total = 0;
    for (const ContributionEvent& entry : rows.contributions)
        if (entry.round == round)
            total += std::ranges::count_if(rows.steps, [&](const StepEvent& step) {
                return step.node == entry.worker && step.computeEnd <= entry.snapshot;
            });
    return total;
}

Step firstRoundWith(const RunBatch& rows, std::int64_t gradients) {
    Step round = 0;
    while (round < std::ssize(rows.rounds) && finishedAt(rows, round) < gradients)
        ++round;
    return round;
}

} // namespace

class TestEqualWork : public QObject {
    Q_OBJECT

    RecordedRun record(const Scenario& scenario, const std::optional<ForkStart>& fork = {}) {
        SimulateOptions options;
        options.train = true;
        options.fork = fork;
        options.recordPath = m_folder.filePath(QString::number(++m_runs)).toStdString();
        RunResult result = simulate(scenario, options);
        return {options.recordPath, std::move(result), RunReader(options.recordPath).read()};
    }

    QTemporaryDir m_folder;
    int m_runs = 0;

private slots:
    void epochsEndWithTheirSamples_data() {
        QTest::addColumn<QString>("setting");
        for (const char* setting :
            {"kind=eager-solo", "kind=eager-majority", "kind=eager-quorum", "late_gradient=drop",
                "late_gradient=replace", "late_worker=catchup", "late_worker=join",
                "missed_results=newest", "contribute=arrived", "divisor=contributors",
                "streak_limit=2", "barrier_each_round=true", "model_sync_every_epochs=1"})
            QTest::newRow(setting) << QString("architecture.") + setting;
    }

    void epochsEndWithTheirSamples() {
        QFETCH(QString, setting);
        const auto [path, result, rows] = record(soloWith({setting.toStdString()}));
        for (const RoundRow& round : rows.rounds)
            QCOMPARE(round.totalGradients, finishedAt(rows, round.step));
        QCOMPARE(std::ssize(rows.rounds), firstRoundWith(rows, 3 * perEpoch) + 1);
        QCOMPARE(std::ssize(rows.epochs), 3);
        QCOMPARE(std::ssize(rows.evaluations), 3);
        const EpochIndex index(result.scenario, rows.run, rows.rounds);
        for (const EpochRow& epoch : rows.epochs) {
            const Step last = firstRoundWith(rows, (epoch.epoch + 1) * perEpoch);
            QCOMPARE(epoch.end,
                epoch.epoch == 2 ? result.end.cluster : rows.rounds.at(std::size_t(last)).end);
            QCOMPARE(index.epochOf(last), epoch.epoch);
            QCOMPARE(index.firstStep(epoch.epoch + 1), last + 1);
            const EvaluationRow& evaluation = rows.evaluations.at(std::size_t(epoch.epoch));
            QCOMPARE(evaluation.epoch, epoch.epoch + 1);
            QCOMPARE(evaluation.trainLoss, epoch.trainLoss);
        }
        QCOMPARE(index.progress(), 1.0);
    }

    void countingCostsNoTime() {
        const auto samples = record(soloWith({"training.steps=25"}));
        const auto rounds = record(soloWith({"training.steps=25", "training.epoch_by=rounds"}));
        QCOMPARE(runMetrics(samples.result).steps, 25);
        QCOMPARE(samples.result.end.cluster, rounds.result.end.cluster);
        QCOMPARE(samples.result.end.weightsSha256, rounds.result.end.weightsSha256);
    }

    void fullRoundsMakeBothDefinitionsEqual() {
        Scenario scenario = soloWith({"architecture.full_round_every=1",
            "training.warmup_epochs=1.5", "training.decay=[[2,0.1]]"});
        const std::string weights = record(scenario).result.end.weightsSha256;
        scenario.training.epochBy = EpochBy::Rounds;
        QCOMPARE(record(scenario).result.end.weightsSha256, weights);
    }

    void schedulesFollowSampleEpochs() {
        const RunBatch plain = record(soloWith({})).rows;
        const RunBatch decayed = record(soloWith({"training.decay=[[1,0.5]]"})).rows;
        const Step last = firstRoundWith(plain, perEpoch);
        QVERIFY(last >= 10);
        for (std::size_t i = 0; i < plain.contributions.size(); ++i)
            QCOMPARE(plain.contributions[i].fingerprint == decayed.contributions.at(i).fingerprint,
                plain.contributions[i].round <= last);

        const RunBatch rows = record(soloWith({"architecture.model_sync_every_epochs=2",
                                         "training.evaluate_every_epochs=2"}))
                                  .rows;
        std::set<Step> syncs;
        for (const MessageEvent& message : rows.messages)
            if (message.kind == MessageKind::Weights)
                syncs.insert(message.step);
        QCOMPARE(syncs, std::set{firstRoundWith(rows, 2 * perEpoch)});
        QCOMPARE(std::ssize(rows.evaluations), 2);
        QCOMPARE(rows.evaluations.front().epoch, 2);
        QCOMPARE(rows.drift.back().round, rows.rounds.back().step);
    }

    void oneRoundCanEndSeveralEpochs() {
        const RunResult result = simulate(soloWith({"training.batch=1250", "training.epochs=200",
                                              "architecture.kind=eager-majority"}),
            {});
        QCOMPARE(std::ssize(result.epochs), 200);
        QVERIFY(std::ranges::any_of(
            result.epochs, [](const EpochRow& row) { return row.begin == row.end; }));
    }

    /// Includes restarts so late that the run ends before the worker can join.
    void faultsAtAnyTimeKeepTheSampleCount() {
        for (const char* kind :
            {"architecture.kind=eager-solo", "architecture.kind=eager-majority"})
            for (const FaultAction action : {FaultAction::Kill, FaultAction::Restart}) {
                Scenario scenario = soloWith({kind, "architecture.on_death=continue"});
                const double end = simulate(scenario, {}).end.cluster.seconds();
                for (int i = 399; i > 0; i -= byTier(7, 7, 1)) {
                    scenario.faults = {
                        {.clusterS = end * i / 400, .node = nodeName(i % 4, 4), .action = action}};
                    const RunResult result = simulate(scenario, {});
                    QVERIFY2(result.end.outcome == Outcome::Finished, reasonOf(result).c_str());
                    QCOMPARE(std::ssize(result.epochs), 3);
                    QVERIFY(result.eagerRounds.back().totalGradients >= 3 * perEpoch);
                    QVERIFY(result.eagerRounds.rbegin()[1].totalGradients < 3 * perEpoch);
                    QVERIFY(std::abs(runMetrics(result).gradients
                                - result.eagerRounds.back().totalGradients)
                        <= 4);
                }
            }
    }

    void restartedWorkerRecoversALargeTotal() {
        constexpr std::int64_t total = (std::int64_t{1} << 40) - 1;
        GradientCounter restarted(std::nullopt);
        GradientCounter::Payload sum = restarted.contribute(0);
        for (int worker = 1; worker < 4096; ++worker)
            std::ranges::transform(
                sum, GradientCounter(total).contribute(1), sum.begin(), std::plus{});
        QCOMPARE(restarted.update(sum).after, total + 4095);
    }

    void forkContinuesTheCount() {
        const auto parent = record(soloWith({}));
        const Step last = firstRoundWith(parent.rows, 2 * perEpoch);
        const std::int64_t before = finishedAt(parent.rows, last);
        const Fork fork = prepareFork({.record = parent.path, .round = last + 1});
        const RunBatch rows = record(fork.scenario, fork.start).rows;
        QCOMPARE(rows.rounds.front().totalGradients, before + finishedAt(rows, 0));
        QCOMPARE(rows.rounds.back().step, firstRoundWith(rows, 3 * perEpoch - before));
        QCOMPARE(rows.evaluations.back().epoch, 3);

        const Fork ring = prepareFork(
            {parent.path, last + 1, {"architecture.kind=ring", "training.batch=250"}, {}});
        QCOMPARE(runMetrics(record(ring.scenario, ring.start).result).samples, 5000);

        const Fork limited = prepareFork(
            {.record = record(soloWith({"training.steps=70"})).path, .round = last + 1});
        QCOMPARE(runMetrics(record(limited.scenario, limited.start).result).steps, 69 - last);
    }

    void everyArchitectureProcessesTheSameSamples() {
        for (const Architecture& entry : catalog()) {
            const auto run = record(adaptedTo(soloWith({}), entry.kind));
            const RunMetrics metrics = runMetrics(run.result);
            QVERIFY(metrics.samples >= 15000);
            QVERIFY(metrics.samples <= (isEager(entry.kind) ? 15750 : 15000));
            QCOMPARE(metrics.samplesPerSecond,
                double(metrics.samples) / run.result.end.cluster.seconds());
            const RunResult read = resultFromRecord(run.path);
            QCOMPARE(runMetrics(read).samples, metrics.samples);
            QCOMPARE(runMetrics(read).steps, metrics.steps);
            QCOMPARE(incompleteTotalsReason(read), "");
        }
    }

    void interruptedGradientsDoNotCount() {
        const RunResult slow
            = simulate(soloWith({"training.epoch_by=rounds",
                           R"(cluster.compute={"kind":"per_worker","seconds":[0.01,9,9,9]})"}),
                {});
        QCOMPARE(runMetrics(slow).gradients, 30);
        const RunResult killed
            = simulate(soloWith({"architecture.kind=gossip", "architecture.on_death=continue",
                           R"(faults=[{"at":{"step":5},"node":"worker-1","action":"kill"}])"}),
                {});
        QCOMPARE(runMetrics(killed).gradients, 3 * 30 + 5);
    }

    void incompleteTotalsAreFlagged() {
        RunResult result = simulate(soloWith({"architecture.kind=ring"}), {});
        result.appliedGradients = 20; // as if the other step rows had not been recorded
        QCOMPARE(runMetrics(result).samples, 15000);
        QVERIFY(!incompleteTotalsReason(result).empty());
        result.ended = false;
        QCOMPARE(runMetrics(result).gradients, 20);
        QVERIFY(!incompleteTotalsReason(result).empty());
    }

    void comparisonStatesUnequalWork() {
        const ComparedRun ring = readComparedRun(record(soloWith({"architecture.kind=ring"})).path);
        const auto cautions = [&](const Settings& settings) {
            return compareRuns(ring, readComparedRun(record(soloWith(settings)).path)).cautions;
        };
        QVERIFY(cautions({}).empty());
        QCOMPARE(
            cautions({"training.epoch_by=rounds"}), std::vector{ComparisonCaution::UnequalWork});
    }

    /// Three workers at 100 gradients/s and one at 25 bound the epoch time of any architecture.
    void adviceNeverSkipsSamples() {
        const Setup setup{soloWith({"architecture.kind=ring", "training.epoch_by=rounds",
            fixedCompute, R"(cluster.stragglers=[{"kind":"fixed","worker":0,"factor":4}])"})};
        for (const Advice& advice : {predictedAdvice(setup), simulatedAdvice(setup, {})}) {
            int eagerRows = 0;
            for (const Advised& row : advice.rows)
                if (isEager(row.setup.scenario.architecture.kind)) {
                    ++eagerRows;
                    QVERIFY(row.epochSeconds >= perEpoch / 325.0);
                }
            QCOMPARE(eagerRows, 3);
        }
    }
};

QTEST_GUILESS_MAIN(TestEqualWork)
#include "tst_equal_work.moc"
