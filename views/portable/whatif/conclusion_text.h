// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/answer/setup_answer.h"
#include "engine/setup/result_names.h"
#include "views/portable/whatif/curve_analysis.h"

namespace ringside {

/// The answer at the cursor. Its cause has what the comparison needs, and the nearest finding.
/// `curves` is null or pending until they are complete. `target` is that of a time to target.
SetupAnswer whatIfAnswer(const WhatIfCurves& cursor, const WhatIfCurves* curves, double target = 0);
/// Adds those two to an answer about the same setup.
SetupAnswer withFindings(SetupAnswer, const WhatIfCurves& cursor, const WhatIfCurves* curves);
QString findingText(const WhatIfCurves&, const Finding&);
/// The curve's name, with an asterisk if a shorter time need not mean faster learning.
QString markedName(const WhatIfCurves&, const Curve&);
/// One line on what the chart leaves open; empty if nothing.
QString curvesNote(const WhatIfCurves&);
/// For a caption. A few points of each curve show which settings vary along it.
std::vector<ShownResult> shownResults(const WhatIfCurves&);

} // namespace ringside
