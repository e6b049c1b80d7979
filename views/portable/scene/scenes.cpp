// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/scene/scenes.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/partition/chunk_map.h"
#include "engine/scenario/validation/split_validation.h"
#include "engine/scenario/workload.h"

namespace ringside {

namespace {

using SceneFunction = void (*)(StageScene&, const SceneInput&);

/// For the scenes whose cells grow with the square of the workers.
constexpr int maxDetailedWorkers = 32;

SceneFunction sceneFunctionOf(const Scenario& scenario, const SceneContext& context) {
    const int workers = scenario.cluster.workers;
    if (workers < 1 || !supports(scenario, Capability::BuiltInMessages))
        return nullptr;
    if (showsMemory(scenario, context))
        return drawMemoryScene;
    const ArchitectureKind kind = executedKind(scenario);
    const bool detailed = workers <= maxDetailedWorkers;
    if (splitsModel(kind)) {
        if (!hasValidSplit(scenario))
            return nullptr;
        const ParallelGrid grid = gridOf(scenario);
        if (grid.stages == 1 && supports(scenario, Capability::GpuCosts))
            return drawTransformerScene;
        return grid.stages == 1 && grid.tensorRanks > 1 && detailed ? drawTensorScene
                                                                    : drawPipelineScene;
    }
    if (showsValues(scenario, context))
        return drawValuesScene;
    return detailed && exchangePatternOf(scenario) == ExchangePattern::Racks ? drawRackScene
                                                                             : nullptr;
}

} // namespace

bool hasScene(const Scenario& scenario, const SceneContext& context) {
    return sceneFunctionOf(scenario, context) != nullptr;
}

StageScene sceneOf(const SceneInput& input, const QRectF& area, double textSize) {
    StageScene scene{area, textSize};
    scene.cards.resize(std::size_t(input.scenario.cluster.workers)
        + std::size_t(std::max(0, serverCount(input.scenario))));
    scene.shapes.reserve(3 * input.slice.messages.size());
    if (const SceneFunction draw = sceneFunctionOf(input.scenario, input.context))
        draw(scene, input);
    if (scene.framesNodes) {
        const QString nodes
            = SceneText::tr("A frame is a node of %1 GPUs.").arg(rackSize(input.scenario));
        QStringList captions;
        for (const QString& caption : scene.captions)
            captions << caption + u' ' + nodes;
        scene.captions = captions + scene.captions;
    }
    return scene;
}

StageScene sceneAtRest(
    const Scenario& scenario, const SceneContext& context, const QRectF& area, double textSize) {
    return sceneOf({scenario, {}, {}, context}, area, textSize);
}

} // namespace ringside
