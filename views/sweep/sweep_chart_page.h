// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/sweep/sweep_results.h"

#include <QFrame>

class QBoxLayout;
class QCheckBox;
class QComboBox;

namespace ringside {

class ChartPanel;

/// The chart of a study: any result against any varied field or another result.
class SweepChartPage : public QFrame {
    Q_OBJECT
public:
    explicit SweepChartPage(QWidget* parent = nullptr);
    void setResults(const SweepResults& results);
    void addControl(QWidget* control);
    ChartPanel* chart() const { return m_chart; }
    const Figure& figure() const;

private:
    void offerFields();
    void draw();

    SweepResults m_results;
    QComboBox* m_result;
    QComboBox* m_against;
    QCheckBox* m_equations;
    QBoxLayout* m_controls;
    ChartPanel* m_chart;
};

} // namespace ringside
