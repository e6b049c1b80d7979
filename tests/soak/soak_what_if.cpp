// SPDX-License-Identifier: GPL-3.0-or-later
// Time from a slider move to the repainted formula values, on each What if page at 26.6 GB and
// 1,024 workers. Exits with 1 if a 95th percentile exceeds 100 ms.
#include "engine/scenario/presets/workload_presets.h"
#include "engine/scenario/schema/scenario_json.h"
#include "views/explore/explore_window.h"
#include "views/session/measurements.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QSlider>
#include <QTest>

#include <algorithm>
#include <cstdio>

using namespace ringside;

namespace {

/// Sorted, in milliseconds.
std::vector<double> sliderLatencies(ExploreWindow& window, ExploreWindow::Page page) {
    const auto sliders = window.findChildren<QSlider*>();
    QSlider* slider = *std::ranges::find(sliders, QString("Bandwidth"), &QSlider::accessibleName);
    window.setPage(page);
    QTest::qWait(300);
    std::vector<double> times;
    for (int move = 0; move < 20; ++move) {
        QElapsedTimer timer;
        timer.start();
        slider->setValue(slider->value() - 2);
        // The advice is computed on another thread.
        while (page == ExploreWindow::Page::Advice && window.advisor().busy()
            && window.advisor().advice().setup.scenario.cluster != window.scenario().cluster)
            QApplication::processEvents(QEventLoop::WaitForMoreEvents);
        QApplication::processEvents();
        window.repaint();
        times.push_back(double(timer.nsecsElapsed()) / 1e6);
        QTest::qWait(move % 5 == 4 ? 300 : 20); // long pauses let simulations start
    }
    std::ranges::sort(times);
    return times;
}

} // namespace

int main(int argc, char* argv[]) {
    const QApplication application(argc, argv);
    const std::vector<std::pair<const char*, std::vector<std::string>>> cases{
        {"sharded", {}},
        {"hierarchical", {"architecture.kind=hierarchical"}},
        {"flat ring", {"architecture.kind=ring", "cluster.gpus_per_node=null"}},
        {"ps", {"architecture.kind=ps", "cluster.gpus_per_node=null"}},
        {"compute table",
            {"architecture.kind=ring",
                R"(cluster.compute={"kind":"table","seconds":[[1,1.1],[1.2,1]],"repeat_workers":true})"}},
    };
    Scenario base = workloadScenario(workloadNamed("mpt-7b"));
    base.cluster.workers = 1024;
    Measurements none;
    ExploreWindow window(none, {}, {});
    window.resize(1205, 640);
    window.show();
    bool passed = true;
    for (const auto& [name, settings] : cases) {
        window.setScenario(withSettings(base, settings));
        for (int page = 0; const char* title : {"advice", "scaling"}) {
            const std::vector<double> times = sliderLatencies(window, ExploreWindow::Page(page++));
            const double p95 = times[times.size() * 95 / 100 - 1];
            std::printf("%-14s %-10s median %6.1f ms, p95 %6.1f ms, max %6.1f ms\n", name, title,
                times[times.size() / 2], p95, times.back());
            passed = passed && p95 <= 100;
        }
    }
    return passed ? 0 : 1;
}
