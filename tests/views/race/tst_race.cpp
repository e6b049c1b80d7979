// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/settings.h"
#include "tests/support/adapted.h"
#include "tests/support/paths.h"
#include "tests/views/session/recorded_run.h"
#include "views/figure/figure.h"
#include "views/race/race_clock.h"
#include "views/race/race_details.h"
#include "views/race/race_results.h"
#include "views/race/race_window.h"
#include "views/session/measurements.h"
#include "views/stage/stage_view.h"

#include <QComboBox>
#include <QDir>
#include <QLabel>
#include <QSignalSpy>
#include <QTableWidget>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

using namespace ringside;

namespace {

const QString coordinator = buildPath("bin/ringside-cli");

Scenario raceScenario() {
    Scenario scenario;
    scenario.cluster.workers = 4;
    scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 0.03};
    scenario.cluster.stragglers = {{.kind = StragglerKind::VideoLike}};
    scenario.model.layers = {196, 16, 10};
    scenario.data.source = DataSource::FashionMini;
    scenario.training.batch = 25;
    scenario.training.epochs = 4;
    scenario.training.learningRate = 0.1;
    return scenario;
}

Racer racerWith(std::vector<std::pair<double, double>> accuracies) {
    Racer racer;
    racer.state = RacerState::Done;
    Epoch epoch = 0;
    for (const auto& [at, accuracy] : accuracies) {
        racer.epochs.push_back({epoch, racer.epochs.empty() ? Time{} : racer.epochs.back().end,
            Time::fromSeconds(at), 1});
        racer.evaluations.push_back(
            {.epoch = ++epoch, .at = Time::fromSeconds(at), .testAccuracy = accuracy});
        racer.seconds = at;
    }
    return racer;
}

} // namespace

class RaceTest : public QObject {
    Q_OBJECT
private slots:
    void learningRatesDifferOnlyWithAnAsynchronousServer() {
        const auto racer = [](ArchitectureKind kind) {
            return Racer{.scenario = adaptedTo(raceScenario(), kind)};
        };
        QVERIFY(!ratesDiffer({racer(ArchitectureKind::Ring), racer(ArchitectureKind::EagerSolo)}));
        QVERIFY(ratesDiffer({racer(ArchitectureKind::Ring), racer(ArchitectureKind::PsAsync)}));
    }

    void finishLinesAreReadFromEvaluations() {
        const Racer slow = racerWith({{10, 0.5}, {20, 0.7}, {30, 0.82}});
        const Racer fast = racerWith({{4, 0.4}, {8, 0.6}, {12, 0.74}});
        QCOMPARE(secondsToTarget(slow, 0.8, false), std::optional(30.0));
        QCOMPARE(secondsToTarget(fast, 0.8, false), std::optional<double>());
        QCOMPARE(secondsPerEpoch(fast), std::optional(4.0));
        QCOMPARE(qualityAt(slow, 19, FinishLine::TimeToTarget, false), std::optional(0.5));
        QCOMPARE(qualityAt(slow, 2, FinishLine::QualityPerEpoch, false), std::optional(0.7));
        QCOMPARE(qualityAt(slow, 9, FinishLine::TimeToTarget, false), std::optional<double>());
        QCOMPARE(suggestedTarget({slow, fast}, false), 0.8); // 0.82 - 0.016, whole percents
        const QString toTarget = raceSummary({slow, fast}, FinishLine::TimeToTarget, 0.8);
        QVERIFY2(toTarget.contains("80.0 % accuracy in 30"), qPrintable(toTarget));
        QVERIFY(toTarget.contains("missed the target; ended at 74.0"));
        QVERIFY(raceSummary({slow, fast}, FinishLine::TimePerEpoch, 0.8).contains("speedup 2.50"));
        QCOMPARE(raceQualityFigure({slow}, FinishLine::QualityPerEpoch, 0.8).series[0].points[1],
            QPointF(2, 70));
        const Racer close = racerWith({{4, 0.4}, {8, 0.6}, {12, 0.798}});
        QCOMPARE(suggestedTarget({slow, close}, false), 0.79); // both get there
    }

    void targetIsSetAtTheEndAndTimesShareAUnit() {
        const std::vector racers{racerWith({{87, 0.8}}), racerWith({{32.3, 0.8}})};
        RaceDetails details;
        for (const bool running : {true, false}) {
            details.setRacers(racers, running);
            QCOMPARE(details.target(), running ? 0 : 0.8);
        }
        QVERIFY(raceSummary(racers, FinishLine::TimePerEpoch, 0).contains("87.00 s"));
    }

    void followsTheScenarioArchitecture() {
        using enum ArchitectureKind;
        const Measurements none;
        RaceWindow window(none, coordinator, {});
        window.show();
        for (const ArchitectureKind kind : {Ring, EagerSolo, Ps, Ring}) {
            window.setScenario(adaptedTo(raceScenario(), kind));
            QCOMPARE(window.chosen(), (std::vector{kind == Ps ? Ps : Ring, EagerSolo}));
        }
    }

    void measuredRunsTakeTurns() {
        Scenario scenario = raceScenario();
        QVERIFY(canRunConcurrently(scenario, 4));
        scenario.cluster.emulate = false;
        QVERIFY(!canRunConcurrently(scenario, 2));
        scenario.cluster.emulate = true;
        scenario.cluster.compute.kind = ComputeKind::Measured;
        QVERIFY(!canRunConcurrently(scenario, 2));
    }

    void ringWaitsWhileEagerComputes() {
        const Measurements none;
        const QTemporaryDir folder;
        RaceWindow window(none, coordinator, folder.path());
        Scenario scenario = raceScenario();
        scenario.cluster.stragglers.clear();
        scenario.training.epochs = 1;
        window.setScenario(scenario);
        window.show();
        window.start();
        QTRY_VERIFY_WITH_TIMEOUT(!window.runner().running(), 60000);
        const std::vector<Racer>& racers = window.runner().racers();
        QCOMPARE(QDir(folder.path()).entryList({"*.ringside"}).size(), 2);
        QCOMPARE(raceWarning(racers), QString());
        // In each of 50 steps, the straggler computes for 120 ms and the others for 30 ms.
        const Figure waits = raceWaitFigure(racers);
        QCOMPARE(waits.series.size(), std::size_t(2));
        QVERIFY(waits.columns);
        QCOMPARE(waits.x.names, (QStringList{"W0", "W1", "W2", "W3"}));
        const QList<QPointF>& ring = waits.series[0].points;
        QVERIFY(qAbs(ring[0].y() - ring[3].y() - 50 * 0.09) < 0.05);
        QVERIFY(waits.series[1].points[0].y() < ring[0].y() / 10);

        auto* clock = window.findChild<RaceClock*>();
        QTRY_VERIFY(clock->endSeconds() >= racers[0].seconds);
        QVERIFY(clock->isPlaying());
        QTest::keyClick(&window, Qt::Key_Space);
        QVERIFY(!clock->isPlaying());
        clock->seek(0.08);
        const auto animations = window.findChildren<StageView*>();
        QTRY_COMPARE(animations[0]->frame().nodes[0].state, NodeState::Wait);
        QTRY_COMPARE(animations[1]->frame().nodes[0].state, NodeState::Compute);

        scenario.cluster.workers = 8;
        window.setScenario(scenario);
        QCOMPARE(animations[0]->workers(), 4);
        QVERIFY(std::ranges::any_of(window.findChildren<QLabel*>(), [](const QLabel* label) {
            return label->text().contains("speedup") && label->text().contains("have changed");
        }));
    }

    void threeArchitecturesAreSimulated() {
        const Measurements none;
        const QTemporaryDir folder;
        RaceWindow window(none, coordinator, folder.path());
        window.setScenario(raceScenario());
        window.setChosen(
            {ArchitectureKind::Ring, ArchitectureKind::EagerSolo, ArchitectureKind::EagerMajority});
        window.setMode(RaceMode::Simulated);
        window.show();
        window.start();
        QTRY_VERIFY_WITH_TIMEOUT(!window.runner().running(), 60000);
        const std::vector<Racer>& racers = window.runner().racers();
        for (const Racer& racer : racers) {
            QVERIFY2(racer.state == RacerState::Done, qPrintable(racer.reason));
            QVERIFY(racer.scenario.cluster.stragglers == raceScenario().cluster.stragglers);
            QCOMPARE(racer.evaluations.size(), std::size_t(4));
            QVERIFY(racer.evaluations.back().testAccuracy > 0.3);
            QVERIFY(racer.samples > 0 && racer.samples >= racers[0].samples);
        }
        QVERIFY(racers[2].seconds < racers[0].seconds);
        QVERIFY(racers[1].seconds < racers[2].seconds);
        QVERIFY(QDir(folder.path()).isEmpty());
        const auto* table = window.findChild<QTableWidget*>();
        QCOMPARE(table->rowCount(), 3);
        QCOMPARE(table->item(0, 5)->text(), QStringLiteral("–")); // the ring has no quorum
        QTRY_VERIFY(window.findChild<RaceClock*>()->endSeconds() >= racers[0].seconds);
    }

    void aMissingProgramIsTold() {
        const Measurements none;
        const QTemporaryDir folder;
        RaceWindow window(none, "/no/such/program", folder.path());
        window.setScenario(raceScenario());
        window.setChosen({ArchitectureKind::Ring, ArchitectureKind::Ps});
        window.setMode(RaceMode::Processes);
        QSignalSpy finished(&window.runner(), &RaceRunner::finished);
        window.start();
        if (finished.isEmpty())
            QVERIFY(finished.wait(10000));
        for (const Racer& racer : window.runner().racers()) {
            QCOMPARE(racer.state, RacerState::Failed);
            QVERIFY(racer.reason.contains("/no/such/program"));
        }
    }

    void aRaceCanBeStopped() {
        const Measurements none;
        const QTemporaryDir folder;
        RaceWindow window(none, coordinator, folder.path());
        Scenario longer = raceScenario();
        longer.training.epochs = 500;
        window.setScenario(longer);
        window.setChosen({ArchitectureKind::Ring, ArchitectureKind::Ps});
        window.start();
        QTest::qWait(50);
        const_cast<RaceRunner&>(window.runner()).stop();
        QVERIFY(!window.runner().running());
        QCOMPARE(window.runner().racers().back().state, RacerState::Failed);
    }
};

QTEST_MAIN(RaceTest)
#include "tst_race.moc"
