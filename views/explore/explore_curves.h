// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/figure/figure.h"
#include "views/scenario/forecast.h"

#include <map>
#include <string>
#include <vector>

namespace ringside {

class Measurements;

/// What a chart of the explorer shows against the number of workers.
enum class ExploreQuantity { EpochTime, Throughput, Traffic, Parts };

/// 1, 2, 4 ... up to 1024: where curves have points. Sorted.
const std::vector<int>& exploreWorkers();

/// One architecture's forecast at each of exploreWorkers(); none where batches do not fit the data.
struct ExploreCurve {
    ArchitectureKind kind = ArchitectureKind::Ring;
    std::vector<std::optional<Forecast>> forecasts;
    std::vector<double> bytesPerStep; ///< of one worker; NaN where the split is impossible
    /// At the scenario's own worker count, if it splits the model: its replicas may divide no count
    /// of the curve.
    std::optional<Forecast> own;
};
/// Every architecture of the catalog by formula; all work of one slider's move. Stragglers are in
/// it: synchronous kinds wait for the slowest of the step (mean over steps), eager ones for their
/// trigger (expected order statistics). `computeSeconds` =
/// t_c of one batch.
std::vector<ExploreCurve> exploreCurves(
    const Scenario& scenario, double computeSeconds, const std::optional<HostProfile>& host = {});

/// Seconds an epoch that the simulator found, by architecture and workers.
using SimulatedEpochs = std::map<std::pair<ArchitectureKind, int>, double>;

/// What of the curves is drawn, and how.
struct ExploreLook {
    std::vector<ArchitectureKind> shown; ///< empty = all
    std::optional<ArchitectureKind> highlighted; ///< the others are dimmed
    bool shows(ArchitectureKind kind) const;
};

/// The chart of a quantity. Curves are predicted, dots simulated (hollow) or of runs (with the
/// interval of their repeats). x is the exponent of 2.
Figure exploreFigure(ExploreQuantity quantity, const Scenario& scenario,
    const std::vector<ExploreCurve>& curves, const SimulatedEpochs& simulated,
    const Measurements& measurements, const ExploreLook& look = {});

/// The epoch of this set-up against the number of workers, up to twice as many as it has, and of
/// one other architecture.
Figure yourEpochFigure(const Scenario& scenario, std::vector<ExploreCurve> curves,
    const Measurements& measurements, std::optional<ArchitectureKind> other);
/// Adds the curve as it was, pale, with what has been changed since at its end: "50 Mbit/s".
void addBefore(Figure& figure, ArchitectureKind kind, const std::vector<ExploreCurve>& curves,
    const QString& value);

/// For the scenario's number of workers: which synchronous architecture takes the shortest step at
/// which size of the model, from 1 kB to 1 GB or the scenario's size, smallest first. The last one
/// has no upper end.
struct FastestBelow {
    ArchitectureKind kind = ArchitectureKind::Ring;
    std::optional<double> bytes; ///< W up to which it wins
};
std::vector<FastestBelow> fastestBySize(const Scenario& scenario, double computeSeconds);
/// Names the architecture that processes an epoch's samples soonest, and the synchronous one.
/// Empty where no batches fit into the data.
QString bestSentence(
    const Scenario& scenario, double computeSeconds, const std::optional<HostProfile>& host = {});
/// The same as a sentence: "With 8 workers: below 110 kB recursive doubling is fastest, ..."
QString crossoverSentence(const Scenario& scenario, const std::vector<FastestBelow>& parts);

/// What the curves of pipeline and tensor parallelism vary.
QString splitScalingText(const Scenario& scenario);

} // namespace ringside
