// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/run_values.h"

#include "engine/data/dataset.h"
#include "engine/scenario/workload.h"

#include <ranges>

namespace ringside {

void RunValues::add(const RunBatch& batch) {
    for (const ChunkValues& row : batch.chunkValues)
        m_steps.insert_or_assign(m_steps.end(), row.step, row);
    if (!batch.run)
        return;
    m_firstBatch = batch.run->fork ? batch.run->fork->firstStep : 0;
    m_isRepeatable = batch.run->kind == RunKind::Simulated && !batch.run->fork;
}

const ChunkValues* RunValues::of(Step step) const {
    const auto found = m_steps.find(step);
    return found == m_steps.end() ? nullptr : &found->second;
}

QStringList RunValues::images(const Scenario& scenario, Rank rank, Step batch, int count) const {
    if (scenario.data.source != DataSource::FashionMini
        || !supports(scenario, Capability::Training))
        return {};
    static const std::shared_ptr<const Dataset> data = loadDataset({}, Part::Train);
    const int workers = scenario.cluster.workers,
              size = scenario.training.batch * scenario.training.accumulationSteps;
    if (std::int64_t{workers} * size > data->samples)
        return {};
    Sampler sampler(data->samples, workers, size, scenario.seed);
    if (scenario.data.deal == Deal::ByClass)
        sampler.dealByClass(data->labels);
    QStringList images;
    for (const std::size_t sample :
        sampler.batch(m_firstBatch + batch, rank) | std::views::take(count)) {
        const auto features = std::size_t(data->features);
        std::string digits;
        for (const std::uint8_t pixel :
            std::span<const std::uint8_t>(data->pixels).subspan(sample * features, features))
            digits += "0123456789abcdef"[pixel / 16];
        images << QString::fromStdString(digits);
    }
    return images;
}

} // namespace ringside
