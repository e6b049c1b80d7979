// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/setup_edits.h"

#include "engine/scenario/code/script_trace.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/workload.h"
#include "views/portable/scenario/choices.h"
#include "views/portable/scenario/scenario_field.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/number_text.h"
#include "views/scenario/live_fields.h"
#include "views/scenario/scenario_name.h"
#include "views/session/run_settings.h"
#include "views/session/session.h"
#include "views/session/short_simulation.h"
#include "views/window/window_settings.h"

#include <QElapsedTimer>
#include <QUndoCommand>

#include <algorithm>
#include <functional>
#include <utility>

namespace ringside {

namespace {

constexpr qint64 sameMoveMs = 1000;

bool isExample(const Scenario& scenario) {
    const auto& examples = builtInScenarios();
    return std::any_of(examples.begin(), examples.end(),
        [&](const BuiltInScenario& example) { return example.name == scenario.name; });
}

Scenario namedAdaptation(const ScenarioRequest& request) {
    const Scenario adapted = request.adapted().scenario;
    return request.isChanged() ? namedAnew(request.origin(), adapted) : adapted;
}

/// What the user changed, without the adjustments that followed.
QString editText(const ScenarioRequest& before, const ScenarioRequest& after) {
    if (before.architecture() != after.architecture())
        return SetupEdits::tr("Architecture: from %1 to %2")
            .arg(architectureShortName(before.architecture()),
                architectureShortName(after.architecture()));
    const QString text = changeText(before.scenario(), after.scenario());
    return text.isEmpty() ? changeText(before.adapted().scenario, after.adapted().scenario) : text;
}

constexpr int keepAfterMs = 2000; ///< what a crash may cost

ScenarioRequest defaultRequest() {
    return ScenarioRequest(scenarioFromJson(builtInScenarios().front().text));
}

/// Earlier releases store only the scenario, and may have changed it since.
ScenarioRequest lastRequest(const WindowSettings& settings) {
    ScenarioRequest request = defaultRequest();
    try {
        const Scenario scenario = scenarioFromJson(settings.setup().toStdString());
        request = ScenarioRequest(scenario);
        const ScenarioRequest saved = ScenarioRequest::fromText(settings.request().toStdString());
        Scenario adapted = saved.adapted().scenario;
        adapted.name = scenario.name; // depends on the language
        adapted.notes = scenario.notes;
        return adapted == scenario ? saved : request;
    } catch (const ScenarioError&) {
        return request;
    }
}

/// One edit of the set-up, which can be taken back. Edits of the same fields that follow each other
/// within a second (a slider that moves) become one.
class RequestEdit : public QUndoCommand {
public:
    RequestEdit(const ScenarioRequest& before, const ScenarioRequest& after,
        std::function<void(const ScenarioRequest&)> apply, const QString& text)
        : QUndoCommand(text.isEmpty() ? editText(before, after) : text)
        , m_before(before)
        , m_after(after)
        , m_apply(std::move(apply))
        , m_isEdit(text.isEmpty() && before.architecture() == after.architecture()) {
        m_since.start();
    }

    void undo() override { m_apply(m_before); }
    void redo() override { m_apply(m_after); }
    int id() const override { return m_isEdit ? 1 : -1; }
    bool mergeWith(const QUndoCommand* newer) override {
        const auto& next = static_cast<const RequestEdit&>(*newer);
        if (m_since.elapsed() > sameMoveMs || fields() != next.fields())
            return false;
        m_after = next.m_after;
        m_since.restart();
        setText(editText(m_before, m_after));
        return true;
    }

private:
    PathSet fields() const { return changedPaths(m_before.scenario(), m_after.scenario()); }

    ScenarioRequest m_before, m_after;
    std::function<void(const ScenarioRequest&)> m_apply;
    bool m_isEdit;
    QElapsedTimer m_since;
};

} // namespace

SetupEdits::SetupEdits(Session& session, WindowSettings& settings)
    : m_session(session)
    , m_settings(settings)
    , m_request(ScenarioRequest::exactly(session.scenario()))
    , m_adapted(session.scenario()) {
    m_keep.setSingleShot(true);
    m_keep.setInterval(keepAfterMs);
    connect(&m_keep, &QTimer::timeout, this, &SetupEdits::keep);
    connect(&session, &Session::scenarioChanged, this, &SetupEdits::onScenarioChanged);
    connect(&session, &Session::runReplaced, this, &SetupEdits::rememberRequest);
    connect(&session, &Session::fileRead, this, &SetupEdits::adoptLiveChanges);
    connect(&session, &Session::simulationReduced, this,
        [this](const Scenario& reduced) { m_reduced = reduced; });
}

/// A scenario that does not come from here is that of a file or a fork.
void SetupEdits::onScenarioChanged() {
    m_keep.start();
    const Scenario& scenario = m_session.scenario();
    if (scenario == m_adapted || scenario == m_reduced)
        return;
    const ScenarioRequest opened = ScenarioRequest::exactly(scenario);
    const bool unsaved = !m_undo.isClean();
    m_undo.clear(); // another file: nothing before it is an edit of it
    if (!unsaved)
        return apply(opened);
    push(opened, Source::OtherScenario, tr("Open a file")); // Undo restores the replaced settings
    m_undo.setClean();
}

/// The controls show the settings that an opened run ended with, as they did after the run itself.
void SetupEdits::adoptLiveChanges() {
    const RunStore& store = m_session.store();
    if (!m_session.showsScenario() || store.changes().empty())
        return;
    const Scenario last = finalSettings(store);
    if (last == store.scenario() || !validate(last).empty())
        return;
    const ScenarioRequest request = m_request.withEdit(store.scenario(), last);
    m_adapted = namedAdaptation(request);
    m_session.changeLive(m_adapted);
    push(request, Source::OtherScenario, editText(m_request, request));
    m_undo.setClean();
}

bool SetupEdits::appliesLive(const Scenario& scenario) const {
    return m_session.acceptsLiveChanges() && differLiveOnly(m_session.scenario(), scenario)
        && validate(scenario).empty();
}

/// Only what would have changed or restarted the run on screen, had it not ended. Other Python
/// code never starts unasked.
bool SetupEdits::needsNewRun(const Scenario& scenario, Source source) const {
    const Scenario& last = m_session.scenario();
    if (source == Source::OtherScenario || !m_session.endedByItself() || !m_session.showsScenario()
        || scenario.python != last.python || !validate(scenario).empty())
        return false;
    return source == Source::Bar
        || (last.cluster.emulate && !needsSimulation(last) && differLiveOnly(last, scenario));
}

void SetupEdits::apply(const ScenarioRequest& request, Source source) {
    m_request = request;
    m_adapted = namedAdaptation(request);
    m_reduced.reset();
    emit requestChanged(request);
    const bool startsRun = needsNewRun(m_adapted, source);
    if (source != Source::OtherScenario && appliesLive(m_adapted))
        m_session.changeLive(m_adapted);
    else
        m_session.restartWith(m_adapted);
    if (m_session.state() != SessionState::Idle)
        rememberRequest();
    emit changed();
    if (startsRun && !m_session.showsScenario())
        emit newRunWanted();
}

void SetupEdits::push(const ScenarioRequest& request, Source source, const QString& text) {
    if (request != m_request)
        m_undo.push(new RequestEdit(
            m_request, request,
            [this, source](const ScenarioRequest& next) { apply(next, source); }, text));
}

void SetupEdits::edit(const Scenario& edited) {
    const SessionState state = m_session.state();
    if (state == SessionState::Running && !appliesLive(edited))
        emit refused(edited);
    else if (state != SessionState::Stopping)
        push(m_request.withEdit(m_session.scenario(), edited), Source::SettingsPanel);
}

void SetupEdits::choose(const Scenario& shown, const Scenario& edited) {
    push(m_request.withEdit(shown, edited), Source::Bar);
}

void SetupEdits::chooseNetwork(const Choice& network) {
    Scenario own = m_request.scenario();
    network.apply(own);
    push(m_request.withEdit(m_request.scenario(), own), Source::Bar);
}

void SetupEdits::rememberRequest() {
    constexpr std::size_t maxRemembered = 100;
    std::erase(m_runRequests, m_request);
    m_runRequests.push_front(m_request);
    if (m_runRequests.size() > maxRemembered)
        m_runRequests.pop_back();
}

/// The request that led to these settings is preferred, because its adjustments end with its
/// architecture.
void SetupEdits::returnTo(const Scenario& settings) {
    const auto leadsThere = [&settings](const ScenarioRequest& request) {
        if (request.architecture() != settings.architecture.kind)
            return false;
        Scenario adapted = request.adapted().scenario;
        adapted.name = settings.name;
        adapted.notes = settings.notes;
        return adapted == settings;
    };
    const auto known = std::ranges::find_if(m_runRequests, leadsThere);
    push(
        known != m_runRequests.end() ? ScenarioRequest(*known) : ScenarioRequest::exactly(settings),
        Source::Bar, tr("Restore earlier settings"));
}

void SetupEdits::replace(const Scenario& scenario, const QString& text) {
    if (scenario != m_session.scenario())
        push(ScenarioRequest::exactly(scenario), Source::OtherScenario, text);
}

void SetupEdits::loadExample(const Scenario& example, const QString& text) {
    push(ScenarioRequest(example), Source::OtherScenario, text);
}

void SetupEdits::reset() {
    push(m_request.isChanged() ? m_request.reset() : defaultRequest(), Source::Bar, tr("Reset"));
}

void SetupEdits::restore() {
    begin(lastRequest(m_settings));
}

void SetupEdits::begin(const ScenarioRequest& request) {
    m_undo.clear();
    apply(request);
}

void SetupEdits::keep() {
    m_keep.stop();
    if (!scriptOf(m_adapted)
        && !scriptOf(m_request.origin())) { // a trace is too large for the settings
        m_settings.setup = QByteArray::fromStdString(scenarioToText(m_adapted));
        m_settings.request = QByteArray::fromStdString(m_request.toText());
    }
    if (!m_settings.save() && !std::exchange(m_saidUnkept, true))
        emit unkept(tr(
            "Cannot save your settings and the current scenario. Check whether the disk is full."));
}

Scenario namedAnew(const Scenario& before, Scenario after) {
    if (after.name != before.name || after.notes != before.notes
        || !supports(after, Capability::Reconfiguration))
        return after;
    if (isExample(before))
        after.notes.clear();
    if (isExample(before) || before.name.empty() || before.name == defaultName(before))
        after.name = defaultName(after);
    return after;
}

} // namespace ringside
