// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/processor_time.h"
#include "engine/results/evaluator.h"
#include "engine/strategies/replica.h"

#include <QtTest>
#include <sys/resource.h>

#include <algorithm>
#include <chrono>
#include <functional>
#include <thread>

using namespace ringside;

namespace {

/// Whether a thread of this process gives way to the others.
bool anyGivesWay() {
    const QDir threads(QStringLiteral("/proc/self/task"));
    return std::ranges::any_of(
        threads.entryList(QDir::Dirs | QDir::NoDotAndDotDot), [](const QString& id) {
            return getpriority(PRIO_PROCESS, id.toUInt()) > getpriority(PRIO_PROCESS, 0);
        });
}

void until(const std::function<bool()>& condition) {
    while (!condition())
        std::this_thread::sleep_for(std::chrono::milliseconds(1));
}

} // namespace

class EvaluatorTest : public QObject {
    Q_OBJECT
private slots:
    void givesWayWhereTheClockCounts() {
        QVERIFY(!anyGivesWay());
        Scenario scenario;
        scenario.cluster.emulate = false;
        const Evaluator evaluator(scenario, loadData(scenario, Part::Test));
        QTRY_VERIFY(anyGivesWay());
    }
    /// Else it would be epochs behind where all processors are busy, and the accuracy on screen
    /// with it.
    void givesWayNowhereElse() {
        const Scenario scenario;
        Evaluator evaluator(scenario, loadData(scenario, Part::Test));
        evaluator.request({0, {}, 0, initialWeights(scenario), 0});
        until([&] { return !evaluator.take().empty(); });
        QVERIFY(!anyGivesWay());
    }
    /// The evaluator's own thread gets no processor for long where others want it, and a run that
    /// is stopped must end all the same.
    void whoeverWaitsDoesTheWork() {
        constexpr Step requests = 40;
        Scenario scenario;
        scenario.cluster.emulate = false;
        scenario.model.layers = {196, 256, 10};
        Evaluator evaluator(scenario, loadData(scenario, Part::Test));
        const std::vector<float> weights = initialWeights(scenario);
        for (Step step = 0; step < requests; ++step)
            evaluator.request({step, {}, 0, weights, 0});
        const double before = threadSeconds();
        evaluator.wait();
        QVERIFY(threadSeconds() - before > 0.001); // who only sleeps needs a hundredth of it
        const auto results = evaluator.take();
        QCOMPARE(results.size(), std::size_t(requests));
        for (Step step = 0; step < requests; ++step) {
            const auto& result = results[static_cast<std::size_t>(step)];
            QCOMPARE(result.step, step);
            QCOMPARE(result.evaluation.loss, results.front().evaluation.loss);
        }
        evaluator.request({requests, {}, 0, weights, 0});
        evaluator.wait();
        QCOMPARE(evaluator.take().size(), std::size_t(1));
    }
};

QTEST_GUILESS_MAIN(EvaluatorTest)
#include "tst_evaluator.moc"
