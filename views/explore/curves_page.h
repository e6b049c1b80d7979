// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/explore/chart_grid.h"
#include "views/explore/explore_curves.h"
#include "views/portable/theme/theme.h"

class QLabel;

namespace ringside {

class CurveChoice;

/// The Curves page: charts of the selected architectures, with a summary below.
class CurvesPage : public QWidget {
    Q_OBJECT
public:
    explicit CurvesPage(const std::function<ChartPanel*()>& createChart);

    /// Selects the scenario's architecture and two others.
    void selectDefaults(const Scenario& scenario);
    void addArchitecture(ArchitectureKind kind);
    void setTheme(const Theme& theme);
    void showSummary(
        const Scenario& scenario, double computeSeconds, const std::optional<HostProfile>& host);
    void draw(const Scenario& scenario, const std::vector<ExploreCurve>& curves,
        const SimulatedEpochs& simulated, const Measurements& measurements);
    ChartGrid& grid() const { return *m_grid; }

signals:
    /// The charts need to be drawn again.
    void selectionChanged();

private:
    void highlight(std::optional<ArchitectureKind> hovered);

    CurveChoice* m_choice;
    QLabel* m_summary;
    ChartGrid* m_grid = nullptr;
    std::optional<ArchitectureKind> m_hovered, m_pinned;
};

} // namespace ringside
