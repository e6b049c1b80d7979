// SPDX-License-Identifier: GPL-3.0-or-later
// A run of the GUI keeps its baseline, and opening its file is one step of Undo.
#include "engine/answer/stored_setup.h"
#include "engine/record/stored_baseline.h"
#include "engine/scenario/cluster/random_timing.h"
#include "engine/scenario/equivalence.h"
#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/schema/scenario_json.h"
#include "tests/support/paths.h"
#include "tests/support/tier.h"
#include "tests/support/waiting.h"
#include "tests/system/command_line.h"
#include "views/compare/compare_page.h"
#include "views/library/library_panel.h"
#include "views/results/step_bars_model.h"
#include "views/setup/setup_bar.h"
#include "views/window/compare_tab.h"
#include "views/window/main_window.h"

#include <QAction>
#include <QApplication>
#include <QComboBox>
#include <QFile>
#include <QFileDialog>
#include <QJsonObject>
#include <QProcess>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <nlohmann/json.hpp>
#include <random>
#include <ranges>

using namespace ringside;

class KeptBaseline : public QObject {
    Q_OBJECT
    static constexpr int patienceMs = 120'000;
    std::unique_ptr<CommandLine> m_cli;
    std::unique_ptr<MainWindow> m_window;

    Workbench& bench() { return m_window->bench(); }
    Session& session() { return bench().session; }
    QUndoStack& undoStack() { return bench().setup.undoStack(); }
    QString headline() { return bench().results.answer().headline(); }
    QList<QComboBox*> lists() {
        return m_window->findChild<SetupBar*>()->findChildren<QComboBox*>();
    }

    /// A `profile` has its own settings and runs.
    std::unique_ptr<MainWindow> makeWindow(const QString& profile) {
        auto window = std::make_unique<MainWindow>(
            SessionPaths{buildPath("bin/ringside-cli"), m_cli->path(profile + "/runs")},
            m_cli->path(profile + ".json"));
        window->resize(1280, 720);
        window->show();
        return window;
    }
    void restart(const QString& profile) {
        m_window->saveSettings();
        m_window.reset();
        m_window = makeWindow(profile);
    }

    void pick(QComboBox* list, int index) {
        list->setCurrentIndex(index);
        emit list->activated(index);
        bench().setup.commit();
        QTRY_VERIFY_WITH_TIMEOUT(session().scenario() == bench().setup.scenario(), patienceMs);
    }
    /// Several entries are separated by semicolons.
    void choose(const QString& entries) {
        for (const QString& text : entries.split("; ")) {
            const QList<QComboBox*> all = lists();
            const auto list = std::ranges::find_if(all, [&text](const QComboBox* one) {
                return one->findText(text, Qt::MatchStartsWith) >= 0;
            });
            QVERIFY2(list != all.end(), qPrintable(text));
            pick(*list, (*list)->findText(text, Qt::MatchStartsWith));
        }
    }
    void chooseBaseline(const QString& text) {
        for (const BaselineEntry& entry : baselineEntries(bench().setup.current()))
            if (entry.text.contains(text))
                return bench().setup.setBaseline(entry.choice);
        QFAIL(qPrintable(text));
    }
    /// Any other entry of any list that the user can change now. A new model is rare.
    QString chooseAtRandom(std::mt19937& random) {
        for (;;) {
            const QList<QComboBox*> all = lists();
            QComboBox* list = all[qsizetype(random() % std::size_t(all.size()))];
            const int index = int(random() % unsigned(std::max(1, list->count())));
            const QString text = list->itemText(index);
            if (!list->isVisible() || !list->isEnabled() || index == list->currentIndex()
                || !(list->model()->flags(list->model()->index(index, 0)) & Qt::ItemIsEnabled)
                || text.isEmpty() || text.contains("...") || text.contains(u'…'))
                continue;
            pick(list, index);
            return text;
        }
    }

    static void waitForAnswer(Workbench& of) {
        QTRY_VERIFY_WITH_TIMEOUT(!of.session.isGrowing() && of.session.showsScenario()
                && of.results.totals() && !of.results.isAnswerPending(),
            patienceMs);
    }
    void finishRun() {
        session().setPace(Session::fullSpeed);
        QCoreApplication::processEvents(); // a choice may have asked for a run
        if (!session().showsScenario() || session().state() == SessionState::Stopping)
            session().start();
        waitForAnswer(bench());
    }
    static void open(Workbench& in, const QString& file) {
        QSignalSpy read(&in.session, &Session::fileRead);
        in.session.open(file);
        QVERIFY(read.wait(patienceMs));
        waitForAnswer(in);
    }
    QString simulated(const QString& name, const QString& options) {
        m_cli->call(
            ("simulate first-run --set epochs=1 --record " + m_cli->path(name) + ' ' + options)
                .split(' '));
        return m_cli->path(name);
    }
    static void editFile(const QString& file, const QString& sql) {
        QCOMPARE(
            QProcess::execute("python3",
                {"-c",
                    "import sqlite3, sys; sqlite3.connect(sys.argv[1]).executescript(sys.argv[2])",
                    file, sql}),
            0);
    }
    static QByteArray contentOf(const QString& path) {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    static void verifySamePair(const SetupAnswer& found, const SetupAnswer& shown) {
        QCOMPARE(found.baseline.has_value(), shown.baseline.has_value());
        QCOMPARE(found.factor, shown.factor);
        if (!found.baseline || !shown.baseline)
            return;
        QCOMPARE(found.baseline->name, shown.baseline->name);
        QVERIFY(haveSameSettings(found.baseline->scenario, shown.baseline->scenario));
        QVERIFY2(found.headline().endsWith(shown.headline()), qPrintable(found.headline()));
    }
    /// In `inspect`, and in a window that knows nothing but the file. Both have the recorded time
    /// where the headline of an emulated run had the simulated one.
    void verifyFile(const QString& file, const SetupAnswer& shown) {
        const auto stored = [&] {
            const std::optional<StoredBaseline> row = readBaseline(file.toStdString());
            return row ? QString::fromStdString(row->name) : QString();
        };
        QTRY_COMPARE(stored(), shown.baseline ? shown.baseline->name : QString());
        const QTemporaryDir profile(m_cli->path("reader"));
        const auto reader = makeWindow(QFileInfo(profile.path()).fileName());
        open(reader->bench(), file);
        const SetupAnswer& opened = reader->bench().results.answer();
        QVERIFY2(opened.isReproduced(), qPrintable(opened.cause));
        QCOMPARE(opened.factor.has_value(), shown.factor.has_value());
        const AnswerSide other = opened.baseline.value_or(AnswerSide()),
                         shownOther = shown.baseline.value_or(AnswerSide());
        QCOMPARE(other.name, shownOther.name);
        QCOMPARE(other.epochSeconds, shownOther.epochSeconds);
        QCOMPARE(other.stepSeconds, shownOther.stepSeconds);
        QVERIFY(haveSameSettings(other.scenario, shownOther.scenario));
        if (!hasRandomTiming(shown.own.scenario))
            QCOMPARE(opened.headline(), shown.headline());
        const QJsonObject printed
            = m_cli->call({"inspect", file, "--json"}).json()["answer"].toObject();
        QCOMPARE(printed["factor"].toDouble(), opened.factor.value_or(0));
        QCOMPARE(printed["baseline"].toString().remove("(s)"), stored().remove("(s)"));
    }
    void verifyCompare(const SetupAnswer& shown) {
        bench().tabs->select(Tab::Compare);
        ComparePage& page = m_window->part<CompareTab>().page();
        QTRY_VERIFY_WITH_TIMEOUT(page.comparison().hasAllResults()
                && !page.comparison().isPreviewing()
                && page.answer().factor.has_value() == shown.factor.has_value(),
            patienceMs);
        verifySamePair(page.answer(), shown);
        bench().tabs->select(Tab::Run);
    }

private slots:
    void init() {
        QApplication::setQuitOnLastWindowClosed(false);
        m_cli = std::make_unique<CommandLine>();
        m_window = makeWindow("user");
        bench().setup.loadExample(withSetting(bench().setup.scenario(), "epochs=2"));
    }
    void cleanup() {
        session().stop();
        QTRY_COMPARE(session().state(), SessionState::Idle);
        m_window.reset();
    }

    void aPreparedPairSurvivesARestart() {
        for (const char* choices : {"8 workers; one straggler × 4; Eager, solo", "6 workers", ""}) {
            if (*choices)
                choose(choices);
            else
                chooseBaseline("always Tree");
            const ComparedSetup prepared = bench().setup.current();
            restart("user");
            QVERIFY2(prepared.baseline && bench().setup.current() == prepared, choices);
        }
    }

    void aSavedScenarioKeepsItsPairAndItsGlobalBatch() {
        bench().setup.choose(bench().setup.request().withGlobalBatch(100));
        choose("8 workers; one straggler × 4; Eager, solo");
        const ComparedSetup prepared = bench().setup.current();
        const QString file = m_cli->path("pair.json");
        for (QAction* action : m_window->findChildren<QAction*>())
            if (action->iconText().startsWith("Save scenario as"))
                action->trigger();
        emit m_window->findChild<QFileDialog*>()->fileSelected(file);
        QTRY_VERIFY(QFile::exists(file));
        m_window = makeWindow("class");
        QSignalSpy opened(&session(), &Session::fileOpened);
        session().open(file);
        QVERIFY(opened.wait(patienceMs));
        const ComparedSetup& current = bench().setup.current();
        QVERIFY(haveSameSettings(current.scenario, prepared.scenario));
        QVERIFY(current.baseline && prepared.baseline
            && haveSameSettings(current.baseline->scenario, prepared.baseline->scenario));
        QCOMPARE(undoStack().count(), 1);
        choose("4 workers");
        QCOMPARE(current.scenario.training.batch, 25);
        QCOMPARE(current.baseline.value_or(Baseline()).name, "Ring");
    }

    void everyRandomPairSurvivesItsFileAndItsSettings() {
        std::mt19937 random(unsigned(qEnvironmentVariableIntValue("RINGSIDE_SEED")) + 1);
        QStringList choices;
        for (int round = 0; round < 120; ++round) {
            choices << chooseAtRandom(random);
            if (const auto entries = baselineEntries(bench().setup.current()); random() % 4 == 0)
                bench().setup.setBaseline(entries[random() % entries.size()].choice);
            if (const ScenarioRequest now = bench().setup.request(); random() % 8 == 0)
                bench().setup.choose(now.withGlobalBatch(
                    now.fixedGlobalBatch() > 0 ? 0 : globalBatch(now.adapted().scenario)));
            const ComparedSetup setup = bench().setup.current();
            const QByteArray path
                = choices.mid(std::max<qsizetype>(0, choices.size() - 6)).join("; ").toUtf8();
            QVERIFY2(setupOfSavedChoices(savedChoices(setup), HeldBaseline::Kept) == setup, path);
            if (!validate(setup.scenario).empty())
                continue;
            SetupExtras extras;
            const std::string text = scenarioToText(session().scenario(), extrasOf(setup));
            const Scenario read = scenarioFromJson(text, nullptr, &extras);
            const ComparedSetup opened = setupWithExtras(ScenarioRequest::exactly(read), extras);
            QVERIFY2(haveSameSettings(opened.scenario, setup.scenario), path);
            QVERIFY2(opened.baseline.has_value() == setup.baseline.has_value(), path);
            Baseline saved = setup.baseline.value_or(Baseline()),
                     reopened = opened.baseline.value_or(Baseline());
            QVERIFY2(haveSameSettings(reopened.scenario, saved.scenario), path);
            // The suffix warns of an overlap that the user had before, and a file has no history.
            QCOMPARE(reopened.name.remove(", no overlap"), saved.name.remove(", no overlap"));
        }
    }

    void aReusedRunKeepsItsPair() {
        const QString file = simulated("ps.ringside", "--architecture ps");
        m_window->findChild<LibraryPanel*>()->folder().readScenario(file);
        QTRY_COMPARE(session().scenario().architecture.kind, ArchitectureKind::Ps);
        QCOMPARE(bench().setup.current().baseline.value_or(Baseline()).name, "Ring");
    }

    void passingAnEntryIsNoChoiceHoweverSlowly() {
        QComboBox* list = lists().first();
        const ModelSettings model = session().scenario().model;
        for (int press = 0; press < 20 && session().scenario().model == model; ++press)
            QTest::keyClick(list, Qt::Key_Down);
        QCOMPARE(session().scenario().architecture.kind, ArchitectureKind::Sharded);
        QTest::qWait(1200);
        QTest::keyClick(list, Qt::Key_Up);
        QVERIFY(session().scenario().model == model);
        QCOMPARE(undoStack().count(), 2); // after the example
    }

    void theFileFollowsTheHeadlinesList() {
        choose("Parameter server");
        session().setPace(0.5);
        session().start();
        QTRY_COMPARE(session().state(), SessionState::Running);
        chooseBaseline("always Tree");
        finishRun();
        QVERIFY2(headline().contains(" Tree ("), qPrintable(headline()));
        verifyFile(session().recordPath(), bench().results.answer());
        for (const char* entry : {"with 1 worker", "always Ring"}) {
            chooseBaseline(entry);
            waitForAnswer(bench());
            verifyFile(session().recordPath(), bench().results.answer());
        }
        QTRY_VERIFY(
            readBaseline(session().recordPath().toStdString()).value_or(StoredBaseline()).seconds
            > 1.34);
        bench().setup.setBaseline({});
        verifyFile(session().recordPath(), bench().results.answer());
    }

    void aChangedRunKeepsTheBaselineOfItsLastPhase() {
        session().setPace(0.5);
        session().start();
        QTRY_VERIFY(session().store().rounds().size() > 3);
        choose("one straggler × 4");
        QTRY_COMPARE(session().store().phases().size(), 2U);
        finishRun();
        const SetupAnswer shown = bench().results.answer();
        QVERIFY2(shown.headline().endsWith("(1.35 s)"), qPrintable(headline()));
        const QString file = session().recordPath();
        verifyFile(file, shown);
        restart("other");
        open(bench(), file);
        QCOMPARE(undoStack().count(), 1);
        QCOMPARE(undoStack().undoText(), "Open a file");
        undoStack().undo();
        undoStack().redo();
        QTRY_COMPARE(headline(), shown.headline());
        QVERIFY(session().showsScenario());
    }

    void aMeasuredRunKeepsItsBaselinesTime() {
        bench().setup.edit(withSettings(bench().setup.scenario(),
            {"cluster.emulate=false", R"(cluster.compute={"kind":"measured"})"}));
        finishRun();
        choose("Parameter server");
        finishRun();
        QVERIFY2(bench().results.answer().factor, qPrintable(headline()));
        verifyFile(session().recordPath(), bench().results.answer());
    }

    void aReducedRunAnswersForItsFullSize() {
        bench().setup.choose(bench().setup.request().withWorkers(1024));
        finishRun();
        QVERIFY(session().store().scenario().cluster.workers < 1024);
        verifyFile(session().recordPath(), bench().results.answer());
    }

    void anOpenedFileIsNeverWritten() {
        const QString file = simulated("ps.ringside", "--architecture ps");
        const QByteArray content = contentOf(file);
        open(bench(), file);
        QCOMPARE(headline(), "2.66 s per epoch: 2.0× as long as Ring (1.35 s)");
        chooseBaseline("always Tree");
        waitForAnswer(bench());
        restart("user");
        QVERIFY(contentOf(file) == content);
    }

    /// Another latency in the stored scenarios imitates a correction of the simulator.
    void aRunThatIsNotReproducedKeepsItsTimesUntilItIsRepeated() {
        const QString file = simulated("ps.ringside", "--architecture ps");
        const auto slower = [](const QString& column) {
            return QString("%1 = json_set(%1, '$.cluster.latency_s', 0.005)").arg(column);
        };
        editFile(file,
            QString("UPDATE scenario SET %1; UPDATE baseline SET %2, %3, choices = ''")
                .arg(slower("json"), slower("setup"), slower("scenario")));
        const StepBarsModel bars(bench().results);
        open(bench(), file);
        const QString recorded = "2.66 s per epoch: 2.0× as long as Ring (1.35 s)";
        QTRY_COMPARE(headline(), recorded);
        const SetupAnswer& answer = bench().results.answer();
        QVERIFY(answer.cause.startsWith("The current simulation does not reproduce this run"));
        QVERIFY(!bars.isPreferred());
        QCOMPARE(bench().results.tried().displayed()->shownSeconds(), answer.own.epochSeconds);
        session().setPace(Session::fullSpeed);
        session().start();
        QTRY_VERIFY_WITH_TIMEOUT(session().recordPath() != file, patienceMs);
        waitForAnswer(bench());
        QVERIFY(answer.isReproduced() && answer.factor && headline() != recorded);
        QVERIFY(bars.isPreferred());
    }

    void aBaselineThatIsNotReproducedKeepsItsStoredTime() {
        const QString file = simulated("ps.ringside", "--architecture ps");
        editFile(file, "UPDATE baseline SET time_s = 1");
        const StepBarsModel bars(bench().results);
        open(bench(), file);
        QTRY_COMPARE(headline(), "2.66 s per epoch: 2.7× as long as Ring (1 s)");
        QTRY_VERIFY(bench().results.answer().cause.contains("the baseline's recorded time"));
        QVERIFY(!bars.isPreferred());
    }

    void eachOpenedFileIsOneStepOfUndo() {
        const QStringList files{simulated("ps.ringside", "--architecture ps"),
            simulated("eight.ringside", "--set workers=8")};
        std::vector<ComparedSetup> setups{bench().setup.current()};
        for (const char* entry : {"6 workers", "Peer", "one straggler × 2"}) {
            choose(entry);
            setups.push_back(bench().setup.current());
        }
        for (const QString& file : files) {
            open(bench(), file);
            setups.push_back(bench().setup.current());
        }
        QVERIFY(setups[4].baseline && !setups[5].baseline);
        QVERIFY(!m_window->isWindowModified());
        for (const ComparedSetup& setup : setups | std::views::reverse | std::views::drop(1)) {
            QVERIFY(undoStack().canUndo());
            undoStack().undo();
            QVERIFY(bench().setup.current() == setup);
            QVERIFY(haveSameSettings(session().scenario(), setup.scenario));
        }
        undoStack().setIndex(undoStack().count());
        QVERIFY(bench().setup.current() == setups.back() && session().showsScenario());
    }

    void theSetupOfTheLastStartSurvivesAFile() {
        choose("6 workers; Peer");
        const Scenario left = session().scenario();
        restart("user");
        open(bench(), simulated("eight.ringside", "--set workers=8"));
        QCOMPARE(undoStack().count(), 1);
        undoStack().undo();
        QVERIFY(session().scenario() == left);
    }

    /// RINGSIDE_SEED repeats or varies the choices.
    void randomChoicesGiveOnePairEverywhere() {
        const int seed = qEnvironmentVariableIsSet("RINGSIDE_SEED")
            ? qEnvironmentVariableIntValue("RINGSIDE_SEED")
            : 128;
        std::mt19937 random(static_cast<unsigned>(seed));
        int pairs = 0, factors = 0;
        const int runs = byTier(3, 10, 60);
        for (int run = 0; run < runs && !QTest::currentTestFailed(); ++run) {
            if (run % 5 == 0) // so that real models do not take over
                bench().setup.loadExample(
                    withSetting(scenarioFromJson(builtInScenarios().front().text), "epochs=2"));
            QStringList choices{chooseAtRandom(random)};
            if (random() % 2 == 0)
                choices << chooseAtRandom(random);
            if (const auto entries = baselineEntries(bench().setup.current()); random() % 4 == 0) {
                const BaselineEntry& entry = entries[random() % entries.size()];
                bench().setup.setBaseline(entry.choice);
                choices << "baseline " + entry.text;
            }
            finishRun();
            const SetupAnswer shown = bench().results.answer();
            qInfo("%s: %s", qPrintable(choices.join("; ")), qPrintable(shown.headline()));
            QVERIFY2(!session().failed(), qPrintable(session().reason()));
            verifyFile(session().recordPath(), shown);
            // Compare does not start measured runs by itself.
            if (shown.baseline && hasStatedTimes(shown.own.scenario)
                && hasStatedTimes(shown.baseline->scenario))
                verifyCompare(shown);
            pairs += shown.baseline.has_value();
            factors += shown.factor.has_value();
        }
        qInfo("seed %d: %d runs, %d with a baseline, %d with a factor", seed, runs, pairs, factors);
        QVERIFY(2 * factors >= runs);
    }
};

QTEST_MAIN(KeptBaseline)
#include "tst_kept_baseline.moc"
