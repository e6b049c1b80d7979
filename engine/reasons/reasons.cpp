// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/reasons/reasons.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/equivalence.h"
#include "engine/scenario/partition/memory_footprint.h"
#include "engine/scenario/partition/parallel_grid.h"
#include "engine/scenario/transformer/transformer.h"
#include "engine/scenario/workload.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

/// With the mean of the two step counts and of the two step times, the shares add up exactly, and
/// do not depend on which side is the baseline.
std::vector<Reason> allReasons(const StepBreakdown& own, const StepBreakdown& baseline) {
    const double ownSteps = stepsInPeriod(own, baseline), steps = stepsInPeriod(baseline, own);
    std::vector<Reason> reasons;
    if (ownSteps != steps) {
        const bool isSameComputation = !differNotably(ownSteps * own.parts[StepPart::Compute],
                                           steps * baseline.parts[StepPart::Compute])
            && !differNotably(own.parts.communication(), baseline.parts.communication());
        reasons.push_back({isSameComputation ? Mechanism::StepsOfSameComputation : Mechanism::Steps,
            {}, steps, ownSteps, (ownSteps - steps) * (own.seconds + baseline.seconds) / 2});
    }
    for (int index = 0; index < stepPartCount; ++index) {
        const auto part = static_cast<StepPart>(index);
        if (own.parts[part] == baseline.parts[part])
            continue;
        Reason reason = reasonForPart(part, own, baseline);
        reason.seconds = (own.parts[part] - baseline.parts[part]) * (ownSteps + steps) / 2;
        const auto same = std::ranges::find(reasons, reason.mechanism, &Reason::mechanism);
        if (same == reasons.end() || reason.mechanism == Mechanism::PartTime) {
            reasons.push_back(reason);
            continue;
        }
        if (std::abs(reason.seconds) >= std::abs(same->seconds))
            same->part = part;
        same->seconds += reason.seconds; // one mechanism can change several parts
    }
    return reasons;
}

double magnitudeOf(const Reason& reason) {
    return std::abs(reason.seconds);
}

/// The steps, and what changes each of them most. Their shares rest on means, which no reader
/// could check.
void nameSteps(Explanation& found, const StepBreakdown& own, const StepBreakdown& baseline) {
    constexpr double minStepChange = 0.01;
    const bool stepChanges = std::abs(std::log(own.seconds / baseline.seconds)) > minStepChange;
    const Reason* largest = nullptr;
    for (const Reason& reason : found.reasons)
        if (stepChanges && reason.part && (reason.seconds > 0) == (own.seconds > baseline.seconds)
            && (!largest || magnitudeOf(reason) > magnitudeOf(*largest)))
            largest = &reason;
    found.named = {*std::ranges::find(found.reasons, std::optional<StepPart>(), &Reason::part)};
    if (largest && found.named.front().mechanism == Mechanism::Steps)
        found.named.push_back(*largest);
    found.isQuotable = false;
}

void nameLargest(Explanation& found, double difference) {
    constexpr double comparable = 1.0 / 3, minor = 0.1, rounding = 1.01;
    const Reason& main = found.reasons.front();
    const auto offset = std::ranges::find_if(
        found.reasons, [&](const Reason& reason) { return reason.seconds * main.seconds < 0; });
    const double opposed = offset == found.reasons.end() ? 0 : magnitudeOf(*offset);
    double quoted = 0;
    for (const Reason& reason : std::ranges::subrange(found.reasons.begin(), offset))
        if (found.named.empty() || quoted - opposed < std::abs(difference) / 3
            || (found.named.size() == 1 && magnitudeOf(reason) >= comparable * quoted)) {
            found.named.push_back(reason);
            quoted += magnitudeOf(reason);
        }
    if (quoted <= rounding * std::abs(difference) || opposed == 0)
        return;
    if (opposed < minor * quoted && found.named.size() == 1
        && main.mechanism != Mechanism::PartTime)
        found.isQuotable = false;
    else
        found.named.push_back(*offset);
}

std::optional<Reason> savedMemory(const Scenario& own, const Scenario& baseline, double ratio) {
    constexpr double minChange = 0.1;
    const auto isFasterPipeline = [](const Scenario& one, const Scenario& other, double time) {
        return gridOf(one).stages > 1 && gridOf(other).stages == 1 && time < 1 - minDifference;
    };
    if (!isAboutMemory(own, baseline) || isFasterPipeline(own, baseline, ratio))
        return std::nullopt;
    const Reason memory{
        Mechanism::Memory, {}, peakWorkerMemory(baseline).total(), peakWorkerMemory(own).total()};
    const bool losesBoth = memory.own > memory.baseline && ratio > 1;
    return std::abs(memory.own / memory.baseline - 1) > minChange && !losesBoth
        ? std::optional(memory)
        : std::nullopt;
}

} // namespace

double stepsInPeriod(const StepBreakdown& side, const StepBreakdown& other) {
    return (isTimedPerStep(side.scenario) ? std::max(side.workPerStep(), other.workPerStep())
                                          : static_cast<double>(side.samples))
        / side.workPerStep();
}

Explanation explain(const StepBreakdown& own, const StepBreakdown& baseline) {
    constexpr double negligible = 5e-4; // of the time
    const double ownSteps = stepsInPeriod(own, baseline), steps = stepsInPeriod(baseline, own);
    const double ownTime = ownSteps * own.seconds, time = steps * baseline.seconds;
    const double difference = ownTime - time, fraction = std::abs(std::log(ownTime / time));
    Explanation found{allReasons(own, baseline)};
    std::ranges::stable_sort(found.reasons, std::greater(), [difference](const Reason& reason) {
        return std::pair(reason.seconds * difference > 0, magnitudeOf(reason));
    });
    const Reason stepTime{Mechanism::StepTime, {}, time / ownSteps, own.seconds};
    if (ownSteps != steps)
        nameSteps(found, own, baseline);
    else if (const std::optional<Reason> tie = reasonForTie(own, baseline, fraction))
        found.named = {*tie};
    else if (found.reasons.empty() || magnitudeOf(found.reasons.front()) < negligible * time)
        found.named = {stepTime};
    else
        nameLargest(found, difference);
    const Reason main = ownSteps != steps && found.named.front().seconds * difference < 0
        ? found.named.back()
        : found.named.front();
    found.deciding = savedMemory(own.scenario, baseline.scenario, ownTime / time)
                         .value_or(fraction < minDifference ? stepTime : main);
    return found;
}

Reason explainMemory(const Scenario& own, const Scenario& baseline) {
    const MemoryFootprint ours = peakWorkerMemory(own), theirs = peakWorkerMemory(baseline);
    const double state = ours.modelState() - theirs.modelState();
    if (state / (ours.total() - theirs.total()) > 0.5)
        return {Mechanism::ModelState, {}, theirs.modelState(), ours.modelState()};
    return {Mechanism::Activations, {}, theirs.total() - theirs.modelState(),
        ours.total() - ours.modelState()};
}

bool isAboutMemory(const Scenario& own, const Scenario& baseline) {
    const bool hasOtherStage = zeroStageOf(own) != zeroStageOf(baseline);
    if (supports(own, Capability::GpuCosts)) // another split changes the messages far more
        return hasOtherStage && gridOf(own).stages == gridOf(baseline).stages
            && gridOf(own).tensorRanks == gridOf(baseline).tensorRanks;
    const ArchitectureSettings &ours = own.architecture, &theirs = baseline.architecture;
    const auto divides
        = [](ArchitectureKind kind) { return shardsState(kind) || splitsModel(kind); };
    return supports(own, Capability::Memory) && (divides(ours.kind) || divides(theirs.kind))
        && (hasOtherStage || ours.kind != theirs.kind || ours.schedule != theirs.schedule);
}

} // namespace ringside
