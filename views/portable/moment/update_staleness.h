// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/time.h"
#include "engine/record/record.h"
#include "engine/scenario/scenario.h"
#include "views/portable/moment/stage_frame.h"

#include <cstdint>
#include <vector>

namespace ringside {

/// How stale each worker's gradients were when an asynchronous server applied them: the number of
/// updates since the worker pulled its weights.
class UpdateStaleness {
public:
    UpdateStaleness() = default;
    /// Stays empty for other architectures.
    explicit UpdateStaleness(const Scenario&);

    void add(const RunBatch&);
    /// Labels each worker with its latest applied gradient, and the title with the stalest of them.
    void annotate(StageFrame&) const;

private:
    struct Update {
        Time at;
        std::int64_t staleness = 0;
    };
    std::vector<std::vector<Update>> m_workers; ///< at the first server, by time
};

} // namespace ringside
