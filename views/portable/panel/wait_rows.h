// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/time.h"
#include "engine/prediction/epoch_estimate.h"

#include <QCoreApplication>
#include <QStringList>

#include <functional>
#include <optional>
#include <vector>

namespace ringside {

class RunStore;
struct Phase;

struct WorkerWait {
    Rank rank = noRank; ///< noRank for the median
    QString name;
    double seconds = 0;
    double baselineSeconds = 0; ///< for the same number of samples
    bool isStraggler = false;
    QString fault = {}; ///< "frozen" or "dead"
};

/// None if the baseline's waits are not comparable: a measured time is never compared with a
/// simulated one, and a fault has another baseline.
std::optional<ModelInput> waitsBaselineInput(const Phase&, const Scenario& baseline);
/// By rank, in seconds per sample. It simulates, and so blocks.
std::vector<double> waitsPerSample(const ModelInput&, const std::function<bool()>& keepGoing);

/// What a period of a run adds up to.
struct WaitTotals {
    std::vector<double> seconds; ///< by worker
    std::vector<Rank> stragglers;
    double elapsed = 0;
    double steps = 0; ///< gradients per worker
    bool followsChange = false;

    /// Of a complete run, from its accounts.
    static WaitTotals ofRun(const RunStore&, Time length, std::vector<Rank> stragglers);
};

/// The numbers and texts of the panel with a row per worker.
struct WaitRows {
    Q_DECLARE_TR_FUNCTIONS(ringside::WorkerPanel)

public:
    std::vector<WorkerWait> workers; ///< by rank
    double elapsed = 0; ///< cluster seconds; 0 while the waits are unknown
    double steps = 0; ///< gradients per worker
    double fullBar = 1; ///< seconds
    bool followsChange = false;
    bool isPreview = false; ///< of some simulated steps
    QString baseline; ///< its name; empty if its waits are unknown or not comparable

    static WaitRows unknown(int workers);
    /// `baselineWaits` are those of waitsPerSample(), or empty.
    static WaitRows of(const RunStore&, const Phase&, const WaitTotals&, const QString& baseline,
        const std::vector<double>& baselineWaits);

    /// False if all waits are practically zero.
    bool isNotable() const;
    /// All workers if there are `count`; otherwise those that differ most, and then the median.
    /// `hasUnusualMark` is empty if no contributions are shown.
    std::vector<WorkerWait> chosen(
        int count, const std::function<bool(Rank)>& hasUnusualMark) const;

    QString waitText(double seconds) const;
    /// The wait, or the fault.
    QString valueText(const WorkerWait&) const;
    /// The same after the baseline's wait, if that is known.
    QString comparedText(const WorkerWait&) const;
    /// For screen readers.
    QString description(const WorkerWait&) const;
    /// These two go from the longest wording to the shortest.
    QStringList headings() const;
    QStringList baselineTexts() const;
};

} // namespace ringside
