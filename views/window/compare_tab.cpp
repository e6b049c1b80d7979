// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/compare_tab.h"

#include "engine/scenario/python_code.h"
#include "views/compare/compare_window.h"
#include "views/library/library_panel.h"
#include "views/race/race_window.h"
#include "views/sweep/sweep_window.h"
#include "views/window/exports.h"
#include "views/window/focus_order.h"
#include "views/window/study_points.h"

#include <QMenu>
#include <QTabWidget>
#include <algorithm>

namespace ringside {

CompareTab::CompareTab(Workbench& bench, LibraryPanel* library)
    : QObject(bench.window)
    , m_bench(bench)
    , m_library(library)
    , m_studyPoints(new StudyPoints(bench.measurements, this))
    , m_pages(new QTabWidget)
    , m_race(new LazyPage<RaceWindow>([this] { return createRace(); }))
    , m_comparison(new LazyPage<CompareWindow>([this] { return createComparison(); }))
    , m_sweep(new LazyPage<SweepWindow>([this] { return createSweep(); })) {
    m_pages->addTab(m_race, tr("Side by side"));
    m_pages->addTab(m_comparison, tr("Saved runs"));
    m_pages->addTab(m_sweep, tr("Sweep"));
    bench.tabs->setPage(Tab::Compare, m_pages);
    bench.preloader.addPage(m_race);
    bench.preloader.addPage(m_sweep);
    m_studyPoints->scan(bench.dataFolder("sweeps"));
    QMenu* view = bench.menus.view;
    view->addAction(tr("&Side by side"), this, &CompareTab::showRace)
        ->setShortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_G);
    view->addAction(tr("&Compare saved runs"), this, [this] { compare(); })
        ->setShortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_D);
    view->addAction(tr("S&weep"), this, &CompareTab::showSweep)
        ->setShortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_W);
    connect(library, &LibraryPanel::compareRequested, this, &CompareTab::compare);
}

RaceWindow* CompareTab::createRace() {
    auto* page
        = new RaceWindow(m_bench.measurements, m_bench.paths.coordinator, m_bench.paths.runs);
    m_bench.appearance.dress(page);
    page->setScenario(withoutPython(m_bench.session.scenario()));
    connect(&page->runner(), &RaceRunner::changed, this, &CompareTab::reportProgress);
    connect(&m_bench.session, &Session::scenarioChanged, page,
        [this, page] { page->setScenario(withoutPython(m_bench.session.scenario())); });
    connect(&page->runner(), &RaceRunner::runSaved, m_library, &LibraryPanel::refresh);
    return page;
}

CompareWindow* CompareTab::createComparison() {
    auto* page = new CompareWindow;
    m_bench.appearance.dress(page);
    page->setRuns(m_library->runs());
    connect(&m_library->folder(), &LibraryFolder::scanned, page,
        [this, page] { page->setRuns(m_library->runs()); });
    connect(page, &CompareWindow::exportWanted, this,
        [this] { m_bench.window->findChild<Exports*>()->open(ExportKind::Data); });
    connect(page, &CompareWindow::seedsWanted, this,
        [this](const Scenario& first, const Scenario& second) {
            showSweep();
            m_sweep->content().compare(first, second);
        });
    return page;
}

SweepWindow* CompareTab::createSweep() {
    auto* page = new SweepWindow(m_bench.paths.coordinator, m_bench.dataFolder("sweeps"));
    m_bench.appearance.dress(page);
    page->setBase(withoutPython(m_bench.session.scenario()));
    connect(&m_bench.session, &Session::scenarioChanged, page,
        [this, page] { page->setBase(withoutPython(m_bench.session.scenario())); });
    connect(page, &SweepWindow::rowsChanged, this,
        [this, page] { m_studyPoints->scan(page->sweepFolder()); });
    connect(page, &SweepWindow::stateChanged, this, &CompareTab::reportProgress);
    return page;
}

void CompareTab::select(QWidget* page) {
    m_pages->setCurrentWidget(page);
    m_bench.tabs->select(Tab::Compare);
}

void CompareTab::showRace() {
    select(m_race);
    m_race->content().setFocus();
}

void CompareTab::showSweep() {
    select(m_sweep);
    focusFirstControl(&m_sweep->content());
}

void CompareTab::runBuiltInSweep(std::string_view name) {
    showSweep();
    m_sweep->content().startPlan(
        sweepFromText(std::ranges::find(builtInSweeps(), name, &BuiltInSweep::name)->text));
}

void CompareTab::compare(const QString& first, const QString& second) {
    select(m_comparison);
    QStringList paths{first, second, m_bench.session.recordPath()};
    for (const LibraryEntry& run : m_library->runs()) // newest first
        if (run.readable())
            paths << QString::fromStdString(run.path);
    paths.removeAll(QString());
    paths.removeDuplicates();
    if (paths.size() >= 2)
        m_comparison->content().compare(paths[0], paths[1]);
}

void CompareTab::reportProgress() {
    const bool racing = m_race->existing() && m_race->content().runner().running();
    emit busy(racing              ? tr("Runs are in progress in the Compare tab.")
            : m_sweep->existing() ? m_sweep->content().progressText()
                                  : QString());
}

} // namespace ringside
