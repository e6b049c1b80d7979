// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/run_store.h"

#include <QPointF>

#include <optional>
#include <vector>

namespace ringside {

/// The epochs that the rounds up to this moment cover.
double epochsAt(const RunStore&, Time moment);

/// The geometry of the chart *Epochs*: finished epochs (y) against cluster seconds (x).
class EpochProgress {
public:
    /// For the phase of `step`, or else the last one. The store may be empty, and outlives this.
    EpochProgress(const RunStore& store, std::optional<Step> step);

    /// The phase in which the settings of the displayed one began.
    std::size_t settingsPhase() const { return m_settingsPhase; }
    bool isDisrupted() const { return m_isDisrupted; }
    /// Also an earlier or a later one, which the model's lines ignore.
    bool hasFault() const;
    /// Where the model's lines begin: at the last change of settings.
    QPointF start() const { return m_start; }
    /// One for each finished epoch.
    std::vector<QPointF> points() const;
    /// Up to now, also during a stall.
    double seconds() const;
    /// The top of the axis: ten epochs from start(), so that only the points and the cursor move.
    /// It doubles when it is full. `planned` counts until a run has begun.
    double shownEpochs(double planned) const;
    /// Where the line of this epoch time leaves a plot that reaches to `limit`.
    QPointF lineEnd(double epochSeconds, const QPointF& limit) const;

private:
    double epochsBefore(Time moment) const;
    double epochsLost(Time moment) const;

    const RunStore& m_store;
    double m_epochShare = 1; ///< of the data set, since an epoch drops its incomplete last batch
    std::size_t m_settingsPhase = 0;
    bool m_isDisrupted = false;
    QPointF m_start;
};

} // namespace ringside
