// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/charts/what_if_figure.h"
#include "views/figure/figure.h"
#include "views/portable/theme/theme.h"
#include "views/portable/whatif/conclusion_text.h"
#include "views/results/curve_runs.h"
#include "views/results/run_results.h"

#include <QTimer>
#include <QWidget>

class QBoxLayout;
class QComboBox;
class QLabel;
class QPushButton;

namespace ringside {

class AdvicePanel;
class CursorBars;
class Headline;
class MarkupView;
class PriceChart;
class WhatIfChart;
class WhatIfModel;
struct ChartPoint;

/// The first page of What if: the question, its answer, the chart that it comes from, and below
/// them the breakdown at the cursor and the best changes.
class CurvesPage : public QWidget {
    Q_OBJECT
public:
    /// Takes ownership of `advice`.
    CurvesPage(WhatIfModel& model, RunResults& results, AdvicePanel* advice);

    void setTheme(const Theme& theme);
    WhatIfChart& chart() const { return *m_chart; }
    std::vector<Figure> figures() const;
    /// What the curves say near the cursor, unless the headline says it.
    QString finding() const;
    /// Has a screen reader say the values at the cursor.
    void speakCursor();

signals:
    void compareWanted(const ringside::Scenario& scenario);
    void openWanted(const QString& record);
    void validationWanted();

protected:
    void resizeEvent(QResizeEvent*) override;

private:
    QWidget* createBreakdown();
    QComboBox* createQuestions();
    void showCurves();
    SetupAnswer setupAnswer() const;
    SetupAnswer answer() const;
    void showHeadline();
    void showWhy();
    void arrangeDetails();
    double sliderValueAt(double position) const;
    void comparePoint(const ChartPoint& point);
    void openRun(ArchitectureKind kind, double position);

    WhatIfModel& m_model;
    const RunResults& m_results;
    const Measurements& m_measurements;
    Theme m_theme = Theme::light();
    std::vector<CurveRuns> m_runs;
    WhatIfQuestion m_runsQuestion; ///< that m_runs belong to
    QTimer m_runsDelay;
    SetupAnswer m_answer;
    std::optional<WhatIfCurves> m_shown; ///< with the cursor's points
    FittedRange m_range;
    QComboBox* m_questions;
    Headline* m_conclusion;
    WhatIfChart* m_chart;
    PriceChart* m_priceChart;
    QLabel* m_cursorTitle;
    CursorBars* m_bars;
    QPushButton* m_whyButton;
    QPushButton* m_validation;
    QPushButton* m_equations; ///< shows them in place of the calculation
    MarkupView* m_why;
    QWidget* m_breakdown;
    AdvicePanel* m_advice;
    QBoxLayout *m_column = nullptr, *m_details = nullptr;
};

} // namespace ringside
