// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/prediction/epoch_estimate.h"
#include "views/widgets/latest_job.h"

#include <QObject>
#include <QString>

#include <functional>
#include <optional>
#include <vector>

namespace ringside {

class RunResults;
class RunStore;
struct Phase;
struct RunTotals;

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

/// How long each worker has waited in the displayed phase, and how long it would wait in the
/// baseline. The baseline is simulated in the background.
class WorkerWaits : public QObject {
    Q_OBJECT
public:
    struct Values {
        std::vector<WorkerWait> workers; ///< by rank
        double elapsed = 0; ///< cluster seconds; 0 while the waits are unknown
        double fullBar = 1; ///< seconds
        bool followsChange = false;
        QString baseline; ///< its name; empty if its waits are unknown or not comparable

        /// Each worker's waiting as a share of the time; empty while that is unknown.
        std::vector<double> shares() const;
        /// False if all waits are practically zero.
        bool isNotable() const;
    };

    /// `baselineWaits` are those of waitsPerSample(), or empty.
    static Values ofPhase(const RunStore&, const RunTotals&, std::size_t phase,
        const QString& baseline, const std::vector<double>& baselineWaits);

    /// The results outlive it.
    explicit WorkerWaits(const RunResults& results);
    const Values& values() const { return m_values; }

signals:
    void changed();

private:
    void refresh();
    static Values unknownWaits(int workers);
    void simulateBaseline(const std::optional<ModelInput>& input);

    const RunResults& m_results;
    Values m_values;
    std::optional<ModelInput> m_baseline;
    std::vector<double> m_baselineWaits; ///< by rank, in seconds per sample
    LatestJob m_job{5};
};

} // namespace ringside
