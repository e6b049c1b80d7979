// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/code/code_verdict.h"

#include <QObject>
#include <QPointer>

class QProcess;

namespace ringside {

/// Runs `ringside-cli check` on a copy of the code, so that it tests exactly the text that the
/// user has allowed.
class CodeCheck : public QObject {
    Q_OBJECT
public:
    CodeCheck(QString program, QObject* parent);
    ~CodeCheck() override;

    /// Replaces a check that is still running.
    void start(const PythonCode&);
    void stop();

signals:
    /// At the start, and with the result.
    void verdictChanged(const ringside::CodeVerdict&);

private:
    QString m_program;
    QPointer<QProcess> m_process;
};

} // namespace ringside
