// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/answer/win_hint.h"

#include "engine/scenario/adaptation/model_adaptation.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/compressed_size.h"
#include "engine/scenario/cluster/compute_times.h"
#include "engine/scenario/presets/cluster_links.h"
#include "engine/scenario/presets/workload_presets.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/workload.h"
#include "engine/setup/choices.h"
#include "engine/words/number_text.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringside {

namespace {

struct WinHintText {
    Q_DECLARE_TR_FUNCTIONS(WinHint)
};

/// The catalog's advantage, unless a setting makes it false.
Advantage ownAdvantage(const ArchitectureSettings& settings) {
    using enum WinCondition;
    if (updatesOnArrival(settings.kind) && settings.stalenessBound == 0)
        return {None,
            QT_TRANSLATE_NOOP("Catalog",
                "With a staleness bound of 0, every step waits for the slowest worker.")};
    if (updatesOnArrival(settings.kind) && settings.stalenessBound)
        return {VaryingTimes,
            QT_TRANSLATE_NOOP("Catalog",
                "With a staleness bound, it wins when different workers are slow in different "
                "steps.")};
    return architecture(settings.kind).advantage;
}

std::optional<Advantage> advantageOfKind(const Scenario& setup, ArchitectureKind rival) {
    using enum WinCondition;
    const Architecture &own = architecture(setup.architecture.kind), &other = architecture(rival);
    if (hasFeature(own.kind, HasStages) && (shardsState(rival) || splitsModel(rival)))
        return Advantage{
            LowBandwidth, QT_TRANSLATE_NOOP("Catalog", "Wins when the network is slow.")};
    if (splitsModel(own.kind) && shardsState(rival) && setup.cluster.gpusPerNode)
        return Advantage{LowBandwidth,
            QT_TRANSLATE_NOOP("Catalog",
                "Wins when the network between nodes is slow, because most of its traffic stays "
                "within a node.")};
    const bool isPeer = own.kind == ArchitectureKind::Ring && other.family == Family::Allreduce
        && other.topology != Topology::Racks;
    if (isPeer && (other.traffic == own.traffic || other.topology == Topology::Trees))
        return Advantage{None,
            QT_TRANSLATE_NOOP("Catalog",
                "Rings are used because they avoid congestion, which Ringside does not model.")};
    return rival == referenceOf(own.kind) || isPeer || (splitsModel(own.kind) && splitsModel(rival))
        ? std::optional(ownAdvantage(setup.architecture))
        : std::nullopt;
}

std::optional<Advantage> advantageOver(const Scenario& setup, const Scenario& baseline) {
    using enum WinCondition;
    const ArchitectureSettings &own = setup.architecture, &other = baseline.architecture;
    if (setup.cluster.workers != baseline.cluster.workers)
        return std::nullopt;
    if (own.kind != other.kind)
        return advantageOfKind(setup, other.kind);
    if (own.overlap > other.overlap && own.zeroStage == other.zeroStage)
        return other.overlap == Overlap::None
            ? Advantage{HideableTransfers,
                  QT_TRANSLATE_NOOP(
                      "Catalog", "Wins when many layers take about as long to send as to compute.")}
            : Advantage{None,
                  QT_TRANSLATE_NOOP(
                      "Catalog", "Used together with sending the first layers first.")};
    if (own.compression != Compression::None && other.compression == Compression::None) {
        const double bytes = gradientBytes(setup);
        return topologyOf(own.kind) != Topology::Ring
                || setup.cluster.workers * compressedBytes(own, bytes) < 2 * bytes
            ? Advantage{LowBandwidth,
                  QT_TRANSLATE_NOOP("Catalog", "Wins when the network is slow.")}
            : Advantage{None,
                  QT_TRANSLATE_NOOP("Catalog",
                      "An allgather's traffic grows with the workers, so it wins only with fewer "
                      "of "
                      "them.")};
    }
    if (setup.training.recompute > baseline.training.recompute)
        return Advantage{None,
            QT_TRANSLATE_NOOP("Catalog",
                "Wins when activations fill the memory, with large batches or long sequences.")};
    if (triggerOf(own.kind) == Trigger::Quorum && own.quorum != other.quorum)
        return own.quorum < other.quorum
            ? Advantage{VaryingTimes,
                  QT_TRANSLATE_NOOP("Catalog", "Wins when many workers are slow at times.")}
            : Advantage{None,
                  QT_TRANSLATE_NOOP("Catalog",
                      "A larger quorum is used for fresher gradients when workers are slow.")};
    if (isEager(own.kind) && own.lateGradient != other.lateGradient)
        return Advantage{None,
            own.lateGradient == LateGradient::Accumulate
                ? QT_TRANSLATE_NOOP("Catalog", "Used so that a straggler's work is not lost.")
                : QT_TRANSLATE_NOOP("Catalog", "Used to limit staleness when workers are slow.")};
    return std::nullopt;
}

std::vector<Choice> linkChanges(const Scenario& scenario, WinCondition condition) {
    const LinkSpeed now = networkSpeed(scenario.cluster);
    std::vector<Choice> changes;
    const auto add = [&](const QString& text, LinkSpeed speed) {
        changes.push_back({rackCount(scenario.cluster) > 1 && !scenario.cluster.gpusPerNode
                ? WinHintText::tr("%1 between racks").arg(text)
                : text,
            [speed](Scenario& changed) { setNetworkSpeed(changed.cluster, speed); }});
    };
    if (condition == WinCondition::HighLatency) {
        for (const double latency : {5e-3, 20e-3, 100e-3})
            if (latency > now.latencyS)
                add(WinHintText::tr("a latency of %1").arg(durationText(latency)),
                    {now.bandwidthBitsPerS, latency});
        return changes;
    }
    for (const double rate : {1e11, 1e10, 1e9, 1e8, 1e7, 1e6})
        if (const double ratio = rate / now.bandwidthBitsPerS; ratio > 1e-3
            && (ratio < 0.5
                || (condition == WinCondition::HideableTransfers && ratio > 2 && ratio < 200)))
            add(rateText(rate), {rate, now.latencyS});
    return changes;
}

/// Each change together with another one.
std::vector<Choice> combinedChanges(std::vector<Choice> changes, const Choice& further) {
    for (Choice& change : changes)
        change = {WinHintText::tr("%1 with %2").arg(change.text, further.text),
            [first = change.apply, second = further.apply](Scenario& changed) {
                first(changed);
                second(changed);
            }};
    return changes;
}

Choice workerChange(int workers) {
    return {
        workersText(workers), [workers](Scenario& changed) { changed.cluster.workers = workers; }};
}

/// GPUs have no wide-area latency between them, so only more of them make it dominate.
std::vector<Choice> moreWorkers(int workers) {
    std::vector<Choice> changes;
    for (const int count : {64, 256, 1024})
        if (count > workers)
            changes.push_back(workerChange(count));
    return changes;
}

std::vector<Choice> widerLayers(const Scenario& scenario) {
    std::vector<Choice> changes;
    for (const int width : {256, 512, 1024}) {
        std::vector<int> layers = scenario.model.layers;
        if (!supports(scenario, Capability::Training) || width <= layers[1])
            continue;
        std::fill(layers.begin() + 1, layers.end() - 1, width);
        changes.push_back({WinHintText::tr("layers of width %1").arg(countText(width)),
            [layers](Scenario& changed) { changed = withScaledModel(changed, layers); }});
    }
    return changes;
}

/// From the most familiar to the most extreme.
std::vector<Choice> changesToward(WinCondition condition, const Scenario& scenario) {
    using enum WinCondition;
    if (condition == None)
        return {};
    if (condition == WideLayers)
        return widerLayers(scenario);
    const int workers = scenario.cluster.workers;
    if (condition == HighLatency
        && (scenario.cluster.gpusPerNode || scenario.cluster.gpu || workloadPresetOf(scenario)))
        return moreWorkers(workers);
    std::vector<Choice> changes;
    if (condition == Straggler || condition == VaryingTimes) {
        changes = stragglerChoices(scenario);
        std::erase_if(changes, [&](const Choice& choice) {
            Scenario changed = scenario;
            choice.apply(changed);
            return std::ranges::none_of(changed.cluster.stragglers, [](const auto& one) {
                return one.kind == StragglerKind::VideoLike
                    || (one.kind == StragglerKind::Fixed && one.factor == 4);
            });
        });
    } else {
        changes = linkChanges(scenario, condition);
    }
    constexpr int manyHopsWorkers = 8;
    if (workers < (condition == HighLatency ? manyHopsWorkers : 3) && !scenario.cluster.gpusPerNode)
        return combinedChanges(changes, workerChange(manyHopsWorkers));
    const int twoNodes = 2 * scenario.cluster.gpusPerNode.value_or(0);
    if (twoNodes > 2 && (workers < twoNodes || (condition == SlowUplinks && workers > twoNodes)))
        return combinedChanges(changes, workerChange(twoNodes));
    if (condition == HideableTransfers && supports(scenario, Capability::Training)
        && !isDeepModel(scenario)) {
        const Choice deep{WinHintText::tr("%1 layers").arg(deepLayers(scenario).size() - 1),
            [](Scenario& changed) { changed = withDeepModel(changed); }};
        changes = combinedChanges(changes, deep);
        changes.insert(changes.begin(), deep);
    }
    return changes;
}

ScenarioRequest afterChange(const ScenarioRequest& request, const Choice& change) {
    const Scenario shown = request.adapted().scenario;
    Scenario edited = shown;
    change.apply(edited);
    return request.withEdit(shown, edited);
}

/// The time per sample over the baseline's; none if the headline would have no factor.
std::optional<double> timeRatio(const ComparedSetup& setup, const AnswerEstimator& estimate,
    std::optional<Overlap> overlap = std::nullopt) {
    if (!setup.baseline || !setup.request.adapted().errors.empty())
        return std::nullopt;
    std::vector<double> times;
    for (const Scenario* side : {&setup.scenario, &setup.baseline->scenario}) {
        std::optional<ModelInput> input = simulationInput(*side);
        if (!input || memoryExcess(*side))
            return std::nullopt;
        input->scenario.architecture.overlap = overlap.value_or(side->architecture.overlap);
        const EpochEstimate known = estimate(*input);
        if (known.source == EstimateSource::Approximation)
            return std::nullopt;
        times.push_back(known.stepSeconds / static_cast<double>(globalBatch(*side)));
    }
    return times[0] / times[1];
}

/// With overlap, each bucket pays the latency again. A win that rests on this alone would disappear
/// with larger buckets.
bool winsOnlyThroughBuckets(
    WinCondition condition, const ComparedSetup& setup, const AnswerEstimator& estimate) {
    return condition == WinCondition::HighLatency && setup.baseline
        && setup.baseline->scenario.architecture.overlap != Overlap::None
        && timeRatio(setup, estimate, Overlap::None).value_or(1) > winningRatio;
}

/// A baseline can lack the overlap that choosing its architecture brings. A click must beat both.
bool losesToOverlap(ComparedSetup setup, const AnswerEstimator& estimate) {
    if (!setup.baseline)
        return false;
    ArchitectureSettings& rival = setup.baseline->scenario.architecture;
    if (rival.kind == setup.scenario.architecture.kind)
        return false;
    rival.overlap
        = setup.request.withArchitecture(rival.kind).adapted().scenario.architecture.overlap;
    return timeRatio(setup, estimate).value_or(1) > winningRatio;
}

} // namespace

WinHint winHint(const ComparedSetup& setup, const AnswerEstimator& estimate) {
    if (!setup.baseline)
        return {};
    const Baseline& baseline = *setup.baseline;
    const std::optional<Advantage> advantage = advantageOver(setup.scenario, baseline.scenario);
    const double ratio = advantage ? timeRatio(setup, estimate).value_or(0) : 0;
    if (!advantage || ratio <= winningRatio)
        return {};
    WinHint hint{QCoreApplication::translate("Catalog", std::string(advantage->text).c_str())};
    for (const Choice& change : changesToward(advantage->condition, setup.scenario)) {
        ComparedSetup changed(afterChange(setup.request, change),
            {.chosen = afterChange(baseline.request, change),
                .undone = setup.request,
                .heldRival = setup.choice.heldRival,
                .heldSettings = setup.choice.heldSettings});
        if (changed.baseline && isFairRival(changed.scenario, changed.baseline->request.adapted())
            && timeRatio(changed, estimate).value_or(1) <= winningRatio
            && !winsOnlyThroughBuckets(advantage->condition, changed, estimate)
            && !losesToOverlap(changed, estimate)) {
            hint.offer
                = {WinHintText::tr("Try %1 for a clear win.").arg(change.text), std::move(changed)};
            break;
        }
    }
    return hint;
}

} // namespace ringside
