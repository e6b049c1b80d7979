// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/widgets/latest_job.h"

#include "engine/words/error_text.h"
#include "views/widgets/background.h"

#include <utility>

namespace ringside {

LatestJob::LatestJob(int niceness, QObject* parent)
    : QObject(parent)
    , m_niceness(niceness) {
    m_pool.setMaxThreadCount(2); // new work does not wait for the old to notice its cancellation
    m_delay.setSingleShot(true);
    connect(&m_delay, &QTimer::timeout, this, &LatestJob::launch);
}

LatestJob::~LatestJob() {
    cancel();
    m_pool.waitForDone();
}

void LatestJob::start(Work work, int delayMs) {
    cancel();
    m_work = std::move(work);
    m_busy = true;
    m_error.clear();
    delayMs > 0 ? m_delay.start(delayMs) : launch();
}

void LatestJob::cancel() {
    ++m_generation;
    m_delay.stop();
    m_pool.clear();
    m_busy = false;
}

void LatestJob::launch() {
    const auto current
        = [this, generation = m_generation.load()] { return m_generation == generation; };
    const auto post = [this, current](std::function<void()> apply) {
        const auto deliver = [this, current, apply = std::move(apply)] {
            if (!current())
                return;
            apply();
            emit changed();
        };
        QMetaObject::invokeMethod(this, deliver, Qt::QueuedConnection);
    };
    m_pool.start([this, work = std::exchange(m_work, {}), control = Control{current, post}] {
        yieldToTheWindow(m_niceness);
        QString error;
        try {
            work(control);
        } catch (const std::exception& thrown) {
            error = errorText(thrown);
        }
        control.post([this, error] {
            m_error = error;
            m_busy = false;
        });
    });
}

} // namespace ringside
