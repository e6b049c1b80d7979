// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/answer/model_test.h"

#include "engine/prediction/epoch_estimate.h"
#include "engine/words/number_text.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>
#include <cmath>
#include <vector>

namespace ringside {

namespace {

constexpr std::size_t minTestPoints = 3;

struct ModelTestText {
    Q_DECLARE_TR_FUNCTIONS(ModelTest)
};

double modelErrorOf(const ModelTestPoint& point) {
    return std::abs(deviationFromModel(point.measuredSeconds, point.modelSeconds));
}

QString wholePercent(double share) {
    return QString::number(std::lround(100 * share));
}

const ModelTestPoint& worstPoint(std::span<const ModelTestPoint> points) {
    return *std::ranges::max_element(points, {}, modelErrorOf);
}

double medianModelError(std::span<const ModelTestPoint> points) {
    std::vector<double> errors(points.size());
    std::ranges::transform(points, errors.begin(), modelErrorOf);
    std::ranges::sort(errors);
    return (errors[(errors.size() - 1) / 2] + errors[errors.size() / 2]) / 2;
}

struct OrderTest {
    int pairs = 0, failures = 0;
    QString firstFailure;
};

OrderTest testOrder(std::span<const ModelTestPoint> points) {
    constexpr double minPredictedFactor = 1.1;
    OrderTest test;
    for (const ModelTestPoint& faster : points)
        for (const ModelTestPoint& slower : points) {
            if (faster.workers != slower.workers
                || slower.modelSeconds <= minPredictedFactor * faster.modelSeconds)
                continue;
            ++test.pairs;
            if (faster.measuredSeconds >= slower.measuredSeconds && test.failures++ == 0)
                test.firstFailure
                    = ModelTestText::tr("With %1, %2 beat %3, against the prediction.")
                          .arg(workersText(faster.workers), slower.curve, faster.curve);
        }
    return test;
}

QString worstPointText(const ModelTestPoint& worst) {
    const bool isFaster = worst.measuredSeconds < worst.modelSeconds;
    const QString text
        = (isFaster ? ModelTestText::tr("Worst: %1 with %2 took %3 % less time.")
                    : ModelTestText::tr("Worst: %1 with %2 took %3 % more time."))
              .arg(worst.curve, workersText(worst.workers), wholePercent(modelErrorOf(worst)));
    constexpr double noise = 0.03;
    return isFaster && modelErrorOf(worst) > noise
        ? QString(text + u' ' + worst.whyFaster).trimmed()
        : text;
}

QString slowdownText(std::span<const ModelTestPoint> points) {
    const double slowdown = std::ranges::max(points, {}, &ModelTestPoint::slowdown).slowdown;
    if (slowdown == 0)
        return {};
    return slowdown > 1
        ? ModelTestText::tr("Real TCP, slowed down up to %1× and scaled back; nothing fitted.")
              .arg(QString::number(std::lround(slowdown)))
        : ModelTestText::tr("Real TCP; nothing fitted.");
}

} // namespace

bool wasMeasuredWhileBusy(std::span<const ModelTestPoint> points) {
    return 4 * std::ranges::count(points, true, &ModelTestPoint::wasHostBusy) > std::ssize(points);
}

QString modelErrorText(std::span<const ModelTestPoint> points) {
    if (points.size() < minTestPoints)
        return {};
    return ModelTestText::tr("Model error at %1 points: median %2 %, worst %3 %")
        .arg(QString::number(points.size()), wholePercent(medianModelError(points)),
            wholePercent(modelErrorOf(worstPoint(points))));
}

SetupAnswer modelTestAnswer(std::span<const ModelTestPoint> points) {
    const OrderTest order = testOrder(points);
    const bool wasBusy = wasMeasuredWhileBusy(points);
    QString lead = ModelTestText::tr("Model error: median %1 %, worst %2 %")
                       .arg(wholePercent(medianModelError(points)),
                           wholePercent(modelErrorOf(worstPoint(points))));
    if (points.size() < minTestPoints)
        lead = ModelTestText::tr("Too few points to test the model");
    else if (wasBusy)
        lead = ModelTestText::tr("%1, on a busy computer").arg(lead);
    else if (order.pairs > 0)
        lead = (order.failures == 0 ? ModelTestText::tr("%1. The predicted order held")
                                    : ModelTestText::tr("%1. The predicted order failed"))
                   .arg(lead);
    const QString details = order.pairs == 0
        ? ModelTestText::tr(
            "No two of these points should differ by over a tenth, so no order was tested.")
        : ModelTestText::tr(
            "The order held in %1 of %2 pairs whose predictions differ by over a tenth.")
              .arg(QString::number(order.pairs - order.failures), QString::number(order.pairs));
    const QStringList sentences{wasBusy
            ? ModelTestText::tr("The computer was busy: close other programs and measure again.")
            : order.firstFailure,
        worstPointText(worstPoint(points)), slowdownText(points), details};
    return {.lead = lead, .cause = sentences.join(u' ').simplified(), .details = details};
}

} // namespace ringside
