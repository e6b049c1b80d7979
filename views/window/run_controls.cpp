// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/run_controls.h"

#include "views/charts/chart_catalog.h"
#include "views/setup/setup_panel.h"
#include "views/window/run_bar.h"

#include <QActionGroup>
#include <QApplication>
#include <QMainWindow>
#include <QMenu>

#include <utility>

namespace ringside {

RunControls::RunControls(Workbench& bench, RunBar* bar, const SetupPanel* setup)
    : QObject(bench.window)
    , m_bench(bench)
    , m_bar(bar)
    , m_setup(setup) {
    QMenu* menu = bench.menus.run;
    Session& session = bench.session;
    m_run = menu->addAction(tr("&Run"), this, &RunControls::start);
    m_run->setShortcut(QKeySequence(Qt::Key_F5));
    m_stop = menu->addAction(tr("&Stop"), this, &RunControls::stop);
    m_stop->setShortcut(QKeySequence(Qt::SHIFT | Qt::Key_F5));
    m_pause = menu->addAction(tr("&Pause"), bench.player, &LensPlayer::togglePlaying);
    m_pause->setShortcut(QKeySequence(Qt::Key_F6));
    m_finish = menu->addAction(tr("F&inish at full speed"), this, &RunControls::finish);
    m_finish->setShortcut(QKeySequence(Qt::Key_F7));
    addPaces(menu->addMenu(tr("Tr&aining pace")));
    connect(bench.tabs, &MainTabs::currentChanged, this, &RunControls::refresh);
    connectBar();
    connect(&session, &Session::simulationShortened, this, [this](const QString& explanation) {
        m_bench.say({.text = explanation, .isAboutNextRun = true});
    });
    connect(bench.player, &LensPlayer::playingChanged, this, &RunControls::passOnPause);
    connect(&session, &Session::stateChanged, this, [this, &session] {
        const bool running = session.state() == SessionState::Running;
        if (!std::exchange(m_running, running) && running && !m_bench.player->isPlaying())
            passOnPause();
    });
    connect(bench.navigator, &RunNavigator::grown, this, &RunControls::refresh);
    connect(&session.machines(), &JoinedMachines::changed, this, &RunControls::refresh);
}

void RunControls::connectBar() {
    Session& session = m_bench.session;
    connect(m_bar, &RunBar::runPressed, this, &RunControls::start);
    connect(m_bar, &RunBar::stopPressed, this, &RunControls::stop);

    connect(m_bar, &RunBar::finishPressed, this, &RunControls::finish);
    connect(&m_bench.results, &RunResults::outdated, this, [this, &session](int triggers) {
        if (session.state() == SessionState::Idle && (triggers & (OnEpochTime | OnAnswer)) != 0)
            refresh();
    });
    session.setPace(m_bench.settings.pace());
}

void RunControls::addPaces(QMenu* menu) {
    m_paces = new QActionGroup(this);
    const std::pair<double, QString> paces[]{{1, tr("Train in &real time")},
        {10, tr("Train &10 times as fast")}, {Session::fullSpeed, tr("Train at &full speed")}};
    for (const auto& [pace, text] : paces) {
        QAction* action = menu->addAction(text, this, [this, pace = pace] {
            m_bench.settings.setPace(pace);
            m_bench.session.setPace(pace);
        });
        action->setCheckable(true);
        action->setData(pace);
        action->setShortcut(Qt::CTRL | Qt::Key(Qt::Key_1 + m_paces->actions().size()));
        m_paces->addAction(action);
    }
}

void RunControls::start() {
    if (QWidget* typed = QApplication::focusWidget()) {
        typed->clearFocus();
        typed->setFocus();
    }
    m_bench.setup.commit();
    if (!m_bench.tabs->clickPrimaryButton() && m_bench.tabs->current() != Tab::Compare
        && canStart())
        m_bench.session.start();
}

void RunControls::stop() {
    m_bench.session.stop();
    emit stopped();
}

void RunControls::setSeriesRunning(bool running) {
    m_seriesRuns = running;
    refresh();
}

void RunControls::finish() {
    m_bench.session.finishNow();
    if (!m_bench.player->isPlaying())
        m_bench.navigator->followLatest();
}

void RunControls::passOnPause() {
    Session& session = m_bench.session;
    const bool paused = !m_bench.player->isPlaying();
    if (session.store().scenario().cluster.emulate)
        session.setPaused(paused);
    else if (session.state() == SessionState::Running && paused)
        m_bench.say({tr("Only the picture is paused: a measured run cannot wait.")});
    else if (session.state() == SessionState::Running)
        m_bench.notice->dismissTransient();
    refresh();
}

bool RunControls::canStart() const {
    // While a run stops the next one can be asked for already.
    const SessionState state = m_bench.session.state();
    return (state == SessionState::Idle || state == SessionState::Stopping) && m_setup->runnable();
}

void RunControls::refresh() {
    const Session& session = m_bench.session;
    const SessionState state = session.state();
    m_run->setEnabled(canStart() || m_bench.tabs->current() != Tab::Run);
    m_paces->setEnabled(session.scenario().cluster.emulate);
    for (QAction* action : m_paces->actions())
        action->setChecked(action->data().toDouble() == session.pace());
    m_stop->setEnabled(
        m_seriesRuns || state == SessionState::Starting || state == SessionState::Running);
    m_pause->setEnabled(m_bench.navigator->canPause());
    m_pause->setText(m_bench.player->isPlaying() ? tr("&Pause") : tr("Res&ume"));
    m_finish->setEnabled(session.canFinishNow());
    m_bar->showRun(m_bench.results, m_setup->runnable(), m_seriesRuns);
}

} // namespace ringside
