// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/sweep/sweep_results.h"

#include "engine/scenario/workload.h"
#include "engine/sweep/sweep_figure.h"
#include "views/portable/scenario/choices.h"
#include "views/portable/words/catalog_words.h"
#include "views/sweep/sweep_words.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

struct SweepFigureText {
    Q_DECLARE_TR_FUNCTIONS(SweepFigure)
};

/// The values of all fields but the first: the columns of a map.
QString restOf(const SweepPlan& plan, const SweepMean& mean) {
    QStringList rest;
    for (std::size_t i = 1; i < mean.values.size(); ++i)
        rest << sweepValueText(plan.axes[i].path, mean.values[i]);
    return rest.join(QStringLiteral(", "));
}

QString restTitle(const SweepPlan& plan) {
    QStringList rest;
    for (std::size_t i = 1; i < plan.axes.size(); ++i)
        rest << sweepFieldTitle(plan.axes[i].path);
    return rest.join(QStringLiteral(", "));
}

std::optional<Estimate> estimateIn(const SweepMean& mean, const std::string& column) {
    const auto found = mean.estimates.find(column);
    return found == mean.estimates.end() ? std::nullopt : std::optional(found->second);
}

} // namespace

QStringList sweepStamps(const SweepResults& results) {
    QStringList kinds;
    for (const auto& [number, row] : results.rows)
        for (std::size_t i = 0; i < runKindIds.size(); ++i)
            if (runKindIds[i] == results.cell(row, "kind"))
                if (const QString kind = runKindText(RunKind(i)); !kinds.contains(kind))
                    kinds << kind;
    QStringList stamps{kinds.join(QStringLiteral(", ")),
        SweepFigureText::tr("%n run(s)", nullptr, int(results.rows.size())),
        SweepFigureText::tr("%n seed(s) each", nullptr, results.plan.repeats),
        supports(results.plan.base, Capability::Epochs) ? wholeEpochText() : QString()};
    if (!results.plan.base.name.empty())
        stamps << QString::fromStdString(results.plan.base.name);
    stamps.removeAll(QString());
    return stamps;
}

std::vector<FigureRun> sweepRuns(const SweepResults& results) {
    std::vector<FigureRun> runs;
    for (const auto& [number, row] : results.rows) {
        const auto cell
            = [&](const char* column) { return QString::fromStdString(results.cell(row, column)); };
        if (cell("outcome") == QStringLiteral("finished"))
            runs.push_back({cell("record"), cell("architecture"), cell("workers").toInt(),
                cell("seed").toULongLong(), {}, cell("weights_sha256")});
    }
    return runs;
}

void tellSource(Figure& figure, const SweepResults& results) {
    constexpr std::size_t longest = 4 << 20; // bytes; a figure that nobody can mail helps nobody
    figure.stamps = sweepStamps(results);
    figure.runs = sweepRuns(results);
    figure.source[QLatin1String(keptPlanName)] = QString::fromStdString(sweepText(results.plan));
    if (const std::string table = sweepTableText(results.plan, results.rows);
        table.size() < longest)
        figure.source[QLatin1String(keptTableName)] = QString::fromStdString(table);
}

Figure sweepMap(const SweepResults& results, const std::string& column) {
    Figure figure;
    figure.title = sweepColumnTitle(column);
    figure.emptyText = SweepFigureText::tr("The chart appears after the first run.");
    if (results.plan.axes.empty())
        return figure;
    FigureMatrix& matrix = figure.matrix;
    matrix.rowTitle = sweepFieldTitle(results.plan.axes.front().path);
    matrix.columnTitle = restTitle(results.plan);
    matrix.unit = sweepColumnTitle(column);
    const SweepAxis& first = results.plan.axes.front();
    for (const std::string& value : first.values)
        matrix.rows << sweepValueText(first.path, value);
    for (const SweepMean& mean : results.means)
        if (!matrix.columns.contains(restOf(results.plan, mean)))
            matrix.columns << restOf(results.plan, mean);
    matrix.values.fill(NAN, matrix.rows.size() * matrix.columns.size());
    bool any = false;
    for (const SweepMean& mean : results.means)
        if (const auto estimate = estimateIn(mean, column)) {
            const auto row = matrix.rows.indexOf(sweepValueText(first.path, mean.values.front()));
            matrix.values[row * matrix.columns.size()
                + matrix.columns.indexOf(restOf(results.plan, mean))]
                = sweepColumnFactor(column) * estimate->mean;
            any = true;
        }
    if (any)
        figure.emptyText.clear();
    else
        matrix = {};
    tellSource(figure, results);
    return figure;
}

} // namespace ringside
