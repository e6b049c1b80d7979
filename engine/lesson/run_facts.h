// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/lesson/quantity.h"
#include "engine/results/result.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace ringside {

/// What a lesson can say of one run, from a simulation or a record alike.
class RunFacts {
public:
    RunFacts() = default;
    explicit RunFacts(const RunResult&);

    /// A fact by its name: epoch_s, compute_s, exchange_s, sent, memory, rounds, accuracy, to_72_s,
    /// on_time.3, streak.3, quorum, samples, predicted.epoch_s, reported.exchange_s ... A time that
    /// never came is infinite. Only names that factFault() has passed.
    Quantity fact(std::string_view name) const;
    /// Test accuracy by the seconds or the epochs trained.
    const std::vector<std::pair<double, double>>& learningCurve(bool byTime) const {
        return byTime ? m_accuracies : m_learningCurve;
    }
    /// As in a headline: with the samples of an incomplete last batch, which the run skips.
    double wholeEpochSeconds() const { return m_wholeEpochS; }
    bool measured() const { return m_measured; }
    double clusterSeconds() const { return m_clusterS; }

private:
    double number(std::string_view name) const;
    double timeTo(double accuracy) const;
    double byFormula(std::string_view name) const;

    Scenario m_scenario;
    std::map<std::string, double, std::less<>> m_results; ///< the facts of metric_table.h
    std::int64_t m_samples = 0;
    double m_batchS = 0; ///< t_c
    bool m_measured = false;
    double m_clusterS = 0;
    double m_epochS = 0, m_wholeEpochS = 0;
    double m_computeS = 0; ///< of an epoch, on average over the workers
    double m_sent = 0; ///< gradients' worth, by a worker in a step
    double m_memory = 0; ///< the same, that a worker holds at most
    double m_activations = 0; ///< the same, for activations
    double m_microbatches = 0; ///< the most that a worker stores at once
    double m_rounds = 0;
    std::vector<std::pair<double, double>> m_accuracies; ///< cluster seconds, share
    std::vector<std::pair<double, double>> m_learningCurve;
    std::vector<std::int64_t> m_onTime, m_streaks; ///< by worker
};

/// 1 in the unit of the fact of this name.
Quantity factUnit(std::string_view fact);
/// Why a run of this scenario has no such fact; empty: it has it.
std::string factFault(const std::string& run, const Scenario&, std::string_view fact);
/// Trains the first step of a scenario that has the fact "sum.0".
ChunkValues firstChunkValues(const Scenario&);
/// Whether the fact is known only when the model is really trained.
bool needsTraining(std::string_view fact);

} // namespace ringside
