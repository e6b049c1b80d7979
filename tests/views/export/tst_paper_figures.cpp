// SPDX-License-Identifier: GPL-3.0-or-later
// Charts at the width of a column. RINGSIDE_LOOK=folder saves them as SVG files.
#include "engine/scenario/presets/cluster_links.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/simulated/simulate.h"
#include "tests/support/numbers.h"
#include "tests/support/timing_report.h"
#include "views/charts/chart_catalog.h"
#include "views/charts/run_figures.h"
#include "views/charts/run_selection.h"
#include "views/charts/what_if_figure.h"
#include "views/figure/figure_export.h"
#include "views/figure/figure_fit.h"
#include "views/figure/line_style.h"
#include "views/portable/moment/run_store.h"
#include "views/session/measurements.h"
#include "views/sweep/sweep_results.h"

#include <QElapsedTimer>
#include <QTemporaryDir>
#include <QTest>

#include <set>

using namespace ringside;

namespace {

Scenario stragglerScenario(ArchitectureKind kind) {
    Scenario scenario = scenarioFromJson(builtInScenarios().front().text);
    scenario.architecture.kind = kind;
    scenario.cluster.stragglers = {{.worker = 3, .factor = 2}};
    scenario.training.epochs = 3;
    return scenario;
}

/// At a coarse scale, because recorded text may move by a fraction of a letter.
double shareOfChangedPixels(const QImage& first, const QImage& second) {
    const QImage a = first.scaledToWidth(100, Qt::SmoothTransformation);
    const QImage b = second.scaledToWidth(100, Qt::SmoothTransformation);
    int changed = 0;
    for (int y = 0; y < a.height(); ++y)
        for (int x = 0; x < a.width(); ++x)
            changed += std::abs(qGray(a.pixel(x, y)) - qGray(b.pixel(x, y))) > 50;
    return double(changed) / (a.width() * a.height());
}

/// Two seeds of three architectures with 2 to 8 workers.
SweepResults workerSweep() {
    SweepPlan plan;
    plan.base = scenarioFromJson(builtInScenarios().front().text);
    plan.base.training.epochs = 1;
    plan.axes = {sweepAxis("architecture.kind=ring,ps,p2p"), sweepAxis("cluster.workers=2,4,8")};
    plan.simulate = true;
    plan.repeats = 2;
    SweepResults results;
    results.setPlan(plan);
    for (const SweepPoint& point : sweepPoints(plan))
        results.rows[point.number] = sweepRow(plan, point, simulate(point.scenario, {}));
    results.means = sweepMeans(plan, results.rows);
    return results;
}

} // namespace

class PaperFiguresTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;
    std::map<QString, Figure> m_figures;

    std::string train(ArchitectureKind kind) {
        const Scenario scenario = stragglerScenario(kind);
        const std::string path = m_folder.filePath(QString::number(int(kind))).toStdString();
        simulate(scenario, {.train = true, .recordPath = path});
        return path;
    }

    void addRunCharts(const std::string& path) {
        RunReader reader(path, RowsRead::All);
        RunStore store;
        store.begin(reader.scenario());
        RunTally tally(reader.scenario());
        readBatches(reader, [&](const RunBatch& batch) {
            store.append(batch);
            tally.add(batch);
        });
        const RunTotals totals = tally.totals();
        for (const ChartInfo& info : charts())
            m_figures[info.id] = makeFigure(
                info.kind, {store.scenario(), store, Measurements(), &totals}, {.equation = false});
    }

    void addWhatIfCharts() {
        const Scenario scenario = stragglerScenario(ArchitectureKind::Ring);
        WhatIfQuestion question{WhatIfRequest({scenario, 0.02}), Slider::Latency};
        for (const WhatIfResult result :
            {WhatIfResult::EpochTime, WhatIfResult::Throughput, WhatIfResult::IdleShare}) {
            question.result = result;
            const WhatIfCurves curves = simulatedCurves(question, formulaCurves(question));
            const CurveAnalysis analysis = analyzeCurves(curves);
            m_figures[QString("what-if-%1").arg(int(result))]
                = whatIfFigure({question, curves.own, &curves, &analysis});
        }
    }

private slots:
    void initTestCase() {
        const std::string ring = train(ArchitectureKind::Ring);
        const std::string eager = train(ArchitectureKind::EagerMajority);
        addRunCharts(eager);
        addWhatIfCharts();
        RunSelection both({ring, eager});
        for (const LearningClock clock : {LearningClock::Seconds, LearningClock::Epochs})
            for (const ChartKind kind : {ChartKind::Accuracy, ChartKind::Loss})
                m_figures[QString("compare-%1-%2").arg(chartInfo(kind).id).arg(int(clock))]
                    = both.figure(kind, {.clock = clock, .target = 0.7});
        m_figures["compare-epochs"] = both.figure(ChartKind::EpochHistory, {});
        m_figures["compare-time"] = both.figure(ChartKind::Waiting, {.perWorker = true});
        const SweepResults sweep = workerSweep();
        m_figures["sweep-workers"] = sweepChart(sweep, "whole_epoch_s", "cluster.workers");
        m_figures["sweep-kinds"] = sweepChart(sweep, "whole_epoch_s", "architecture.kind");
    }

    void thePlotFillsMostOfThePage() {
        const QString folder = qEnvironmentVariable("RINGSIDE_LOOK");
        int checked = 0;
        for (const auto& [name, figure] : m_figures) {
            if (figure.series.empty())
                continue;
            const FigureStyle style = withFittedHeight(figure, withPreset("85mm"));
            const double share = plotShare(figure, style);
            qInfo("%s: %.0f %%", qPrintable(name), 100 * share);
            QVERIFY2(share >= 0.55, qPrintable(name));
            if (!folder.isEmpty())
                QCOMPARE(saveFigure(figure, style, folder + '/' + name + ".svg"), QString());
            ++checked;
        }
        QCOMPARE(checked, 18);
    }

    void noOptionHidesThePlot() {
        int index = 0;
        for (const auto& [name, figure] : m_figures) {
            if (figure.isEmpty())
                continue;
            FigureStyle style = withPreset("85mm");
            QVERIFY2(hasReadablePlot(figure, withFittedHeight(figure, style)), qPrintable(name));
            style.titled = style.stamped = true;
            style.caption = QStringLiteral("A long footnote. ").repeated(12);
            QVERIFY2(hasReadablePlot(figure, withFittedHeight(figure, style)), qPrintable(name));
            for (const auto& [size, points] :
                {std::pair(QSizeF(85, 30), 8.0), {{20, 20}, 8}, {{338.7, 190.5}, 96}}) {
                if (!isSampled(index++, 2))
                    continue;
                style.millimetres = size;
                style.fontPoints = points;
                QVERIFY2(!hasReadablePlot(figure, style), qPrintable(name));
                const FigureStyle readable = withReadablePlot(figure, style);
                QVERIFY2(hasReadablePlot(figure, readable) && readable.fontPoints >= 5,
                    qPrintable(name));
            }
        }
    }

    void thePreviewIsThePictureOfTheFile() {
        const FigureStyle style = withPreset("85mm", {.dotsPerInch = 200});
        qint64 longest = 0;
        for (const auto& [name, figure] : m_figures) {
            QElapsedTimer clock;
            clock.start();
            const QPicture picture = recordFigure(figure, style);
            longest = std::max(longest, clock.elapsed());
            const double different
                = shareOfChangedPixels(rasterizeFigure(picture, style), figureImage(figure, style));
            QVERIFY2(different < 0.005, qPrintable(name + ": " + QString::number(different)));
        }
        reportTiming("figure-preview", double(longest));
    }

    void printedCurvesDifferWithoutColour() {
        int checked = 0;
        for (const auto& [name, figure] : m_figures) {
            std::set<std::vector<double>> looks;
            for (const FigureSeries& series : figure.series)
                if (series.architecture && series.line == Qt::SolidLine && series.width > 1
                    && !series.endLabel.isEmpty()) {
                    const QList<qreal> dashes = dashPattern(figure, series, true);
                    QVERIFY2(looks.emplace(dashes.begin(), dashes.end()).second, qPrintable(name));
                }
            checked += name.startsWith("what-if") && looks.size() > 2;
        }
        QCOMPARE(checked, 3);
    }

    void onlySpreadsheetsGetAByteOrderMark() {
        const FigureTable table{{"series"}, {{QString("100 µs")}}};
        QCOMPARE(tableText(table, CsvReader::Spreadsheet), "\xEF\xBB\xBF" + tableText(table));
        QVERIFY(tableText({{"series"}, {}}, CsvReader::Spreadsheet).startsWith('"'));
    }

    void categoriesGetBarsFromZero() {
        QVERIFY(!m_figures["sweep-workers"].columns);
        QVERIFY(m_figures["sweep-kinds"].columns);
        QCOMPARE(m_figures["sweep-kinds"].y.low, 0.0);
    }

    void identicalRepeatsHaveNoInterval() {
        const Figure& figure = m_figures["sweep-workers"];
        QCOMPARE(figure.series.back().halfIntervals, (QList<double>{0, 0, 0}));
        QVERIFY(std::ranges::none_of(figure.legend, &FigureLegend::whisker));
    }

    void axesEndAtTheData() {
        Figure figure{.x = niceAxis(0, 17, 4), .y = niceAxis(0, 6.5, 4)};
        figure.series.push_back({.points = {{0, 1}, {17, 6.5}}});
        fitAxesToData(figure);
        QCOMPARE(figure.x.high, 17.0);
        QVERIFY(figure.y.high > 6.5 && figure.y.high < 7);
    }
};

QTEST_MAIN(PaperFiguresTest)
#include "tst_paper_figures.moc"
