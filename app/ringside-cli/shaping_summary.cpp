// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/shaping_summary.h"

#include "engine/prediction/epoch_estimate.h"
#include "engine/scenario/quantity_text.h"
#include "engine/words/disturbance_words.h"

#include <cmath>

namespace ringside {

std::string shapingLines(const RunRow& run) {
    if (!run.hasShapedLinks())
        return {};
    std::string text = "shaped links: real TCP, ";
    text += run.shapingSlowdown > 1
        ? "slowed down " + std::to_string(std::lround(run.shapingSlowdown))
            + " times; cluster times are divided by that\n"
        : "not slowed down\n";
    if (run.shapedEpochS > 0) {
        const long percent
            = std::lround(100 * deviationFromModel(run.shapedEpochS, run.shapedModelEpochS));
        text += "epoch time after start-up: measured " + timeText(run.shapedEpochS) + ", model "
            + timeText(run.shapedModelEpochS) + (percent > 0 ? " (+" : " (")
            + std::to_string(percent) + " %)\n";
    } else if (run.disturbance != Disturbance::None) {
        text += "note: the run does not test the model, because "
            + disturbanceText(run.disturbance).toStdString() + ". Measure again.\n";
    } else {
        text += "note: the run was too short, or was interrupted, so it does not test the model.\n";
    }
    if (run.hostBusy)
        text += "note: the computer was busy. Close other programs and measure again.\n";
    return text;
}

} // namespace ringside
