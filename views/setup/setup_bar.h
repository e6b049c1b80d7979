// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/scenario/choices.h"
#include "views/theme/theme.h"

#include <QWidget>

class QComboBox;

namespace ringside {

class ArchitectureBox;

/// The four main settings: architecture, workers, network and stragglers. SetupPanel has the rest.
class SetupBar : public QWidget {
    Q_OBJECT
public:
    explicit SetupBar(QWidget* parent = nullptr);

    void setScenario(const Scenario& scenario);
    /// Disables the controls unless `reason` is empty. With `live`, network and stragglers stay
    /// enabled.
    void setLocked(const QString& reason, bool live = false);
    void setTheme(const Theme& theme);

signals:
    void edited(const ringside::Scenario& scenario);
    void moreWanted();

private:
    void submit(const Scenario& scenario);

    Scenario m_scenario;
    ArchitectureBox* m_architecture;
    QComboBox *m_workers, *m_network, *m_stragglers;
};

/// Lists `choices` and selects the one that `scenario` matches, or else an extra entry
/// `customText`.
void fillChoices(QComboBox* list, const std::vector<Choice>& choices, const Scenario& scenario,
    const QString& customText);
/// Applies entry `index` of such a list.
Scenario withChoice(Scenario scenario, const std::vector<Choice>& choices, int index);
/// Changes the worker count, and adapts racks, the split and the straggler preset to it.
Scenario withWorkerCount(Scenario scenario, int workers);

} // namespace ringside
