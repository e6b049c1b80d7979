// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/answer/difference.h"

#include "engine/answer/step_profile.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/stragglers.h"
#include "engine/scenario/presets/cluster_links.h"
#include "engine/scenario/presets/workload_presets.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/workload.h"
#include "engine/words/catalog_words.h"
#include "engine/words/node_names.h"
#include "engine/words/number_text.h"

#include <QCoreApplication>
#include <QLocale>
#include <QStringList>

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

QString threeDigits(double value) {
    return value >= 100 ? countText(std::llround(value)) : QLocale().toString(value, 'g', 3);
}

bool differNotably(double one, double other) {
    return std::abs(one - other) > 0.02 * std::max(one, other);
}

bool hasSlowWorkers(const Scenario& scenario) {
    return withoutStragglers(scenario) != scenario;
}

bool waitsForAll(const Scenario& scenario) {
    const ArchitectureSettings& settings = scenario.architecture;
    if (triggerOf(settings.kind) == Trigger::Quorum)
        return settings.quorum >= scenario.cluster.workers;
    return !isEager(settings.kind) && !updatesOnArrival(settings.kind);
}

bool waitsForNone(const Scenario& scenario) {
    const ArchitectureSettings& settings = scenario.architecture;
    return (triggerOf(settings.kind) == Trigger::First && settings.fullRoundEvery == 0
               && settings.streakLimit == 0 && settings.pendingLimit == 0
               && !settings.barrierEachRound)
        || (updatesOnArrival(settings.kind) && !settings.stalenessBound);
}

/// Each rule gives a clause, or nothing if it does not explain this pair.
class DifferenceWriter {
    Q_DECLARE_TR_FUNCTIONS(Difference)
public:
    DifferenceWriter(const StepProfile& own, const StepProfile& other)
        : m_own(own)
        , m_other(other)
        , m_settings(own.scenario.architecture)
        , m_otherSettings(other.scenario.architecture) {
        for (std::size_t index = 0; index < own.parts.size(); ++index)
            if (const auto part = static_cast<StepPart>(index);
                change(part) * longer() > change(m_main) * longer())
                m_main = part;
    }

    QString sentence() const {
        if (globalBatch(m_own.scenario) != globalBatch(m_other.scenario))
            return steps() + u'.';
        for (const auto rule : {&DifferenceWriter::learning, &DifferenceWriter::computeTime,
                 &DifferenceWriter::hiddenDelay, &DifferenceWriter::lateGradients,
                 &DifferenceWriter::stragglers, &DifferenceWriter::communication})
            if (const QString clause = (this->*rule)(); !clause.isEmpty())
                return capital(
                           bothLackOverlap() ? tr("%1 (both without overlap)").arg(clause) : clause)
                    + u'.';
        return capital(largestParts()) + u'.';
    }

private:
    double longer() const { return m_own.seconds - m_other.seconds; }
    bool isWithin(double share) const { return std::abs(longer()) < share * m_other.seconds; }
    bool isTie() const { return isWithin(0.005); }
    double change(StepPart part) const {
        const bool areBothEager = isEager(m_settings.kind) && isEager(m_otherSettings.kind);
        return hasOtherKind() && !areBothEager ? costOf(m_own, part) - costOf(m_other, part)
                                               : m_own.part(part) - m_other.part(part);
    }
    bool agrees(double own, double other) const {
        return differNotably(own, other) && (own - other) * longer() > 0;
    }
    bool hasOtherKind() const { return m_settings.kind != m_otherSettings.kind; }

    bool skipsSlowWorkers() const {
        return isEager(m_settings.kind) && waitsForNone(m_own.scenario)
            && waitsForAll(m_other.scenario) && hasSlowWorkers(m_own.scenario) && longer() < 0;
    }

    /// Real models overlap by default, but a baseline does not if the technique cannot.
    bool bothLackOverlap() const {
        return workloadPresetOf(m_own.scenario) && !supports(m_own.scenario, Capability::GpuCosts)
            && (hasOtherKind() || m_settings.zeroStage != m_otherSettings.zeroStage)
            && m_settings.overlap == Overlap::None && m_otherSettings.overlap == Overlap::None;
    }

    static QString slowest(const Scenario& scenario) {
        const std::vector<Rank> slower = slowerWorkers(scenario);
        return slower.size() == 1 ? shortName(slower.front(), scenario.cluster.workers)
                                  : tr("the slowest worker");
    }

    /// Stragglers that save time do so by hiding communication.
    static double costOf(const StepProfile& side, StepPart part) {
        const double hidden
            = part == StepPart::Communication ? std::min(0.0, side.part(StepPart::Stragglers)) : 0;
        return std::max(0.0, side.part(part) + hidden);
    }

    QString mainPart() const { return partText(isTie() ? StepPart::Communication : m_main); }

    /// With the second part if the first explains less than two thirds.
    QString largestParts() const {
        const ClusterSettings& cluster = m_own.scenario.cluster;
        if (m_main == StepPart::TensorAllreduces && longer() > 0
            && !hasFeature(m_settings.kind, HasStages)
            && cluster.workers / replicaCount(m_own.scenario)
                > cluster.gpusPerNode.value_or(cluster.workers))
            return tr("%1, because they cross the network between nodes").arg(mainPart());
        for (std::size_t index = 0; index < m_own.parts.size() && !isTie(); ++index)
            if (const auto part = static_cast<StepPart>(index); part != m_main
                && part != StepPart::Communication && change(m_main) / longer() < 0.67
                && change(part) / longer() > 0.3)
                return tr("%1, and %2").arg(mainPart(), partText(part));
        for (std::size_t index = 0; index < m_own.parts.size() && !isTie(); ++index)
            if (const auto part = static_cast<StepPart>(index); change(m_main) / longer() > 1.5
                && change(part) / change(m_main) < -0.33
                && std::abs(change(part)) > 0.02 * m_own.seconds)
                return tr("%1, but %2").arg(mainPart(), partText(part));
        return mainPart();
    }

    QString partText(StepPart part) const {
        const auto shown = [part](const StepProfile& side) {
            return costOf(side, part)
                + (part == StepPart::Communication ? side.part(StepPart::TensorAllreduces) : 0);
        };
        const double own = shown(m_own), other = shown(m_other);
        const LinkSpeed link = networkSpeed(m_own.scenario.cluster),
                        otherLink = networkSpeed(m_other.scenario.cluster);
        if (isTie() && link.latencyS != otherLink.latencyS
            && link.bandwidthBitsPerS == otherLink.bandwidthBitsPerS)
            return tr("latency is a negligible part of a step in both");
        if (isTie() && std::max(own, other) < 0.02 * m_own.seconds)
            return tr("communication adds under 2 % to a step in both");
        if (isTie())
            return tr("a step takes %1 in both").arg(durationText(m_own.seconds));
        const QStringList subjects{tr("computation takes %1"), tr("recomputation adds %1"),
            tr("the pipeline bubble adds %1"), tr("waiting for the largest stage adds %1"),
            tr("server updates add %1"), tr("tensor allreduces add %1"),
            tr("communication adds %1"),
            waitsForNone(m_own.scenario) && waitsForNone(m_other.scenario)
                ? tr("making up for the slow workers' missing gradients adds %1")
                : tr("slow workers add %1")};
        const QString subject = subjects.value(static_cast<qsizetype>(part));
        const double negligible = 1e-3 * std::abs(longer());
        if (other < negligible && own < negligible)
            return tr("a step takes %1 instead of %2")
                .arg(durationText(m_own.seconds), durationText(m_other.seconds));
        if (own < negligible)
            return subject.arg(tr("%1 per step in the baseline, and almost nothing here")
                                   .arg(durationText(other)));
        return subject.arg(other < negligible
                ? tr("%1 per step").arg(durationText(own))
                : tr("%1 per step instead of %2").arg(durationText(own), durationText(other)));
    }

    QString steps() const {
        const bool hasFewer = globalBatch(m_own.scenario) > globalBatch(m_other.scenario);
        const QString count = isTimedPerStep(m_own.scenario)
            ? tr("A global batch of %1 instead of %2")
                  .arg(countText(globalBatch(m_own.scenario)),
                      countText(globalBatch(m_other.scenario)))
            : (m_own.stepsPerEpoch == 1 ? tr("%1 step per epoch instead of %2")
                                        : tr("%1 steps per epoch instead of %2"))
                  .arg(threeDigits(m_own.stepsPerEpoch), threeDigits(m_other.stepsPerEpoch));
        if (m_own.scenario.cluster.workers == 1 && m_own.serverGradients == 0 && !hasFewer)
            return tr("%1, although a single worker never waits").arg(count);
        if (m_own.scenario.cluster.workers == m_other.scenario.cluster.workers
            && m_own.part(StepPart::Communication) > 0 && !splitsModel(m_settings.kind))
            return tr("%1, with %2 of communication per step")
                .arg(count, durationText(m_own.part(StepPart::Communication)));
        if (isWithin(0.01))
            return tr("%1, at nearly the same time per step").arg(count);
        if (m_main == StepPart::Stragglers && !waitsForAll(m_own.scenario))
            return count;
        const QString link = m_main == StepPart::Communication ? serverLink() : QString();
        return (hasFewer == (longer() > 0) ? tr("%1, but %2") : tr("%1, and %2"))
            .arg(count, link.isEmpty() ? mainPart() : link);
    }

    QString learning() const {
        return isTie() && differOnlyInLearning(m_own.scenario, m_other.scenario)
            ? tr("this changes what is learned, not the messages or their timing")
            : QString();
    }

    QString computeTime() const {
        Scenario changed = m_other.scenario;
        changed.cluster.compute = m_own.scenario.cluster.compute;
        if (!haveSameSettings(changed, m_own.scenario)
            || !agrees(m_own.part(StepPart::Compute), m_other.part(StepPart::Compute)))
            return {};
        const auto share = [](const StepProfile& side) {
            return shareText(costOf(side, StepPart::Communication) / side.seconds);
        };
        return tr("the messages are the same, so communication takes %1 of a step instead of %2")
            .arg(share(m_own), share(m_other));
    }

    QString hiddenDelay() const {
        const Scenario &own = m_own.scenario, &other = m_other.scenario;
        if (hasServers(m_settings.kind) && m_settings == m_otherSettings && waitsForAll(own)
            && hasSlowWorkers(own) && haveSameSettings(withoutStragglers(own), other)
            && (isTie() || longer() < 0))
            return isTie()
                ? tr("late workers compute while the others queue at the server, which hides the "
                     "delay")
                : tr("workers reach the server at different times, so its link is idle less often");
        const bool hasGossip = familyOf(m_settings.kind) == Family::Gossip
            || familyOf(m_otherSettings.kind) == Family::Gossip;
        return hasGossip && hasOtherKind() && isTie() && slowerWorkers(own).size() == 1
                && waitsForAll(own) && waitsForAll(other)
            ? tr("with gossip too, the wait for %1 spreads to all workers").arg(slowest(own))
            : QString();
    }

    QString lateGradients() const {
        const auto isRing
            = [](ArchitectureKind kind) { return isEager(kind) || kind == ArchitectureKind::Ring; };
        if (!isRing(m_settings.kind) || !isRing(m_otherSettings.kind)
            || m_own.scenario.cluster != m_other.scenario.cluster
            || m_own.sentBytes != m_other.sentBytes
            || !(isEager(m_settings.kind) || isEager(m_otherSettings.kind))
            || !isWithin(minDifference))
            return {};
        if (!hasSlowWorkers(m_own.scenario))
            return tr("all workers are equally fast, so there is nobody to skip");
        return !hasOtherKind() && m_settings.lateGradient != m_otherSettings.lateGradient
            ? tr("this changes which late gradients count, not who waits")
            : QString();
    }

    QString stragglers() const {
        if (m_main != StepPart::Stragglers || isTie())
            return {};
        const Scenario &own = m_own.scenario, &other = m_other.scenario;
        if (longer() < 0 && hasFeature(m_settings.kind, HasStages)
            && !splitsModel(m_otherSettings.kind)
            && own.cluster.stragglers == other.cluster.stragglers)
            return tr("%1, because the other stages keep working meanwhile").arg(mainPart());
        if (own.cluster == other.cluster)
            return whoIsAwaited();
        const double cost = m_own.part(m_main), otherCost = m_other.part(m_main);
        if (waitsForNone(own) && longer() > 0 && otherCost < 0
            && (cost < -0.01 * m_own.seconds || cost > -otherCost / 2)
            && own.cluster.stragglers != other.cluster.stragglers)
            return tr("nobody waits for slow workers, but they finish fewer gradients");
        if (isEager(m_settings.kind) && std::min(cost, otherCost) < -0.01 * m_own.seconds
            && cost + otherCost < 0)
            return cost < otherCost
                ? tr("late workers keep computing during the allreduce, so less time is lost to it")
                : tr("in the baseline, more workers are late and keep computing during the "
                     "allreduce, so less time is lost to it");
        if (!hasSlowWorkers(own) && otherCost > 0 && longer() < 0)
            return tr("no worker is slow, which saves %1 per step").arg(durationText(otherCost));
        if (own.cluster.stragglers == other.cluster.stragglers || !hasSlowWorkers(own))
            return {};
        if (waitsForNone(own))
            return tr("nobody waits for %1, but the slowdown costs %2 of the gradients per second")
                .arg(slowest(own),
                    otherCost > 0 ? tr("%1 instead of %2")
                                        .arg(shareText(std::max(0.0, cost) / m_own.seconds),
                                            shareText(otherCost / m_other.seconds))
                                  : shareText(std::max(0.0, cost) / m_own.seconds));
        return waitsForAll(own) && !hasSlowWorkers(other) && cost > 0
            ? tr("the others wait for %1, which adds %2 to a step of %3")
                  .arg(slowest(own), durationText(cost), durationText(m_own.seconds - cost))
            : QString();
    }

    QString whoIsAwaited() const {
        const Scenario &own = m_own.scenario, &other = m_other.scenario;
        const QString name = slowest(own);
        const Trigger trigger = triggerOf(m_settings.kind);
        if (!hasOtherKind() && trigger == Trigger::Quorum
            && m_settings.quorum != m_otherSettings.quorum)
            return tr("a round waits for %1 workers instead of %2")
                .arg(m_settings.quorum)
                .arg(m_otherSettings.quorum);
        if (!hasOtherKind())
            return {};
        if (longer() > 0)
            return waitsForAll(other) ? QString()
                : waitsForAll(own)    ? tr("the others always wait for %1").arg(name)
                : trigger == Trigger::Drawn
                ? tr("a round waits for a random worker, which is sometimes a slow one")
                : QString();
        if (trigger == Trigger::First && isEager(m_otherSettings.kind) && !waitsForAll(other))
            return tr("a round starts as soon as one worker is ready, whereas the baseline waits "
                      "for more");
        if (waitsForNone(own))
            return waitsForNone(other) ? QString() : tr("nobody waits for %1").arg(name);
        if (!waitsForAll(other))
            return {};
        if (trigger == Trigger::Drawn)
            return tr("a round waits for one random worker, and so only sometimes for %1")
                .arg(name);
        if (trigger == Trigger::Quorum && !waitsForAll(own))
            return tr("a round waits for the first %1 workers, not for %2")
                .arg(m_settings.quorum)
                .arg(name);
        return exchangesWeights(m_settings.kind) && computeTimesVary(own)
            ? tr("not every step waits for all workers, so delays partly even out")
            : QString();
    }

    QString communication() const {
        if (m_main != StepPart::Communication && !isTie()
            && !(m_main == StepPart::TensorAllreduces && hasOtherKind()))
            return {};
        if (networkSpeed(m_own.scenario.cluster) != networkSpeed(m_other.scenario.cluster))
            return network();
        if (m_own.scenario.cluster.stragglers != m_other.scenario.cluster.stragglers)
            return {};
        for (const auto rule :
            {&DifferenceWriter::overlap, &DifferenceWriter::asynchrony,
                &DifferenceWriter::serverLink, &DifferenceWriter::period, &DifferenceWriter::split})
            if (const QString clause = (this->*rule)(); !clause.isEmpty())
                return skipsSlowWorkers()
                    ? tr("nobody waits for %1, and %2").arg(slowest(m_own.scenario), clause)
                    : clause;
        return hopsAndBytes();
    }

    QString network() const {
        const ClusterSettings &own = m_own.scenario.cluster, &other = m_other.scenario.cluster;
        if (isTie() || m_settings != m_otherSettings)
            return {};
        if (own.loss != other.loss && own.jitterS != other.jitterS && own.latencyS != other.latencyS
            && own.bandwidthBitsPerS != other.bandwidthBitsPerS)
            return tr("%1, through bandwidth, latency, jitter and packet loss").arg(mainPart());
        const double latency
            = m_own.hops * (own.latencyS + own.jitterS - other.latencyS - other.jitterS);
        if (rackCount(own) == 1 && rackCount(other) == 1 && m_own.hops > 1
            && !hasLocalSteps(m_settings.kind) && own.latencyS != other.latencyS
            && latency / longer() > 0.5) {
            const QString hops = tr("each of a step's %1 hops has %2 of latency instead of %3")
                                     .arg(threeDigits(m_own.hops), durationText(own.latencyS),
                                         durationText(other.latencyS));
            return own.bandwidthBitsPerS != other.bandwidthBitsPerS
                ? tr("%1; the bandwidth differs too").arg(hops)
                : hops;
        }
        if (const double wait = m_own.part(StepPart::Stragglers);
            waitsForAll(m_own.scenario) && wait > 0.2 * m_own.seconds)
            return tr("%1; waiting for %2 still adds %3")
                .arg(mainPart(), slowest(m_own.scenario), durationText(wait));
        const double compute = m_own.part(StepPart::Compute);
        return differNotably(compute, m_other.part(StepPart::Compute))
            ? QString()
            : tr("%1; computation stays at %2").arg(mainPart(), durationText(compute));
    }

    QString overlap() const {
        if (const ArchitectureSettings& faster = longer() < 0 ? m_settings : m_otherSettings;
            hasOtherKind() && !isTie() && familyOf(faster.kind) == Family::Gossip
            && faster.overlap != Overlap::None)
            return tr("gossip sends weights during the whole step, without waiting for the "
                      "backward pass");
        if (m_settings.overlap != m_otherSettings.overlap && hasOtherKind())
            return mainPart();
        if (m_settings.overlap == m_otherSettings.overlap || hasOtherKind()
            || m_own.sentBytes != m_other.sentBytes)
            return {};
        const bool isOn = m_settings.overlap > m_otherSettings.overlap;
        const double hidden = isOn ? -longer() : longer();
        if (isTie() && m_settings.overlap != Overlap::None
            && m_otherSettings.overlap != Overlap::None)
            return tr("the next forward pass needs the layer that is sent last, so it hides "
                      "nothing more");
        if (hidden <= 0 || isWithin(1e-4)
            || hidden > (isOn ? m_other : m_own).part(StepPart::Communication) * 1.001)
            return {};
        if ((isOn ? m_own : m_other).part(StepPart::Communication) < 0.01 * hidden)
            return (isOn
                    ? tr("computation hides all %1 of communication per step")
                    : tr("in the baseline, computation hides all %1 of communication per step"))
                .arg(durationText(hidden));
        return (isOn
                ? tr("computation hides %1 of the %2 of communication per step")
                : tr("in the baseline, computation hides %1 of the %2 of communication per step"))
            .arg(durationText(hidden),
                durationText((isOn ? m_other : m_own).part(StepPart::Communication)));
    }

    QString period() const {
        const int own = localStepCount(m_settings), other = localStepCount(m_otherSettings);
        const auto every = [](int count) {
            return count == 1 ? tr("every step") : tr("every %1 steps").arg(count);
        };
        return agrees(other, own)
            ? tr("workers communicate %1 instead of %2").arg(every(own), every(other))
            : QString();
    }

    QString asynchrony() const {
        const bool own = updatesOnArrival(m_settings.kind),
                   other = updatesOnArrival(m_otherSettings.kind);
        if (own && other && m_settings.servers != m_otherSettings.servers
            && isWithin(minDifference))
            return tr("workers take turns on the server's link, so their own links are the limit");
        if (own == other || m_own.serverGradients != m_other.serverGradients
            || own == (longer() > 0) || isTie())
            return {};
        if (own && waitsForNone(m_own.scenario) && change(StepPart::Stragglers) / longer() > 0.2)
            return tr("nobody waits for %1, and workers take turns on the server's link")
                .arg(slowest(m_own.scenario));
        return own
            ? tr("workers take turns, so the server sends to some while it receives from others")
            : tr("all workers queue at the server at once, first to push and then to pull");
    }

    QString serverLink() const {
        const double own = m_own.serverGradients, other = m_other.serverGradients;
        const auto gradients = [](double count) {
            return count == 1 ? tr("1 gradient") : tr("%1 gradients").arg(threeDigits(count));
        };
        const auto link = [&](const StepProfile& side) {
            return (serverCount(side.scenario) == 1 ? tr("the server's link carries %1 per step")
                                                    : tr("a server's link carries %1 per step"))
                .arg(gradients(side.serverGradients));
        };
        if (isTie() || !agrees(own, other))
            return {};
        // An asynchronous server's link matters only if it is nearly saturated.
        if (const StepProfile& loaded = own > other ? m_own : m_other;
            updatesOnArrival(loaded.scenario.architecture.kind)
            && 8 * loaded.serverGradients * loaded.sentBytes
                < 0.8 * loaded.seconds * loaded.scenario.cluster.bandwidthBitsPerS)
            return mainPart();
        if (own > 0 && other > 0)
            return tr("%1 instead of %2").arg(link(m_own), threeDigits(other));
        const StepProfile &central = own > 0 ? m_own : m_other, &peers = own > 0 ? m_other : m_own;
        if (central.scenario.architecture.compression != Compression::None)
            return tr("a server returns the weights uncompressed, to each of %1 workers")
                .arg(central.scenario.cluster.workers);
        const double sent = peers.sentBytes / central.sentBytes;
        if (splitsModel(peers.scenario.architecture.kind) || sent >= central.serverGradients)
            return {};
        if (1.5 * sent > central.serverGradients && waitsForAll(central.scenario))
            return tr("a server first receives %1 and then replies, whereas peers send and receive "
                      "at once")
                .arg(gradients(central.serverGradients));
        return own > 0 ? tr("%1; a baseline worker sends %2").arg(link(central), threeDigits(sent))
                       : tr("each worker sends %1, whereas %2").arg(gradients(sent), link(central));
    }

    QString split() const {
        const bool own = splitsModel(m_settings.kind), other = splitsModel(m_otherSettings.kind);
        if (const auto pair = std::minmax(m_settings.schedule, m_otherSettings.schedule); own
            && !hasOtherKind() && isTie() && pair.first == PipelineSchedule::GPipe
            && pair.second == PipelineSchedule::OneFOneB)
            return tr("GPipe and 1F1B have the same bubble, but GPipe stores more activations");
        if (own && !hasOtherKind() && !isTie() && m_settings.schedule != m_otherSettings.schedule
            && (longer() < 0 ? m_settings : m_otherSettings).schedule == PipelineSchedule::GPipe
            && m_own.sentBytes == m_other.sentBytes)
            return tr("GPipe's forward passes never wait for a gradient to return, so %1")
                .arg(mainPart());
        if (own && !hasOtherKind() && !isTie() && agrees(m_own.sentBytes, m_other.sentBytes))
            return tr("a worker sends %1 per step instead of %2")
                .arg(bytesText(m_own.sentBytes), bytesText(m_other.sentBytes));
        if (own == other || replicaCount((own ? m_own : m_other).scenario) > 1
            || !agrees(m_own.sentBytes, m_other.sentBytes)
            || supports(m_own.scenario, Capability::GpuCosts))
            return {};
        const QString bytes
            = (own ? tr("a worker sends %1 of activations per step instead of %2 of gradients")
                   : tr("a worker sends %1 of gradients per step instead of %2 of activations"))
                  .arg(bytesText(m_own.sentBytes), bytesText(m_other.sentBytes));
        return m_own.hops > 0 && m_other.hops > 0 && agrees(m_own.hops, m_other.hops)
            ? tr("%1, in %2").arg(bytes, hopsText())
            : bytes;
    }

    QString hopsText() const {
        return (m_own.hops == 1 ? tr("%1 hop instead of %2") : tr("%1 hops instead of %2"))
            .arg(threeDigits(m_own.hops), threeDigits(m_other.hops));
    }

    QString hopsAndBytes() const {
        if (m_own.hops == 0 || m_other.hops == 0
            || localStepCount(m_settings) != localStepCount(m_otherSettings))
            return {};
        if (hasOtherKind() && rackCount(m_own.scenario.cluster) > 1
            && (topologyOf(m_settings.kind) == Topology::Trees
                || topologyOf(m_otherSettings.kind) == Topology::Trees))
            return {};
        const bool isUplink = m_own.uplinkBytes > 0 && m_other.uplinkBytes > 0
            && !differNotably(m_own.sentBytes, m_other.sentBytes);
        const double own = isUplink ? m_own.uplinkBytes : m_own.sentBytes,
                     other = isUplink ? m_other.uplinkBytes : m_other.sentBytes;
        const bool hasBytes
            = differNotably(own, other) && m_own.serverGradients == m_other.serverGradients,
            hasHops = m_own.hops != m_other.hops && !hasLocalSteps(m_settings.kind);
        const QString bytes = (!isUplink ? tr("a worker sends %1 per step instead of %2")
                : m_own.scenario.cluster.gpusPerNode
                ? tr("%1 leave each node per step instead of %2")
                : tr("%1 leave each rack per step instead of %2"))
                                  .arg(bytesText(own), bytesText(other));
        const QString hops = hopsText();
        const double latency = std::abs(m_own.hops - m_other.hops)
            * (networkSpeed(m_own.scenario.cluster).latencyS + m_own.scenario.cluster.jitterS);
        const bool bytesAgree = hasBytes && agrees(own, other),
                   hopsAgree = hasHops && agrees(m_own.hops, m_other.hops);
        if (hasBytes && isTie() && m_settings.overlap != Overlap::None
            && m_otherSettings.overlap != Overlap::None)
            return tr("%1, but computation hides the difference").arg(bytes);
        const double transfer
            = 8 * std::abs(own - other) / networkSpeed(m_own.scenario.cluster).bandwidthBitsPerS;
        if (bytesAgree && !isWithin(minDifference)
            && transfer + (hopsAgree ? latency : 0) < 0.4 * std::abs(longer()) && hasOtherKind())
            return topologyOf(m_settings.kind) == Topology::Trees && longer() > 0
                    && 8 * m_settings.pieceBytes > gradientBytes(m_own.scenario)
                ? tr("the chunks are so large that the tree's levels send one after the other")
                : QString();
        if (!bytesAgree && !(hopsAgree && latency > 0.3 * std::abs(longer())))
            return {};
        if (bytesAgree && hasServers(m_settings.kind)
            && m_settings.compression != Compression::None)
            return tr("%1, but the weights return uncompressed").arg(bytes);
        if (!hasBytes || !hasHops)
            return hasBytes                 ? bytes
                : differNotably(own, other) ? hops
                                            : tr("%1, for the same bytes").arg(hops);
        if (bytesAgree && hopsAgree)
            return tr("%1, in %2").arg(bytes, hops);
        return hopsAgree ? tr("%1, although %2").arg(hops, bytes)
                         : tr("%1, but %2").arg(hops, bytes);
    }

    const StepProfile &m_own, &m_other;
    const ArchitectureSettings &m_settings, &m_otherSettings;
    StepPart m_main = StepPart::Communication; ///< changes most, in the direction of the whole step
};

} // namespace

QString differenceText(
    const ModelInput& own, const ModelInput& baseline, const AnswerEstimator& estimate) {
    if (!haveSameWorkload(own.scenario, baseline.scenario)
        || haveSameSettings(own.scenario, baseline.scenario) || memoryExcess(own.scenario)
        || memoryExcess(baseline.scenario))
        return {};
    return DifferenceWriter({own, estimate}, {baseline, estimate}).sentence();
}

} // namespace ringside
