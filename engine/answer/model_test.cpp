// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/answer/model_test.h"

#include "engine/prediction/epoch_estimate.h"
#include "engine/words/number_text.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>
#include <cmath>
#include <map>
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
        ? ModelTestText::tr(
              "%1 points on real TCP, slowed down up to %2× and scaled back; nothing fitted.")
              .arg(points.size())
              .arg(std::lround(slowdown))
        : ModelTestText::tr("%1 points on real TCP; nothing fitted.").arg(points.size());
}

std::vector<ModelTestPoint> countedPoints(std::span<const ModelTestPoint> all) {
    std::vector<ModelTestPoint> points;
    std::ranges::copy_if(
        all, std::back_inserter(points), &QString::isEmpty, &ModelTestPoint::whyLeftOut);
    return points;
}

/// One sentence for each reason.
QString leftOutText(std::span<const ModelTestPoint> all) {
    constexpr qsizetype maxNames = 3;
    std::map<QString, QStringList> names;
    for (const ModelTestPoint& point : all)
        if (!point.whyLeftOut.isEmpty())
            names[point.whyLeftOut]
                << ModelTestText::tr("%1 with %2").arg(point.curve, workersText(point.workers));
    QStringList sentences;
    for (const auto& [reason, points] : names)
        sentences << ModelTestText::tr("Left out, because %1: %2.")
                         .arg(reason,
                             points.size() > maxNames
                                 ? ModelTestText::tr("%1 points").arg(points.size())
                                 : points.join(QStringLiteral("; ")));
    return sentences.join(u' ');
}

QString withOrder(const QString& error, const OrderTest& order) {
    return order.pairs == 0
        ? error
        : (order.failures == 0 ? ModelTestText::tr("%1. The predicted order held")
                               : ModelTestText::tr("%1. The predicted order failed"))
              .arg(error);
}

} // namespace

QString modelErrorText(std::span<const ModelTestPoint> all) {
    const std::vector<ModelTestPoint> points = countedPoints(all);
    const QString leftOut = leftOutText(all);
    if (points.size() < minTestPoints)
        return leftOut;
    QString text = ModelTestText::tr("Model error at %1 points: median %2 %, worst %3 %")
                       .arg(QString::number(points.size()), wholePercent(medianModelError(points)),
                           wholePercent(modelErrorOf(worstPoint(points))));
    if (points.front().slowdown > 0) // without shaped links, all architectures take about as long
        text = withOrder(text, testOrder(points));
    return leftOut.isEmpty() ? text : text + QStringLiteral(". ") + leftOut;
}

SetupAnswer modelTestAnswer(std::span<const ModelTestPoint> all) {
    const std::vector<ModelTestPoint> points = countedPoints(all);
    if (points.size() < minTestPoints)
        return {.lead = ModelTestText::tr("Too few points to test the model"),
            .cause = leftOutText(all)};
    const OrderTest order = testOrder(points);
    const QString error = ModelTestText::tr("Model error: median %1 %, worst %2 %")
                              .arg(wholePercent(medianModelError(points)),
                                  wholePercent(modelErrorOf(worstPoint(points))));
    const QString details = order.pairs == 0
        ? ModelTestText::tr(
              "No two of these points should differ by over a tenth, so no order was tested.")
        : ModelTestText::tr(
              "The order held in %1 of %2 pairs whose predictions differ by over a tenth.")
              .arg(QString::number(order.pairs - order.failures), QString::number(order.pairs));
    const QStringList sentences{order.firstFailure, leftOutText(all),
        worstPointText(worstPoint(points)), slowdownText(points)};
    return {.lead = withOrder(error, order),
        .cause = sentences.join(u' ').simplified(),
        .details = details};
}

} // namespace ringside
