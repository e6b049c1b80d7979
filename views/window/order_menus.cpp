// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/order_menus.h"

#include "engine/advice/what_if.h"
#include "engine/scenario/cluster/random_timing.h"
#include "engine/scenario/workload.h"
#include "engine/setup/link_speed.h"
#include "engine/setup/slowdown.h"
#include "engine/words/catalog_words.h"
#include "engine/words/change_words.h"
#include "engine/words/error_text.h"
#include "engine/words/number_text.h"
#include "views/inspector/inspector_view.h"
#include "views/portable/moment/stage_words.h"
#include "views/session/run_settings.h"
#include "views/stage/cluster_controls.h"
#include "views/stage/order_menu.h"
#include "views/stage/stage_view.h"
#include "views/widgets/background.h"
#include "views/window/forks.h"

#include <QCoreApplication>
#include <QLocale>
#include <QMainWindow>
#include <QMenu>
#include <QString>

#include <algorithm>
#include <cmath>
#include <utility>

namespace ringside {

namespace {

struct WhatIfText {
    Q_DECLARE_TR_FUNCTIONS(WhatIfText)
};

bool hasSameTarget(const ChangeEvent& a, const ChangeEvent& b) {
    return std::minmax(a.node, a.peer) == std::minmax(b.node, b.peer);
}

QString sentenceOf(const WhatIf& answer, const QString& node) {
    const QString simulated = WhatIfText::tr(
        "(Based on simulations of %n step(s).)", nullptr, static_cast<int>(answer.steps));
    const QString now = durationText(answer.epochSeconds);
    if (!answer.different)
        return WhatIfText::tr("%1 already runs at normal speed. An epoch takes %2.")
                   .arg(capital(node), now)
            + u' ' + simulated;
    const QString share = QLocale().toString(100 * std::abs(answer.saved()), 'f', 0);
    const QString difference = answer.saved() < 0 ? WhatIfText::tr("%1 % more").arg(share)
                                                  : WhatIfText::tr("%1 % less").arg(share);
    return WhatIfText::tr("If %1 were not slow, an epoch would take %2 instead of %3 (%4).")
               .arg(node, durationText(answer.normalEpochSeconds), now, difference)
        + u' ' + simulated;
}

/// Asks the simulator how long an epoch would take if the node were as the others, and says it with
/// both times; or why that cannot be told. Takes up to a second or so: not for the window's thread.
QString whatIfSentence(const Scenario& scenario, Rank node, double measuredSeconds) {
    if (!scenario.cluster.emulate)
        return WhatIfText::tr(
            "This simulation requires a scenario with network emulation enabled.");
    if (scenario.cluster.compute.kind == ComputeKind::Measured && measuredSeconds <= 0)
        return WhatIfText::tr("The compute time per batch is unknown. Run this scenario once to "
                              "measure it, or set a fixed compute time.");
    const QString name = longName(node, scenario.cluster.workers);
    try {
        return sentenceOf(whatIfNormal(scenario, node, measuredSeconds), name)
            + (hasRandomTiming(scenario)
                    ? u' ' + WhatIfText::tr("Timing is random, and these times are for one seed.")
                    : QString());
    } catch (const std::exception& error) {
        return WhatIfText::tr("The simulation failed: %1").arg(errorText(error));
    }
}

} // namespace

OrderMenus::OrderMenus(Workbench& bench, StageView* stage, InspectorView* inspector, Forks* forks)
    : QObject(bench.window)
    , m_bench(bench)
    , m_inspector(inspector)
    , m_forks(forks)
    , m_controls(new ClusterControls(stage, [this] { return state(); })) {
    bench.menus.run->addSeparator();
    m_selected = bench.menus.run->addMenu(tr("S&election"));
    m_nodes = bench.menus.run->addMenu(tr("&Node"));
    // Filled when they are opened: what can be done changes with every order.
    connect(m_selected, &QMenu::aboutToShow, this, &OrderMenus::fillSelected);
    connect(m_nodes, &QMenu::aboutToShow, this, &OrderMenus::fillNodes);
    connect(stage, &StageView::menuWanted, this, &OrderMenus::show);
    connect(inspector, &InspectorView::whatIfAsked, this, &OrderMenus::askWhatIf);
    connect(
        &bench.session, &Session::orderAnswered, this, [this](bool accepted, const QString& what) {
            m_ordered += accepted && what == QStringLiteral("fault");
        });
    connect(&bench.session, &Session::runReplaced, this, [this] {
        m_ordered = 0;
        m_requested.clear();
        m_controls->endRun();
    });
    connect(&bench.session, &Session::rowsArrived, this, &OrderMenus::forgetRequests);
    connect(bench.navigator, &RunNavigator::grown, m_controls, &ClusterControls::refresh);
    connect(&bench.session, &Session::scenarioChanged, m_controls, &ClusterControls::refresh);
    connect(&bench.session, &Session::rowsArrived, this, &OrderMenus::tellFaults);
    connect(&bench.session, &Session::rowsArrived, this, &OrderMenus::sendPending);
    connect(&bench.session, &Session::stateChanged, this, [this] {
        if (m_bench.session.state() == SessionState::Idle && !std::exchange(m_pending, {}).empty())
            m_bench.say({tr("Not applied: %1.").arg(tr("the run has ended"))});
    });
}

OrderMenuState OrderMenus::state() {
    Session& session = m_bench.session;
    OrderMenuState state;
    state.scenario = session.scenario();
    state.startsRun = session.state() == SessionState::Idle;
    if (!state.startsRun) {
        std::vector<ChangeEvent> changes = session.store().changes();
        changes.insert(changes.end(), m_requested.begin(), m_requested.end());
        state.damage = damageAt(changes, Time::max());
        state.restartsFor
            = [this](const Scenario& scenario) { return !m_bench.setup.appliesLive(scenario); };
    }
    state.refusal = refusal();
    state.give = [this](const QJsonObject& line) { give(line); };
    state.setSlowdown = [this](Rank worker, double factor) {
        if (worker < m_bench.setup.scenario().cluster.workers)
            choose(withSlowdown(m_bench.setup.scenario(), worker, factor));
    };
    state.setLinkSpeed = [this](Rank node, double bitsPerS) {
        choose(withLinkSpeed(m_bench.setup.scenario(), node, bitsPerS));
    };
    state.askWhatIf = [this](Rank rank) { askWhatIf(rank); };
    if (m_forks->canRepeat())
        state.repeatWithout
            = [this](const MessageEvent& message) { m_forks->repeatWithout(message); };
    return state;
}

QString OrderMenus::refusal() const {
    const Session& session = m_bench.session;
    if (session.state() == SessionState::Stopping)
        return tr("the run is stopping");
    if (session.state() != SessionState::Idle)
        return {};
    if (!validate(session.scenario()).empty())
        return tr("correct the settings first");
    return session.needsConsent() ? tr("press Run to allow the Python code first") : QString();
}

/// The run may have ended while the menu was open.
void OrderMenus::give(const QJsonObject& order) {
    Session& session = m_bench.session;
    if (const QString reason = refusal(); !reason.isEmpty())
        return m_bench.say({tr("Not applied: %1.").arg(reason)});
    if (session.state() == SessionState::Idle)
        session.start();
    if (session.state() == SessionState::Idle) // a file is being opened
        return;
    noteRequest(order);
    m_pending.push_back(order);
    sendPending();
    if (!session.paused() || m_bench.player->isPlaying())
        return;
    m_bench.say({tr("The command takes effect when the run resumes.")});
    connect(m_bench.player, &LensPlayer::playingChanged, m_bench.notice,
        &WindowNotice::dismissTransient, Qt::SingleShotConnection);
}

/// A paused run records nothing, and a cut is recorded only when it holds a message back.
void OrderMenus::noteRequest(const QJsonObject& order) {
    const auto field = [&](const char* name) {
        return order.value(QLatin1String(name)).toString().toStdString();
    };
    const int workers = m_bench.session.scenario().cluster.workers;
    for (const ChangeAction action :
        {ChangeAction::Freeze, ChangeAction::Resume, ChangeAction::Cut, ChangeAction::Heal}) {
        if (field("action") != changeActionIds[static_cast<std::size_t>(action)])
            continue;
        const ChangeEvent request{.node = rankOf(field("node"), workers),
            .peer = field("peer").empty() ? noRank : rankOf(field("peer"), workers),
            .action = action};
        std::erase_if(
            m_requested, [&](const ChangeEvent& other) { return hasSameTarget(other, request); });
        m_requested.push_back(request);
    }
}

void OrderMenus::forgetRequests(const RunBatch& batch) {
    for (const ChangeEvent& change : batch.changes)
        std::erase_if(m_requested, [&](const ChangeEvent& request) {
            return hasSameTarget(request, change)
                && (request.action == change.action || change.action == ChangeAction::Kill);
        });
}

/// A fault before the first complete step would leave the animation empty. A run that has stalled
/// before that step must still take the command that resumes it.
void OrderMenus::sendPending() {
    Session& session = m_bench.session;
    const RunStore& store = session.store();
    if (m_pending.empty() || session.state() != SessionState::Running
        || (store.rounds().empty() && store.changes().empty()))
        return;
    for (const QJsonObject& order : std::exchange(m_pending, {}))
        session.order(order);
    m_bench.navigator->resumeFollowing();
}

void OrderMenus::choose(const Scenario& edited) {
    SetupEdits& setup = m_bench.setup;
    setup.choose(setup.request().withEdit(setup.scenario(), edited));
    setup.commit();
    if (m_bench.session.state() == SessionState::Idle && refusal().isEmpty())
        m_bench.session.start();
}

void OrderMenus::fillSelected() {
    m_selected->clear();
    if (!fillOrderMenu(*m_selected, m_bench.selection.current(), state()))
        m_selected->addAction(tr("Click a node or a link first"))->setEnabled(false);
}

void OrderMenus::fillNodes() {
    m_nodes->clear();
    const Scenario& scenario = m_bench.session.scenario();
    const Rank count = scenario.cluster.workers + serverCount(scenario);
    for (Rank rank = 0; rank < count; ++rank) {
        QMenu* node = m_nodes->addMenu(longName(rank, scenario.cluster.workers));
        connect(node, &QMenu::aboutToShow, this, [this, node, rank] {
            node->clear();
            fillOrderMenu(*node, Selected::ofNode(rank), state());
        });
    }
}

void OrderMenus::show(const Selected& thing, const QPoint& globalPosition) {
    auto* menu = new QMenu(m_bench.window);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    fillOrderMenu(*menu, thing, state());
    if (!menu->isEmpty())
        menu->addSeparator();
    menu->addAction(m_forks->action());
    menu->popup(globalPosition);
}

void OrderMenus::askWhatIf(int rank) {
    if (!supports(m_bench.session.scenario(), Capability::Prediction))
        return m_bench.say({tr("To try a PyTorch script on another cluster, use Compare.")});
    inBackground(
        this,
        [rank, cluster = m_bench.cluster()] {
            return whatIfSentence(cluster.scenario, rank, cluster.measuredSeconds);
        },
        [this, rank](const QString& sentence) {
            m_inspector->showWhatIf(rank, sentence);
            m_bench.say({sentence});
        });
}

/// What has come of an order is told as it is recorded: "Worker 2 was killed in round 12." The
/// picture shows the faults that can be undone.
void OrderMenus::tellFaults(const RunBatch& batch) {
    for (const ChangeEvent& change : batch.changes) {
        if (m_ordered == 0 || change.action == ChangeAction::Set)
            continue;
        --m_ordered;
        if (change.action != ChangeAction::Freeze && change.action != ChangeAction::Resume
            && change.action != ChangeAction::Cut && change.action != ChangeAction::Heal)
            m_bench.say({changeSentence(change, m_bench.session.store().crew())});
    }
}

} // namespace ringside
