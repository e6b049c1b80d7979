// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/stage_captions.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/compute_times.h"
#include "engine/scenario/memory_footprint.h"
#include "engine/scenario/uplink_sharers.h"
#include "engine/theory/model.h"
#include "views/moment/stage_words.h"
#include "views/words/number_text.h"

#include <QLocale>

#include <algorithm>

namespace ringside {

namespace {
double flatRingSeconds(Scenario scenario) {
    scenario.architecture.kind = ArchitectureKind::Ring;
    return theory::stepSeconds(ArchitectureKind::Ring, theory::constantsOf(scenario, 0, 0, {}));
}

QString inModels(double value) {
    return StageText::tr("%1 ×").arg(QLocale().toString(value, 'f', value < 0.2 ? 3 : 2));
}

/// The most workers of a rack that use its shared uplink together.
int maxUplinkSharers(const Scenario& scenario) {
    const int size = rackSize(scenario);
    if (!splitsModel(scenario.architecture.kind) || scenario.python)
        return hasFeature(scenario.architecture.kind, AllCrossRacks) ? size : 1;
    const UplinkSharers sharers = uplinkSharers(gridOf(scenario), size);
    return std::max({1, sharers.tensorRings, sharers.replicaRings, sharers.stageMessages});
}

} // namespace

RackWords rackWords(const Scenario& scenario) {
    const BetweenRacks& link = scenario.cluster.betweenRacks;
    const int size = rackSize(scenario);
    if (size == scenario.cluster.workers || !scenario.cluster.emulate)
        return {};
    const int sharers = maxUplinkSharers(scenario);
    const bool divided = link.shared && sharers > 1;
    const bool nodes = scenario.cluster.gpusPerNode.has_value();
    const QString inside = nodes ? StageText::tr("%1 in node") : StageText::tr("%1 in rack");
    const QString sharing = nodes ? StageText::tr("%1 workers share a node's link: %2 each")
                                  : StageText::tr("%1 workers share a rack's link: %2 each");
    const QString oneLink
        = nodes ? StageText::tr("one link per node") : StageText::tr("one link per rack");
    return {inside.arg(rateText(scenario.cluster.bandwidthBitsPerS)),
        rateText(link.bandwidthBitsPerS),
        divided ? sharing.arg(sharers).arg(
            rateText(link.bandwidthBitsPerS / sharers).replace(u' ', QChar(QChar::Nbsp)))
            : link.shared ? oneLink
                          : StageText::tr("one link per worker"),
        flatRingSeconds(scenario)};
}

QString rackNamePattern(const Scenario& scenario) {
    return scenario.cluster.gpusPerNode ? StageText::tr("Node %1") : StageText::tr("Rack %1");
}

std::array<QString, 5> phaseWords(const Scenario& scenario) {
    return {StageText::tr("1 reduce-scatter"),
        scenario.cluster.gpusPerNode ? StageText::tr("2 across nodes")
                                     : StageText::tr("2 across racks"),
        StageText::tr("3 allgather"), StageText::tr("hierarchical"), StageText::tr("flat ring")};
}

std::array<QString, 2> treeHeadings() {
    return {
        StageText::tr("First half of the gradient"), StageText::tr("Second half of the gradient")};
}

std::vector<GridKeyEntry> gridKey(const Scenario& scenario) {
    using enum GridKeyEntry::Sign;
    if (!splitsModel(scenario.architecture.kind))
        return {};
    const ParallelGrid grid = gridOf(scenario);
    std::vector<GridKeyEntry> key;
    const auto add
        = [&](bool occurs, GridKeyEntry::Sign sign, const char* label, const QString& text) {
              if (occurs)
                  key.push_back({sign, QString::fromUtf8(label), text});
          };
    const bool builtIn = !scenario.python; // what other code sends is not known
    add(builtIn && grid.stages > 1, Square, "F", StageText::tr("activations"));
    add(builtIn && grid.stages > 1, Circle, "B", StageText::tr("gradients"));
    add(builtIn && grid.tensorRanks > 1, Circle, "t", StageText::tr("tensor chunk"));
    add(!builtIn, Circle, "m", StageText::tr("message, with its tag"));
    add(!builtIn, Circle, "c", StageText::tr("chunk of a collective"));
    add(builtIn && grid.replicas > 1, Circle, "c", StageText::tr("replica chunk"));
    add(grid.stages > 1, Slot, "1", StageText::tr("stored micro-batch"));
    add(grid.stages > 1 && grid.schedule == PipelineSchedule::ZeroBubbleH1, DashedSlot, "1",
        StageText::tr("awaits weight gradient"));
    add(builtIn && grid.stages == 1 && grid.workers() > 1, Slot, "",
        StageText::tr("one allreduce of the step"));
    add(rackSize(scenario) < scenario.cluster.workers, DashedLine, "",
        scenario.cluster.gpusPerNode ? StageText::tr("between nodes")
                                     : StageText::tr("between racks"));
    return key;
}

double mostHeld(const Scenario& scenario, ArchitectureKind kind) {
    const theory::Constants constants
        = theory::constantsOf(scenario, 0, ComputeTimes(scenario, 0).meanSeconds(), {});
    return theory::memoryOf(kind, constants).peakBytes / constants.modelBytes;
}

std::vector<MemoryRow> memoryRows(const Scenario& scenario) {
    if (!shardsState(scenario.architecture.kind))
        return {};
    const std::vector<ModelUnit> units = unitsOf(scenario);
    const double workers = scenario.cluster.workers;
    const int stage = scenario.architecture.zeroStage, state = optimizerSlots(scenario.training);
    const double largest = std::ranges::max(units, {}, &ModelUnit::fraction).fraction;
    const std::array own{StageText::tr("own shard"), StageText::tr("own shard, with momentum"),
        StageText::tr("own shard, with optimizer state")};
    const bool keepsShard = storesGradientShard(scenario);
    const bool wholeGradient = stage == 1 || scenario.training.accumulationSteps > 1;
    const QString gradient = wholeGradient ? StageText::tr("whole gradient")
        : keepsShard                       ? StageText::tr("gradient: own shard and one layer")
                                           : StageText::tr("gradient of one layer");
    return {{MemoryLook::Own, own[static_cast<std::size_t>(state)],
                inModels((1 + optimizerStateRatio(scenario)) / workers)},
        {MemoryLook::Weights,
            stage < 3 ? StageText::tr("all other weights")
                      : StageText::tr("gathered weights of one layer"),
            inModels((stage < 3 ? 1 : largest) * (1 - 1 / workers))},
        {MemoryLook::Gradient, gradient,
            inModels(wholeGradient ? 1 : largest + (keepsShard ? (1 - largest) / workers : 0))},
        {MemoryLook::Most, StageText::tr("peak memory"),
            inModels(mostHeld(scenario, ArchitectureKind::Sharded))}};
}

} // namespace ringside
