// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/presentation.h"

#include "views/hall/console_window.h"
#include "views/setup/setup_bar.h"
#include "views/theme/desktop_scheme.h"
#include "views/theme/system_font.h"
#include "views/widgets/audience_screen.h"
#include "views/widgets/headline.h"
#include "views/widgets/screen_room.h"
#include "views/window/run_bar.h"
#include "views/window/run_page.h"
#include "views/window/status_strip.h"
#include "views/window/tab_rail.h"

#include <QActionGroup>
#include <QCoreApplication>
#include <QMenu>
#include <QMenuBar>
#include <QPushButton>
#include <QScreen>

#include <algorithm>
#include <utility>

namespace ringside {

namespace {

/// The largest font scale at which a tab that fits 1280x720 in a window fits the full screen.
double presentationScale(const QSize& screen) {
    return std::max(1.15, std::min(screen.width() / 1280.0, screen.height() / 720.0));
}

/// The smallest text of the Run tab, in pixels. `backRow` is its distance in screen heights.
int presentedTextPixels(const QSize& screen, int backRow) {
    const double scale = std::min(screen.width() / 1024.0, screen.height() / 720.0);
    return qRound(scale * (9 + 1.5 * backRow));
}

} // namespace

Presentation::Presentation(Workbench& bench, RunPage* page, SetupBar* setupBar, RunBar* runBar)
    : QObject(bench.window)
    , m_bench(bench)
    , m_page(page)
    , m_setupBar(setupBar)
    , m_runBar(runBar)
    , m_menuButton(new QPushButton(tr("Menu")))
    , m_saver(DesktopScheme::sessionBus())
    , m_action(bench.menus.view->addAction(tr("Prese&nt"), this, &Presentation::set))
    , m_mirror(bench.window)
    , m_display(new AudienceScreen(&m_mirror, bench.window, AudienceScreen::WhenShared::Hide)) {
    m_action->setShortcut(QKeySequence(Qt::Key_F11));
    m_action->setCheckable(true);
    makeMenu();
    bench.window->setObjectName(QStringLiteral("main"));
    for (QWidget* part : QWidgetList{setupBar, page, m_menuButton->menu()})
        part->setObjectName(QStringLiteral("presented"));
    m_mirror.setWindowTitle(tr("Audience screen"));
    m_mirror.setAccessibleName(m_mirror.windowTitle());
    connect(m_display, &AudienceScreen::changed, this, &Presentation::fitContents);
    connect(bench.tabs, &MainTabs::aboutToChange, this, &Presentation::arrange);
    connect(&bench.appearance, &Appearance::changed, this, &Presentation::scaleRunPage);
    connect(&bench.tabs->drawer(), &Drawer::changed, this, &Presentation::scaleOtherPages);
    bench.window->installEventFilter(this);
}

void Presentation::makeMenu() {
    auto* menu = new QMenu(m_bench.window);
    const QTabBar* tabs = m_bench.tabs->rail();
    for (int index = 1; index < tabs->count(); ++index)
        menu->addAction(
            tabs->tabText(index), this, [this, index] { m_bench.tabs->select(Tab(index)); });
    menu->addSeparator();
    for (const char* name : {"undo", "redo", "scalingRuns", "newList", "export", "library"})
        menu->addAction(m_bench.window->findChild<QAction*>(QLatin1String(name)));
    menu->addSeparator();
    menu->addAction(tr("All settings"), m_setupBar, &SetupBar::moreWanted);
    menu->addAction(tr("Reset"), m_setupBar, &SetupBar::resetWanted);
    QMenu* distances = menu->addMenu(tr("Back row")); // lessons have the same setting
    auto* group = new QActionGroup(distances);
    for (const int heights : {4, 6, 8}) {
        QAction* action
            = distances->addAction(tr("%1 × screen height").arg(heights), this, [this, heights] {
                  m_bench.settings.setLastRow(heights);
                  scaleRunPage();
              });
        group->addAction(action)->setCheckable(true);
        connect(distances, &QMenu::aboutToShow, action,
            [this, action, heights] { action->setChecked(m_bench.settings.lastRow() == heights); });
    }
    menu->addAction(m_action);
    m_menuButton->setMenu(menu);
    m_menuButton->setObjectName(QStringLiteral("compact"));
    m_menuButton->setFocusPolicy(Qt::TabFocus); // after a click, Space still pauses
    m_page->addControl(m_menuButton);
    m_menuButton->hide();
}

void Presentation::arrange(Tab tab) {
    const bool showsRun = m_on && tab == Tab::Run;
    m_runBar->setBrief(m_on);
    if (std::exchange(m_showsRun, showsRun) == showsRun)
        return;
    m_menuButton->setVisible(showsRun);
    m_bench.tabs->rail()->parentWidget()->setVisible(!showsRun);
    m_setupBar->setBrief(showsRun);
    scaleRunPage();
    scaleOtherPages();
}

/// A rule with two IDs overrides every other font size.
void Presentation::scaleRunPage() {
    const QWidget& window = *m_bench.window;
    // The window manager resizes the window later, and one change of the font is enough.
    const QSize size = window.screen()->size().shrunkBy(window.contentsMargins());
    const int backRow = m_bench.settings.lastRow();
    m_page->status()->headline()->setLargestSize(
        m_showsRun ? qRound(backRowPixels(size.height(), backRow)) : 0);
    const int pixels = std::max(presentedTextPixels(size, backRow),
        qRound(baseFontPixels * m_bench.appearance.textScale()));
    const QString rule = QStringLiteral("#main #presented, #main #presented QWidget, "
                                        "#main #presented QTabBar::tab { font-size: %1px; }");
    m_bench.window->setExtraRules(m_showsRun ? rule.arg(pixels) : QString());
}

/// The menus' keys go on working while the menu bar is hidden: the window has their actions too.
void Presentation::set(bool on) {
    if (on == m_on)
        return;
    m_on = on;
    m_action->setChecked(on);
    if (on)
        fitContents();
    m_bench.window->menuBar()->setVisible(!on);
    m_page->setPresenting(on);
    emit toggled(on);
    m_bench.window->restyleOnce([this] {
        arrange(m_bench.tabs->current());
        m_on ? scaleOtherPages() : m_bench.appearance.setMinTextScale(1);
    });
    if (m_bench.tabs->current() == Tab::Run)
        m_page->setFocus();
    // Hidden pages count for the window's minimum size, so leaving waits for their smaller fonts.
    if (on)
        applyWindowState();
    else
        m_bench.window->afterRestyling(this, [this] { applyWindowState(); });
    setConsole(m_console);
}

void Presentation::setConsole(ConsoleWindow* visible) {
    if (m_on && m_console && !visible)
        m_console->hall().close();
    m_console = visible;
    m_saver.setActive(m_on || visible);
    m_display->setOn(m_on && !visible);
    if (m_on && visible && !m_leftConsole && screenBeside(*m_bench.window))
        visible->showHall();
    fitContents();
    if (visible && m_leftConsole) {
        const ConsoleState state = *m_leftConsole;
        m_leftConsole.reset();
        set(state.wasPresenting);
        if (state.hadAudienceScreen)
            visible->showHall();
    }
}

void Presentation::presentUntilConsoleReturns() {
    const ConsoleState state{m_on, m_console && m_console->hall().isVisible()};
    set(true);
    m_leftConsole = state;
}

void Presentation::applyWindowState() {
    QMainWindow& window = *m_bench.window;
    if (!m_on) // updates the minimum size
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    window.setWindowState(window.windowState().setFlag(Qt::WindowFullScreen, m_on));
    if (!m_on)
        fitToScreen(window);
}

/// Restyling the window is slow, and the Run tab has its own font, so this waits until
/// something else is shown.
void Presentation::scaleOtherPages() {
    if (!m_on || (m_showsRun && !m_bench.tabs->drawer().currentPage()))
        return;
    const QWidget& window = *m_bench.window;
    m_bench.appearance.setMinTextScale(
        presentationScale(window.screen()->size().shrunkBy(window.contentsMargins())));
}

void Presentation::fitContents() {
    constexpr QSize smallest(1024, 720);
    QWidget& window = *m_bench.window;
    const QSize whole = window.screen()->size();
    const QScreen* other = m_on && !m_console ? screenBeside(window) : nullptr;
    const QSize used = other
        ? other->size().scaled(whole, Qt::KeepAspectRatio).expandedTo(smallest).boundedTo(whole)
        : whole;
    const QSize margin = (whole - used) / 2;
    window.setContentsMargins(margin.width(), margin.height(), margin.width(), margin.height());
    if (m_on && m_bench.appearance.minTextScale() > presentationScale(used))
        m_bench.appearance.setMinTextScale(presentationScale(used));
}

bool Presentation::eventFilter(QObject*, QEvent* event) {
    if (m_on && event->type() == QEvent::Resize)
        fitContents();
    if (m_showsRun
        && (event->type() == QEvent::Resize || event->type() == QEvent::ContentsRectChange))
        scaleRunPage();
    return false;
}

} // namespace ringside
