// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/import/trace_parser.h"

#include <cmath>
#include <set>

namespace ringside {

struct BatchEstimate {
    int size = 0; ///< per forward pass; 0 if unknown
    bool isGuess = false; ///< it may be a sequence length
};

/// Finds the batch size in the input shapes of a trace's operators, which may come in any order.
class BatchEstimator {
public:
    void add(const ProfilerEvent& event);
    BatchEstimate estimate() const;

private:
    struct Layer {
        double begin = INFINITY;
        TensorShape input;
        bool isBatchFirst = false; ///< by the operator's definition
    };

    Layer m_first, m_firstAttention;
    Layer m_firstLookup; ///< an embedding of one row of indices, often the positions
    std::set<double> m_linearRows; ///< of two-dimensional inputs
};

} // namespace ringside
