// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/words/catalog_words.h"
#include "views/charts/run_figures.h"
#include "views/figure/figure_fit.h"
#include "views/figure/figure_markers.h"
#include "views/scenario/forecast.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringside {

namespace {

struct StepTimeByWorkersText {
    Q_DECLARE_TR_FUNCTIONS(StepTimeByWorkers)
};

} // namespace

Figure stepTimeByWorkersFigure(const Scenario& scenario, const Measurements& measurements) {
    const ArchitectureKind kind = scenario.architecture.kind;
    const int most = scenario.cluster.workers;
    const Modelled model = modelled(scenario, measurements);
    FigureSeries series{.name = architectureShortName(kind),
        .architecture = kind,
        .line = Qt::DashLine,
        .marker = markerOf(kind),
        .filling = MarkerFilling::None};
    ShownResult subject{.label = series.name};
    for (int workers = 1; workers < 2 * most; workers *= 2)
        if (const std::optional<Forecast> known = forecast(model, kind, std::min(workers, most));
            known && !memoryExcess(known->input.scenario)) {
            series.points << QPointF(std::min(workers, most), known->stepSeconds);
            subject.scenarios.push_back(known->input.scenario);
        }
    Figure figure{.title = StepTimeByWorkersText::tr("Step time vs. workers")};
    if (series.points.isEmpty()) {
        figure.emptyText = StepTimeByWorkersText::tr(
            "This layout does not fit into GPU memory with this many workers or fewer.");
        return figure;
    }
    figure.series = {series};
    figure.subjects = {subject};
    figure.naming.ignored = {"cluster.workers", "seed", "training.steps"};
    figure.legend = {{StepTimeByWorkersText::tr("estimated, where the layout fits"), Qt::DashLine}};
    figure.x = niceAxis(0, most, 6);
    figure.x.title = StepTimeByWorkersText::tr("workers");
    figure.y = fittedAxis(figure.series, Qt::Vertical, {.ticks = 5});
    figure.y.seconds = 1;
    figure.y.title = StepTimeByWorkersText::tr("s per step");
    figure.y.label = StepTimeByWorkersText::tr("Step time (s)");
    return figure;
}

} // namespace ringside
