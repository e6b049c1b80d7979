// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/stage_captions.h"

#include "engine/scenario/compute_times.h"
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

} // namespace

RackWords rackWords(const Scenario& scenario) {
    const BetweenRacks& link = scenario.cluster.betweenRacks;
    const int size = rackSize(scenario);
    if (size == scenario.cluster.workers || !scenario.cluster.emulate)
        return {};
    const bool divided = link.shared && farBandwidth(scenario) < link.bandwidthBitsPerS;
    return {StageText::tr("%1 in rack").arg(rateText(scenario.cluster.bandwidthBitsPerS)),
        rateText(link.bandwidthBitsPerS),
        divided ? StageText::tr("%1 workers share a rack's link: %2 each")
                      .arg(size)
                      .arg(rateText(farBandwidth(scenario)).replace(u' ', QChar(QChar::Nbsp)))
            : link.shared ? StageText::tr("one link per rack")
                          : StageText::tr("one link per worker"),
        flatRingSeconds(scenario)};
}

std::array<QString, 5> phaseWords() {
    return {StageText::tr("1 reduce-scatter"), StageText::tr("2 across racks"),
        StageText::tr("3 allgather"), StageText::tr("hierarchical"), StageText::tr("flat ring")};
}

std::array<QString, 2> treeHeadings() {
    return {
        StageText::tr("First half of the gradient"), StageText::tr("Second half of the gradient")};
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
    const bool momentum = scenario.training.momentum != 0;
    const double largest = std::ranges::max(units, {}, &ModelUnit::fraction).fraction;
    return {{MemoryLook::Own,
                momentum ? StageText::tr("own shard, with momentum") : StageText::tr("own shard"),
                inModels((momentum ? 2 : 1) / workers)},
        {MemoryLook::Weights, StageText::tr("gathered weights of one layer"),
            inModels(largest * (1 - 1 / workers))},
        {MemoryLook::Gradient, StageText::tr("gradient of one layer"), inModels(largest)},
        {MemoryLook::Most, StageText::tr("peak memory"),
            inModels(mostHeld(scenario, ArchitectureKind::Sharded))}};
}

} // namespace ringside
