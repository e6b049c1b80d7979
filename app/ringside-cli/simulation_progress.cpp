// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/simulation_progress.h"

#include "app/ringside-cli/messages.h"
#include "engine/scenario/quantity_text.h"

#include <algorithm>
#include <utility>

namespace ringside {

void SimulationProgress::update(Step done, const RunRow& run, Time now) {
    const double seconds
        = std::chrono::duration<double>(std::chrono::steady_clock::now() - m_start).count();
    if (seconds < 1)
        return;
    done = std::min(done, run.steps - 1);
    const double left = done > 0 ? seconds * double(run.steps - done) / double(done) : 0;
    m_bar.show({done, run.steps, Epoch(done / run.stepsPerEpoch + 1),
        Epoch((run.steps - 1) / run.stepsPerEpoch + 1), now.seconds(), seconds, left});
    if (m_style != ProgressStyle::None || seconds < 3)
        return;
    if (done == 0 && !std::exchange(m_announcedFirstStep, true))
        say("note: still simulating step 1 of " + std::to_string(run.steps)
            + ". Add --progress to follow it, or use predict for a quick estimate.");
    if (left > 60 && !std::exchange(m_announced, true))
        say("note: " + std::to_string(done) + " of " + std::to_string(run.steps)
            + " steps simulated; about " + timeText(left) + " left.");
}

} // namespace ringside
