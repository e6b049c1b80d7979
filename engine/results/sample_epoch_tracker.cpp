// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/results/sample_epoch_tracker.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ringside {

SampleEpochTracker::SampleEpochTracker(const RunPlan& plan, int workers)
    : m_plan(plan)
    , m_gradientsPerEpoch(plan.stepsPerEpoch * workers)
    , m_total(plan.initialGradients) {
    m_open.epoch = static_cast<Epoch>(m_total / m_gradientsPerEpoch);
}

std::vector<EpochRow> SampleEpochTracker::add(const RoundRow& round) {
    m_rounds = round.step + 1;
    m_total = std::min(round.totalGradients, m_plan.gradientTarget.value_or(round.totalGradients));
    m_totals.resize(static_cast<std::size_t>(m_rounds), m_total);
    m_lossSum += round.meanLoss;
    m_open.trainLoss = m_lossSum / static_cast<double>(++m_openRounds);
    m_open.end = round.end;
    std::vector<EpochRow> rows;
    while (m_open.epoch < m_total / m_gradientsPerEpoch) {
        if (m_open.epoch * m_plan.stepsPerEpoch >= m_plan.origin())
            rows.push_back(m_open);
        m_ends.push_back({round.step, m_open.trainLoss});
        ++m_open.epoch;
        m_open.begin = round.end;
        m_lossSum = 0;
        m_openRounds = 0;
    }
    const bool endsRun
        = m_plan.gradientTarget ? m_plan.gradientTarget == m_total : m_rounds == m_plan.steps;
    if (endsRun && !rows.empty()) {
        m_last = rows.back();
        rows.pop_back();
    }
    return rows;
}

std::optional<EpochRow> SampleEpochTracker::finishAt(Time end) {
    if (m_last)
        m_last->end = std::max(m_last->end, end);
    return std::exchange(m_last, std::nullopt);
}

Epoch SampleEpochTracker::completedAfter(Step round) const {
    const auto later = std::ranges::upper_bound(m_ends, round, {}, &EpochEnd::round);
    return completed() - static_cast<Epoch>(m_ends.end() - later);
}

double SampleEpochTracker::partialAfter(Step round) const {
    const std::int64_t total
        = round < std::ssize(m_totals) ? m_totals[static_cast<std::size_t>(round)] : m_total;
    return static_cast<double>(total % m_gradientsPerEpoch)
        / static_cast<double>(m_gradientsPerEpoch);
}

double SampleEpochTracker::lossAt(Step round) const {
    const auto end = std::ranges::lower_bound(m_ends, round, {}, &EpochEnd::round);
    return end == m_ends.end() ? m_open.trainLoss : end->loss;
}

Step SampleEpochTracker::expectedRounds() const {
    const auto done = static_cast<double>(m_total - m_plan.initialGradients);
    if (!m_plan.gradientTarget || done <= 0)
        return m_plan.steps;
    const auto remaining = static_cast<double>(*m_plan.gradientTarget - m_total);
    return m_rounds
        + static_cast<Step>(std::ceil(remaining * static_cast<double>(m_rounds) / done));
}

Epoch SampleEpochTracker::expectedEpochs() const {
    const std::int64_t extrapolated = m_plan.initialGradients
        + (m_total - m_plan.initialGradients) * m_plan.steps / std::max<Step>(1, m_rounds);
    return static_cast<Epoch>(
        (m_plan.gradientTarget.value_or(extrapolated) - 1) / m_gradientsPerEpoch + 1);
}

} // namespace ringside
