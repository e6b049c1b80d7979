// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QProcess>
#include <QString>
#include <QStringList>

namespace ringside {

/// One call of the command line as a child process that dies with the window, whatever ends that:
/// for work that would hold the window up. Lines of its standard error are told as they come.
class CoordinatorCall : public QObject {
    Q_OBJECT
public:
    /// `program`: ringside-cli.
    explicit CoordinatorCall(QString program, QObject* parent = nullptr);
    ~CoordinatorCall() override;

    /// What the next call finds in its environment, beside all that this program has. Arguments
    /// can be read by everybody on this computer.
    void setVariable(const QString& name, const QString& value);
    void setWorkingDirectory(const QString& folder) { m_process.setWorkingDirectory(folder); }
    /// Its standard input ends.
    void closeInput() { m_process.closeWriteChannel(); }
    /// Does nothing while a call is under way. `niceness` lowers the process's CPU priority.
    void start(const QStringList& arguments, int niceness = 0);
    bool running() const { return m_process.state() != QProcess::NotRunning; }
    /// Asks it to stop as Ctrl+C does; it writes what it has.
    void interrupt();
    /// The error that ended the call, in the user's language. Empty if it reported none.
    const QString& error() const { return m_error; }
    void kill() { m_process.kill(); }
    /// To its standard input, while it runs.
    void write(const QByteArray& line) {
        if (running())
            m_process.write(line);
    }

    static constexpr int notStarted = -1, crashed = -2; ///< instead of an exit code

signals:
    void said(const QString& line);
    /// A line of its standard output, as it comes.
    void wrote(const QString& line);
    /// `text`: its standard output, or why it failed: what it said last, if it said anything.
    void ended(int code, const QString& text);

private:
    void shutDown(int patienceMs);
    void readErrors();
    void readOutput();
    void end(int code);
    QString explain(int code) const;

    QString m_program;
    QProcess m_process;
    QProcessEnvironment m_variables;
    QString m_lastLine;
    QString m_error;
    QByteArray m_errors;
    QByteArray m_output;
    qsizetype m_told = 0; ///< of m_output
};

} // namespace ringside
