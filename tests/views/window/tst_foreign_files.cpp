// SPDX-License-Identifier: GPL-3.0-or-later
// Run files of strangers: every text of theirs is shown, none is read as markup.
#include "engine/base/export_file.h"
#include "engine/record/recorder.h"
#include "engine/scenario/schema/scenario_json.h"
#include "tests/support/layout_passes.h"
#include "tests/support/open_file.h"
#include "tests/support/tier.h"
#include "tests/support/waiting.h"
#include "tests/views/widgets/bait.h"
#include "views/compare/compare_page.h"
#include "views/window/compare_tab.h"
#include "views/window/file_opener.h"
#include "views/window/import_page.h"
#include "views/window/main_window.h"
#include "views/window/run_explanation.h"
#include "views/window/what_if_tab.h"

#include <QAbstractScrollArea>
#include <QMouseEvent>
#include <QPointer>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTest>

using namespace ringside;

namespace {

/// A run whose every text column holds `words`.
void writeForeignRun(const QString& path, const std::string& words) {
    Scenario scenario = scenarioFromJson(builtInScenarios().front().text);
    scenario.name = scenario.notes = words;
    Recorder recorder(path.toStdString(), scenario, {words, words, 2, words, words});
    recorder.run({RunKind::Measured, "2026-01-01T00:00:00Z", 5000, 50, 1000, 0.02, words});
    for (Step step = 0; step < 50; ++step) {
        const Time begin{step * 1'000'000'000}, end{(step + 1) * 1'000'000'000};
        for (Rank rank = 0; rank < 4; ++rank) {
            recorder.state({rank, begin, NodeState::Compute, step});
            recorder.step({rank, step, begin, end, end, 1.5F, 1});
        }
        recorder.round({step, begin, end, end, 1, false, 1.5, true});
    }
    recorder.note({{.node = 2, .text = words}, NoteKind::Warning, Time{5'000'000'000}});
    recorder.change({.at = Time{6'000'000'000},
        .node = 1,
        .action = ChangeAction::Depart,
        .step = 6,
        .ending = Ending::Signal,
        .field = words,
        .value = words});
    recorder.finish(
        {{.text = words}, Outcome::Failed, Time{50'000'000'000}, 50, true, words, 0.01, 0.3});
}

/// Rests the mouse on many places of a widget, and looks at what is then said.
void explore(QWidget& widget) {
    const int places = byTier(4, 4, 8);
    for (int row = 0; row <= places; ++row)
        for (int column = 0; column <= places; ++column) {
            const QPoint place(
                (widget.width() - 1) * column / places, (widget.height() - 1) * row / places);
            QMouseEvent move(QEvent::MouseMove, QPointF(place), QPointF(widget.mapToGlobal(place)),
                Qt::NoButton, Qt::NoButton, Qt::NoModifier);
            QCoreApplication::sendEvent(&widget, &move);
            hover(widget, place);
            if (QLabel* tip = shownTip())
                tip->grab();
        }
}

/// Guarded, because showing a tooltip deletes the previous one.
QList<QPointer<QWidget>> visibleWidgets() {
    QList<QPointer<QWidget>> visible;
    for (QWidget* widget : QApplication::allWidgets())
        if (widget->isVisible() && !widget->inherits("QTipLabel"))
            visible << widget;
    return visible;
}

} // namespace

class ForeignFiles : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;
    Bait m_bait;

private slots:
    void initTestCase() { QApplication::setQuitOnLastWindowClosed(false); }
    void nothingThatTheyNameIsOpened() {
        const QString runs = m_folder.filePath(QStringLiteral("runs"));
        QVERIFY(QDir().mkpath(runs));
        const QString file = runs + QStringLiteral("/foreign.ringside");
        writeForeignRun(file, m_bait.markup().toStdString());
        MainWindow window({QStringLiteral("none"), runs}, m_folder.filePath("foreign.ini"));
        window.resize(1280, 800);
        window.show();
        openAndWait(window.session(), file);
        QCOMPARE(window.session().store().rounds().size(), std::size_t(50));
        QVERIFY(window.session().store().end());
        window.part<CompareTab>().page().showSavedRuns({file, file});
        window.part<RunExplanation>().explainRun();
        window.bench().say({m_bait.markup(), true});
        QTest::qWait(300);
        int widgets = 0;
        for (QAction* action : window.actions()) {
            if (!QStringList{"Alt+1", "Alt+2", "Alt+3", "Ctrl+L", "Ctrl+I"}.contains(
                    action->shortcut().toString()))
                continue;
            action->trigger();
            waitForLayout(30);
            window.grab();
            for (const QPointer<QWidget>& widget : visibleWidgets())
                if (widget && ++widgets)
                    explore(*widget);
        }
        QVERIFY(widgets > 100);
        QVERIFY(!m_bait.wasOpened());
    }
    void pagesWithoutARunTakeTheMouse() {
        MainWindow window(
            {QStringLiteral("none"), m_folder.filePath("empty")}, m_folder.filePath("empty.ini"));
        window.resize(1280, 800);
        window.show();
        for (const Tab tab : {Tab::Run, Tab::Compare, Tab::WhatIf}) {
            window.tabs().select(tab);
            window.grab();
            const QList<QPointer<QWidget>> widgets = visibleWidgets();
            QVERIFY(widgets.size() > 10);
            for (const QPointer<QWidget>& widget : widgets)
                if (widget && widget->hasMouseTracking())
                    explore(*widget);
        }
    }
    void importsTracesAndThenABenchmark() {
        // moc cannot parse a raw string that spans lines.
        const std::string trace
            = R"([{"ph": "X", "name": "ProfilerStep#1", "ts": 0, "dur": 50000},)"
              R"({"ph": "X", "name": "gloo:all_reduce", "ts": 30000, "dur": 20000,)"
              R"("args": {"Input Dims": [[1000]]}}])";
        for (const char* name : {"rank-0.json", "rank-1.json", "rank-2.json", "old-rank-0.json"})
            writeFile(m_folder.filePath(name).toStdString(), trace);
        writeFile(m_folder.filePath("osu.txt").toStdString(),
            "# OSU MPI Allreduce Latency Test\n4096 25.00\n");
        MainWindow window(
            {QStringLiteral("none"), m_folder.filePath("runs")}, m_folder.filePath("import.ini"));
        window.show();
        const ClusterSettings& cluster = window.session().scenario().cluster;
        window.part<FileOpener>().open({m_folder.filePath("rank-1.json")});
        QTRY_COMPARE(cluster.workers, 3);
        auto* page = window.findChild<ImportPage*>();
        QVERIFY(std::ranges::any_of(page->findChildren<QLabel*>(), [](const QLabel* label) {
            return label->text().simplified().contains("measured 50 ms, replayed 50 ms");
        }));

        window.part<FileOpener>().open({m_folder.filePath("osu.txt")});
        auto* workers = page->findChild<QSpinBox*>();
        QTRY_VERIFY(workers->isVisible());
        QTest::keyClicks(workers, "16");
        QTest::keyClick(workers, Qt::Key_Return);
        QTRY_VERIFY(cluster.allreduceTable);
        QVERIFY(cluster.allreduceTable == AllreduceTable({16, {{4096, 25e-6}}}));
        QVERIFY(cluster.gradientBytes == 4000);
        emit page->whatIfRequested();
        QVERIFY(window.tabs().current() == Tab::WhatIf);
    }

    void labelsSayThatTheyArePlain() {
        MainWindow window(
            {QStringLiteral("none"), m_folder.filePath("runs")}, m_folder.filePath("labels.ini"));
        window.show();
        for (const QLabel* label : window.findChildren<QLabel*>())
            QVERIFY2(!label->isVisible() || label->textFormat() == Qt::PlainText,
                qPrintable(label->text()));
    }
};

QTEST_MAIN(ForeignFiles)
#include "tst_foreign_files.moc"
