// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/charts/price.h"

#include "engine/scenario/adaptation/equal_work.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/equivalence.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/workload.h"
#include "engine/simulated/simulate.h"
#include "views/portable/scenario/workload_view.h"
#include "views/portable/whatif/what_if_result.h"
#include "views/portable/words/number_text.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

struct PriceText {
    Q_DECLARE_TR_FUNCTIONS(Price)
};

std::int64_t samplesTrained(const Scenario& scenario) {
    return totalSteps(scenario, assumedSampleCount(scenario)) * globalBatch(scenario);
}

void trainWholeEpochs(Scenario& scenario, std::int64_t samples) {
    scenario.training.steps.reset();
    scenario.training.epochs = 1;
    const std::int64_t perEpoch = std::max<std::int64_t>(1, samplesTrained(scenario));
    scenario.training.epochs = std::max(1, static_cast<int>((samples + perEpoch / 2) / perEpoch));
}

/// The steps of eager-SGD are rounds, whose samples are not known in advance.
void trainSamples(Scenario& scenario, std::int64_t samples) {
    trainWholeEpochs(scenario, samples);
    if (isUnequalWork(samplesTrained(scenario), samples) && !isEager(scenario.architecture.kind))
        scenario.training.steps = std::max<Step>(1, samples / globalBatch(scenario));
}

BySeed finalQualities(const SeededRuns& runs) {
    BySeed qualities;
    for (const auto& [seed, rows] : runs.bySeed)
        qualities[seed] = runs.qualityOf(rows.back());
    return qualities;
}

double meanFinalQuality(const SeededRuns& runs) {
    double mean = 0;
    for (const auto& [seed, quality] : finalQualities(runs))
        mean += quality / static_cast<double>(runs.bySeed.size());
    return mean;
}

QString trainingLengthText(const Scenario& baseline, const Scenario& current) {
    const TrainingSettings &own = current.training, &other = baseline.training;
    if (own.steps || other.steps || own.epochs != other.epochs)
        return PriceText::tr("%1 samples").arg(countText(samplesTrained(current)));
    return QCoreApplication::translate("SettingText", "%n epoch(s)", nullptr, own.epochs);
}

} // namespace

double SeededRuns::qualityOf(const EvaluationRow& row) const {
    return isRegression(scenario) ? row.testLoss : 100 * row.testAccuracy;
}

PricePair<Scenario> withEqualTraining(Scenario baseline, Scenario current) {
    baseline.seed = current.seed;
    if (supports(current, Capability::Training) && current.training.steps
        && (isEager(baseline.architecture.kind) || isEager(current.architecture.kind)))
        trainWholeEpochs(current, samplesTrained(current));
    baseline.training.epochs = current.training.epochs;
    baseline.training.steps = current.training.steps;
    if (supports(current, Capability::Training)
        && isUnequalWork(samplesTrained(baseline), samplesTrained(current)))
        trainSamples(baseline, samplesTrained(current));
    return {std::move(baseline), std::move(current)};
}

PricePlan planPrice(const Scenario& baseline, const Scenario& current) {
    PricePair<Scenario> trained = withEqualTraining(baseline, current);
    PricePlan plan;
    plan.hasSameUpdates
        = makeSameUpdates(trained[0], trained[1]) || haveSameSettings(trained[0], trained[1]);
    plan.hasTimes = std::ranges::all_of(trained, hasStatedTimes);
    plan.canTrain = isRegression(baseline) == isRegression(current)
        && std::ranges::all_of(trained, [](const Scenario& one) {
               return supports(one, Capability::Training) && !one.cluster.gradientBytes
                   && one.cluster.workers <= maxPricedWorkers
                   && (hasStatedTimes(one) || hasTimingFreeUpdates(one));
           });
    for (Scenario& one : trained)
        if (!hasStatedTimes(one)) // any times give its updates
            one.cluster = {.workers = one.cluster.workers,
                .racks = one.cluster.racks,
                .compute = {.kind = ComputeKind::Fixed, .seconds = 1}};
    plan.runs = {SeededRuns{trained[0]}, SeededRuns{trained[1]}};
    plan.text = plan.hasSameUpdates ? memoryPriceText(baseline, current)
        : std::ranges::all_of(trained, hasTimingFreeUpdates)
        ? PriceText::tr("The weight updates differ.")
        : PriceText::tr("The weight updates differ when gradients are late.");
    return plan;
}

std::vector<EvaluationRow> trainedEvaluations(
    const Scenario& scenario, const std::function<bool()>& keepGoing) {
    RunResult result = simulate(scenario, {.train = true, .causes = false, .keepGoing = keepGoing});
    if (result.end.outcome != Outcome::Finished || result.evaluations.empty()
        || !std::isfinite(SeededRuns{scenario}.qualityOf(result.evaluations.back())))
        return {};
    return std::move(result.evaluations);
}

Difference qualityDifference(const PricePair<SeededRuns>& runs) {
    return differenceOf(finalQualities(runs[0]), finalQualities(runs[1]), confidenceAfter(1));
}

QString qualityPriceText(const PricePair<SeededRuns>& runs, std::size_t seeds) {
    const auto& [baseline, current] = runs;
    const bool hasDiverged = baseline.bySeed.size() < seeds || current.bySeed.size() < seeds;
    if (seeds == 0 || (hasDiverged && seeds < priceSeeds))
        return PriceText::tr("Comparing what they learn, with five seeds …");
    if (hasDiverged)
        return PriceText::tr("Training diverges with %1 of five seeds, and the baseline with %2.")
            .arg(priceSeeds - current.bySeed.size())
            .arg(priceSeeds - baseline.bySeed.size());
    const double own = meanFinalQuality(current), other = meanFinalQuality(baseline);
    const bool isLoss = isRegression(current.scenario);
    const int decimals = std::abs(own - other) < 10 ? 1 : 0;
    const double scale = decimals > 0 ? 10 : 1;
    const auto rounded = [scale](double percent) { return std::round(percent * scale) / scale; };
    const auto text = [&](double value) {
        return isLoss ? QLocale().toString(value, 'g', 3)
                      : QLocale().toString(rounded(value), 'f', decimals) + QStringLiteral(" %");
    };
    if (seeds < priceSeeds)
        return (isLoss ? PriceText::tr("Provisional, with %1 of 5 seeds: loss %2 against %3 …")
                       : PriceText::tr("Provisional, with %1 of 5 seeds: accuracy %2 against %3 …"))
            .arg(QString::number(seeds), text(own), text(other));
    QString finding;
    if (moreThanChance(qualityDifference(runs), 0) != MoreThanChance::Yes
        || text(own) == text(other))
        finding = isLoss ? PriceText::tr("No clear difference in loss")
                         : PriceText::tr("No clear difference in accuracy");
    else if (isLoss)
        finding = own < other ? PriceText::tr("Loss is lower") : PriceText::tr("Loss is higher");
    else
        finding
            = (own < other ? PriceText::tr("Accuracy is %1 points lower")
                           : PriceText::tr("Accuracy is %1 points higher"))
                  .arg(QLocale().toString(std::abs(rounded(own) - rounded(other)), 'f', decimals));
    return PriceText::tr("%1 after %2: %3 against %4 (five seeds).")
        .arg(finding, trainingLengthText(baseline.scenario, current.scenario), text(own),
            text(other));
}

QString memoryPriceText(const Scenario& baseline, const Scenario& current) {
    constexpr double notableChange = 0.1;
    if (!supports(baseline, Capability::Memory) || !supports(current, Capability::Memory))
        return {};
    const double own = peakWorkerMemory(current).total(),
                 other = peakWorkerMemory(baseline).total();
    const bool isTransformer = supports(current, Capability::GpuCosts);
    QStringList sentences;
    if (std::abs(own / other - 1) > notableChange)
        sentences << (isTransformer
                ? PriceText::tr("Peak memory per GPU: %1 against %2, with fused kernels.")
                : current.cluster.gradientBytes
                ? PriceText::tr("Model state per worker: %1 against %2.")
                : PriceText::tr(
                    "Peak memory per worker: %1 against %2, without temporary buffers."))
                         .arg(memoryAmountText(current, own), memoryAmountText(baseline, other));
    if (shardsState(current.architecture.kind) && current.architecture.zeroStage == 1
        && optimizerSlots(current.training) == 0 && baseline.architecture != current.architecture)
        sentences << PriceText::tr("ZeRO stage 1 saves nothing without optimizer state.");
    return sentences.join(u' ');
}

} // namespace ringside
