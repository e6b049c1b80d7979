// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/panel/wait_rows.h"
#include "views/widgets/latest_job.h"

#include <QObject>
#include <QString>

#include <optional>
#include <vector>

namespace ringside {

class RunNavigator;
class RunResults;
struct RunTotals;

/// How long each worker has waited in the displayed phase, and how long it would wait in the
/// baseline. The baseline is simulated in the background.
class WorkerWaits : public QObject {
    Q_OBJECT
public:
    /// `baselineWaits` are those of waitsPerSample(), or empty.
    static WaitRows ofPhase(const RunStore&, const RunTotals&, std::size_t phase,
        const QString& baseline, const std::vector<double>& baselineWaits);

    /// Both outlive it.
    WorkerWaits(const RunResults& results, const RunNavigator* navigator);
    const WaitRows& values() const { return m_values; }

signals:
    void changed();

private:
    void refresh();
    void takePreview(const RunStore& store);
    void simulateBaseline(const std::optional<ModelInput>& input);

    const RunResults& m_results;
    const RunNavigator* m_navigator;
    WaitRows m_values;
    std::optional<ModelInput> m_baseline;
    std::vector<double> m_baselineWaits; ///< by rank, in seconds per sample
    LatestJob m_job{5};
};

} // namespace ringside
