// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/theme/screen_saver.h"
#include "views/widgets/window_mirror.h"
#include "views/window/workbench.h"

#include <QObject>

#include <optional>

class QPushButton;

namespace ringside {

class AudienceScreen;
class ConsoleWindow;
class RunBar;
class RunPage;
class SetupBar;

/// Presentation mode: full screen, larger type, no menus and no screen saver. A second display
/// shows the same, and gives the window's contents its aspect ratio.
class Presentation : public QObject {
    Q_OBJECT
public:
    Presentation(Workbench& bench, RunPage* page, SetupBar* setupBar, RunBar* runBar);

    void set(bool on);
    bool isOn() const { return m_on; }
    /// A visible presenter console has the answers, so its audience screen replaces the mirror.
    void setConsole(ConsoleWindow* visible);
    /// For leaving the visible console. Its return restores this mode and its audience screen.
    void presentUntilConsoleReturns();

signals:
    void toggled(bool on);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void makeMenu();
    void arrange(Tab tab);
    void scaleRunPage();
    void applyWindowState();
    void fitContents();
    void scaleOtherPages();

    Workbench& m_bench;
    RunPage* m_page;
    SetupBar* m_setupBar;
    RunBar* m_runBar;
    QPushButton* m_menuButton; ///< stands in for the hidden tabs and menu bar
    ScreenSaverInhibitor m_saver;
    QAction* m_action;
    WindowMirror m_mirror;
    AudienceScreen* m_display;
    ConsoleWindow* m_console = nullptr;
    struct ConsoleState {
        bool wasPresenting, hadAudienceScreen;
    };
    std::optional<ConsoleState> m_leftConsole;
    bool m_on = false;
    bool m_showsRun = false; ///< on, and the Run tab is current
};

} // namespace ringside
