// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/presets/presets.h"
#include "engine/setup/scenario_field.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringside {

namespace {

/// "others" stands for somebody's own.
ChoiceField eagerPolicies() {
    ChoiceField field;
    field.words = {QT_TRANSLATE_NOOP("ScenarioField", "idealized"),
        QT_TRANSLATE_NOOP("ScenarioField", "arXiv 1908.04207"),
        QT_TRANSLATE_NOOP("ScenarioField", "authors' code"),
        QT_TRANSLATE_NOOP("ScenarioField", "backup workers"),
        QT_TRANSLATE_NOOP("ScenarioField", "custom")};
    static_assert(eagerPresets.size() == 4);
    field.get = [](const Scenario& scenario) {
        const auto preset = presetOf(scenario.architecture);
        const auto found = std::ranges::find(eagerPresets, preset,
            [](const EagerPresetInfo& info) { return std::optional(info.preset); });
        return int(found - eagerPresets.begin());
    };
    field.set = [](Scenario& scenario, int index) {
        if (index >= 0 && std::size_t(index) < eagerPresets.size())
            scenario.architecture
                = withPreset(scenario.architecture, eagerPresets[std::size_t(index)].preset);
    };
    return field;
}

/// It acts where they do.
Setting policiesSetting() {
    Setting policies = *setting("architecture.late_gradient");
    policies.path = "architecture.policies";
    policies.words.clear();
    policies.label = QT_TRANSLATE_NOOP("ScenarioField", "Policies");
    policies.about = QT_TRANSLATE_NOOP("ScenarioField",
        "Selects how eager-SGD handles late workers and their gradients. The backup workers preset "
        "waits for a set number of gradients (the quorum) and drops those that arrive later.");
    return policies;
}

} // namespace

ScenarioField policiesField(const char* section) {
    static const Setting policies = policiesSetting();
    return {policies, section, eagerPolicies()};
}

} // namespace ringside
