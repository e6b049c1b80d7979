// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/advice/advisor.h"

#include "engine/base/error.h"
#include "views/widgets/background.h"

#include <QThread>

#include <utility>

namespace ringside {

namespace {

constexpr int leastUrgent = 19;
constexpr int restMs = 150; ///< without a newer set-up, before the simulator begins
constexpr int mostSimulatedWorkers = 128; ///< more take too long to wait for

void rest(const KeepGoing& keepGoing) {
    constexpr int slice = 10;
    for (int waited = 0; waited < restMs && keepGoing(); waited += slice)
        QThread::msleep(slice);
}

} // namespace

Advisor::Advisor(QObject* parent)
    : QObject(parent) {
    m_pool.setMaxThreadCount(1); // which has all cores simulate
}

Advisor::~Advisor() {
    ++m_generation;
    m_pool.clear();
    m_pool.waitForDone();
}

void Advisor::ask(const Setup& setup) {
    const int generation = ++m_generation;
    m_pool.clear();
    m_busy = true;
    m_pool.start([this, setup, generation] { answer(setup, generation); });
}

void Advisor::cancel() {
    ++m_generation;
    m_pool.clear();
    m_busy = false;
}

/// `take` changes what is known, on the window's thread.
template <typename Take>
void Advisor::tell(int generation, Take take) {
    QMetaObject::invokeMethod(
        this,
        [this, generation, take = std::move(take)]() mutable {
            if (generation != m_generation)
                return;
            take();
            emit changed();
        },
        Qt::QueuedConnection);
}

/// On the pool's thread.
void Advisor::answer(const Setup& setup, int generation) {
    yieldToTheWindow(leastUrgent); // and so do the threads that it starts
    const KeepGoing keepGoing = [this, generation] { return m_generation == generation; };
    QString fault;
    try {
        tell(generation, [this, advice = predictedAdvice(setup)]() mutable {
            m_advice = std::move(advice);
            m_slowNodes.reset();
            m_fault.clear();
        });
        rest(keepGoing);
        if (isAffordableToSimulate(setup.scenario)
            && (setup.scenario.cluster.workers <= mostSimulatedWorkers
                || isTimingStudy(setup.scenario))) {
            Advice advice = simulatedAdvice(setup, keepGoing);
            tell(generation, [this, advice, slow = ringside::slowNodes(setup, keepGoing)] {
                m_advice = advice;
                m_slowNodes = slow;
            });
            addGoal(advice, keepGoing);
            tell(generation, [this, advice] { m_advice = advice; });
        }
    } catch (const Error& error) {
        fault = QString::fromUtf8(error.what());
    }
    tell(generation, [this, fault] {
        m_fault = fault;
        m_busy = false;
    });
}

} // namespace ringside
