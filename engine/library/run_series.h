// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/library/library_entry.h"

#include <map>
#include <string>
#include <vector>

namespace ringside {

/// The runs of one scaling series are ordinary run files whose names share a prefix, such as
/// "series-20260314-093000123_". So a series needs no index and survives copying and the trash.
std::string newSeriesPrefix();
/// The same for a test of the performance model, whose runs replace earlier ones in the charts.
std::string newModelTestPrefix();
bool isModelTestRun(const std::string& path);
/// The path up to the end of its series prefix; empty if it has none.
std::string seriesKey(const std::string& path);

struct RunSeries {
    /// Stands for the series in lists. Its path is the series key, its start is the newest run's,
    /// and its epoch time and accuracy are the best of all runs.
    LibraryEntry summary;
    std::vector<LibraryEntry> runs; ///< by worker count, then by architecture

    /// The fastest of the runs with the most workers. Runs without an epoch time come last.
    const LibraryEntry& mainRun() const;
    /// The setup for which Measure was pressed; none for another series.
    std::optional<Scenario> measuredSetup() const;
    /// What to compare mainRun() with: the slowest architecture at the same worker count, or else
    /// the first run.
    const LibraryEntry& baselineRun() const;
};

/// The series with at least two readable runs, by key.
std::map<std::string, RunSeries> seriesIn(const std::vector<LibraryEntry>& entries);

} // namespace ringside
