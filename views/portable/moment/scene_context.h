// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/reasons/mechanisms.h"
#include "engine/record/stored_baseline.h"
#include "engine/scenario/scenario.h"

#include <QString>

#include <memory>
#include <optional>
#include <vector>

namespace ringside {

/// What the baseline does with the samples of one step of a pipeline.
struct BaselineStep {
    QString name;
    double seconds = 0, ownSeconds = 0;
    double computing = 0, sending = 0; ///< in seconds; the rest is idle
    double bytes = 0; ///< that a worker sends; 0 where stages send different amounts
    bool operator==(const BaselineStep&) const = default;
};

struct SimulatedSteps;

/// For the architectures that have both pictures.
enum class Picture : std::uint8_t {
    Network,
    Values,
    Automatic ///< the table, if it has numbers
};

/// What decides a run's picture besides the run itself.
struct SceneContext {
    std::optional<Scenario> setup; ///< if the run is a smaller simulation of it
    std::optional<Scenario> baseline;
    bool isSideBySide = false; ///< the baseline has a picture of its own
    bool hidesResults = false; ///< before a lesson's vote
    std::optional<BaselineStep> baselineStep; ///< drawn above a pipeline's schedule
    Reason reason; ///< the main one of the answer
    Picture picture = Picture::Network;
    bool hasLostWorkers = false; ///< so that the others have divided their gradients again
    bool omitsImages = false; ///< of the workers' batches
    /// For a table of values; see simulated_steps.h. Either may be null.
    std::shared_ptr<const SimulatedSteps> ownSteps, baselineSteps;

    const Scenario& setupOf(const Scenario& run) const { return setup ? *setup : run; }
    const Scenario& setupOf(const Scenario&&) const = delete;
    bool operator==(const SceneContext&) const = default;
};

/// For a run that is shown alone, with the baseline in its file.
SceneContext sceneContextOf(const std::optional<StoredBaseline>&);
/// For one of several runs: the first is the baseline of the others, and the second is its own.
SceneContext sideBySideContext(const std::vector<Scenario>& runs, std::size_t index);

/// Whether the picture shows that the model does not fit, and no training.
bool showsOutOfMemory(const Scenario& run, const SceneContext&);
/// Whether the picture is about what each GPU holds, and not about its messages.
bool showsMemory(const Scenario& run, const SceneContext&);
/// Whether the user can choose between the network and the table of values.
bool hasBothPictures(const Scenario& run, const SceneContext&);
bool showsValues(const Scenario& run, const SceneContext&);
/// Whether the baseline's table plays beside the run's, if there is space.
bool showsBaselineTable(const Scenario& run, const SceneContext&);
/// Of the width that the picture and the results beside it have together.
double pictureShare(const Scenario& run, const SceneContext&);

} // namespace ringside
