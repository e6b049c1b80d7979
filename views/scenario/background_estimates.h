// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/prediction/epoch_estimate.h"
#include "views/widgets/latest_job.h"

#include <QObject>
#include <QTimer>

#include <deque>

namespace ringside {

/// Runs simulatedEstimate() off the GUI thread and caches its results.
class BackgroundEstimates : public QObject {
    Q_OBJECT
public:
    /// Lives as long as the application; for its thread only.
    static BackgroundEstimates& instance();

    /// nullopt until the result is known. changed() then follows and drops all waiting requests, so
    /// that a slider leaves no backlog: ask again for what is still needed.
    std::optional<EpochEstimate> request(const ModelInput&);
    /// Abandons the running simulation and those that wait. changed() follows if there were any.
    void cancel();
    /// Makes request() wait for the result, for programs that draw without an event loop.
    void setBlocking(bool blocking) { m_blocking = blocking; }

signals:
    void changed();

private:
    explicit BackgroundEstimates(QObject* parent);
    void startNext();
    void store(const ModelInput&, const EpochEstimate&);

    std::deque<std::pair<ModelInput, EpochEstimate>> m_results; ///< newest first
    std::vector<ModelInput> m_waiting;
    std::optional<ModelInput> m_running;
    bool m_blocking = false;
    QTimer m_notify;
    LatestJob m_job{5};
};

} // namespace ringside
