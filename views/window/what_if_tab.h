// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/widgets/lazy_page.h"
#include "views/window/workbench.h"

#include <optional>

class QTabBar;

namespace ringside {

class ExploreWindow;
class ResidualsWindow;

/// The What if tab: advice, predicted curves, equations, and why a run deviates from its
/// prediction.
class WhatIfTab : public QObject {
    Q_OBJECT
public:
    explicit WhatIfTab(Workbench& bench);

    /// Shows a sub-tab: 0 advice, 1 scaling, 2 curves, 3 equations, 4 layouts, 5 explanation.
    void select(int index);
    /// Shows advice for the displayed run, or else for the current scenario.
    void showExplore();
    void advise(const Scenario& scenario);
    /// Explains the displayed run, or else the newest one.
    void explainRun();
    void explainPoint(ArchitectureKind kind, int workers);

signals:
    /// A run file was added to the library.
    void runKept();

private:
    ExploreWindow* createExplorer();
    ResidualsWindow* createExplanation();
    void updatePage();
    void animate(const Scenario& scenario);
    void openManual(const QString& page);

    Workbench& m_bench;
    std::optional<Scenario> m_followed; ///< the shared scenario when the sliders were last shown
    QTabBar* m_tabs;
    QStackedWidget* m_pages;
    LazyPage<ExploreWindow>* m_explorer;
    LazyPage<ResidualsWindow>* m_explanation;
};

} // namespace ringside
