// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/scenario/background_estimates.h"

#include <QCoreApplication>
#include <QPointer>

#include <algorithm>

namespace ringside {

BackgroundEstimates& BackgroundEstimates::instance() {
    static QPointer<BackgroundEstimates> estimates;
    if (!estimates)
        estimates = new BackgroundEstimates(QCoreApplication::instance());
    return *estimates;
}

BackgroundEstimates::BackgroundEstimates(QObject* parent)
    : QObject(parent) {
    m_notify.setSingleShot(true);
    m_notify.setInterval(200);
    connect(&m_notify, &QTimer::timeout, this, [this] {
        m_waiting.clear();
        emit changed();
    });
}

BackgroundEstimates::Result BackgroundEstimates::estimate(
    const ModelInput& input, Effort effort, const theory::ComputeDraws* draws) {
    Result result;
    const auto simulator = [&](const SimulationJob& job) { return request(job, result.pending); };
    result.estimate = estimateEpoch(input, {effort, simulator, draws});
    return result;
}

std::optional<EpochTime> BackgroundEstimates::request(const SimulationJob& job, bool& pending) {
    for (const auto& [known, time] : m_results)
        if (known == job)
            return time;
    if (m_blocking) {
        store(job, directSimulator()(job));
        return m_results.front().second;
    }
    if (m_running != job && std::ranges::find(m_waiting, job) == m_waiting.end())
        m_waiting.push_back(job);
    startNext();
    pending = true;
    return std::nullopt;
}

void BackgroundEstimates::store(const SimulationJob& job, const std::optional<EpochTime>& time) {
    constexpr std::size_t maxResults = 1200; // all architectures at all worker counts fit
    m_results.emplace_front(job, time);
    if (m_results.size() > maxResults)
        m_results.pop_back();
}

void BackgroundEstimates::startNext() {
    if (m_running || m_waiting.empty())
        return;
    const auto smallest = std::ranges::min_element(m_waiting, {},
        [](const SimulationJob& waiting) { return waiting.input.scenario.cluster.workers; });
    const SimulationJob next = std::move(*smallest);
    m_waiting.erase(smallest);
    m_running = next;
    m_job.start([this, next](const LatestJob::Control& job) {
        job.post([this, next, time = directSimulator(job.keepGoing)(next)] {
            m_running.reset();
            store(next, time);
            if (!m_notify.isActive())
                m_notify.start();
            startNext();
        });
    });
}

} // namespace ringside
