// SPDX-License-Identifier: GPL-3.0-or-later
// The bars of "One step, to scale", against the accounts of whole runs and against the headline.
#include "engine/answer/simulated_result.h"
#include "engine/catalog/catalog.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/simulated/simulate.h"
#include "views/portable/scene/step_bars_scene.h"

#include <QTest>

#include <cmath>

using namespace ringside;

class StepBarsTest : public QObject {
    Q_OBJECT
    static constexpr auto straggler
        = R"(cluster.stragglers=[{"kind":"fixed","worker":3,"factor":4}])";

    static ScenarioRequest start(const std::vector<std::string>& settings) {
        return ScenarioRequest(
            withSettings(scenarioFromJson(builtInScenarios().front().text), settings));
    }
    static ComparedSetup choosing(const ScenarioRequest& from, ArchitectureKind kind) {
        const ScenarioRequest before = from.withArchitecture(
            kind == ArchitectureKind::Ring ? ArchitectureKind::Ps : ArchitectureKind::Ring);
        return afterChoice(ComparedSetup(before), before.withArchitecture(kind));
    }
    static StepBars barsOf(const ComparedSetup& setup, const SetupAnswer& answer) {
        const ModelInput own = simulationInput(setup.scenario).value_or(ModelInput());
        const Scenario baseline = setup.baseline.value_or(Baseline()).scenario;
        StepBars bars = simulateStepBars(
            {StepBarInput{simulationInput(baseline).value_or(ModelInput())}, StepBarInput{own}});
        takeHeadline(bars, answer, own.samples);
        return bars;
    }
    static StepBars barsOf(const ComparedSetup& setup) {
        return barsOf(setup, makeAnswer(simulatedFacts(setup, false)));
    }

    /// The start and the end of a run are in its accounts, but not in a typical step.
    static void verifyShares(const StepBar& bar) {
        constexpr double tolerance = 0.03;
        const NodeAccount account = simulate(bar.scenario, {.causes = false})
                                        .accounts[static_cast<std::size_t>(bar.pattern.worker)];
        const double total
            = (account.compute + account.update + account.exposedCommunication + account.wait)
                  .seconds();
        for (const auto& [state, time] :
            {std::pair{NodeState::Compute, account.compute + account.update},
                {NodeState::Send, account.exposedCommunication}, {NodeState::Wait, account.wait}}) {
            double drawn = 0;
            for (const StepPattern::Span& span : bar.pattern.spans)
                drawn += span.state == state ? span.until - span.from : 0;
            QVERIFY2(std::abs(drawn - time.seconds() / total) < tolerance,
                qPrintable(QString("%1: %2 instead of %3")
                               .arg(bar.name)
                               .arg(drawn)
                               .arg(time.seconds() / total)));
        }
    }

    static void verifyTextsAreApart(const StepBars& bars, const QSizeF& size, double pixels) {
        const StepBarsScene picture = stepBarsScene(
            bars, {0.5, std::vector(8, 0.5)}, {QPointF(), size}, pixels, 6 * pixels);
        std::vector<QRectF> texts;
        for (const StageScene& scene : {picture.scene, picture.labels[0], picture.labels[1]})
            for (const SceneShape& shape : scene.shapes) {
                QVERIFY(
                    QRectF(QPointF(), size).adjusted(-1, -1, 1, 1).contains(shape.rect.center()));
                if (shape.text.isEmpty())
                    continue;
                for (const QRectF& other : texts)
                    QVERIFY2(!other.adjusted(1, 1, -1, -1).intersects(shape.rect),
                        qPrintable(shape.text));
                texts.push_back(shape.rect);
            }
        QCOMPARE(picture.labels[0].shapes.size() + picture.labels[1].shapes.size(), 4U);
    }

private slots:
    void sharesEqualTheAccountsAndLengthsTheHeadline_data() {
        QTest::addColumn<int>("kind");
        QTest::addColumn<bool>("hasStraggler");
        for (const Architecture& row : catalog())
            for (const bool hasStraggler : {false, true})
                QTest::addRow("%s, %d", std::string(row.id).c_str(), int(hasStraggler))
                    << int(row.kind) << hasStraggler;
    }
    void sharesEqualTheAccountsAndLengthsTheHeadline() {
        QFETCH(const int, kind);
        QFETCH(const bool, hasStraggler);
        const ComparedSetup setup
            = choosing(start({"epochs=4", hasStraggler ? straggler : "latency=1ms"}),
                static_cast<ArchitectureKind>(kind));
        const SetupAnswer answer = makeAnswer(simulatedFacts(setup, false));
        const StepBars bars = barsOf(setup, answer);
        QCOMPARE(bars[1].seconds / bars[0].seconds, answer.factor.value_or(0));
        QVERIFY(
            hasStraggler || isEager(setup.scenario.architecture.kind) || bars[1].pattern.hasEvents);
        for (const StepBar& bar : bars)
            verifyShares(bar);
        verifyTextsAreApart(bars, {500, minStepBarsHeight * 1.3 * 14}, 14);
        verifyTextsAreApart(bars, {500, fullStepBarsHeight * 1.3 * 20}, 20);
    }

    /// Thakur, Rabenseifner and Gropp (2005): 2 (w - 1) and 2 log2 w hops, for the same bytes.
    void hopsAreThePublishedOnes() {
        const StepBars bars = barsOf(
            choosing(start({"workers=8", "latency=5ms"}), ArchitectureKind::HalvingDoubling));
        QCOMPARE(bars[0].hops, 14);
        QCOMPARE(bars[1].hops, 6);
        for (const StepBar& bar : bars) {
            QVERIFY(std::abs(bar.pattern.bytes / gradientBytes(bar.scenario) - 1.75) < 0.01);
            QVERIFY(std::abs(bar.pattern.waiting * bar.seconds / bar.hops - 5e-3) < 1e-4);
        }
    }

    /// A worker at the slow link queues several chunks at once, but each is a hop.
    void aRingOverRacksKeepsItsHops() {
        const StepBars bars
            = barsOf(choosing(start({"workers=8"}), ArchitectureKind::Hierarchical));
        QCOMPARE(bars[0].hops, 14);
        QCOMPARE(bars[0].pattern.hopStarts.size(), 14U);
    }

    void bothBarsCoverTheSameSamples() {
        const ScenarioRequest four = start({});
        const auto withWorkers = [&four](int workers) {
            return barsOf(afterChoice(ComparedSetup(four), four.withWorkers(workers)));
        };
        QVERIFY(stepBarsDescription(withWorkers(8)).contains("2 steps against 1"));
        const StepBars odd = withWorkers(13);
        QVERIFY(stepBarsDescription(odd).contains("3.25 steps against 1"));
        QVERIFY(!odd[0].pattern.hasEvents && odd[1].pattern.hopStarts.empty());
        const StepBars local = barsOf(choosing(four, ArchitectureKind::LocalSgd));
        QCOMPARE(local[0].steps, 4.0);
        QCOMPARE(local[0].hops, 24);
        QCOMPARE(local[1].hops, 6);
        QCOMPARE(local[0].pattern.hopStarts.size(), 4 * local[1].pattern.hopStarts.size());
    }

    void randomTimesHaveOnlyMeanShares() {
        const StepBars bars = barsOf(choosing(
            start({R"(cluster.stragglers=[{"kind":"video_like"}])"}), ArchitectureKind::Ps));
        for (const StepBar& bar : bars) {
            QCOMPARE(bar.pattern.spans.size(), 3U);
            verifyShares(bar);
        }
    }
};

QTEST_GUILESS_MAIN(StepBarsTest)
#include "tst_step_bars.moc"
