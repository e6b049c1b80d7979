// SPDX-License-Identifier: GPL-3.0-or-later
// The bars of "One step, to scale", against the accounts of whole runs and against the headline.
#include "engine/answer/simulated_result.h"
#include "engine/catalog/catalog.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/simulated/simulate.h"
#include "views/portable/scene/deciding_scene.h"
#include "views/portable/scene/scenes.h"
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
        const StepBarsScene picture = stepBarsScene(bars, {0.5}, {QPointF(), size}, pixels);
        std::vector<QRectF> texts;
        int coloured = 0;
        for (const SceneShape& shape : picture.scene.shapes) {
            QVERIFY(QRectF(QPointF(), size).adjusted(-1, -1, 1, 1).contains(shape.rect.center()));
            if (shape.text.isEmpty() || shape.style.flow == TextStyle::Flow::Continues)
                continue;
            for (const QRectF& other : texts)
                QVERIFY2(
                    !other.adjusted(1, 1, -1, -1).intersects(shape.rect), qPrintable(shape.text));
            texts.push_back(shape.rect);
            coloured += shape.style.ink == Ink::Baseline || shape.style.ink == Ink::Setup;
        }
        QCOMPARE(coloured, 4);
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
        const auto [least, most] = stepBarsLines(false);
        verifyTextsAreApart(bars, {500, least * 1.3 * 14}, 14);
        verifyTextsAreApart(bars, {500, most * 1.3 * 20}, 20);
        QVERIFY(!answer.deciding.isEmpty());
    }

    /// The counts and sizes are those of the textbook formulas, for a gradient of 53 kB.
    void theDecidingComparisonIsTheLargestText_data() {
        using enum ArchitectureKind;
        QTest::addColumn<int>("kind");
        QTest::addColumn<QString>("setting");
        QTest::addColumn<QString>("expected");
        const auto add = [](ArchitectureKind kind, const char* setting, const char* text) {
            QTest::addRow("%d %s", int(kind), text) << int(kind) << setting << text;
        };
        add(Ring, "seed=1", "On the busiest link, per step: 92.8 kB instead of 424 kB");
        add(Ps, "latency=20ms", "Hops per step, of 20 ms each: 2 instead of 14");
        add(HalvingDoubling, "latency=5ms", "Hops per step, of 5 ms each: 6 instead of 14");
        add(P2p, "seed=1", "Sent by a worker, per step: 371 kB instead of 92.8 kB");
        add(LocalSgd, "seed=1", "Exchanges in 4 steps: 1 instead of 4");
        add(EagerSolo, straggler, "Workers that a step waits for: the first instead of all 8");
        add(PsAsync, "seed=1", "Other workers that a step waits for: 0 instead of 7");
        add(Pipeline, "bandwidth=10Mbit/s", "Sent by a worker, per step: ");
        add(Sharded, "seed=1", "Memory per worker: ");
        add(Tensor, "workers=4", "Memory per worker: ");
        add(EagerSolo, "seed=1", "Time per step: ");
    }
    void theDecidingComparisonIsTheLargestText() {
        QFETCH(const int, kind);
        QFETCH(const QString, setting);
        QFETCH(const QString, expected);
        const DecidingComparison deciding = makeAnswer(
            simulatedFacts(
                choosing(start({"workers=8", setting.toStdString()}), ArchitectureKind(kind)),
                false))
                                                .deciding;
        QVERIFY2(deciding.text().startsWith(expected), qPrintable(deciding.text()));
        const StageScene scene = decidingScene(deciding, {0, 0, 500, 80}, 20);
        QCOMPARE(scene.shapes.size(), 4U);
        QVERIFY(scene.shapes.back().size >= 1.5 * 20 && scene.shapes.back().rect.right() <= 500);
    }

    void aPipelineSharesItsTimeAxisWithTheBaseline_data() {
        QTest::addColumn<QString>("setting");
        for (const char* setting : {"bandwidth=10Mbit/s", "bandwidth=1Mbit/s", "bandwidth=10Gbit/s",
                 "cluster.jitter_s=2ms"})
            QTest::newRow(setting) << setting;
    }
    void aPipelineSharesItsTimeAxisWithTheBaseline() {
        QFETCH(const QString, setting);
        const ComparedSetup setup
            = choosing(start({setting.toStdString()}), ArchitectureKind::Pipeline);
        const std::optional<BaselineStep> step = baselineStepOf(barsOf(setup));
        QVERIFY(step);
        const ScenarioRequest eight = setup.request.withWorkers(8);
        QVERIFY(!baselineStepOf(barsOf(afterChoice(setup, eight)))); // two steps against one
        const StageScene scene
            = sceneAtRest(setup.scenario, {.baselineStep = step}, {0, 0, 860, 420}, 18);
        QRectF lane, bar, sending;
        for (const SceneShape& shape : scene.shapes)
            if (shape.kind == SceneShape::Kind::Box) {
                (shape.ink == Ink::Inactive ? lane : bar) |= shape.rect;
                sending = shape.ink == Ink::Sending ? shape.rect : sending;
            }
        const BaselineStep times = step.value_or(BaselineStep());
        const double share = times.ownSeconds / times.seconds;
        QCOMPARE(bar.left(), lane.left());
        QVERIFY(std::abs(lane.width() / bar.width() - (share < 0.3 ? 1 : share)) < 0.01);
        QVERIFY(
            std::abs(sending.width() / bar.width() + times.computing / times.seconds - 1) < 0.01);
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

    void theBarsNumberTheirHopsAndNameAQueue() {
        const auto textsOf = [](const StepBars& bars) {
            QStringList texts;
            for (const SceneShape& shape :
                stepBarsScene(bars, {}, {0, 0, 480, 200}, 18).scene.shapes)
                texts << shape.text;
            return texts;
        };
        const QStringList hops = textsOf(barsOf(
            choosing(start({"workers=8", "latency=5ms"}), ArchitectureKind::HalvingDoubling)));
        QCOMPARE(hops.count("6"), 2);
        QCOMPARE(hops.count("14"), 1);
        const QStringList queue
            = textsOf(barsOf(choosing(start({"workers=8"}), ArchitectureKind::Ring)));
        QCOMPARE(queue.count("queue at the server"), 1);
        QVERIFY(!queue.contains("1"));
    }

    /// Blind readers took small numbers that favour the baseline for its advantage.
    void theBarsStateNoBytesHopsOrWaits() {
        const StepBars bars = barsOf(choosing(start({"latency=5ms"}), ArchitectureKind::Tree));
        for (const SceneShape& shape : stepBarsScene(bars, {}, {0, 0, 480, 200}, 14).scene.shapes)
            for (const char* word : {"kB", "hop", "aited"})
                QVERIFY2(!shape.text.contains(word), qPrintable(shape.text));
    }

    /// The first layer's weights are 12,544 of the 13,258 parameters.
    void theLargestShardDecidesAServersTraffic() {
        const ScenarioRequest even = start({"workers=8"}).withArchitecture(ArchitectureKind::Ps);
        const Scenario uneven
            = withSettings(even.adapted().scenario, {"servers=4", "placement=whole_variables"});
        const ComparedSetup setup = choosing(ScenarioRequest(uneven), ArchitectureKind::Ps);
        const SetupAnswer answer = makeAnswer(simulatedFacts(setup, true));
        QCOMPARE(answer.deciding.own, "401 kB");
        QVERIFY(barsOf(setup, answer)[1].hasQueue);
    }

    void hopsOfUnequalLatencyAreNotCounted() {
        const ScenarioRequest racks
            = start({"workers=6", "racks=2", "cluster.between_racks.latency_s=20ms",
                "cluster.between_racks.bandwidth_bits_per_s=99e6"});
        const SetupAnswer answer
            = makeAnswer(simulatedFacts(choosing(racks, ArchitectureKind::Hierarchical), true));
        QCOMPARE(answer.deciding.quantity, "Spent on latency, per step");
        QVERIFY2(!answer.cause.contains("hops"), qPrintable(answer.cause));
    }

    /// Of two racks, a ring's sends 2 (w - 1) / w gradients, and a hierarchical one's only one.
    void theSlowLinkIsTheBusiest() {
        const ComparedSetup setup = choosing(start({}), ArchitectureKind::Hierarchical);
        QCOMPARE(makeAnswer(simulatedFacts(setup, true)).deciding.text(),
            "On the busiest link, per step: 53 kB instead of 79.5 kB");
    }

    /// Narayanan et al. (2021): for the same micro-batches, v virtual stages divide the bubble by
    /// v.
    void interleavingIsComparedAtTheSameMicrobatches() {
        const ComparedSetup plain = choosing(start({}), ArchitectureKind::Pipeline);
        Scenario edited = plain.scenario;
        edited.architecture.schedule = PipelineSchedule::Interleaved;
        for (const ScenarioRequest& request : {plain.request, ScenarioRequest(plain.scenario)}) {
            const ComparedSetup setup
                = afterChoice(ComparedSetup(request), request.withEdit(plain.scenario, edited));
            QCOMPARE(setup.scenario.architecture.microbatches, 20);
            QCOMPARE(setup.baseline.value_or(Baseline()).scenario.architecture.microbatches, 20);
            const AnswerFacts facts = simulatedFacts(setup, true);
            const auto bubble = [](const std::optional<StepBreakdown>& step) {
                return step.value_or(StepBreakdown()).parts[StepPart::Bubble];
            };
            QVERIFY(std::abs(bubble(facts.otherStep) / bubble(facts.ownStep) - 2) < 0.01);
        }
    }

    /// A worker at the slow link queues several chunks at once, but each is a hop.
    void aRingOverRacksKeepsItsHops() {
        const StepBars bars
            = barsOf(choosing(start({"workers=8"}), ArchitectureKind::Hierarchical));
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
