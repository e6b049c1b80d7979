// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/adaptation/scenario_request.h"
#include "engine/sweep/sweep_plan.h"

#include <QWidget>

#include <array>
#include <optional>

class QComboBox;
class QLabel;
class QLineEdit;

namespace ringside {

/// What a sweep varies: up to three fields with their values. Says at once what is wrong.
class SweepForm : public QWidget {
    Q_OBJECT
public:
    explicit SweepForm(QWidget* parent = nullptr);

    /// The scenario that the grid changes.
    void setBase(const ScenarioRequest& request);
    void setPlan(const SweepPlan& plan);
    /// Fields that only affect training have no effect on a simulation of the timing.
    void setTrains(bool trains);
    /// The plan as it stands; nullopt while something is wrong.
    std::optional<SweepPlan> plan() const;

signals:
    void edited();

private:
    struct Axis {
        QComboBox* field;
        QLineEdit* values;
    };
    void check();
    SweepPlan written() const;

    ScenarioRequest m_request;
    Scenario m_base;
    std::optional<SweepPlan> m_loaded; ///< of setPlan(), whose runs stay as they are defined
    std::map<std::string, Scenario> m_setups;
    std::array<Axis, 3> m_axes{};
    QLabel* m_baseName;
    QLabel* m_verdict;
    bool m_valid = false, m_trains = true;
};

} // namespace ringside
