// SPDX-License-Identifier: GPL-3.0-or-later
// What a report draws and copies.
#include "engine/base/error.h"
#include "engine/base/export_file.h"
#include "engine/compare/run_comparison.h"
#include "engine/export/export_data.h"
#include "engine/results/metric_table.h"
#include "engine/scenario/schema/scenario_json.h"
#include "views/charts/run_figures.h"
#include "views/compare/comparison_figures.h"
#include "views/explain/residual_figure.h"
#include "views/figure/figure_caption.h"
#include "views/figure/figure_export.h"
#include "views/report/report_folder.h"
#include "views/report/report_page.h"

#include <QDir>
#include <QFileInfo>
#include <QTextDocumentFragment>

#include <set>

namespace ringside {

namespace {

FigureStyle styleOf(const char* preset, FigureLook look) {
    return withPreset(QLatin1String(preset), {.dotsPerInch = 150, .look = look}); // for slides
}

QString captionOf(const ChartInfo& info, const Figure& figure) {
    return QStringLiteral("%1. %2").arg(QString::fromUtf8(info.summary), figureCaption(figure));
}

} // namespace

/// Its folder is made where it is missing.
QString ReportFolder::path(const QString& name) const {
    const QString path = m_work->filePath(name);
    QDir().mkpath(QFileInfo(path).path());
    return path;
}

void ReportFolder::writeText(const QString& name, const QByteArray& text) const {
    writeFile(path(name).toStdString(), m_redactor.redacted(text.toStdString()));
}

/// `name`: from the report's folder.
void ReportFolder::addFigure(ReportPage& page, const QString& name, const Figure& figure,
    const QString& caption, bool forPapers) {
    static const FigureStyle paper = styleOf("175mm", FigureLook::Paper),
                             slide = styleOf("slide", FigureLook::Slide);
    if (figure.isEmpty())
        return;
    QStringList endings{QStringLiteral("svg")};
    if (forPapers)
        endings << QStringLiteral("pdf") << QStringLiteral("png") << QStringLiteral("csv");
    for (const QString& ending : endings) {
        requireGoing();
        const FigureStyle style = withReadablePlot(
            figure, withFittedHeight(figure, ending == QStringLiteral("png") ? slide : paper));
        const QString file = path(QStringLiteral("%1.%2").arg(name, ending));
        if (const QString fault = saveFigure(figure, style, file); !fault.isEmpty())
            throw FileError(fault.toStdString());
    }
    page.figure(
        forPapers ? name : QFileInfo(name).fileName(), figure.title, caption, endings.mid(1));
    m_names << name;
}

void ReportFolder::addCharts(ReportPage& page, const Run& run, std::span<const ChartInfo> kinds) {
    const RunTotals totals = run.tally->totals();
    ChartChoice choice;
    choice.architectures = measuredArchitectures(run.scenario(), m_measurements);
    for (const ChartInfo& info : kinds) {
        const Figure figure
            = makeFigure(info.kind, {run.scenario(), run.store, m_measurements, &totals}, choice);
        addFigure(page, run.placeOf(single() ? "figures/" : "") + QLatin1String(info.id), figure,
            captionOf(info, figure), single());
    }
}

/// What shows several runs in one picture.
void ReportFolder::addJointCharts(ReportPage& page) {
    const Run& first = *m_runs.front();
    ChartChoice choice;
    choice.architectures = measuredArchitectures(first.scenario(), m_measurements);
    std::set<std::pair<ArchitectureKind, int>> compared;
    for (const auto& run : m_runs) // of repeats one curve, the newest
        if (const auto key
            = std::pair(run->scenario().architecture.kind, run->scenario().cluster.workers);
            compared.insert(key).second && run != m_runs.front())
            choice.compared.push_back({key.first, key.second});
    for (const ChartKind kind : {ChartKind::EpochTime, ChartKind::Accuracy, ChartKind::Loss}) {
        const Figure figure
            = makeFigure(kind, {first.scenario(), first.store, m_measurements}, choice);
        if (figure.runs.size() > 1)
            addFigure(page, QStringLiteral("figures/") + QLatin1String(chartInfo(kind).id), figure,
                captionOf(chartInfo(kind), figure));
    }
}

/// Of two runs; more are compared by the table.
void ReportFolder::addComparison(ReportPage& page) {
    if (m_runs.size() != 2)
        return;
    requireGoing();
    const RunComparison both
        = compareRuns(readComparedRun(m_runs[0]->file), readComparedRun(m_runs[1]->file));
    const auto add = [&](const char* name, const Figure& figure) {
        addFigure(page, QStringLiteral("figures/compared-") + QLatin1String(name), figure,
            QStringLiteral("%1 (A) and %2 (B). Scenario: %3.")
                .arg(m_runs[0]->fileName(), m_runs[1]->fileName(),
                    figure.stamps.join(QStringLiteral("; "))));
    };
    const NamedRuns runs = namedRuns(both);
    add("accuracy", comparisonFigure(ComparisonChart::Quality, runs));
    add("loss", comparisonFigure(ComparisonChart::Loss, runs));
    add("time", comparisonFigure(ComparisonChart::StepTimePerWorker, runs));
    add("epochs", comparisonFigure(ComparisonChart::EpochTime, runs));
}

/// One batch time is fitted to all runs, as the example of how not to validate.
void ReportFolder::explainRuns() {
    if (m_request.calibration.empty())
        return;
    std::vector<Residuals> found;
    for (const auto& run : m_runs) {
        requireGoing();
        found.push_back(
            residualsOf(run->file, calibrationFromFile(m_request.calibration, run->scenario())));
    }
    fitCompute(found);
    for (std::size_t place = 0; place < found.size(); ++place)
        m_runs[place]->gap = std::move(found[place]);
}

void ReportFolder::addGap(ReportPage& page, const Run& run) {
    if (run.gap)
        addFigure(page, run.placeOf(single() ? "figures/residuals" : "residuals"),
            residualFigure(*run.gap),
            QTextDocumentFragment::fromHtml(residualText(*run.gap)).toPlainText().simplified(),
            single());
}

void ReportFolder::addSweep(ReportPage& page) {
    if (m_request.sweep.empty())
        return;
    const QString folder = QString::fromStdString(m_request.sweep);
    const SweepResults results = sweepResults(folder);
    if (!results.fault.empty())
        throw FileError(results.fault);
    if (results.rows.empty())
        throw FileError(m_request.sweep + " contains no finished run yet.");
    m_redactor.addPathsIn(sweepText(results.plan));
    page.heading(QStringLiteral("Sweep"));
    const QString repeats
        = QStringLiteral("%1 of %2 runs have finished (%3 planned per configuration). The figures "
                         "show 95 % confidence intervals (Student's t).")
              .arg(results.rows.size())
              .arg(results.runs)
              .arg(results.plan.repeats);
    const auto add = [&](const char* name, const Figure& figure) {
        addFigure(page, QStringLiteral("figures/sweep-") + QLatin1String(name), figure, repeats);
    };
    const char* const time = leadingTimeColumn(results.plan.base);
    if (!results.plan.axes.empty())
        add("epoch-time", sweepChart(results, time, results.plan.axes.back().path));
    add("epoch-time-map", sweepMap(results, time));
    add("accuracy-map", sweepMap(results, "test_accuracy"));
    add("speed-quality", speedAccuracyFigure(results));
    writeText(QStringLiteral("data/sweep-means.csv"),
        QByteArray::fromStdString(sweepMeansText(results.plan, results.means)));
    writeText(
        QStringLiteral("data/sweep.json"), QByteArray::fromStdString(sweepText(results.plan)));
    writeText(QStringLiteral("data/sweep.csv"),
        QByteArray::fromStdString(sweepTableText(results.plan, results.rows)));
}

void ReportFolder::addData(ReportPage& page, const Run& run) const {
    const QString folder = run.placeOf("data/");
    writeText(folder + QStringLiteral("scenario.json"),
        QByteArray::fromStdString(scenarioToText(run.scenario())));
    for (const char* what : {"nodes", "epochs"}) {
        requireGoing();
        exportData(what, run.file,
            path(folder + QLatin1String(what) + QStringLiteral(".csv")).toStdString());
    }
    page.heading(QStringLiteral("Data"));
    page.paragraph(QStringLiteral(
        "The data folder contains the scenario and tables of results per node and per epoch. To "
        "export steps, waits or events from the run file, use a command such as:"));
    page.commands({QStringLiteral("ringside-cli export %1 --what rounds --to rounds.csv")
                       .arg(shellWord(run.fileName().toStdString()))});
}

} // namespace ringside
