// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/record.h"

#include <QStringList>

#include <map>

namespace ringside {

/// The recorded numbers of a run's table of values, and the images behind them.
class RunValues {
public:
    void add(const RunBatch&);

    /// Null if the step has none.
    const ChunkValues* of(Step) const;
    /// Whether it is a simulation that has not trained, but could do so again from its scenario.
    bool isUntrained() const { return m_isRepeatable && m_steps.empty(); }
    /// The first images of a worker's batch, counted from the start of the run, as texts of
    /// SceneShape::Kind::Image. None unless the data set is the built-in one: a user's own images
    /// must not end up in an exported page.
    QStringList images(const Scenario&, Rank, Step batch, int count) const;

private:
    std::map<Step, ChunkValues> m_steps;
    Step m_firstBatch = 0; ///< of a fork
    bool m_isRepeatable = false;
};

} // namespace ringside
