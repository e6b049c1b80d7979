// SPDX-License-Identifier: GPL-3.0-or-later
// The part of the session that changes a run while it goes on.
#include "views/session/session.h"

#include <QJsonObject>

#include <cmath>
#include <utility>

namespace ringside {

void Session::order(const QJsonObject& order) {
    if (m_state != SessionState::Running) {
        const QString what = order.value(QStringLiteral("do")).toString();
        emit orderAnswered(false, what, tr("no run is in progress"));
        return;
    }
    m_process->order(order);
}

/// A pause is part of watching a run, so the run file does not list it as a change.
void Session::setPaused(bool paused) {
    if (m_state != SessionState::Running || std::exchange(m_pauseRequested, paused) == paused)
        return;
    if (paused)
        order({{QStringLiteral("do"), QStringLiteral("pause")}, {QStringLiteral("record"), false}});
    else
        order({{QStringLiteral("do"), QStringLiteral("resume")}});
}

void Session::takePause(bool paused) {
    if (m_paused == paused)
        return;
    m_paused = paused;
    watchRun();
    m_played.clear();
    emit stateChanged();
}

void Session::setPace(double pace) {
    m_pace = pace;
    m_finishing = false;
    tellPace();
    emit stateChanged();
}

void Session::finishNow() {
    m_finishing = canFinishNow();
    tellPace();
    emit stateChanged();
}

bool Session::canFinishNow() const {
    return (m_state == SessionState::Starting || m_state == SessionState::Running)
        && m_scenario.cluster.emulate && std::isfinite(pace());
}

void Session::tellPace() {
    if (m_state != SessionState::Running || pace() == m_toldPace)
        return;
    m_toldPace = pace();
    m_played.clear();
    order(QJsonObject{{QStringLiteral("do"), QStringLiteral("pace")},
        {QStringLiteral("value"), paceValue(m_toldPace)}});
}

QJsonValue Session::paceValue(double pace) {
    return std::isfinite(pace) ? QJsonValue(pace) : QJsonValue(QStringLiteral("full"));
}

double Session::playedRate() const {
    if (const auto& end = m_store.end())
        return end->wallS > 0 ? end->cluster.seconds() / end->wallS : 0;
    const double played = m_state == SessionState::Running ? m_played.value() : 0;
    return played > 0 || !std::isfinite(pace()) ? played : pace();
}

/// A line that the coordinator did not understand is refused too.
void Session::takeAnswer(const QJsonObject& object) {
    const QString answer = object.value(QStringLiteral("answer")).toString();
    const QString error = object.value(QStringLiteral("error")).toString();
    const QString what = object.value(QStringLiteral("do")).toString();
    if (!answer.isEmpty() && what != QStringLiteral("stop"))
        emit orderAnswered(answer == QStringLiteral("accepted"), what,
            object.value(QStringLiteral("text")).toString(),
            object.value(QStringLiteral("path")).toString());
    else if (!error.isEmpty())
        emit orderAnswered(false, what, error);
}

} // namespace ringside
