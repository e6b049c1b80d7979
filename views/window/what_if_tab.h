// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/adaptation/variant.h"
#include "views/widgets/lazy_page.h"
#include "views/window/workbench.h"

#include <optional>

namespace ringside {

class ExploreWindow;
class ScriptAdvicePage;
class WhatIfModel;

/// The What if tab: curves and layouts, or advice on a script.
class WhatIfTab : public QObject {
    Q_OBJECT
public:
    explicit WhatIfTab(Workbench& bench);

    /// Shows a sub-tab: 0 curves, 1 layouts.
    void select(int index);
    void showExplore();
    void showLayouts();
    /// Makes the scenario the setup, and shows its chart.
    void advise(const Scenario& scenario);

signals:
    /// A run file was added to the library.
    void runKept();
    /// For the setup beside its baseline.
    void pairWanted();
    void compareWanted(const std::vector<ringside::Variant>& variants);

private:
    ExploreWindow* createExplorer();
    ScriptAdvicePage* createScriptAdvice();
    void updatePage();
    void connectEdits(WhatIfModel* model);
    void openManual(const QString& page);

    Workbench& m_bench;
    LazyPage<ScriptAdvicePage>* m_scriptAdvice;
    LazyPage<ExploreWindow>* m_explorer;
};

} // namespace ringside
