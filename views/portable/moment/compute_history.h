// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "engine/trace/events.h"

#include <QString>

#include <optional>
#include <vector>

namespace ringside {

/// A worker is marked as a straggler when it computes at least this many times as long as the
/// median worker.
inline constexpr double stragglerThreshold = 1.25;

/// A straggler and its compute time relative to the median worker.
struct Slowdown {
    Rank worker = noRank;
    double factor = 1;
};

/// The label of a straggler in every view: "2× slower".
QString slowdownText(double factor);

/// The recorded compute time per gradient of every worker. All views identify stragglers from it,
/// so injected, random and real slowdowns are marked alike.
class ComputeHistory {
public:
    explicit ComputeHistory(int workers = 0);
    /// Where the model is split, and in a script, a worker with a larger part is not a straggler.
    explicit ComputeHistory(const Scenario&);
    /// Events of one node must arrive in order of time. Events of servers are ignored.
    void add(const StateEvent& event);
    /// A gradient that a freeze interrupts has no known compute time. Call this before adding the
    /// states of the same batch.
    void addFreezes(const std::vector<ChangeEvent>& changes);
    void forgetBefore(Time moment);

    /// Compute time of the latest gradient that the worker had started at `moment`; 0 if unknown.
    double secondsAt(Rank worker, Time moment) const;
    /// Workers that are stragglers for most of the interval, by rank.
    std::vector<Slowdown> stragglers(Time from, Time to) const;
    /// Each worker's mean compute time over the whole run, relative to the median worker; 0 if
    /// unknown. forgetBefore() does not affect it.
    std::vector<double> meanFactors() const;

private:
    struct Gradient {
        Time begin;
        Time duration;
        double load = 1; ///< the work that it had to do
    };
    struct Worker {
        std::vector<Gradient>
            gradients; ///< only those whose duration differs from the previous one
        std::optional<Gradient> current; ///< may be computed in several intervals, one per layer
        Step currentStep = 0;
        Time totalDuration; ///< of all finished gradients
        std::int64_t count = 0; ///< of its complete gradients
        Time firstBegin; ///< of those
        double totalLoad = 0;
        StateEvent last;
        std::vector<Time> freezes;
        std::optional<Step> interruptedStep;
        double load = 1; ///< its fraction of the compute time of a replica
        std::vector<double>
            stepLoads; ///< of a PyTorch script, in place of that: seconds without stragglers
    };
    const Gradient* gradientAt(Rank worker, Time moment) const;
    std::vector<double> factorsAt(Time moment) const;

    bool costsTime(const Slowdown&, double gradientSeconds) const;

    std::vector<Worker> m_workers;
    bool m_isNoisy = false;
};

} // namespace ringside
