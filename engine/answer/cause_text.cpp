// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/answer/cause_text.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/stragglers.h"
#include "engine/scenario/equivalence.h"
#include "engine/scenario/presets/cluster_links.h"
#include "engine/scenario/workload.h"
#include "engine/setup/layout_table.h"
#include "engine/setup/workload_view.h"
#include "engine/words/catalog_words.h"
#include "engine/words/node_names.h"
#include "engine/words/number_text.h"

#include <QCoreApplication>
#include <QLocale>
#include <QStringList>

#include <algorithm>
#include <cmath>
#include <set>

namespace ringside {

namespace {

/// The texts of the large number and of the calculation.
struct CauseLabel {
    Q_DECLARE_TR_FUNCTIONS(CauseLabel)
};

/// How one reason reads.
struct ReasonWording {
    QString clause;
    DecidingComparison number = {}; ///< empty: the time of its part
    bool hasTime = false; ///< the clause states seconds per step
};

class CauseWriter {
    Q_DECLARE_TR_FUNCTIONS(Cause)
public:
    CauseWriter(const StepBreakdown& own, const StepBreakdown& baseline)
        : m_own(own)
        , m_baseline(baseline) { }

    QString sentence(const Explanation& explanation) const {
        const std::vector<Reason>& named = explanation.named;
        const Reason& main = named.front();
        const ReasonWording wording = wordingOf(main);
        if (m_own.workPerStep() != m_baseline.workPerStep())
            return withOtherSteps(explanation);
        const bool repeatsTime
            = wording.hasTime && isTimedPerStep(m_own.scenario) && named.size() == 1;
        if (!main.part || !explanation.isQuotable || repeatsTime)
            return wording.clause;
        QString text = (main.seconds < 0 ? tr("%1, saving %2") : tr("%1, costing %2"))
                           .arg(wording.clause, perPeriod(main.seconds));
        if (named.size() == 1)
            return isShort(text) ? text : wording.clause;
        const Reason& last = named.back();
        text = joined(text, secondText(main, last), main, last);
        if (named.size() > 2 || !isShort(text)) // without amounts
            text = joined(wording.clause, directionText(main, last), main, last);
        return main.mechanism == Mechanism::PartTime || !isShort(text) ? list(named) : text;
    }

    DecidingComparison number(const Reason& reason) const {
        const DecidingComparison number = wordingOf(reason).number;
        return number.isEmpty() && reason.part ? partTime(*reason.part).number : number;
    }

    QString calculation() const {
        constexpr double visibleShare = 1e-3;
        QStringList parts;
        for (int index = 0; index < stepPartCount; ++index) {
            const auto part = static_cast<StepPart>(index);
            const double own = m_own.parts[part], other = m_baseline.parts[part];
            if (std::abs(own - other) > visibleShare * std::min(m_own.seconds, m_baseline.seconds))
                parts << CauseLabel::tr("%1 instead of %2 on %3")
                             .arg(timeOrZero(own, m_own), timeOrZero(other, m_baseline),
                                 partName(part));
        }
        if (parts.isEmpty() && m_own.workPerStep() == m_baseline.workPerStep())
            return {};
        QStringList sentences;
        if (!parts.isEmpty())
            sentences << CauseLabel::tr("Against the baseline, a step spends %1.")
                             .arg(parts.join(QStringLiteral("; ")));
        sentences << CauseLabel::tr("In all, a global batch takes %1 instead of %2.")
                         .arg(durationText(m_own.seconds), durationText(m_baseline.seconds));
        const auto total = [](const StepBreakdown& side, const StepBreakdown& other) {
            const double steps = stepsInPeriod(side, other);
            return isTimedPerStep(side.scenario)
                ? QStringLiteral("%1 ÷ %2").arg(
                      threeDigits(side.workPerStep()), durationText(side.seconds))
                : QStringLiteral("%1 × %2 ≈ %3")
                      .arg(threeDigits(steps), durationText(side.seconds),
                          durationText(steps * side.seconds));
        };
        sentences << (isTimedPerStep(m_own.scenario)
                ? CauseLabel::tr("The tokens per second are %1 instead of %2.")
                : CauseLabel::tr("An epoch takes %1 instead of %2."))
                         .arg(total(m_own, m_baseline), total(m_baseline, m_own));
        return sentences.join(u' ');
    }

private:
    static bool isShort(const QString& text) { return text.split(u' ').size() <= maxCauseWords; }
    static QString joined(
        const QString& first, const QString& second, const Reason& one, const Reason& other) {
        return (one.seconds * other.seconds > 0 ? tr("%1, and %2") : tr("%1, but %2"))
            .arg(first, second);
    }
    static bool isNegligible(double seconds, const StepBreakdown& side) {
        return std::abs(seconds) < 1e-5 * side.seconds;
    }
    static QString timeOrZero(double seconds, const StepBreakdown& side) {
        return isNegligible(seconds, side) ? QStringLiteral("0")
            : seconds < 0                  ? u'−' + durationText(-seconds)
                                           : durationText(seconds);
    }
    QString partName(StepPart part) const {
        const bool waits = awaitedWorkers(m_own.scenario).value_or(2) > 1;
        return QStringList{
            waits ? CauseLabel::tr("waiting for slow workers") : CauseLabel::tr("slow workers"),
            CauseLabel::tr("slow links"), CauseLabel::tr("packet loss"), CauseLabel::tr("jitter"),
            CauseLabel::tr("transfers"), CauseLabel::tr("latency"),
            CauseLabel::tr("server updates"), CauseLabel::tr("compression"),
            CauseLabel::tr("the pipeline bubble"), CauseLabel::tr("waiting for the largest stage"),
            CauseLabel::tr("recomputation"), CauseLabel::tr("computation")}
            .at(std::to_underlying(part));
    }

    QString perPeriod(double seconds) const {
        return (isTimedPerStep(m_own.scenario) ? tr("%1 per step") : tr("%1 per epoch"))
            .arg(durationText(std::abs(seconds)));
    }
    /// Slow workers offset a change of the communication by hiding a part of it.
    static bool hides(const Reason& main, const Reason& second) {
        return second.mechanism == Mechanism::HiddenDelay && main.seconds * second.seconds < 0
            && main.part <= StepPart::Latency;
    }
    QString directionText(const Reason& main, const Reason& second) const {
        if (hides(main, second))
            return tr("some of that passes while stragglers still compute");
        return (second.seconds < 0 ? tr("less time goes to %1") : tr("more time goes to %1"))
            .arg(partName(second.part.value_or(StepPart::Compute)));
    }
    QString secondText(const Reason& main, const Reason& second) const {
        const QString amount = durationText(std::abs(second.seconds));
        if (hides(main, second))
            return tr("%1 of that passes while stragglers still compute").arg(amount);
        return (second.seconds < 0 ? tr("%1 less goes to %2") : tr("%1 more goes to %2"))
            .arg(amount, partName(second.part.value_or(StepPart::Compute)));
    }

    /// Only the parts, for reasons that are too many or too long for their clauses.
    QString list(const std::vector<Reason>& named) const {
        const Reason &main = named.front(), &last = named.back();
        const auto amount = [this](const Reason& reason) {
            return (reason.seconds < 0 ? tr("%1 less on %2") : tr("%1 more on %2"))
                .arg(durationText(std::abs(reason.seconds)),
                    partName(reason.part.value_or(StepPart::Compute)));
        };
        QString text = amount(main);
        if (named.size() > 2) {
            double sum = 0;
            for (const Reason& reason : named)
                sum += reason.seconds * main.seconds > 0 ? std::abs(reason.seconds) : 0;
            text = (main.seconds < 0 ? tr("%1 less, above all on %2")
                                     : tr("%1 more, above all on %2"))
                       .arg(durationText(sum), partName(main.part.value_or(StepPart::Compute)));
        }
        if (named.size() == 2 || last.seconds * main.seconds < 0)
            text = joined(
                text, hides(main, last) ? secondText(main, last) : amount(last), main, last);
        return (isTimedPerStep(m_own.scenario) ? tr("a step spends %1") : tr("an epoch spends %1"))
            .arg(text);
    }

    /// What lengthens or shortens a step, in a few words.
    QString stepChange(const Reason& reason) const {
        const bool saves = reason.seconds < 0;
        if (reason.mechanism == Mechanism::Hops)
            return saves ? tr("with fewer hops") : tr("with more hops");
        if (reason.mechanism == Mechanism::LinkBytes)
            return (saves ? tr("with less traffic on %1") : tr("with more traffic on %1"))
                .arg(linkName(saves ? m_baseline : m_own));
        return (saves ? tr("with less time on %1") : tr("with more time on %1"))
            .arg(partName(reason.part.value_or(StepPart::Compute)));
    }

    /// Both factors of the headline, so that the reader can multiply them.
    QString withOtherSteps(const Explanation& explanation) const {
        const Reason &count = explanation.named.front(), &change = explanation.named.back();
        const QString steps = wordingOf(count).clause;
        if (!change.part)
            return count.mechanism == Mechanism::Steps
                ? tr("%1, at nearly the same time per step").arg(steps)
                : steps;
        const QString text = joined(steps,
            (isTimedPerStep(m_own.scenario) ? tr("takes %1 instead of %2")
                                            : tr("each takes %1 instead of %2"))
                .arg(durationText(m_own.seconds), durationText(m_baseline.seconds)),
            count, change);
        const QString whole = QStringLiteral("%1, %2").arg(text, stepChange(change));
        return isShort(whole) ? whole : text;
    }

    ReasonWording partTime(StepPart part) const {
        const double own = m_own.parts[part], other = m_baseline.parts[part];
        const QString ours = timeOrZero(own, m_own), theirs = timeOrZero(other, m_baseline);
        QString clause
            = tr("a step spends %1 on %2 instead of %3").arg(ours, partName(part), theirs);
        if (isNegligible(other, m_baseline) && own > 0)
            clause = tr("a step spends %1 on %2").arg(ours, partName(part));
        else if (isNegligible(own, m_own) && other > 0)
            clause = tr("a step spends no time on %1").arg(partName(part));
        else if (std::min(own, other) < 0 || ours == theirs)
            clause = (own < other ? tr("a step spends %1 less on %2")
                                  : tr("a step spends %1 more on %2"))
                         .arg(durationText(std::abs(own - other)), partName(part));
        return {clause, {CauseLabel::tr("Spent on %1, per step").arg(partName(part)), theirs, ours},
            true};
    }

    QString slowest() const {
        std::set<Rank> slower;
        for (const StepBreakdown* side : {&m_own, &m_baseline})
            for (const Rank worker : slowerWorkers(side->scenario))
                slower.insert(worker);
        return slower.size() == 1 ? shortName(*slower.begin(), *slower.begin() + 1)
                                  : tr("the slowest worker");
    }

    static QString awaitedText(const Scenario& scenario) {
        const double count = awaitedWorkers(scenario).value_or(0);
        const Trigger trigger = triggerOf(scenario.architecture.kind);
        if (count == scenario.cluster.workers)
            return CauseLabel::tr("all %1").arg(scenario.cluster.workers);
        if (count <= 1)
            return count == 0 ? CauseLabel::tr("none") : CauseLabel::tr("the first");
        if (trigger == Trigger::Drawn)
            return CauseLabel::tr("a random one");
        return trigger == Trigger::Quorum ? CauseLabel::tr("the first %1").arg(threeDigits(count))
                                          : CauseLabel::tr("its neighbours");
    }

    ReasonWording awaited(const Reason& reason) const {
        const QString own = awaitedText(m_own.scenario), other = awaitedText(m_baseline.scenario);
        const double all = m_own.scenario.cluster.workers;
        QString clause = tr("among the workers, a step waits for %1 instead of %2").arg(own, other);
        if (reason.own <= 1 && reason.baseline == all && gpusPerPush(m_own.scenario) == 1)
            clause = tr("nobody waits for %1").arg(slowest());
        else if (reason.own == 0 && gpusPerPush(m_own.scenario) > 1)
            return {tr("only its own node waits for %1").arg(slowest())};
        else if (reason.own == all && reason.baseline <= 1)
            clause = tr("every step waits for %1").arg(slowest());
        return {clause, {CauseLabel::tr("Workers that a step waits for"), other, own}};
    }

    QString hiddenDelay(bool saves) const {
        if (saves)
            return tr("late workers compute while the others communicate");
        return slowerWorkers(m_own.scenario).empty()
            ? tr("only in the baseline do late workers compute while the others communicate")
            : tr("fewer messages travel while slow workers still compute");
    }

    QString overlap(bool saves) const {
        if ((saves ? m_baseline : m_own).scenario.architecture.overlap == Overlap::None)
            return saves ? tr("gradients are sent while the backward pass still computes")
                         : tr("nothing is sent until the backward pass has ended");
        return saves ? tr("messages also travel during the forward pass")
                     : tr("no messages travel during the forward pass");
    }

    ReasonWording waitForSlowest(const Reason& reason) const {
        if (isNegligible(reason.own, m_own))
            return {tr("nobody has to wait for %1").arg(slowest())};
        const QString wait
            = tr("waiting for %1 adds %2 to a step").arg(slowest(), timeOrZero(reason.own, m_own));
        return {isNegligible(reason.baseline, m_baseline)
                ? wait
                : tr("%1 instead of %2").arg(wait, timeOrZero(reason.baseline, m_baseline)),
            {}, true};
    }

    static QString linkName(const StepBreakdown& side) {
        const Scenario& scenario = side.scenario;
        if (side.counts.busiestLink == LinkOwner::Server)
            return serverCount(scenario) == 1 ? CauseLabel::tr("the server's link")
                                              : CauseLabel::tr("a server's link");
        if (side.counts.busiestLink == LinkOwner::Worker)
            return CauseLabel::tr("a worker's link");
        return scenario.cluster.gpusPerNode ? CauseLabel::tr("a node's uplink")
                                            : CauseLabel::tr("a rack's uplink");
    }

    ReasonWording linkBytes(const Reason& reason) const {
        const QString own = bytesText(reason.own), other = bytesText(reason.baseline);
        const LinkOwner link = m_own.counts.busiestLink;
        const DecidingComparison busiest{
            CauseLabel::tr("On the busiest link, per step"), other, own};
        if (const LinkOwner otherLink = m_baseline.counts.busiestLink; link != otherLink) {
            const QString theirs = (otherLink == LinkOwner::Worker ? CauseLabel::tr("a worker's %1")
                    : otherLink == LinkOwner::Rack ? CauseLabel::tr("an uplink's %1")
                                                   : CauseLabel::tr("a server's %1"))
                                       .arg(other);
            return {link == LinkOwner::Server && serverCount(m_own.scenario) == 1
                    ? tr("all gradients cross the server's link: %1 per step instead of %2")
                          .arg(own, theirs)
                    : tr("%1 carries %2 per step instead of %3").arg(linkName(m_own), own, theirs),
                busiest};
        }
        if (link != LinkOwner::Worker)
            return {tr("%1 carries %2 per step instead of %3").arg(linkName(m_own), own, other),
                busiest};
        const DecidingComparison sent{CauseLabel::tr("Sent by a worker, per step"), other, own};
        const auto sendsOnlyActivations = [](const Scenario& one) {
            return splitsModel(one.architecture.kind) && replicaCount(one) == 1;
        };
        return {sendsOnlyActivations(m_own.scenario)
                    && !splitsModel(m_baseline.scenario.architecture.kind)
                ? tr("a worker sends %1 of activations per step instead of %2 of gradients")
                      .arg(own, other)
                : tr("a worker sends %1 per step instead of %2").arg(own, other),
            sent};
    }

    ReasonWording exchanges(const Reason& reason) const {
        const auto every = [](double rate) {
            return rate == 1 ? tr("every step") : tr("every %1 steps").arg(threeDigits(1 / rate));
        };
        const double steps = 1 / std::min(reason.own, reason.baseline);
        return {tr("workers communicate %1 instead of %2")
                    .arg(every(reason.own), every(reason.baseline)),
            {CauseLabel::tr("Exchanges in %1 steps").arg(threeDigits(steps)),
                threeDigits(steps * reason.baseline), threeDigits(steps * reason.own)}};
    }

    ReasonWording hops(const Reason& reason) const {
        const QString own = threeDigits(reason.own), other = threeDigits(reason.baseline);
        const ClusterSettings& cluster = m_own.scenario.cluster;
        return {(reason.own == 1 ? tr("a step has %1 hop instead of %2")
                                 : tr("a step has %1 hops instead of %2"))
                    .arg(own, other),
            {rackCount(cluster) == 1 ? CauseLabel::tr("Hops per step, of %1 each")
                                           .arg(durationText(cluster.latencyS))
                                     : CauseLabel::tr("Hops per step"),
                other, own}};
    }

    ReasonWording hopLatency(const Reason& reason) const {
        const QString own = durationText(reason.own), other = durationText(reason.baseline);
        const double hops = m_own.counts.hops;
        return {hops > 1 && hops == m_baseline.counts.hops && rackCount(m_own.scenario.cluster) == 1
                ? tr("each of a step's %1 hops has %2 of latency instead of %3")
                      .arg(threeDigits(hops), own, other)
                : tr("each hop has %1 of latency instead of %2").arg(own, other)};
    }

    ReasonWording steps(const Reason& reason) const {
        const QString own = threeDigits(reason.own), other = threeDigits(reason.baseline);
        if (!isTimedPerStep(m_own.scenario))
            return {(reason.own == 1 ? tr("an epoch has %1 step instead of %2")
                                     : tr("an epoch has %1 steps instead of %2"))
                        .arg(own, other),
                {CauseLabel::tr("Steps per epoch"), other, own}};
        const QString ours = threeDigits(m_own.workPerStep()),
                      theirs = threeDigits(m_baseline.workPerStep());
        return {tr("a step has %1 tokens instead of %2").arg(ours, theirs),
            {CauseLabel::tr("Tokens per step"), theirs, ours}};
    }

    ReasonWording stepTime(const Reason& reason) const {
        const QString own = durationText(reason.own), other = durationText(reason.baseline);
        const bool hidesLatency = networkSpeed(m_own.scenario.cluster).latencyS
            != networkSpeed(m_baseline.scenario.cluster).latencyS;
        return {hidesLatency ? tr("the latency passes while the links are busy anyway")
                             : tr("no part of a step changes notably"),
            {m_own.workPerStep() == m_baseline.workPerStep()
                    ? CauseLabel::tr("Time per step")
                    : CauseLabel::tr("Time for %1 samples")
                          .arg(countText(globalBatch(m_own.scenario))),
                other, own}};
    }

    ReasonWording memory(const Reason& reason) const {
        const Scenario& scenario = m_own.scenario;
        return {{},
            {supports(scenario, Capability::GpuCosts) ? CauseLabel::tr("Memory per GPU")
                    : scenario.cluster.gradientBytes  ? CauseLabel::tr("Model state per worker")
                                                      : CauseLabel::tr("Memory per worker"),
                memoryAmountText(m_baseline.scenario, reason.baseline),
                memoryAmountText(scenario, reason.own), true}};
    }

    static ReasonWording counted(
        const Reason& reason, const QString& clause, const QString& label) {
        const QString own = threeDigits(reason.own), other = threeDigits(reason.baseline);
        return {clause.arg(own, other), {label, other, own}};
    }

    /// The table of wordings, which the next four functions continue.
    ReasonWording wordingOf(const Reason& reason) const {
        const bool saves = reason.seconds < 0;
        switch (reason.mechanism) {
        case Mechanism::PartTime:
            return partTime(reason.part.value_or(StepPart::Compute));
        case Mechanism::StepTime:
            return stepTime(reason);
        case Mechanism::Steps:
            return steps(reason);
        case Mechanism::StepsOfSameComputation:
            return {tr("%1 for the same computation, and each adds %2 of communication")
                        .arg(steps(reason).clause, durationText(m_own.parts.communication())),
                steps(reason).number};
        case Mechanism::AwaitedWorkers:
            return awaited(reason);
        case Mechanism::HiddenDelay:
            return {hiddenDelay(saves)};
        case Mechanism::SlowPace:
            return {saves ? tr("slow workers finish more gradients")
                          : tr("slow workers finish fewer gradients")};
        case Mechanism::WaitForSlowest:
            return waitForSlowest(reason);
        default:
            return transferWording(reason);
        }
    }

    ReasonWording transferWording(const Reason& reason) const {
        const bool saves = reason.seconds < 0;
        switch (reason.mechanism) {
        case Mechanism::Exchanges:
            return exchanges(reason);
        case Mechanism::TakingTurns:
            return {saves ? tr("workers take turns, so the server sends to some while it receives "
                               "from others")
                          : tr("all workers queue at the server at once, first to push and then to "
                               "pull"),
                {CauseLabel::tr("Other workers that a step waits for"),
                    threeDigits(std::max(0.0, reason.baseline - 1)),
                    threeDigits(std::max(0.0, reason.own - 1))}};
        case Mechanism::TensorRanks:
            if (std::min(reason.own, reason.baseline) == 1)
                return {saves ? tr("no layer needs tensor allreduces")
                              : tr("every layer needs allreduces among its %1 GPUs")
                                    .arg(threeDigits(reason.own))};
            return counted(reason, tr("each layer's allreduces join %1 GPUs instead of %2"),
                CauseLabel::tr("GPUs that share a layer"));
        case Mechanism::CrossingRacks:
            return {(saves ? tr("no message crosses the slower links between %1")
                           : tr("messages cross the slower links between %1"))
                    .arg(m_own.scenario.cluster.gpusPerNode ? CauseLabel::tr("nodes")
                                                            : CauseLabel::tr("racks"))};
        case Mechanism::LinkBytes:
            return linkBytes(reason);
        case Mechanism::Bandwidth:
            return {
                (saves ? tr("on faster links, the same transfers add %1 to a step instead of %2")
                       : tr("on slower links, the same transfers add %1 to a step instead of %2"))
                    .arg(timeOrZero(m_own.parts[StepPart::Transfer], m_own),
                        timeOrZero(m_baseline.parts[StepPart::Transfer], m_baseline)),
                {}, true};
        default:
            return orderWording(reason);
        }
    }

    ReasonWording orderWording(const Reason& reason) const {
        const bool saves = reason.seconds < 0;
        switch (reason.mechanism) {
        case Mechanism::Overlap:
            return {overlap(saves)};
        case Mechanism::EarlySending:
            return {saves ? tr("messages also travel during the forward pass")
                          : tr("no messages travel during the forward pass")};
        case Mechanism::Buckets:
            return {saves ? tr("the gradient pays the latency once, and not once per bucket")
                          : tr("each bucket of the gradient pays the latency again")};
        case Mechanism::PushThenPull:
            return {saves ? tr("workers send and receive at once, instead of pushing and then "
                               "pulling")
                          : tr("workers push and then pull, instead of sending and receiving at "
                               "once")};
        case Mechanism::RoundTrips:
            return {saves ? tr("GPipe's forward passes never wait for a gradient to return")
                          : tr("unlike GPipe's, the forward passes wait for gradients to return")};
        case Mechanism::Hops:
            return hops(reason);
        case Mechanism::HopLatency:
            return hopLatency(reason);
        default:
            return computeWording(reason);
        }
    }

    ReasonWording computeWording(const Reason& reason) const {
        const bool saves = reason.seconds < 0;
        switch (reason.mechanism) {
        case Mechanism::WorkerBatch:
            return supports(m_own.scenario, Capability::GpuCosts)
                ? counted(reason, tr("a GPU has %1 tokens per step instead of %2"),
                      CauseLabel::tr("Tokens per GPU and step"))
                : counted(reason, tr("a worker has %1 samples per step instead of %2"),
                      CauseLabel::tr("Samples per worker and step"));
        case Mechanism::MatrixSize:
            return {saves ? tr("each GPU multiplies larger matrices, and more efficiently")
                          : tr("each GPU multiplies smaller matrices, and less efficiently")};
        case Mechanism::ShardedUpdate:
            return {saves ? tr("sharding leaves each GPU fewer values to sum or update")
                          : tr("with less sharding, each GPU sums or updates more values")};
        case Mechanism::Microbatches:
            return {(saves ? tr("%1 micro-batches instead of %2 shrink the pipeline bubble")
                           : tr("%1 micro-batches instead of %2 widen the pipeline bubble"))
                    .arg(threeDigits(reason.own), threeDigits(reason.baseline))};
        case Mechanism::ModelState:
        case Mechanism::Activations:
        case Mechanism::Memory:
            return memory(reason);
        default:
            return tieWording(reason);
        }
    }

    ReasonWording tieWording(const Reason& reason) const {
        switch (reason.mechanism) {
        case Mechanism::OnlyLearning:
            return {tr("this changes what is learned, not the messages or their timing")};
        case Mechanism::NobodyToSkip:
            return {tr("all workers are equally fast, so there is nobody to skip")};
        case Mechanism::OnlyLateGradients:
            return {tr("this changes which late gradients count, not who waits")};
        case Mechanism::GossipSpreadsDelay:
            return {tr("with gossip too, the wait for %1 spreads to all workers").arg(slowest())};
        case Mechanism::QueueHidesDelay:
            return {tr("slow workers compute while the others queue at the server, which hides "
                       "their delay")};
        case Mechanism::SameBubble:
            return {tr("GPipe and 1F1B have the same bubble, but GPipe stores more activations")};
        case Mechanism::LastLayerFirst:
            return {tr("the next forward pass needs the layer that is sent last, so it hides "
                       "nothing more")};
        case Mechanism::OwnLinksLimit:
            return {
                tr("workers take turns on the server's link, so their own links are the limit")};
        case Mechanism::OverlapHidesBytes:
            return {m_own.counts.linkBytes > m_baseline.counts.linkBytes
                    ? tr("more is sent, but computation hides the additional transfers")
                    : tr("less is sent, but the baseline hides its transfers behind computation")};
        case Mechanism::LittleCommunication:
            return {tr("communication adds under 2 % to a step in both")};
        default:
            return {};
        }
    }

    const StepBreakdown &m_own, &m_baseline;
};

} // namespace

QString threeDigits(double value) {
    return value >= 100 ? countText(std::llround(value)) : QLocale().toString(value, 'g', 3);
}

QString DecidingComparison::text() const {
    return isEmpty() ? QString()
                     : CauseLabel::tr("%1: %2 instead of %3").arg(quantity, own, baseline);
}

CauseText causeText(
    const Explanation& explanation, const StepBreakdown& own, const StepBreakdown& baseline) {
    const CauseWriter writer(own, baseline);
    return {capital(writer.sentence(explanation)) + u'.', writer.number(explanation.deciding),
        writer.calculation()};
}

QString memoryCauseText(const Reason& reason) {
    return (reason.mechanism == Mechanism::ModelState
            ? CauseLabel::tr(
                  "Weights, gradients and optimizer state take %1 per GPU instead of %2.")
            : CauseLabel::tr("Activations and buffers take %1 per GPU instead of %2."))
        .arg(gibibyteText(reason.own), gibibyteText(reason.baseline));
}

} // namespace ringside
