// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/adaptation/scenario_request.h"
#include "engine/scenario/scenario.h"

#include <QWidget>

#include <string>
#include <utility>
#include <vector>

class QComboBox;

namespace ringside {

class ComparedRuns;
class FieldEditor;

/// The few settings that a learner may change in an act; all others stay out of sight.
class LessonControls : public QWidget {
    Q_OBJECT
public:
    explicit LessonControls(const ComparedRuns& settings, QWidget* parent = nullptr);

signals:
    void edited(const ringside::Scenario& scenario);

private:
    void addKinds();
    void addRunTabChoice();
    void addStragglers(const std::vector<std::string>& offered);
    std::pair<ScenarioRequest, Scenario> afterEdit(const Scenario& scenario) const;
    void take(const Scenario& scenario);

    Scenario m_scenario;
    ScenarioRequest m_request;
    std::vector<FieldEditor*> m_editors;
    bool m_usesRunTabSettings = false;
};

} // namespace ringside
