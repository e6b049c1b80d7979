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

std::optional<EpochEstimate> BackgroundEstimates::request(const ModelInput& input) {
    for (const auto& [known, estimate] : m_results)
        if (known == input)
            return estimate;
    if (m_blocking) {
        store(input, simulatedEstimate(input));
        return m_results.front().second;
    }
    if (m_running != input && std::ranges::find(m_waiting, input) == m_waiting.end())
        m_waiting.push_back(input);
    startNext();
    return std::nullopt;
}

void BackgroundEstimates::cancel() {
    m_waiting.clear();
    m_job.cancel();
    if (std::exchange(m_running, std::nullopt))
        m_notify.start();
}

void BackgroundEstimates::store(const ModelInput& input, const EpochEstimate& estimate) {
    constexpr std::size_t maxResults = 1200; // all architectures at all worker counts fit
    m_results.emplace_front(input, estimate);
    if (m_results.size() > maxResults)
        m_results.pop_back();
}

void BackgroundEstimates::startNext() {
    if (m_running || m_waiting.empty())
        return;
    const auto smallest = std::ranges::min_element(
        m_waiting, {}, [](const ModelInput& waiting) { return waiting.scenario.cluster.workers; });
    const ModelInput input = std::move(*smallest);
    m_waiting.erase(smallest);
    m_running = input;
    m_job.start([this, input](const LatestJob::Control& job) {
        job.post([this, input, estimate = simulatedEstimate(input, job.keepGoing)] {
            m_running.reset();
            store(input, estimate);
            if (!m_notify.isActive())
                m_notify.start();
            startNext();
        });
    });
}

} // namespace ringside
