// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/results/metric_source.h"

#include <optional>
#include <span>
#include <string_view>

namespace ringside {

enum class ComparedUnit : std::uint8_t { Seconds, Share, Bytes, PerSecond, Number };
enum class ComparedGroup : std::uint8_t { Speed, Time, Traffic, Memory, Learning, Trust };
/// Which way is better: a smaller or a larger value; Neither where that depends.
enum class Better : std::uint8_t { Less, More, Neither };

/// What a result describes, and so which sources have it.
enum class MetricScope : std::uint8_t {
    Setup, ///< a prediction has it too
    Phase, ///< one phase of a run
    Run, ///< all phases together
    Sweep, ///< a ratio of two configurations; see engine/sweep/sweep_speedup.h
};

/// Bits for the outputs that list results by name.
enum MetricOutput : std::uint8_t {
    InSweeps = 1, ///< a column of sweep.csv, unless its scope is Sweep, and an axis of charts
    InRunJson = 2,
    InCompare = 4,
    InPredict = 8,
    InLessons = 16,
};

/// Bits for special treatment.
enum MetricTrait : std::uint8_t {
    IsCount = 1, ///< written as an integer
    OmitsZero = 2, ///< Compare takes 0 for "not known" or "did not occur"
    NeedsAllRuns = 4, ///< a run without it has no finite value, so a mean of the others is too low
};

/// One result: a number that Ringside reports about a run, a prediction or a sweep.
struct Metric {
    /// Names in outputs that differ from the id.
    struct Names {
        std::string_view runJson, compare, predict, lesson;
    };
    /// How a chart shows the value, if not as its `unit` implies.
    struct Scale {
        const char* unit = nullptr; ///< in English
        double factor = 1;
    };

    std::string_view id;
    const char* label; ///< in English; translated in the context "Metric"
    const char* definition;
    ComparedGroup group;
    ComparedUnit unit;
    Better better;
    MetricScope scope;
    unsigned outputs;
    std::optional<double> (*compute)(const MetricSource&); ///< null for the scope Sweep
    bool (*appliesTo)(const Scenario&) = nullptr; ///< null: to every workload
    unsigned traits = 0;
    Names names;
    Scale scale;

    /// `hasRounds`: some of the values come from runs of eager-SGD.
    const char* labelWith(bool hasRounds) const;
    /// Empty if that output does not list it.
    std::string_view nameIn(MetricOutput) const;
    bool existsFor(const Scenario& scenario) const { return !appliesTo || appliesTo(scenario); }
    /// Absent where the source or its workload does not have it.
    std::optional<double> valueOf(const MetricSource&) const;
};

inline constexpr const char* roundTimeLabel = "Time per step or round";

/// Every result, in the order in which outputs list them.
std::span<const Metric> metricTable();
/// Null if there is none.
const Metric* findMetric(std::string_view id);
/// The row with that name in an output; null if there is none.
const Metric* findMetric(MetricOutput, std::string_view name);
/// For ids that are written in the code. Throws std::out_of_range for an unknown one.
const Metric& metricWithId(std::string_view id);
std::optional<double> metricValue(std::string_view id, const MetricSource&);

/// Whether the workload has this column of a sweep.
bool hasSweepColumn(const Scenario&, std::string_view column);
/// The time that a sweep leads with: of a whole epoch, or else of a step.
const char* leadingTimeColumn(const Scenario&);

} // namespace ringside
