// SPDX-License-Identifier: GPL-3.0-or-later
// Tells a figure which runs and settings it shows, for its caption and the metadata of its export.
#pragma once

#include "views/charts/chart_catalog.h"

namespace ringside {

/// Adds the subjects and the source to a chart of the catalogue. ChartData::runs must be named.
void describeChart(Figure&, const ChartInfo&, const ChartData&);
/// Adds those of the run on screen, during these steps, to a figure that is not in the list.
void describeRun(Figure&, const ChartData&, const char* chartId, StepRange);
/// The same for the run with this index in ChartData::runs, which has this name in the figure.
void describeComparedRun(
    Figure&, const ChartData&, std::size_t index, const QString& name, StepRange);
/// Keeps the step size out of names: it changes what a run learns, but not its times or memory.
void ignoreStepSizes(NamingOptions&);

} // namespace ringside
