// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/what_if_tab.h"

#include "views/explain/residuals_window.h"
#include "views/explore/explore_window.h"
#include "views/help/manual_window.h"

#include <QMenu>
#include <QTabBar>
#include <QVBoxLayout>

namespace ringside {

namespace {
constexpr int adviceSubTab = 0, scalingSubTab = 1, explainSubTab = 5;
} // namespace

WhatIfTab::WhatIfTab(Workbench& bench)
    : QObject(bench.window)
    , m_bench(bench)
    , m_tabs(new QTabBar)
    , m_pages(new QStackedWidget)
    , m_explorer(new LazyPage<ExploreWindow>([this] { return createExplorer(); }))
    , m_explanation(new LazyPage<ResidualsWindow>([this] { return createExplanation(); })) {
    for (const QString& title : {tr("What would help most"), tr("Scaling"), tr("Curves"),
             tr("Equations"), tr("Layouts"), tr("Explain a run")})
        m_tabs->addTab(title);
    m_tabs->setAccessibleName(tr("What if"));
    m_tabs->setExpanding(false);
    m_tabs->setDrawBase(false);
    m_pages->addWidget(m_explorer);
    m_pages->addWidget(m_explanation);
    auto* page = new QWidget;
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(m_tabs);
    column->addWidget(m_pages);
    bench.tabs->setPage(Tab::WhatIf, page);
    bench.preloader.addPage(m_explorer);
    bench.preloader.add([this] { return m_explorer->content().preloadStep(); });
    connect(m_tabs, &QTabBar::currentChanged, this, [this](int index) {
        if (auto* area = qobject_cast<EnlargeArea*>(m_explorer->widget()))
            area->restore();
        m_pages->setCurrentIndex(index == explainSubTab ? 1 : 0);
        updatePage();
    });
    connect(bench.tabs, &MainTabs::currentChanged, this, &WhatIfTab::updatePage);
    connect(&bench.session, &Session::scenarioChanged, this, &WhatIfTab::updatePage);
    connect(&bench.session, &Session::runFinished, this, &WhatIfTab::updatePage,
        Qt::QueuedConnection); // after the run has been added to the measurements
    bench.menus.view->addAction(tr("What would &help most"), this, &WhatIfTab::showExplore)
        ->setShortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_X);
    bench.menus.view->addAction(tr("Explain a &run"), this, &WhatIfTab::explainRun)
        ->setShortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_R);
}

ExploreWindow* WhatIfTab::createExplorer() {
    auto* page
        = new ExploreWindow(m_bench.measurements, m_bench.paths.coordinator, m_bench.paths.runs);
    m_bench.appearance.dress(page);
    connect(page, &ExploreWindow::adopted, this, [this](const Scenario& explored, bool run) {
        m_bench.setup.replace(explored, tr("Scenario from What if"));
        if (run)
            m_bench.session.start();
        m_bench.tabs->select(Tab::Run);
    });
    connect(page, &ExploreWindow::animationWanted, this, &WhatIfTab::animate);
    connect(page, &ExploreWindow::manualWanted, this, &WhatIfTab::openManual);
    connect(page, &ExploreWindow::scalingWanted, this, [this] { select(scalingSubTab); });
    connect(page, &ExploreWindow::explainWanted, this, &WhatIfTab::explainPoint);
    connect(page, &ExploreWindow::recordKept, this, &WhatIfTab::runKept);
    connect(page, &ExploreWindow::openWanted, &m_bench.session, &Session::open);
    return page;
}

ResidualsWindow* WhatIfTab::createExplanation() {
    auto* page = new ResidualsWindow(
        m_bench.measurements, m_bench.paths.coordinator, m_bench.dataFolder("calibrations"));
    m_bench.appearance.dress(page);
    connect(page, &ResidualsWindow::hostCalibrated, &m_bench.measurements,
        &Measurements::reloadHostProfiles);
    connect(page, &ResidualsWindow::runWanted, &m_bench.session, &Session::start);
    connect(page, &ResidualsWindow::adviceWanted, this,
        [this](const std::optional<Scenario>& scenario) {
            scenario ? advise(*scenario) : showExplore();
        });
    return page;
}

void WhatIfTab::animate(const Scenario& scenario) {
    if (m_bench.session.state() != SessionState::Idle)
        return m_bench.say({tr("A run is in progress. Stop it first.")});
    m_bench.tabs->select(Tab::Run);
    m_bench.setup.replace(scenario, tr("Scenario from What if"));
    m_bench.session.start();
    m_followed = m_bench.cluster().scenario; // the sliders stay where they are
}

void WhatIfTab::openManual(const QString& page) {
    Drawer& drawer = m_bench.tabs->drawer();
    auto* manual = drawer.findChild<ManualWindow*>();
    if (!manual)
        drawer.addPage(manual = new ManualWindow, 860);
    manual->showPage(page);
    drawer.open(manual);
}

void WhatIfTab::updatePage() {
    if (m_bench.tabs->current() != Tab::WhatIf)
        return;
    if (m_tabs->currentIndex() == explainSubTab) {
        const RunStore& store = m_bench.session.store();
        const auto& run = store.run();
        const bool explainable = run && run->kind != RunKind::Simulated && store.end();
        m_explanation->content().explain(explainable ? m_bench.session.recordPath() : QString());
        return;
    }
    if (const Scenario shared = m_bench.cluster().scenario; shared != m_followed) {
        m_followed = shared;
        m_explorer->content().setScenario(shared);
    }
    m_explorer->content().setPage(ExploreWindow::Page(m_tabs->currentIndex()));
}

void WhatIfTab::select(int index) {
    m_tabs->setCurrentIndex(index);
    m_bench.tabs->select(Tab::WhatIf);
}

void WhatIfTab::showExplore() {
    advise(m_bench.cluster().scenario);
}

void WhatIfTab::advise(const Scenario& scenario) {
    m_followed = m_bench.cluster().scenario;
    m_explorer->content().setScenario(scenario);
    select(adviceSubTab);
}

void WhatIfTab::explainRun() {
    select(explainSubTab);
}

void WhatIfTab::explainPoint(ArchitectureKind kind, int workers) {
    select(explainSubTab);
    m_explanation->content().explain(kind, workers);
}

} // namespace ringside
