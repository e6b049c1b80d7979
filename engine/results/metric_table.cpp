// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/results/metric_table.h"

#include <algorithm>
#include <array>

namespace ringside {

namespace {

template <auto member>
double metricMember(const RunMetrics& metrics) {
    return static_cast<double>(metrics.*member);
}

double stepsPerSecond(const RunMetrics& metrics) {
    return metrics.stepSeconds > 0 ? 1 / metrics.stepSeconds : 0;
}

bool hasMetric(const Scenario& scenario, const MetricInfo& metric) {
    return !metric.needs || supports(scenario, *metric.needs);
}

} // namespace

std::span<const MetricInfo> metricTable() {
    using enum ComparedUnit;
    static constexpr std::array<MetricInfo, 7> table{{
        {Metric::EpochTime, "mean_epoch_s", "epoch_s", "", "epoch time", Seconds, Better::Less,
            Capability::Epochs, metricMember<&RunMetrics::epochSeconds>},
        {Metric::WholeEpochTime, "whole_epoch_s", "whole_epoch_s", "whole_epoch_s",
            "epoch time, extrapolated to the full data set", Seconds, Better::Less,
            Capability::Epochs, metricMember<&RunMetrics::wholeEpochSeconds>},
        {Metric::StepTime, "mean_step_s", "step_s", "round_s", "time per step", Seconds,
            Better::Less, std::nullopt, metricMember<&RunMetrics::stepSeconds>},
        {Metric::SampleRate, "samples_per_s", "samples_per_s", "samples_per_s",
            "samples per second", PerSecond, Better::More, Capability::Samples,
            metricMember<&RunMetrics::samplesPerSecond>},
        {Metric::TokenRate, "tokens_per_s", "tokens_per_s", "tokens_per_s", "tokens per second",
            PerSecond, Better::More, Capability::Tokens,
            metricMember<&RunMetrics::tokensPerSecond>},
        {Metric::StepRate, "", "", "rounds_per_s", "steps per second", PerSecond, Better::More,
            std::nullopt, stepsPerSecond},
        {Metric::Samples, "samples_processed", "samples_processed", "samples_processed",
            "samples processed", Number, Better::Neither, Capability::Samples,
            metricMember<&RunMetrics::samples>},
    }};
    return table;
}

std::optional<double> metricValue(Metric id, const Scenario& scenario, const RunMetrics& metrics) {
    const MetricInfo& metric = metricTable()[static_cast<std::size_t>(id)];
    return hasMetric(scenario, metric) ? std::optional(metric.of(metrics)) : std::nullopt;
}

bool hasSweepColumn(const Scenario& scenario, std::string_view column) {
    if (column.starts_with("test_") || column.starts_with("train_"))
        return supports(scenario, Capability::Training);
    const auto metric = std::ranges::find(metricTable(), column, &MetricInfo::sweepColumn);
    return metric == metricTable().end() || hasMetric(scenario, *metric);
}

const char* leadingTimeColumn(const Scenario& scenario) {
    return supports(scenario, Capability::Epochs) ? "whole_epoch_s" : "step_s";
}

} // namespace ringside
