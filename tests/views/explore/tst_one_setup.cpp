// SPDX-License-Identifier: GPL-3.0-or-later
// Run, What if and Compare are views of one setup.
#include "engine/scenario/equivalence.h"
#include "tests/support/numbers.h"
#include "tests/support/open_file.h"
#include "tests/support/paths.h"
#include "views/compare/compare_page.h"
#include "views/explore/curves_page.h"
#include "views/explore/explore_controls.h"
#include "views/explore/explore_window.h"
#include "views/explore/quantity_slider.h"
#include "views/setup/setup_bar.h"
#include "views/widgets/headline.h"
#include "views/window/main_window.h"
#include "views/window/status_strip.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSlider>
#include <QTemporaryDir>
#include <QTest>

#include <random>

using namespace ringside;

class OneSetup : public QObject {
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<MainWindow> m_window;
    std::mt19937 m_random{std::random_device()()}; // each test seeds it

    template <typename Part>
    Part& find() {
        return *m_window->findChild<Part*>();
    }
    SetupEdits& edits() { return m_window->bench().setup; }
    Scenario scenario() { return edits().current().scenario; }
    Session& session() { return m_window->session(); }
    void select(Tab tab) { m_window->tabs().select(tab); }
    void trigger(const char* name) { m_window->findChild<QAction*>(name)->trigger(); }
    QuantitySlider& slider(Slider which) { return find<ExploreControls>().slider(which); }
    int randomBelow(qsizetype count) { return int(m_random() % std::size_t(count)); }

    void openWindow() {
        m_window.reset();
        m_window = std::make_unique<MainWindow>(
            SessionPaths{buildPath("bin/ringside-cli"), m_folder->filePath("runs")},
            m_folder->filePath("settings.json"));
        m_window->resize(1366, 768);
        m_window->show();
        select(Tab::WhatIf);
        find<ExploreControls>().findChild<QPushButton*>()->setChecked(true);
    }

    template <typename Control>
    QList<Control*> usable(const QWidget& parent) {
        QList<Control*> all = parent.findChildren<Control*>();
        all.removeIf([](const QWidget* one) { return !one->isVisible() || !one->isEnabled(); });
        return all;
    }

    void click(const QString& text) {
        for (QAbstractButton* button : usable<QAbstractButton>(*m_window))
            if (button->text() == text)
                return button->click();
    }

    void choose(QComboBox* list, int index) {
        list->setCurrentIndex(index);
        emit list->activated(index);
        edits().commit();
    }

    void choose(const QString& text) {
        for (QComboBox* list : usable<QComboBox>(*m_window))
            if (const int index = list->findText(text, Qt::MatchStartsWith); index >= 0)
                return choose(list, index);
        QFAIL(qPrintable(text));
    }

    void type(Slider which, const QString& text) {
        auto* field = slider(which).findChild<QLineEdit*>();
        field->selectAll();
        QTest::keyClicks(field, text + '\r');
    }

    QString barText() {
        edits().commit();
        QStringList texts;
        for (const QComboBox* list : usable<QComboBox>(find<SetupBar>()))
            texts << list->currentText();
        for (const QLabel* label : usable<QLabel>(find<SetupBar>()))
            texts << label->text();
        return texts.join('|');
    }

    /// Returns what it did.
    QString actAtRandom() {
        const int kind = randomBelow(12);
        select(kind < 5 ? Tab::WhatIf : Tab(randomBelow(3)));
        if (kind < 4) {
            const auto handles = usable<QSlider>(find<ExploreControls>());
            QSlider* handle = handles[randomBelow(handles.size())];
            handle->setValue(handle->value() + randomBelow(81) - 40);
            return handle->accessibleName() + ' ' + handle->accessibleDescription();
        }
        if (kind == 4) {
            const auto boxes = usable<QCheckBox>(find<ExploreControls>());
            QCheckBox* box = boxes[randomBelow(boxes.size())];
            box->click();
            return box->text();
        }
        if (const auto lists = usable<QComboBox>(find<SetupBar>()); kind < 9 && !lists.empty()) {
            QComboBox* list = lists[randomBelow(lists.size())];
            const int index = randomBelow(std::min(list->count(), 17));
            QString text = list->itemText(index);
            if (text != "not emulated"
                && list->model()->index(index, 0).flags().testFlag(Qt::ItemIsEnabled))
                choose(list, index);
            return text;
        }
        kind == 11 ? click("Reset") : trigger("undo");
        return kind == 11 ? "Reset" : "Undo";
    }

    void verifyTabsAgree() {
        select(Tab::Compare);
        QVERIFY(find<ComparePage>().comparison().settings().current == edits().request());
        select(Tab::WhatIf);
        Scenario explored = find<ExploreWindow>().model().own().adaptation.scenario;
        if (!hasServers(explored.architecture.kind)) // they are then a rival's
            explored.architecture.servers = scenario().architecture.servers;
        QVERIFY(haveSameSettings(explored, scenario()));
        QVERIFY(haveSameSettings(session().scenario(), scenario()));
        const RunResults& results = m_window->bench().results;
        QTRY_VERIFY(!results.isAnswerPending());
        const SetupAnswer answer = results.answer();
        QVERIFY(!answer.lead.isEmpty() && haveSameSettings(answer.own.scenario, scenario()));
        for (const QString& shown :
            {find<StatusStrip>().sentence(), find<CurvesPage>().findChild<Headline*>()->text()})
            QVERIFY2(shown.startsWith(answer.headline()) && shown.contains(answer.cause),
                qPrintable(shown + " instead of " + answer.headline() + ' ' + answer.cause));
        QCOMPARE(session().state(), SessionState::Idle);
    }

private slots:
    void returningToAStoppedRunKeepsTheOffer() {
        select(Tab::Run);
        choose("Recursive doubling");
        session().start();
        QTRY_VERIFY(!session().store().rounds().empty());
        session().stop();
        QTRY_COMPARE(session().state(), SessionState::Idle);
        choose("Double binary tree");
        choose("Recursive doubling");
        QTRY_VERIFY(find<StatusStrip>().sentence().contains("Try a latency of 5 ms"));
    }

    void anOfferIsOneChoiceOnBothTabs() {
        choose("Recursive doubling");
        const ComparedSetup before = edits().current();
        for (const Tab tab : {Tab::WhatIf, Tab::Run}) {
            select(tab);
            QTRY_VERIFY((click("Try a latency of 5 ms with 8 workers for a clear win."),
                scenario().cluster.workers == 8));
            QCOMPARE(scenario().cluster.latencyS, 5e-3);
            QTRY_VERIFY(find<StatusStrip>().sentence().contains("as fast as Ring"));
            trigger("undo");
            QVERIFY(edits().current() == before);
        }
    }

    void init() {
        m_folder = std::make_unique<QTemporaryDir>();
        openWindow();
    }
    void cleanup() { m_window.reset(); }

    void randomEditsKeepOneSetupAndAnswer() {
        for (const std::uint64_t seed : scenarioNumbers(byTier(1, 2, 12))) {
            m_random.seed(seed);
            edits().reset();
            edits().reset();
            QStringList history{QString("seed %1").arg(seed)};
            for (int step = 0; step < 20; ++step) {
                history << actAtRandom();
                verifyTabsAgree();
                QVERIFY2(!QTest::currentTestFailed(), qPrintable(history.join("; ")));
            }
        }
    }

    void aDragATypedValueAndAQuestionAreOneStepEach() {
        const Scenario start = scenario();
        auto* handle = slider(Slider::Bandwidth).findChild<QSlider*>();
        handle->setSliderDown(true);
        for (const double rate : {5e7, 2e7, 1e7}) {
            slider(Slider::Bandwidth).moveTo(rate);
            QVERIFY(scenario() != start);
            QTRY_VERIFY(haveSameSettings(session().scenario(), scenario()));
        }
        handle->setSliderDown(false);
        type(Slider::Bandwidth, "37 Mbit/s");
        QCOMPARE(changedPaths(start, scenario()), PathSet{"cluster.bandwidth_bits_per_s"});
        QVERIFY2(barText().contains("37 Mbit/s"), qPrintable(barText()));
        choose("At what latency");
        QVERIFY(edits().current().choice.heldRival == ArchitectureKind::Tree);
        QCOMPARE(edits().undoStack().count(), 3);
        edits().undoStack().setIndex(0);
        QCOMPARE(scenario(), start);
        verifyTabsAgree();
    }

    void theFixedGlobalBatchGovernsTheListAndIsSaved() {
        click("Fixed global batch");
        select(Tab::Run);
        choose("10 workers");
        QCOMPARE(scenario().training.batch, 10);
        QCOMPARE(scenario().cluster.compute.seconds, 0.008);
        m_window->saveSettings();
        openWindow();
        choose("8 workers (global batch 104)");
        QVERIFY2(barText().contains("not the fixed 100"), qPrintable(barText()));
        choose("2 workers");
        QCOMPARE(scenario().training.batch, 50);
        click("Reset");
        choose("2 workers");
        QCOMPARE(scenario().training.batch, 25);
    }

    void anEditStopsTheRunAndLeavesItsRowAndFile() {
        const TriedLog& tried = m_window->bench().results.tried();
        session().start();
        QTRY_VERIFY(tried.displayed() && tried.displayed()->seconds);
        select(Tab::WhatIf);
        type(Slider::Latency, "1 ms");
        QCOMPARE(session().state(), SessionState::Stopping);
        choose("8 workers");
        QTRY_COMPARE(session().state(), SessionState::Idle);
        verifyTabsAgree();
        QCOMPARE(tried.listedRows().size(), 1U);
        QVERIFY(!m_window->bench().navigator->isShown());

        QFile file(session().recordPath());
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QByteArray bytes = file.readAll();
        openAndWait(session(), file.fileName());
        select(Tab::WhatIf);
        QCOMPARE(slider(Slider::Workers).value(), 4.0);
        type(Slider::Workers, "6");
        verifyTabsAgree();
        QVERIFY(file.seek(0) && file.readAll() == bytes);
    }

    void aLargeClusterIsSimulatedAsItIs() {
        for (const char* batch : {"25", "5"}) { // without and with a full epoch
            select(Tab::WhatIf);
            type(Slider::Batch, batch);
            type(Slider::Workers, "300");
            QVERIFY2(barText().contains("no training"), qPrintable(barText()));
            const Scenario asked = scenario();
            click("Run");
            QTRY_COMPARE(session().state(), SessionState::Idle);
            QVERIFY2(!session().failed(), qPrintable(session().reason()));
            QVERIFY(session().store().run().value_or(RunRow()).kind == RunKind::Simulated);
            QVERIFY(haveSameSettings(session().scenario(), asked));
            QCOMPARE(session().store().run().value_or(RunRow()).samples, 5000);
            m_window->saveSettings();
            openWindow();
            QCOMPARE(scenario(), asked);
        }
    }

    void aSliderRefusesABatchBeyondTheData() {
        type(Slider::Batch, "2000");
        QCOMPARE(slider(Slider::Batch).value(), 25.0);
        QVERIFY(slider(Slider::Batch).findChild<QLabel*>("fault")->isVisible());
        QCOMPARE(edits().undoStack().count(), 0);
    }

    void choosingTheMlpTurnsTrainingOnAgain() {
        type(Slider::Workers, "6");
        const Scenario trained = scenario();
        type(Slider::GradientSize, "5 MB");
        QVERIFY2(barText().contains("no training"), qPrintable(barText()));
        choose("MLP 196-64-10");
        QCOMPARE(scenario(), trained);
    }

    void anotherTransformerKeepsTheGpuAndTheGlobalBatch() {
        choose("Llama 3 8B");
        choose("A100 80");
        click("Fixed global batch");
        choose("Llama 3 70B");
        QVERIFY2(barText().contains("A100") && barText().contains("fixed global batch 256"),
            qPrintable(barText()));
    }

    void aServerIsComparedWithTheClusterThatWasShown() {
        for (const char* entry : {"ResNet-50", "8 workers", "Parameter server"})
            choose(entry);
        const Scenario oneNode = scenario();
        choose("16 workers");
        QCOMPARE(edits().current().baseline.value_or(Baseline()).scenario, oneNode);
    }

    void thePairFromWhatIfFollowsTheSetup() {
        type(Slider::Straggler, "3");
        click("Compare");
        select(Tab::WhatIf);
        type(Slider::Workers, "6");
        select(Tab::Compare);
        const std::vector<Scenario> variants = find<ComparePage>().comparison().scenarios();
        QCOMPARE(variants.size(), 2U);
        QCOMPARE(
            variants[0].cluster, edits().current().baseline.value_or(Baseline()).scenario.cluster);
        QCOMPARE(variants[1].cluster, scenario().cluster);
    }

    void withoutABaselineTheCurvesAreComparedAndFollowTheSetup() {
        click("Compare");
        select(Tab::WhatIf);
        type(Slider::Workers, "6");
        select(Tab::Compare);
        const std::vector<Scenario> variants = find<ComparePage>().comparison().scenarios();
        QVERIFY(variants.size() > 2);
        for (const Scenario& variant : variants)
            QCOMPARE(variant.cluster, scenario().cluster);
    }
};

QTEST_MAIN(OneSetup)
#include "tst_one_setup.moc"
