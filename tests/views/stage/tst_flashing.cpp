// SPDX-License-Identifier: GPL-3.0-or-later
// WCAG 2.3.1 for the cards of the animation, and the size of its key.
#include "engine/catalog/catalog.h"
#include "engine/scenario/adaptation/scenario_request.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/simulated/simulate.h"
#include "views/portable/moment/lens_clock.h"
#include "views/portable/moment/stage_frame.h"
#include "views/portable/stage/stage_key.h"

#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <cmath>

using namespace ringside;

namespace {

constexpr int framesPerSecond = 60;

Scenario listedScenario(ArchitectureKind kind, int workers) {
    const ScenarioRequest first(scenarioFromJson(builtInScenarios().front().text));
    Scenario scenario = first.withWorkers(workers).withArchitecture(kind).adapted().scenario;
    scenario.training.steps = 6;
    return scenario;
}

/// The activity of each node in each frame of two loops of the fourth step, at the default speed.
std::vector<std::vector<Activity>> playedActivities(const Scenario& scenario) {
    const QTemporaryDir folder;
    const std::string path = folder.filePath("run.ringside").toStdString();
    simulate(scenario, {.recordPath = path});
    RoundReader reader(path, scenario);
    const RoundSlice slice = roundFromFile(reader, scenario, 3);
    const SliceIndex index(slice, scenario);
    const LensClock clock(slice);
    std::vector<std::vector<Activity>> nodes(std::size_t(index.nodes()));
    for (int frame = 0; frame < clock.duration() * framesPerSecond; ++frame)
        for (Rank rank = 0; rank < index.nodes(); ++rank)
            nodes[std::size_t(rank)].push_back(
                activityAt(rank, slice, index, clock.at(double(frame) / framesPerSecond)));
    for (std::vector<Activity>& frames : nodes) {
        const std::vector<Activity> loop = frames;
        frames.insert(frames.end(), loop.begin(), loop.end());
    }
    return nodes;
}

/// A flash is a pair of changes in relative luminance of a tenth. Any change to or from yellow
/// counts too.
bool isConspicuous(Activity before, Activity after) {
    const auto differ = [&](const Theme& theme) {
        const auto luminance = [&](Activity activity) {
            return 0.05 * contrast(colorOf(activityStyle(activity).fill, theme), QColor(0, 0, 0));
        };
        return std::abs(luminance(before) - luminance(after)) >= 0.1;
    };
    return (before == Activity::Waiting) != (after == Activity::Waiting) || differ(Theme::light())
        || differ(Theme::darkTheme());
}

double mostFlashesPerSecond(const std::vector<Activity>& frames) {
    std::vector<std::ptrdiff_t> changes;
    std::ptrdiff_t most = 0;
    for (std::size_t frame = 1; frame < frames.size(); ++frame)
        if (frames[frame - 1] != frames[frame] && isConspicuous(frames[frame - 1], frames[frame])) {
            changes.push_back(std::ptrdiff_t(frame));
            most = std::max(most,
                changes.end()
                    - std::ranges::upper_bound(changes, changes.back() - framesPerSecond));
        }
    return double(most) / 2;
}

} // namespace

class FlashingTest : public QObject {
    Q_OBJECT

private slots:
    void theMeasureFindsAFlicker() {
        std::vector<Activity> frames(120, Activity::Sending);
        for (std::size_t frame = 6; frame < frames.size(); frame += 12)
            frames[frame] = Activity::Waiting;
        QCOMPARE(mostFlashesPerSecond(frames), 5.0);
    }

    void noCardFlashesMoreThanThreeTimesASecond() {
        QStringList flashing;
        double worst = 0;
        for (const Architecture& row : catalog())
            for (const int workers : {4, 8})
                for (const auto& frames : playedActivities(listedScenario(row.kind, workers))) {
                    QVERIFY(frames.size() > framesPerSecond);
                    const double flashes = mostFlashesPerSecond(frames);
                    worst = std::max(worst, flashes);
                    if (flashes > (row.kind == ArchitectureKind::Ring ? 0 : 3))
                        flashing << QString("%1, %2: %3")
                                        .arg(QString::fromUtf8(row.id))
                                        .arg(workers)
                                        .arg(flashes);
                }
        qInfo("at most %g flashes in a second", worst);
        QCOMPARE(flashing.join(u'\n'), "");
    }

    /// The bars are amber for most of such a step.
    void waitingForLatencyIsAmberWithoutFlashing() {
        using enum ArchitectureKind;
        for (const ArchitectureKind kind : {Ring, RecursiveDoubling, HalvingDoubling, Tree, Gossip})
            for (const int workers : {8, 16})
                for (const auto& frames :
                    playedActivities(withSetting(listedScenario(kind, workers), "latency=5ms"))) {
                    QVERIFY(
                        std::ranges::count(frames, Activity::Waiting) > std::ssize(frames) / 10);
                    QVERIFY2(mostFlashesPerSecond(frames) <= 3, architecture(kind).id.data());
                }
    }

    void aStragglerTurnsAllOthersYellow() {
        const auto nodes = playedActivities(withSetting(listedScenario(ArchitectureKind::Ring, 8),
            R"(cluster.stragglers=[{"kind":"fixed","worker":3,"factor":4}])"));
        for (std::size_t rank = 0; rank < nodes.size(); ++rank) {
            const auto yellow = std::ranges::count(nodes[rank], Activity::Waiting);
            QVERIFY(rank == 3 ? yellow == 0 : 2 * yellow > std::ssize(nodes[rank]));
        }
    }

    void theQueueAtAServerIsYellow() {
        const auto nodes = playedActivities(listedScenario(ArchitectureKind::Ps, 8));
        QVERIFY(2 * std::ranges::count(nodes[0], Activity::Waiting) > std::ssize(nodes[0]));
    }

    void aKeyHasAtMostFiveEntries() {
        for (const Architecture& row : catalog()) {
            const Scenario scenario = listedScenario(row.kind, 8);
            QVERIFY(stageKey(scenario, layoutStage(scenario, {0, 0, 790, 470})).size() <= 7);
        }
    }

    void aRingIsACircleWithSpaceForMessages() {
        for (const int workers : {3, 4, 8, 16}) {
            const StageLayout layout = layoutStage(
                listedScenario(ArchitectureKind::EagerSolo, workers), {0, 0, 700, 530});
            const auto radius = [&](const CardPlace& card) {
                return QLineF(card.rect.center(), layout.body.center()).length();
            };
            for (const CardPlace& card : layout.cards) {
                QVERIFY(card.style == CardStyle::Round);
                // Four workers form a diamond, which is wider than high for the text inside.
                const bool isSide = layout.workers == 4 && (&card - layout.cards.data()) % 2 == 1;
                QVERIFY(std::abs(radius(card) - radius(layout.cards[isSide ? 1 : 0])) < 0.5);
                QVERIFY(layout.body.contains(layout.contributionRect(card)));
            }
            QVERIFY(layout.path({0, 1}).length() > layout.cards[0].rect.width() / 2);
        }
    }

    /// The inner messages of four gossip workers would cover it.
    void sixTechniquesHaveSpaceForTheirRule() {
        using enum ArchitectureKind;
        for (const ArchitectureKind kind :
            {Ring, EagerSolo, EagerMajority, EagerQuorum, LocalSgd, Gossip})
            for (const int workers : {4, 8})
                for (const QRectF area : {QRectF(0, 0, 790, 470), QRectF(0, 0, 730, 300)})
                    QVERIFY(layoutStage(listedScenario(kind, workers), area).traffic
                        == (kind == Gossip && workers == 4 ? TrafficPlace::LegendRow
                                                           : TrafficPlace::Middle));
    }
};

QTEST_GUILESS_MAIN(FlashingTest)
#include "tst_flashing.moc"
