// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/charts/curves_job.h"
#include "views/figure/figure.h"

namespace ringside {

/// What if's throughput against workers, for the Run tab.
class ScalingChart : public QObject {
    Q_OBJECT
public:
    ScalingChart();

    /// Starts computing the curves if the setup has others.
    void setSetup(const ComparedSetup&);
    /// As far as they are known.
    Figure figure() const;
    Figure exportedFigure() const;

signals:
    /// More of the curves is known.
    void changed();

private:
    std::optional<WhatIfQuestion> m_question;
    Setup m_own;
    std::optional<WhatIfCurves> m_curves;
    LatestJob m_job{10};
};

} // namespace ringside
