// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/charts/panel_place.h"
#include "views/portable/panel/worker_rows.h"
#include "views/portable/scene/step_bars_scene.h"

class QPainter;

namespace ringside {

struct SetupAnswer;

/// Paints the scenes of the panel beside the animation, on any thread: the deciding comparison, and
/// below it the bars or the rows.
class PanelPainter {
public:
    /// The text is smaller than the font if the place is too low for that.
    PanelPainter(const PanelPlace& place, bool omitsBars);

    /// What remains below the deciding comparison.
    QRectF below() const;
    /// See WorkerRows. Without `isBelow`, they take the whole place.
    WorkerRows rows(
        const WaitRows&, const ContributionRows&, Step round, bool isReplay, bool isBelow) const;
    double heightWithBars() const;
    double textSize() const { return m_textSize; }

    /// `corner`: the width at the top right that stays free.
    void paintDeciding(QPainter&, const SetupAnswer&, double corner = 0) const;
    void paintBars(QPainter&, const StepBars&, const StepBarsMoment&, const SetupAnswer&) const;
    void paint(QPainter&, const StageScene&, const SetupAnswer&) const;

private:
    double lineHeight() const { return StageScene{.textSize = m_textSize}.lineHeight(); }
    QRectF inner(const QRectF&) const;

    PanelPlace m_place;
    std::pair<double, double> m_barLines;
    double m_textSize;
};

} // namespace ringside
