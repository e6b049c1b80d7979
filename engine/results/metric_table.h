// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/results/run_metrics.h"
#include "engine/scenario/workload.h"

#include <optional>
#include <span>
#include <string_view>

namespace ringside {

enum class ComparedUnit : std::uint8_t { Seconds, Share, Bytes, PerSecond, Number };
/// Which way is better: a smaller or a larger value; Neither where that depends.
enum class Better : std::uint8_t { Less, More, Neither };

enum class Metric : std::uint8_t {
    EpochTime,
    WholeEpochTime,
    StepTime,
    SampleRate,
    TokenRate,
    StepRate,
    Samples,
};

/// One number about a run's speed, with its released name in each output that has it.
struct MetricInfo {
    Metric id;
    std::string_view resultKey, sweepColumn, comparisonId;
    std::string_view name; ///< in English
    ComparedUnit unit;
    Better better;
    std::optional<Capability> needs;
    double (*of)(const RunMetrics&);
};

std::span<const MetricInfo> metricTable();
/// Absent where it has no meaning for the scenario's workload.
std::optional<double> metricValue(Metric, const Scenario&, const RunMetrics&);
/// Whether the workload has this column of a sweep. Others than those of the table always exist,
/// except for the results of training.
bool hasSweepColumn(const Scenario&, std::string_view column);
/// The time that a sweep leads with: of a whole epoch, or else of a step.
const char* leadingTimeColumn(const Scenario&);

} // namespace ringside
