// SPDX-License-Identifier: GPL-3.0-or-later
// The animation, the timeline, the matrix, videos and web pages describe a run alike.
#include "engine/answer/run_answer.h"
#include "engine/catalog/catalog.h"
#include "engine/compare/compared_run.h"
#include "engine/prediction/variant_estimates.h"
#include "engine/results/result.h"
#include "engine/scenario/schema/settings.h"
#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"
#include "engine/words/verdict_words.h"
#include "tests/support/adapted.h"
#include "tests/views/session/recorded_run.h"
#include "views/charts/panel_figures.h"
#include "views/charts/run_figures.h"
#include "views/contributions/contribution_view.h"
#include "views/export/animated_runs.h"
#include "views/export/stage_animation.h"
#include "views/export/video_export_form.h"
#include "views/figure/figure_caption.h"
#include "views/page/page_facts.h"
#include "views/portable/moment/epoch_starts.h"
#include "views/portable/page/page_rounds.h"
#include "views/session/measurements.h"
#include "views/setup/setup_panel.h"
#include "views/stage/stage_view.h"
#include "views/timeline/timeline_view.h"
#include "views/timeline/timeline_words.h"

#include <nlohmann/json.hpp>

#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QTemporaryDir>
#include <QTest>

using namespace ringside;

namespace {

/// Four workers with 20 ms per gradient and 100 µs of latency. Worker 3 takes `factor` times as
/// long.
Scenario cluster(ArchitectureKind kind, double factor = 2) {
    Scenario scenario = smallScenario(ArchitectureKind::Ring, 4, false, 60);
    scenario.cluster.gradientBytes = 53032;
    scenario.cluster.bandwidthBitsPerS = 1e8;
    scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 0.02};
    if (factor != 1)
        scenario.cluster.stragglers = {{.worker = 3, .factor = factor}};
    if (splitsModel(kind)) {
        scenario.cluster.gradientBytes.reset();
        scenario.model.layers = {196, 64, 64, 64, 10};
    }
    return adaptedTo(scenario, kind);
}

/// A simulated run, shown in the GUI's views.
struct ShownRun {
    explicit ShownRun(const Scenario& scenario) {
        record(scenario, file);
        readInto(store, file);
        player.setShown(false);
        player.setScenario(scenario);
        stage.follow(&navigator);
        matrix.resize(586, 122); // its size in a window of 1280 x 720
        emit navigator.begun();
        emit navigator.replaced(scenario);
        RunReader reader(file.toStdString());
        readBatches(reader, [this](const RunBatch& batch) { emit navigator.rowsArrived(batch); });
        player.setNewest(store.slice(30));
    }
    PageRun page() const {
        return readPageRun(file.toStdString(), [] { return true; });
    }

    QTemporaryDir folder;
    QString file = folder.filePath("run.ringside");
    RunStore store;
    LensPlayer player;
    RunNavigator navigator{store, &player};
    StageView stage;
    TimelineView timeline{&navigator};
    ContributionView matrix{&navigator};
};

QStringList labelsOf(const StageFrame& frame) {
    QStringList labels;
    for (const NodeFrame& node : frame.nodes)
        labels << node.action << node.tag << node.role << node.buffer << node.damage;
    return labels;
}

template <typename Widget>
Widget* named(const QWidget& parent, const QString& name) {
    for (Widget* child : parent.findChildren<Widget*>())
        if (child->accessibleName() == name)
            return child;
    return nullptr;
}

} // namespace

class SharedLabelsTest : public QObject {
    Q_OBJECT
private slots:
    void aRunBesideFollowsTheClockOfTheFirst() {
        const ShownRun ring(cluster(ArchitectureKind::Ring)),
            fast(cluster(ArchitectureKind::Ring, 1));
        const auto animate = [](const ShownRun& run, std::vector<RoundSlice> rounds, int width) {
            return StageAnimation(run.store.scenario(), std::move(rounds),
                readAnnotator(run.file.toStdString()), {.pixels = {width, 360}});
        };
        const StageAnimation alone = animate(ring, {ring.store.slice(10)}, 600);
        const auto beside = [&](const ShownRun& run, Step first, Step last) {
            std::vector<RoundSlice> rounds;
            for (Step step = first; step <= last; ++step)
                rounds.push_back(run.store.slice(step));
            StageAnimation both = animate(ring, {ring.store.slice(10)}, 1200);
            both.addBeside(run.store.scenario(), rounds, readAnnotator(run.file.toStdString()));
            return both;
        };
        const StageAnimation wide = beside(fast, 5, 30), exact = beside(fast, 16, 20),
                             early = beside(fast, 5, 6);
        QCOMPARE(wide.frames(), alone.frames());
        const qsizetype middle = alone.frames() / 2;
        QCOMPARE(wide.frame(middle).copy(0, 0, 600, 360), alone.frame(middle));
        QCOMPARE(wide.frame(middle), exact.frame(middle));
        QVERIFY(wide.frame(middle) != early.frame(middle));
        // A run that has ended stays at its last moment.
        QCOMPARE(early.frame(0).copy(600, 0, 600, 360), early.frame(middle).copy(600, 0, 600, 360));
    }

    void slidesNameTheirHop() {
        for (const ArchitectureKind kind :
            {ArchitectureKind::Ring, ArchitectureKind::EagerSolo, ArchitectureKind::Ps}) {
            const ShownRun run(cluster(kind));
            std::vector<AnimatedRun> runs{{.file = run.file.toStdString()}};
            readAnimatedSteps(runs, 10, 10);
            const StageAnimation slides = animationOf(runs, {.stopsOnly = true});
            QSet<QString> hops;
            for (qsizetype slide = 0; slide < slides.frames(); ++slide)
                if (const QString title = titleOf(slides.content(slide)); title.contains("hop "))
                    hops << title.section(u',', 0, 0);
            QVERIFY(hops.size() >= (kind == ArchitectureKind::Ps
                            ? 2
                            : 2 * (run.store.scenario().cluster.workers - 1)));
        }
    }

    void captionsNameTheValuesInEffect() {
        Scenario scenario = cluster(ArchitectureKind::Ring, 1);
        scenario.cluster.bandwidthBitsPerS = 1e8;
        scenario.changes = {{0.1, "cluster.bandwidth_bits_per_s", "1e9"}};
        const ShownRun run(scenario);
        const Step last = run.store.rounds().back().step;
        std::vector<AnimatedRun> runs{{.file = run.file.toStdString()}};
        const Measurements none;
        for (const Step step : {Step{0}, last}) {
            readAnimatedSteps(runs, step, step);
            PageRequest request{.runs = {runs[0].file}, .rounds = std::pair(step, step)};
            for (const QString& caption : {animationOf(runs, {}).title(),
                     pageSetup(readPageRun(runs[0].file, [] { return true; }), request),
                     figureCaption(timelineFigure({scenario, run.store, none}, {step, step}))}) {
                QVERIFY2(caption.contains("100 Mbit/s") == (step == 0), qPrintable(caption));
                QVERIFY2(caption.contains("1 Gbit/s") == (step == last), qPrintable(caption));
            }
        }
    }

    void outputsAgreeAndMarkTheStraggler_data() {
        QTest::addColumn<int>("kind");
        for (const Architecture& row : catalog())
            QTest::newRow(std::string(row.id).c_str()) << int(row.kind);
    }

    void outputsAgreeAndMarkTheStraggler() {
        QFETCH(int, kind);
        ShownRun run(cluster(ArchitectureKind(kind)));
        const StageAnimation video(run.store.scenario(), {run.store.slice(10)},
            readAnnotator(run.file.toStdString()), {.framesPerSecond = 5});
        QVERIFY(video.title().startsWith(architectureName(ArchitectureKind(kind))));
        const PageRun page = run.page();
        PageScenes scenes;
        PageRounds rounds(page, scenes, {});
        QCOMPARE(nlohmann::json::parse(rounds.encode(10))[4].dump(), "[3]"); // the stragglers
        const std::string onPage = scenes.json();
        run.stage.setSlice(run.store.slice(10));
        QVERIFY(video.frames() > 0);
        for (qsizetype i = 0; i < video.frames(); ++i) {
            const StageFrame frame = video.content(i);
            run.stage.setMoment(video.moment(i), {});
            QCOMPARE(frame.headline, run.stage.frame().headline);
            QCOMPARE(labelsOf(frame), labelsOf(run.stage.frame()));
            for (const QString& label : labelsOf(frame))
                QVERIFY2(onPage.contains(label.toStdString()), qPrintable(label));
            QCOMPARE(frame.nodes[3].tag, QString("2× slower"));
            for (const NodeFrame& node : frame.nodes)
                QCOMPARE(node.culprit, node.rank == 3);
        }
        const auto slow = run.timeline.lanes().computes().stragglers({}, run.store.now());
        QCOMPARE(slow.size(), std::size_t{1});
        QCOMPARE(slow[0].worker, 3);
    }

    /// Without an activation window, worker 1 joins each allreduce one latency after its initiator.
    void healthyLateWorkerGetsItsReason() {
        Scenario scenario = cluster(ArchitectureKind::EagerSolo);
        scenario.architecture.activationWindow = false;
        ShownRun run(scenario);
        run.stage.setMoment(run.store.rounds()[30].lastArrival + Time::fromSeconds(0.001), {});
        QCOMPARE(
            run.stage.frame().nodes[1].role, QString("started %1 later").arg(durationText(1e-4)));
    }

    void soloCallsItsFirstWorkerTheInitiator() {
        ShownRun run(cluster(ArchitectureKind::EagerSolo));
        const RoundRow round = run.store.rounds()[30];
        run.stage.setMoment(round.lastArrival + Time::fromSeconds(0.001), {});
        QCOMPARE(run.stage.frame().nodes[std::size_t(round.lastWorker)].role, "initiator");
    }

    void videoShowsEagerLabels() {
        const ShownRun run(cluster(ArchitectureKind::EagerMajority));
        const StageAnimation video(
            run.store.scenario(), {run.store.slice(0)}, readAnnotator(run.file.toStdString()), {});
        const QStringList labels = labelsOf(video.content(video.frames() / 2));
        QVERIFY(labels.contains("initiator"));
        QVERIFY(labels.contains("sent: fresh"));
        QDialog dialog;
        WritingBox box(&dialog);
        const VideoExportForm form(
            box, {DisplayedRun{.recordPath = run.file, .step = 0, .lastStep = 59}}, {});
        QTRY_VERIFY(!named<QLabel>(form, "Preview")->pixmap().isNull());
    }

    void matrixLabelsAllRowsAndFollowsTheAnimation() {
        const ShownRun run(cluster(ArchitectureKind::EagerSolo));
        QVERIFY(run.matrix.layoutOfCells().plot.contains(run.matrix.pointOf({3, 30})));
        const auto slow = run.matrix.rows().stragglers(20, 40);
        QCOMPARE(slow.size(), std::size_t{1});
        QCOMPARE(slow[0].worker, 3);
        QCOMPARE(slow[0].factor, 2.0);
        for (int workers = 1; workers <= 8; ++workers)
            QCOMPARE(layoutContributions(run.matrix.rect(), workers, false).labelEvery, 1);
    }

    void serverSendsOneModelPerWorker() {
        ShownRun run(cluster(ArchitectureKind::Ps, 1));
        const QString facts = run.stage.factsOf(4);
        QVERIFY2(facts.contains(QString("sends %1, receives %1").arg(bytesText(4 * 53032))),
            qPrintable(facts));
        run.stage.setMoment(run.store.rounds()[30].lastArrival, {});
        QVERIFY(std::ranges::none_of(run.stage.frame().nodes, &NodeFrame::culprit));
    }

    void pageStatesTheAnswer() {
        const ShownRun run(cluster(ArchitectureKind::EagerMajority));
        const PageRun page = run.page();
        const ComparedRun read = readComparedRun(page.file);
        const SetupAnswer answer = runAnswer(read);
        QVERIFY(
            answer.cause.startsWith("The straggler costs ") && answer.details.contains("stale"));
        QCOMPARE(pageSentence(page, answer),
            durationText(read.metrics().wholeEpochSeconds) + " per epoch. " + answer.explanation());
    }

    void epochsMayDifferInLength() {
        std::vector<RoundRow> rounds(9);
        for (std::size_t i = 0; i < rounds.size(); ++i)
            rounds[i].end = Time{10 * (Step(i) + 1)};
        const std::vector<EpochRow> epochs{{.end = Time{20}}, {.end = Time{60}}, {.end = Time{90}}};
        QCOMPARE(epochStarts(rounds, epochs), (std::vector<std::size_t>{0, 2, 6}));
    }

    void setupChoosesWhatADeathDoes() {
        SetupPanel panel;
        Scenario edited;
        connect(&panel, &SetupPanel::edited, this,
            [&](const Scenario& scenario) { edited = scenario; });
        auto* policy = named<QComboBox>(panel, "If a worker dies");
        panel.setScenario(cluster(ArchitectureKind::Ring), {});
        QVERIFY(!policy->isEnabled());
        panel.setScenario(cluster(ArchitectureKind::EagerSolo), {});
        QTest::keyClick(policy, Qt::Key_Down);
        QCOMPARE(edited.architecture.onDeath, OnDeath::Continue);
    }

    void waitingBarsMatchTheirLabels() {
        const ShownRun run(cluster(ArchitectureKind::EagerSolo));
        RunTotals totals;
        totals.accounts = run.store.accounts();
        totals.waits.resize(4);
        totals.waits[0][std::size_t(WaitCause::Link)] = Time::fromSeconds(0.0762);
        const Figure figure = waitingFigure(run.store, &totals);
        QCOMPARE(figure.bars.parts.back().values[0], 0.0762);
        QCOMPARE(figure.bars.endTexts[0], "waits " + shareText(0.0762 / figure.bars.whole));
    }
};

QTEST_MAIN(SharedLabelsTest)
#include "tst_shared_labels.moc"
