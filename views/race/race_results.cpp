// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/race/race_results.h"

#include "engine/scenario/equal_work.h"
#include "views/charts/run_figures.h"
#include "views/portable/scenario/choices.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/number_text.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>
#include <cmath>
#include <limits>

namespace ringside {

namespace {

struct RaceText {
    Q_DECLARE_TR_FUNCTIONS(RaceText)
};

QString finishText(const Racer& racer, const Racer& first, FinishLine line, double target) {
    if (racer.state != RacerState::Done)
        return racer.reason;
    if (isTimingStudy(racer.scenario))
        return RaceText::tr("%1 samples in %2")
            .arg(countText(racer.samples), raceTimeText(racer.seconds));
    const bool loss = isRaceOfLoss(racer.scenario);
    const QString quality = racer.evaluations.empty()
        ? QStringLiteral("–")
        : raceQualityText(qualityOf(racer.evaluations.back(), loss), loss);
    if (line == FinishLine::QualityPerEpoch)
        return RaceText::tr("%1 after epoch %2").arg(quality).arg(racer.epochs.size());
    const bool toTarget = line == FinishLine::TimeToTarget;
    const auto secondsOf = [&](const Racer& run) {
        return toTarget ? secondsToTarget(run, target, loss) : std::optional(run.seconds);
    };
    const auto seconds = secondsOf(racer), reference = secondsOf(first);
    if (!seconds)
        return RaceText::tr("missed the target; ended at %1").arg(quality);
    QString text
        = (loss ? RaceText::tr("loss %1 in %2") : RaceText::tr("%1 accuracy in %2"))
              .arg(toTarget ? raceQualityText(target, loss) : quality, raceTimeText(*seconds));
    if (&racer != &first && first.state == RacerState::Done && reference && *seconds > 0)
        text += u' '
            + RaceText::tr("(speedup %1×)").arg(QLocale().toString(*reference / *seconds, 'f', 2));
    return text;
}

void addRacer(Figure& figure, const Racer& racer, const QList<QPointF>& points) {
    if (points.isEmpty())
        return;
    const QString name = architectureShortName(racer.kind);
    figure.series.push_back({.name = name,
        .endLabel = name,
        .architecture = racer.kind,
        .line = Qt::PenStyle(Qt::SolidLine + figure.series.size()),
        .marker = points.size() > 16 ? Marker::None : markerOf(racer.kind),
        .points = points});
    figure.stamps = QStringList{workersText(racer.scenario.cluster.workers),
        networkText(racer.scenario), stragglerText(racer.scenario)};
    figure.runs.push_back(figureRun(
        racer.record.toStdString(), racer.scenario, racer.startedAt, racer.weightsSha256));
}

void fitRaceAxes(Figure& figure, bool yFromZero, bool wholeX) {
    figure.emptyText.clear();
    double right = 1e-6, high = 1e-6, low = yFromZero ? 0 : std::numeric_limits<double>::max();
    for (const FigureSeries& series : figure.series)
        for (const QPointF& point : series.points) {
            right = std::max(right, point.x());
            low = std::min(low, point.y());
            high = std::max(high, point.y());
        }
    figure.x = wholeX && right <= 8
        ? FigureAxis{{}, 0, std::max(1.0, right), 1, QStringLiteral("%.0f")}
        : niceAxis(0, right, 7);
    figure.y = niceAxis(low, high, 5);
}

} // namespace

QString raceQualityText(double quality, bool loss) {
    return loss ? QLocale().toString(quality, 'g', 4)
                : RaceText::tr("%1 %").arg(QLocale().toString(100 * quality, 'f', 1));
}

QString raceTimeText(double seconds) {
    return QLocale().toString(seconds, 'f', seconds < 1 ? 3 : 2) + QStringLiteral(" s");
}

QString raceSummary(const std::vector<Racer>& racers, FinishLine line, double target) {
    QStringList parts;
    for (const Racer& racer : racers)
        parts << QStringLiteral("%1: %2").arg(capital(architectureShortName(racer.kind)),
            finishText(racer, racers.front(), line, target));
    return parts.join(QStringLiteral("  ·  "));
}

QString raceWarning(const std::vector<Racer>& racers) {
    QStringList rates, warnings;
    std::vector<std::int64_t> samples;
    for (const Racer& racer : racers) {
        rates << QStringLiteral("%1 %2")
                     .arg(architectureShortName(racer.kind))
                     .arg(QLocale().toString(effectiveRate(racer.scenario), 'g', 3));
        if (racer.state == RacerState::Done)
            samples.push_back(racer.samples);
    }
    if (!racers.empty() && ratesDiffer(racers))
        warnings << RaceText::tr(
            "Effective learning rates differ (%1), so accuracies are not directly comparable.")
                        .arg(rates.join(QStringLiteral(", ")));
    if (!samples.empty() && isUnequalWork(std::ranges::min(samples), std::ranges::max(samples)))
        warnings << RaceText::tr(
            "The runs processed different numbers of samples, so their times and "
            "accuracies are not directly comparable.");
    return warnings.join(u' ');
}

Figure raceWaitFigure(const std::vector<Racer>& racers) {
    Figure figure;
    figure.title = RaceText::tr("Waiting per worker");
    figure.emptyText = RaceText::tr("Shows how long each worker waits in total.");
    for (const Racer& racer : racers) {
        QList<QPointF> points;
        for (const NodeAccount& account : racer.accounts)
            if (points.size() < racer.scenario.cluster.workers)
                points << QPointF(double(points.size()), account.wait.seconds());
        addRacer(figure, racer, points);
    }
    if (figure.isEmpty())
        return figure;
    fitRaceAxes(figure, true, true);
    QStringList workers;
    for (FigureSeries& series : figure.series) {
        series.line = Qt::NoPen;
        series.marker = Marker::Square;
        series.filling = MarkerFilling((&series - figure.series.data()) % 3); // for greyscale
        while (workers.size() < series.points.size())
            workers << QStringLiteral("W%1").arg(workers.size());
    }
    figure.columns = true;
    figure.x = namedAxis(workers);
    figure.x.title = RaceText::tr("worker");
    figure.y.format += QStringLiteral(" s");
    figure.y.title = RaceText::tr("seconds");
    figure.y.label = RaceText::tr("Waiting time (s)");
    return figure;
}

Figure raceQualityFigure(const std::vector<Racer>& racers, FinishLine line, double target) {
    const bool loss = !racers.empty() && isRaceOfLoss(racers.front().scenario);
    const bool epochs = line == FinishLine::QualityPerEpoch;
    const double scale = loss ? 1 : 100;
    Figure figure;
    figure.title = loss ? RaceText::tr("Test loss") : RaceText::tr("Test accuracy");
    figure.emptyText = RaceText::tr("Appears after the first epoch.");
    for (const Racer& racer : racers) {
        QList<QPointF> points;
        for (const EvaluationRow& row : racer.evaluations)
            if (std::isfinite(qualityOf(row, loss)))
                points << QPointF(
                    epochs ? double(row.epoch) : row.at.seconds(), scale * qualityOf(row, loss));
        addRacer(figure, racer, points);
    }
    if (figure.isEmpty())
        return figure;
    fitRaceAxes(figure, loss, epochs);
    if (line == FinishLine::TimeToTarget && target > 0) {
        figure.series.push_back({.name = RaceText::tr("Target"),
            .endLabel = RaceText::tr("Target"),
            .width = 1,
            .points = {{0, scale * target}, {figure.x.high, scale * target}}});
        fitRaceAxes(figure, loss, epochs);
    }
    figure.x.title = epochs ? RaceText::tr("epochs") : RaceText::tr("cluster time");
    figure.x.label = epochs ? QString() : RaceText::tr("Cluster time (s)");
    figure.y.label = loss ? QString() : RaceText::tr("Test accuracy (%)");
    figure.y.title = figure.title;
    figure.y.format += QLatin1String(loss ? "" : " %%");
    return figure;
}

} // namespace ringside
