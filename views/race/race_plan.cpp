// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/race/race_plan.h"
#include "engine/results/run_metrics.h"
#include "engine/scenario/architectures.h"

#include <algorithm>
#include <cmath>

namespace ringside {

double effectiveRate(const Scenario& scenario) {
    double rate = effectiveLearningRate(scenario, 1'000'000, 0);
    if (updatesOnArrival(scenario.architecture.kind))
        rate *= scenario.cluster.workers;
    const std::optional<OuterSettings>& outer = scenario.architecture.outer;
    if (hasLocalSteps(scenario.architecture.kind) && outer) // in the long run
        rate *= outer->learningRate / (1 - outer->momentum);
    return rate;
}

bool ratesDiffer(const std::vector<Racer>& racers) {
    return std::any_of(racers.begin(), racers.end(), [&](const Racer& racer) {
        const double first = effectiveRate(racers.front().scenario);
        return std::abs(effectiveRate(racer.scenario) - first) > 1e-9 * first;
    });
}

bool isRaceOfLoss(const Scenario& scenario) {
    return isRegression(scenario);
}

double qualityOf(const EvaluationRow& row, bool loss) {
    return loss ? row.testLoss : row.testAccuracy;
}

bool reaches(double quality, double target, bool loss) {
    return loss ? quality <= target : quality >= target;
}

std::optional<double> qualityAt(const Racer& racer, double clock, FinishLine line, bool loss) {
    std::optional<double> quality;
    for (const EvaluationRow& row : racer.evaluations) {
        const double at
            = line == FinishLine::QualityPerEpoch ? double(row.epoch) : row.at.seconds();
        if (at > clock * (1 + 1e-12))
            break;
        quality = qualityOf(row, loss);
    }
    return quality;
}

std::optional<double> secondsToTarget(const Racer& racer, double target, bool loss) {
    for (const EvaluationRow& row : racer.evaluations)
        if (reaches(qualityOf(row, loss), target, loss))
            return row.at.seconds();
    return std::nullopt;
}

std::optional<double> secondsPerEpoch(const Racer& racer) {
    if (racer.epochs.empty())
        return std::nullopt;
    return meanEpochSeconds(racer.epochs);
}

/// A little short of the best result, and where the others come close to it no further than the
/// last of them gets: a race that nobody else finishes tells less.
double suggestedTarget(const std::vector<Racer>& racers, bool loss) {
    constexpr double shortOf = 0.05, close = 0.9; // of what the best racer has learnt
    const double sign = loss ? -1 : 1; // more is better
    std::optional<double> first, best;
    std::vector<double> bests;
    for (const Racer& racer : racers) {
        std::optional<double> own;
        for (const EvaluationRow& row : racer.evaluations) {
            const double quality = sign * qualityOf(row, loss);
            first = first.value_or(quality);
            own = std::max(own.value_or(quality), quality);
        }
        if (own)
            bests.push_back(*own);
        best = std::max(best, own);
    }
    if (!best)
        return loss ? 1 : 0.8;
    const double learnt = *best - *first;
    double target = *best - shortOf * learnt;
    for (const double own : bests)
        if (own >= *first + close * learnt)
            target = std::min(target, own);
    return loss ? -target : std::floor(100 * target + 1e-9) / 100; // a whole percent
}

} // namespace ringside
