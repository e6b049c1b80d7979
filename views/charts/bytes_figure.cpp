// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/catalog/catalog.h"
#include "engine/scenario/topology.h"
#include "engine/theory/model.h"
#include "views/charts/run_figures.h"
#include "views/moment/stage_words.h"
#include "views/session/run_store.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

struct BytesFigureText {
    Q_DECLARE_TR_FUNCTIONS(TotalsFigures)
};

void addFormulaLegend(Figure& figure, const ArchitectureSettings& settings) {
    if (splitsModel(settings.kind)) { // the sum of up to three kinds of traffic
        figure.legend.push_back({.word = BytesFigureText::tr("formula for the busiest worker"),
            .line = Qt::NoPen,
            .tick = true});
        return;
    }
    const bool likeRing = shardsState(settings.kind) && settings.zeroStage < 3;
    const QString traffic = QString::fromUtf8(
        architecture(likeRing ? ArchitectureKind::Ring : settings.kind).traffic);
    figure.legend.push_back({BytesFigureText::tr("formula: %1 per worker per step").arg(traffic),
        Qt::NoPen, Marker::None, {}, {}, true});
    figure.legend.push_back({BytesFigureText::tr("W: gradient size; w: workers")});
    if (traffic.contains(u'f'))
        figure.legend.push_back({BytesFigureText::tr("f: last FSDP unit's fraction of the model")});
    if (traffic.contains(u'H'))
        figure.legend.push_back({BytesFigureText::tr("H: local steps per allreduce")});
}

} // namespace

double closedFormBytes(const Scenario& scenario, std::int64_t samples, Rank rank, double steps) {
    const theory::Constants constants = theory::constantsOf(scenario, samples, 0.001);
    const double worker = theory::predict(scenario.architecture.kind, constants).bytesPerStepWorker;
    if (rank < scenario.cluster.workers)
        return worker * steps;
    const int servers = serverCount(scenario);
    // What all workers push in a step comes back to them as weights, in even shares of the servers.
    return servers > 0 ? worker * scenario.cluster.workers / servers * steps : NAN;
}

Figure bytesFigure(const RunStore& store, const RunTotals* totals) {
    Figure figure;
    figure.title = BytesFigureText::tr("Bytes sent per node");
    if (!knowsTotals(totals)) {
        figure.emptyText = BytesFigureText::tr("Start a run to see the payload sent by each node.");
        return figure;
    }
    const Scenario& scenario = store.scenario();
    const int workers = scenario.cluster.workers;
    double most = 0, steps = 0;
    for (const NodeAccount& account : totals->accounts) {
        most = std::max(most, double(account.bytesSent.value));
        steps = std::max(steps, double(account.gradients));
    }
    const bool large = most >= 1e9;
    const double unit = large ? 1e9 : 1e6;
    figure.subtitle = (store.end() ? BytesFigureText::tr("payload in %1, whole run")
                                   : BytesFigureText::tr("payload in %1, whole run so far"))
                          .arg(large ? QStringLiteral("GB") : QStringLiteral("MB"));
    FigureBars& bars = figure.bars;
    bars.rowTitle = BytesFigureText::tr("node");
    bars.markName = BytesFigureText::tr("theoretical");
    bars.architecture = scenario.architecture.kind;
    FigureBarPart sent{BytesFigureText::tr("sent"), {}, BarFill::Striped, {}};
    for (const NodeAccount& account : totals->accounts) {
        const auto rank = Rank(bars.rows.size());
        bars.rows << shortName(rank, workers);
        sent.values << double(account.bytesSent.value) / unit;
        const double done = rank < workers ? double(account.gradients) : steps;
        const double formula
            = closedFormBytes(scenario, store.run() ? store.run()->samples : 0, rank, done) / unit;
        bars.marks << (formula > 0 ? formula : NAN);
        bars.endTexts << QStringLiteral("%1 %2")
                             .arg(
                                 QLocale().toString(double(account.bytesSent.value) / unit, 'g', 4))
                             .arg(large ? "GB" : "MB");
    }
    bars.parts.push_back(sent);
    figure.legend.push_back(
        {BytesFigureText::tr("sent"), Qt::NoPen, Marker::None, BarFill::Striped});
    addFormulaLegend(figure, scenario.architecture);
    const double length = longestBar(bars);
    figure.x = niceAxis(0, length > 0 ? length : 1, 5);
    figure.x.title = large ? QStringLiteral("GB") : QStringLiteral("MB");
    figure.y.title = BytesFigureText::tr("node");
    return figure;
}

} // namespace ringside
