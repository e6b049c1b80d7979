// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/run_comparison.h"

namespace ringside {

/// A quantity of every run of a set. `first` and `second` are those of the first two runs.
struct RunSetQuantity : ComparedQuantity {
    std::vector<std::optional<double>> values;
};

/// Any number of runs, each compared with the first one by compareRuns().
struct RunSet {
    std::vector<RunComparison> pairs;
    std::vector<RunSetQuantity> quantities; ///< by group
    std::optional<double> targetAccuracy; ///< by default the lowest of the pairs' targets
    std::vector<ComparisonCaution> cautions;

    const RunSetQuantity* quantity(std::string_view id) const;
};

/// Empty for fewer than two runs.
RunSet compareRunSet(const std::vector<ComparedRun>& runs, std::optional<double> accuracy = {});
/// The cautions that are known before anything has run.
std::vector<ComparisonCaution> scenarioCautions(const std::vector<Scenario>& scenarios);

/// The factor on the mean gradient in the long run: the learning rate, times the workers where
/// each gradient is applied on arrival.
double effectiveRate(const Scenario& scenario);
bool ratesDiffer(const std::vector<Scenario>& scenarios);

/// Test loss for a regression, else test accuracy (0 to 1).
double qualityOf(const Scenario& scenario, const EvaluationRow& row);
/// Cluster time until that quality first reached `target`; nullopt if it never did.
std::optional<double> secondsToTarget(const RunResult& result, double target);

} // namespace ringside
