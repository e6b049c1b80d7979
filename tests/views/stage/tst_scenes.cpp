// SPDX-License-Identifier: GPL-3.0-or-later
// The geometry of every architecture's animation, and what its scenes claim about a run.
#include "engine/answer/simulated_result.h"
#include "engine/catalog/catalog.h"
#include "engine/scenario/schema/scenario_json.h"
#include "tests/support/adapted.h"
#include "tests/support/numbers.h"
#include "tests/views/session/recorded_run.h"
#include "tests/views/stage/text_recorder.h"
#include "views/portable/moment/lens_clock.h"
#include "views/portable/page/page_run.h"
#include "views/portable/scene/block_spans.h"
#include "views/portable/stage/stage_captions.h"
#include "views/stage/stage_painter.h"
#include "views/theme/window_style.h"

#include <QApplication>
#include <QTemporaryDir>
#include <QTest>

#include <bit>
#include <set>

using namespace ringside;

namespace {

Scenario lectureScenario(ArchitectureKind kind, int workers, bool straggler = false) {
    Scenario scenario;
    scenario.cluster.workers = workers;
    scenario.cluster.bandwidthBitsPerS = 1e8;
    scenario.cluster.latencyS = 1e-4;
    scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 0.02};
    scenario.model.layers = {196, 64, 64, 64, 10};
    scenario.training.batch = 24;
    scenario.training.steps = updatesOnArrival(kind) ? 16 : 3;
    if (straggler)
        scenario.cluster.stragglers = {{.worker = workers - 1, .factor = 3}};
    scenario = adaptedTo(scenario, kind);
    if (hasLocalSteps(kind))
        scenario.architecture.period = 2;
    return scenario;
}

/// Of lectureScenario(), with settings that are separated by spaces.
Scenario variantOf(ArchitectureKind kind, int workers, const QString& settings) {
    Scenario scenario = lectureScenario(kind, workers, true);
    for (const QString& setting : settings.split(u' ', Qt::SkipEmptyParts))
        scenario = withSetting(scenario, setting.toStdString());
    return scenario;
}

constexpr const char *inBuckets = "overlap=within_step bucket_bytes=16000 ",
                     *inRacks = "cluster.racks=2 ", *wholeTensors = "placement=whole_variables ";

/// The second step of a simulated run.
struct RecordedStep {
    explicit RecordedStep(const Scenario& scenario) {
        const QTemporaryDir folder;
        const QString file = folder.filePath("run.ringside");
        record(scenario, file);
        run = readPageRun(file.toStdString(), [] { return true; }, false);
        RoundReader reader(run.file, scenario);
        slice = run.slice(reader, 1);
        index = SliceIndex(slice, scenario);
    }
    SceneInput input() const { return {run.scenario(), slice, index, run.annotator.context()}; }
    StageFrame frame(Time t) const {
        return run.annotator.annotated(frameAt(slice, index, t), slice);
    }
    StageScene scene() const { return sceneOf(input(), {0, 0, 1400, 500}, 14); }

    PageRun run;
    RoundSlice slice;
    SliceIndex index;
};

/// The animation's size and font at 1280x720: on Run with and without Details, while presenting, in
/// Compare with two and three runs, and in a lesson.
const std::pair<QSizeF, int> screens[]{{{748, 315}, 13}, {{670, 590}, 13}, {{770, 450}, 20},
    {{590, 210}, 13}, {{390, 260}, 13}, {{620, 480}, 13}};

QFont fontOf(int pixels) {
    QFont font = QApplication::font();
    font.setPixelSize(pixels);
    return font;
}

bool overlap(const QRectF& a, const QRectF& b) {
    return a.adjusted(1, 1, -1, -1).intersects(b);
}

bool touches(const QRectF& mark, const CardPlace& card) {
    const QPointF centre = card.rect.center();
    const QPointF nearest(std::clamp(centre.x(), mark.left(), mark.right()),
        std::clamp(centre.y(), mark.top(), mark.bottom()));
    return card.style == CardStyle::Disc || card.style == CardStyle::Round
        ? QLineF(centre, nearest).length() < card.rect.width() / 2 - 1
        : overlap(mark, card.rect);
}

/// `labels`: all texts but those of messages and badges.
QStringList faultsOfBadges(const StageLayout& layout, const StageFrame& frame,
    const std::vector<TextRecorder::Text>& all, const std::vector<TextRecorder::Text>& labels) {
    QStringList faults;
    for (const NodeFrame& node : frame.nodes)
        for (const QString& words : {badgeText(node), node.role}) {
            const auto isIt = [&](const TextRecorder::Text& text) {
                return !words.isEmpty() && text.words.endsWith(words)
                    && layout.body.contains(text.box.center());
            };
            if (std::ranges::count_if(all, isIt) != 1)
                continue;
            const QRectF box = std::ranges::find_if(all, isIt)->box.adjusted(-5, -3, 5, 3);
            for (const TextRecorder::Text& text : labels)
                if (overlap(box, text.box))
                    faults << words + " covers " + text.words;
            for (std::size_t rank = 0; rank < layout.cards.size(); ++rank) {
                if (Rank(rank) != node.rank && touches(box, layout.cards[rank]))
                    faults << words + " is on another worker";
                if (frame.nodes[rank].contribution == Contribution::Skipped
                    && overlap(box, layout.contributionRect(layout.cards[rank])))
                    faults << words + " is on a cross";
            }
        }
    return faults;
}

QStringList faultsOf(const StagePainter& stage, const StageFrame& frame) {
    TextRecorder recorder;
    QPainter painter(&recorder);
    stage.paintGround(painter);
    stage.paintMoment(painter, frame, {});
    // Without its messages, a network shows only the labels that they must not touch.
    const std::vector<TextRecorder::Text> all = recorder.texts();
    StageFrame still = frame;
    still.messages.clear();
    for (NodeFrame& node : still.nodes) { // messages pass behind the badges
        node.culprit = false;
        node.role.clear();
        node.machine.clear();
    }
    stage.paintGround(painter);
    stage.paintMoment(painter, still, {});
    const std::vector<PlacedMark> marks = stage.marksOf(frame);
    std::vector labels(recorder.texts().begin() + std::ssize(all), recorder.texts().end());
    std::erase_if(labels, [&](const TextRecorder::Text& text) {
        return stage.layout().scene && std::ranges::any_of(marks, [&](const PlacedMark& mark) {
            return QLineF(mark.centre, text.box.center()).length() < 2;
        });
    });

    QStringList faults;
    for (const TextRecorder::Text& text : all)
        if (text.pixels < 14 || text.words.endsWith(u'…')
            || !stage.layout().area.contains(text.box.center())
            || text.box.right() > stage.layout().area.right())
            faults << "small or cut: " + text.words;
    for (auto text = labels.begin(); text != labels.end(); ++text)
        for (auto other = labels.begin(); other != text; ++other)
            if (overlap(text->box, other->box))
                faults << text->words + " overlaps " + other->words;
    if (!stage.layout().scene)
        faults << faultsOfBadges(stage.layout(), frame, all, labels);
    // A pipeline's messages travel over its numbered passes.
    const bool isSchedule = frame.nodes.front().activations.has_value();
    for (const PlacedMark& mark : marks) {
        if (mark.message->mark == Mark::Triangle) // triggers cross a ring behind its cards
            continue;
        for (const TextRecorder::Text& text : labels)
            if (overlap(mark.box(), text.box)
                && !(isSchedule
                    && (text.words.toInt() > 0 || text.words == "bubble" || text.words == "idle")))
                faults << "a message touches " + text.words;
        for (Rank rank = 0; rank < std::ssize(stage.layout().cards); ++rank)
            if (rank != mark.message->link.from && rank != mark.message->link.to
                && touches(mark.box(), stage.layout().cards[std::size_t(rank)]))
                faults << "a message touches an uninvolved card";
    }
    if (all.size() < 4)
        faults << "no text";
    return faults;
}

/// The texts in a worker's row, from left to right.
QStringList rowTexts(const StageScene& scene, Rank rank, Time t) {
    std::map<double, QString> texts;
    for (const SceneShape& shape : scene.shapes)
        if (shape.kind == SceneShape::Kind::Text && shape.lifetime.contains(t)
            && std::abs(shape.rect.center().y() - scene.cards[std::size_t(rank)].rect.center().y())
                < 1)
            texts[shape.rect.left()] = shape.text;
    QStringList ordered;
    for (const auto& [left, text] : texts)
        ordered << text;
    return ordered;
}

} // namespace

class ScenesTest : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { dressApplication(); }

    void nothingIsCoveredCutOrSmall_data() {
        QTest::addColumn<int>("kind");
        QTest::addColumn<QString>("settings");
        const auto add = [](ArchitectureKind kind, const char* settings) {
            QTest::addRow("%s %s", std::string(architecture(kind).id).c_str(), settings)
                << int(kind) << QString(settings);
        };
        using enum ArchitectureKind;
        for (const Architecture& row : catalog())
            add(row.kind, "");
        for (const ArchitectureKind kind : {Tree, RecursiveDoubling, HalvingDoubling})
            add(kind, inBuckets);
        for (const ArchitectureKind kind : {Ps, P2p, HalvingDoubling, Gossip, EagerSolo})
            add(kind, inRacks);
        add(P2pSharded, wholeTensors);
        add(Sharded, "zero_stage=1 overlap=within_step");
        add(Ring, "compression=top_k");
    }
    void nothingIsCoveredCutOrSmall() {
        QFETCH(int, kind);
        QFETCH(QString, settings);
        constexpr int frames = 6;
        QStringList faults;
        std::size_t marks = 0, clusters = 0;
        for (int workers = 2; workers <= 16; ++workers) {
            if (settings.isEmpty() ? !isSampled(kind + workers, 4) : workers != 4 && workers != 8)
                continue;
            ++clusters;
            const RecordedStep step(!settings.isEmpty()
                    ? variantOf(ArchitectureKind(kind), workers, settings)
                    : lectureScenario(ArchitectureKind(kind), workers,
                          workers % 3 == 0 || std::has_single_bit(unsigned(workers))));
            const LensClock clock(step.slice);
            for (const auto& [size, pixels] : screens) {
                StagePainter stage(step.run.scenario(), Theme::light(), fontOf(pixels),
                    {QPointF(), size}, false,
                    {.picture
                        = pixels == 13 && size.width() < 700 ? Picture::Network : Picture::Values});
                stage.setStep(step.run.scenario(), step.slice, step.index, step.run.annotator);
                for (int i = 0; i < frames; ++i) {
                    const StageFrame frame
                        = step.frame(clock.at(clock.duration() * (i + 0.5) / frames));
                    marks += stage.marksOf(frame).size();
                    if (const QStringList found = faultsOf(stage, frame); !found.isEmpty()) {
                        faults << QString("%1 workers at %2: %3")
                                      .arg(workers)
                                      .arg(size.height())
                                      .arg(found.front());
                        break;
                    }
                }
            }
        }
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join("; ")));
        QVERIFY(marks > 2 * clusters);
    }

    void theReplayShowsMessagesMostOfTheTime_data() {
        QTest::addColumn<int>("kind");
        for (const Architecture& row : catalog())
            if (row.kind != ArchitectureKind::Pipeline) // its stages wait by design
                QTest::newRow(std::string(row.id).c_str()) << int(row.kind);
    }
    void theReplayShowsMessagesMostOfTheTime() {
        QFETCH(int, kind);
        constexpr int frames = 500;
        for (const int workers : {4, 8}) {
            const RecordedStep step(lectureScenario(ArchitectureKind(kind), workers));
            const LensClock clock(step.slice);
            double share = 0;
            for (int i = 0; i < frames; ++i)
                if (const double screen = clock.duration() * (i + 0.5) / frames;
                    !clock.holdAt(screen))
                    share += step.frame(clock.at(screen)).messages.empty() ? 0 : 1.0 / frames;
            qInfo("%d workers: %.0f %% of %.1f s", workers, 100 * share, clock.duration());
            QVERIFY(share >= 0.7);
        }
    }

    void theKeyListsWhatTheStepDraws() {
        const auto keyOf = [](const Scenario& scenario) {
            const RecordedStep step(scenario);
            QStringList texts;
            for (const KeyEntry& entry : stageKey(scenario, layoutStage(scenario, {0, 0, 700, 450}),
                     absentFromStep(step.slice, step.index, step.run.annotator, nullptr)))
                texts << entry.text;
            return texts.join(", ");
        };
        using enum ArchitectureKind;
        QCOMPARE(keyOf(lectureScenario(Ring, 4)), "computing, sending, one gradient, complete sum");
        QVERIFY(keyOf(lectureScenario(Ring, 4, true)).contains("waiting"));
        QVERIFY(!keyOf(lectureScenario(EagerSolo, 4)).contains("skipped"));
        QVERIFY(keyOf(lectureScenario(EagerSolo, 4, true)).contains("skipped"));
    }

    void theGpusOfANodeShareAFrame() {
        const Scenario llama = scenarioFromJson(
            std::ranges::find(builtInScenarios(), "llama-3-8b", &BuiltInScenario::name)->text);
        for (const Scenario& scenario : {llama, adaptedTo(llama, ArchitectureKind::Pipeline)})
            for (const SceneContext& context :
                {SceneContext(), SceneContext{.hidesResults = true}}) {
                const StageScene scene = sceneAtRest(scenario, context, {0, 0, 700, 300}, 14);
                QCOMPARE(std::ranges::count_if(scene.shapes,
                             [&](const SceneShape& shape) {
                                 return shape.kind == SceneShape::Kind::Outline
                                     && std::ranges::count_if(scene.cards,
                                            [&](const CardPlace& card) {
                                                return shape.rect.contains(card.rect);
                                            })
                                     == 8;
                             }),
                    8);
            }
    }

    void titlesCountHopsWithinABucket() {
        using enum ArchitectureKind;
        for (const auto& [kind, end] : {std::pair{RecursiveDoubling, "hop 3 of 3"},
                 {HalvingDoubling, "hop 6 of 6"}, {Tree, "being broadcast"}}) {
            const RecordedStep step(variantOf(kind, 8, inBuckets));
            const QString title = step.frame(step.slice.round.end - Time{1}).headline;
            QVERIFY2(title.contains(QString("bucket %1 of %1,").arg(step.index.buckets))
                    && title.contains(end),
                qPrintable(title));
        }
    }

    void eachServerHasItsOwnRackOrNode() {
        for (const auto& [settings, expected] :
            {std::pair{"cluster.racks=2", "Rack 0,Rack 0,Rack 1,Rack 1,Rack 2"},
                {"cluster.gpus_per_node=4", "Node 0,Node 0,Node 0,Node 0,Node 1"}}) {
            const RecordedStep step(variantOf(ArchitectureKind::Ps, 4, settings));
            QStringList names;
            for (const NodeFrame& node : step.frame(step.slice.round.begin).nodes)
                names << footerText(node);
            QCOMPARE(names.join(u','), expected);
        }
    }

    /// The orders are those of Figures 3 and 4 in arXiv 2104.04473.
    void schedulesDiffer() {
        Scenario scenario = lectureScenario(ArchitectureKind::Pipeline, 4);
        scenario.architecture.microbatches = 4;
        for (const bool gpipe : {true, false}) {
            scenario.architecture.schedule
                = gpipe ? PipelineSchedule::GPipe : PipelineSchedule::OneFOneB;
            const RecordedStep step(scenario);
            const StageScene scene = step.scene();
            for (const Time t : {step.slice.round.begin, step.slice.round.end})
                QCOMPARE(rowTexts(scene, 3, t).join("").remove("bubble"),
                    gpipe ? "123412340" : "112233440");
            QCOMPARE(rowTexts(scene, 3, step.slice.memory[3][6].at).last(), gpipe ? "4" : "1");
        }
    }

    /// On slow links, the waits at a row's ends are longer than the bubble that the result states.
    void onlyFastLinksShowTheBubble() {
        Scenario scenario = lectureScenario(ArchitectureKind::Pipeline, 4);
        for (const auto& [latency, label] : {std::pair{0.0, "bubble"}, {5e-3, "idle"}}) {
            scenario.cluster.bandwidthBitsPerS = 1e10;
            scenario.cluster.latencyS = latency;
            const RecordedStep step(scenario);
            const SceneContext context{
                .reason = makeAnswer(
                    simulatedFacts(ComparedSetup(ScenarioRequest::exactly(scenario), {}), false))
                    .mainReason()};
            const StageScene scene
                = sceneOf({step.input().scenario, step.slice, step.input().index, context},
                    {0, 0, 1400, 500}, 14);
            QCOMPARE(rowTexts(scene, 3, step.slice.round.begin).first(), label);
        }
    }

    void ageIsTheStalenessThatTheServerRecords() {
        Scenario scenario = lectureScenario(ArchitectureKind::PsAsync, 5, true);
        for (const std::optional<Step> bound : {std::optional<Step>(), {1}}) {
            scenario.architecture.stalenessBound = bound;
            const RecordedStep step(scenario);
            QVERIFY(!hasScene(scenario));
            const auto updates = step.run.annotator.updates().between(
                step.slice.round.begin, step.slice.round.end);
            QVERIFY(updates.size() >= 5);
            for (const UpdateEvent& update : updates) {
                const auto push = std::ranges::find_if(step.slice.messages, [&](const auto& sent) {
                    return sent.kind == MessageKind::Push && sent.from == update.worker
                        && sent.step == update.step;
                });
                QVERIFY(push != step.slice.messages.end());
                const StageFrame frame = step.frame(push->delivered - Time{1});
                const auto shown = std::ranges::find(frame.messages, push->from,
                    [](const MessageFrame& message) { return message.link.from; });
                QVERIFY(shown != frame.messages.end() && shown->number == update.age);
                const QString note = step.frame(push->queued - Time{1}).nodes[push->from].note;
                QVERIFY(push->queued <= step.slice.round.begin
                    || (note.startsWith("age ") && note.mid(4).toInt() <= update.age));
                QCOMPARE(frame.centre.first, bound ? "Staleness bound 1" : "Updates on arrival");
            }
        }
    }

    void anAllToAllExchangeFollowsOneWorker() {
        const Scenario scenario = lectureScenario(ArchitectureKind::P2p, 8);
        const RecordedStep step(scenario);
        const StageLayout layout = layoutStage(scenario, {0, 0, 700, 500});
        const StageFrame frame = step.frame(step.slice.messages.back().delivered - Time{1});
        int faded = 0;
        for (const PlacedMark& mark : placeMarks(frame, layout)) {
            QCOMPARE(mark.isFaded, mark.message->link.from != 0);
            faded += mark.isFaded;
        }
        QVERIFY(faded > 0);
    }

    void aLargerMessageNeverLooksSmaller() {
        using enum ArchitectureKind;
        for (const int workers : {2, 4, 8, 16}) {
            std::vector<Scenario> scenarios;
            for (const ArchitectureKind kind : {Ring, Ps, PsAsync, P2p, Gossip, LocalSgd})
                scenarios.push_back(lectureScenario(kind, workers));
            scenarios[2].architecture.quota = Quota::PerWorker; // its step then ends with weights
            scenarios.push_back(withSetting(scenarios.front(), "architecture.compression=top_k"));
            for (const QSizeF& size : {QSizeF(748, 315), QSizeF(670, 590)}) {
                std::map<double, std::pair<double, double>> lengths; // least and most, by bytes
                for (const Scenario& scenario : scenarios) {
                    const RecordedStep step(scenario);
                    const StageLayout layout = layoutStage(scenario, {QPointF(), size});
                    QCOMPARE(layout.cards[0].style == CardStyle::Round || workers > 8
                            || hasServers(scenario.architecture.kind),
                        true);
                    MessageEvent sent;
                    for (const MessageEvent& message : step.slice.messages)
                        sent = layout.fades({message.from, message.to}) ? sent : message;
                    const StageFrame frame = step.frame(sent.delivered - Time{1});
                    std::vector<PlacedMark> marks = placeMarks(frame, layout);
                    std::erase_if(marks, [](const PlacedMark& one) { return one.isFaded; });
                    const PlacedMark mark = marks.back();
                    const double length = 2 * (mark.radius + mark.reach);
                    auto& [least, most]
                        = lengths.try_emplace(std::round(100 * mark.message->share), length, length)
                              .first->second;
                    least = std::min(least, length);
                    most = std::max(most, length);
                }
                QVERIFY(lengths.size() >= 3);
                for (auto larger = std::next(lengths.begin()); larger != lengths.end(); ++larger)
                    QVERIFY2(larger->second.first >= std::prev(larger)->second.second,
                        qPrintable(QString("%1 workers at %2: %3 % is %4 long, a smaller one %5")
                                .arg(workers)
                                .arg(size.height())
                                .arg(larger->first)
                                .arg(larger->second.first)
                                .arg(std::prev(larger)->second.second)));
            }
        }
    }

    /// arXiv 1910.02054: 8.03 billion parameters of 18 bytes do not fit into 80 GiB.
    void aTransformerShowsItsMemoryWhereThatIsThePoint() {
        const Scenario sharded = scenarioFromJson(
            std::ranges::find(builtInScenarios(), "llama-3-8b", &BuiltInScenario::name)->text);
        const Scenario ring = adaptedTo(sharded, ArchitectureKind::Ring);
        const auto textsOf = [](const Scenario& scenario, const SceneContext& context) {
            QStringList texts;
            for (const SceneShape& shape :
                sceneAtRest(scenario, context, {0, 0, 700, 450}, 14).shapes)
                texts << shape.text;
            return texts;
        };
        const QStringList pair = textsOf(sharded, {.baseline = ring});
        for (const char* text : {"175 GiB: too much", "43.6 GiB", "80 GiB", "64 full copies"})
            QVERIFY2(pair.contains(text), text);
        QVERIFY(textsOf(sharded, {}).contains("43.6 GiB"));
        QVERIFY(!showsMemory(sharded, {.baseline = withSetting(sharded, "latency=1ms")}));
        QVERIFY(
            showsMemory(sharded, {.baseline = withSetting(sharded, "architecture.zero_stage=2")}));
        QVERIFY(textsOf(ring, {.hidesResults = true}).filter("GiB").isEmpty());

        const RecordedStep step(ring);
        const StageFrame frame = step.frame(step.slice.messages.back().delivered - Time{1});
        QVERIFY(frame.messages.empty());
        QCOMPARE(std::ranges::count(frame.nodes, Activity::Idle, &NodeFrame::activity), 64);
        for (const Scenario& scenario :
            {sharded, ring, adaptedTo(sharded, ArchitectureKind::Pipeline)})
            for (const auto& [size, pixels] : screens) {
                const StagePainter stage(scenario, Theme::light(), fontOf(pixels),
                    {QPointF(), size}, false, {.baseline = ring});
                QCOMPARE(faultsOf(stage, frame).join("; "), "");
            }
    }

    void tensorBlocksFollowThePairsOfLayers() {
        Scenario scenario = lectureScenario(ArchitectureKind::Tensor, 4, true);
        scenario.model.layers = {196, 64, 64, 64, 10};
        const RecordedStep step(scenario);
        QStringList blocks;
        for (const BlockSpan& span : blockSpans(step.input(), 0))
            blocks << QString("%1%2:%3")
                          .arg(span.isForward() ? "F" : "B")
                          .arg(span.layers.first + 1)
                          .arg(span.received.size());
        QCOMPARE(blocks.join(" "), "F1:6 F3:6 B3:6 B1:0"); // 2 (t - 1) chunks per allreduce
    }
};

QTEST_MAIN(ScenesTest)
#include "tst_scenes.moc"
