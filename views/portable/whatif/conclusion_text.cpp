// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/whatif/conclusion_text.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/equivalence.h"
#include "engine/scenario/workload.h"
#include "engine/setup/choices.h"
#include "engine/words/number_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

struct CurvesNoteText {
    Q_DECLARE_TR_FUNCTIONS(Conclusion)
};

/// Names the quantity once, where it stands in its phrase.
QString findingRangeText(Slider axis, const Finding& finding) {
    const std::vector<Finding::End> ends = finding.ends();
    if (ends.empty())
        return {};
    const QString first = sliderPhrase(axis, ends.front().x),
                  bare = sliderValueText(axis, ends.front().x);
    if (ends.size() == 1)
        return (
            finding.first ? CurvesNoteText::tr("from %1 upwards") : CurvesNoteText::tr("up to %1"))
            .arg(first);
    if (ends[0].x == ends[1].x)
        return CurvesNoteText::tr("at %1").arg(first);
    return first.startsWith(bare)
        ? CurvesNoteText::tr("from %1 to %2").arg(bare, sliderPhrase(axis, ends[1].x))
        : CurvesNoteText::tr("from %1 to %2").arg(first, sliderValueText(axis, ends[1].x));
}

QString noEffectSentence(Slider slider, const Scenario& scenario) {
    const QString reason = whySliderHasNoEffect(slider, scenario);
    return reason.isEmpty() ? reason
                            : CurvesNoteText::tr("%1 has no effect here. %2")
                                  .arg(sliderLabel(slider, scenario), reason);
}

/// What the factor alone would hide.
QString comparisonRemarks(
    const WhatIfCurves& cursor, const WhatIfPoint& own, const WhatIfPoint& baseline) {
    const WhatIfResult result = cursor.result;
    const Scenario& scenario = own.setup.scenario;
    QString text;
    const Scenario& other = baseline.setup.scenario;
    const auto batch
        = [](const Scenario& one, int parts = 1) { return countText(globalBatch(one) / parts); };
    const bool isDivided
        = cursor.keepsGlobalBatch && other.cluster.workers != scenario.cluster.workers;
    text += u' ';
    if (globalBatch(scenario) != globalBatch(other))
        text += (isDivided ? CurvesNoteText::tr(
                     "The workers do not divide the global batch, so it is %1, against %2.")
                           : CurvesNoteText::tr("The global batch is %1, against %2."))
                    .arg(globalBatchText(scenario),
                        scenario.training.accumulationSteps == other.training.accumulationSteps
                            ? batch(other)
                            : globalBatchText(other));
    else if (isDivided && !splitsModel(scenario.architecture.kind))
        text += CurvesNoteText::tr("The global batch of %1 leaves %2 per worker, against %3.")
                    .arg(batch(scenario), batch(scenario, scenario.cluster.workers),
                        batch(other, other.cluster.workers));
    else if (other.cluster.workers != scenario.cluster.workers)
        text += CurvesNoteText::tr("The global batch is %1 in both.").arg(batch(scenario));
    for (const Slider moved : {Slider::Bandwidth, Slider::Latency})
        if (moved != cursor.axis && !(cursor.compared && !cursor.compared->note.isEmpty())
            && sliderValue(moved, own.setup) != sliderValue(moved, baseline.setup)) {
            text += u' ' + noEffectSentence(moved, scenario);
            break;
        }
    if (result == WhatIfResult::Efficiency && own.value > 1.005
        && supports(scenario, Capability::GpuCosts))
        text += u' '
            + CurvesNoteText::tr("It exceeds 100 % because the workers share the weight update.");
    return text;
}

SetupResult resultOfPoint(const WhatIfPoint& point) {
    return {std::isfinite(point.value) ? std::optional(point.value) : std::nullopt,
        point.estimate.source == EstimateSource::Approximation};
}

SetupAnswer cursorAnswer(const WhatIfCurves& cursor, const WhatIfPoint& own, double target) {
    const WhatIfResult result = cursor.result;
    const Scenario& scenario = own.setup.scenario;
    if (std::isinf(own.value))
        return {
            .lead = CurvesNoteText::tr("%1 accuracy is not reached with every seed in %n epoch(s)",
                nullptr, scenario.training.epochs)
                        .arg(shareText(target))};
    AnswerFacts facts{
        .scenario = scenario, .own = resultOfPoint(own), .quantity = result, .target = target};
    if (const std::optional<ComparedSetup>& compared = cursor.compared) {
        facts.scenario = compared->scenario;
        facts.baseline = compared->baseline;
        facts.note = compared->note;
    }
    if (cursor.baseline) {
        facts.other = resultOfPoint(*cursor.baseline);
        facts.isTie = !own.seeds.empty() && !differClearly(result, own, *cursor.baseline);
    }
    const bool missesTarget = cursor.baseline && std::isinf(cursor.baseline->value);
    if (missesTarget) {
        facts.other.isPending = true; // this note replaces the usual one
        facts.note = CurvesNoteText::tr("The baseline does not reach it with every seed.");
    }
    return makeAnswer(facts);
}

bool isSpeed(WhatIfResult result) {
    return result != WhatIfResult::Memory && result != WhatIfResult::TimeToTarget;
}

} // namespace

QString findingText(const WhatIfCurves& curves, const Finding& finding) {
    const WhatIfResult result = curves.result;
    const Curve& curve = curves.curves[finding.curve];
    const QString name = markedName(curves, curve), range = findingRangeText(curves.axis, finding);
    const auto limitText = [&curves](WhatIfResult of) {
        return resultText(of, curves.own.scenario, limitOf(of, curves.own.scenario).value_or(0));
    };
    const QString better = result == WhatIfResult::Memory ? CurvesNoteText::tr("smaller")
        : result == WhatIfResult::IdleShare               ? CurvesNoteText::tr("less idle")
        : result == WhatIfResult::Efficiency              ? CurvesNoteText::tr("more efficient")
                                                          : CurvesNoteText::tr("faster");
    switch (finding.kind) {
    case Finding::Kind::Ahead:
    case Finding::Kind::ClearlyAhead:
        return (finding.kind == Finding::Kind::Ahead
                ? CurvesNoteText::tr("%1 is %2 than %3 %4.")
                : CurvesNoteText::tr("%1 is clearly %2 than %3 %4."))
            .arg(name, better, markedName(curves, curves.curves[finding.other]), range);
    case Finding::Kind::BeatsOneWorker:
        return CurvesNoteText::tr("%1 beats a single worker %2.").arg(name, range);
    case Finding::Kind::NearBest:
        if (range.isEmpty())
            return CurvesNoteText::tr("This axis makes no clear difference to %1.").arg(name);
        if (std::ranges::any_of(curve.points,
                [](const auto& entry) { return 2 * entry.second.noise > minDifference; }))
            return CurvesNoteText::tr("%1 is at its best %2, as far as the seeds can tell.")
                .arg(name, range);
        return CurvesNoteText::tr("%1 is within %2 of its best %3.")
            .arg(name, shareText(minDifference), range);
    case Finding::Kind::MeetsLimit:
        return (result == WhatIfResult::IdleShare
                ? CurvesNoteText::tr("%1 is idle under %2 of the time %3.")
                : CurvesNoteText::tr("%1 keeps an efficiency over %2 %3."))
            .arg(name, limitText(result), range);
    case Finding::Kind::Fits:
        break;
    }
    return CurvesNoteText::tr("%1 can fit into memory %2.").arg(name, range);
}

SetupAnswer whatIfAnswer(const WhatIfCurves& cursor, const WhatIfCurves* curves, double target) {
    if (cursor.isUncalibrated)
        return {.lead
            = CurvesNoteText::tr("This computer's calibration does not cover these settings. Run "
                                 "them, or choose a network.")};
    if (cursor.curves[0].points.empty())
        return {.lead = CurvesNoteText::tr("These settings are not valid together.")};
    if (cursor.isPending)
        return {.lead = CurvesNoteText::tr("Simulating …")};
    return withFindings(
        cursorAnswer(cursor, cursor.curves[0].points.begin()->second, target), cursor, curves);
}

SetupAnswer withFindings(
    SetupAnswer answer, const WhatIfCurves& cursor, const WhatIfCurves* curves) {
    if (cursor.curves[0].points.empty())
        return answer;
    const auto& [x, own] = *cursor.curves[0].points.begin();
    const Slider axis = cursor.axis;
    if (cursor.result != WhatIfResult::Memory && !own.fits && axis == Slider::GradientSize)
        answer.cause
            += u' ' + CurvesNoteText::tr("The memory for other gradient sizes is unknown.");
    if (answer.factor && cursor.baseline)
        answer.cause += comparisonRemarks(cursor, own, *cursor.baseline);
    if (x != sliderValue(axis, cursor.own))
        answer.cause
            = CurvesNoteText::tr("For the nearest trained value: %1.").arg(sliderPhrase(axis, x))
            + u' ' + answer.cause;
    const CurveAnalysis analysis
        = curves && !curves->isPending ? analyzeCurves(*curves) : CurveAnalysis();
    if (const QString unused = noEffectSentence(axis, own.setup.scenario); !unused.isEmpty())
        answer.cause += u' ' + unused;
    else if (const Finding* finding = analysis.nearest(axis, cursor.own); finding && curves)
        answer.cause += u' ' + findingText(*curves, *finding);
    answer.cause = answer.cause.simplified();
    return answer;
}

QString markedName(const WhatIfCurves& curves, const Curve& curve) {
    return curve.changesTraining && isSpeed(curves.result) ? curve.name + u'*' : curve.name;
}

QString curvesNote(const WhatIfCurves& curves) {
    bool isApproximate = false, isTooBig = false, exceedsIdeal = false;
    for (const Curve& curve : curves.curves)
        for (const auto& [x, point] : curve.points) {
            isApproximate = isApproximate || point.estimate.source == EstimateSource::Approximation;
            isTooBig = isTooBig || (!point.fits && curves.result != WhatIfResult::Memory);
            exceedsIdeal = exceedsIdeal
                || (curves.result == WhatIfResult::Efficiency && point.value > 1.005);
        }
    QStringList notes;
    if (curves.axis == Slider::Workers && !supports(curves.own.scenario, Capability::GpuCosts))
        notes << (curves.keepsGlobalBatch
                ? CurvesNoteText::tr("The global batch is fixed.")
                : CurvesNoteText::tr("The global batch grows with the workers."));
    if (std::ranges::any_of(curves.curves, [&curves](const Curve& curve) {
            return splitsModel(curve.rival.kind)
                && ((curves.axis == Slider::Workers
                        && !supports(curves.own.scenario, Capability::GpuCosts))
                    || (curves.axis == Slider::Batch
                        && curve.rival.kind != curves.own.scenario.architecture.kind
                        && hasFeature(curve.rival.kind, HasStages)));
        }))
        notes << CurvesNoteText::tr(
            "A split model takes the nearest valid layout and micro-batches.");
    if (isSpeed(curves.result) && std::ranges::any_of(curves.curves, &Curve::changesTraining))
        notes << CurvesNoteText::tr("* has other weight updates.");
    if (isApproximate || isTooBig)
        notes << (!isTooBig      ? CurvesNoteText::tr("Dotted: approximate.")
                : !isApproximate ? CurvesNoteText::tr("Dotted: out of memory.")
                                 : CurvesNoteText::tr("Dotted: approximate or out of memory."));
    if (curves.axis == Slider::Microbatches)
        notes << CurvesNoteText::tr("Only divisors of a whole pipeline's batch count.");
    if (exceedsIdeal)
        notes << CurvesNoteText::tr("100 % is a lone worker that updates the whole model.");
    if (!curves.impossible.isEmpty())
        notes << CurvesNoteText::tr("Impossible here: %1.")
                     .arg(curves.impossible.join(QStringLiteral("; ")));
    return notes.join(QStringLiteral(" "));
}

std::vector<ShownResult> shownResults(const WhatIfCurves& curves) {
    std::vector<ShownResult> results;
    for (const Curve& curve : curves.curves) {
        ShownResult result{markedName(curves, curve)};
        const std::size_t last = curve.points.size() - 1;
        for (std::size_t index = 0; const auto& [x, point] : curve.points) {
            const Scenario& scenario = point.setup.scenario;
            if (index == last || (scenario.cluster.workers > 1 && (index < 3 || index == last / 2))
                || (index == 0 && curves.axis != Slider::Workers))
                result.scenarios.push_back(scenario);
            ++index;
        }
        if (!result.scenarios.empty())
            results.push_back(std::move(result));
    }
    return results;
}

} // namespace ringside
