// SPDX-License-Identifier: GPL-3.0-or-later
// Every sentence and number of the Run tab, for every architecture with and without a straggler.
#include "engine/catalog/catalog.h"
#include "engine/prediction/variant_estimates.h"
#include "engine/results/result.h"
#include "engine/results/run_metrics.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/words/number_text.h"
#include "tests/support/open_file.h"
#include "tests/support/spoken.h"
#include "tests/support/waiting.h"
#include "tests/views/session/recorded_run.h"
#include "views/charts/run_figures.h"
#include "views/contributions/contribution_view.h"
#include "views/contributions/contribution_words.h"
#include "views/playback/run_scrubber.h"
#include "views/portable/moment/epoch_starts.h"
#include "views/results/run_results.h"
#include "views/session/measurements.h"
#include "views/stage/stage_view.h"
#include "views/window/calculation_line.h"
#include "views/window/run_bar.h"
#include "views/window/status_strip.h"

#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace ringside;

namespace {

constexpr Rank slowWorker = 3;
constexpr int runEpochs = 3;
constexpr int stepsInEpoch = 5;

/// A built-in scenario that suits the architecture, shortened to 15 steps.
Scenario shortScenario(ArchitectureKind kind, bool straggler) {
    const std::string name = splitsModel(kind)   ? "pipeline"
        : kind == ArchitectureKind::Hierarchical ? "two-racks"
                                                 : "first-run";
    Scenario scenario;
    for (const BuiltInScenario& builtIn : builtInScenarios())
        if (const Scenario candidate = scenarioFromJson(builtIn.text); candidate.name == name)
            scenario = candidate;
    scenario.architecture = name == "pipeline" && kind == ArchitectureKind::Pipeline
        ? scenario.architecture
        : ArchitectureSettings{};
    scenario.architecture.kind = kind;
    if (updatesOnArrival(kind))
        scenario.architecture.quota = Quota::Shared;
    if (isEager(kind))
        scenario.training.epochBy = EpochBy::Samples;
    if (straggler)
        scenario.cluster.stragglers = {{.worker = slowWorker, .factor = 2}};
    scenario.training.epochs = runEpochs;
    const int replicas = splitsModel(kind) ? 1 : scenario.cluster.workers;
    scenario.training.batch = 5000 / stepsInEpoch / replicas;
    return scenario;
}

/// The widgets of the Run tab, connected as in the GUI.
struct RunTab {
    RunTab() {
        player.setShown(false);
        model.connectPlayback();
        stage.follow(&navigator);
    }
    bool show(const Scenario& scenario) {
        record(scenario, folder.filePath("run.ringside"));
        openAndWait(session, folder.filePath("run.ringside"));
        const bool complete = QTest::qWaitFor(
            [this] {
                return store.end() && results.totals()
                    && results.totals()->elapsed >= store.end()->cluster
                    && !results.isAnswerPending();
            },
            hangTimeoutMs);
        bar.showRun(results, true);
        return complete;
    }
    QStringList barTexts() const {
        QStringList texts;
        for (const QLabel* label : bar.findChildren<QLabel*>())
            texts << label->text();
        return texts;
    }

    QTemporaryDir folder;
    RunModel model{{QString(), folder.path()}};
    Session& session = model.session();
    const RunStore& store = session.store();
    Measurements measurements;
    LensPlayer& player = *model.player();
    RunNavigator& navigator = *model.navigator();
    RunResults results{model, measurements};
    StatusStrip status{results, &navigator};
    RunBar bar;
    RunScrubber scrubber{&navigator};
    StageView stage;
    ContributionView contributions{&navigator};
};

QStringList chartTexts(const Figure& chart) {
    QStringList texts = chart.bars.endTexts + chart.bars.notes;
    for (const FigureBarPart& part : chart.bars.parts)
        texts << part.name;
    return texts << chart.subtitle;
}

/// The captions, labels and tool tips at several moments of a step in the middle of the run.
QStringList animationTexts(RunTab& tab) {
    const RoundRow round = tab.store.shown(tab.store.rounds().size() / 2);
    QStringList texts;
    for (int tenth = 0; tenth <= 10; ++tenth) {
        const Time moment = round.begin + Time{(round.end - round.begin).ps * tenth / 10};
        tab.navigator.goTo(moment);
        tab.stage.setSlice(tab.store.slice(round.step));
        tab.stage.setMoment(moment, {});
        const StageFrame& frame = tab.stage.frame();
        texts << frame.headline << frame.step << tab.scrubber.place();
        for (const NodeFrame& node : frame.nodes)
            texts << node.action << node.detail << node.tag << node.role << node.buffer
                  << tab.stage.factsOf(node.rank).split(u'\n');
    }
    return texts;
}

QStringList contributionTexts(const ContributionRows& rows) {
    if (!rows.isEager())
        return {nothingToShow(rows, true)};
    QStringList texts{ledgerSentence(rows.ledger()), ledgerWord(rows)};
    for (Step round = 0; round < rows.rounds(); ++round) {
        texts << quorumSentence(rows, round);
        for (Rank worker = 0; worker < rows.workers(); ++worker)
            texts << cellSentence(rows, worker, round);
    }
    return texts;
}

/// Why a text cannot be true, or nothing.
QString defectOf(const QString& text, bool straggler) {
    static const QRegularExpression share(R"((\d+(?:\.\d+)?)\s?%)");
    static const QRegularExpression part(R"((?<![\d.])(\d+) of (\d+)(?![\d.]))");
    static const QRegularExpression invalid(R"((^|[\s(])[-−]\d|\b(nan|inf)\b|%L?\d)");
    static const QRegularExpression blame(R"(straggler|× slower|slowest)");
    static const QRegularExpression harmless("as counted by the slowest worker");
    for (const QRegularExpressionMatch& match : share.globalMatch(text))
        if (match.captured(1).toDouble() > 100)
            return "share above 100 %";
    for (const QRegularExpressionMatch& match : part.globalMatch(text))
        if (match.captured(1).toInt() > match.captured(2).toInt())
            return "part above its whole";
    if (text.contains(invalid))
        return "negative or missing number";
    if (straggler && text.contains("No stragglers"))
        return "denies the straggler";
    if (!straggler && QString(text).remove(harmless).contains(blame))
        return "names a straggler";
    return {};
}

double barSeconds(const Figure& chart, Rank node, const QString& cause = {}) {
    double seconds = 0;
    for (const FigureBarPart& part : chart.bars.parts)
        if (part.fill != BarFill::Computing && part.fill != BarFill::Sending)
            seconds += cause.isEmpty() || part.name == cause ? part.values[node] : 0;
    return seconds;
}

void verifyChart(const RunTab& tab, const Figure& chart, bool straggler) {
    const RunTotals& totals = *tab.results.totals();
    for (const NodeAccount& account : tab.store.accounts()) {
        const auto rank = std::size_t(account.node);
        const double idle
            = (account.wait - totals.phases.front().accounts[rank].receiveBusy).seconds();
        QVERIFY(std::abs(barSeconds(chart, account.node) - idle) < 1e-9);
        QVERIFY(account.wait <= tab.store.end().value_or(EndRow{}).cluster);
        QVERIFY(
            chart.bars.endTexts[account.node].contains(shareText(idle / totals.elapsed.seconds())));
        QCOMPARE(
            chart.bars.stragglers.contains(account.node), straggler && account.node == slowWorker);
        QVERIFY(straggler || totals.waits[rank][std::size_t(WaitCause::Straggler)] == Time{});
        QCOMPARE(totals.waitedFor[rank][rank], 0.0);
    }
}

/// *Why?* ends with the run's epoch time.
void verifyCalculation(RunTab& tab, const RunResult& result) {
    CalculationLine& line = *tab.status.calculation();
    QVERIFY(line.isHidden());
    for (QPushButton* button : tab.status.findChildren<QPushButton*>()) {
        QCOMPARE(button->isHidden(), button->text() != "Why?");
        button->setChecked(true);
    }
    QTRY_VERIFY(line.text().contains("≈"));
    const double shown
        = valueOf(line.text().section("≈ ", 1).section(u' ', 0, 1), Unit::Seconds).value_or(0);
    QVERIFY2(std::abs(shown / runMetrics(result).epochSeconds - 1) < 0.02, qPrintable(line.text()));
}

/// The run bar, the slider's ticks and the epoch axis of the learning curves agree.
void verifyEpochs(const RunTab& tab) {
    QVERIFY2(tab.barTexts().contains("epoch 3 of 3"), qPrintable(tab.barTexts().join(u'|')));
    const auto* progress = tab.bar.findChild<QProgressBar*>();
    QCOMPARE(progress->value(), progress->maximum());
    const EpochIndex index = tab.store.epochIndex();
    QCOMPARE(index.progress(), 1.0);
    QVERIFY(index.epochsAfter(std::ssize(tab.store.rounds())) > runEpochs - 1.0 / stepsInEpoch);
    const std::vector<std::size_t> starts = epochStarts(tab.store.rounds(), tab.store.epochs());
    QCOMPARE(std::ssize(starts), runEpochs);
    for (Step epoch = 0; epoch < runEpochs; ++epoch) {
        const auto first = Step(starts[std::size_t(epoch)]);
        QCOMPARE(index.firstStep(epoch), first);
        QCOMPARE(index.epochOf(first), epoch);
    }
}

} // namespace

class TestRunTabTexts : public QObject {
    Q_OBJECT
    qsizetype m_checked = 0;

private slots:
    void theArrowKeysGoThroughTheTerms() {
        RunTab tab;
        QVERIFY(tab.show(shortScenario(ArchitectureKind::Ring, true)));
        for (QPushButton* button : tab.status.findChildren<QPushButton*>())
            button->setChecked(true);
        CalculationLine* line = tab.status.calculation();
        TimePart part = TimePart::None;
        connect(line, &CalculationLine::partChosen, line, [&](TimePart chosen) { part = chosen; });
        tab.status.show();
        QVERIFY(QTest::qWaitForWindowActive(&tab.status, hangTimeoutMs));
        line->setFocus();
        for (const TimePart expected :
            {TimePart::Compute, TimePart::Straggler, TimePart::Network}) {
            QCOMPARE(part, expected);
            QTest::keyClick(line, Qt::Key_Right);
        }
        QTest::keyClick(line, Qt::Key_Left);
        QVERIFY(spokenDescription(*line).startsWith("6 hops × (13.3 kB ÷ 100 Mbit/s + 100 µs)"));
        tab.status.hide();
        QCOMPARE(part, TimePart::None);
        line->disconnect();
    }

    void textsAreTrueAndMatchTheChart_data() {
        QTest::addColumn<int>("kind");
        QTest::addColumn<bool>("straggler");
        for (const Architecture& row : catalog())
            for (const bool straggler : {false, true})
                QTest::addRow("%s%s", std::string(row.id).c_str(), straggler ? ", straggler" : "")
                    << int(row.kind) << straggler;
    }

    void textsAreTrueAndMatchTheChart() {
        QFETCH(int, kind);
        QFETCH(bool, straggler);
        RunTab tab;
        QVERIFY(tab.show(shortScenario(ArchitectureKind(kind), straggler)));
        const Figure chart = waitingFigure(tab.store, tab.results.totals().get());
        const QString status = tab.status.sentence();
        const RunResult result
            = resultFromRecord(tab.folder.filePath("run.ringside").toStdString(), stepEstimator());
        QVERIFY(
            status.startsWith(durationText(runMetrics(result).wholeEpochSeconds) + " per epoch. "));
        // The file's verdict starts from the formula where that holds, which has less start-up.
        const RunVerdict verdict = result.verdict.value_or(RunVerdict());
        const double cost = verdict.kind == RunVerdict::Kind::EagerSaving ? verdict.remainingSeconds
                                                                          : verdict.costSeconds;
        const QString stated
            = QRegularExpression("(?:costs?|takes) ([\\d.]+) ms").match(status).captured(1);
        QVERIFY2(std::abs(stated.toDouble() / 1000 - cost) < 0.005 * verdict.totalSeconds,
            qPrintable(status));
        verifyChart(tab, chart, straggler);
        verifyEpochs(tab);
        verifyCalculation(tab, result);

        QStringList texts = QStringList{status} + tab.barTexts() + chartTexts(chart)
            + animationTexts(tab) + contributionTexts(tab.contributions.rows());
        texts.removeAll(QString());
        texts.removeDuplicates();
        for (const QString& text : texts)
            QVERIFY2(defectOf(text, straggler).isEmpty(),
                qPrintable(defectOf(text, straggler) + ": " + text));
        for (const NodeFrame& node : tab.stage.frame().nodes)
            QCOMPARE(node.culprit, straggler && node.rank == slowWorker);
        m_checked += texts.size();
    }

    void defectsAreDetected() {
        for (const char* text : {"117 % of elapsed time", "waits -3 ms", "epoch 4 of 3",
                 "waits 2 s: straggler", "waited nan s"})
            QVERIFY2(!defectOf(text, false).isEmpty(), text);
        QVERIFY(!defectOf("No stragglers.", true).isEmpty());
    }

    /// The fast workers finish after half of the straggler's steps, and so do most epochs.
    void epochsAgreeWithPerWorkerQuota() {
        Scenario scenario = shortScenario(ArchitectureKind::PsAsync, true);
        scenario.architecture.quota = Quota::PerWorker;
        RunTab tab;
        QVERIFY(tab.show(scenario));
        verifyEpochs(tab);
        QVERIFY(tab.store.epochIndex().firstStep(2) < Step{2} * stepsInEpoch);
    }

    void progressCountsTheGradientsOfAllWorkers() {
        QTemporaryDir folder;
        const Scenario scenario = shortScenario(ArchitectureKind::PsAsync, true);
        record(scenario, folder.filePath("run.ringside"));
        RunReader reader(folder.filePath("run.ringside").toStdString());
        RunStore store;
        store.begin(scenario);
        while (store.gradients() < 30) // of 60
            store.append(reader.read(2));
        QCOMPARE(store.epochIndex().progress(), double(store.gradients()) / 60);
    }

    void cleanupTestCase() { qInfo("checked %lld texts", qlonglong(m_checked)); }
};

QTEST_MAIN(TestRunTabTexts)
#include "tst_run_tab_texts.moc"
