// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "engine/trace/chunk_values.h"

#include <map>
#include <optional>
#include <vector>

namespace ringside {

/// Chooses one weight per chunk and step from the workers' candidates, and rounds its gradients.
/// It prefers small positive numbers, which an audience can add, and avoids zeros, which stand for
/// missing gradients.
class ChunkValueBook {
public:
    explicit ChunkValueBook(const Scenario&);

    void add(const CandidateEvent&);
    /// Of a complete step, which it then forgets. A worker without candidates has zeros.
    std::optional<ChunkValues> take(Step);

private:
    std::size_t m_workers;
    std::vector<std::int64_t> m_candidates;
    std::map<Step, std::vector<CandidateEvent>> m_open;
};

} // namespace ringside
