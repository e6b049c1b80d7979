// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/forks.h"

#include "engine/scenario/schema/scenario_json.h"
#include "engine/setup/scenario_field.h"
#include "views/scenario/live_fields.h"
#include "views/session/run_settings.h"
#include "views/window/fork_dialog.h"
#include "views/window/kept_runs.h"

#include <QFileInfo>
#include <QMainWindow>
#include <QMenu>

#include "engine/record/epoch_index.h"
#include "engine/scenario/schema/json_text.h"
#include "engine/setup/workload_view.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace ringside {

namespace {

/// The run's scenario with the settings that the user had changed before this many steps.
Scenario settingsAtFork(const RunStore& store, Step round) {
    const auto last = store.indexOf(round - 1);
    const Time moment = last ? store.rounds()[*last].end : Time{};
    std::vector<ChangeEvent> changes = store.changes();
    std::erase_if(changes, [moment](const ChangeEvent& change) {
        return change.action != ChangeAction::Set || change.at > moment;
    });
    return withLiveChanges(store.scenario(), changes);
}

/// A fork inherits live changes as changes planned for time 0, which the controls would not show
/// and which would override the user's next choice. These arguments make settings of them.
QStringList inheritedSettings(const Scenario& parent, const Scenario& changed) {
    if (!parent.changes.empty()) // its later plans must stay
        return {};
    QStringList arguments{QStringLiteral("--set"), QStringLiteral("changes=[]")};
    for (const QString& setting : liveSettings(parent, changed))
        arguments << QStringLiteral("--set") << setting;
    return arguments;
}

} // namespace

Forks::Forks(Workbench& bench, KeptRuns* runs)
    : QObject(bench.window)
    , m_bench(bench)
    , m_runs(runs)
    , m_action(bench.menus.run->addAction(tr("&Fork from here …"), this, &Forks::ask)) {
    m_action->setShortcut(QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_F));
    const Session& session = bench.session;
    connect(&session, &Session::stateChanged, this,
        [this, &session] { m_action->setEnabled(session.state() == SessionState::Idle); });
    connect(&session, &Session::rowsArrived, this, [this, &session](const RunBatch& batch) {
        if (session.store().end() && !batch.more)
            offerComparison();
    });
}

void Forks::ask() {
    const Session& session = m_bench.session;
    const RunStore& store = session.store();
    if (session.state() != SessionState::Idle || !store.run() || store.rounds().empty())
        return m_bench.say({session.state() == SessionState::Idle
                ? tr("There is no run to fork. Open a saved run first.")
                : tr("A run is in progress. Stop it first, then fork it.")});
    if (!supports(store.scenario(), Capability::Forks))
        return m_bench.say({lackText(store.scenario(), Capability::Forks)});
    const auto rounds = Step(store.rounds().size());
    Step round = rounds;
    if (const auto at = m_bench.navigator->position(); at && !m_bench.navigator->isPreview())
        round = std::min<Step>(Step(*at), round); // of a round under way the ones before it
    auto* dialog
        = new ForkDialog({session.recordPath(), settingsAtFork(store, round), *store.run(), rounds,
                             EpochIndex(store.scenario(), store.run(), store.rounds()).progress(),
                             m_bench.results.tried().shownSetup()->request.fixedGlobalBatch()},
            round, m_bench.window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &ForkDialog::forkWanted, this, &Forks::start);
    dialog->open();
}

/// `arguments` begin with the run file and "--round N".
void Forks::start(const QStringList& arguments, const Scenario& scenario) {
    const RunStore& store = m_bench.session.store();
    const Scenario inherited = settingsAtFork(store, arguments.at(2).toLongLong());
    m_bench.session.fork(
        arguments.first(3) + inheritedSettings(store.scenario(), inherited) + arguments.sliced(3),
        scenario);
}

bool Forks::canRepeat() const {
    const Session& session = m_bench.session;
    return session.state() == SessionState::Idle && session.store().run()
        && supports(session.store().scenario(), Capability::Forks)
        && isSynchronous(session.store().scenario().architecture.kind);
}

void Forks::repeatWithout(const MessageEvent& message) {
    Scenario again = settingsAtFork(m_bench.session.store(), message.step);
    const int workers = again.cluster.workers;
    clearPlans(again);
    again.faults.push_back({.step = 0, // rounds of a fork count from its beginning
        .node = nodeName(message.from, workers),
        .action = FaultAction::Drop,
        .peer = nodeName(message.to, workers),
        .message = std::string(info(message.kind).id),
        .part = message.part});
    const std::string faults = jsonText(scenarioToJson(again)["faults"]);
    start({m_bench.session.recordPath(), QStringLiteral("--round"), QString::number(message.step),
              QStringLiteral("--set"), QStringLiteral("faults=") + QString::fromStdString(faults)},
        again);
}

/// The run that has ended is a fork: it is worth seeing beside the original.
void Forks::offerComparison() {
    const std::optional<RunRow>& run = m_bench.session.store().run();
    if (!run || !run->fork)
        return;
    const QString parent = QString::fromStdString(run->fork->parentFile);
    const QString fork = m_bench.session.recordPath();
    if (!QFileInfo::exists(parent))
        return;
    m_runs->refresh();
    m_bench.say({tr("The run forked from %1 at step %2 has ended.")
                     .arg(QFileInfo(parent).completeBaseName())
                     .arg(run->fork->round),
        false, tr("Compare"), [this, parent, fork] { emit compareWanted(parent, fork); },
        tr("Open the original"), [this, parent] { m_bench.session.open(parent); }});
}

} // namespace ringside
