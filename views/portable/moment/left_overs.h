// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/record.h"
#include "views/portable/moment/stage_frame.h"

#include <vector>

namespace ringside {

/// What compression has left over at each worker at any moment, beside its latest gradient: put
/// together from the rows of the record.
class LeftOvers {
public:
    LeftOvers() = default;
    /// Empty without compression, and stays so.
    explicit LeftOvers(const Scenario&);

    void add(const RunBatch&);
    /// Writes it on the workers' cards.
    void tell(StageFrame&) const;

private:
    struct Norms {
        Time ready; ///< the gradient was computed
        float gradient = 0, rest = 0;
    };
    std::vector<std::vector<Norms>> m_workers;
    float m_largest = 0;
    bool m_lost = false;
};

/// "left over: 2.3 gradients", "lost: 2.3 gradients"; empty where nothing is compressed.
QString leftOverWords(const NodeFrame&);

} // namespace ringside
