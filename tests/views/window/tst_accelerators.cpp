// SPDX-License-Identifier: GPL-3.0-or-later
// Alt and a letter do one thing in each window, dialog and menu, in every language.
#include "tests/support/layout_passes.h"
#include "tests/support/open_file.h"
#include "tests/support/window_texts.h"
#include "tests/views/session/recorded_run.h"
#include "views/library/marks_dialog.h"
#include "views/portable/lesson/prepared_lesson.h"
#include "views/window/compare_tab.h"
#include "views/window/exports.h"
#include "views/window/fork_dialog.h"
#include "views/window/lessons.h"
#include "views/window/main_window.h"
#include "views/window/menus.h"
#include "views/window/run_explanation.h"
#include "views/window/what_if_tab.h"
#include "views/words/window_language.h"

#include <QAbstractButton>
#include <QApplication>
#include <QGroupBox>
#include <QLabel>
#include <QMenuBar>
#include <QTabBar>
#include <QTemporaryDir>
#include <QTest>

using namespace ringside;

namespace {

/// Texts that claim a letter which one before them has.
QStringList clashesAmong(const QStringList& texts) {
    QStringList clashes;
    QHash<QString, QString> taken;
    for (const QString& text : texts) {
        const QString key = QKeySequence::mnemonic(text).toString();
        if (!key.isEmpty() && taken.contains(key))
            clashes << QStringLiteral("\"%1\" and \"%2\"").arg(taken.value(key), text);
        taken.insert(key, text);
    }
    return clashes;
}

QStringList textsOf(const QList<QAction*>& actions) {
    QStringList texts;
    for (const QAction* action : actions)
        texts << action->text();
    return texts;
}

/// What Alt reaches in a window.
QStringList textsOf(const QWidget& window) {
    QStringList texts;
    const auto counts
        = [&](const QWidget* widget) { return widget->window() == &window && widget->isVisible(); };
    for (const QAbstractButton* button : window.findChildren<QAbstractButton*>())
        if (counts(button))
            texts << button->text();
    for (const QLabel* label : window.findChildren<QLabel*>())
        if (counts(label) && label->buddy())
            texts << label->text();
    for (const QGroupBox* box : window.findChildren<QGroupBox*>())
        if (counts(box))
            texts << box->title();
    for (const QTabBar* tabs : window.findChildren<QTabBar*>())
        for (int tab = 0; counts(tabs) && tab < tabs->count(); ++tab)
            texts << tabs->tabText(tab);
    for (const QMenuBar* bar : window.findChildren<QMenuBar*>())
        if (counts(bar))
            texts += textsOf(bar->actions());
    return texts;
}

QStringList clashesInMenus(const QWidget& window) {
    QStringList clashes;
    for (const QMenu* menu : window.findChildren<QMenu*>())
        for (const QString& clash : clashesAmong(textsOf(menu->actions())))
            clashes << QStringLiteral("menu %1: %2").arg(menu->title(), clash);
    return clashes;
}

/// Shows each page and dialog in turn.
void visitEverything(MainWindow& main, const std::function<void()>& check) {
    std::vector<std::function<void()>> stops{[&] { main.part<EditMenu>().findSetting(); }};
    for (int index = 0; index <= int(ExportKind::Page); ++index)
        stops.emplace_back([&main, index] { main.part<Exports>().open(ExportKind(index)); });
    for (int index = 0; index < 2; ++index)
        stops.emplace_back([&main, index] { main.part<WhatIfTab>().select(index); });
    ForkParent parent;
    parent.run.samples = 4000;
    parent.rounds = 10;
    stops.insert(stops.end(),
        {[&] { main.part<CompareTab>().showSweep(); }, [&] { main.part<CompareTab>().showRace(); },
            [&] { main.part<RunExplanation>().explainRun(); },
            [&] { main.tabs().select(Tab::Lessons); }, [&] { main.part<Lessons>().open(0); },
            [&] { main.part<ClusterMenu>().showMachines(); },
            [&] { main.part<EditMenu>().showSettings(); },
            [&] { (new MarksDialog({}, &main))->show(); },
            [&] { (new ForkDialog(parent, 7, &main))->open(); }});
    for (const auto& show : stops) {
        show();
        waitForLayout(10);
        check();
    }
}

} // namespace

class Accelerators : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;

private slots:
    void initTestCase() { QApplication::setQuitOnLastWindowClosed(false); }

    void aClashIsFound() {
        QVERIFY(clashesAmong({"&Open", "C&lose", "Save"}).isEmpty());
        QCOMPARE(clashesAmong({"&Open", "C&lose", "P&lot"}),
            QStringList{QStringLiteral("\"C&lose\" and \"P&lot\"")});
    }

    void everyLetterDoesOneThing_data() {
        QTest::addColumn<QString>("language");
        for (const QString& code : languages())
            QTest::newRow(qPrintable(code)) << code;
    }

    void everyLetterDoesOneThing() {
        QFETCH(QString, language);
        const WindowTexts texts(language);
        QVERIFY(texts.loaded);
        MainWindow main({"none", m_folder.filePath("runs")}, m_folder.filePath("settings.json"));
        main.show();
        const QString run = m_folder.filePath(language + ".ringside");
        record(smallScenario(ArchitectureKind::Ring, 4, true, 12), run);
        openAndWait(main.session(), run);
        QVERIFY(main.bench().player->hasSlice());
        QStringList clashes;
        visitEverything(main, [&] {
            for (const QWidget* window : QApplication::topLevelWidgets())
                for (const QString& clash : clashesAmong(textsOf(*window)))
                    clashes << window->windowTitle() + ": " + clash;
        });
        clashes += clashesInMenus(main);
        clashes.removeDuplicates();
        QVERIFY2(clashes.isEmpty(), qPrintable(clashes.join(QLatin1Char('\n'))));
    }
};

QTEST_MAIN(Accelerators)
#include "tst_accelerators.moc"
