// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/explore/scaling_figures.h"
#include "views/portable/theme/theme.h"

#include <QWidget>

#include <array>
#include <functional>

class QComboBox;
class QLabel;
class QMenu;
class QPushButton;

namespace ringside {

class ChartPanel;
class MarkupView;
class ResultTableView;

/// Architectures and networks from 1 to 1,024 workers: a table at the scenario's worker count, and
/// two charts or the equations of the selected row.
class ScalingPage : public QWidget {
    Q_OBJECT
public:
    ScalingPage(const Measurements& measurements, const std::function<ChartPanel*()>& createChart);

    /// Selects the scenario's architecture, its usual alternatives, and charts that suit it.
    void reset(const Scenario& scenario);
    /// Selects only the scenario's architecture, on its own network and on `other`.
    void compareNetworks(const LinkPreset& other);
    /// Takes effect with the next showModel(), like the functions above.
    void setArchitectures(const std::vector<ArchitectureKind>& kinds) { m_kinds = kinds; }
    void showModel(const Modelled& model);
    void setTheme(const Theme& theme);

    /// One for each row of the table; the first is that of the scenario.
    const ScalingCurves& curves() const { return m_curves; }
    /// The selected row's prediction; null if that architecture cannot have so many workers.
    const Forecast* selected() const;
    /// Whether simulated values are still to come.
    bool pending() const { return m_pending; }
    /// What the curves assume.
    QString assumptions() const;

signals:
    /// The user has chosen other curves, so call showModel().
    void curvesChosen();
    void selectionChanged();
    void workersChosen(int workers);
    void sourcesWanted();

private:
    QWidget* createChartRow(const std::function<ChartPanel*()>& createChart);
    void fillArchitectureMenu(QMenu* menu);
    void showTable();
    void showBody();
    void showEquations();

    const Measurements& m_measurements;
    Theme m_theme = Theme::light();
    Modelled m_model;
    std::vector<ArchitectureKind> m_kinds;
    ScalingCurves m_curves;
    bool m_pending = false;
    std::optional<ArchitectureKind> m_hovered, m_pinned;
    QLabel *m_answer, *m_crossover;
    QComboBox* m_network;
    QPushButton* m_equationsButton;
    ResultTableView* m_table;
    MarkupView* m_equations;
    std::array<ChartPanel*, 2> m_charts{};
    std::array<QComboBox*, 2> m_quantities{};
};

} // namespace ringside
