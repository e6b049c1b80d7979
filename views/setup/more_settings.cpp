// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/setup/more_settings.h"

#include "engine/words/setting_label.h"
#include "views/setup/field_editor.h"

#include <QLabel>
#include <QVBoxLayout>

#include <utility>

namespace ringside {

MoreSettings::MoreSettings(EditPreview preview, QWidget* parent)
    : QWidget(parent)
    , m_preview(std::move(preview))
    , m_nothing(new QLabel(tr("No matching settings."), this)) {
    m_nothing->setObjectName(QStringLiteral("secondary"));
    m_nothing->setWordWrap(true);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 4, 0, 4);
    column->setSpacing(7);

    column->addWidget(m_nothing);
}

bool MoreSettings::addEditors(std::size_t count) {
    const auto& fields = scenarioFields();
    for (; count > 0 && m_editors.size() < fields.size(); --count) {
        const ScenarioField& field = fields[m_editors.size()];
        if (m_editors.empty() || qstrcmp(m_editors.back()->field().section, field.section) != 0) {
            auto* heading = new QLabel(field.sectionText(), this);
            heading->setObjectName(QStringLiteral("heading"));
            heading->setTextFormat(Qt::PlainText);
            layout()->addWidget(heading);
            m_headings.push_back(heading);
        }
        auto* editor = new FieldEditor(field, m_preview, this);
        connect(editor, &FieldEditor::edited, this, &MoreSettings::edited);
        layout()->addWidget(editor);
        editor->ensurePolished();
        editor->sizeHint(); // fills the caches of the style sheet and the layouts
        m_editors.push_back(editor);
    }
    return m_editors.size() < fields.size();
}

const std::vector<FieldEditor*>& MoreSettings::editors() {
    addEditors(scenarioFields().size());
    return m_editors;
}

void MoreSettings::show(const Scenario& scenario) {
    m_scenario = scenario;
    filter();
}

void MoreSettings::search(const QString& words) {
    m_query = words;
    filter();
}

void MoreSettings::filter() {
    layout()->setEnabled(false); // each editor that appears would lay out all of them
    const bool searching = !m_query.trimmed().isEmpty();
    std::size_t heading = 0;
    const char* section = nullptr;
    bool any = false;
    for (FieldEditor* editor : editors()) {
        const ScenarioField& field = editor->field();
        if (section && field.section != section)
            ++heading;
        if (field.section != section)
            m_headings[heading]->hide();
        section = field.section;
        const bool acts = field.isFor(m_scenario);
        const bool shown = searching ? field.matches(m_query)
                || settingLabel(field.setting, &m_scenario)
                       .contains(m_query.trimmed(), Qt::CaseInsensitive)
                                     : acts;
        editor->show(m_scenario, acts ? QString() : field.reasonText(m_scenario));
        editor->setVisible(shown);
        if (shown)
            m_headings[heading]->show();
        any = any || shown;
    }
    m_nothing->setVisible(!any);
    layout()->setEnabled(true);
    layout()->activate();
}

} // namespace ringside
