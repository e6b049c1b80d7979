// SPDX-License-Identifier: GPL-3.0-or-later
// What would help most, on screen: the order, the words, and that a click runs real processes whose
// time is the promised one.
#include "tests/support/paths.h"
#include "views/advice/advice_panel.h"
#include "views/advice/advisor.h"
#include "views/advice/remedy_row.h"
#include "views/advice/remedy_words.h"
#include "views/advice/slow_nodes_panel.h"
#include "views/portable/words/number_text.h"
#include "views/runs/run_queue.h"
#include "views/session/measurements.h"

#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <cmath>

using namespace ringside;

namespace {

Scenario busyServer(int workers = 8) {
    Scenario scenario;
    scenario.architecture.kind = ArchitectureKind::Ps;
    scenario.cluster.workers = workers;
    scenario.cluster.bandwidthBitsPerS = 1e8;
    scenario.cluster.segmentBytes = 8192;
    scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 0.02};
    scenario.training.batch = 25;
    return scenario;
}

bool says(const QWidget& widget, const QString& text) {
    const auto labels = widget.findChildren<QLabel*>();
    return std::ranges::any_of(
        labels, [&](const QLabel* label) { return label->text().contains(text); });
}

QPushButton* buttonOf(const QWidget& widget) {
    const auto buttons = widget.findChildren<QPushButton*>();
    return *std::ranges::find_if(
        buttons, [](const QPushButton* button) { return button->text() != "⇄"; });
}

} // namespace

class TestAdviceViews : public QObject {
    Q_OBJECT
private slots:
    void answersServersOrLinks();
    void explainsAnOversizedGlobalBatch();
    void ranksByTheTimeThatIsAskedFor();
    void showsOneQuantityInItsOrder();
    void theNewestQuestionIsAnswered();
    void aClickRunsProcessesThatTakeAsLong();
    void saysWhyATrialFailed();
    void slowNodesAreSpokenOfBothWays();
    void oneSeedGivesNoVerdict();
};

/// The published example: two servers and twice the bandwidth help the same.
void TestAdviceViews::answersServersOrLinks() {
    const Advice advice = simulatedAdvice({busyServer()});
    const Verdict verdict = verdictOf(advice);
    QCOMPARE(verdict.question, QStringLiteral("More servers or faster links?"));
    for (const char* part : {"Both help equally", "1.34 s", "1.33 s", "2.15 s"})
        QVERIFY2(verdict.answer.contains(QLatin1String(part)), qPrintable(verdict.answer));
    Scenario ring = busyServer();
    ring.architecture.kind = ArchitectureKind::Ring;
    QCOMPARE(
        verdictOf(simulatedAdvice({ring})).question, QStringLiteral("Faster processors or links?"));
    ring.cluster.compute.seconds = 1;
    QVERIFY(verdictOf(predictedAdvice({ring})).answer.startsWith("Faster processors would help"));
}

void TestAdviceViews::explainsAnOversizedGlobalBatch() {
    const Measurements none;
    const RunQueue trials(QStringLiteral("none"), {});
    AdvicePanel panel(none, trials);
    Scenario scenario = busyServer(64);
    scenario.training.batch = 1000;
    for (const ArchitectureKind kind : {ArchitectureKind::Ps, ArchitectureKind::EagerSolo}) {
        scenario.architecture.kind = kind;
        panel.setAdvice(predictedAdvice({scenario}), std::nullopt, false);
        QVERIFY(panel.rows().empty() && !says(panel, "nan"));
        QVERIFY(says(panel, "64 workers × batch size 1,000"));
    }
}

void TestAdviceViews::ranksByTheTimeThatIsAskedFor() {
    const Measurements none;
    const RunQueue trials(QStringLiteral("none"), {});
    AdvicePanel panel(none, trials);
    const Advice advice = simulatedAdvice({busyServer()});
    panel.setAdvice(advice, std::nullopt, false);
    QVERIFY(says(panel, QStringLiteral("2.15 s")));
    const auto inFront = std::size_t(
        std::ranges::count_if(advice.rows, [](const Advised& row) { return !row.behind; }));
    QCOMPARE(panel.rows().size(), inFront);
    QCOMPARE(panel.rows().front()->scenario(), advice.rows.front().setup.scenario);
    QVERIFY(says(*panel.rows().front(), remedyName(advice.rows.front(), advice.setup)));
}

void TestAdviceViews::showsOneQuantityInItsOrder() {
    Scenario scenario = busyServer(4);
    scenario.architecture.kind = ArchitectureKind::Ring;
    scenario.cluster.stragglers = {{.worker = 3, .factor = 4}};
    Advice advice = simulatedAdvice({scenario});
    addGoal(advice);
    const Measurements none;
    const RunQueue trials(QStringLiteral("none"), {});
    AdvicePanel panel(none, trials);
    panel.setAdvice(advice, std::nullopt, false);
    const auto shownTimes = [&] {
        std::vector<double> times;
        for (const RemedyRow* row : panel.rows())
            if (const QString text = row->findChild<QLabel*>("lessonValue")->text();
                !row->isHidden() && text.front().isDigit())
                times.push_back(text.simplified().section(' ', 0, 0).toDouble()
                    * (text.endsWith("ms") ? 1e-3 : 1));
        return times;
    };
    const QLabel* headline = panel.findChild<QLabel*>("epoch");
    QCOMPARE(headline->text(), durationText(advice.epochSeconds));
    QVERIFY(says(panel, "Time per epoch with one change"));
    QVERIFY(shownTimes().size() > 6 && std::ranges::is_sorted(shownTimes()));

    for (QAbstractButton* button : panel.findChildren<QAbstractButton*>())
        if (button->text().startsWith("time to"))
            button->click();
    QCOMPARE(headline->text(), durationText(advice.seconds()));
    QVERIFY(advice.seconds() > 2 * advice.epochSeconds);
    QVERIFY(says(panel, "accuracy with one change") && says(panel, "one seed"));
    QVERIFY(shownTimes().size() > 6 && std::ranges::is_sorted(shownTimes()));
}

void TestAdviceViews::theNewestQuestionIsAnswered() {
    Advisor advisor;
    for (const int workers : {4, 6, 8})
        advisor.ask({busyServer(workers)});
    QTRY_VERIFY_WITH_TIMEOUT(advisor.advice().goal && !advisor.busy(), 240000);
    QCOMPARE(advisor.advice().setup.scenario.cluster.workers, 8);
    QVERIFY(advisor.advice().simulated && advisor.fault().isEmpty());
    QVERIFY(!advisor.slowNodes());
}

void TestAdviceViews::aClickRunsProcessesThatTakeAsLong() {
    const QTemporaryDir folder;
    Measurements measurements;
    RunQueue trials(buildPath("bin/ringside-cli"), folder.path());
    connect(&trials, &RunQueue::rowEnded, &measurements,
        [&](const RunSetRow& row) { measurements.add(*row.measurement); });
    AdvicePanel panel(measurements, trials);
    connect(&panel, &AdvicePanel::tryWanted, &trials,
        [&](const Scenario& tried) { startTrial(trials, tried); });
    connect(&trials, &RunQueue::changed, &panel, &AdvicePanel::refresh);
    Scenario scenario = busyServer(2);
    scenario.model.layers = {196, 16, 10};
    const Advice advice = simulatedAdvice({scenario});
    panel.setAdvice(advice, std::nullopt, false);
    RemedyRow* row = panel.rows().front();
    QSignalSpy opened(&panel, &AdvicePanel::openWanted);
    buttonOf(*row)->click();
    QVERIFY(trials.running());
    QTRY_VERIFY_WITH_TIMEOUT(!trials.running(), 240000);
    QCOMPARE(measurements.all().size(), std::size_t(1));
    const double promised = advice.rows.front().epochSeconds;
    QVERIFY(std::abs(measurements.all().front().epochSeconds - promised) < 1e-9 * promised);
    buttonOf(*row)->click(); // now it opens the run
    QCOMPARE(opened.size(), 1);
    QVERIFY(QFile::exists(opened.front().front().toString()));
}

void TestAdviceViews::saysWhyATrialFailed() {
    const QTemporaryDir folder;
    RunQueue trials(folder.filePath(QStringLiteral("nowhere")), folder.path());
    startTrial(trials, busyServer());
    QTRY_VERIFY(!trials.rows().front().error.isEmpty());
    QVERIFY(!trials.running());
}

void TestAdviceViews::slowNodesAreSpokenOfBothWays() {
    SlowNodesPanel panel;
    QSignalSpy slow(&panel, &SlowNodesPanel::slowWanted), tried(&panel, &SlowNodesPanel::tryWanted);
    buttonOf(panel)->click(); // nobody is slow: it offers to make somebody
    QCOMPARE(slow.size(), 1);
    Scenario scenario = busyServer();
    scenario.cluster.stragglers = {{.worker = 3, .factor = 3}};
    panel.setSlowNodes(slowNodes({scenario}), scenario);
    QVERIFY(says(panel, QStringLiteral("Time lost to worker 3")));
    QVERIFY(says(panel, QStringLiteral("would expose more")));
    buttonOf(panel)->click();
    QCOMPARE(tried.size(), 1);
}

void TestAdviceViews::oneSeedGivesNoVerdict() {
    Scenario scenario = busyServer(4);
    scenario.architecture.kind = ArchitectureKind::Ring;
    scenario.model.layers = {196, 16, 10};
    scenario.cluster.compute = {.kind = ComputeKind::Lognormal, .meanS = 0.02, .cv = 0.5};
    SlowNodesPanel slow;
    slow.setSlowNodes(slowNodes({scenario}), scenario);
    QVERIFY(says(slow, "for one seed") && !says(slow, "Fix "));

    Advice advice = simulatedAdvice({scenario});
    QVERIFY(!verdictOf(advice).answer.contains("would help more"));
    addGoal(advice);
    const Measurements none;
    const RunQueue trials(QStringLiteral("none"), {});
    rankBy(advice, Ranking::GoalTime);
    RemedyRow row(none, trials);
    const auto eager = std::ranges::find_if(advice.rows, [](const Advised& one) {
        return isEager(one.setup.scenario.architecture.kind) && one.goal;
    });
    QVERIFY(eager != advice.rows.end());
    row.setRow({1, *eager, advice.seconds()}, advice, Theme::light());
    QVERIFY(says(row, "one seed") && !says(row, " less"));
    QVERIFY(bestSentence(advice).contains("the same weight updates"));
}

QTEST_MAIN(TestAdviceViews)
#include "tst_advice_views.moc"
