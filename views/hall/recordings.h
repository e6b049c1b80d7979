// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/lesson/prepared_lesson.h"
#include "views/runs/run_queue.h"

#include <QObject>

#include <memory>

namespace ringside {

/// Nobody in a hall waits longer for a run than so many seconds: it sees the recording.
inline constexpr int longestWait = 40;

struct Recording {
    QString file; ///< empty: there is none
    int wallSeconds = 0; ///< that it took on this computer
};

/// Runs of lessons that were made on this computer before class, for the case that a live one
/// stands still.
class Recordings : public QObject {
    Q_OBJECT
public:
    /// `coordinator`: ringside-cli.
    Recordings(const QString& coordinator, const QString& folder, QObject* parent = nullptr);

    /// The run with these settings.
    Recording find(const std::string& run, const Scenario& scenario) const;
    /// Runs all that the lesson will run in class, one after the other; nothing while it does.
    void rehearse(const std::shared_ptr<PreparedLesson>& lesson);
    bool isRehearsing() const { return !m_toRun.empty(); }
    /// How long each run took on the wall, or why it failed; a line each.
    const QStringList& report() const { return m_report; }

signals:
    void changed();

private:
    QString nameOf(const std::string& run, const Scenario& scenario) const;
    bool keep(const QString& name, int wallSeconds);
    void next();
    void ended(const RunSetRow& row);

    QString m_folder;
    RunQueue m_queue;
    std::shared_ptr<PreparedLesson> m_lesson;
    std::vector<std::string> m_toRun;
    QStringList m_report;
};

} // namespace ringside
