// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/scene_context.h"
#include "views/portable/moment/stage_index.h"
#include "views/portable/scene/scene.h"

#include <QCoreApplication>

namespace ringside {

struct SceneText {
    Q_DECLARE_TR_FUNCTIONS(StageScene)
};

/// With an empty slice, a scene shows the cluster at rest.
struct SceneInput {
    const Scenario& scenario;
    const RoundSlice& slice;
    const SliceIndex& index;
    const SceneContext& context;
    const FrameAnnotator* run = nullptr; ///< for numbers, images and eager-SGD's contributions
};

/// Whether the scenario is drawn as a scene, and not as a network of nodes and links.
bool hasScene(const Scenario&, const SceneContext& = {});
/// The scenario must have a scene.
StageScene sceneOf(const SceneInput&, const QRectF& area, double textSize);
StageScene sceneAtRest(const Scenario&, const SceneContext&, const QRectF& area, double textSize);

// What sceneOf() chooses from, each in a file of its name.
void drawMemoryScene(StageScene&, const SceneInput&);
void drawPipelineScene(StageScene&, const SceneInput&);
void drawRackScene(StageScene&, const SceneInput&);
void drawTensorScene(StageScene&, const SceneInput&);
void drawTransformerScene(StageScene&, const SceneInput&);
void drawValuesScene(StageScene&, const SceneInput&);

/// The right part of the memory scene.
void drawWeightGrid(StageScene&, const SceneInput&, const QRectF& room);

/// What the memory scene shows, for screen readers.
QString memoryInWords(const Scenario&, const SceneContext&);

/// "52,300 tokens/s, MFU 41 %" for a recorded step of a transformer; otherwise empty.
QString throughputText(const SceneInput&);

} // namespace ringside
