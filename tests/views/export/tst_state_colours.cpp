// SPDX-License-Identifier: GPL-3.0-or-later
// What the animation shows without its text: states as colours, waits in proportion, growing sums.
#include "engine/catalog/catalog.h"
#include "tests/support/adapted.h"
#include "tests/support/colour_vision.h"
#include "tests/views/session/recorded_run.h"
#include "views/export/stage_animation.h"
#include "views/portable/moment/cluster_damage.h"
#include "views/portable/moment/lens_clock.h"
#include "views/stage/stage_painter.h"

#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace ringside;

namespace {

/// The default cluster, in which the last worker computes twice as long as the others.
Scenario stragglerScenario(ArchitectureKind kind, int workers = 4) {
    Scenario scenario = smallScenario(ArchitectureKind::Ring, workers, false, 24);
    scenario.cluster.gradientBytes = 53032;
    scenario.cluster.bandwidthBitsPerS = 1e8;
    scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 0.02};
    scenario.training.batch = 10;
    scenario.cluster.stragglers = {{.worker = workers - 1, .factor = 2}};
    if (splitsModel(kind)) {
        scenario.cluster.gradientBytes.reset();
        scenario.model.layers = {196, 64, 64, 64, 10};
    }
    return adaptedTo(scenario, kind);
}

/// The frames of one step's video.
struct Replay {
    explicit Replay(const Scenario& simulated, int framesPerSecond)
        : scenario(simulated) {
        const QTemporaryDir folder;
        const QString file = folder.filePath("run.ringside");
        record(scenario, file);
        RunStore store;
        readInto(store, file);
        const StageAnimation video(scenario, {store.slice(3)}, readAnnotator(file.toStdString()),
            {.framesPerSecond = framesPerSecond});
        for (qsizetype i = 0; i < video.frames(); ++i)
            frames.push_back(video.content(i));
    }
    Scenario scenario;
    std::vector<StageFrame> frames;
};

/// As if seen from the back row.
QRgb meanColour(const QImage& image, const CardPlace& card, QRgb completeSum) {
    const QRect rect = card.rect.toRect();
    std::array<int, 3> sum{};
    int count = 0;
    for (int y = rect.top(); y <= rect.bottom(); ++y)
        for (int x = rect.left(); x <= rect.right(); ++x) {
            const double distance = QLineF(card.rect.center(), QPointF(x + 0.5, y + 0.5)).length();
            if (card.style == CardStyle::Disc && distance > card.rect.width() / 2 - 0.5)
                continue;
            if (card.style == CardStyle::Round && distance > 0.285 * rect.width())
                continue; // the sectors show sums
            const QRgb pixel = image.pixel(x, y);
            if (pixel == completeSum)
                continue;
            sum = {sum[0] + qRed(pixel), sum[1] + qGreen(pixel), sum[2] + qBlue(pixel)};
            ++count;
        }
    return qRgb(sum[0] / count, sum[1] / count, sum[2] / count);
}

Activity nearestState(QRgb colour, const Theme& theme, Vision vision) {
    const auto distance = [&](Activity activity) {
        const QRgb a = seenAs(colour, vision),
                   b = seenAs(colorOf(activityStyle(activity).fill, theme).rgb(), vision);
        // Text and diagrams change the brightness of a pale card, but not its tint.
        const int grey = qGray(a) - qGray(b);
        return std::hypot(
            qRed(a) - qRed(b) - grey, qGreen(a) - qGreen(b) - grey, qBlue(a) - qBlue(b) - grey);
    };
    return std::ranges::min(
        {Activity::Computing, Activity::Sending, Activity::Waiting}, {}, distance);
}

} // namespace

class StateColoursTest : public QObject {
    Q_OBJECT
private slots:
    void meanColourTellsTheState_data() {
        QTest::addColumn<Scenario>("scenario");
        for (const Architecture& row : catalog())
            QTest::newRow(std::string(row.id).c_str()) << stragglerScenario(row.kind);
        for (const int workers : {2, 8, 16, 64})
            QTest::addRow("ring of %d", workers)
                << stragglerScenario(ArchitectureKind::Ring, workers);
    }

    void meanColourTellsTheState() {
        QFETCH(Scenario, scenario);
        const Replay replay(scenario, scenario.cluster.workers > 16 ? 1 : 2);
        std::set<Activity> seen;
        for (const Theme& theme : {Theme::light(), Theme::darkTheme()}) {
            const StagePainter stage(scenario, theme, QFont(), QRectF(0, 0, 748, 350));
            for (const StageFrame& frame : replay.frames) {
                QImage image(748, 350, QImage::Format_RGB32);
                QPainter painter(&image);
                stage.paintGround(painter);
                stage.paintMoment(painter, frame, {});
                for (const NodeFrame& node : frame.nodes) {
                    const QRgb colour
                        = meanColour(image, stage.layout().cards[std::size_t(node.rank)],
                            colorOf(Ink::CompleteSum, theme).rgb());
                    seen.insert(node.activity());
                    const Activity coloured // a busy link has one colour and two icons
                        = node.activity() == Activity::Receiving ? Activity::Sending
                                                                 : node.activity();
                    for (const Vision vision : {Vision::Full, Vision::Deutan})
                        QVERIFY2(nearestState(colour, theme, vision) == coloured,
                            qPrintable(QString("%1: node %2 is %3 in %4")
                                    .arg(frame.headline)
                                    .arg(node.rank)
                                    .arg(QColor(colour).name(), theme.panel.name())));
                }
            }
        }
        QVERIFY(seen.size() >= 2);
    }

    void theWaitFillsItsShareOfTheFrames() {
        for (const int workers : {4, 8, 16}) {
            const Replay replay(stragglerScenario(ArchitectureKind::Ring, workers), 30);
            const QString cause = QString("for W%1").arg(workers - 1);
            const auto waiting = std::ranges::count_if(replay.frames, [&](const StageFrame& frame) {
                return frame.nodes[0].activity() == Activity::Waiting
                    && frame.nodes[0].shownNote() == cause && titleOf(frame).endsWith(cause);
            });
            const double share = double(waiting) / double(replay.frames.size());
            qInfo("%d workers: W0 waits for the straggler in %.1f %% of the frames", workers,
                100 * share);
            QVERIFY(share >= 0.30 && share <= 0.55);
        }
    }

    void aWaitNamesTheStragglerAndNotTheNeighbour() {
        const Replay replay(stragglerScenario(ArchitectureKind::Ring), 5);
        const auto frame = std::ranges::find(replay.frames, "Step 4: all others wait for W3",
            [](const StageFrame& each) { return titleOf(each); });
        QVERIFY(frame != replay.frames.end());
        for (const std::size_t worker : {0, 1, 2})
            QCOMPARE(frame->nodes[worker].shownNote(), "for W3");
    }

    void nobodyIsBlamedForBeingAhead() {
        for (const ArchitectureKind kind : {ArchitectureKind::Ring, ArchitectureKind::Ps})
            for (const StageFrame& frame : Replay(stragglerScenario(kind), 60).frames)
                QVERIFY2(!frame.waitingSince
                        || titleOf(frame).contains(QRegularExpression("for .*W3|for 3 workers")),
                    qPrintable(titleOf(frame)));
    }

    void stacksGrowUntilComplete_data() {
        using enum ArchitectureKind;
        QTest::addColumn<Scenario>("scenario");
        for (const ArchitectureKind kind :
            {Ring, P2p, P2pSharded, RecursiveDoubling, HalvingDoubling, Tree, Hierarchical})
            for (const int workers : {4, 6, 8})
                QTest::addRow("%s, %d", std::string(architecture(kind).id).c_str(), workers)
                    << stragglerScenario(kind, workers);
    }

    void stacksGrowUntilComplete() {
        QFETCH(Scenario, scenario);
        const Replay replay(scenario, 10);
        const int workers = scenario.cluster.workers;
        for (std::size_t i = 1; i < replay.frames.size(); ++i) {
            for (const NodeFrame& node : replay.frames[i].nodes)
                QVERIFY(
                    std::ranges::equal(replay.frames[i - 1].nodes[std::size_t(node.rank)].stacks,
                        node.stacks, std::less_equal()));
            for (const MessageFrame& message : replay.frames[i].messages)
                QVERIFY(!message.number || (message.number >= 1 && message.number <= workers));
        }
        for (const NodeFrame& node : replay.frames.back().nodes) {
            QVERIFY(!node.stacks.empty());
            QCOMPARE(node.stacks, std::vector(node.stacks.size(), workers));
        }
    }

    void gradientsQueueOnTheServersLink() {
        Scenario scenario = stragglerScenario(ArchitectureKind::Ps);
        scenario.cluster.stragglers.clear();
        scenario.cluster.segmentBytes = 4096;
        const StageLayout layout = layoutStage(scenario, QRectF(0, 0, 748, 350));
        std::size_t longest = 0;
        for (const StageFrame& frame : Replay(scenario, 10).frames) {
            std::set<int> places;
            for (const PlacedMark& mark : placeMarks(frame, layout))
                if (mark.message->link.to == 4 && mark.centre.x() >= layout.trunks[0].x1())
                    places.insert(int(mark.centre.x()));
            longest = std::max(longest, places.size());
        }
        QVERIFY(longest >= 3);
    }

    /// An epoch has five steps, so it ends within the second period of three.
    void localSgdsPeriodCrossesTheEndOfAnEpoch() {
        Scenario scenario = stragglerScenario(ArchitectureKind::LocalSgd);
        scenario.cluster.stragglers.clear();
        scenario.training.batch = 250;
        scenario.architecture.period = 3;
        const auto cells = [&] {
            return Replay(scenario, 10).frames[1].nodes[0].track.value_or(StepTrack()).cells;
        };
        QCOMPARE(cells(), 3);
    }

    void aBusyServerLinkIsNotBlamedOnTheStraggler() {
        for (const StageFrame& frame :
            Replay(stragglerScenario(ArchitectureKind::Ps, 8), 10).frames)
            QVERIFY(frame.nodes[8].queue.empty() || !frame.waitingSince);
    }

    void withOverlapStacksShowOneBucket() {
        Scenario scenario = stragglerScenario(ArchitectureKind::Ring);
        scenario.cluster.gradientBytes.reset();
        scenario.architecture.overlap = Overlap::WithinStep;
        const Replay replay(scenario, 20);
        const auto last = std::ranges::find_if(replay.frames.rbegin(), replay.frames.rend(),
            [](const StageFrame& frame) { return frame.waitingSince.has_value(); });
        QVERIFY(last != replay.frames.rend());
        QCOMPARE(last->nodes[0].stacks, std::vector(4, 1)); // W3 has not sent its last bucket
    }

    void aFrozenWorkerBlocksTheOthers() {
        StageFrame frame = Replay(stragglerScenario(ArchitectureKind::Ring), 1).frames[1];
        showDamage(frame, {.frozen = {1}});
        showBlocked(frame, 4);
        QVERIFY(frame.nodes[1].activity() == Activity::Frozen);
        QVERIFY(frame.nodes[3].activity() == Activity::Waiting);
        QCOMPARE(titleOf(frame), "Step 4: all others wait for W1");
    }

    void theKeyListsWhatIsDrawn() {
        const auto texts = [](ArchitectureKind kind) {
            QStringList list;
            for (const KeyEntry& entry : stageKey(stragglerScenario(kind), CardStyle::Full))
                list << entry.text;
            list = list.mid(0, 5); // further states appear only where there is space
            return list.mid(list.indexOf("waiting") + 1).join(", ");
        };
        QCOMPARE(texts(ArchitectureKind::Ring), "one gradient, complete sum");
        QCOMPARE(
            texts(ArchitectureKind::EagerSolo), "fresh gradient, 1 round stale, skipped, trigger");
        QCOMPARE(texts(ArchitectureKind::Gossip), "weights, one step");
        StageFrame frame;
        frame.nodes.resize(2);
        QVERIFY(transientKey(frame).empty());
        frame.nodes[1].frozen = true;
        QCOMPARE(transientKey(frame).at(0).text, "frozen");
    }
};

QTEST_MAIN(StateColoursTest)
#include "tst_state_colours.moc"
