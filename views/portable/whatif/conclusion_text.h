// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/whatif/curve_analysis.h"

namespace ringside {

/// What the curves show, in words.
struct ConclusionText {
    QString lead; ///< one sentence
    QString details; ///< the other findings

    QString whole() const { return (lead + u' ' + details).trimmed(); }
};

ConclusionText conclusionText(const WhatIfCurves&, const CurveAnalysis&);
/// The curve's name, with an asterisk if a shorter time need not mean faster learning.
QString markedName(const WhatIfCurves&, const Curve&);
/// One line on what the chart leaves open; empty if nothing.
QString curvesNote(const WhatIfCurves&);
/// The settings that all points of the first curve share.
QStringList fixedSettings(const WhatIfCurves&, const std::vector<Slider>& sliders);

} // namespace ringside
