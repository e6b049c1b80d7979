// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/widgets/coordinator_call.h"

#include <QElapsedTimer>
#include <QStringList>

#include <vector>

class QJsonArray;
class QJsonObject;

namespace ringside {

/// A machine that has given itself to this window. Its words are those of a stranger.
struct GuestMachine {
    QString name, processor, maths;
    int cores = 0; ///< that a run may use,
    int allCores = 0; ///< of those that it has
    double roundTripS = 0; ///< there and back; 0 = not known yet
    double windowS = 0; ///< until all have heard of each other, as a trial told
    double byteS = 0; ///< of many bytes at once, on the way from machine to machine
    bool isHere = true; ///< false: it comes back from a run, or has not done so
    friend bool operator==(const GuestMachine&, const GuestMachine&) = default;
};

/// Other machines on which the next runs train. A child process, `ringside-cli gather`, lets them
/// in between runs; while one goes on, its own coordinator has them. They come back by themselves.
class JoinedMachines : public QObject {
    Q_OBJECT
public:
    explicit JoinedMachines(const QString& coordinator, QObject* parent = nullptr);

    /// Lets machines join from now on.
    void open();
    /// Sends them away: runs are on this computer again.
    void dismiss();
    bool isOpen() const { return m_open; }
    /// The run under way is on them.
    bool areLent() const { return m_lent; }

    /// By name, as nodes are dealt out to them.
    const std::vector<GuestMachine>& list() const { return m_list; }
    /// What to type on each machine; empty = not known yet. The first address is the most likely
    /// one.
    QString command(const QString& address) const;
    const QStringList& addresses() const { return m_addresses; }
    const QString& code() const { return m_code; }
    /// Where ringside-cli looks for it.
    static QString codeVariable() { return QStringLiteral("RINGSIDE_CODE"); }
    /// Why nobody can join; empty = they can.
    const QString& fault() const { return m_fault; }
    /// Who was not let in, and why: the newest few.
    const QStringList& refusals() const { return m_refusals; }

    struct Progress {
        int done = 0, total = 0;
    };
    /// Of the links that are measured before the run under way.
    Progress measuring() const { return m_measuring; }
    /// The machines keep measured links for the next run without emulation.
    bool hasLinks() const { return m_hasLinks; }
    /// Whether that run measures them again.
    bool measuresAgain() const { return m_measuresAgain; }
    void setMeasuresAgain(bool);

    /// A run begins: what its coordinator is to be told so that they come to it. None = no machine
    /// has joined.
    QStringList lend();
    /// It has ended.
    void takeBack();
    /// A line of the coordinator.
    void hear(const QJsonObject& line);

signals:
    void changed();

private:
    void gather();
    void takeList(const QJsonArray& machines);
    void takeRefusal(const QJsonObject& line);

    CoordinatorCall m_call;
    std::vector<GuestMachine> m_list;
    QStringList m_addresses, m_refusals;
    QString m_code, m_fault;
    int m_port = 0;
    bool m_open = false, m_lent = false;
    bool m_hasLinks = false, m_measuresAgain = false;
    Progress m_measuring;
    QElapsedTimer m_sinceMove; ///< they were asked to come to another process
};

} // namespace ringside
