// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/advice/advisor.h"
#include "views/explore/scaling_curves.h"
#include "views/portable/theme/theme.h"
#include "views/runs/run_queue.h"

#include <QWidget>

class QLabel;
class QStackedWidget;

namespace ringside {

class AdvicePanel;
class ChartPanel;
class ExploreControls;
class ExploreFooter;
class LayoutsPage;
class ScalingPage;
struct ChartPoint;
class SlowNodesPanel;

/// The pages of the What if tab, beside the sliders that they share: what would help most, scaling
/// and layouts.
class ExploreWindow : public QWidget {
    Q_OBJECT
public:
    enum class Page { Advice, Scaling, Layouts };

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
    const Advisor& advisor() const { return m_advisor; }

signals:
    /// The user wants the main window to have this set-up, and to run it at once or not.
    void adopted(const ringside::Scenario& scenario);
    /// The user wants the gap between the model and a measured run split into its parts.
    void explainWanted(ringside::ArchitectureKind kind, int workers);
    /// The user wants this timing study simulated and shown in the Run tab.
    void animationWanted(const ringside::Scenario& scenario);
    /// The first scenario is the baseline.
    void compareWanted(const std::vector<ringside::Scenario>& scenarios);
    void scalingWanted();
    /// `page` is relative to resources/docs.
    void manualWanted(const QString& page);
    void openWanted(const QString& record);
    /// The record of a tried set-up has been written to the folder of kept runs.
    void recordKept();

protected:
    void showEvent(QShowEvent*) override { refresh(); }
    void hideEvent(QHideEvent*) override;

protected:
    void resizeEvent(QResizeEvent*) override;

private:
    /// The set-up as it was when a knob was taken.
    struct Before {
        ScalingCurve curve; ///< named after the value of the knob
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
    void adopt();
    /// The selected row, or else the scenario of the sliders.
    Scenario chosen();
    /// Beside the scenario of the sliders; if that is the variant, beside what it was changed from.
    void compare(const Scenario& variant);
    void comparePoint(const ChartPoint& point);
    void animate(const Scenario& variant);
    void connectParts();
    void takeSetup();
    void holdKnob(const QString& value);
    void drawEpochs();
    void showAdvice();
    void showState();

    Setup asked() const;
    /// The scenario of the charts: as in the advice, every architecture processes equal samples.
    Modelled plotted() const;
    /// This host, for a scenario without emulation whose costs no slider has changed.
    std::optional<HostProfile> host() const;
    void showPage();

    Measurements& m_measurements;
    Theme m_theme = Theme::light();
    Advisor m_advisor;
    RunQueue m_trials;
    ScalingCurves m_curves; ///< of the chart beside the advice
    std::optional<Before> m_before;
    double m_redrawMs = 0;
    bool m_adviceDue = false, m_hasScenario = false;
    Scenario m_initial;

    std::vector<ChartPanel*> m_charts; ///< of all pages
    ExploreControls* m_controls;
    QStackedWidget* m_pages;
    AdvicePanel* m_advice;
    ChartPanel* m_epochs;
    SlowNodesPanel* m_slowNodes;
    ScalingPage* m_scaling = nullptr;
    LayoutsPage* m_layouts = nullptr;
    QLabel* m_notes;
    ExploreFooter* m_footer;
};

} // namespace ringside
