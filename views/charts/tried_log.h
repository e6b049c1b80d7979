// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/prediction/epoch_estimate.h"
#include "engine/scenario/run_kind.h"
#include "engine/trace/phases.h"

#include <QString>
#include <QStringList>

#include <cstddef>
#include <optional>
#include <utility>
#include <vector>

namespace ringside {

class Measurements;
class RunStore;
struct RunTotals;

/// One phase of a run, as the list *Tried* shows it.
struct TriedRow {
    int id = 0; ///< stays while the row is listed
    QString run; ///< the same for all rows of one run
    std::size_t phaseIndex = 0;
    Phase phase;
    RunKind kind = RunKind::Emulated;
    QStringList changes; ///< since the row above; the first row has its main settings
    bool perStep = false; ///< for scripts and transformers, as in their verdict
    /// Per epoch or step. None in a disrupted phase, and until the phase has two steps.
    std::optional<double> seconds;
    /// Fractions of the median worker's time, which otherwise waits; none until they are known.
    std::optional<double> computeShare;
    double sendShare = 0;
    std::optional<double> predictedSeconds;
    std::optional<double> staleShare; ///< of eager-SGD's contributions
    double skippedShare = 0;
    bool isDisplayed = false;
};

/// The runs and phases that the Run tab has shown since the GUI was opened, oldest first.
class TriedLog {
public:
    /// Takes over the current state of the run in `file`. A phase that has ended without a result
    /// gets no row, unless a fault is the reason.
    void update(const QString& file, const RunStore&, const RunTotals&, const Measurements&);
    /// Marks the row of this phase of the run of the last update, or no row.
    void setDisplayedPhase(std::optional<std::size_t> phase);
    /// The run of the last update will not grow any more.
    void endRun();
    /// Adds the predictions whose simulation has finished. May request others.
    void updatePredictions();

    const std::vector<TriedRow>& rows() const { return m_rows; }

private:
    TriedRow rowOf(const Phase&, std::size_t index, RunKind) const;
    void describeChanges();

    std::vector<TriedRow> m_rows;
    std::vector<std::pair<int, ModelInput>> m_unpredicted; ///< by row id
    std::vector<int> m_described; ///< the ids of the rows when their changes were last described
    QString m_run;
    int m_lastId = 0;
};

} // namespace ringside
