// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/prediction/calculation.h"

#include "engine/reasons/step_parts.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/compute_times.h"
#include "engine/scenario/cluster/stragglers.h"
#include "engine/scenario/partition/parallel_grid.h"
#include "engine/scenario/quantity_text.h"
#include "engine/scenario/workload.h"
#include "engine/theory/order_statistics.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

using theory::TermRole;

/// One or more terms of a formula, in seconds per step.
struct StepTerm {
    TermRole role = TermRole::Correction;
    double seconds = 0;
    double count = 1, bandwidth = 0;
    double latency = 0; ///< the part of `seconds` that hops spend in flight
    std::vector<std::string> meanings;

    double bytes() const { return (seconds - latency) / count * bandwidth; }
};

bool isNearlyEqual(double one, double other) {
    return std::abs(one - other) <= 1e-9 * std::abs(other);
}

/// Joins hops with their latency, and messages of equal size with each other.
std::vector<StepTerm> stepTermsOf(const std::vector<theory::Term>& terms, double steps) {
    std::vector<StepTerm> joined;
    bool afterHops = false;
    for (const theory::Term& term : terms) {
        const StepTerm next{
            term.role, term.seconds / steps, term.count, term.bandwidth, 0, {term.meaning}};
        const bool isTheirLatency = afterHops && next.role == TermRole::Latency;
        const bool isMoreOfTheSame = !joined.empty() && next.role == TermRole::Messages
            && joined.back().role == next.role
            && isNearlyEqual(joined.back().bytes(), next.bytes());
        afterHops = next.role == TermRole::Hops;
        if (!isTheirLatency && !isMoreOfTheSame) {
            joined.push_back(next);
            continue;
        }
        StepTerm& last = joined.back();
        last.seconds += next.seconds;
        last.latency += isTheirLatency ? next.seconds : 0;
        last.count += isTheirLatency ? 0 : next.count;
        last.meanings.push_back(term.meaning);
    }
    return joined;
}

/// The formulas take listed compute times at their mean, but a reader sees a normal worker wait.
void countSlowWorkersAsWaiting(std::vector<StepTerm>& terms, const ModelInput& input) {
    const auto compute = std::ranges::find(terms, TermRole::Compute, &StepTerm::role);
    const auto waiting = std::ranges::find(terms, TermRole::Straggler, &StepTerm::role);
    if (compute == terms.end() || waiting == terms.end()
        || splitsModel(input.scenario.architecture.kind))
        return;
    const double normal
        = ComputeTimes(withoutStragglers(input.scenario), input.computeSeconds).meanSeconds();
    const double excess = compute->seconds * (1 - normal / input.computeSeconds);
    compute->seconds -= excess;
    waiting->seconds += excess;
    std::rotate(std::next(compute), waiting, std::next(waiting)); // as in the timeline
}

/// Small terms other than computing and transfers become one.
std::vector<StepTerm> withCorrectionsJoined(
    const std::vector<StepTerm>& terms, double stepSeconds) {
    constexpr double small = 0.01, invisible = 1e-4;
    std::vector<StepTerm> kept;
    StepTerm corrections;
    for (const StepTerm& term : terms) {
        const bool isMain = term.role == TermRole::Compute || term.role == TermRole::Hops
            || term.role == TermRole::Messages;
        if (term.role != TermRole::Correction
            && (isMain || std::abs(term.seconds) >= small * stepSeconds)) {
            kept.push_back(term);
        } else if (term.seconds != 0) {
            corrections.seconds += term.seconds;
            corrections.meanings.insert(
                corrections.meanings.end(), term.meanings.begin(), term.meanings.end());
        }
    }
    if (std::abs(corrections.seconds) > invisible * stepSeconds)
        kept.push_back(std::move(corrections));
    return kept;
}

TimePart timePartOf(TermRole role) {
    switch (role) {
    case TermRole::Compute:
    case TermRole::Recomputation:
    case TermRole::Compression:
        return TimePart::Compute;
    case TermRole::Straggler:
        return TimePart::Straggler;
    case TermRole::Bubble:
    case TermRole::UnevenSplit:
        return TimePart::Bubble;
    case TermRole::Update:
        return TimePart::Update;
    case TermRole::Overlap:
    case TermRole::Correction:
        return TimePart::None;
    default:
        return TimePart::Network;
    }
}

/// Where workers do not wait for each other, fast ones take over steps from slow ones.
double medianWorkerSteps(const ModelInput& input, const EpochEstimate& estimate) {
    const Scenario& scenario = input.scenario;
    const auto equalShare = static_cast<double>(stepsPerEpoch(scenario, input.samples));
    const bool sharesSteps
        = hasSampleEpochs(scenario) || updatesOnArrival(scenario.architecture.kind);
    if (!sharesSteps || estimate.source == EstimateSource::Formula || !scenario.faults.empty()
        || !scenario.changes.empty())
        return equalShare;
    std::vector<double> times = theory::computeDraws(scenario, input.computeSeconds).workerSeconds;
    std::ranges::sort(times);
    const double median = times.empty() ? 0 : times[(times.size() - 1) / 2];
    return median > 0 ? std::max(1.0, std::round(estimate.epoch.computeSeconds / median))
                      : equalShare;
}

class CalculationWriter {
public:
    CalculationWriter(
        const ModelInput& input, const EpochEstimate& estimate, const TextLanguage& language)
        : m_input(input)
        , m_scenario(input.scenario)
        , m_estimate(estimate)
        , m_language(language)
        , m_steps(medianWorkerSteps(input, estimate))
        , m_perStep(!supports(input.scenario, Capability::Training)) { }

    Calculation write() {
        std::vector<StepTerm> terms;
        if (m_estimate.source == EstimateSource::Formula) {
            terms = stepTermsOf(m_estimate.epoch.terms, m_steps);
            countSlowWorkersAsWaiting(terms, m_input);
        } else {
            terms = termsAroundSimulatedCommunication();
        }
        writeRemark(!terms.empty());
        if (m_estimate.source == EstimateSource::Formula)
            terms = withCorrectionsJoined(terms, m_estimate.stepSeconds);
        // What happens only in some steps, such as averaging, is counted per epoch or period.
        const auto rare = std::ranges::stable_partition(terms,
            [](const StepTerm& term) { return isNearlyEqual(std::round(term.count), term.count); });
        const std::string factor = m_perStep ? unequalStepsText() : stepsText();
        const bool bracketed = !factor.empty() && rare.begin() - terms.begin() != 1;
        if (!factor.empty())
            addSigns(factor + m_language.times() + (bracketed ? "(" : ""));
        if (terms.empty())
            addBreakdown();
        for (const StepTerm& term : std::ranges::subrange(terms.begin(), rare.begin()))
            addTerm(term);
        if (bracketed)
            addSigns(")");
        const double steps = m_perStep ? localStepCount(m_scenario.architecture) : m_steps;
        for (StepTerm term : rare) {
            for (double* value : {&term.seconds, &term.count, &term.latency})
                *value *= steps;
            addTerm(term);
            if (m_perStep && steps > 1)
                addSigns(m_language.over() + m_language.phrase("%1 steps", {count(steps)}));
        }
        addSigns(m_language.about() + resultText());
        return std::move(m_result);
    }

private:
    std::string seconds(double value) const { return m_language.number(timeText(value)); }
    std::string count(double value) const {
        return m_language.number(exactText(std::round(100 * value) / 100, Unit::None));
    }

    std::string stepsText() const {
        if (isEager(m_scenario.architecture.kind) && !hasSampleEpochs(m_scenario))
            return m_steps == 1 ? m_language.phrase("1 round")
                                : m_language.phrase("%1 rounds", {count(m_steps)});
        if (isFederated(m_scenario.architecture) && m_steps != 1)
            return m_language.phrase("%1 local steps", {count(m_steps)});
        return m_steps == 1 ? m_language.phrase("1 step")
                            : m_language.phrase("%1 steps", {count(m_steps)});
    }

    /// The steps that the median worker takes for one global batch; empty if that is one.
    std::string unequalStepsText() const {
        const std::string steps
            = count(m_steps / static_cast<double>(stepsPerEpoch(m_scenario, m_input.samples)));
        return steps == count(1) ? "" : m_language.phrase("%1 steps", {steps});
    }

    /// Verdicts and charts are for all samples, which an epoch need not process.
    std::string resultText() const {
        if (m_perStep && !unequalStepsText().empty())
            return m_language.phrase("%1 per global batch", {seconds(m_estimate.stepSeconds)});
        if (m_perStep && isFederated(m_scenario.architecture))
            return m_language.phrase("%1 per local step", {seconds(m_estimate.stepSeconds)});
        if (m_perStep)
            return m_language.phrase("%1 per step", {seconds(m_estimate.stepSeconds)});
        const std::string epoch = seconds(m_estimate.epoch.epochSeconds);
        const std::string full
            = seconds(isEager(m_scenario.architecture.kind) && !hasSampleEpochs(m_scenario)
                    ? static_cast<double>(m_input.samples) / m_estimate.samplesPerSecond
                    : m_estimate.wholeEpochSeconds());
        return full == epoch ? epoch : m_language.phrase("%1 (%2 per full epoch)", {epoch, full});
    }

    /// Where the formula of a split model or a transformer fails only for communication, its other
    /// terms still hold. Empty otherwise.
    std::vector<StepTerm> termsAroundSimulatedCommunication() const {
        if (!m_estimate.simulation
            || !(splitsModel(m_scenario.architecture.kind) || m_scenario.model.transformer)
            || formulaEstimate({withFreeLinks(m_scenario), m_input.samples, m_input.computeSeconds})
                    .source
                != EstimateSource::Formula)
            return {};
        std::vector<StepTerm> terms = stepTermsOf(m_estimate.formula.corrected.terms, m_steps);
        const bool isTransformer = m_scenario.model.transformer.has_value();
        std::erase_if(terms, [&](const StepTerm& term) {
            return timePartOf(term.role) != TimePart::Compute
                && timePartOf(term.role) != TimePart::Bubble
                && !(isTransformer && term.role == TermRole::TensorAllreduces);
        });
        StepTerm rest{isTransformer ? TermRole::OtherCommunication : TermRole::Communication,
            m_estimate.stepSeconds};
        for (const StepTerm& term : terms)
            rest.seconds -= term.seconds;
        if (rest.seconds <= 0)
            return {};
        terms.push_back(rest);
        return terms;
    }

    void addTransformerLimits(std::vector<std::string>& sentences) const {
        const ParallelGrid grid = gridOf(m_scenario);
        if (std::max(replicaCount(m_scenario), grid.tensorRanks) > 2
            && withoutStragglers(m_scenario) != m_scenario)
            sentences.push_back(m_language.phrase(
                "Each collective is modelled as one message between neighbours, so GPUs can drift "
                "further apart in the timeline than real ones would."));
    }

    void writeRemark(bool hasTerms) {
        std::vector<std::string> sentences;
        if (m_estimate.phases > 1)
            sentences.push_back(
                m_language.phrase("Mean of %1 phases.", {count(m_estimate.phases)}));
        const std::string source = sourceWithExtent(m_estimate, m_language);
        if (m_estimate.source == EstimateSource::Approximation)
            sentences.push_back(m_language.phrase("These times are %1.", {source}));
        else if (m_estimate.source == EstimateSource::Simulation && hasTerms)
            sentences.push_back(m_language.phrase("The last term is %1.", {source}));
        else if (m_estimate.source == EstimateSource::Simulation)
            sentences.push_back(
                m_language.phrase("These are the median worker's times, %1.", {source}));
        if (std::string remark = realLinkRemark(m_scenario, m_language); !remark.empty())
            sentences.push_back(std::move(remark));
        if (supports(m_scenario, Capability::GpuCosts))
            addTransformerLimits(sentences);
        for (const std::string& sentence : sentences)
            m_result.remark += (m_result.remark.empty() ? "" : " ") + sentence;
    }

    void addSigns(std::string text) { m_result.pieces.push_back({std::move(text)}); }

    void addPiece(CalculationPiece piece, bool subtracted = false) {
        if (subtracted || std::ranges::any_of(m_result.pieces, &CalculationPiece::isTerm))
            addSigns(subtracted ? m_language.minus() : " + ");
        m_result.pieces.push_back(std::move(piece));
    }

    void addBreakdown() {
        const theory::Corrected& epoch = m_estimate.epoch;
        const double network = epoch.communicationSeconds + epoch.latencySeconds;
        const auto perStep = [this](double value) { return seconds(value / m_steps); };
        addPiece({m_language.phrase("%1 compute", {perStep(epoch.computeSeconds)}), true,
            TimePart::Compute});
        constexpr double invisible = 1e-4;
        if (network > invisible * epoch.epochSeconds
            && m_estimate.source == EstimateSource::Simulation)
            addPiece(
                {m_language.phrase("%1 sending", {perStep(network)}), true, TimePart::Sending});
        else if (network > invisible * epoch.epochSeconds)
            addPiece({m_language.phrase("%1 communication", {perStep(network)}), true,
                TimePart::Network});
        if (epoch.waitSeconds > invisible * epoch.epochSeconds)
            addPiece({m_language.phrase("%1 waiting", {perStep(epoch.waitSeconds)}), true,
                TimePart::Waiting});
    }

    void addTerm(const StepTerm& term) {
        addPiece({termText(term), true, timePartOf(term.role), term.meanings}, term.seconds < 0);
    }

    /// "13.3 kB / 100 Mbit/s"
    std::string transferText(const StepTerm& term) const {
        if (term.bandwidth <= 0)
            return seconds((term.seconds - term.latency) / term.count);
        return m_language.number(byteText(term.bytes())) + m_language.over()
            + m_language.number(bitRateText(8 * term.bandwidth));
    }

    std::string hopsText(const StepTerm& term) const {
        const std::string hops = term.count == 1
            ? m_language.phrase("1 hop")
            : m_language.phrase("%1 hops", {count(term.count)});
        return hops + m_language.times()
            + (term.latency > 0
                    ? '(' + transferText(term) + " + " + seconds(term.latency / term.count) + ')'
                    : transferText(term));
    }

    std::string stragglerText(const std::string& time) const {
        const std::vector<Rank> slower = slowerWorkers(m_scenario);
        return slower.size() == 1
            ? m_language.phrase("%1 waiting for W%2", {time, std::to_string(slower.front())})
            : m_language.phrase("%1 waiting for the slowest worker", {time});
    }

    std::string termText(const StepTerm& term) const {
        const std::string time = (term.count == 1 ? "" : count(term.count) + m_language.times())
            + seconds(std::abs(term.seconds) / term.count);
        switch (term.role) {
        case TermRole::Compute:
            return m_language.phrase("%1 compute", {time});
        case TermRole::Recomputation:
            return m_language.phrase("%1 recomputation", {time});
        case TermRole::Compression:
            return m_language.phrase("%1 compression", {time});
        case TermRole::Straggler:
            return stragglerText(time);
        case TermRole::Bubble:
            return m_language.phrase("%1 bubble", {time});
        case TermRole::UnevenSplit:
            return m_language.phrase("%1 uneven split", {time});
        case TermRole::Update:
            return m_language.phrase("%1 server update", {time});
        case TermRole::Queueing:
            return m_language.phrase("%1 queueing", {time});
        case TermRole::Hops:
            return hopsText(term);
        case TermRole::Messages:
            return (term.count == 1 ? m_language.phrase("1 transfer")
                                    : m_language.phrase("%1 transfers", {count(term.count)}))
                + m_language.times() + transferText(term);
        case TermRole::Latency:
            return m_language.phrase("%1 latency", {time});
        case TermRole::Communication:
            return m_language.phrase("%1 communication", {time});
        case TermRole::OtherCommunication:
            return m_language.phrase("%1 for other transfers and the update", {time});
        case TermRole::Overlap:
            return m_language.phrase("%1 overlap", {time});
        case TermRole::Allreduce:
            return m_language.phrase("%1 allreduce", {time});
        case TermRole::TensorAllreduces:
            return m_language.phrase("%1 tensor allreduces", {time});
        case TermRole::StageMessages:
            return m_language.phrase("%1 between stages", {time});
        case TermRole::ReplicaExchange:
            return m_language.phrase("%1 between replicas", {time});
        case TermRole::Correction:
            break;
        }
        return m_language.phrase("%1 of smaller terms", {time});
    }

    const ModelInput& m_input;
    const Scenario& m_scenario;
    const EpochEstimate& m_estimate;
    const TextLanguage& m_language;
    double m_steps;
    bool m_perStep;
    Calculation m_result;
};

} // namespace

std::string Calculation::text() const {
    std::string line;
    for (const CalculationPiece& piece : pieces)
        line += piece.text;
    return line;
}

Calculation calculationOf(
    const ModelInput& input, const EpochEstimate& estimate, const TextLanguage& language) {
    if (stepsPerEpoch(input.scenario, input.samples) < 1 || !(estimate.stepSeconds > 0))
        return {};
    return CalculationWriter(input, estimate, language).write();
}

std::string sourceWithExtent(const EpochEstimate& estimate, const TextLanguage& language) {
    const std::string steps = std::to_string(estimate.simulatedSteps);
    if (estimate.source == EstimateSource::Formula)
        return language.phrase("predicted");
    if (estimate.source == EstimateSource::Simulation)
        return estimate.simulatedSteps < estimate.runSteps
            ? language.phrase("simulated (%1 steps)", {steps})
            : language.phrase("simulated");
    return estimate.simulatedWorkers > 0
        ? language.phrase("approximate (from %1 steps of %2 workers)",
              {steps, std::to_string(estimate.simulatedWorkers)})
        : language.phrase("approximate (not simulated)");
}

std::string realLinkRemark(const Scenario& scenario, const TextLanguage& language) {
    constexpr double maxBufferedBytes = 100e3;
    const ArchitectureSettings& settings = scenario.architecture;
    const ClusterSettings& cluster = scenario.cluster;
    if (!cluster.emulate || cluster.workers == 1 || settings.overlap != Overlap::None
        || gradientBytes(scenario) > maxBufferedBytes)
        return {};
    if (settings.kind == ArchitectureKind::Ps && cluster.sharing == Sharing::Fair
        && withoutStragglers(scenario) == scenario)
        return language.phrase("On real links, a server's small replies finish in turn, so early "
                               "workers start sooner than predicted.");
    return {};
}

} // namespace ringside
