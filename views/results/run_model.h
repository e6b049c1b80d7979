// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/playback/lens_player.h"
#include "views/playback/run_navigator.h"
#include "views/session/run_totals.h"
#include "views/session/session.h"

#include <QObject>
#include <QThreadPool>

#include <atomic>
#include <memory>

namespace ringside {

using RunTotalsPointer = std::shared_ptr<const RunTotals>;

/// A run on screen: its session, playback and totals, without widgets. The Run tab, each variant of
/// Compare and a lesson have one.
class RunModel : public QObject {
    Q_OBJECT
public:
    explicit RunModel(const SessionPaths& paths = {});
    ~RunModel() override { stopTotals(); }

    /// Call it once, after connecting to the session whatever must be up to date when the navigator
    /// signals the views.
    void connectPlayback() { m_navigator.follow(m_session); }

    Session& session() { return m_session; }
    const Session& session() const { return m_session; }
    const RunStore& store() const { return m_session.store(); }
    LensPlayer* player() const { return m_navigator.player(); }
    RunNavigator* navigator() { return &m_navigator; }

    /// Null until the first rows of the current run have been added up.
    const RunTotalsPointer& totals() const { return m_totals; }
    /// Whether rows of the file are still to be added.
    bool areTotalsPartial() const { return m_areTotalsPartial; }
    /// Permanently saves their cost, for a run whose results are known.
    void stopTotals();

signals:
    void totalsChanged();

private:
    struct Tally;
    void discardTotals();
    void addRows(const std::shared_ptr<const RunBatch>&);

    Session m_session;
    LensPlayer m_player;
    RunNavigator m_navigator{m_session.store(), &m_player};
    RunTotalsPointer m_totals;
    bool m_areTotalsPartial = false;
    std::shared_ptr<Tally> m_tally; ///< only m_thread uses its contents
    std::atomic<int> m_generation = 0; ///< a new value cancels the work in m_thread
    QThreadPool m_thread; ///< finding the causes of waits takes longer than a frame
};

} // namespace ringside
