// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/main_window.h"

#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"
#include "views/charts/chart_column.h"
#include "views/inspector/inspector_view.h"
#include "views/library/library_panel.h"
#include "views/setup/setup_bar.h"
#include "views/setup/setup_panel.h"
#include "views/theme/focus_indicator.h"
#include "views/widgets/overflow_area.h"
#include "views/widgets/screen_room.h"
#include "views/widgets/wheel_guard.h"
#include "views/window/auto_calibration.h"
#include "views/window/compare_tab.h"
#include "views/window/exports.h"
#include "views/window/file_opener.h"
#include "views/window/focus_order.h"
#include "views/window/forks.h"
#include "views/window/kept_runs.h"
#include "views/window/lessons.h"
#include "views/window/live_changes.h"
#include "views/window/menus.h"
#include "views/window/order_menus.h"
#include "views/window/presentation.h"
#include "views/window/presenter_remote.h"
#include "views/window/python_runs.h"
#include "views/window/run_bar.h"
#include "views/window/run_controls.h"
#include "views/window/run_explanation.h"
#include "views/window/run_page.h"
#include "views/window/run_place.h"
#include "views/window/saved_results.h"
#include "views/window/scaling_runs.h"
#include "views/window/status_strip.h"
#include "views/window/tab_rail.h"
#include "views/window/table_import.h"
#include "views/window/what_if_tab.h"

#include <QApplication>
#include <QCloseEvent>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QMenuBar>
#include <QMimeData>
#include <QUrl>
#include <QVBoxLayout>

#include <algorithm>

namespace ringside {

MainWindow::MainWindow(const SessionPaths& paths, const QString& settingsFile)
    : m_bench(this, paths, settingsFile)
    , m_setupBar(new SetupBar)
    , m_runBar(new RunBar)
    , m_runPage(new RunPage(m_bench))
    , m_setup(new SetupPanel)
    , m_library(new LibraryPanel(paths.runs, paths.library))
    , m_inspector(new InspectorView(&m_bench.selection, m_bench.navigator)) {
    setAcceptDrops(true);
    QApplication::instance()->installEventFilter(new WheelGuard(this)); // for all its windows
    QApplication::instance()->installEventFilter(new FocusIndicator(this));
    makeMenus();
    arrange();
    makeParts();
    connectViews();
    addKeys();
    m_bench.setup.restore();
    part<EditMenu>().takeSettings();
    if (!restoreGeometry(m_bench.settings.geometry()))
        resize(QSize(1440, 900) * m_bench.appearance.textScale());
    fitToScreen(*this);
    m_library->refresh();
    m_runPage->setFocus();
}

MainWindow::~MainWindow() {
    part<Presentation>().set(false);
    hide(); // the pages' hide events use the workbench
}

void MainWindow::arrange() {
    auto* topBar = new QWidget;
    topBar->setObjectName(QStringLiteral("topBar"));
    auto* row = new QHBoxLayout(topBar);
    row->setContentsMargins(8, 2, 10, 3);
    row->addWidget(m_setupBar);
    QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Preferred); // its text moves nothing
    policy.setRetainSizeWhenHidden(true);
    m_runBar->setSizePolicy(policy);
    m_setupBar->addToFirstRow(m_runBar);
    m_setupBar->addToSecondRow(m_runPage->controls());
    tabs().setBars(topBar, m_bench.notice);
    m_runPage->setAttribute(Qt::WA_StyledBackground);
    tabs().setPage(Tab::Run, m_runPage);
    setCentralWidget(new OverflowArea(&tabs()));
    connect(&tabs(), &MainTabs::aboutToChange, this, [this, topBar](Tab tab) {
        m_bench.setup.setExploring(tab == Tab::WhatIf);
        topBar->setVisible(tab != Tab::Lessons);
        m_runBar->setVisible(tab != Tab::Compare);
        m_runPage->controls()->setVisible(tab == Tab::Run);
        if (tab == Tab::Lessons)
            m_bench.notice->dismissTransient();
    });
    tabs().addCommands(m_bench.menus.view, m_bench.menus.unlisted);
    m_runPage->addCommands(m_bench.menus.view);
    tabs().drawer().addPage(m_setup, 448);
    addDrawerPage(m_library, tr("&Library"), Qt::Key_L, 448)
        ->setObjectName(QStringLiteral("library"));
    addDrawerPage(m_inspector, tr("&Inspector"), Qt::Key_I, 448);
    m_bench.menus.view->addSeparator();
    Appearance& appearance = m_bench.appearance;
    appearance.dress(tabs().rail());
    appearance.dress(m_setupBar);
    appearance.dress(m_runPage->status());
    appearance.dress(m_library);
    connect(&appearance, &Appearance::changed, this,
        [this, &appearance] { m_runBar->setAccent(appearance.accent()); });
}

QAction* MainWindow::addDrawerPage(QWidget* page, const QString& title, Qt::Key key, int width) {
    Drawer& drawer = tabs().drawer();
    QAction* action
        = m_bench.menus.view->addAction(title, this, [&drawer, page] { drawer.toggle(page); });
    action->setShortcut(Qt::CTRL | key);
    action->setCheckable(true);
    connect(&drawer, &Drawer::changed, action,
        [&drawer, action, page] { action->setChecked(drawer.currentPage() == page); });
    page->setWindowTitle(action->iconText());
    drawer.addPage(page, width);
    tabs().addRailButton(action);
    return action;
}

void MainWindow::makeMenus() {
    QMenuBar* bar = menuBar();
    m_bench.menus = {bar->addMenu(tr("&File")), bar->addMenu(tr("&Edit")),
        bar->addMenu(tr("&Run", "menu")), bar->addMenu(tr("&View")), bar->addMenu(tr("&Lessons")),
        bar->addMenu(tr("&Help")), bar->addMenu(tr("Go to"))};
    m_bench.menus.unlisted->menuAction()->setVisible(false);
}

/// What the window can do. Each part adds its entries to the menus, which have them in this order.
void MainWindow::makeParts() {
    ChartColumn* charts = m_runPage->charts();
    StatusStrip* status = m_runPage->status();
    auto* opener = new FileOpener(m_bench);
    auto* python = new PythonRuns(m_bench, m_runPage);
    new FileMenu(m_bench, opener);
    new TableImport(m_bench);
    new Exports(m_bench, charts);
    new LiveChanges(m_bench);
    auto* edit = new EditMenu(m_bench, m_setup, m_setupBar);
    auto* controls = new RunControls(m_bench, m_runBar, m_setup);
    auto* calibration = new AutoCalibration(m_bench);
    auto* scaling = new ScalingRuns(m_bench, charts, calibration);
    new SavedResults(m_bench, charts->chooser());
    new ClusterMenu(m_bench);
    auto* compare = new CompareTab(m_bench, m_library, m_setupBar);
    auto* whatIf = new WhatIfTab(m_bench);
    auto* explanation = new RunExplanation(m_bench);
    auto* runs = new KeptRuns(m_bench, m_library);
    auto* forks = new Forks(m_bench, runs);
    new OrderMenus(m_bench, m_runPage->animation(), m_inspector, forks);
    m_bench.menus.view->addSeparator();
    m_bench.appearance.addMenu(m_bench.menus.view);
    auto* presentation = new Presentation(m_bench, m_runPage, m_setupBar, m_runBar);
    connect(presentation, &Presentation::toggled, compare, &CompareTab::setPresenting);
    new PresenterRemote(m_bench, compare, presentation);
    new RunPlace(m_bench, m_runPage->timeline());
    auto* lessons = new Lessons(m_bench);
    connect(lessons, &Lessons::consoleChanged, presentation, &Presentation::setConsole);
    connect(lessons, &Lessons::presentationRequested, presentation,
        &Presentation::presentUntilConsoleReturns);
    new HelpMenu(m_bench, edit);
    m_bench.preloader.addPage(m_setup);
    m_bench.menus.file->addSeparator();
    m_bench.menus.file->addAction(tr("&Quit"), this, &QWidget::close)
        ->setShortcut(QKeySequence::Quit);

    connect(opener, &FileOpener::whatIfRequested, whatIf, &WhatIfTab::showExplore);
    connect(opener, &FileOpener::layoutsRequested, whatIf, &WhatIfTab::showLayouts);
    connect(opener, &FileOpener::pythonFileChosen, python, &PythonRuns::open);
    connect(python, &PythonRuns::opened, opener, &FileOpener::imported);
    connect(forks, &Forks::compareWanted, compare, &CompareTab::compare);
    connect(whatIf, &WhatIfTab::runKept, runs, &KeptRuns::refresh);
    connect(m_library, &LibraryPanel::measurementRequested, scaling, &ScalingRuns::showMeasurement);
    connect(opener, &FileOpener::measurementChosen, scaling, &ScalingRuns::openMeasurement);
    connect(scaling, &ScalingRuns::opened, opener, &FileOpener::imported);
    connect(scaling, &ScalingRuns::runKept, runs, &KeptRuns::refresh);
    connect(scaling, &ScalingRuns::progressed, status, &StatusStrip::setProgress);
    connect(scaling, &ScalingRuns::progressed, controls,
        [controls](const QString& text) { controls->setSeriesRunning(!text.isEmpty()); });
    connect(controls, &RunControls::stopped, scaling, &ScalingRuns::stop);
    connect(scaling, &ScalingRuns::modelTested, status, &StatusStrip::setModelTest);
    connect(scaling, &ScalingRuns::busy, status, &StatusStrip::setElsewhere);
    connect(calibration, &AutoCalibration::busy, status, &StatusStrip::setElsewhere);
    connect(compare, &CompareTab::busy, status, &StatusStrip::setElsewhere);
    connect(scaling, &ScalingRuns::measuringChanged, compare, &CompareTab::setMeasuring);
    connect(whatIf, &WhatIfTab::pairWanted, compare, &CompareTab::showSetup);
    connect(whatIf, &WhatIfTab::compareWanted, compare, &CompareTab::addVariants);
    connect(charts, &ChartColumn::explainWanted, explanation, &RunExplanation::explainFile);
    connect(charts, &ChartColumn::restoreWanted, &m_bench.setup, &SetupEdits::returnTo);
    connect(charts, &ChartColumn::comparisonWanted, compare, &CompareTab::compareScenarios);
    connect(explanation, &RunExplanation::hostCalibrated, calibration, &AutoCalibration::adopt);
    connect(status, &StatusStrip::priceWanted, &tabs().drawer(), &Drawer::dismiss);
    connect(status, &StatusStrip::explainWanted, explanation, &RunExplanation::explainRun);
    connect(explanation, &RunExplanation::adviceWanted, whatIf,
        [whatIf](const std::optional<Scenario>& scenario) {
            scenario ? whatIf->advise(*scenario) : whatIf->showExplore();
        });
}

void MainWindow::connectViews() {
    const Session& session = m_bench.session;
    connect(&session, &Session::runReplaced, this, [this] { tabs().select(Tab::Run); });
    connect(&session, &Session::runLeaves, m_bench.notice, &WindowNotice::endRun);
    connect(&session, &Session::recordLost, this, [this](const QString& sentence) {
        m_bench.say({tr("%1 The partial run is saved.").arg(sentence), true});
    });
    connect(&session, &Session::stateChanged, this, [this, &session] {
        if (session.state() == SessionState::Idle && m_closing)
            QApplication::quit();
    });
    connect(&m_bench.setup, &SetupEdits::unkept, this, [this](const QString& sentence) {
        m_bench.say({.text = sentence, .fault = true, .topic = QStringLiteral("settings")});
    });
    connect(&m_bench.setup.undoStack(), &QUndoStack::cleanChanged, this,
        [this](bool clean) { setWindowModified(!clean); });
    connect(m_setupBar, &SetupBar::choiceCommitted, this, [this] {
        if (tabs().current() == Tab::Run)
            m_runPage->setFocus();
    });
    connect(m_bench.navigator, &RunNavigator::replaced, this, &MainWindow::showScenario);
    m_bench.runModel.connectPlayback();
}

void MainWindow::showScenario(const Scenario& scenario) {
    setWindowTitle(tr("Ringside: %1, %2[*]")
            .arg(architectureNameInSentence(scenario), workersText(scenario.cluster.workers)));
    // Space means the motion from now on, no longer the button that was at hand before.
    // Of a window that is not yet shown nothing has the focus: Run would get it.
    const QWidget* focused = focusWidget();
    if (m_bench.navigator->isShown() && !m_bench.navigator->isPreview()
        && (!focused || m_runBar->isAncestorOf(focused)))
        m_runPage->setFocus();
}

/// The menus say which keys there are. They work while the menu bar is hidden, too.
void MainWindow::addKeys() {
    for (QMenu* menu : menuBar()->findChildren<QMenu*>())
        for (QAction* action : menu->actions())
            if (!action->shortcut().isEmpty())
                addAction(action);
}

void MainWindow::saveSettings() {
    m_bench.setup.keep();
    part<RunPlace>().keep();
    part<SavedResults>().flush();
    m_bench.settings.save();
}

void MainWindow::closeEvent(QCloseEvent* event) {
    part<Presentation>().set(false);
    m_bench.settings.geometry = saveGeometry();

    saveSettings();
    if (m_bench.session.state() == SessionState::Idle) {
        event->accept();
        QApplication::quit();
        return;
    }
    // The record is completed before the program ends; nobody has to watch that.
    event->ignore();
    m_closing = true;
    hide();
    m_bench.session.close();
}

/// Esc arrives here only if the focused control has no use for it.
void MainWindow::keyPressEvent(QKeyEvent* event) {
    if (event->key() != Qt::Key_Escape)
        return QMainWindow::keyPressEvent(event);
    if (m_bench.notice->dismiss() || tabs().drawer().dismiss()
        || m_runPage->status()->closeCalculation() || tabs().restorePanel())
        return;
    if (tabs().current() == Tab::Run && m_runPage->showsLearning())
        m_runPage->setShowsLearning(false);
    else if (part<Presentation>().isOn())
        part<PresenterRemote>().endPresentation();
    else if (tabs().current() == Tab::Run)
        m_runPage->setShowsDetails(true);
}

bool MainWindow::focusNextPrevChild(bool next) {
    const QWidgetList controls = controlsInLayoutOrder(this);
    const qsizetype index = controls.indexOf(focusWidget()), count = controls.size();
    if (index < 0)
        return QMainWindow::focusNextPrevChild(next);
    controls[(index + (next ? 1 : count - 1)) % count]->setFocus(
        next ? Qt::TabFocusReason : Qt::BacktabFocusReason);
    return true;
}

void MainWindow::dragEnterEvent(QDragEnterEvent* event) {
    const QList<QUrl> urls = event->mimeData()->urls();
    if (!urls.isEmpty() && std::ranges::all_of(urls, &QUrl::isLocalFile))
        event->acceptProposedAction();
}

void MainWindow::dropEvent(QDropEvent* event) {
    event->acceptProposedAction();
    QStringList paths;
    for (const QUrl& url : event->mimeData()->urls())
        paths << url.toLocalFile();
    part<FileOpener>().open(paths);
}

} // namespace ringside
