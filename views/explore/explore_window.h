// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/advice/advisor.h"
#include "views/explore/curves_page.h"
#include "views/explore/explore_simulations.h"
#include "views/portable/theme/theme.h"
#include "views/runs/run_queue.h"

#include <QElapsedTimer>
#include <QWidget>

#include <array>

class QLabel;
class QStackedWidget;

namespace ringside {

class AdvicePanel;
class ChartPanel;
class ExploreControls;
class ExploreFooter;
class LayoutsPage;
class MarkupView;
class ScalingPage;
class SlowNodesPanel;

/// What if: sliders at the left; first the epoch of this set-up, what would help most, and its
/// curve against the workers. Two more pages have every architecture's curves, which move under the
/// finger with simulated and measured dots, and the equations with their numbers. Nothing runs but
/// what somebody tries.
class ExploreWindow : public QWidget {
    Q_OBJECT
public:
    enum class Page { Advice, Scaling, Curves, Equations, Layouts };

    /// `coordinator`: the ringside-cli program; `runs`: the folder in which tried set-ups are kept.
    ExploreWindow(Measurements& measurements, const QString& coordinator, const QString& runs,
        QWidget* parent = nullptr);

    /// Begins anew from the set-up of the window.
    void setScenario(const Scenario& scenario);
    const Scenario& scenario() const;
    void setPage(Page page);
    /// Creates part of the advice list or the Scaling page in advance. False when both exist.
    bool preloadStep();
    void setTheme(const Theme& theme);
    /// How long the last redrawing took, in ms: from the slider's move to the charts' new figures.
    double lastRedrawMilliseconds() const { return m_redrawMs; }
    const ExploreSimulations& simulations() const { return m_simulations; }
    const Advisor& advisor() const { return m_advisor; }
    /// The charts of the Curves page; each is null until it is first shown.
    std::array<ChartPanel*, 4> charts() const { return m_curvesPage->grid().charts(); }

signals:
    /// The user wants the main window to have this set-up, and to run it at once or not.
    void adopted(const ringside::Scenario& scenario, bool run);
    /// The user wants the gap between the model and a measured run split into its parts.
    void explainWanted(ringside::ArchitectureKind kind, int workers);
    /// The user wants this timing study simulated and shown in the Run tab.
    void animationWanted(const ringside::Scenario& scenario);
    void scalingWanted();
    /// `page` is relative to resources/docs.
    void manualWanted(const QString& page);
    void openWanted(const QString& record);
    /// The record of a tried set-up has been written to the folder of kept runs.
    void recordKept();

protected:
    void showEvent(QShowEvent*) override { refresh(); }
    void hideEvent(QHideEvent*) override;

private:
    /// The set-up as it was when a knob was taken.
    struct Before {
        ArchitectureKind kind = ArchitectureKind::Ring;
        std::vector<ExploreCurve> curves;
        QString value; ///< of the knob
        double epochSeconds = 0;
    };

    bool shows(Page page) const;
    void refresh();
    void startSimulations();
    ChartPanel* makeChart();
    QWidget* makeAnswers();
    /// Created on first use.
    ScalingPage& scalingPage();
    LayoutsPage& layoutsPage();
    void adopt(bool run);
    void animate(const Scenario& variant);
    void connectParts();
    void takeSetup();
    void holdKnob(const QString& value);
    void redraw();
    void drawEpochs();
    void drawCharts();
    void showAdvice();
    void showState();

    void showEquations();
    Setup asked() const;
    /// The scenario of the charts: as in the advice, every architecture processes equal samples.
    Scenario plotted() const;
    /// This host, for a scenario without emulation whose costs no slider has changed.
    std::optional<HostProfile> host() const;
    void computeCurves();
    std::optional<Forecast> forecastOf(const Scenario& variant) const;

    Measurements& m_measurements;
    Theme m_theme = Theme::light();
    ExploreSimulations m_simulations;
    Advisor m_advisor;
    RunQueue m_trials;
    std::vector<ExploreCurve> m_curves;
    std::optional<Before> m_before;
    double m_redrawMs = 0;
    bool m_simulationsDue = false, m_adviceDue = false, m_hasScenario = false;
    Scenario m_initial;

    std::vector<ChartPanel*> m_charts; ///< of all pages
    ExploreControls* m_controls;
    QStackedWidget* m_pages;
    AdvicePanel* m_advice;
    ChartPanel* m_epochs;
    SlowNodesPanel* m_slowNodes;
    CurvesPage* m_curvesPage;
    ScalingPage* m_scaling = nullptr;
    LayoutsPage* m_layouts = nullptr;
    QLabel* m_notes;
    ExploreFooter* m_footer;
    MarkupView* m_equations;
};

} // namespace ringside
