// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/adaptation/variant.h"
#include "views/widgets/lazy_page.h"
#include "views/window/workbench.h"

namespace ringside {

class ComparePage;
class LibraryPanel;
class SetupBar;
class StudyPoints;

/// Connects the Compare page to the main window.
class CompareTab : public QObject {
    Q_OBJECT

public:
    CompareTab(Workbench& bench, LibraryPanel* library, SetupBar* bar);

    /// Selects the tab.
    ComparePage& page();
    void setPresenting(bool presenting);
    void showRace();
    /// Shows the setup beside its baseline.
    void showSetup();
    void setMeasuring(bool measuring);
    void showSweep();
    /// Moves the replay to the next (+1) or previous (-1) stop.
    void present(int direction);
    void runBuiltInSweep(std::string_view name);
    /// Compares two run files; by default the displayed run and the newest other one.
    void compare(const QString& first = {}, const QString& second = {});
    /// Shows exactly these scenarios with their results, and leaves the setup as it is.
    void compareScenarios(const std::vector<Scenario>& scenarios);
    /// See ComparePage::addVariants().
    void addVariants(const std::vector<Variant>& variants);

signals:
    /// Describes the work in progress; empty if there is none.
    void busy(const QString& sentence);

private:
    ComparePage* createPage();
    void reportProgress();
    void updateBar();
    void updatePair();
    void sendPair(ComparePage& page);
    void addStraggler();

    Workbench& m_bench;
    LibraryPanel* m_library;
    SetupBar* m_bar;
    bool m_presenting = false, m_isMeasuring = false;
    /// The setup was chosen on another tab than Run, whose headline may be about an earlier phase.
    bool m_prefersSetup = false;
    StudyPoints* m_studyPoints;
    LazyPage<ComparePage>* m_page;
};

} // namespace ringside
