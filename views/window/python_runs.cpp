// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/python_runs.h"

#include "engine/python/source_file.h"
#include "engine/scenario/code/python_code.h"
#include "engine/scenario/code/script_trace.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/words/error_text.h"
#include "views/code/consent_dialog.h"
#include "views/code/source_panel.h"
#include "views/stage/stage_view.h"
#include "views/widgets/background.h"
#include "views/window/code_check.h"
#include "views/window/run_page.h"
#include "views/window/script_runs.h"

#include <QFileInfo>

#include <algorithm>
#include <utility>

namespace ringside {

namespace {

constexpr int saveSettlesMs = 60;

struct ReadCode {
    PythonCode code;
    QString failure;
};

/// Whether the scenario can run the code and uses the parallelism that the code is about.
bool suitsCode(const Scenario& scenario, const PythonCode& code) {
    const Parallelism supported = parallelismOf(code);
    return validate(scenario).empty()
        && splitsModel(scenario.architecture.kind) == (supported.pipeline || supported.tensor);
}

Scenario exampleFor(const PythonCode& code) {
    Scenario example = scenarioFromJson(
        std::ranges::find(builtInScenarios(), scenarioNameFor(code), &BuiltInScenario::name)->text);
    example.python = code;
    return example;
}

} // namespace

PythonRuns::PythonRuns(Workbench& bench, RunPage* page)
    : QObject(bench.window)
    , m_bench(bench)
    , m_page(page)
    , m_check(new CodeCheck(bench.paths.coordinator, this))
    , m_scripts(new ScriptRuns(bench, page->source())) {
    connect(m_scripts, &ScriptRuns::opened, this, &PythonRuns::opened);
    connect(m_scripts, &ScriptRuns::reopenWanted, this, &PythonRuns::open);
    Session& session = bench.session;
    m_settle.setSingleShot(true);
    m_settle.setInterval(saveSettlesMs);
    connect(&m_settle, &QTimer::timeout, this, &PythonRuns::readAgain);
    connect(&m_watcher, &QFileSystemWatcher::fileChanged, &m_settle, qOverload<>(&QTimer::start));
    connect(&m_watcher, &QFileSystemWatcher::directoryChanged, this, [this] {
        if (!m_settle.isActive()) // other files in the folder may change all the time
            m_settle.start();
    });
    connect(
        &session, &Session::stateChanged, this, &PythonRuns::applyPending, Qt::QueuedConnection);
    connect(&session, &Session::scenarioChanged, this, [this, &session] {
        if (!m_isPending && session.scenario().python != m_fileCode)
            watch({});
    });
    connect(&session, &Session::consentNeeded, this, [this, &session] {
        const PythonCode code = *session.scenario().python;
        ask(code, false, [this, &session, code] {
            m_check->start(code);
            session.allowCode(code);
            session.start();
        });
    });
    connectPanel();
}

void PythonRuns::connectPanel() {
    SourcePanel* panel = m_page->source();
    connect(panel, &SourcePanel::closeRequested, this, [this] {
        watch({});
        replaceCode(std::nullopt);
    });
    connect(m_check, &CodeCheck::verdictChanged, panel, &SourcePanel::setVerdict);
    connect(panel, &SourcePanel::stopRequested, this, &PythonRuns::showStop);
    connect(m_bench.navigator, &RunNavigator::replaced, this, [this, panel](const Scenario& shown) {
        m_showedStop = false;
        if (shown.python)
            panel->setCode(*shown.python, shown.cluster.workers);
    });
    connect(m_bench.player, &LensPlayer::momentChanged, this, [this, panel](Time moment) {
        const RoundSlice& slice = m_bench.player->slice();
        if (m_showedStop && moment >= slice.round.end
            && !m_bench.session.store().indexOf(slice.round.step))
            drawStop();
        else if (m_bench.session.scenario().python)
            panel->showMoment(slice, moment);
    });
    connect(m_bench.navigator, &RunNavigator::grown, this, [this] {
        const Session& session = m_bench.session;
        const std::optional<EndRow>& end = session.store().end();
        if (session.state() == SessionState::Idle && session.failed()
            && m_bench.session.showsScenario() && end
            && (end->topic == Topic::CodeFailed || end->topic == Topic::CodeDeadlock)
            && !std::exchange(m_showedStop, true))
            showStop();
    });
}

/// Pauses at the end of the unfinished step, so that the user can replay it or step back.
void PythonRuns::showStop() {
    const RoundSlice slice = m_bench.session.store().unfinishedSlice();
    if (slice.round.end > slice.round.begin) {
        m_bench.player->showRound(slice, slice.round.end);
        m_bench.player->seek(1);
    }
    m_bench.player->setPlaying(false);
    drawStop();
}

void PythonRuns::drawStop() {
    const LatestCalls& calls = m_bench.session.store().latestCalls();
    m_page->animation()->showStopped(calls);
    m_page->source()->showStopped(calls, m_bench.session.reason());
}

void PythonRuns::open(const QString& path) {
    const auto askAndRun = [this, path](const PythonCode& code) {
        if (isPyTorchScript(code))
            return m_scripts->open(path, code);
        ask(code, true, [this, path, code] {
            watch(path);
            replaceCode(code);
            m_settle.start(); // it may have been saved while the dialog was open
            emit opened(path);
        });
    };
    read(path, askAndRun, false);
}

void PythonRuns::read(const QString& path, std::function<void(const PythonCode&)> use, bool quiet) {
    const auto load = [file = path.toStdString()]() -> ReadCode {
        try {
            return {readPythonFile(file), {}};
        } catch (const Error& error) {
            return {{}, errorText(error)};
        }
    };
    inBackground(this, load, [this, use = std::move(use), quiet](const ReadCode& result) {
        if (result.failure.isEmpty())
            use(result.code);
        else if (!quiet)
            m_bench.say({result.failure, true});
    });
}

void PythonRuns::ask(const PythonCode& code, bool watched, std::function<void()> onConsent) {
    auto* dialog = new ConsentDialog(code, watched, m_bench.appearance.theme(), m_bench.window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this, std::move(onConsent));
    dialog->open();
}

/// Also watches the folder, because many editors save by replacing the file.
void PythonRuns::watch(const QString& path) {
    m_path = path;
    if (const QStringList watched = m_watcher.files() + m_watcher.directories(); !watched.isEmpty())
        m_watcher.removePaths(watched);
    if (!path.isEmpty())
        m_watcher.addPaths({path, QFileInfo(path).absolutePath()});
    m_page->source()->setWatched(!path.isEmpty());
}

void PythonRuns::readAgain() {
    if (m_path.isEmpty())
        return;
    const auto runIfChanged = [this, path = m_path](const PythonCode& code) {
        if (path != m_path)
            return;
        if (m_watcher.files().isEmpty())
            m_watcher.addPath(path);
        if (code != m_fileCode && !code.source.empty()) // it is empty in the middle of a save
            replaceCode(code);
    };
    read(m_path, runIfChanged, true);
}

void PythonRuns::replaceCode(std::optional<PythonCode> code) {
    m_fileCode = std::move(code);
    if (m_fileCode)
        m_check->start(*m_fileCode);
    else
        m_check->stop();
    m_isPending = true;
    m_bench.session.stop();
    applyPending();
}

void PythonRuns::applyPending() {
    Session& session = m_bench.session;
    if (session.state() != SessionState::Idle || !std::exchange(m_isPending, false))
        return;
    Scenario scenario = withoutPython(session.scenario());
    scenario.python = m_fileCode;
    if (!m_fileCode)
        return m_bench.setup.replace(scenario, tr("Close the Python file"));
    if (!suitsCode(scenario, *m_fileCode)) {
        scenario = exampleFor(*m_fileCode);
        m_bench.say(
            {tr("The previous settings do not fit this code, so the example \"%1\" was loaded.")
                    .arg(QString::fromStdString(scenario.name))});
    }
    m_bench.setup.replace(scenario, tr("Load the Python file"));
    session.allowCode(*m_fileCode);
    m_bench.player->setMode(LensMode::Follow);
    session.start();
}

} // namespace ringside
