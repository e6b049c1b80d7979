// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/answer/setup_answer.h"

#include "engine/advice/layout.h"
#include "engine/advice/layout_text.h"
#include "engine/answer/price_training.h"
#include "engine/prediction/transformer_worksheet.h"
#include "engine/scenario/cluster/random_timing.h"
#include "engine/scenario/cluster/slow_links.h"
#include "engine/scenario/cluster/stragglers.h"
#include "engine/scenario/transformer/transformer.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/workload.h"
#include "engine/setup/adjusted_setup.h"
#include "engine/setup/layout_table.h"
#include "engine/words/number_text.h"
#include "engine/words/verdict_words.h"

#include <QCoreApplication>
#include <QLocale>
#include <QStringList>

#include <algorithm>
#include <array>
#include <cmath>

namespace ringside {

namespace {

struct HeadlineText {
    Q_DECLARE_TR_FUNCTIONS(Tried)
};

QString aboutTheSameText(const QString& otherName) {
    return QCoreApplication::translate("Conclusion", "about the same as %1").arg(otherName);
}

/// Small differences are percentages, because "1.0× as fast" says nothing. For a rate, more is
/// faster.
QString comparisonText(bool isRate, double value, double other, const QString& otherName) {
    const double factor = std::max(other / value, value / other);
    const bool isLess = value < other;
    if (factor >= 1.15 && (!isRate || !isLess || factor >= 10)) {
        const QString pattern = isRate != isLess ? HeadlineText::tr("%1× as fast as %2")
            : isRate                             ? HeadlineText::tr("%1× slower than %2")
                                                 : HeadlineText::tr("%1× as long as %2");
        return pattern.arg(QLocale().toString(factor, 'f', factor < 9.95 ? 1 : 0), otherName);
    }
    const long percent = std::abs(std::lround(100 * (value / other - 1)));
    if (percent == 0)
        return std::abs(value / other - 1) > 1e-4
            ? aboutTheSameText(otherName)
            : HeadlineText::tr("the same as %1").arg(otherName);
    return (isLess ? HeadlineText::tr("%1 % less than %2") : HeadlineText::tr("%1 % more than %2"))
        .arg(QString::number(percent), otherName);
}

WhatIfResult timeQuantity(const Scenario& scenario) {
    return isTimedPerStep(scenario) ? WhatIfResult::StepTime : WhatIfResult::EpochTime;
}

/// Tokens per second also compare setups with other workers or batches.
WhatIfResult comparedQuantity(const Scenario& scenario) {
    return supports(scenario, Capability::GpuCosts) ? WhatIfResult::Throughput
                                                    : timeQuantity(scenario);
}

/// Turns the results into the quantity by which they are compared, and returns that.
WhatIfResult convertResults(AnswerFacts& facts) {
    const std::optional<Baseline>& baseline = facts.baseline;
    if (baseline && !haveSameWorkload(baseline->scenario, facts.scenario))
        return timeQuantity(facts.scenario);
    if (facts.own.value)
        facts.own.value = comparedValue(facts.scenario, *facts.own.value);
    if (baseline && facts.other.value)
        facts.other.value = comparedValue(baseline->scenario, *facts.other.value);
    return comparedQuantity(facts.scenario);
}

QString amountText(WhatIfResult quantity, const Scenario& scenario, double value) {
    const QStringList patterns{
        HeadlineText::tr("%1 per epoch"), HeadlineText::tr("%1 per step"), QStringLiteral("%1")};
    return patterns.value(static_cast<qsizetype>(quantity))
        .arg(resultText(quantity, scenario, value));
}

/// With random timing, another seed could reverse a small difference.
QString factorText(const AnswerFacts& facts, WhatIfResult quantity, const Scenario& baseline,
    const QString& name, bool comparesDurations) {
    const double own = facts.own.value.value_or(0), other = facts.other.value.value_or(0);
    const bool isRandom = hasRandomTiming(facts.scenario) || hasRandomTiming(baseline);
    if (isRandom && own != other && std::abs(own / other - 1) < minDifference)
        return QCoreApplication::translate("Conclusion", "not clearly better or worse than %1")
            .arg(name);
    if (std::abs(own / other - 1) > 1e-4 // "1 % more" would stand between two equal numbers
        && resultText(quantity, facts.scenario, own) == resultText(quantity, baseline, other))
        return aboutTheSameText(name);
    if (comparesDurations)
        return comparisonText(false, 1 / own, 1 / other, name);
    return comparisonText(quantity == WhatIfResult::Throughput, own, other, name);
}

/// None if there is a factor, and empty if that is not known yet.
std::optional<QString> whyNoFactor(
    const AnswerFacts& facts, WhatIfResult quantity, const AnswerSide& baseline) {
    if (const auto excess = memoryExcess(baseline.scenario))
        return HeadlineText::tr("The baseline does not fit: it needs %1.")
            .arg(gibibyteText(excess->neededBytes));
    if (facts.other.isPending)
        return QString();
    if (!facts.other.value && facts.scenario.cluster.emulate != baseline.scenario.cluster.emulate)
        return HeadlineText::tr("A measured time is not compared with an emulated one.");
    if (!facts.other.value)
        return HeadlineText::tr("The baseline has no result yet, so there is no factor.");
    if (facts.own.isApproximate || facts.other.isApproximate)
        return QCoreApplication::translate("Conclusion",
            "A full simulation would take too long, so this rough estimate gives no factor.");
    if (quantity == timeQuantity(facts.scenario) && !doSameWork(facts.scenario, baseline.scenario))
        return HeadlineText::tr("The baseline takes %1, but for other work, so there is no factor.")
            .arg(
                amountText(timeQuantity(baseline.scenario), baseline.scenario, *facts.other.value));
    return std::nullopt;
}

/// The verdict about the headline's time: its costs are those of the breakdown, if there is one.
std::optional<RunVerdict> headlineVerdict(const AnswerFacts& facts) {
    const Scenario& own = facts.scenario;
    if (!facts.verdict && !facts.ownStep)
        return std::nullopt;
    RunVerdict verdict = facts.verdict.value_or(
        RunVerdict{.workers = own.cluster.workers, .servers = serverCount(own)});
    verdict.since.reset(); // the headline is about one phase
    verdict.earlier.reset();
    if (verdict.unit == RunVerdict::Unit::PerFullEpoch) // as every epoch in a headline is
        verdict.unit = RunVerdict::Unit::PerEpoch;
    if (!supports(own, Capability::Training))
        verdict.staleness.reset(); // the first of its few steps would lower the mean
    if (const std::optional<StepBreakdown>& step = facts.ownStep) {
        verdict.unit = isTimedPerStep(own) ? RunVerdict::Unit::PerStep : RunVerdict::Unit::PerEpoch;
        verdict.totalSeconds = facts.own.value.value_or(0);
        verdict.stragglers = stragglerCount(own, slowerWorkers(own).size());
        verdict.slowLinkSeconds = 0;
        verdict.takeCosts(own, step->parts, verdict.totalSeconds / step->seconds);
        if (const std::vector<Rank> slow = nodesWithSlowLinks(own);
            verdict.kind == RunVerdict::Kind::SlowLinks && slow.size() == 1)
            verdict.slowest = slow.front();
    }
    return verdict;
}

/// A transformer's memory, and that of its GPU.
struct GpuFit {
    explicit GpuFit(const Scenario& scenario)
        : range(peakMemory(TransformerCosts(scenario)))
        , capacity(scenario.cluster.gpu.value_or(GpuSettings()).memoryBytes.value_or(0)) { }

    MemoryRange range;
    double capacity;

    MemoryVerdict verdict() const { return range.verdict(capacity); }
    QString headline(const QString& result) const {
        return (verdict() == MemoryVerdict::Fits ? HeadlineText::tr("Fits: %1 of %2, at %3")
                                                 : HeadlineText::tr("Tight fit: %1 of %2, at %3"))
            .arg(gibibyteText(range.low.total()), gibibyteText(capacity), result);
    }
    /// For a job whose size the user has entered.
    QString jobHeadline(const QString& result, bool recomputes) const {
        return (verdict() != MemoryVerdict::Fits
                ? HeadlineText::tr("It only just fits, and takes %1")
                : recomputes ? HeadlineText::tr("It fits with recomputation, and takes %1")
                             : HeadlineText::tr("It fits, and takes %1"))
            .arg(result);
    }
    /// Empty if it simply fits.
    QString sentence() const {
        if (verdict() == MemoryVerdict::Tight && range.highBytes > capacity)
            return HeadlineText::tr(
                "Memory is tight: %1 of %2 with optimized GPU code, but %3 without.")
                .arg(gibibyteText(range.low.total()), gibibyteText(capacity),
                    gibibyteText(range.highBytes));
        if (verdict() == MemoryVerdict::Tight)
            return HeadlineText::tr(
                "Memory is tight: %1 of %2, depending on how optimized the GPU code is.")
                .arg(QString::fromStdString(memoryRangeText(range, engineLanguage())),
                    gibibyteText(capacity));
        return {};
    }
};

/// As in the table of layouts. Equal results need no remark.
bool isLayoutTie(const Scenario& own, const Scenario& baseline, double factor) {
    const double difference = std::max(factor, 1 / factor) - 1;
    return supports(own, Capability::GpuCosts) && haveSameWorkload(own, baseline)
        && own.cluster == baseline.cluster && techniqueName(own) != techniqueName(baseline)
        && difference >= 0.005 && difference < layoutTie;
}

std::optional<std::int64_t> trainingTokensOf(const Scenario& scenario, WhatIfResult quantity) {
    return quantity == WhatIfResult::Throughput && supports(scenario, Capability::GpuCosts)
        ? transformerOf(scenario).trainingTokens
        : std::nullopt;
}

QString trainingDurationText(const Scenario& scenario, double tokensPerS) {
    const double stepSeconds = comparedValue(scenario, 1) / tokensPerS;
    return QString::fromStdString(trainingTimeText(scenario, stepSeconds, engineLanguage()));
}

/// Completes the headline. After the duration of the whole training, "less" would be read as less
/// time, so durations are compared instead of rates.
void addFactor(SetupAnswer& answer, const AnswerFacts& facts, WhatIfResult quantity,
    const Scenario& baseline) {
    const double own = facts.own.value.value_or(0), other = facts.other.value.value_or(0);
    const bool hasDurations
        = trainingTokensOf(facts.scenario, quantity) && trainingTokensOf(baseline, quantity);
    const QString placeholder = QStringLiteral("\n");
    const QStringList parts
        = factorText(facts, quantity, baseline, placeholder, hasDurations).split(u'\n');
    answer.factor = own / other;
    answer.lead += QStringLiteral(": ") + parts.value(0);
    answer.leadEnd = parts.value(1)
        + QStringLiteral(" (%1)").arg(hasDurations ? trainingDurationText(baseline, other)
                                                   : resultText(quantity, baseline, other));
}

SetupAnswer outOfMemory(SetupAnswer answer, const QString& subject, const MemoryExcess& excess) {
    answer.lead = subject
        + HeadlineText::tr("Out of memory: needs %1, and a GPU has %2")
              .arg(gibibyteText(excess.neededBytes), gibibyteText(excess.capacityBytes));
    const MemoryFootprint peak = peakWorkerMemory(answer.own.scenario);
    const std::optional<AnswerSide>& baseline = answer.baseline;
    if (excess.onlyModelState)
        answer.cause = HeadlineText::tr("That is without activations.");
    else if (baseline && baseline->fits
        && haveSameWorkload(baseline->scenario, answer.own.scenario))
        answer.cause = memoryCauseText(explainMemory(answer.own.scenario, baseline->scenario));
    else if (peak.total() > 0)
        answer.cause = HeadlineText::tr(
            "Weights, gradients and optimizer state take %1, and activations and buffers %2.")
                           .arg(gibibyteText(peak.modelState()),
                               gibibyteText(peak.total() - peak.modelState()));
    if (baseline)
        answer.note = !baseline->fits ? HeadlineText::tr("The baseline does not fit either.")
            : memoryVerdictId(baseline->scenario) == "tight"
            ? HeadlineText::tr("The baseline may just fit.")
            : HeadlineText::tr("The baseline fits.");
    return answer;
}

/// `facts` as given, before convertResults() turns times into rates.
SetupAnswer bothSides(const AnswerFacts& facts) {
    const auto withResult = [&](AnswerSide side, const SetupResult& result) {
        const WhatIfResult quantity = timeQuantity(side.scenario);
        side.hasResult = result.value.has_value();
        side.epochSeconds = quantity == WhatIfResult::EpochTime ? result.value : std::nullopt;
        side.stepSeconds = quantity == WhatIfResult::StepTime ? result.value : std::nullopt;
        side.fits = !memoryExcess(side.scenario);
        return side;
    };
    const Scenario& own = facts.scenario;
    SetupAnswer answer{withResult({own, facts.name, colourOfSetup(own)}, facts.own)};
    answer.own.isReproduced = !facts.verdict || facts.verdict->isReproduced;
    answer.own.isRateFixed = facts.isRateFixed;
    if (const std::optional<Baseline>& baseline = facts.baseline) {
        const Scenario& other = baseline->scenario;
        answer.baseline
            = withResult({other, baseline->name, colourOfBaseline(own, other)}, facts.other);
        answer.baseline->isReproduced = facts.isBaselineReproduced;
        answer.baseline->isRateFixed = fixedRates(facts)[0];
        answer.isBaselineHeld = baseline->isHeld;
    }
    return answer;
}

QString sentencesOf(const QStringList& all) {
    return all.join(u' ').simplified();
}

/// The difference from the baseline, or else the largest cost.
void setCause(SetupAnswer& answer, const AnswerFacts& facts) {
    const std::optional<StepBreakdown>&own = facts.ownStep, &other = facts.otherStep;
    const std::optional<AnswerSide>& baseline = answer.baseline;
    const bool isComparable = baseline && haveSameWorkload(facts.scenario, baseline->scenario);
    const bool isExplained = answer.factor && answer.isReproduced();
    const std::optional<RunVerdict> verdict = headlineVerdict(facts);
    if (verdict)
        takeVerdict(answer, *verdict);
    if (isExplained)
        answer.hint = facts.hint;
    if (isComparable && !baseline->fits && supports(facts.scenario, Capability::GpuCosts)) {
        answer.reasons = {explainMemory(facts.scenario, baseline->scenario)};
        answer.details = sentencesOf({answer.cause, answer.details});
        answer.cause = memoryCauseText(answer.reasons.front());
    } else if (isExplained && isComparable && own && other && verdict) {
        const Explanation explanation = explain(*own, *other);
        const CauseText text = causeText(explanation, *own, *other);
        answer.cause = text.sentence;
        answer.deciding = text.deciding;
        answer.calculation = text.calculation;
        answer.reasons = explanation.named;
        answer.details
            = QString::fromStdString(verdictSentences(*verdict, engineLanguage()).sideEffects)
                  .trimmed();
    } else if (own) {
        answer.reasons = {{.part = largestCost(own->parts)}};
        if (answer.mainReason().part
            == StepPart::Recomputation) // a verdict counts it as computation
            answer.cause = HeadlineText::tr("Recomputation costs %1 of %2 per step.")
                               .arg(durationText(own->parts[StepPart::Recomputation]),
                                   durationText(own->seconds));
    }
    if (answer.own.isReproduced && !answer.isReproduced()) {
        answer.details = sentencesOf({answer.cause, answer.details});
        answer.cause
            = HeadlineText::tr("The current simulation does not reproduce the baseline's recorded "
                               "time; run the pair again to get the cause of the difference.");
    }
}

} // namespace

QString SetupAnswer::headline() const {
    return factor && baseline ? lead + baseline->name + leadEnd : lead;
}

SetupAnswer SetupAnswer::withCauseOfLoss() const {
    SetupAnswer shown = *this;
    if (price.learning && !price.learning->cause.isEmpty()) {
        shown.note = sentencesOf({price.learning->cause, note});
        shown.hint = {};
    }
    return shown;
}

QString SetupAnswer::explanation() const {
    return sentencesOf(
        {cause, note, details, hint.condition, hint.offer ? hint.offer->text : QString()});
}

QString SetupAnswer::baselineTag() const {
    if (!baseline)
        return HeadlineText::tr("choose a baseline");
    if (factor)
        return {};
    return (
        isBaselineHeld ? HeadlineText::tr("baseline: always %1") : HeadlineText::tr("baseline: %1"))
        .arg(baseline->name);
}

void takeVerdict(SetupAnswer& answer, const RunVerdict& verdict) {
    const VerdictSentences all = verdictSentences(verdict, engineLanguage());
    answer.cause = QString::fromStdString(all.cause);
    answer.details = QString::fromStdString(all.otherCosts + all.sideEffects).trimmed();
    if (const QString warning = QString::fromStdString(all.warning); !answer.note.contains(warning))
        answer.note = sentencesOf({warning, answer.note});
}

SetupAnswer makeAnswer(const AnswerFacts& given) {
    AnswerFacts facts = given;
    const WhatIfResult quantity = convertResults(facts);
    const Scenario& own = facts.scenario;
    const QString subject = facts.name.isEmpty() ? QString() : facts.name + QStringLiteral(": ");
    SetupAnswer answer = bothSides(given);
    if (const std::optional<MemoryExcess> excess = memoryExcess(own))
        return outOfMemory(std::move(answer), subject, *excess);
    if (quantity == WhatIfResult::EpochTime && exceedsData(own)) {
        answer.own.hasResult = false;
        answer.own.epochSeconds.reset();
        answer.lead = subject
            + QCoreApplication::translate(
                "Conclusion", "No epoch: the global batch of %1 exceeds the data set")
                  .arg(countText(globalBatch(own)));
        answer.note = facts.note;
        return answer;
    }
    if (!facts.own.value) {
        if (facts.own.isPending)
            answer.lead = QCoreApplication::translate("Conclusion", "Simulating …");
        return answer;
    }
    const double value = *facts.own.value;
    QString result = (facts.own.isApproximate ? QStringLiteral("≈ ") : QString())
        + amountText(quantity, own, value);
    if (const std::optional<std::int64_t> tokens = trainingTokensOf(own, quantity))
        result = HeadlineText::tr("%1 for %2 tokens (%3)")
                     .arg(trainingDurationText(own, value), largeCountText(*tokens), result);
    QString memory;
    if (supports(own, Capability::GpuCosts)) {
        const GpuFit fit(own);
        memory = fit.sentence();
        if (trainingTokensOf(own, quantity) && transformerOf(own).parameters
            && (!answer.baseline || !answer.baseline->fits)) {
            result = fit.jobHeadline(result, own.training.recompute != Recompute::None);
            memory += u' ' + HeadlineText::tr("Restarts and evaluation take further time.");
        } else if (answer.baseline && !answer.baseline->fits)
            result = fit.headline(result);
    }
    answer.lead = subject + result;
    const std::optional<QString> obstacle
        = answer.baseline ? whyNoFactor(facts, quantity, *answer.baseline) : QString();
    const Scenario* compared = answer.baseline && !obstacle ? &answer.baseline->scenario : nullptr;
    if (compared) {
        addFactor(answer, facts, quantity, *compared);
        if (isLayoutTie(own, *compared, answer.factor.value_or(1)))
            memory += u' ' + HeadlineText::tr("The difference is within the estimate's error.");
    }
    answer.note = sentencesOf({obstacle.value_or(QString()), facts.note, memory});
    setCause(answer, given);
    return answer;
}

double comparedValue(const Scenario& scenario, double seconds) {
    return supports(scenario, Capability::GpuCosts)
        ? static_cast<double>(globalBatch(scenario)) * transformerOf(scenario).sequence / seconds
        : seconds;
}

QString comparedText(const Scenario& scenario, double seconds, bool isBrief) {
    if (memoryExcess(scenario))
        return HeadlineText::tr("out of memory");
    const double value = comparedValue(scenario, seconds);
    return isBrief ? resultText(comparedQuantity(scenario), scenario, value)
                   : amountText(comparedQuantity(scenario), scenario, value);
}

} // namespace ringside
