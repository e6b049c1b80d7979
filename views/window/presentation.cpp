// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/presentation.h"

#include "views/charts/chart_column.h"
#include "views/hall/hall_view.h"
#include "views/portable/scenario/result_names.h"
#include "views/portable/words/number_text.h"
#include "views/stage/stage_view.h"
#include "views/widgets/enlarged.h"
#include "views/widgets/screen_room.h"
#include "views/window/lecture_view.h"
#include "views/window/run_page.h"

#include <QApplication>
#include <QMainWindow>
#include <QMenu>
#include <QScreen>

namespace ringside {

namespace {

/// The largest font scale at which a tab that fits 1280x720 in a window fits the full screen.
double presentationScale(const QSize& screen) {
    return std::max(1.15, std::min(screen.width() / 1280.0, screen.height() / 720.0));
}

} // namespace

Presentation::Presentation(Workbench& bench, RunPage* page, LectureView* lecture)
    : QObject(bench.window)
    , m_bench(bench)

    , m_page(page)
    , m_lecture(lecture)
    , m_action(bench.menus.view->addAction(tr("Prese&nt"), this, &Presentation::toggle)) {
    m_action->setShortcut(QKeySequence(Qt::Key_F11));
    m_action->setCheckable(true);
    lecture->menu()->addAction(m_action);
    connect(bench.navigator, &RunNavigator::grown, this, &Presentation::refreshAudience);
    connect(page->charts(), &ChartColumn::totalsChanged, this, &Presentation::refreshAudience);
}

void Presentation::toggle(bool on) {
    QScreen* other
        = m_on || m_bench.tabs->current() != Tab::Run ? nullptr : screenBeside(*m_bench.window);
    if (other || hasAudience())
        return showAudience(on ? other : nullptr);
    set(on);
}

void Presentation::set(bool on) {
    if (on == m_on)
        return;
    m_on = on;
    m_action->setChecked(on);
    QMainWindow& window = *m_bench.window;
    m_lecture->setFullScreen(on);
    m_bench.appearance.setMinTextScale(on ? presentationScale(window.screen()->size()) : 1);
    // Hidden pages count for the window's minimum size, so leaving waits for their smaller fonts.
    if (on)
        applyWindowState();
    else
        m_bench.window->afterRestyling(this, [this] { applyWindowState(); });
}

void Presentation::applyWindowState() {
    QMainWindow& window = *m_bench.window;
    if (!m_on) // updates the minimum size
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    window.setWindowState(window.windowState().setFlag(Qt::WindowFullScreen, m_on));
    if (!m_on)
        fitToScreen(window);
}

bool Presentation::hasAudience() const {
    return m_audience && m_audience->isVisible();
}

/// Null takes it away.
void Presentation::showAudience(QScreen* screen) {
    if (!m_audience) {
        m_audience = new HallView;
        m_audience->setParent(m_bench.window, Qt::Window);
        m_audience->setAttribute(Qt::WA_ShowWithoutActivating); // the keys stay here
        m_bench.appearance.dress(m_audience);
        connect(
            m_bench.player, &LensPlayer::momentChanged, m_audience, qOverload<>(&QWidget::update));
    }
    m_audience->setLastRow(m_bench.settings.lastRow());
    refreshAudience();
    if (screen)
        m_audience->showOn(screen);
    else
        m_audience->hide();
    m_action->setChecked(screen != nullptr);
}

void Presentation::refreshAudience() {
    if (!m_audience)
        return;
    const DisplayedRun run = m_bench.shownRun();
    const Scenario& scenario = run.settings();
    HallPage page;
    page.headline = mainSettings(scenario).join(QStringLiteral(" · "));
    page.hue = m_bench.appearance.theme().hue(scenario.architecture.kind);
    page.picture = [this](QPainter& painter, const QRectF& area, double words) {
        paintEnlarged(painter, area, 0.82 * words, [this](QPainter& inner, const QRectF& room) {
            m_page->animation()->paint(inner, room, true);
        });
    };
    if (const TriedRow* row = m_page->charts()->tried().displayed(); row && row->seconds) {
        page.numberTitle = row->perStep ? tr("Step time") : tr("Epoch time");
        page.number = durationText(*row->seconds);
    }
    m_audience->setPage(page);
}

} // namespace ringside
