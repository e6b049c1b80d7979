// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/progress_figure.h"

#include "engine/answer/simulated_result.h"
#include "engine/scenario/equivalence.h"
#include "engine/scenario/whole_epoch.h"
#include "engine/scenario/workload.h"
#include "engine/setup/result_names.h"
#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"
#include "views/charts/live_epoch.h"
#include "views/charts/run_figures.h"
#include "views/charts/run_results.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

struct ProgressText {
    Q_DECLARE_TR_FUNCTIONS(ProgressFigure)
};

double clusterSeconds(const RunStore& store) {
    return std::max(store.now(), store.blockedUntil().value_or(Time{})).seconds();
}

class ProgressChart {
public:
    ProgressChart(const RunResults& results, const RunStore& store)
        : m_results(results)
        , m_store(store)
        , m_setup(*results.tried().shownSetup())
        , m_colour(colourOfSetup(m_setup.scenario)) {
        const std::optional<RunRow>& run = store.run();
        if (!run)
            return;
        m_epochShare = 1 / wholeEpochFactor(store.scenario(), run->samples);
        const PhaseList& phases = store.phases();
        std::size_t first = store.phaseOf(results.step());
        m_isDisrupted = phases[first].isDisrupted();
        while (first > 0 && phases[first - 1].scenario == phases[first].scenario)
            --first; // a fault and its end change no setting
        m_start = {phases[first].begin.seconds(),
            m_epochShare * (epochsBefore(phases[first].begin) - epochsLost(phases[first].begin))};
        m_input = modelInputOfPhase(
            store, {.scenario = phases[first].scenario}, results.measurements());
    }

    Figure figure() {
        m_figure
            = {.title = chartTitle(ChartKind::Progress), .labelsAtEnds = true, .fixedStyles = true};
        const std::optional<double> own = ownSeconds(),
                                    other
            = own && !m_isDisrupted ? baselineSeconds() : std::nullopt;
        if (!own && m_store.epochs().empty())
            return {.title = m_figure.title,
                .emptyText = ProgressText::tr("A run adds a point for each epoch.")};
        setAxes(own.value_or(0));
        std::vector scenarios{m_setup.scenario};
        if (other && m_setup.baseline)
            scenarios.push_back(m_setup.baseline->scenario);
        const ResultNames names = nameResults(scenarios, {.style = NameStyle::Brief});
        if (other)
            addLine(names.names.back(), *other,
                colourOfBaseline(m_setup.scenario, scenarios.back()), 2);
        if (own)
            addLine(!supports(m_setup.scenario, Capability::BuiltInMessages)
                    ? ProgressText::tr("built-in")
                    : m_isDisrupted ? ProgressText::tr("Without faults")
                    : other         ? names.names.front()
                                    : capital(architectureShortName(m_colour.kind)),
                *own, m_colour, 2.4);
        addPoints();
        m_figure.stamps = names.caption;
        if (m_store.epochs().empty()) // without points, the line could be taken for a run
            m_figure.legend.push_back(
                {.word = ProgressText::tr("predicted"), .line = Qt::SolidLine});
        m_figure.legend.push_back({ProgressText::tr("lines: model, with the time per epoch")});
        return std::move(m_figure);
    }

private:
    /// An asynchronous server's steps do not count its epochs, so its last epoch is extrapolated.
    double epochsBefore(Time moment) const {
        const std::vector<EpochRow>& epochs = m_store.epochs();
        const auto next = std::ranges::upper_bound(epochs, moment, {}, &EpochRow::end);
        if (!updatesOnArrival(m_colour.kind) || next == epochs.begin())
            return epochsAt(m_store, moment);
        const EpochRow& last = *std::prev(next);
        return last.epoch + 1
            + std::min(1.0, (moment - last.end).seconds() / (last.end - last.begin).seconds());
    }

    /// An epoch of a fixed number of steps lacks the samples of dead workers. Eager-SGD counts
    /// samples, or else rounds, as its headline does.
    double epochsLost(Time moment) const {
        if (isEager(m_store.scenario().architecture.kind)
            || updatesOnArrival(m_store.scenario().architecture.kind))
            return 0;
        const PhaseList& phases = m_store.phases();
        double lost = 0;
        for (std::size_t index = 0; index < phases.size() && phases[index].begin < moment; ++index)
            if (const auto dead = std::ranges::count(
                    phases[index].disruptions, Disruption::Kind::Dead, &Disruption::kind);
                dead > 0)
                lost += static_cast<double>(dead)
                    * (epochsAt(m_store, std::min(moment, phases.endOf(index)))
                        - epochsAt(m_store, phases[index].begin));
        return lost / m_store.scenario().cluster.workers;
    }

    static std::optional<double> settledSeconds(const std::optional<Forecast>& known) {
        return known && !known->simulating && known->epochSeconds > 0
            ? std::optional(known->epochSeconds)
            : std::nullopt;
    }

    /// The headline's, unless that comes from the run.
    std::optional<double> ownSeconds() const {
        const std::optional<RunRow>& run = m_store.run();
        if (!m_isDisrupted && !(run && run->hasShapedLinks()) && simulationInput(m_setup.scenario))
            return m_results.answer().own.value;
        return settledSeconds(m_input ? forecast(*m_input) : m_results.prediction());
    }

    std::optional<double> baselineSeconds() const {
        const std::optional<Baseline>& baseline = m_setup.baseline;
        const std::optional<ModelInput> input
            = baseline && doSameWork(m_setup.scenario, baseline->scenario)
            ? simulationInput(baseline->scenario)
            : std::nullopt;
        if (!input || !hasStatedTimes(m_setup.scenario))
            return std::nullopt;
        const std::optional<AnswerSide>& side = m_results.answer().baseline;
        return side ? side->value : settledSeconds(forecast(*input));
    }

    /// They hold ten epochs from the last change, so that only the points and the cursor move. They
    /// double when they are full.
    void setAxes(double epochSeconds) {
        const double done
            = m_store.epochs().empty() ? m_start.y() : m_store.epochs().back().epoch + 1;
        double ahead = 10;
        while (std::floor(m_start.y()) + ahead < done + 1)
            ahead *= 2;
        double epochs = std::floor(m_start.y()) + ahead;
        const double planned = m_store.run() ? m_store.epochIndex().expectedEpochs()
                                             : m_setup.scenario.training.epochs;
        epochs = std::max({std::min(epochs, std::ceil(planned)), done, 1.0});
        m_figure.y = niceAxis(0, epochs, static_cast<int>(std::min(epochs, 4.0)));
        m_figure.y.title = ProgressText::tr("Epochs");
        m_figure.y.high = epochs;
        const double predicted = m_start.x() + (epochs - m_start.y()) * epochSeconds;
        m_figure.x = niceAxis(0, std::max(predicted, clusterSeconds(m_store)), 12);
        if (predicted >= clusterSeconds(m_store))
            m_figure.x.high = predicted;
        m_figure.x.seconds = 1;
        m_figure.x.title = ProgressText::tr("Cluster time (s)");
    }

    void addLine(
        const QString& name, double epochSeconds, const SetupColour& colour, double width) {
        const double span = std::min(
            m_figure.x.high - m_start.x(), (m_figure.y.high - m_start.y()) * epochSeconds);
        const QString label = QStringLiteral("%1: %2").arg(name, durationText(epochSeconds));
        m_figure.series.push_back({.name = label,
            .endLabel = QStringLiteral("%1: %2").arg(
                name, ProgressText::tr("%1 each").arg(durationText(epochSeconds))),
            .architecture = colour.kind,
            .width = width,
            .strength = colour.isFaint ? SetupColour::faintStrength : 1,
            .points = {m_start,
                {std::min(m_start.x() + span, m_figure.x.high), m_start.y() + span / epochSeconds}},
            .variant = colour.variant});
    }

    void addPoints() {
        constexpr int maxPoints = 200;
        const std::optional<RunRow>& run = m_store.run();
        if (!run)
            return;
        m_figure.marks = changeMarks(m_store, LearningClock::Seconds);
        QList<QPointF> points;
        for (const EpochRow& epoch : m_store.epochs())
            points << QPointF(
                epoch.end.seconds(), m_epochShare * (epoch.epoch + 1 - epochsLost(epoch.end)));
        if (points.isEmpty())
            return;
        m_figure.series.push_back({.name = runKindText(run->kind),
            .architecture = m_colour.kind,
            .line = Qt::NoPen,
            .marker = Marker::Circle,
            .points = decimated(points, maxPoints),
            .variant = m_colour.variant});
        m_figure.legend.push_back({ProgressText::tr("points: %1").arg(runKindText(run->kind))});
    }

    const RunResults& m_results;
    const RunStore& m_store;
    const ComparedSetup& m_setup;
    SetupColour m_colour;
    double m_epochShare = 1; ///< of the data set, since an epoch drops its incomplete last batch
    bool m_isDisrupted = false;
    QPointF m_start;
    std::optional<ModelInput> m_input;
    Figure m_figure;
};

/// Keeps two epochs before the change, which show the former slope.
void zoomToLastChange(Figure& figure) {
    if (figure.series.size() < 2 || figure.series.back().marker == Marker::None)
        return;
    const double first = std::floor(figure.series.front().points.front().y()) - 2;
    const QList<QPointF>& points = figure.series.back().points;
    const auto kept = std::ranges::lower_bound(points, first, {}, &QPointF::y);
    if (first < 1 || kept == points.end())
        return;
    figure.x.low = kept->x();
    figure.y.low = first;
    figure.y.step = 1;
}

} // namespace

std::optional<Figure> progressOfSetups(RunResults& results, const ChartChoice&) {
    static const RunStore noRun;
    return ProgressChart(results, results.showsRun() ? results.session().store() : noRun).figure();
}

void fitProgress(Figure& figure, RunResults& results, PanelSize size) {
    for (FigureSeries& series : figure.series)
        if (const qsizetype colon = series.endLabel.lastIndexOf(u": "); colon >= 0)
            series.endLabel.replace(colon, 2, u'\n');
    std::erase_if(figure.legend,
        [](const FigureLegend& entry) { return !entry.isNote(); }); // the footer has the key
    figure.y.title.clear(); // the tab names it
    figure.isCompact = true;
    if (size == PanelSize::Normal)
        zoomToLastChange(figure);
    if (results.session().state() == SessionState::Idle)
        return;
    const double now = clusterSeconds(results.session().store());
    const bool hasSpace = now - figure.x.low < 0.6 * (figure.x.high - figure.x.low);
    figure.marks.push_back({now, hasSpace ? ProgressText::tr("now") : QString()});
}

} // namespace ringside
