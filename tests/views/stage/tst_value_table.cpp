// SPDX-License-Identifier: GPL-3.0-or-later
// The table of values follows the recorded messages. tests/system/test_chunk_values.py checks its
// numbers.
#include "engine/catalog/catalog.h"
#include "engine/scenario/schema/scenario_json.h"
#include "tests/support/adapted.h"
#include "views/portable/moment/simulated_steps.h"
#include "views/portable/scene/late_gradient.h"
#include "views/portable/scene/learning_scene.h"
#include "views/portable/scene/value_cells.h"
#include "views/stage/picture_switch.h"
#include "views/stage/stage_view.h"

#include <QTest>

#include <bit>
#include <ranges>
#include <set>

using namespace ringside;
using enum ArchitectureKind;

namespace {

constexpr const char *slow = R"(stragglers=[{"kind":"fixed","worker":3,"factor":3.5}] )",
                     *inBuckets = "overlap=within_step bucket_bytes=16000 ";

Scenario setupOf(ArchitectureKind kind, int workers, const QString& settings = {}) {
    Scenario scenario
        = withSetting(scenarioFromJson(builtInScenarios().front().text), "layers=[196,64,64,10]");
    scenario.cluster.workers = workers;
    scenario = adaptedTo(scenario, kind);
    for (const QString& setting : settings.split(u' ', Qt::SkipEmptyParts))
        scenario = withSetting(scenario, setting.toStdString());
    return scenario;
}

struct TrainedStep {
    explicit TrainedStep(const Scenario& setup, Step step = 1, Step trained = 2)
        : scenario(setup)
        , steps(simulatedSteps(setup, trained, 1e10))
        , slice(steps->store.slice(step))
        , index(slice, scenario) { }
    SceneInput input() const { return {scenario, slice, index, context, &steps->annotator}; }
    StageScene scene(double width = 790) const { return sceneOf(input(), {0, 0, width, 420}, 14); }

    Scenario scenario;
    std::shared_ptr<const SimulatedSteps> steps;
    RoundSlice slice;
    SliceIndex index;
    ExchangePlan plan{scenario, index.cube};
    SceneContext context{.picture = Picture::Values};
};

/// The numbers in a node's row, from left to right.
QStringList numbersOf(const StageScene& scene, Rank rank, Time t) {
    std::map<double, QString> texts;
    const QRectF card = scene.cards[std::size_t(rank)].rect;
    for (const SceneShape& shape : scene.shapes)
        if (shape.kind == SceneShape::Kind::Text && shape.slot != 0 && shape.lifetime.contains(t)
            && shape.rect.left() > card.right()
            && std::abs(shape.rect.center().y() - card.center().y()) < 12)
            texts[shape.rect.left()] = shape.text;
    const auto values = texts | std::views::values;
    return {values.begin(), values.end()};
}

int shapesWith(const StageScene& scene, const auto& wanted) {
    return int(std::ranges::count_if(scene.shapes, wanted));
}

} // namespace

class ValueTableTest : public QObject {
    Q_OBJECT
private slots:
    void messagesCarryTheirCells_data() {
        QTest::addColumn<Scenario>("scenario");
        const auto add = [](ArchitectureKind kind, const QString& settings) {
            for (const int workers : {4, 6, 8})
                QTest::addRow("%s %d %s", std::string(architecture(kind).id).c_str(), workers,
                    qPrintable(settings))
                    << setupOf(kind, workers, slow + settings);
        };
        for (const ArchitectureKind kind :
            {Ring, Ps, P2p, P2pSharded, RecursiveDoubling, HalvingDoubling, Hierarchical})
            for (const char* settings : {"", inBuckets})
                add(kind, settings);
        for (const char* settings :
            {"", "zero_stage=1", "zero_stage=2", "overlap=within_step", "accumulation_steps=2"})
            add(Sharded, settings);
        for (const ArchitectureKind kind : {Ring, Ps, P2p})
            add(kind, "overlap=across_steps");
        add(Ps, "servers=3");
        add(P2pSharded, "placement=whole_variables");
        add(HalvingDoubling, "racks=2");
        add(EagerSolo, "");
        add(EagerMajority, "collective=recursive_doubling");
    }
    /// The recorded sizes come from the strategies, which know nothing of the table.
    void messagesCarryTheirCells() {
        using enum ChunkContent::Kind;
        QFETCH(const Scenario, scenario);
        const TrainedStep step(scenario);
        const int workers = scenario.cluster.workers;
        const std::vector<ChunkExchange> exchanges = chunkExchanges(step.input(), step.plan);
        QVERIFY(!exchanges.empty());
        for (const ChunkExchange& exchange : exchanges) {
            for (const ChunkExchange::Message& message : exchange.messages) {
                const MessageEvent& sent = step.slice.messages[message.index];
                std::int64_t parameters = 0;
                for (int chunk = message.transfer.firstChunk;
                    const ChunkContent& content : message.contents) {
                    QVERIFY(content.kind
                        == (info(sent.kind).mark == Mark::Square ? CopiedWeight : Sum));
                    parameters += step.plan.map().parcel(exchange.group, chunk++).count();
                }
                if (sent.kind != MessageKind::Across)
                    QCOMPARE(4.0 * double(parameters), sent.bytes.value);
            }
            if (exchange.gathersWeights)
                continue;
            int chunks = 0, complete = 0;
            for (int chunk = 0; chunk < step.plan.map().chunks(); ++chunk)
                chunks += step.plan.map().parcel(exchange.group, chunk).count() > 0;
            for (const ChunkExchange::Cell& cell : exchange.cells)
                if (cell.content.kind == Sum && std::popcount(cell.content.workers) == workers) {
                    QVERIFY(cell.lifetime.from >= std::ranges::max(exchange.ready));
                    ++complete;
                }
            const ArchitectureKind kind = scenario.architecture.kind;
            QCOMPARE(complete, hasServers(kind) || shardsState(kind) ? chunks : workers * chunks);
        }
    }

    /// A straggler receives the messages of later hops before it has sent its own.
    void aDoublingMessageHasOnlyEarlierHops() {
        const TrainedStep step(setupOf(RecursiveDoubling, 8, slow));
        for (const ChunkExchange::Message& message :
            chunkExchanges(step.input(), step.plan).front().messages)
            QCOMPARE(
                std::popcount(message.contents.front().workers), 1 << (message.transfer.hop - 1));
    }

    void theAdditionIsExactAndEndsWhereTheSumIsFormed() {
        for (const auto& [kind, node] : {std::pair{Ring, "W3"}, {Ps, "S0"}, {P2pSharded, "W0"}}) {
            const TrainedStep step(setupOf(kind, 4));
            const StageScene scene = step.scene();
            const QString sum = QString(scene.description).replace(u'−', u'-').section(": ", 1);
            int total = 0;
            for (const QString& term : sum.section(" = ", 0, 0).split(" + "))
                total += term.toInt();
            QCOMPARE(sum.section(" = ", 1), QString("%1, summed at %2.").arg(total).arg(node));
            QVERIFY(numbersOf(scene, kind == Ps ? 4 : 2, step.slice.round.end)
                    .contains(signedText(total)));
        }
    }

    void theWrittenSumIsTrueAtEveryMoment() {
        for (const ArchitectureKind kind : {Ring, Ps, RecursiveDoubling, HalvingDoubling}) {
            const TrainedStep step(setupOf(kind, 8, slow));
            const StageScene scene = step.scene();
            const auto equals = std::ranges::find(scene.shapes, "=", &SceneShape::text);
            std::set<int> termCounts;
            for (const MessageEvent& message : step.slice.messages) {
                int terms = 0, total = 0;
                for (const SceneShape& shape : scene.shapes)
                    if (shape.slot != 0 && shape.lifetime.contains(message.delivered)
                        && shape.rect.top() >= equals->rect.top()) {
                        const int number = QString(shape.text).replace(u'−', u'-').toInt();
                        total += shape.rect.left() < equals->rect.left() ? number : -number;
                        terms += shape.rect.left() < equals->rect.left();
                    }
                QCOMPARE(total, 0);
                termCounts.insert(terms);
            }
            QVERIFY(termCounts.size() > 1);
        }
    }

    void theRingAndTheServerHaveTheSameSums() {
        const TrainedStep ring(setupOf(Ring, 4)), server(setupOf(Ps, 4));
        const QStringList sums = numbersOf(ring.scene(), 0, ring.slice.round.end);
        QCOMPARE(sums.size(), 4);
        QCOMPARE(numbersOf(server.scene(), 4, server.slice.round.end), sums);
        const QStringList weights = numbersOf(server.scene(), 0, server.slice.round.end);
        QCOMPARE(weights.filter("0.").size(), 4);
    }

    void zeroKeepsOnlyTheDiagonal() {
        const TrainedStep step(setupOf(Sharded, 4, "overlap=none"));
        const ChunkExchange gather = chunkExchanges(step.input(), step.plan).front();
        const auto cellsAt = [&](Time t) {
            return std::ranges::count_if(
                gather.cells, [t](const auto& cell) { return cell.lifetime.contains(t); });
        };
        QCOMPARE(cellsAt(step.slice.round.begin), 4);
        QCOMPARE(cellsAt(gather.messages.back().used), 16);
        QCOMPARE(cellsAt(step.slice.round.end), 4);
    }

    void aSkippedGradientIsFollowedToItsRound() {
        const TrainedStep step(setupOf(EagerSolo, 4, slow), 0, 8);
        const SendBuffers& buffers = step.steps->annotator.buffers();
        for (const Step round : {0, 1, 2}) {
            const LateGradientPath path
                = lateGradientOf(buffers, round).value_or(LateGradientPath());
            QCOMPARE(path.firstSkipped, 0);
            QCOMPARE(path.sentence.value(1), "Step 3 adds W3's gradient of step 1: age 2.");
        }
        QCOMPARE(shapesWith(step.scene(),
                     [](const SceneShape& shape) { return shape.ink == Ink::CompleteSum; }),
            0);
        const StageFrame network = step.steps->annotator.annotated(
            frameAt(step.slice, step.index, step.slice.round.end), step.slice);
        QCOMPARE(network.nodes.front().stacks, std::vector(4, 3));
        const TrainedStep dropped(
            setupOf(EagerSolo, 4, QString(slow) + "late_gradient=drop"), 0, 8);
        QCOMPARE(lateGradientOf(dropped.steps->annotator.buffers(), 0)
                     .value_or(LateGradientPath())
                     .sentence,
            {"The late gradient of W3 is discarded."});
    }

    void eachWorkerShowsItsOwnImages() {
        const TrainedStep step(setupOf(Ring, 4));
        std::set<QString> images;
        for (const SceneShape& shape : step.scene().shapes)
            if (shape.kind == SceneShape::Kind::Image
                && shape.lifetime.contains(step.slice.round.begin))
                images.insert(shape.text);
        QCOMPARE(images.size(), 12U);
        Scenario own = step.scenario;
        own.data = {.source = DataSource::Idx, .path = "private"};
        QVERIFY(RunValues().images(own, 0, 0, 3).isEmpty());
    }

    void withoutNumbersCellsKeepTheirContributors() {
        const TrainedStep step(setupOf(HalvingDoubling, 16));
        const StageScene scene = step.scene();
        QVERIFY(numbersOf(scene, 5, step.slice.round.end).isEmpty());
        QVERIFY(shapesWith(scene, [](const SceneShape& shape) {
            return shape.ink == Ink::Secondary && shape.text.isEmpty();
        }) > 256);
    }

    void theBaselinePlaysBesideItWhereBothFit() {
        TrainedStep step(setupOf(Ring, 4));
        step.context.baseline = setupOf(Ps, 4);
        step.context
            = withSimulatedSteps(step.context, step.scenario, step.steps->annotator.values(), 2);
        const auto isServer = [&](const SceneShape& shape) {
            return shape.text == "S0" && shape.lifetime.contains(step.slice.round.end);
        };
        QCOMPARE(shapesWith(step.scene(), isServer), 1);
        QCOMPARE(shapesWith(step.scene(500), isServer), 0);
    }

    void anUntrainedRunGetsItsNumbersAndAClickShowsTheNetwork() {
        const Scenario scenario = setupOf(Ring, 4);
        const auto untrained = simulatedSteps(scenario, 2, 0);
        StageView view;
        view.offerPictures();
        view.setScenario(scenario);
        view.beginRun(scenario);
        view.addRows({.run = untrained->store.run()});
        view.setSlice(untrained->store.slice(1));
        view.show();
        QTRY_VERIFY(view.description().endsWith(TrainedStep(scenario).scene().description));
        QTest::mouseClick(view.findChildren<QToolButton*>().front(), Qt::LeftButton);
        QVERIFY(!view.description().contains("gradient value"));
        QVERIFY(view.cardOf(0).left() != view.cardOf(1).left());
        PictureChoice::instance().choose(Picture::Automatic);
    }

    void everyCollectiveEndsInTheTableOfItsArrow() {
        const ChunkValues values = *TrainedStep(setupOf(Ring, 4)).steps->annotator.values().of(0);
        const LearningScene learning
            = learningScene({.collectives = CollectivesPicture{values, "all"}}, {760, 470});
        const auto cellsAt = [&](Time t) {
            std::multiset<std::tuple<double, double, QString>> cells;
            for (const SceneShape& shape : learning.scene.shapes)
                if (shape.lifetime.contains(t) && shape.kind == SceneShape::Kind::Text
                    && shape.text.size() < 5)
                    cells.emplace(shape.rect.x(), shape.rect.y(), shape.text);
            return cells;
        };
        std::set<Time> ends{learning.end};
        for (const Time start : learning.links | std::views::values) {
            QVERIFY(cellsAt(start) != cellsAt({}));
            ends.insert(start);
        }
        QCOMPARE(ends.size(), 8U);
        for (const Time end : ends)
            QVERIFY(cellsAt(end - Time{1}) == cellsAt({}));
        const LearningScene hidden
            = learningScene({.collectives = CollectivesPicture{values, ""}}, {760, 470});
        QCOMPARE(
            shapesWith(hidden.scene, [](const SceneShape& shape) { return shape.text == "?"; }),
            24);
    }
};

QTEST_MAIN(ValueTableTest)
#include "tst_value_table.moc"
