// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFrame>

#include "views/scenario/forecast.h"

class QGridLayout;
class QLabel;
class QVBoxLayout;

namespace ringside {

/// What the models say about the set-up, in large and small numbers; without emulation also what
/// the newest run measured, as large.
class PredictionBox : public QFrame {
    Q_OBJECT
public:
    explicit PredictionBox(QWidget* parent = nullptr);
    void setScenario(const Scenario& scenario, const Measurements& measurements);

private:
    struct Hero {
        QLabel* name = nullptr;
        QLabel* value = nullptr;
        QLabel* unit = nullptr;
        QLabel* note = nullptr;
        void show(double seconds, const QString& words) const; ///< 0 seconds: not known
    };
    Hero addHero(QVBoxLayout* column, const QString& name);
    struct Part {
        QLabel* name = nullptr;
        QLabel* value = nullptr;
        void show(bool shown, double seconds) const;
    };
    Part addPart(QGridLayout* grid, const QString& name);
    void showParts(const Forecast& forecast);
    void showModel();
    void showMeasured(double predictedSeconds);

    Modelled m_model;
    double m_measuredSeconds = 0; ///< of the newest run without emulation
    bool m_overMachines = false; ///< that run
    Hero m_predicted, m_measured;
    Part m_compute, m_network, m_wait, m_printed;
};

} // namespace ringside
