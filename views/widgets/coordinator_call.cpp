// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/widgets/coordinator_call.h"

#include "engine/base/priority.h"
#include "engine/words/error_json.h"
#include "engine/words/error_text.h"

#include <csignal>
#include <sys/prctl.h>
#include <unistd.h>

#include <QCoreApplication>
#include <utility>

namespace ringside {

static constexpr qsizetype mostKept = 1 << 20; ///< bytes of output

CoordinatorCall::CoordinatorCall(QString program, QObject* parent)
    : QObject(parent)
    , m_program(std::move(program)) {

    connect(&m_process, &QProcess::readyReadStandardError, this, &CoordinatorCall::readErrors);
    connect(&m_process, &QProcess::readyReadStandardOutput, this, &CoordinatorCall::readOutput);
    connect(&m_process, &QProcess::finished, this, [this](int code, QProcess::ExitStatus status) {
        end(status == QProcess::NormalExit ? code : crashed);
    });
    connect(&m_process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            end(notStarted);
    });
    // Its run file is then complete, and not reported as that of a crash.
    if (const auto* application = QCoreApplication::instance())
        connect(application, &QCoreApplication::aboutToQuit, this, [this] { shutDown(3000); });
}

CoordinatorCall::~CoordinatorCall() {
    shutDown(500);
}

/// After this time it is killed, and its nodes end with it.
void CoordinatorCall::shutDown(int patienceMs) {
    if (!running())
        return;
    m_process.disconnect(this);
    interrupt();
    if (!m_process.waitForFinished(patienceMs)) {
        m_process.kill();
        m_process.waitForFinished(patienceMs);
    }
}

void CoordinatorCall::setVariable(const QString& name, const QString& value) {
    m_variables.insert(name, value);
}

void CoordinatorCall::start(const QStringList& arguments, int niceness) {
    if (running())
        return;
    m_lastLine.clear();
    m_error.clear();
    m_errors.clear();
    m_output.clear();
    m_told = 0;
    if (!mayLowerPriority())
        niceness = 0;
    m_process.setChildProcessModifier([window = ::getpid(), niceness] {
        ::prctl(PR_SET_PDEATHSIG, SIGKILL);
        if (::getppid() != window)
            ::_exit(127);
        [[maybe_unused]] const int applied = ::nice(niceness);
    });
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(m_variables);
    environment.insert(jsonErrorsVariable, QString::number(::getpid()));
    m_process.setProcessEnvironment(environment);
    m_process.start(m_program, arguments);
}

void CoordinatorCall::interrupt() {
    if (m_process.processId() > 0)
        ::kill(pid_t(m_process.processId()), SIGINT);
}

void CoordinatorCall::readErrors() {
    m_errors += m_process.readAllStandardError();
    for (qsizetype end = 0; (end = m_errors.indexOf('\n')) >= 0;) {
        m_lastLine = QString::fromUtf8(m_errors.left(end)).trimmed();
        m_errors.remove(0, end + 1);
        if (const auto error = errorFromJson(m_lastLine.toStdString()))
            m_error = errorText(*error);
        else
            emit said(m_lastLine);
    }
}

void CoordinatorCall::readOutput() {
    m_output += m_process.readAllStandardOutput();
    for (qsizetype end = 0; (end = m_output.indexOf('\n', m_told)) >= 0;) {
        const QByteArray line = m_output.mid(m_told, end - m_told);
        m_told = end + 1;
        emit wrote(QString::fromUtf8(line));
    }
    if (m_told > mostKept) // a run tells how far it is for days
        m_output.remove(0, std::exchange(m_told, 0));
}

void CoordinatorCall::end(int code) {
    readErrors();
    readOutput();
    emit ended(code, code == 0 ? QString::fromUtf8(m_output) : explain(code));
}

QString CoordinatorCall::explain(int code) const {
    if (code == notStarted)
        return tr(
            "%1 could not be started: %2. It must be installed in the same folder as this program.")
            .arg(m_program, m_process.errorString());
    if (code == crashed)
        return tr("The process that coordinates the run crashed or was killed. The data recorded "
                  "so far is saved.");
    if (!m_error.isEmpty())
        return m_error;
    return m_lastLine.isEmpty()
        ? tr("The process that coordinates the run ended with exit code %1 and no error message.")
              .arg(code)
        : m_lastLine;
}

} // namespace ringside
