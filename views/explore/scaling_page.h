// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/explore/scaling_curves.h"

#include <QWidget>

#include <functional>

class QComboBox;
class QLabel;

namespace ringside {

class ChartPanel;

/// Step time, throughput and scaling efficiency on two networks: a sentence, a table and three
/// charts.
class ScalingPage : public QWidget {
    Q_OBJECT
public:
    explicit ScalingPage(const std::function<ChartPanel*()>& createChart);

    void showSetup(const Setup& setup);
    void setOtherNetwork(const LinkPreset& network);
    const NetworkComparison& curves() const { return m_curves; }
    /// Whether simulated values are still to come.
    bool pending() const { return m_pending; }

signals:
    void otherNetworkChosen();
    void workersChosen(int workers);
    void animationWanted(const ringside::Scenario& scenario);
    void sourcesWanted();

private:
    struct Row {
        std::array<QLabel*, scalingQuantities.size()> values{};
        QLabel* simulated = nullptr;
    };

    QWidget* makeTable();
    void showRow(const Row& row, const ScalingCurve& curve);

    NetworkComparison m_curves;
    bool m_pending = false;
    QLabel* m_answer;
    QLabel* m_ownNetwork;
    QComboBox* m_otherNetwork;
    QLabel* m_hint;
    std::array<Row, 2> m_rows;
    std::array<ChartPanel*, scalingQuantities.size()> m_charts{};
};

} // namespace ringside
