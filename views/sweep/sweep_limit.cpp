// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/sweep/sweep_limit.h"

#include "engine/answer/what_if_result.h"
#include "engine/words/number_text.h"
#include "views/portable/whatif/curve_analysis.h"
#include "views/sweep/sweep_axes.h"
#include "views/sweep/sweep_words.h"

#include <QCoreApplication>
#include <QPolygonF>

#include <optional>
#include <ranges>
#include <set>

namespace ringside {

namespace {

struct SweepLimitText {
    Q_DECLARE_TR_FUNCTIONS(SweepLimit)
};

struct SweepLimit {
    double value = 0;
    QString name;
    QString pattern; ///< see FigureSeries::labelPattern
};

std::optional<SweepLimit> sweepLimit(const SweepResults& results, const std::string& result) {
    const std::optional<TrainingTarget>& target = results.plan.target;
    if (result == "test_accuracy" && target && target->kind == TrainingTarget::Kind::TestAccuracy)
        return SweepLimit{
            target->value, SweepLimitText::tr("target: %1").arg(shareText(target->value))};
    if (result != peakMemoryColumn || !results.scenarios)
        return std::nullopt;
    std::set<double> capacities;
    for (const Scenario& scenario : *results.scenarios | std::views::values)
        capacities.insert(limitOf(WhatIfResult::Memory, scenario).value_or(0));
    if (capacities.size() != 1 || capacities.contains(0))
        return std::nullopt;
    const double bytes = *capacities.begin();
    const QString pattern = SweepLimitText::tr("GPU memory: %1");
    return SweepLimit{
        bytes, pattern.arg(resultText(WhatIfResult::Memory, results.plan.base, bytes)), pattern};
}

} // namespace

void addLimitLine(Figure& figure, const SweepResults& results, const std::string& result) {
    const std::optional<SweepLimit> limit = sweepLimit(results, result);
    if (!limit)
        return;
    QPolygonF points;
    for (const FigureSeries& series : figure.series)
        points << series.points;
    const QRectF range = points.boundingRect();
    const double y = limit->value * sweepColumnFactor(result, results.plan.base);
    constexpr double maxHeadroom = 3; // a higher line would flatten the curves
    if (range.width() > 0 && y <= maxHeadroom * range.bottom())
        figure.series.push_back({.name = limit->name,
            .endLabel = limit->name,
            .line = Qt::DotLine,
            .width = 1.2,
            .points = {{range.left(), y}, {range.right(), y}},
            .part = FigurePart::Limit,
            .labelPattern = limit->pattern});
}

} // namespace ringside
