// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/whatif/curves.h"
#include "views/sweep/sweep_runner.h"

#include <QTemporaryDir>

#include <memory>
#include <optional>

namespace ringside {

/// The sweep behind *Train curve*: a few points of each curve, simulated with real gradients over
/// several seeds. Its run files are temporary.
class CurveTraining : public QObject {
    Q_OBJECT
public:
    /// `coordinator`: the ringside-cli program.
    explicit CurveTraining(QString coordinator);
    ~CurveTraining() override;

    void start(const WhatIfQuestion&, double target);
    void cancel();
    bool running() const { return m_runner && m_runner->running() && !m_wasCancelled; }
    /// Progress, or why the sweep has ended early.
    QString stateText() const;

    /// None unless the latest sweep is of this question and target. They are pending until it is
    /// complete, and then have a point for each configuration.
    std::optional<WhatIfCurves> curvesFor(const WhatIfQuestion&, double target) const;

signals:
    void changed();

private:
    QString m_coordinator;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<SweepRunner> m_runner;
    WhatIfQuestion m_question;
    double m_target = 0;
    WhatIfCurves m_planned;
    bool m_wasCancelled = false;
};

} // namespace ringside
