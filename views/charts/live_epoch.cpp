// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/live_epoch.h"

#include "engine/prediction/calibration_cache.h"
#include "engine/record/throughput.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/whole_epoch.h"
#include "views/charts/run_figures.h"
#include "views/portable/moment/run_store.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/number_text.h"
#include "views/scenario/forecast.h"
#include "views/session/measurements.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringside {

namespace {

struct LiveEpochText {
    Q_DECLARE_TR_FUNCTIONS(LiveEpoch)
};

/// Puts the epoch times of one run into words, beside the model's.
class EpochComparison {
public:
    EpochComparison(const RunStore& store, const RunRow& run, const Measurements& measurements)
        : m_isPython(store.scenario().python.has_value())
        , m_kind(run.kind)
        , m_wholeFactor(wholeEpochFactor(store.scenario(), run.samples)) {
        const Scenario& scenario = store.scenario();
        const auto host = !scenario.cluster.emulate && isThisHost(store.host())
            ? measurements.hostProfile(scenario)
            : std::nullopt;
        if (const auto input = modelInputOfRun(scenario, run, host))
            if (const Forecast known = forecast(*input); !known.simulating)
                m_model = known;
    }

    const std::optional<Forecast>& model() const { return m_model; }
    double seconds(const EpochRow& epoch) const {
        return (epoch.end - epoch.begin).seconds() * m_wholeFactor;
    }
    QString nameOf(const Forecast& model) const {
        return m_isPython ? LiveEpochText::tr("built-in") : sourceText(model.source);
    }
    QString text(const QString& subject, double runSeconds) const {
        const QString own = QStringLiteral("%1: %2 %3")
                                .arg(subject, durationText(runSeconds), runKindText(m_kind));
        // Emulated and simulated times of a built-in algorithm are equal by construction.
        if (!m_model
            || (m_model->source == EstimateSource::Simulation && m_kind != RunKind::Measured
                && !m_isPython))
            return own;
        return QStringLiteral("%1, %2 %3 (%4)")
            .arg(own, durationText(m_model->epochSeconds), nameOf(*m_model),
                deviationPercent(runSeconds, m_model->epochSeconds));
    }
    QString text(const EpochRow& epoch) const {
        return text(LiveEpochText::tr("Epoch %1").arg(epoch.epoch + 1), seconds(epoch));
    }

private:
    bool m_isPython;
    RunKind m_kind;
    double m_wholeFactor;
    std::optional<Forecast> m_model;
};

} // namespace

std::optional<double> runningEpochSeconds(const RunStore& store) {
    const std::optional<RunRow>& run = store.run();
    if (!run)
        return std::nullopt;
    const Scenario& scenario = store.scenario();
    const double whole = wholeEpochFactor(scenario, run->samples);
    if (!store.epochs().empty())
        return whole
            * meanEpochSeconds(scenario, *run, store.epochs(), store.end(), store.gradients());
    const bool byRounds = !store.rounds().empty() && !hasSampleEpochs(scenario)
        && !updatesOnArrival(scenario.architecture.kind);
    const double steps = byRounds
        ? static_cast<double>(store.rounds().back().step + 1)
        : static_cast<double>(store.gradients()) / scenario.cluster.workers;
    if (steps < 1)
        return std::nullopt;
    const Time elapsed = byRounds ? store.rounds().back().end : store.now();
    return whole * elapsed.seconds() / steps * static_cast<double>(run->stepsPerEpoch);
}

QString epochReadout(const RunStore& store, const Measurements& measurements) {
    const std::optional<RunRow>& run = store.run();
    const std::optional<double> seconds = runningEpochSeconds(store);
    if (!run || !seconds)
        return {};
    if (wasChangedByHand(store)
        && std::ranges::count(store.changes(), ChangeAction::Depart, &ChangeEvent::action) > 0)
        return LiveEpochText::tr("A worker died, so this run is not comparable with the curves.");
    const EpochComparison comparison(store, *run, measurements);
    if (store.epochs().empty())
        return comparison.text(LiveEpochText::tr("Estimate"), *seconds);
    return store.end() ? comparison.text(LiveEpochText::tr("Mean"), *seconds)
                       : comparison.text(store.epochs().back());
}

Figure epochHistoryFigure(const RunStore& store, const Measurements& measurements) {
    Figure figure;
    figure.title = LiveEpochText::tr("Time per epoch");
    const std::optional<RunRow>& run = store.run();
    if (!run || store.epochs().empty()) {
        figure.emptyText
            = LiveEpochText::tr("Start a run to compare each epoch's time with the prediction.");
        return figure;
    }
    const EpochComparison comparison(store, *run, measurements);
    const ArchitectureKind kind = store.scenario().architecture.kind;
    FigureSeries epochs{.name = runKindText(run->kind),
        .architecture = kind,
        .line = Qt::NoPen,
        .marker = markerOf(kind)};
    for (const EpochRow& epoch : store.epochs())
        epochs.points << QPointF(epoch.epoch + 1, comparison.seconds(epoch));
    constexpr int maxPoints = 200;
    epochs.points = decimated(epochs.points, maxPoints);
    for (const QPointF& point : epochs.points)
        epochs.notes << comparison.text(LiveEpochText::tr("Epoch %1").arg(point.x()), point.y());
    double highest = std::ranges::max(epochs.points, {}, &QPointF::y).y();
    const int planned = store.end() ? 0 : store.scenario().training.epochs;
    figure.x
        = niceAxis(0, std::max({5, planned, static_cast<int>(store.epochs().back().epoch + 1)}), 5);
    figure.x.title = LiveEpochText::tr("epoch");
    epochs.endLabel = epochs.name;
    if (const std::optional<Forecast>& model = comparison.model()) {
        figure.series.push_back({.name = comparison.nameOf(*model),
            .line = Qt::DashLine,
            .points = {{0, model->epochSeconds}, {figure.x.high, model->epochSeconds}}});
        figure.series.back().endLabel = figure.series.back().name;
        highest = std::max(highest, model->epochSeconds);
    }
    figure.series.push_back(std::move(epochs));
    figure.note = epochReadout(store, measurements);
    figure.legend.push_back({figure.note});
    figure.marks = changeMarks(store, LearningClock::Epochs);
    figure.y = niceAxis(0, highest * 1.1, 4);
    figure.subtitle = figure.y.title = LiveEpochText::tr("s per epoch");
    figure.y.label = LiveEpochText::tr("Epoch time (s)");
    return figure;
}

} // namespace ringside
