// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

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
    void setBase(const Scenario& scenario);
    void setPlan(const SweepPlan& plan);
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

    Scenario m_base;
    std::map<std::string, Scenario> m_setups;
    std::array<Axis, 3> m_axes{};
    QLabel* m_baseName;
    QLabel* m_verdict;
    bool m_valid = false;
};

} // namespace ringside
