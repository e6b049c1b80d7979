// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/advice/layouts.h"
#include "engine/node/node.h"
#include "engine/scenario/architectures.h"
#include "engine/simulated/simulate.h"

#include <QTest>

#include <algorithm>
#include <cmath>

using namespace ringside;

namespace {

Setup deepModel(int workers = 8) {
    Scenario scenario;
    scenario.model.layers = {196, 128, 128, 128, 128, 128, 128, 128, 10};
    scenario.cluster.workers = workers;
    scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 0.01};
    scenario.training.batch = 12;
    scenario.training.optimizer = Optimizer::Adam;
    return {scenario};
}

Setup pipeline(int microbatches) {
    Setup setup = deepModel(4);
    setup.scenario.architecture
        = {.kind = ArchitectureKind::Pipeline, .microbatches = microbatches};
    return setup;
}

LayoutStatus statusOf(const std::vector<Layout>& layouts, int replicas, int stages) {
    return std::ranges::find_if(layouts, [&](const Layout& layout) {
        return layout.grid.replicas == replicas && layout.grid.stages == stages;
    })->status;
}

} // namespace

class Layouts : public QObject {
    Q_OBJECT
private slots:
    void rowsEqualTheirOwnSimulation() {
        const std::vector<Layout> layouts = rankLayouts(deepModel(), std::nullopt);
        QCOMPARE(layouts.size(), 10U);
        double previous = 0;
        for (const Layout& layout : layouts) {
            QCOMPARE(layout.status, LayoutStatus::Fits);
            QVERIFY(layout.stepSeconds >= std::exchange(previous, layout.stepSeconds));
            Scenario scenario = layout.setup.scenario;
            QCOMPARE(globalBatch(scenario), 96);
            QCOMPARE(gridOf(scenario), layout.grid);
            scenario.training.steps = 4;
            const RunResult run = simulate(scenario, {});
            QCOMPARE(layout.stepSeconds, run.end.cluster.seconds() / 4);
            double compute = 0, peak = 0;
            for (const NodeAccount& account : run.accounts) {
                compute += account.compute.seconds() / 4;
                peak = std::max(peak, account.memoryPeak.value + account.activationPeak.value);
            }
            QVERIFY(std::abs(compute - 8 * 0.01) < 1e-8); // every layout does the same work
            QCOMPARE(layout.peakBytes(), peak);
            QVERIFY(std::abs(layout.parts.total() / layout.stepSeconds - 1) < 1e-9);
            QVERIFY(std::abs(layout.idleFraction - (1 - 0.01 / layout.stepSeconds)) < 1e-6);
        }
    }

    /// Seven of eight workers wait for the 30 ms that the straggler needs longer.
    void onlyAPipelineHasABubble() {
        Setup setup = deepModel();
        setup.scenario.cluster.stragglers = {{.worker = 3, .factor = 4}};
        for (const Layout& layout : rankLayouts(setup, std::nullopt)) {
            QCOMPARE(layout.parts.bubble > 0, layout.grid.stages > 1);
            QVERIFY(std::abs(layout.parts.total() / layout.stepSeconds - 1) < 1e-9);
            if (layout.grid.replicas == 8)
                QVERIFY(std::abs(layout.parts.waiting / (0.03 * 7 / 8) - 1) < 0.1);
        }
    }

    void limitExcludesWholeReplicas() {
        constexpr double limit = 1e6; // the model state has 2 MB
        const std::vector<Layout> layouts = rankLayouts(deepModel(), limit);
        QCOMPARE(statusOf(layouts, 8, 1), LayoutStatus::OverLimit);
        QCOMPARE(layouts.front().status, LayoutStatus::Fits);
        QVERIFY(std::ranges::is_sorted(layouts, {}, &Layout::status));
        for (const Layout& layout : layouts)
            QCOMPARE(layout.peakBytes() <= limit, layout.status == LayoutStatus::Fits);
        QCOMPARE(rankLayouts(deepModel(), 1).front().status, LayoutStatus::OverLimit);
    }

    void tightLimitAccumulatesGradients() {
        const Setup alone = deepModel(1);
        const Layout whole = rankLayouts(alone, std::nullopt).front();
        const Layout tight = rankLayouts(alone, whole.peakBytes() - 1).front();
        QCOMPARE(tight.status, LayoutStatus::Fits);
        QCOMPARE(tight.setup.scenario.training.accumulationSteps, 2);
        QCOMPARE(tight.stepSeconds, whole.stepSeconds);
    }

    void impossibleLayoutsHaveAReason() {
        Setup setup = pipeline(1);
        setup.scenario.training.batch = 6;
        setup.scenario.model.layers = {196, 3, 16, 16, 10};
        std::vector<Layout> layouts = rankLayouts(setup, std::nullopt);
        QCOMPARE(statusOf(layouts, 4, 1), LayoutStatus::UnevenBatch);
        QCOMPARE(statusOf(layouts, 1, 1), LayoutStatus::NarrowLayer);
        setup.scenario.architecture.dataParallel = 2;
        setup.scenario.model.layers = {196, 16, 16, 10};
        layouts = rankLayouts(setup, std::nullopt);
        QCOMPARE(statusOf(layouts, 1, 4), LayoutStatus::TooFewLayers);
        QCOMPARE(statusOf(layouts, 2, 1), LayoutStatus::OddLayers);
    }

    void dataParallelRowUsesTheRingsSettings() {
        std::vector<std::pair<Setup, std::string>> cases(3, {deepModel(4), ""});
        cases[0].first.scenario.architecture.compression = Compression::TopK;
        cases[0].second = "architecture.compression";
        cases[1].first.scenario.architecture.overlap = Overlap::WithinStep;
        cases[1].second = "architecture.overlap";
        cases[2].first.scenario.cluster.allreduceTable = AllreduceTable{4, {{256, 0.05}, {1e9, 2}}};
        cases[2].second = "cluster.allreduce_table";
        for (auto& [setup, path] : cases) {
            setup.scenario.training.steps = 4;
            const double step = simulate(setup.scenario, {}).end.cluster.seconds() / 4;
            const std::vector<Layout> layouts = rankLayouts(setup, std::nullopt);
            for (const Layout& layout : layouts) {
                const bool isRing = layout.grid.replicas == 4;
                QCOMPARE(layout.stepSeconds == step, isRing);
                QCOMPARE(layout.droppedSettings,
                    isRing ? std::vector<std::string>() : std::vector{path});
            }
            QCOMPARE(droppedSettingsOf(layouts).bySplitLayouts, std::vector{path});
            QVERIFY(droppedSettingsOf(layouts).byAll.empty());
        }
    }

    void droppedSettingsAreNamed() {
        QVERIFY(droppedSettingsOf(rankLayouts(pipeline(6), std::nullopt)).byAll.empty());
        Setup setup = deepModel(4);
        setup.scenario.architecture = {.kind = ArchitectureKind::Ps, .servers = 2, .period = 9};
        setup.scenario.faults = {{.step = 1, .node = "worker-1", .action = FaultAction::Slow}};
        QCOMPARE(droppedSettingsOf(rankLayouts(setup, std::nullopt)).byAll,
            (std::vector<std::string>{"architecture.kind", "architecture.servers", "faults"}));
    }

    void refusesAndCancels() {
        Setup setup = deepModel();
        QVERIFY_THROWS_EXCEPTION(RunStopped, rankLayouts(setup, 1e6, [] { return false; }));
        setup.scenario.cluster.gradientBytes = 1e8;
        QVERIFY_THROWS_EXCEPTION(ScenarioError, rankLayouts(setup, 1e6));
    }

    void pipelineAdviceIsValid() {
        const Advice advice = simulatedAdvice(pipeline(2));
        const auto rowOf = [&](Remedy remedy) {
            return *std::ranges::find(advice.rows, remedy, &Advised::remedy);
        };
        for (const Advised& row : advice.rows)
            QVERIFY(validate(row.setup.scenario).empty());
        for (const Remedy remedy : {Remedy::Overlap, Remedy::NextStep, Remedy::Compression})
            QCOMPARE(std::ranges::count(advice.rows, remedy, &Advised::remedy), 0);
        QCOMPARE(rowOf(Remedy::Microbatches).setup.scenario.architecture.microbatches, 4);
        QVERIFY(rowOf(Remedy::Microbatches).epochSeconds < advice.epochSeconds);
        QCOMPARE(rowOf(Remedy::Schedule).setup.scenario.architecture.schedule,
            PipelineSchedule::ZeroBubbleH1);
        QCOMPARE(
            std::ranges::count_if(advice.rows,
                [](const Advised& row) { return row.remedy == Remedy::Schedule && !row.behind; }),
            1);
        QCOMPARE(gridOf(rowOf(Remedy::Workers).setup.scenario).stages, 4);
    }
};

QTEST_GUILESS_MAIN(Layouts)
#include "tst_layouts.moc"
