// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/answer/what_if_result.h"

#include "engine/scenario/equivalence.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/workload.h"
#include "engine/setup/workload_view.h"
#include "engine/words/number_text.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

struct WhatIfResultText {
    Q_DECLARE_TR_FUNCTIONS(WhatIfResult)
};

} // namespace

MemoryFootprint peakWorkerMemory(const Scenario& scenario) {
    if (supports(scenario, Capability::GpuCosts))
        return peakMemory(TransformerCosts(scenario)).low;
    constexpr Rank maxInspected = 64; // further workers repeat these
    MemoryFootprint peak;
    for (Rank rank = 0; rank < std::min(scenario.cluster.workers, maxInspected); ++rank)
        peak = std::ranges::max(peak, memoryFootprint(scenario, rank), {}, &MemoryFootprint::total);
    return peak;
}

std::vector<WhatIfResult> resultsOf(const AdjustedSetup& own) {
    using enum WhatIfResult;
    // A global batch that exceeds the data set does not end the question.
    const Scenario& scenario = own.exceedsData ? own.adaptation.scenario : own.setup.scenario;
    if (own.isOneComputer())
        return {EpochTime, StepTime, Throughput};
    std::vector<WhatIfResult> results = isTimedPerStep(scenario)
        ? std::vector{Throughput, StepTime, Efficiency, IdleShare}
        : std::vector{EpochTime, StepTime, Throughput, Efficiency, IdleShare};
    if (isTimedPerStep(scenario) && supports(scenario, Capability::Epochs))
        results.push_back(EpochTime);
    const bool trains = supports(scenario, Capability::Training);
    if (trains || supports(scenario, Capability::GpuCosts))
        results.push_back(Memory);
    if (trains && !isRegression(scenario))
        results.push_back(TimeToTarget);
    return results;
}

QString resultName(WhatIfResult result) {
    const QStringList names{WhatIfResultText::tr("Epoch time"), WhatIfResultText::tr("Step time"),
        WhatIfResultText::tr("Throughput"), WhatIfResultText::tr("Scaling efficiency"),
        WhatIfResultText::tr("Idle share"), WhatIfResultText::tr("Memory per worker"),
        WhatIfResultText::tr("Time to target")};
    return names.value(static_cast<qsizetype>(result));
}

bool isHigherBetter(WhatIfResult result) {
    return result == WhatIfResult::Throughput || result == WhatIfResult::Efficiency;
}

double resultValue(WhatIfResult result, const Scenario& scenario, const EpochEstimate& estimate) {
    const std::optional<TransformerSettings>& transformer = scenario.model.transformer;
    switch (result) {
    case WhatIfResult::StepTime:
        return estimate.stepSeconds;
    case WhatIfResult::Throughput:
        return estimate.samplesPerSecond * (transformer ? transformer->sequence : 1);
    case WhatIfResult::Efficiency:
        return estimate.scalingEfficiency;
    case WhatIfResult::IdleShare:
        return std::max(0.0, 1 - estimate.epoch.computeSeconds / estimate.epoch.epochSeconds);
    case WhatIfResult::Memory:
        return peakWorkerMemory(scenario).total();
    default:
        return estimate.wholeEpochSeconds();
    }
}

QString throughputUnit(const Scenario& scenario) {
    return supports(scenario, Capability::GpuCosts) ? WhatIfResultText::tr("tokens/s")
                                                    : WhatIfResultText::tr("samples/s");
}

QString resultText(WhatIfResult result, const Scenario& scenario, double value) {
    switch (result) {
    case WhatIfResult::Throughput:
        if (supports(scenario, Capability::GpuCosts)) // an estimate has no more digits
            value = roundedToDigits(value, 3);
        return (value < 100 ? QLocale().toString(value, 'g', 3) : countText(std::llround(value)))
            + u' ' + throughputUnit(scenario);
    case WhatIfResult::Efficiency:
    case WhatIfResult::IdleShare:
        return value > 0 && value < 0.001 ? QStringLiteral("< ") + shareText(0.001)
                                          : shareText(value);
    case WhatIfResult::Memory:
        return memoryAmountText(scenario, value);
    default:
        return durationText(value);
    }
}

} // namespace ringside
