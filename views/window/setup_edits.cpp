// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/setup_edits.h"

#include "engine/scenario/scenario_json.h"
#include "views/scenario/scenario_field.h"
#include "views/session/session.h"
#include "views/window/window_settings.h"
#include "views/words/catalog_words.h"
#include "views/words/number_text.h"

#include <QStringList>

#include <algorithm>
#include <utility>

namespace ringside {

namespace {

constexpr qint64 sameMoveMs = 1000;

std::string ownName(const Scenario& scenario) {
    return QStringLiteral("%1, %2")
        .arg(architectureName(scenario), workersText(scenario.cluster.workers))
        .toStdString();
}

bool isExample(const Scenario& scenario) {
    const auto& examples = builtInScenarios();
    return std::any_of(examples.begin(), examples.end(),
        [&](const BuiltInScenario& example) { return example.name == scenario.name; });
}

/// What was changed, but for a name that followed.
QString editText(const Scenario& before, const Scenario& after) {
    Scenario same = after;
    same.name = before.name;
    same.notes = before.notes;
    return changeText(before, same == before ? after : same);
}

constexpr int keepAfterMs = 2000; ///< what a crash may cost

Scenario lastSetup(const WindowSettings& settings) {
    try {
        if (const QByteArray text = settings.setup(); !text.isEmpty())
            return scenarioFromJson(text.toStdString());
    } catch (const ScenarioError&) { }
    return scenarioFromJson(builtInScenarios().front().text);
}

/// Sets the session's scenario while `editing` is true.
auto scenarioSetter(Session& session, bool& editing) {
    return [&session, &editing](const Scenario& scenario) {
        editing = true;
        if (scenario != session.scenario())
            session.setScenario(scenario);
        editing = false;
    };
}

} // namespace

SetupEdits::SetupEdits(Session& session, WindowSettings& settings)
    : m_session(session)
    , m_settings(settings) {
    m_keep.setSingleShot(true);
    m_keep.setInterval(keepAfterMs);
    connect(&m_keep, &QTimer::timeout, this, &SetupEdits::keep);
    connect(
        &session, &Session::scenarioChanged, this, [this, previous = session.scenario()]() mutable {
            const Scenario replaced = std::exchange(previous, m_session.scenario());
            m_keep.start();
            if (m_editing)
                return;
            const bool unsaved = !m_undo.isClean() && replaced != previous;
            m_undo.clear(); // another file: nothing before it is an edit of it
            if (unsaved) { // Undo brings the replaced settings back
                m_undo.push(
                    new ScenarioEdit(replaced, previous, scenarioSetter(m_session, m_editing)));
                m_undo.setClean();
            }
        });
}

void SetupEdits::edit(const Scenario& scenario, const QString& text) {
    if (m_session.state() == SessionState::Running)
        emit editedLive(scenario);
    if (m_session.state() != SessionState::Idle || scenario == m_session.scenario())
        return;
    const auto show = scenarioSetter(m_session, m_editing);
    m_undo.push(new ScenarioEdit(
        m_session.scenario(), namedAnew(m_session.scenario(), scenario), show, text));
}

void SetupEdits::restore() {
    m_session.setScenario(lastSetup(m_settings));
}

void SetupEdits::keep() {
    m_keep.stop();
    m_settings.setup = QByteArray::fromStdString(scenarioToText(m_session.scenario()));
    if (!m_settings.save() && !std::exchange(m_saidUnkept, true))
        emit unkept(tr(
            "Cannot save your settings and the current scenario. Check whether the disk is full."));
}

Scenario namedAnew(const Scenario& before, Scenario after) {
    if (after.name != before.name || after.notes != before.notes)
        return after;
    if (isExample(before))
        after.notes.clear();
    if (isExample(before) || before.name.empty() || before.name == ownName(before))
        after.name = ownName(after);
    return after;
}

ScenarioEdit::ScenarioEdit(const Scenario& before, const Scenario& after,
    std::function<void(const Scenario&)> show, const QString& text)
    : QUndoCommand(text.isEmpty() ? editText(before, after) : text)
    , m_before(before)
    , m_after(after)
    , m_show(std::move(show)) {
    m_since.start();
}

QString ScenarioEdit::fields() const {
    QStringList paths;
    for (const ScenarioField& field : scenarioFields())
        if (field.valueText(m_before) != field.valueText(m_after))
            paths << QString::fromStdString(field.path());
    return paths.join(QLatin1Char(' '));
}

bool ScenarioEdit::mergeWith(const QUndoCommand* newer) {
    const auto& next = static_cast<const ScenarioEdit&>(*newer);
    if (m_since.elapsed() > sameMoveMs || fields() != next.fields())
        return false;
    m_after = next.m_after;
    m_since.restart();
    setText(editText(m_before, m_after));
    return true;
}

} // namespace ringside
