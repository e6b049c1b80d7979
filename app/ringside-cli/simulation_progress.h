// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/ringside-cli/progress_bar.h"

#include <chrono>

namespace ringside {

/// Shows the progress of a simulation that lasts over a second. Without a terminal, and unless
/// progress was requested, it only announces a slow first step and a long wait, once each.
class SimulationProgress {
public:
    explicit SimulationProgress(bool requested)
        : m_style(progressStyle(requested))
        , m_bar(m_style) { }
    ~SimulationProgress() { m_bar.clear(); }

    void update(Step done, const RunRow& run, Time now);

private:
    ProgressStyle m_style;
    ProgressBar m_bar;
    bool m_announced = false, m_announcedFirstStep = false;
    std::chrono::steady_clock::time_point m_start = std::chrono::steady_clock::now();
};

} // namespace ringside
