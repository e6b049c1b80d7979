// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/explore/curve_training.h"
#include "views/widgets/latest_job.h"

#include <QUndoStack>
#include <optional>

namespace ringside {

class Measurements;

/// The question of the What if tab and its curves. Formulas answer at once, and simulations on
/// background threads.
class WhatIfModel : public QObject {
    Q_OBJECT
public:
    explicit WhatIfModel(const Measurements& measurements);

    const WhatIfQuestion& question() const { return m_question; }
    const AdjustedSetup& own() const { return m_own; }
    /// Those that act.
    const std::vector<Slider>& sliders() const { return m_sliders; }
    bool isPinned() const { return m_question.isPinned; }
    QUndoStack& undoStack() { return m_undo; }
    double target() const { return m_target; }

    /// None while they are being computed, or have not been trained.
    const std::optional<WhatIfCurves>& curves() const { return m_curves; }
    /// Those before the latest change, if they have the same axes.
    const std::optional<WhatIfCurves>& previous() const { return m_previous; }
    /// The points at the slider's value. Beside a time to target, they are epoch times.
    const std::optional<WhatIfCurves>& cursor() const { return m_cursor; }
    bool busy() const { return m_curvesJob.busy() || m_cursorJob.busy(); }
    const CurveTraining& training() const { return m_training; }

    /// The scenario of the Run tab, to which reset() returns.
    const Setup& start() const { return m_start.start(); }
    /// Unless it `replaces` the question, the sliders follow only if they had the previous start
    /// and nothing was trained.
    void setStart(const WhatIfRequest&, const BaselineChoice&, bool replaces);
    void reset();
    /// Starts over, with a free axis and no previous curves.
    void ask(const WhatIfQuestion&);
    /// The slider becomes the axis, unless that is pinned.
    void touch(Slider);
    void move(Slider, double value);
    void setRequest(const WhatIfRequest&);
    /// Without an Undo step, as on the Run tab.
    void setBaseline(const BaselineChoice&);
    void setAxis(Slider);
    void setPinned(bool pinned);
    void setResult(WhatIfResult);
    void setRivals(const std::optional<std::vector<ArchitectureKind>>&, const LinkPreset* network);
    void setTarget(double accuracy);
    /// Plots the time to the target and trains its curves, or else cancels that.
    void toggleTraining();
    /// Nothing is computed for a hidden page.
    void setActive(bool active);

signals:
    void questionChanged();
    void curvesChanged();
    /// The user has set or used it.
    void targetChosen(double accuracy);

private:
    class Edit;

    /// One Undo step, or a further move of the same slider.
    void edit(WhatIfQuestion, bool continues = false, bool keepsRival = true);
    /// With the baseline of the Run tab, or else against the fewest workers.
    WhatIfQuestion withStartBaseline(WhatIfQuestion) const;
    WhatIfQuestion withRequest(const WhatIfRequest&);
    void estimateTraining();
    void change(WhatIfQuestion, bool keepsPrevious = false);
    std::optional<HostProfile> hostFor(const WhatIfQuestion&) const;
    void computeCurves();
    void computeCursor();
    void cancelOutdatedTraining();
    void takeTrainedCurves();

    const Measurements& m_measurements;
    WhatIfRequest m_start;
    BaselineChoice m_startBaseline;
    WhatIfQuestion m_question;
    AdjustedSetup m_own;
    std::vector<Slider> m_sliders;
    std::optional<Slider> m_moving; ///< the previous curves are from before its first move
    WhatIfQuestion m_beforeMove; ///< all its moves are one change
    bool m_isActive = false;
    QUndoStack m_undo;
    double m_target = 0.75;
    std::optional<WhatIfCurves> m_curves, m_previous, m_cursor;
    CurveTraining m_training;
    LatestJob m_curvesJob{5}, m_cursorJob{3};
};

} // namespace ringside
