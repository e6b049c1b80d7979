// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/record.h"
#include "engine/results/phase_times.h"
#include "engine/results/run_analysis.h"
#include "engine/trace/statistics.h"
#include "views/portable/moment/compute_history.h"
#include "views/session/run_totals.h"

#include <QObject>
#include <QThread>

#include <atomic>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace ringside {

/// Adds up a run's rows as they come; memory does not grow with the run.
class RunTally {
public:
    /// `keepGoing` can cancel the simulations of totals().
    explicit RunTally(const Scenario&, const HostRow& = {}, std::function<bool()> keepGoing = {});

    /// Rows in the order of the record.
    void add(const RunBatch&);
    /// May simulate, so it must not run on the GUI thread.
    RunTotals totals() const;

private:
    void addStep(const StepEvent&);
    void addContributions(const RunBatch&);
    void addArrivals(const std::vector<StepEvent>&);
    void addToPhase(const StateEvent&);
    void addPhases(RunTotals&) const;

    int m_workers;
    int m_stepsPerArrival = 1; ///< a worker arrives after the last local step of a round
    std::map<Rank, Step> m_gradients;
    RunAnalysis m_analysis;
    PhaseTimes m_times;
    AccountBook m_book;
    ComputeHistory m_computes;
    std::vector<ComputeHistory> m_phaseComputes;
    std::vector<NodeAccount> m_told;
    std::map<Step, std::vector<StepEvent>> m_open; ///< steps that not all workers have told of
    RunTotals m_totals;
};

using RunTotalsPointer = std::shared_ptr<const RunTotals>;

/// Adds up a run on a thread of its own: finding the causes of a hundred thousand waits takes
/// longer than a picture may.
class TallyFeed : public QObject {
    Q_OBJECT
public:
    explicit TallyFeed(QObject* parent = nullptr);
    ~TallyFeed() override;

    /// Another run: totals of the one before are dropped, also those under way.
    void begin(const Scenario& scenario, const HostRow& host);
    /// Rows in the order of the record; they are kept until they have been added up.
    void add(const std::shared_ptr<const RunBatch>& batch);
    /// Newest totals of this run; null before the first rows have been added up.
    const RunTotalsPointer& totals() const { return m_totals; }

signals:
    void changed();

private:
    struct Work;
    void take(int generation, const RunTotalsPointer& totals);

    QThread m_thread;
    QObject* m_there; ///< lives in the thread
    std::shared_ptr<Work> m_work; ///< touched in the thread only
    RunTotalsPointer m_totals;
    std::atomic<int> m_generation = 0; ///< also read in the thread, to cancel its simulations
};

} // namespace ringside
