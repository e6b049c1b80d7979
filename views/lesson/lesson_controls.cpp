// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/lesson/lesson_controls.h"

#include "engine/catalog/catalog.h"
#include "engine/setup/choices.h"
#include "engine/setup/scenario_field.h"
#include "engine/words/catalog_words.h"
#include "engine/words/setting_label.h"
#include "views/portable/lesson/compared_runs.h"
#include "views/setup/field_editor.h"

#include <QComboBox>
#include <QVBoxLayout>

#include <tuple>

namespace ringside {

LessonControls::LessonControls(const ComparedRuns& settings, QWidget* parent)
    : QWidget(parent)
    , m_scenario(settings.scenario())
    , m_request(ScenarioRequest::exactly(m_scenario)) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    for (const std::string& path : settings.controls()) {
        if (path == "architecture.kind")
            addKinds();
        if (path == runTabControl)
            addRunTabChoice();
        if (path == "cluster.stragglers") {
            addStragglers(settings.offered(path));
            continue;
        }
        const ScenarioField* field = scenarioField(QString::fromStdString(path));
        if (!field)
            continue;
        m_editors.push_back(new FieldEditor(
            *field, [this](const Scenario& edited) { return afterEdit(edited).second; }));
        m_editors.back()->show(m_scenario, {});
        column->addWidget(m_editors.back());
        connect(m_editors.back(), &FieldEditor::edited, this, &LessonControls::take);
    }
}

void LessonControls::addKinds() {
    auto* kinds = new QComboBox;
    kinds->setAccessibleName(settingLabel("architecture.kind"));
    for (const Architecture& row : catalog())
        kinds->addItem(architectureName(row.kind), static_cast<int>(row.kind));
    kinds->setCurrentIndex(kinds->findData(static_cast<int>(m_scenario.architecture.kind)));
    connect(kinds, &QComboBox::activated, this, [this, kinds] {
        Scenario changed = m_scenario;
        changed.architecture.kind = static_cast<ArchitectureKind>(kinds->currentData().toInt());
        take(changed);
    });
    layout()->addWidget(kinds);
}

void LessonControls::addRunTabChoice() {
    auto* list = new QComboBox;
    list->setAccessibleName(runTabControlName());
    for (const Choice& choice : runTabChoices())
        list->addItem(choice.text);
    connect(list, &QComboBox::activated, this, [this](int index) {
        m_usesRunTabSettings = index > 0;
        take(m_scenario);
    });
    layout()->addWidget(list);
}

/// By name, as in the main window: the setting itself is a list of JSON objects.
void LessonControls::addStragglers(const std::vector<std::string>& offered) {
    auto* list = new QComboBox;
    list->setAccessibleName(settingLabel("cluster.stragglers"));
    const std::vector<Choice> choices = offered.empty()
        ? stragglerChoices(m_scenario)
        : settingChoices(m_scenario, "cluster.stragglers", offered);
    for (const Choice& choice : choices)
        list->addItem(choice.text);
    list->setCurrentIndex(matching(choices, m_scenario));
    connect(list, &QComboBox::activated, this, [this, choices](int index) {
        // Applied to the start, because the listed values are valid only there.
        Scenario listed = m_request.origin(), changed = m_scenario;
        choices.at(static_cast<std::size_t>(index)).apply(listed);
        changed.cluster.stragglers = listed.cluster.stragglers;
        take(changed);
    });
    layout()->addWidget(list);
}

std::pair<ScenarioRequest, Scenario> LessonControls::afterEdit(const Scenario& scenario) const {
    // An impossible split that the student typed must give its error, not another experiment.
    const ArchitectureKind kind = scenario.architecture.kind, own = m_request.architecture();
    Scenario asked = m_request.scenario();
    PathSet paths = changedPaths(m_scenario, scenario);
    paths.erase("architecture.kind");
    for (const std::string& path : paths)
        copySetting(path, scenario, asked);
    const ScenarioRequest request = m_request.withValues(asked, paths);
    return {request, kind == own ? asked : request.withArchitecture(kind).adapted().scenario};
}

void LessonControls::take(const Scenario& scenario) {
    std::tie(m_request, m_scenario) = afterEdit(scenario);
    for (FieldEditor* editor : m_editors)
        editor->show(m_scenario, {});
    emit edited(m_usesRunTabSettings ? withRunTabSettings(m_scenario) : m_scenario);
}

} // namespace ringside
