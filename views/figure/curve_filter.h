// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/figure/figure.h"

namespace ringside {

/// The names of the curves that withCurves() can leave out.
QStringList curveNames(const Figure&);

/// The first text that no curve has in its name; empty if there is none.
QString unmatchedCurveText(const Figure&, const QStringList& texts);

/// Only the curves whose names contain one of the texts as whole words, in any case. Reference
/// lines stay. The figure is unchanged if no curve or every curve matches.
Figure withCurves(const Figure&, const QStringList& texts);

/// A text that selects some of the curves, if there are too many to tell apart; otherwise empty.
QString suggestedCurveText(const Figure&);

} // namespace ringside
