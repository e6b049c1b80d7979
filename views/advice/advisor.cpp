// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/advice/advisor.h"
#include "engine/scenario/workload.h"

#include <QThread>

namespace ringside {

namespace {

constexpr int restMs = 150; ///< without a newer set-up, before the simulator begins

void rest(const KeepGoing& keepGoing) {
    constexpr int slice = 10;
    for (int waited = 0; waited < restMs && keepGoing(); waited += slice)
        QThread::msleep(slice);
}

} // namespace

Advisor::Advisor(QObject* parent)
    : QObject(parent) {
    connect(&m_job, &LatestJob::changed, this, &Advisor::changed);
}

void Advisor::ask(const Setup& setup) {
    m_job.start(std::bind_front(&Advisor::answer, this, setup));
}

/// On the job's thread.
void Advisor::answer(const Setup& setup, const LatestJob::Control& job) {
    const bool hasFormulas = supports(setup.scenario, Capability::Prediction);
    job.post([this, advice = hasFormulas ? predictedAdvice(setup) : Advice{.setup = setup}] {
        m_advice = advice;
    });
    rest(job.keepGoing);
    if (!job.keepGoing())
        return;
    job.post([this, advice = simulatedAdvice(setup, job.keepGoing)] { m_advice = advice; });
}

} // namespace ringside
