// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/export_file.h"
#include "engine/catalog/architecture_words.h"
#include "engine/catalog/catalog.h"
#include "engine/export/csv_cells.h"
#include "engine/scenario/cluster/random_timing.h"
#include "engine/simulated/simulate.h"
#include "engine/sweep/deterministic_timing.h"
#include "engine/sweep/sweep_model.h"
#include "engine/sweep/sweep_speedup.h"
#include "engine/sweep/sweep_table.h"
#include "engine/sweep/sweep_time.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <cmath>

using namespace ringside;

namespace {

SweepPlan smallPlan() {
    SweepPlan plan;
    plan.base.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 0.01};
    plan.base.training.steps = 5;
    plan.base.seed = 7;
    plan.axes = {sweepAxis("architecture.kind=ring,ps"), sweepAxis("cluster.workers=2..4")};
    plan.repeats = 2;
    plan.simulate = true;
    return plan;
}

std::string faultOf(const std::function<void()>& action) {
    try {
        action();
    } catch (const Error& error) {
        return error.what();
    }
    return {};
}

/// A table of the plan's first `count` runs.
void fill(SweepTable& table, const SweepPlan& plan, std::size_t count) {
    const std::vector<SweepPoint> points = sweepPoints(plan);
    for (std::size_t i = 0; i < std::min(count, points.size()); ++i)
        if (!table.rows().contains(points[i].number))
            table.append(points[i], sweepRow(plan, points[i], simulate(points[i].scenario, {})));
}

QByteArray contentsOf(const std::string& path) {
    QFile file(QString::fromStdString(path));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace

class Sweep : public QObject {
    Q_OBJECT
private slots:
    void rangesStandForTheirValues() {
        QCOMPARE(sweepAxis("training.batch=1,3..5").values,
            (std::vector<std::string>{"1", "3", "4", "5"}));
        QCOMPARE(
            sweepAxis("data.path=a..b,4..2").values, (std::vector<std::string>{"a..b", "4..2"}));
        QVERIFY(
            faultOf([] { sweepAxis("seed=1..9000000000"); }).find("100,000") != std::string::npos);
    }

    void gridAndRepeats() {
        const std::vector<SweepPoint> points = sweepPoints(smallPlan());
        QCOMPARE(points.size(), std::size_t(12));
        QCOMPARE(points[0].scenario.cluster.workers, 2);
        QCOMPARE(points[1].scenario.cluster.workers, 3); // the last axis changes fastest
        QCOMPARE(points[1].scenario.seed, std::uint64_t(7));
        QCOMPARE(points[3].scenario.architecture.kind, ArchitectureKind::Ps);
        QCOMPARE(points[6].repeat, 2); // seed by seed over the whole grid
        QCOMPARE(points[6].values, points[0].values);
        QCOMPARE(points[6].scenario.seed, std::uint64_t(8));
        QCOMPARE(points[11].file, std::string("run-0012.ringside"));
        for (std::size_t place = 0; place < placesOf(smallPlan()); ++place)
            QCOMPARE(placeOf(smallPlan(), points[place].values), std::optional(place));
    }

    /// So that what is there stays what it is when somebody wants more.
    void moreSeedsComeBehind() {
        SweepPlan more = smallPlan();
        more.repeats = 5;
        const std::vector<SweepPoint> few = sweepPoints(smallPlan()), many = sweepPoints(more);
        QCOMPARE(many.size(), std::size_t(30));
        for (std::size_t i = 0; i < few.size(); ++i) {
            QCOMPARE(many[i].file, few[i].file);
            QVERIFY(many[i].scenario == few[i].scenario);
        }
    }

    void kindsOfRunAreAField() {
        SweepPlan plan = smallPlan();
        plan.axes = {sweepAxis("run.kind=simulated,emulated,measured")};
        const std::vector<SweepPoint> points = sweepPoints(plan);
        QVERIFY(points[0].simulate && points[0].train && !points[1].simulate);
        QVERIFY(points[1].scenario.cluster.emulate && !points[2].scenario.cluster.emulate);
        plan.axes = {sweepAxis("run.kind=real")};
        QVERIFY(faultOf([&] { sweepPoints(plan); }).find("simulated, emulated or measured")
            != std::string::npos);
    }

    /// Two set-ups that no grid leads between.
    void wholeSetupsAreAField() {
        SweepPlan plan = smallPlan();
        plan.setups["A"].cluster.workers = 3;
        plan.setups["B"].architecture.kind = ArchitectureKind::P2p;
        plan.axes = {sweepAxis("run.setup=A,B")};
        const std::vector<SweepPoint> points = sweepPoints(sweepFromText(sweepText(plan)));
        QCOMPARE(points[0].scenario.cluster.workers, 3);
        QCOMPARE(points[1].scenario.architecture.kind, ArchitectureKind::P2p);
        QCOMPARE(points[3].scenario.seed, std::uint64_t(8));
    }

    void valuesKeepTheirCommas() {
        const SweepAxis axis = sweepAxis("model.layers=[196,64,10],[196,10],\"a,b\"");
        QCOMPARE(axis.path, std::string("model.layers"));
        QCOMPARE(axis.values.size(), std::size_t(3));
        QCOMPARE(axis.values[1], std::string("[196,10]"));
    }

    /// Charts say parameter server, the record says ps.
    void architecturesHaveTheNamesOfTheScreen() {
        for (const Architecture& row : catalog()) {
            QCOMPARE(architectureNamed(row.id), &row);
            QCOMPARE(architectureNamed(row.name), &row);
            QCOMPARE(architectureNamed(row.shortName), &row);
        }
        QVERIFY(!architectureNamed("rink") && !architectureNamed(""));
        QCOMPARE(sweepAxis("architecture.kind=parameter server,\"Peer, sharded\"").values,
            (std::vector<std::string>{"ps", "p2p-sharded"}));
    }

    void faultsAreNamed() {
        QVERIFY(faultOf([] { sweepAxis("workers"); }).find("cluster.workers=2,4,8")
            != std::string::npos);
        QVERIFY(faultOf([] { sweepAxis("a=1,,2"); }).find("empty value") != std::string::npos);
        SweepPlan plan = smallPlan();
        plan.axes = {sweepAxis("cluster.workers=2,9999")};
        QVERIFY(faultOf([&] { sweepPoints(plan); }).find("at cluster.workers=9999")
            != std::string::npos);
        plan.axes = {sweepAxis("seed=1,2"), sweepAxis("seed=3")};
        QVERIFY(faultOf([&] { sweepPoints(plan); }).find("varied twice") != std::string::npos);
        plan.axes = {sweepAxis("cluster.workers=2,4,2.0")};
        QVERIFY(faultOf([&] { sweepPoints(plan); }).find("twice (2 and 2.0)") != std::string::npos);
        plan.axes = {sweepAxis("architecture.kind=ring,\"ring\"")};
        QCOMPARE(QString::fromStdString(faultOf([&] { sweepPoints(plan); })),
            QStringLiteral("architecture.kind: lists the same value twice (ring). Remove the "
                           "duplicate; to repeat a configuration, use more seeds"));
        plan.axes = {sweepAxis("seed=1,2,3,4,5,6,7,8,9,10,11")};
        plan.repeats = 10000;
        QVERIFY(faultOf([&] { sweepPoints(plan); }).find("100,000") != std::string::npos);
        QVERIFY(faultOf([] { sweepFromText("{}"); }).find("ringside_sweep") != std::string::npos);
    }

    void descriptionReadsBack() {
        const SweepPlan plan = smallPlan();
        const SweepPlan again = sweepFromText(sweepText(plan));
        QVERIFY(again.base == plan.base);
        QCOMPARE(again.axes[0].values, plan.axes[0].values);
        QCOMPARE(sweepText(again), sweepText(plan));
        for (const BuiltInSweep& builtIn : builtInSweeps())
            QVERIFY(!sweepPoints(sweepFromText(builtIn.text)).empty());
    }

    /// Of a sweep from somebody else it could lead anywhere.
    void aLinkInTheTablesPlaceIsNotFollowed() {
        const QTemporaryDir folder;
        const std::string precious = folder.filePath("precious").toStdString(),
                          path = folder.filePath("sweep.csv").toStdString();
        writeFile(precious, "of the user's");
        QVERIFY(QFile::link("precious", QString::fromStdString(path)));
        QVERIFY(
            faultOf([&] { SweepTable table(path, smallPlan(), true); }).find("is a symbolic link")
            != std::string::npos);
        QCOMPARE(contentsOf(precious), QByteArray("of the user's"));
    }

    void resumedTableIsTheSame() {
        QTemporaryDir folder;
        const SweepPlan plan = smallPlan();
        const std::string whole = folder.filePath("whole.csv").toStdString();
        {
            SweepTable table(whole, plan, false);
            fill(table, plan, 12);
        }
        const QByteArray expected = contentsOf(whole);
        QCOMPARE(expected.count("\r\n"), 13);
        // Cut at every byte: the writer may die anywhere.
        for (qsizetype cut = 0; cut <= expected.size(); cut += 37) {
            const std::string path = folder.filePath("cut.csv").toStdString();
            QFile::remove(QString::fromStdString(path));
            QFile file(QString::fromStdString(path));
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write(expected.left(cut));
            file.close();
            {
                SweepTable table(path, plan, true);
                fill(table, plan, 12);
            }
            QCOMPARE(contentsOf(path), expected);
        }
    }

    void deterministicTimingDoesNotDependOnTheSeed() {
        for (const Architecture& architecture : catalog()) {
            Scenario scenario = smallPlan().base;
            scenario.architecture.kind = architecture.kind;
            scenario.cluster.racks = architecture.kind == ArchitectureKind::Hierarchical ? 2 : 1;
            scenario.model.layers = {196, 32, 32, 32, 10}; // enough for four stages
            scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 0.01};
            scenario.cluster.stragglers = {{.kind = StragglerKind::LinearSkew, .stepS = 0.0037}};
            scenario.training.steps = 20;
            const Time first = simulate(scenario, {}).end.cluster;
            ++scenario.seed;
            QCOMPARE(simulate(scenario, {}).end.cluster == first, hasDeterministicTiming(scenario));
            scenario.cluster.jitterS = 1e-3;
            QVERIFY(!hasDeterministicTiming(scenario));
        }
    }

    void oneNodesJitterOrLossIsRandom() {
        for (const NodeOverride& link : {NodeOverride{.node = "worker-1", .jitterS = 0.02},
                 NodeOverride{.node = "worker-1", .loss = 0.1}}) {
            Scenario scenario = smallPlan().base;
            scenario.cluster.nodes = {link};
            const Time first = simulate(scenario, {}).end.cluster;
            ++scenario.seed;
            QVERIFY(simulate(scenario, {}).end.cluster != first);
            QVERIFY(!hasDeterministicTiming(scenario));
        }
        Scenario later = smallPlan().base;
        later.changes = {{0.01, "cluster.jitter_s", "0.02"}};
        QVERIFY(hasRandomTiming(later) && !hasDeterministicTiming(later));
    }

    /// On free links, w normal workers are w times as fast as one, and a straggler halves that.
    void aSweepOverWorkersHasASpeedup() {
        SweepPlan plan = smallPlan();
        plan.base.cluster.bandwidthBitsPerS = 1e13;
        plan.base.cluster.latencyS = 0;
        plan.base.cluster.stragglers = {{.worker = 3, .factor = 2}};
        const SweepAxis workers = sweepAxis("cluster.workers=4,1,3");
        const std::map<std::string, double> expected{{"1", 1}, {"3", 1.5}, {"4", 2}};
        for (const bool withKinds : {false, true}) {
            plan.axes
                = withKinds ? std::vector{smallPlan().axes[0], workers} : std::vector{workers};
            std::map<int, std::vector<std::string>> rows;
            for (const SweepPoint& point : sweepPoints(plan))
                rows[point.number] = sweepRow(plan, point, simulate(point.scenario, {}));
            const std::vector<SweepMean> means = sweepMeans(plan, rows);
            QCOMPARE(means.size(), placesOf(plan));
            const SweepModel model = sweepModel(plan);
            for (const SweepMean& mean : means) {
                const double speedup = expected.at(mean.values.back());
                QVERIFY(std::abs(mean.estimates.at(workerSpeedupColumn).mean - speedup) < 1e-3);
                QVERIFY(std::abs(mean.estimates.at(speedupColumn).mean - (withKinds ? 1 : speedup))
                    < 1e-3);
                const auto& points = model.at(modelKey(plan, mean.values)).points;
                const auto point = std::ranges::find(
                    points, std::stoi(mean.values.back()), &ModelCurve::Point::workers);
                QVERIFY(point != points.end());
                QVERIFY(std::abs(point->samplesPerSecond / (100 / 0.01) - speedup) < 1e-3);
            }
        }
    }

    void refusesAnotherTable() {
        QTemporaryDir folder;
        const std::string path = folder.filePath("t.csv").toStdString();
        SweepPlan plan = smallPlan();
        {
            SweepTable table(path, plan, false);
            QVERIFY(faultOf([&] { SweepTable second(path, plan, true); }).find("another sweep")
                != std::string::npos);
        }
        QVERIFY(faultOf([&] { SweepTable again(path, plan, false); }).find("--resume")
            != std::string::npos);
        plan.axes.pop_back();
        QVERIFY(faultOf([&] { SweepTable again(path, plan, true); }).find("different columns")
            != std::string::npos);
    }

    void meansHaveStudentsInterval() {
        SweepPlan plan = smallPlan();
        plan.axes = {sweepAxis("cluster.workers=2")};
        plan.repeats = 4;
        const std::vector<std::string> columns = sweepColumns(plan);
        std::map<int, std::vector<std::string>> rows;
        const double values[]{1, 2, 3, 6};
        for (int i = 0; i < 4; ++i) {
            std::vector<std::string> row(columns.size());
            row[0] = row[1] = std::to_string(i + 1);
            row[2] = "2";
            for (std::size_t c = 0; c < columns.size(); ++c)
                if (columns[c] == "outcome")
                    row[c] = "finished";
                else if (columns[c] == "step_s")
                    row[c] = std::to_string(values[i]);
            rows[i + 1] = row;
        }
        const std::vector<SweepMean> means = sweepMeans(plan, rows);
        QCOMPARE(means.size(), std::size_t(1));
        const Estimate step = means[0].estimates.at("step_s");
        QCOMPARE(step.mean, 3.0);
        // s = sqrt(14/3); t(0.975, 3) = 3.1824463053.
        QVERIFY(std::abs(*step.halfWidth - 3.1824463053 * std::sqrt(14.0 / 3) / 2) < 1e-9);
        QCOMPARE(means[0].bySeed("step_s"), (BySeed{{1, 1}, {2, 2}, {3, 3}, {4, 6}}));
        QVERIFY(!means[0].estimates.contains("test_accuracy"));
    }

    /// Three workers of 100 samples a step use 4,800 of the 5,000.
    void epochsCanBeCompared() {
        SweepPlan plan = smallPlan();
        plan.axes = {sweepAxis("cluster.workers=3")};
        const SweepPoint point = sweepPoints(plan).front();
        const auto row = sweepRow(plan, point, simulate(point.scenario, {}));
        const auto cell = [&](const char* column) {
            const std::vector<std::string> columns = sweepColumns(plan);
            return std::stod(
                row[std::size_t(std::ranges::find(columns, column) - columns.begin())]);
        };
        QVERIFY(std::abs(cell("whole_epoch_s") / cell("epoch_s") - 5000.0 / 4800) < 1e-9);
    }

    void batchFalsifiesThePrintedRing() {
        const auto found
            = std::ranges::find(builtInSweeps(), "mini-batch-falsifier", &BuiltInSweep::name);
        const SweepPlan plan = sweepFromText(found->text);
        QVERIFY(!variesBatchAtFixedTime(plan));
        const std::vector<std::string> columns = sweepColumns(plan);
        // 15,000 samples per worker at 0.2 ms, and 6 hops of 218,058 bytes per allreduce.
        constexpr double compute = 3, transfer = 6 * 218058 / 125e6, latency = 6 * 1e-4;
        for (const SweepPoint& point : sweepPoints(plan)) {
            const auto row = sweepRow(plan, point, simulate(point.scenario, {}));
            const auto cell = [&](const char* name) {
                return std::stod(
                    row[std::size_t(std::ranges::find(columns, name) - columns.begin())]);
            };
            const double steps = 15000.0 / point.scenario.training.batch;
            QVERIFY(std::abs(cell("epoch_s") - compute - steps * (transfer + latency)) < 1e-3);
            QVERIFY(std::abs(cell("printed_epoch_s") - compute - transfer) < 1e-3);
        }
    }

    /// Two studies on two processors that others wanted, too: 45 runs, which compute, and 240 short
    /// ones, which mostly wait for their processes to start.
    void promisesWhatStudiesTook() {
        struct Study {
            double rough, load, first, firstRough, took;
        };
        for (const Study& study : {Study{38, 8, 10.1, 2.5, 175}, Study{97, 8, 1.1, 1.1, 96}}) {
            const WallTime before = wallTime(study.rough, {}, study.load, 2);
            QVERIFY(before.least < study.took && before.most > study.took);
            const WallTime after = wallTime(study.rough - study.firstRough,
                {study.first, study.firstRough, false}, study.load, 2);
            QVERIFY(after.least < study.took && after.most > study.took);
            QVERIFY(after.most / after.least < before.most / before.least);
        }
        QVERIFY(wallTime(38, {}, 6.3, 2).most > 255); // the first study again, on another day
    }

    void cellsReadBack() {
        const std::vector<std::string> cells{"a", "b,c", "d\"e", "f\r\ng", ""};
        std::string text;
        for (const std::string& cell : cells)
            text += (text.empty() ? "" : ",") + csvCell(cell);
        QCOMPARE(csvRows(text + "\r\n"), (std::vector<std::vector<std::string>>{cells}));
    }
};

QTEST_GUILESS_MAIN(Sweep)
#include "tst_sweep.moc"
