// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/session/run_warnings.h"

#include <QObject>
#include <QTimer>

#include <deque>

class QJsonObject;

namespace ringside {

/// How many cluster seconds pass in a second on the wall, from what the coordinator says of both.
class PlayedRate {
public:
    /// The pace is another one from now on, or the run was paused: soon there is another value.
    void clear() { m_said.clear(); }
    void add(double clusterS, double wallS);
    /// Of the last two seconds; 0 = not known yet.
    double value() const { return m_value; }

private:
    struct Said {
        double clusterS, wallS;
    };
    std::deque<Said> m_said;
    double m_value = 0;
};

/// What is wrong with the run under way: what it warns of, and that its coordinator is silent.
class RunWatch : public QObject {
    Q_OBJECT
public:
    RunWatch();

    void begin(int workers);
    /// From now on the coordinator may be silent for so long; 0 = as long as it likes.
    void allow(int silenceMs);
    /// It has said something, or recorded.
    void hear(const QJsonObject& line);
    void takeRows(const RunBatch& batch);
    /// A sentence; empty = nothing is wrong.
    QString warning() const;
    bool isSilent() const { return m_silent; }
    QString lostRecord() const { return m_warnings.lostRecord(); }

signals:
    void changed();

private:
    Crew crew() const { return {m_workers, m_machines}; }
    void wait();
    void tell();

    RunWarnings m_warnings;
    int m_workers = 0;
    std::vector<MachineRow> m_machines;
    Step m_rounds = 0; ///< complete ones in the newest line of progress
    int m_silenceMs = 0;
    bool m_silent = false;
    QTimer m_silence;
    QString m_told; ///< as of the last changed()
};

} // namespace ringside
