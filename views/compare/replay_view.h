// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/charts/chart_catalog.h"
#include "views/compare/comparison.h"
#include "views/portable/theme/theme.h"
#include "views/session/displayed_run.h"
#include "views/timeline/timeline_axis.h"

#include <QTimer>
#include <QWidget>

#include <array>

class QBoxLayout;
class QComboBox;

namespace ringside {

class ChartPanel;
class RaceClock;
class VariantLane;

/// Up to four variants on one clock, above two charts of all of them.
class ReplayView : public QWidget {
    Q_OBJECT

public:
    /// Both outlive the view.
    ReplayView(const Comparison& comparison, RaceClock* clock);

    /// Larger animations, without the timelines and the second chart.
    void setPresenting(bool presenting);
    void setTheme(const Theme& theme);
    /// Another chart stands in for one that these variants do not offer.
    void setCharts(const std::array<OfferedChart, 2>& charts);
    /// Accuracy (0 to 1) or loss; 0 for none.
    void setTarget(double target);
    /// Starts the clock where each run begins this step (from 0).
    void setFirstStep(Step step);
    /// Reads the comparison's variants and runs again.
    void refresh();
    /// Moves to the next (+1) or previous (-1) stop of any variant.
    void present(int direction);
    /// The charts on screen, followed by all that it offers.
    std::vector<Figure> figures() const;
    std::vector<DisplayedRun> displayed() const;

private:
    void addLane();
    void showTime();
    void alignLanes();
    void updateClock();
    void drawCharts() const;
    void offerCharts();
    ChartRuns chartRuns() const;
    Figure figureOf(OfferedChart chart) const;

    const Comparison& m_comparison;
    RaceClock* m_clock;
    Theme m_theme = Theme::light();
    std::vector<VariantLane*> m_lanes; ///< one per variant
    QBoxLayout* m_laneRow;
    std::array<ChartPanel*, 2> m_charts{};
    std::array<QComboBox*, 2> m_choices{};
    std::vector<Scenario> m_scenarios; ///< that the charts are offered for
    std::vector<OfferedChart> m_offered;
    std::array<OfferedChart, 2> m_wanted{};
    QTimer m_redraw;
    std::vector<int> m_rowIds; ///< and their phases
    AxisRange m_range{0, 0}; ///< of all timelines
    bool m_presenting = false;
    double m_target = 0;
    Step m_firstStep = 0;
};

} // namespace ringside
