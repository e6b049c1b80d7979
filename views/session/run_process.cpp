// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/session/run_process.h"

#include "views/widgets/background.h"

#include <QFile>
#include <QJsonDocument>

#include <algorithm>
#include <cmath>
#include <utility>

namespace ringside {

namespace {

constexpr int stopReplyTimeoutMs = 2000; ///< a coordinator that works says "stopping" at once
constexpr int endPatienceMs = 5000; ///< what is done must also end

} // namespace

int nicenessFor(const Scenario& scenario, int cores) {
    const double perCore = double(scenario.cluster.workers) / cores;
    if (perCore <= 2 || !scenario.cluster.emulate
        || scenario.cluster.compute.kind == ComputeKind::Measured)
        return 0;
    // Each level divides a process's CPU share by 1.25 (sched(7)). The workers on one core should
    // together weigh a quarter as much as the GUI thread.
    return std::min(19, int(std::log(4 * perCore) / std::log(1.25)));
}

RunProcess::RunProcess(const QString& program, const QString& scenarioFile, QObject* parent)
    : QObject(parent)
    , m_scenarioFile(scenarioFile)
    , m_call(program) {
    connect(&m_call, &CoordinatorCall::wrote, this, &RunProcess::take);
    connect(&m_call, &CoordinatorCall::ended, this, &RunProcess::end);
    m_kill.setSingleShot(true);
    connect(&m_kill, &QTimer::timeout, &m_call, &CoordinatorCall::kill);
}

RunProcess::~RunProcess() {
    m_call.kill();
    dropScenario();
}

void RunProcess::order(const QJsonObject& order) {
    m_call.write(QJsonDocument(order).toJson(QJsonDocument::Compact) + '\n');
}

void RunProcess::start(const QStringList& arguments, int niceness) {
    m_simulates = arguments.value(0) == u"simulate";
    m_call.start(arguments, niceness);
}

void RunProcess::stop(int patienceMs) {
    if (m_simulates) {
        if (!std::exchange(m_stopAsked, true))
            m_call.interrupt();
        return killWithin(patienceMs);
    }
    if (!std::exchange(m_stopAsked, true))
        order({{QStringLiteral("do"), QStringLiteral("stop")}});
    m_patienceMs = patienceMs;
    killWithin(stopReplyTimeoutMs);
}

void RunProcess::killWithin(int milliseconds) {
    if (!m_kill.isActive() || m_kill.remainingTime() > milliseconds)
        m_kill.start(milliseconds);
}

void RunProcess::take(const QString& text) {
    const QJsonObject line = QJsonDocument::fromJson(text.toUtf8()).object();
    const QString state = line.value(QStringLiteral("state")).toString();
    if (const QString reason = line.value(QStringLiteral("reason")).toString(); !reason.isEmpty())
        m_reason = reason;
    if (state == QStringLiteral("running"))
        dropScenario(); // has been read
    if (state == QStringLiteral("stopping") && m_stopAsked)
        m_kill.start(m_patienceMs);
    if (state == QStringLiteral("idle") && !m_kill.isActive())
        m_kill.start(endPatienceMs);
    emit said(line);
}

void RunProcess::end(int code, const QString& text) {
    constexpr int interrupted = 130;
    m_kill.stop();
    if (code == CoordinatorCall::crashed && m_stopAsked)
        emit ended(tr("The run did not stop in time and was killed."), false);
    else if (code != 0 && code != interrupted)
        emit ended(m_reason.isEmpty() || !m_call.error().isEmpty() ? text : m_reason, true);
    else
        emit ended(m_reason, false);
}

void RunProcess::dropScenario() {
    if (!m_scenarioFile.isEmpty())
        backgroundPool().start([file = m_scenarioFile] { QFile::remove(file); });
    m_scenarioFile.clear();
}

} // namespace ringside
