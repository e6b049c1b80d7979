// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/results/run_verdict.h"

#include "engine/scenario/cluster/stragglers.h"
#include "engine/scenario/partition/parallel_grid.h"
#include "engine/scenario/quantity_text.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

namespace ringside {

namespace {

enum class VerdictPhrase : std::uint8_t {
    PerEpoch,
    PerFullEpoch,
    PerStep,
    Worker,
    Server,
    BeforeChange,
    AfterChange,
    TooFewSteps,
    Frozen,
    Dead,
    LinkCut,
    MessageLost,
    UnknownChange,
    FewCores,
    OneCore,
    BusyCores,
    Observed,
    WaitedFor,
    Computation,
    OneStraggler,
    Stragglers,
    VaryingTimes,
    StragglerAdds,
    StragglersAdd,
    VaryingTimesAdd,
    StragglerFree,
    StragglersFree,
    VaryingTimesFree,
    Communication,
    OnlyServerLink,
    ServerLink,
    ServerUpdates,
    CompressionTime,
    Bubble,
    UnevenSplit,
    EagerSaves,
    EagerLoses,
    EagerEqual,
    EagerGradients,
    NeverApplied,
    Staleness,
    SlowLink,
    SlowLinks,
    EarlierStraggler,
    EarlierStragglers,
    EarlierVaryingTimes,
    EarlierCommunication,
    EarlierSlowLinks,
    EarlierDisruption,
    ObservedMean,
    MostlyLatency,
    MostlyBandwidth,
    CostliestLine,
    UnequalWork,
    BusiestRank,
    Loading,
    ScriptBubble,
    SlowLinkAdds,
    SlowLinksAdd,
    SlowLinksOf,
    BusyCoresCost,
    Unexplained,
    FasterThanModel,
    ModelRefuted,
    StillPending,
    MostlyJitter,
    MostlyLoss,
    LearnedNothing,
    BubbleAdds,
    CommunicationAdds,
    SendsAhead,
    AwaitsRoundTrips,
    InModel,
    SlowerThanModel,
    SlowLinksOfAdd,
    LoneWorker,
    OnlyComputation,
    OwnTransfers,
    LateWorkersOverlap,
    UnevenSplitAdds,
    BusiestStage,
    NotReproduced,
    Count
};

constexpr std::array<const char*, static_cast<std::size_t>(VerdictPhrase::Count)> verdictPhrases{
    "%1 per epoch",
    "%1 per full epoch",
    "%1 per step",
    "worker %1",
    "server %1",
    "Before the first change: %1",
    "After the change at %1: %2",
    "Too few steps to tell what the time goes to.",
    "No cost can be given while %1 is frozen.",
    "No cost can be given without %1.",
    "No cost can be given while the link between %1 and %2 is cut.",
    "No cost can be given after a message from %1 to %2 was lost.",
    "No cost can be given, because this run file does not record the new setting.",
    "%1 processes share %2 cores, so waiting includes waiting for a core.",
    "%1 processes share one core, so waiting includes waiting for that core.",
    "A batch takes %1× as long as in the calibration, so the cores may be busy.",
    "Workers compute for %1 of %2.",
    "They wait mostly for %1, which computes %2× as long as the median.",
    "Computation takes %1 of %2.",
    "The straggler costs %1 of %2.",
    "The stragglers cost %1 of %2.",
    "Varying compute times cost %1 of %2.",
    "The straggler costs %1.",
    "The stragglers cost %1.",
    "Varying compute times cost %1.",
    "The straggler costs no time.",
    "The stragglers cost no time.",
    "Varying compute times cost no time.",
    "Communication costs %1 of %2.",
    "The server's link is busy %3 of the time, and communication costs %1 of %2.",
    "A server's link is busy %3 of the time, and communication costs %1 of %2.",
    "Server updates cost %1 of %2.",
    "Compressing and decoding cost %1 of %2.",
    "The pipeline bubble costs %1 of %2.",
    "The uneven split costs %1 of %2.",
    "Eager-SGD saves %1 of a synchronous run's %2.",
    "Eager-SGD adds %1 to a synchronous run's %2.",
    "Eager-SGD saves nothing of a synchronous run's %1.",
    "Of all contributions, %1 are stale and %2 are skipped.",
    "%1 of the gradients are dropped.",
    "Mean staleness: %1 updates (max. %2).",
    "The slow link of %3 costs %1 of %2.",
    "The slow links cost %1 of %2.",
    "Before that, the straggler cost %1 of the run's %2.",
    "Before that, the stragglers cost %1 of the run's %2.",
    "Before that, varying compute times cost %1 of the run's %2.",
    "Before that, communication cost %1 of the run's %2.",
    "Before that, slow links cost %1 of the run's %2.",
    "Before that, a fault lasted for %1 of the run's %2.",
    "On average, a rank computes for %1 of %2.",
    "Communication costs %1 of %2, mostly through latency.",
    "Communication costs %1 of %2, mostly through bandwidth.",
    "Line %1 costs most (calls per step: %2, with %3).",
    "Unequal work costs %1 of %2.",
    "Rank %1 is busy for %2, and the least busy rank for %3.",
    "Data loading costs %1 of %2.",
    "The bubble, in which ranks wait for each other's results, costs %1 of %2.",
    "The slow link of %2 costs %1.",
    "The slow links cost %1.",
    "The slow links of %3 cost %1 of %2.",
    "A batch takes %1× as long as in the calibration, which costs %2.",
    "The model leaves %1 unexplained.",
    "The run is %1 faster than the model.",
    "The run is %1 faster than the model, so no cause can be named.",
    "%1 of the gradients are still pending at the end.",
    "Communication costs %1 of %2, mostly through jitter.",
    "Communication costs %1 of %2, mostly through packet loss.",
    "The model has learned nothing: its accuracy of %1 is no better than guessing.",
    "The pipeline bubble adds %1.",
    "Communication adds %1.",
    "GPipe's forward passes never wait for a gradient.",
    "1F1B's forward passes wait for gradients to return.",
    "In the model: %1",
    "The run is %1 slower than the model.",
    "The slow links of %2 cost %1.",
    "A single worker only computes (%2).",
    "Nearly all of the %2 is computation.",
    "Communication costs %1 of %2, as each worker waits for its own upload and download.",
    "Unequal compute times help here: late workers compute during the allreduce.",
    "The uneven split adds %1.",
    "The slowest stage (%1) computes %2× as long as the median.",
    "The current simulation does not reproduce this run; run it again to get the causes.",
};

/// Differences below this fraction of the time are within the error of the extrapolation.
constexpr double negligibleCost = 0.002;

bool hasContributions(const RunVerdict& verdict) {
    return verdict.kind == RunVerdict::Kind::EagerSaving
        || (verdict.neverAppliedShare && verdict.workers > 1);
}

class VerdictWriter {
public:
    using enum VerdictPhrase;

    VerdictWriter(const RunVerdict& verdict, const TextLanguage& language)
        : m_verdict(verdict)
        , m_language(language) { }

    VerdictSentences parts() const {
        VerdictSentences all{.cause = mainCost(), .otherCosts = otherCosts()};
        if (m_verdict.modelSeconds && m_verdict.kind != RunVerdict::Kind::Observed)
            all.cause = phrase(InModel, {all.cause});
        if (m_verdict.gainsFromLateWorkers)
            all.otherCosts += ' ' + phrase(LateWorkersOverlap);
        all.otherCosts += aboutModel();
        all.sideEffects
            = aboutContributions() + aboutUnapplied() + aboutStaleness() + aboutEarlierCost();
        if (m_verdict.guessingAccuracy)
            all.warning = phrase(LearnedNothing, {share(*m_verdict.guessingAccuracy)});
        if (m_verdict.since)
            all.cause = *m_verdict.since > Time{}
                ? phrase(AfterChange, {seconds(m_verdict.since->seconds()), all.cause})
                : phrase(BeforeChange, {all.cause});
        if (!m_verdict.isReproduced)
            all.otherCosts.insert(0, ' ' + std::exchange(all.cause, phrase(NotReproduced)));
        return all;
    }

private:
    std::string phrase(VerdictPhrase which, const std::vector<std::string>& values = {}) const {
        return m_language.phrase(verdictPhrases[static_cast<std::size_t>(which)], values);
    }

    std::string number(const std::string& english) const { return m_language.number(english); }
    std::string seconds(double value) const { return number(timeText(value)); }
    std::string share(double value) const {
        const bool small = value > 0 && value < 0.0995;
        return number(fixedText(100 * value, small ? 1 : 0) + " %");
    }
    std::string factor(double value) const { return number(fixedText(value, 1)); }
    std::string perUnit(double value) const {
        constexpr std::array units{PerEpoch, PerFullEpoch, PerStep};
        return phrase(units[static_cast<std::size_t>(m_verdict.unit)], {seconds(value)});
    }
    std::string node(Rank rank) const {
        return rank < m_verdict.workers
            ? phrase(Worker, {std::to_string(rank)})
            : phrase(Server, {std::to_string(rank - m_verdict.workers)});
    }
    /// The time that the costs are parts of.
    double total() const { return m_verdict.modelSeconds.value_or(m_verdict.totalSeconds); }
    std::string cost(VerdictPhrase which) const {
        return phrase(which,
            {seconds(m_verdict.costSeconds), perUnit(total()), share(m_verdict.serverLinkBusy)});
    }
    VerdictPhrase byStragglers(
        VerdictPhrase one, VerdictPhrase several, VerdictPhrase varying) const {
        return m_verdict.stragglers == 0 ? varying : m_verdict.stragglers == 1 ? one : several;
    }
    std::string aboutSlowest(VerdictPhrase which) const {
        return m_verdict.slowest == noRank
            ? std::string()
            : ' ' + phrase(which, {node(m_verdict.slowest), factor(m_verdict.slowestFactor)});
    }

    /// For a verdict that names another cost.
    std::string aboutStragglers() const {
        if (!m_verdict.stragglerSeconds)
            return {};
        if (*m_verdict.stragglerSeconds < negligibleCost * m_verdict.totalSeconds)
            return ' ' + phrase(byStragglers(StragglerFree, StragglersFree, VaryingTimesFree));
        return ' '
            + phrase(byStragglers(StragglerAdds, StragglersAdd, VaryingTimesAdd),
                {seconds(*m_verdict.stragglerSeconds)});
    }

    VerdictPhrase computation() const {
        if (constexpr double nearlyAll = 0.97; m_verdict.costSeconds < nearlyAll * total())
            return Computation;
        return m_verdict.workers + m_verdict.servers == 1 && !m_verdict.script ? LoneWorker
                                                                               : OnlyComputation;
    }

    RunVerdict::PipelineCosts pipeline() const {
        return m_verdict.pipeline.value_or(RunVerdict::PipelineCosts());
    }
    bool isMostlyUneven() const { return pipeline().unevenSplit > pipeline().bubble / 2; }

    /// A pipeline's costs besides the main one, and why its schedule exposes the transfers or not.
    std::string aboutPipeline() const {
        const RunVerdict::PipelineCosts costs = pipeline();
        const bool isIdle = m_verdict.kind == RunVerdict::Kind::Bubble;
        std::string text = isIdle && isMostlyUneven() ? aboutSlowest(BusiestStage) : "";
        const auto add = [&](VerdictPhrase which, double fraction, bool isMain) {
            if (fraction >= negligibleCost && !isMain)
                text += ' ' + phrase(which, {seconds(fraction * m_verdict.totalSeconds)});
        };
        add(BubbleAdds, costs.bubble - costs.unevenSplit, isIdle && !isMostlyUneven());
        add(UnevenSplitAdds, costs.unevenSplit, isIdle && isMostlyUneven());
        add(CommunicationAdds, costs.communication, !isIdle);
        if (costs.communication >= negligibleCost
            && (costs.schedule == PipelineSchedule::GPipe
                || costs.schedule == PipelineSchedule::OneFOneB))
            text += ' '
                + phrase(costs.schedule == PipelineSchedule::GPipe ? SendsAhead : AwaitsRoundTrips);
        return text;
    }

    /// The larger part of a pipeline's idle time: filling and draining, or waiting for one stage.
    std::string idleStages() const {
        const double uneven
            = pipeline().bubble > 0 ? pipeline().unevenSplit / pipeline().bubble : 0;
        return phrase(isMostlyUneven() ? UnevenSplit : Bubble,
            {seconds(std::max(uneven, 1 - uneven) * m_verdict.costSeconds), perUnit(total())});
    }

    std::string aboutUnapplied() const {
        const double unapplied = m_verdict.neverAppliedShare.value_or(0);
        return m_verdict.dropsGradients || unapplied >= notableUnappliedShare ? ' '
                + phrase(m_verdict.dropsGradients ? NeverApplied : StillPending, {share(unapplied)})
                                                                              : std::string();
    }

    std::string aboutStaleness() const {
        const auto& staleness = m_verdict.staleness;
        return staleness
            ? ' ' + phrase(Staleness, {factor(staleness->mean), std::to_string(staleness->max)})
            : std::string();
    }

    std::string aboutEarlierCost() const {
        if (!m_verdict.earlier)
            return {};
        using Kind = RunVerdict::Kind;
        const RunVerdict::EarlierCost& earlier = *m_verdict.earlier;
        const VerdictPhrase which = earlier.kind == Kind::Disrupted ? EarlierDisruption
            : earlier.kind == Kind::Communication                   ? EarlierCommunication
            : earlier.kind == Kind::SlowLinks                       ? EarlierSlowLinks
            : earlier.kind == Kind::VaryingTimes                    ? EarlierVaryingTimes
            : earlier.stragglers == 1                               ? EarlierStraggler
                                                                    : EarlierStragglers;
        return ' ' + phrase(which, {seconds(earlier.seconds), seconds(earlier.runSeconds)});
    }

    std::string slowLinks() const {
        return phrase(hasOneSlowLink() ? SlowLink
                : namesSlowLinks()     ? SlowLinksOf
                                       : SlowLinks,
            {seconds(m_verdict.costSeconds), perUnit(total()), slowLinkOwners()});
    }

    bool namesSlowLinks() const {
        constexpr std::size_t mostNames = 6;
        return !m_verdict.slowLinkMachines.empty()
            && m_verdict.slowLinkMachines.size() <= mostNames;
    }

    bool hasOneSlowLink() const {
        return m_verdict.slowLinkMachines.size() == 1 || m_verdict.slowest != noRank;
    }

    std::string slowLinkOwners() const {
        std::string names;
        for (const std::string& name : m_verdict.slowLinkMachines)
            names += (names.empty() ? "" : ", ") + name;
        return names.empty() ? node(m_verdict.slowest) : names;
    }

    /// For a verdict that names another cost.
    std::string aboutSlowLinks() const {
        return m_verdict.slowLinkSeconds <= 0 ? std::string()
                                              : ' '
                + phrase(hasOneSlowLink()  ? SlowLinkAdds
                        : namesSlowLinks() ? SlowLinksOfAdd
                                           : SlowLinksAdd,
                    {seconds(m_verdict.slowLinkSeconds), slowLinkOwners()});
    }

    std::string sharedCoresText() const {
        const auto& shared = m_verdict.sharedCores;
        return shared ? phrase(shared->cores == 1 ? OneCore : FewCores,
                            {std::to_string(shared->processes), std::to_string(shared->cores)})
                      : std::string();
    }

    std::string aboutModel() const {
        if (!m_verdict.unexplainedSeconds)
            return {};
        const double deviation = *m_verdict.unexplainedSeconds + m_verdict.busyCoreSeconds;
        const auto about = [&](VerdictPhrase slower) {
            return ' '
                + phrase(deviation < 0 ? FasterThanModel : slower, {seconds(std::abs(deviation))});
        };
        if (m_verdict.kind == RunVerdict::Kind::Observed)
            return m_verdict.modelSeconds ? ' ' + phrase(ModelRefuted, {seconds(-deviation)})
                                          : about(Unexplained);
        std::string text = about(SlowerThanModel);
        if (m_verdict.busyCoreSeconds > 0)
            text += ' '
                + phrase(BusyCoresCost,
                    {factor(m_verdict.slowerThanCalibrated), seconds(m_verdict.busyCoreSeconds)});
        return m_verdict.sharedCores ? text + ' ' + sharedCoresText() : text;
    }

    std::string disrupted() const {
        constexpr std::array kinds{Frozen, Dead, LinkCut, MessageLost, UnknownChange};
        const Disruption& disruption = m_verdict.disruption;
        return phrase(kinds[static_cast<std::size_t>(disruption.kind)],
            {node(disruption.node), node(disruption.peer)});
    }

    std::string aboutCores() const {
        if (m_verdict.sharedCores)
            return ' ' + sharedCoresText();
        return m_verdict.slowerThanCalibrated > 0
            ? ' ' + phrase(BusyCores, {factor(m_verdict.slowerThanCalibrated)})
            : std::string();
    }

    std::string aboutCostliestLine() const {
        const RunVerdict::Script script = m_verdict.script.value_or(RunVerdict::Script());
        const std::string calls
            = fixedText(script.calls, script.calls == std::round(script.calls) ? 0 : 2);
        return script.line == 0 ? std::string()
                                : ' '
                + phrase(CostliestLine,
                    {std::to_string(script.line), number(calls), number(byteText(script.bytes))});
    }

    std::string aboutBusiestRank() const {
        const RunVerdict::Script script = m_verdict.script.value_or(RunVerdict::Script());
        return script.busiest == noRank ? std::string()
                                        : ' '
                + phrase(BusiestRank,
                    {std::to_string(script.busiest), seconds(script.busiestSeconds),
                        seconds(script.leastSeconds)});
    }

    VerdictPhrase communication() const {
        if (m_verdict.script)
            return std::array{Communication, MostlyLatency,
                MostlyBandwidth}[static_cast<std::size_t>(m_verdict.script->limit)];
        const VerdictPhrase plain = m_verdict.serverLinkBusy < 0.5 ? Communication
            : m_verdict.hasSpareServerCapacity                     ? OwnTransfers
            : m_verdict.servers == 1                               ? OnlyServerLink
                                                                   : ServerLink;
        return std::array{plain, MostlyLatency, MostlyJitter,
            MostlyLoss}[static_cast<std::size_t>(m_verdict.linkCause)];
    }

    std::string aboutRemainingCost() const {
        using Kind = RunVerdict::Kind;
        const Kind kind = m_verdict.remainingKind;
        if (kind != Kind::Communication && kind != Kind::Stragglers && kind != Kind::VaryingTimes)
            return {};
        return ' '
            + phrase(kind == Kind::Communication
                    ? communication()
                    : byStragglers(OneStraggler, Stragglers, VaryingTimes),
                {seconds(m_verdict.remainingSeconds), perUnit(total())});
    }

    std::string eager() const {
        const double saved = m_verdict.costSeconds;
        const std::string synchronous = perUnit(total() + saved);
        return std::abs(saved) < negligibleCost * m_verdict.totalSeconds
            ? phrase(EagerEqual, {synchronous})
            : phrase(saved > 0 ? EagerSaves : EagerLoses, {seconds(std::abs(saved)), synchronous});
    }

    std::string aboutContributions() const {
        if (m_verdict.staleShare + m_verdict.skippedShare == 0)
            return {};
        return hasContributions(m_verdict) ? ' '
                + phrase(
                    EagerGradients, {share(m_verdict.staleShare), share(m_verdict.skippedShare)})
                                           : std::string();
    }

    std::string mainCost() const {
        switch (m_verdict.kind) {
        case RunVerdict::Kind::TooFewSteps:
            break;
        case RunVerdict::Kind::Disrupted:
            return disrupted();
        case RunVerdict::Kind::Observed:
            return phrase(m_verdict.script ? ObservedMean : Observed,
                {seconds(m_verdict.computeShare * m_verdict.totalSeconds),
                    perUnit(m_verdict.totalSeconds)});
        case RunVerdict::Kind::Computation:
            return cost(computation());
        case RunVerdict::Kind::Stragglers:
        case RunVerdict::Kind::VaryingTimes:
            return cost(byStragglers(OneStraggler, Stragglers, VaryingTimes));
        case RunVerdict::Kind::UnequalWork:
            return cost(UnequalWork);
        case RunVerdict::Kind::Loading:
            return cost(Loading);
        case RunVerdict::Kind::Communication:
            return cost(communication());
        case RunVerdict::Kind::SlowLinks:
            return slowLinks();
        case RunVerdict::Kind::ServerUpdates:
            return cost(ServerUpdates);
        case RunVerdict::Kind::Compression:
            return cost(CompressionTime);
        case RunVerdict::Kind::Bubble:
            return m_verdict.script ? cost(ScriptBubble) : idleStages();
        case RunVerdict::Kind::EagerSaving:
            return eager();
        }
        return phrase(TooFewSteps);
    }

    std::string otherCosts() const {
        switch (m_verdict.kind) {
        case RunVerdict::Kind::TooFewSteps:
        case RunVerdict::Kind::Disrupted:
        case RunVerdict::Kind::Stragglers:
        case RunVerdict::Kind::VaryingTimes:
            return {};
        case RunVerdict::Kind::Observed:
            return aboutSlowest(WaitedFor) + aboutCores();
        case RunVerdict::Kind::EagerSaving:
            return aboutRemainingCost() + aboutSlowLinks();
        case RunVerdict::Kind::Communication:
            return aboutCostliestLine() + aboutPipeline() + aboutSlowLinks() + aboutStragglers();
        case RunVerdict::Kind::Bubble:
        case RunVerdict::Kind::UnequalWork:
            return aboutPipeline() + aboutBusiestRank() + aboutStragglers();
        default:
            return aboutStragglers();
        }
    }

    const RunVerdict& m_verdict;
    const TextLanguage& m_language;
};

} // namespace

int stragglerCount(const Scenario& scenario, std::size_t slowerWorkers) {
    const auto count = static_cast<int>(slowerWorkers);
    if (!computeTimesVary(scenario))
        return count;
    const auto& all = scenario.cluster.stragglers;
    return std::ranges::count(all, StragglerKind::Fixed, &Straggler::kind) > 0 ? std::max(2, count)
                                                                               : 0;
}

void RunVerdict::takeCosts(const Scenario& scenario, const StepParts& parts, double steps) {
    const Kind slow = stragglers > 0 ? Kind::Stragglers : Kind::VaryingTimes;
    const double communication = parts.communication(), step = parts.sum();
    const std::array<std::tuple<Kind, double, LinkCause>, stepPartCount> costs{
        {{slow, parts[StepPart::Stragglers], {}}, {Kind::SlowLinks, parts[StepPart::SlowLinks], {}},
            {Kind::Communication, communication, LinkCause::Loss},
            {Kind::Communication, communication, LinkCause::Jitter},
            {Kind::Communication, communication, {}},
            {Kind::Communication, communication, LinkCause::Latency},
            {Kind::ServerUpdates, parts[StepPart::Update], {}},
            {Kind::Compression, parts[StepPart::Compression], {}},
            {Kind::Bubble, parts.idleStages(), {}}, {Kind::Bubble, parts.idleStages(), {}},
            {Kind::Computation, parts.sum(StepPart::Recomputation), {}},
            {Kind::Computation, parts.sum(StepPart::Recomputation), {}}}};
    std::tie(kind, costSeconds, linkCause) = costs.at(std::to_underlying(largestCost(parts)));
    costSeconds *= steps;
    if (kind == Kind::SlowLinks)
        slowLinkSeconds = costSeconds;
    if (withoutStragglers(scenario) != scenario || parts[StepPart::Stragglers] != 0)
        stragglerSeconds = parts[StepPart::Stragglers] * steps;
    if (const ParallelGrid grid = gridOf(scenario); grid.stages > 1)
        pipeline = {parts.idleStages() / step, communication / step,
            grid.workers() == grid.stages && grid.microbatches > grid.stages
                ? std::optional(grid.schedule)
                : std::nullopt,
            parts[StepPart::UnevenSplit] / step};
}

VerdictSentences verdictSentences(const RunVerdict& verdict, const TextLanguage& language) {
    return VerdictWriter(verdict, language).parts();
}

std::string verdictText(const RunVerdict& verdict, const TextLanguage& language) {
    const VerdictSentences all = verdictSentences(verdict, language);
    return (all.warning.empty() ? "" : all.warning + ' ') + all.cause + all.otherCosts
        + all.sideEffects;
}

std::span<const char* const> verdictPatterns() {
    return verdictPhrases;
}

nlohmann::ordered_json verdictToJson(const RunVerdict& verdict) {
    using Kind = RunVerdict::Kind;
    const auto valueIf = [](bool known, double value) {
        return known ? nlohmann::ordered_json(value) : nlohmann::ordered_json();
    };
    const bool eager = verdict.kind == Kind::EagerSaving;
    const auto& earlier = verdict.earlier;
    const auto& staleness = verdict.staleness;
    nlohmann::ordered_json json{{"kind", verdictKindIds[static_cast<std::size_t>(verdict.kind)]},
        {"text", verdictText(verdict)}, {"since_s", verdict.since.value_or(Time{}).seconds()},
        {"per", verdict.unit == RunVerdict::Unit::PerStep ? "step" : "whole_epoch"},
        {"total_s", valueIf(verdict.kind >= Kind::Observed, verdict.totalSeconds)},
        {"cost_s", valueIf(verdict.kind >= Kind::Computation && !eager, verdict.costSeconds)},
        {"straggler_cost_s",
            valueIf(verdict.stragglerSeconds.has_value(), verdict.stragglerSeconds.value_or(0))},
        {"server_link_busy", valueIf(verdict.serverLinkBusy > 0, verdict.serverLinkBusy)},
        {"saved_s", valueIf(eager, verdict.costSeconds)},
        {"stale_share", valueIf(hasContributions(verdict), verdict.staleShare)},
        {"skipped_share", valueIf(hasContributions(verdict), verdict.skippedShare)},
        {"never_applied_share",
            valueIf(verdict.neverAppliedShare.has_value(), verdict.neverAppliedShare.value_or(0))},
        {"mean_staleness", staleness ? nlohmann::ordered_json(staleness->mean) : nullptr},
        {"max_staleness", staleness ? nlohmann::ordered_json(staleness->max) : nullptr},
        {"earlier_kind",
            earlier
                ? nlohmann::ordered_json(verdictKindIds[static_cast<std::size_t>(earlier->kind)])
                : nullptr},
        {"earlier_cost_s", earlier ? nlohmann::ordered_json(earlier->seconds) : nullptr}};
    if (verdict.remainingKind != Kind::Computation)
        json.update(
            {{"remaining_kind", verdictKindIds[static_cast<std::size_t>(verdict.remainingKind)]},
                {"remaining_cost_s", verdict.remainingSeconds}});
    if (verdict.linkCause != RunVerdict::LinkCause::None)
        json["limit"] = std::array{
            "", "latency", "jitter", "loss"}[static_cast<std::size_t>(verdict.linkCause)];
    if (!verdict.isReproduced)
        json["reproduced"] = false;
    if (verdict.unexplainedSeconds)
        json["unexplained_s"] = *verdict.unexplainedSeconds;
    if (verdict.modelSeconds)
        json["model_total_s"] = *verdict.modelSeconds;
    if (!verdict.slowLinkMachines.empty())
        json.update({{"slow_link_machines", verdict.slowLinkMachines},
            {"slow_link_cost_s", verdict.slowLinkSeconds}});
    if (const auto& script = verdict.script) {
        using Json = nlohmann::ordered_json;
        const std::array<Json, 3> limits{Json(), Json("latency"), Json("bandwidth")};
        json.update({{"limit", limits[static_cast<std::size_t>(script->limit)]},
            {"line", script->line > 0 ? Json(script->line) : Json()},
            {"line_calls", valueIf(script->line > 0, script->calls)},
            {"line_bytes", valueIf(script->line > 0, script->bytes)},
            {"busiest_rank", script->busiest != noRank ? Json(script->busiest) : Json()}});
    }
    return json;
}

} // namespace ringside
