// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/words/split_text.h"

#include "engine/words/node_names.h"
#include "engine/words/number_text.h"

#include <QStringList>

namespace ringside {

namespace {

std::vector<LayerRange> layersOfStage(const ModelPartition& partition, int stage) {
    std::vector<LayerRange> ranges;
    for (int chunk = stage; chunk < partition.grid().chunks(); chunk += partition.grid().stages)
        ranges.push_back(partition.layersOf(chunk));
    return ranges;
}

} // namespace

QString layerRangeText(const std::vector<LayerRange>& ranges, bool brief) {
    QStringList numbers;
    int layers = 0;
    for (const auto& [first, end] : ranges) {
        layers += end - first;
        numbers << (end - first == 1 ? QString::number(end)
                                     : QString::fromUtf8("%1–%2").arg(first + 1).arg(end));
    }
    const QString list = numbers.join(QStringLiteral(", "));
    if (brief)
        return QStringLiteral("L%1").arg(list);
    return (layers == 1 ? StageText::tr("layer %1") : StageText::tr("layers %1")).arg(list);
}

QString modelPartText(const ModelPartition& partition, Rank rank, bool brief) {
    const ParallelGrid& grid = partition.grid();
    const GridPosition at = grid.positionOf(rank);
    const bool both = grid.stages > 1 && grid.tensorRanks > 1;
    QString text = layerRangeText(
        layersOfStage(partition, at.stage), both || brief || grid.virtualStages > 2);
    if (grid.stages > 1)
        text = StageText::tr("stage %1: %2").arg(at.stage).arg(text);
    if (grid.tensorRanks == 1)
        return text;
    return (both && brief ? QStringLiteral("%1, %2/%3") : StageText::tr("%1, slice %2/%3"))
        .arg(text)
        .arg(at.tensorRank + 1)
        .arg(grid.tensorRanks);
}

QString gridPositionText(const ModelPartition& partition, Rank rank) {
    const GridPosition at = partition.grid().positionOf(rank);
    return StageText::tr("Replica %1, stage %2, tensor rank %3: %4 parameters of %5")
        .arg(at.replica)
        .arg(at.stage)
        .arg(at.tensorRank)
        .arg(countText(partition.parametersOf(rank)),
            layerRangeText(layersOfStage(partition, at.stage)));
}

QString splitText(const ParallelGrid& grid) {
    QStringList degrees;
    if (grid.replicas > 1)
        degrees << StageText::tr("%1 replicas").arg(grid.replicas);
    if (grid.stages > 1)
        degrees << StageText::tr("%1 stages").arg(grid.stages);
    if (grid.tensorRanks > 1)
        degrees << StageText::tr("%1 tensor ranks").arg(grid.tensorRanks);
    QStringList parts{degrees.join(QString::fromUtf8(" × "))};
    if (grid.stages * grid.tensorRanks == 1)
        parts.front() = grid.replicas > 1
            ? StageText::tr("%1 replicas of the unsplit model").arg(grid.replicas)
            : StageText::tr("one worker with the whole model");
    if (grid.virtualStages > 1)
        parts << StageText::tr("%1 virtual stages per worker").arg(grid.virtualStages);
    if (grid.microbatches > 1)
        parts << StageText::tr("%1 micro-batches").arg(grid.microbatches);
    return parts.join(QStringLiteral(", "));
}

} // namespace ringside
