// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/architectures.h"
#include "views/charts/run_figures.h"
#include "views/moment/stage_words.h"
#include "views/session/run_store.h"
#include "views/words/number_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>

namespace ringside {

namespace {

struct CauseLook {
    WaitCause cause;
    BarFill fill;
};
constexpr std::array<CauseLook, waitCauseCount> causeLooks{{
    {WaitCause::Straggler, BarFill::Diagonal},
    {WaitCause::Link, BarFill::Upright},
    {WaitCause::Hub, BarFill::Dotted},
    {WaitCause::Barrier, BarFill::Crossed},
    {WaitCause::Bubble, BarFill::Level},
    {WaitCause::Compute, BarFill::Pale},
    {WaitCause::Unexplained, BarFill::Empty},
}};

struct TotalsFiguresText {
    Q_DECLARE_TR_FUNCTIONS(TotalsFigures)
};

/// Drops the parts that are nothing anywhere, and makes the legend of the others.
void keepUsedParts(Figure& figure) {
    auto& parts = figure.bars.parts;
    std::erase_if(parts, [](const FigureBarPart& part) {
        return std::none_of(
            part.values.begin(), part.values.end(), [](double value) { return value > 0; });
    });
    for (const FigureBarPart& part : parts)
        figure.legend.push_back({part.name, Qt::NoPen, Marker::None, part.fill, part.letter});
}

/// The worker that was alone last in more than half of the rounds, or -1.
Rank usualLast(const RunTotals& totals) {
    for (std::size_t worker = 0; worker < totals.places.size(); ++worker)
        if (totals.places.size() > 1 && 2 * totals.places[worker].back() > totals.arrivalRounds)
            return Rank(worker);
    return noRank;
}

/// The unit in which the longest of the waits has one to three digits before the dot.
struct WaitUnit {
    double seconds;
    QString word;
};
template <typename Table>
WaitUnit unitFor(const Table& waits) {
    double longest = 0;
    for (const auto& row : waits)
        for (const double seconds : row)
            longest = std::max(longest, seconds);
    if (longest >= 1 || longest == 0)
        return {1, TotalsFiguresText::tr("seconds")};
    return longest >= 1e-3 ? WaitUnit{1e-3, TotalsFiguresText::tr("milliseconds")}
                           : WaitUnit{1e-6, TotalsFiguresText::tr("microseconds")};
}

/// Names the cause if there is only one.
QString waitText(
    const RunTotals& totals, std::size_t rank, Rank last, double waited, double others) {
    const QString seconds = durationText(waited);
    if (Rank(rank) == last && waited < 0.5 * others)
        return TotalsFiguresText::tr("waits %1, last to arrive").arg(seconds);
    const WaitSums& waits = totals.waits[rank];
    const auto most = std::size_t(std::ranges::max_element(waits) - waits.begin());
    return waited > 0 && waits[most].seconds() >= 0.99 * waited
        ? TotalsFiguresText::tr("waits %1: %2").arg(seconds, causeWord(WaitCause(most)))
        : TotalsFiguresText::tr("waits %1").arg(seconds);
}

} // namespace

double longestBar(const FigureBars& bars) {
    double most = 0;
    for (qsizetype row = 0; row < bars.rows.size(); ++row) {
        double sum = 0;
        for (const FigureBarPart& part : bars.parts)
            sum += part.values.value(row, 0);
        const double mark = bars.marks.value(row, NAN);
        most = std::max({most, sum, std::isfinite(mark) ? mark : 0.0});
    }
    return most;
}

bool knowsTotals(const RunTotals* totals) {
    return totals && !totals->waits.empty();
}

Figure waitingFigure(const RunStore& store, const RunTotals* totals) {
    Figure figure;
    figure.title = TotalsFiguresText::tr("Waiting by cause");

    figure.y.title = TotalsFiguresText::tr("node");
    if (!knowsTotals(totals)) {
        figure.emptyText
            = TotalsFiguresText::tr("Start a run to see how long each node waits, and why.");
        return figure;
    }
    figure.subtitle
        = store.end() ? TotalsFiguresText::tr("whole run") : TotalsFiguresText::tr("so far");
    FigureBars& bars = figure.bars;
    bars.rowTitle = TotalsFiguresText::tr("node");
    bars.architecture = store.scenario().architecture.kind;
    for (const CauseLook& look : causeLooks)
        bars.parts.push_back({causeWord(look.cause), waitLetter(look.cause), look.fill, {}});
    std::vector<double> sums;
    for (const WaitSums& waits : totals->waits) {
        const auto rank = sums.size();
        double sum = 0;
        for (std::size_t i = 0; i < causeLooks.size(); ++i) {
            const double seconds = waits[std::size_t(causeLooks[i].cause)].seconds();
            bars.parts[i].values << seconds;
            sum += seconds;
        }
        bars.rows << shortName(Rank(rank), store.scenario().cluster.workers);
        sums.push_back(sum);
    }
    const double mean = std::accumulate(sums.begin(), sums.end(), 0.0) / double(sums.size());
    const Rank last = splitsModel(store.scenario().architecture.kind) ? noRank : usualLast(*totals);
    for (std::size_t rank = 0; rank < sums.size(); ++rank)
        bars.endTexts << waitText(*totals, rank, last, sums[rank], mean);
    keepUsedParts(figure);
    const double most = longestBar(bars);
    figure.x = niceAxis(0, most > 0 ? most : 1, 5);
    figure.x.title = TotalsFiguresText::tr("seconds");
    figure.y.title = TotalsFiguresText::tr("node");
    return figure;
}

Figure blameFigure(const RunStore& store, const RunTotals* totals) {
    Figure figure;
    figure.title = TotalsFiguresText::tr("Who waits for whom");
    if (!knowsTotals(totals)) {
        figure.emptyText = TotalsFiguresText::tr(
            "Start a run to see how long each node waits for each other node.");
        return figure;
    }
    const WaitUnit unit = unitFor(totals->waitedFor);
    figure.subtitle = (store.end() ? TotalsFiguresText::tr("%1 waited, whole run")
                                   : TotalsFiguresText::tr("%1 waited, whole run so far"))
                          .arg(unit.word);
    FigureMatrix& matrix = figure.matrix;
    matrix.rowTitle = TotalsFiguresText::tr("rows: who waited");
    matrix.columnTitle = TotalsFiguresText::tr("columns: for whom");
    matrix.unit = TotalsFiguresText::tr("%1 waited").arg(unit.word);
    const auto nodes = totals->waitedFor.size();
    for (std::size_t rank = 0; rank < nodes; ++rank) {
        matrix.rows << shortName(Rank(rank), store.scenario().cluster.workers);
        for (std::size_t culprit = 0; culprit < nodes; ++culprit) {
            const double seconds = totals->waitedFor[rank][culprit];
            matrix.values << (rank == culprit ? NAN : seconds / unit.seconds);
        }
    }
    matrix.columns = matrix.rows;
    return figure;
}

Figure arrivalFigure(const RunStore& store, const RunTotals* totals) {
    Figure figure;
    figure.title = TotalsFiguresText::tr("Order of arrival");
    if (splitsModel(store.scenario().architecture.kind)) {
        figure.emptyText = TotalsFiguresText::tr(
            "When the model is split, the schedule sets the order in which workers finish.");
        return figure;
    }
    const bool several = store.empty() || store.scenario().cluster.workers > 1;
    if (!totals || totals->arrivalRounds == 0 || !several) {
        figure.emptyText = several
            ? TotalsFiguresText::tr(
                "Start a run to see the order in which workers finish their gradients.")
            : TotalsFiguresText::tr("This chart needs at least two workers.");
        return figure;
    }
    figure.subtitle = QCoreApplication::translate(
        "TotalsFigures", "over %n step(s)", nullptr, int(totals->arrivalRounds));
    FigureMatrix& matrix = figure.matrix;
    matrix.rowTitle = TotalsFiguresText::tr("rows: worker");
    matrix.columnTitle = TotalsFiguresText::tr("columns: finishing position");
    matrix.unit = TotalsFiguresText::tr("steps");
    const auto workers = totals->places.size();
    for (std::size_t worker = 0; worker < workers; ++worker) {
        matrix.rows << shortName(Rank(worker), int(workers));
        matrix.columns << (worker + 1 == workers ? TotalsFiguresText::tr("last")
                : worker == 0                    ? TotalsFiguresText::tr("first")
                                                 : QString::number(worker + 1));
        for (std::size_t place = 0; place < workers; ++place)
            matrix.values << double(totals->places[worker][place]);
    }
    return figure;
}

} // namespace ringside
