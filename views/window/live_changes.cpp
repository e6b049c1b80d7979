// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/live_changes.h"

#include "views/portable/scenario/choices.h"
#include "views/portable/scenario/scenario_field.h"
#include "views/portable/words/fault_text.h"
#include "views/scenario/live_fields.h"

#include <QJsonObject>
#include <QMainWindow>

#include <utility>

namespace ringside {

namespace {

constexpr int liveIntervalMs = 250; ///< a slider under way gives four orders a second at most

} // namespace

LiveChanges::LiveChanges(Workbench& bench)
    : QObject(bench.window)
    , m_bench(bench) {
    m_timer.setSingleShot(true);
    m_timer.setInterval(liveIntervalMs);
    connect(&m_timer, &QTimer::timeout, this, &LiveChanges::send);
    connect(&bench.setup, &SetupEdits::editedLive, this, &LiveChanges::change);
    connect(&bench.session, &Session::orderAnswered, this, &LiveChanges::tellAnswer);
    connect(&bench.session, &Session::stateChanged, this, [this] {
        if (m_bench.session.state() != SessionState::Running)
            end();
    });
}

void LiveChanges::change(const Scenario& wanted) {
    const Scenario before = scenario();
    if (wanted == before)
        return;
    const std::vector<Fault> faults = validate(wanted);
    if (differLiveOnly(before, wanted) && faults.empty()) {
        if (!m_live)
            m_told = before;
        m_live = wanted;
        if (!m_timer.isActive())
            m_timer.start();
    } else if (faults.empty() && differForkOnly(before, wanted)) {
        emit forkWanted(wanted);
    } else {
        m_bench.say({tr("Not applied: %1")
                         .arg(faults.empty() ? tr("this change requires restarting the run.")
                                             : faultText(faults.front()))});
    }
    emit changed();
}

void LiveChanges::send() {
    if (!m_live)
        return;
    for (const QJsonObject& order : liveOrders(m_told, *m_live))
        m_bench.session.order(order);
    m_told = *m_live;
}

/// What was changed by hand ends with the run: the next one starts from the scenario again.
void LiveChanges::end() {
    m_timer.stop();
    if (std::exchange(m_live, std::nullopt))
        emit changed();
}

/// What other orders do is seen by itself, or told when it happens.
void LiveChanges::tellAnswer(
    bool accepted, const QString& what, const QString& text, const QString& path) {
    if (!accepted)
        return m_bench.say({tr("Not applied: %1.").arg(text)});
    if (what != QStringLiteral("set"))
        return;
    const QString live = sentence(path);
    m_bench.say({live.isEmpty() ? text : live});
}

/// A field that was changed, in words; empty: there is none of that path.
QString LiveChanges::sentence(const QString& path) const {
    const QString from = tr("The change applies immediately.");
    if (path == QStringLiteral("cluster.stragglers"))
        return tr("The straggler setting is now: %1. %2").arg(stragglerText(scenario()), from);
    if (path == QStringLiteral("cluster.nodes"))
        return scenario().cluster.nodes.empty()
            ? tr("All nodes use the same link settings again. %1").arg(from)
            : tr("Custom link settings now apply to %n node(s). %1", nullptr,
                int(scenario().cluster.nodes.size()))
                  .arg(from);
    const ScenarioField* field = scenarioField(path);
    return field
        ? tr("%1 is now %2. %3").arg(field->labelText(), field->valueText(scenario()), from)
        : QString();
}

} // namespace ringside
