// SPDX-License-Identifier: GPL-3.0-or-later
// The animation, the timeline and the contribution matrix show the same step, at any size.
#include "tests/support/open_file.h"
#include "tests/support/word_meter.h"
#include "tests/views/session/recorded_run.h"
#include "views/contributions/contribution_view.h"
#include "views/stage/stage_view.h"
#include "views/timeline/timeline_view.h"

#include <QTemporaryDir>
#include <QTest>

using namespace ringside;

namespace {

constexpr QSize smallPanel(355, 195);

/// The three panels on a simulated run of 60 steps with 8 workers.
struct Panels {
    explicit Panels(ArchitectureKind kind, QSize size = smallPanel) {
        animation.follow(&navigator);
        navigator.follow(session);
        player.setShown(false); // only the test moves the animation
        for (QWidget* view : std::initializer_list<QWidget*>{&timeline, &matrix}) {
            view->resize(size);
            view->show();
        }
        record(smallScenario(kind, 8, true, 60), folder.filePath("run.ringside"));
        openAndWait(session, folder.filePath("run.ringside"));
        QTRY_VERIFY(timeline.axis().rounds() == 60 && player.hasSlice());
        navigator.followLatest();
    }

    void verifyStep(Step step) const {
        QTRY_COMPARE(player.slice().round.step, step);
        QVERIFY2(animation.frame().headline.contains(QStringLiteral("step %1").arg(step + 1)),
            qPrintable(animation.frame().headline));
        QVERIFY(timeline.currentRound() == std::size_t(step));
        const QRectF plot = timeline.layoutOfLanes().plot;
        const double cursor = timeline.xOf(player.moment());
        QVERIFY(cursor >= plot.left() - 1 && cursor <= plot.right() + 1);
        if (!isEager(session.scenario().architecture.kind))
            return;
        QVERIFY(matrix.lensRound() == step);
        QVERIFY(matrix.layoutOfCells().plot.contains(matrix.pointOf({0, step})));
    }

    QTemporaryDir folder;
    Session session{SessionPaths{"no-such-program", folder.path()}};
    LensPlayer player;
    RunNavigator navigator{session.store(), &player};
    StageView animation;
    TimelineView timeline{&navigator};
    ContributionView matrix{&navigator};
};

template <typename View>
void verifyLegible(const View& view, QStringList expected) {
    WordMeter meter(smallPanel);
    QPainter painter(&meter);
    view.paint(painter, view.rect());
    painter.end();
    for (int worker = 0; worker < 8; ++worker)
        expected << QStringLiteral("W%1").arg(worker);
    for (const MeasuredWords& text : meter.words()) {
        QVERIFY2(QRectF(view.rect()).contains(text.box), qPrintable(text.text));
        if (text.body >= 5.5)
            expected.removeAll(text.text);
    }
    QCOMPARE(expected.join(", "), QString());
}

} // namespace

class CurrentStepTest : public QObject {
    Q_OBJECT
private slots:
    void panelsAgree_data() {
        QTest::addColumn<int>("kind");
        QTest::newRow("solo") << int(ArchitectureKind::EagerSolo);
        QTest::newRow("majority") << int(ArchitectureKind::EagerMajority);
        QTest::newRow("ring") << int(ArchitectureKind::Ring);
        QTest::newRow("parameter server") << int(ArchitectureKind::Ps);
    }

    void panelsAgree() {
        QFETCH(int, kind);
        Panels run{ArchitectureKind(kind)};
        const Step latest = run.session.store().newestRound().value_or(-1);
        run.verifyStep(latest);
        for (Step step = 0; step < 60; ++step) {
            run.navigator.goToPosition(double(step) + 0.99);
            run.verifyStep(step);
        }
        run.timeline.zoom(5, 100);
        run.matrix.zoom(1.5, 100);
        const double span = run.timeline.range().span();
        for (const double position : {30.2, 30.7}) { // to another step, then within it
            run.timeline.pan(-1e9);
            run.matrix.pan(-1e9);
            run.navigator.goToPosition(position);
            run.verifyStep(30);
            QCOMPARE(run.timeline.range().span(), span);
        }
        for (int press = 0; press < 2; ++press) { // Live while paused, then while live
            run.timeline.pan(-1e9);
            run.matrix.pan(-1e9);
            run.navigator.followLatest();
            run.verifyStep(latest);
        }
    }

    void smallPanelsKeepTitlesKeysAndLabels() {
        Panels run(ArchitectureKind::EagerSolo);
        run.navigator.goToPosition(41.5);
        verifyLegible(run.timeline, {"Timeline", "step 42", "waiting"});
        verifyLegible(run.matrix, {"Contributions", "42", "fresh", "skipped"});
    }

    void draggingScrubsWithinAStep() {
        for (const QSize size : {smallPanel, QSize(1200, 560)}) {
            Panels run(ArchitectureKind::Ring, size);
            run.navigator.goToPosition(20.1);
            const TimelineLayout& layout = run.timeline.layoutOfLanes();
            const double scale = size.width() / layout.area.width();
            QCOMPARE(scale > 1, size != smallPanel);
            const auto cursor = [&] {
                return (scale
                    * QPointF(run.timeline.xOf(run.player.moment()), layout.plot.center().y()))
                    .toPoint();
            };
            const QPoint target = cursor() + QPoint(40, 0);
            QTest::mousePress(&run.timeline, Qt::LeftButton, {}, cursor());
            QTest::mouseMove(&run.timeline, target);
            QTest::mouseRelease(&run.timeline, Qt::LeftButton, {}, target);
            QCOMPARE(cursor(), target);
            run.verifyStep(20);
        }
    }
};

QTEST_MAIN(CurrentStepTest)
#include "tst_current_step.moc"
