// SPDX-License-Identifier: GPL-3.0-or-later
// The keys of the menus work wherever the focus is, on every page.
#include "tests/support/layout_passes.h"
#include "tests/support/waiting.h"
#include "views/portable/lesson/prepared_lesson.h"
#include "views/window/compare_tab.h"
#include "views/window/lessons.h"
#include "views/window/main_window.h"
#include "views/window/menus.h"
#include "views/window/presentation.h"
#include "views/window/run_explanation.h"
#include "views/window/what_if_tab.h"

#include <QApplication>
#include <QComboBox>
#include <QHash>
#include <QMenuBar>
#include <QShortcut>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace ringside;

namespace {

/// One widget of each kind that can have the focus now.
QList<QWidget*> kindsOfFields(const QWidget& window) {
    QHash<QByteArray, QWidget*> kinds;
    for (QWidget* widget : window.findChildren<QWidget*>())
        if (widget->window() == &window && widget->isVisible() && widget->isEnabled()
            && widget->focusPolicy() != Qt::NoFocus && !widget->focusProxy()
            && !qobject_cast<QMenuBar*>(widget))
            kinds.insert(widget->metaObject()->className(), widget);
    return kinds.values();
}

} // namespace

class Keys : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;
    std::unique_ptr<MainWindow> m_window;

    QAction* actionOf(const QKeySequence& key) const {
        for (QAction* action : m_window->actions())
            if (action->shortcut() == key)
                return action;
        return nullptr;
    }
    /// Shows each page of the window in turn.
    void forEachPage(const std::function<void()>& check) {
        const std::function<void()> pages[]{[this] { m_window->part<EditMenu>().findSetting(); },
            [this] { m_window->part<WhatIfTab>().showExplore(); },
            [this] { m_window->part<RunExplanation>().explainRun(); },
            [this] { m_window->part<CompareTab>().showSweep(); },
            [this] { m_window->part<CompareTab>().showRace(); },
            [this] { m_window->part<CompareTab>().compare(); },
            [this] { m_window->tabs().select(Tab::Lessons); },
            [this] { m_window->part<Lessons>().open(0); },
            [this] { actionOf(QKeySequence(Qt::Key_F1))->trigger(); }};
        for (const auto& show : pages) {
            show();
            waitForLayout(20);
            QVERIFY(activate(*m_window));
            check();
        }
    }

    /// QWindow::isActive() is also true of a window whose child has the focus.
    static bool activate(QWidget& window) {
        window.raise();
        window.activateWindow();
        return QTest::qWaitFor(
            [&window] { return QApplication::activeWindow() == &window; }, hangTimeoutMs);
    }

private slots:
    void initTestCase() { QApplication::setQuitOnLastWindowClosed(false); }
    void init() {
        m_window = std::make_unique<MainWindow>(
            SessionPaths{QStringLiteral("none"), m_folder.filePath("runs")},
            m_folder.filePath("keys.json"));
        m_window->resize(1280, 720);
        m_window->show();
    }
    void cleanup() { m_window.reset(); }

    void menuKeysWorkEverywhere_data() {
        QTest::addColumn<int>("key");
        QTest::newRow("F5, run") << int(Qt::Key_F5);
        QTest::newRow("F6, pause") << int(Qt::Key_F6);
        QTest::newRow("F11, present") << int(Qt::Key_F11);
        QTest::newRow("Ctrl+E, export the chart") << (Qt::CTRL | Qt::Key_E).toCombined();
        QTest::newRow("Ctrl+Shift+S, save") << (Qt::CTRL | Qt::SHIFT | Qt::Key_S).toCombined();
        QTest::newRow("Ctrl+Shift+P, palette") << (Qt::CTRL | Qt::SHIFT | Qt::Key_P).toCombined();
    }
    void menuKeysWorkEverywhere() {
        QFETCH(int, key);
        const auto combination = QKeyCombination::fromCombined(key);
        QAction* action = actionOf(QKeySequence(combination));
        QVERIFY(action);
        // What it does is of no interest here.
        QObject::disconnect(action, &QAction::triggered, nullptr, nullptr);
        int pressed = 0;
        forEachPage([&] {
            for (QWidget* field : kindsOfFields(*m_window)) {
                action->setEnabled(true);
                field->setFocus();
                const QSignalSpy heard(action, &QAction::triggered);
                QTest::keyClick(field, combination.key(), combination.keyboardModifiers());
                QVERIFY2(heard.count() == 1, field->metaObject()->className());
                ++pressed;
            }
        });
        QVERIFY2(pressed > 30, qPrintable(QString::number(pressed)));
    }

    void tabLeadsFromTheSearchToItsResult() {
        QVERIFY(activate(*m_window));
        m_window->part<EditMenu>().findSetting("warmup_epochs");
        QTest::keyClick(m_window->focusWidget(), Qt::Key_Tab);
        QCOMPARE(m_window->focusWidget()->accessibleName(), "Warm-up");
        QTest::keyClick(m_window->focusWidget(), Qt::Key_Backtab);
        QCOMPARE(m_window->focusWidget()->accessibleName(), "Find a setting");
    }

    void noPageOpensASecondWindow() {
        forEachPage([this] {
            for (const QWidget* window : QApplication::topLevelWidgets())
                QVERIFY2(window == m_window.get() || !window->isVisible(),
                    window->metaObject()->className());
        });
    }

    void escapeClosesTheDrawerFromAnyControl() {
        QVERIFY(activate(*m_window));
        m_window->part<EditMenu>().findSetting();
        for (QWidget* field : kindsOfFields(*m_window)) {
            m_window->part<EditMenu>().findSetting();
            field->setFocus();
            QTest::keyClick(field, Qt::Key_Escape);
            QVERIFY2(m_window->tabs().drawer().isHidden(), field->metaObject()->className());
        }
    }

    void escLeavesPresentAfterTheMessage() {
        QVERIFY(activate(*m_window));
        m_window->part<Presentation>().set(true);
        m_window->bench().say({"Words.", true});
        QTest::keyClick(m_window.get(), Qt::Key_Escape);
        QVERIFY(
            m_window->part<Presentation>().isOn() && m_window->bench().notice->text().isEmpty());
        QTest::keyClick(m_window.get(), Qt::Key_Escape);
        QVERIFY(!m_window->part<Presentation>().isOn());
    }
};

QTEST_MAIN(Keys)
#include "tst_keys.moc"
