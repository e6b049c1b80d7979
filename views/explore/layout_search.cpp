// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/layout_search.h"

#include "views/widgets/background.h"

namespace ringside {

LayoutSearch::LayoutSearch(QObject* parent)
    : QObject(parent) {
    m_pool.setMaxThreadCount(1); // the search itself uses all cores
    m_pause.setSingleShot(true);
    m_pause.setInterval(120);
    connect(&m_pause, &QTimer::timeout, this, &LayoutSearch::start);
}

LayoutSearch::~LayoutSearch() {
    cancel();
    m_pool.waitForDone();
}

void LayoutSearch::request(const Request& request) {
    if (m_request && m_request->setup.scenario == request.setup.scenario
        && m_request->setup.measuredSeconds == request.setup.measuredSeconds
        && m_request->memoryLimit == request.memoryLimit)
        return;
    cancel();
    m_request = request;
    m_busy = true;
    m_pause.start();
}

void LayoutSearch::cancel() {
    if (!m_busy)
        return;
    ++m_generation;
    m_pause.stop();
    m_pool.clear();
    m_request.reset();
    m_busy = false;
}

void LayoutSearch::start() {
    if (!m_request)
        return;
    m_pool.start([this, request = *m_request, generation = m_generation.load()] {
        constexpr int lowestPriority = 19;
        yieldToTheWindow(lowestPriority);
        Result result{request};
        try {
            result.layouts = rankLayouts(
                request.setup, request.memoryLimit, [&] { return m_generation == generation; });
        } catch (const ScenarioError& error) {
            result.errors = error.faults();
        } catch (const Error& error) {
            result.errors = {{"", error.what()}};
        }
        QMetaObject::invokeMethod(
            this,
            [this, generation, result = std::move(result)]() mutable {
                if (generation != m_generation)
                    return;
                m_result = std::move(result);
                m_busy = false;
                emit finished();
            },
            Qt::QueuedConnection);
    });
}

} // namespace ringside
