// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/workload.h"
#include "views/charts/run_figures.h"
#include "views/portable/moment/run_store.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>
#include <cmath>
#include <numeric>

namespace ringside {

namespace {

constexpr int mostRows = 12;

struct StepTimeFigureText {
    Q_DECLARE_TR_FUNCTIONS(StepTimeFigure)
};

QList<double> durations(const std::vector<RoundRow>& rounds) {
    QList<double> milliseconds;
    for (std::size_t i = 0; i < rounds.size(); ++i) {
        const Time begin = i > 0 ? rounds[i - 1].end : rounds[i].begin;
        milliseconds << std::max(0.0, (rounds[i].end - begin).seconds() * 1e3);
    }
    return milliseconds;
}

} // namespace

Figure stepTimeFigure(const RunStore& store) {
    Figure figure;
    figure.title = StepTimeFigureText::tr("Step times");
    if (store.rounds().empty()) {
        figure.emptyText = StepTimeFigureText::tr("Start a run to see a histogram of step times.");
        return figure;
    }
    const bool hasSetup
        = workloadOf(store.scenario()) == Workload::Script && store.rounds().size() > 1;
    const QList<double> times = durations(store.rounds()).mid(hasSetup ? 1 : 0);
    const auto [least, most] = std::minmax_element(times.begin(), times.end());
    const double mean = std::accumulate(times.begin(), times.end(), 0.0) / double(times.size());
    const FigureAxis classes
        = niceAxis(*least, std::max(*most, *least + std::max(1e-6, 1e-3 * mean)), mostRows - 1);
    const auto rows = std::max(1, int(std::lround((classes.high - classes.low) / classes.step)));
    const int digits = std::max(0, int(std::ceil(-std::log10(classes.step) - 1e-9)));
    FigureBars& bars = figure.bars;
    bars.rowTitle = StepTimeFigureText::tr("step time (ms)");
    bars.architecture = store.scenario().architecture.kind;
    FigureBarPart rounds{StepTimeFigureText::tr("steps"), {}, BarFill::Hue, {}};
    rounds.values = QList<double>(rows, 0);
    for (const double time : times) {
        const int row = int((time - classes.low) / classes.step);
        ++rounds.values[std::clamp(row, 0, rows - 1)];
    }
    for (int row = 0; row < rows; ++row) {
        const double low = classes.low + row * classes.step;
        bars.rows << QStringLiteral("%1 – %2 ms")
                         .arg(QLocale().toString(low, 'f', digits))
                         .arg(QLocale().toString(low + classes.step, 'f', digits));
        const double share = 100 * rounds.values[row] / double(times.size());
        bars.endTexts << (rounds.values[row] > 0
                ? QStringLiteral("%1 %").arg(QLocale().toString(share, 'f', 1))
                : QString());
    }
    bars.parts.push_back(rounds);
    figure.subtitle
        = (hasSetup ? StepTimeFigureText::tr("histogram without the first step; mean %1 ms")
                    : StepTimeFigureText::tr("histogram; mean %1 ms"))
              .arg(QLocale().toString(mean, 'g', 4));
    figure.legend.push_back(
        {StepTimeFigureText::tr("steps"), Qt::NoPen, Marker::None, BarFill::Hue});
    figure.x = niceAxis(0, *std::max_element(rounds.values.begin(), rounds.values.end()), 5);
    figure.x.title = StepTimeFigureText::tr("steps");
    figure.y.title = bars.rowTitle;
    figure.y.label = StepTimeFigureText::tr("Step time");
    return figure;
}

} // namespace ringside
