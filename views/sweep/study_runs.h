// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/theme/theme.h"
#include "views/sweep/study_answers.h"

#include <QTreeWidget>

namespace ringside {

/// The set-ups of a sweep, by architecture: a box a seed, which fills as its run ends, and means
/// with their intervals. Two rows are marked: those that are compared.
class StudyRuns : public QTreeWidget {
    Q_OBJECT
public:
    explicit StudyRuns(QWidget* parent = nullptr);
    void setTheme(const Theme& theme);
    /// Keeps the chosen rows where the sweep is the same.
    void setResults(const SweepResults& results);
    /// Each group has the marker that its line has in the chart.
    void setMarkers(const Figure& figure);
    /// Into `results` as it was given last.
    StudyPair pair(const SweepResults& results) const;

signals:
    void pairChanged();

private:
    void makeRows();
    void fill(QTreeWidgetItem& row, const SweepMean* mean);
    void choose();
    void mark();
    void showMarkers();
    QIcon markerIcon(const FigureSeries& series) const;

    Theme m_theme = Theme::light();
    SweepPlan m_plan;
    std::string m_planText;
    std::vector<FigureSeries> m_marked; ///< of the chart
    std::vector<QTreeWidgetItem*> m_rows; ///< by place in the grid
    std::vector<std::string> m_first, m_second; ///< values of the compared set-ups
    bool m_filling = false;
};

} // namespace ringside
