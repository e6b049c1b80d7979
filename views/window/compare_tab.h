// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/widgets/lazy_page.h"
#include "views/window/workbench.h"

class QTabWidget;

namespace ringside {

class CompareWindow;
class LibraryPanel;
class RaceWindow;
class StudyPoints;
class SweepWindow;

/// The Compare tab: architectures side by side, two saved runs, or a sweep.
class CompareTab : public QObject {
    Q_OBJECT
public:
    CompareTab(Workbench& bench, LibraryPanel* library);

    void showRace();
    void showSweep();
    void runBuiltInSweep(std::string_view name);
    /// Compares two run files; by default the displayed run and the newest other one.
    void compare(const QString& first = {}, const QString& second = {});

signals:
    /// Describes the work in progress; empty if there is none.
    void busy(const QString& sentence);

private:
    RaceWindow* createRace();
    CompareWindow* createComparison();
    SweepWindow* createSweep();
    void select(QWidget* page);
    void reportProgress();

    Workbench& m_bench;
    LibraryPanel* m_library;
    StudyPoints* m_studyPoints;
    QTabWidget* m_pages;
    LazyPage<RaceWindow>* m_race;
    LazyPage<CompareWindow>* m_comparison;
    LazyPage<SweepWindow>* m_sweep;
};

} // namespace ringside
