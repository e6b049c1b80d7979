// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/partition/model_partition.h"

#include <QString>

namespace ringside {

/// "layer 3" or "layers 3–4", counted from 1; "L3–4" if `brief`.
QString layerRangeText(const std::vector<LayerRange>&, bool brief = false);
/// The part of the model that a worker holds: "stage 1: layers 3–4". `brief` is for small cards.
QString modelPartText(const ModelPartition&, Rank, bool brief = false);
/// "Replica 0, stage 1, tensor rank 0: 4,160 parameters of layers 3–4".
QString gridPositionText(const ModelPartition&, Rank);
/// "2 replicas × 4 stages, 8 micro-batches"; the degrees that are 1 are omitted.
QString splitText(const ParallelGrid&);

} // namespace ringside
