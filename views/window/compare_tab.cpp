// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/compare_tab.h"

#include "views/compare/compare_page.h"
#include "views/library/library_panel.h"
#include "views/setup/setup_bar.h"
#include "views/window/focus_order.h"
#include "views/window/study_points.h"

#include <QMainWindow>
#include <QMenu>

namespace ringside {

CompareTab::CompareTab(Workbench& bench, LibraryPanel* library, SetupBar* bar)
    : QObject(bench.window)
    , m_bench(bench)
    , m_library(library)
    , m_bar(bar)
    , m_studyPoints(new StudyPoints(bench.measurements, this))
    , m_page(new LazyPage<ComparePage>([this] { return createPage(); })) {
    bench.tabs->setPage(Tab::Compare, m_page);
    bench.preloader.addPage(m_page);
    bench.displayProviders[Tab::Compare] = [this] { return m_page->content().displayed(); };
    bench.figureProviders[Tab::Compare] = [this] { return m_page->content().figures(); };
    bench.comparisonExports = [this] { return m_page->content().exportItems(); };
    m_studyPoints->scan(bench.dataFolder("sweeps"));

    QMenu* menu = bench.menus.unlisted;
    menu->addAction(tr("Side by side"), this, &CompareTab::showRace)
        ->setShortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_G);
    menu->addAction(tr("Compare saved runs"), this, [this] { compare(); })
        ->setShortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_D);
    menu->addAction(tr("Sweep"), this, &CompareTab::showSweep)
        ->setShortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_W);
    connect(library, &LibraryPanel::compareRequested, this, &CompareTab::compare);
    connect(bench.tabs, &MainTabs::currentChanged, this, &CompareTab::updateBar);
    connect(bench.tabs, &MainTabs::aboutToChange, this, [this](Tab tab) {
        m_prefersSetup = m_prefersSetup && tab != Tab::Run;
        updatePair();
    });
    connect(&bench.setup, &SetupEdits::setupChanged, this, [this] {
        m_prefersSetup = m_bench.tabs->current() != Tab::Run;
        updatePair();
    });
    connect(&bench.results, &RunResults::changed, this, &CompareTab::updatePair);
}

void CompareTab::updatePair() {
    if (ComparePage* page = m_page->existing(); page && m_bench.tabs->current() == Tab::Compare)
        sendPair(*page);
}

void CompareTab::sendPair(ComparePage& page) {
    page.setHeadlinePair(headlinePair(m_bench.results, m_prefersSetup, m_bench.paths.runs));
}

void CompareTab::updateBar() {
    const ComparePage* shown
        = m_bench.tabs->current() == Tab::Compare ? m_page->existing() : nullptr;
    if (shown && shown->followsHeadline()) // the bar then edits the setup, as on the Run tab
        shown = nullptr;
    m_bar->setVariants(shown ? shown->shownScenarios() : std::vector<Scenario>(),
        !shown || shown->followsCurrent());
}

void CompareTab::addStraggler() {
    const Scenario shown = m_bench.setup.scenario();
    Scenario slowed = shown;
    slowed.cluster.stragglers = {{.worker = shown.cluster.workers - 1, .factor = 4}};
    m_bench.setup.choose(m_bench.setup.request().withEdit(shown, slowed));
}

ComparePage* CompareTab::createPage() {
    auto* page = new ComparePage(m_bench.measurements, m_bench.paths, m_bench.dataFolder("sweeps"));
    m_bench.appearance.dress(page);
    page->setPresenting(m_presenting);
    page->setReducedMotion(m_bench.settings.reducedMotion());
    page->setCurrent(m_bench.setup.request());
    page->setMeasuring(m_isMeasuring);
    if (m_bench.tabs->current() == Tab::Compare)
        sendPair(*page);
    page->setLibrary(m_library->runs());
    page->setTargetAccuracy(m_bench.target.accuracy());
    connect(&m_bench.target, &TargetAccuracy::changed, page, &ComparePage::setTargetAccuracy);
    connect(page, &ComparePage::targetAccuracyChosen, &m_bench.target, &TargetAccuracy::set);
    connect(&m_bench.setup, &SetupEdits::changed, page,
        [this, page] { page->setCurrent(m_bench.setup.request()); });
    connect(&m_library->folder(), &LibraryFolder::scanned, page,
        [this, page] { page->setLibrary(m_library->runs()); });
    connect(&page->comparison().queue(), &RunQueue::runSaved, m_library, &LibraryPanel::refresh);
    connect(page, &ComparePage::refreshed, this, &CompareTab::updateBar);
    connect(page, &ComparePage::baselineChosen, &m_bench.setup, &SetupEdits::setBaseline);
    connect(page, &ComparePage::offerAccepted, &m_bench.setup, &SetupEdits::accept);
    connect(page, &ComparePage::stragglerWanted, this, &CompareTab::addStraggler);
    connect(&page->comparison(), &Comparison::changed, this, &CompareTab::reportProgress);
    connect(&page->sweep(), &SweepRunner::stateChanged, this, &CompareTab::reportProgress);
    connect(&page->sweep(), &SweepRunner::rowsChanged, this,
        [this, page] { m_studyPoints->scan(page->sweep().folder()); });
    return page;
}

ComparePage& CompareTab::page() {
    m_bench.tabs->select(Tab::Compare);
    return m_page->content();
}

void CompareTab::setPresenting(bool presenting) {
    m_presenting = presenting;
    if (ComparePage* shown = m_page->existing())
        shown->setPresenting(presenting);
}

void CompareTab::showRace() {
    page().showVariants();
    page().setFocus();
}

void CompareTab::showSetup() {
    m_prefersSetup = true;
    page().showHeadlinePair();
}

void CompareTab::setMeasuring(bool measuring) {
    m_isMeasuring = measuring;
    if (ComparePage* page = m_page->existing())
        page->setMeasuring(measuring);
}

void CompareTab::showSweep() {
    if (!page().sweep().isOpen())
        page().showGrid();
    focusFirstControl(&page());
}

void CompareTab::present(int direction) {
    page().present(direction);
}

void CompareTab::runBuiltInSweep(std::string_view name) {
    const bool busy = page().sweep().running();
    page().showGrid(
        sweepFromText(std::ranges::find(builtInSweeps(), name, &BuiltInSweep::name)->text));
    if (!busy)
        page().toggleRunning();
}

void CompareTab::compare(const QString& first, const QString& second) {
    QStringList files{first, second, second.isEmpty() ? m_bench.session.recordPath() : QString()};
    files.removeAll(QString());
    files.removeDuplicates();
    page().showSavedRuns(files);
}

void CompareTab::compareScenarios(const std::vector<Scenario>& scenarios) {
    page().runScenarios(scenarios);
}

void CompareTab::addVariants(const std::vector<Variant>& variants) {
    page().addVariants(variants);
}

void CompareTab::reportProgress() {
    const SweepRunner& sweep = m_page->existing()->sweep();
    emit busy(m_page->existing()->comparison().running()
            ? tr("Runs are in progress in the Compare tab.")
            : sweep.running() ? tr("Sweep running: %1 of %2 runs finished.")
                                    .arg(sweep.results().rows.size())
                                    .arg(sweep.results().runs)
                              : QString());
}

} // namespace ringside
