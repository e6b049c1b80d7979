// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/import/batch_estimate.h"

#include <string_view>

namespace ringside {

void BatchEstimator::add(const ProfilerEvent& event) {
    constexpr double maxBatch = 1e6;
    constexpr std::size_t maxRowCounts = 1000;
    const std::string_view name = event.name;
    const bool embedding = name == "aten::embedding"; // its first input is the weight
    const TensorShape& input = event.inputs[embedding ? 1 : 0];
    if (input.leading[0] < 1 || input.leading[0] > maxBatch)
        return;
    const auto keepFirst = [&](Layer& layer, bool isBatchFirst) {
        if (event.begin < layer.begin)
            layer = {event.begin, input, isBatchFirst};
    };
    if (embedding) {
        keepFirst(input.dimensions == 1 || input.leading[0] == 1 ? m_firstLookup : m_first, false);
    } else if (name == "aten::linear") {
        keepFirst(m_first, input.dimensions == 2);
        if (input.dimensions == 2 && m_linearRows.size() < maxRowCounts)
            m_linearRows.insert(input.leading[0]);
    } else if (name.starts_with("aten::conv")) {
        // An input without a batch has one dimension fewer than the weight.
        keepFirst(m_first, input.dimensions >= event.inputs[1].dimensions);
    } else if (name == "aten::lstm" || name == "aten::gru" || name == "aten::rnn_tanh"
        || name == "aten::rnn_relu") {
        keepFirst(m_first, false);
    } else if (name == "aten::scaled_dot_product_attention" && input.dimensions == 4) {
        keepFirst(m_firstAttention, true);
    }
}

BatchEstimate BatchEstimator::estimate() const {
    const Layer& layer = m_first.input.dimensions > 0 ? m_first : m_firstLookup;
    if (layer.input.dimensions == 0)
        return {};
    // Sequences come as (batch, length, ...) or (length, batch, ...).
    const auto [first, second] = layer.input.leading;
    if (layer.isBatchFirst || first == second)
        return {int(first), false};
    // Attention always takes (batch, heads, length, features).
    if (const double batch = m_firstAttention.input.leading[0];
        batch > 0 && (batch == first || batch == second))
        return {int(batch), false};
    // A head that follows the pooling of a sequence has one row per sample.
    const bool firstIsPooled = m_linearRows.contains(first);
    const bool secondIsPooled = layer.input.dimensions > 1 && m_linearRows.contains(second);
    return {
        int(secondIsPooled && !firstIsPooled ? second : first), !firstIsPooled || secondIsPooled};
}

} // namespace ringside
