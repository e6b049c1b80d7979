// SPDX-License-Identifier: GPL-3.0-or-later
// What somebody has made is there at the next start.
#include "tests/support/waiting.h"
#include "views/window/main_window.h"

#include <QAction>
#include <QApplication>
#include <QDir>
#include <QFile>
#include <QMenu>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace ringside;

class KeptWork : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;

    std::unique_ptr<MainWindow> makeWindow() {
        auto window = std::make_unique<MainWindow>(
            SessionPaths{QStringLiteral("none"), m_folder.filePath("runs")},
            m_folder.filePath(QStringLiteral("%1.json").arg(QTest::currentTestFunction())));
        window->show();
        return window;
    }

private slots:
    void initTestCase() { QApplication::setQuitOnLastWindowClosed(false); }

    void theSetupIsAsItWasLeft() {
        Scenario edited;
        {
            auto window = makeWindow();
            edited = window->session().scenario();
            edited.architecture.kind = ArchitectureKind::Ps;
            edited.training.epochs = 7;
            window->bench().setup.edit(edited);
            edited = window->session().scenario();
            QCOMPARE(edited.name, std::string("Parameter server, 4 workers")); // no first-run now
            Scenario chosen = edited;
            chosen.name = "Mine";
            window->bench().setup.edit(chosen);
            chosen.cluster.workers = 6;
            window->bench().setup.edit(chosen);
            edited = window->session().scenario();
            QCOMPARE(edited.name, std::string("Mine"));
            window->saveSettings();
        }
        QVERIFY(makeWindow()->session().scenario() == edited);
        WindowSettings(m_folder.filePath("theSetupIsAsItWasLeft.json")).setup = "damaged";
        QCOMPARE(makeWindow()->session().scenario().training.epochs, 20);
    }

    /// Also when it was opened from another folder, by a relative path.
    void whatWasOpenedIsFoundAgain() {
        const QString file = m_folder.filePath("R&D.json");
        QFile scenario(file);
        QVERIFY(scenario.open(QIODevice::WriteOnly) && scenario.write("{}") > 0);
        scenario.close();
        auto window = makeWindow();
        QSignalSpy opened(&window->session(), &Session::fileOpened);
        window->session().open(QDir().relativeFilePath(file));
        QVERIFY(opened.wait(hangTimeoutMs));
        QAction* entry = nullptr;
        QMenu* recent = nullptr;
        for (QMenu* menu : window->findChildren<QMenu*>())
            for (QAction* action : menu->actions())
                if (action->toolTip() == file) {
                    entry = action;
                    recent = menu;
                }
        QVERIFY(entry && entry->isEnabled());
        QCOMPARE(entry->iconText(), "R&D.json"); // the text without its mnemonic
        QVERIFY(QFile::remove(file));
        emit recent->aboutToShow();
        QTRY_VERIFY(!entry->isEnabled());
    }
};

QTEST_MAIN(KeptWork)
#include "tst_kept_work.moc"
