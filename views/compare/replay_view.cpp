// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/compare/replay_view.h"

#include "views/compare/race_clock.h"
#include "views/compare/variant_lane.h"
#include "views/figure/chart_panel.h"
#include "views/widgets/enlarge_area.h"
#include "views/widgets/fold_area.h"

#include <QBoxLayout>
#include <QComboBox>

#include <cmath>

namespace ringside {

ReplayView::ReplayView(const Comparison& comparison, RaceClock* clock)
    : m_comparison(comparison)
    , m_clock(clock)
    , m_laneRow(new QHBoxLayout) {
    auto* chartRow = new QWidget;
    auto* charts = new QHBoxLayout(chartRow);
    charts->setContentsMargins({});
    for (std::size_t index = 0; index < m_charts.size(); ++index) {
        m_charts[index] = new ChartPanel;
        m_charts[index]->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
        QComboBox* choice = m_choices[index] = new QComboBox;
        choice->setObjectName(QStringLiteral("compact"));
        choice->setAccessibleName(tr("Chart %1").arg(index + 1));
        choice->setSizeAdjustPolicy(QComboBox::AdjustToContents);
        connect(choice, &QComboBox::currentIndexChanged, this, [this, index](int entry) {
            m_wanted[index] = m_offered[std::size_t(entry)];
            drawCharts();
        });
        m_charts[index]->replaceTitle(choice);
        charts->addWidget(m_charts[index], 1);
    }
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->addWidget(new FoldArea(m_laneRow, chartRow,
        {.direction = QBoxLayout::TopToBottom,
            .spacing = 6,
            .primaryStretch = 65,
            .secondaryStretch = 35,
            .minLengthInEm = 32,
            .secondaryHeightInEm = 16}));

    m_redraw.setSingleShot(true);
    m_redraw.setInterval(250);
    connect(&m_redraw, &QTimer::timeout, this, [this] {
        updateClock();
        drawCharts();
    });
    connect(clock, &RaceClock::moved, this, &ReplayView::showTime);
}

void ReplayView::addLane() {
    VariantLane* lane = m_lanes.emplace_back(new VariantLane);
    lane->setTheme(m_theme);
    lane->setShowsTimeline(!m_presenting);
    connect(lane, &VariantLane::grown, this, [this] {
        if (!m_redraw.isActive())
            m_redraw.start();
    });
    connect(lane, &VariantLane::timeChosen, this, [this](double seconds) {
        m_clock->setPlaying(false);
        m_clock->seek(seconds);
    });
    connect(lane, &VariantLane::rangeChosen, this, [this](AxisRange range) {
        m_range = range;
        m_clock->seek(std::clamp(m_clock->seconds(), range.from, range.to));
    });
    QFrame* panel = enlargeablePanel(lane);
    panel->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_laneRow->addWidget(panel, 1);
}

void ReplayView::setTheme(const Theme& theme) {
    m_theme = theme;
    for (VariantLane* lane : m_lanes)
        lane->setTheme(theme);
    for (ChartPanel* chart : m_charts)
        chart->setTheme(theme);
}

void ReplayView::setPresenting(bool presenting) {
    m_presenting = presenting;
    if (EnlargeArea* area = EnlargeArea::around(this))
        area->restore();
    for (VariantLane* lane : m_lanes)
        lane->setShowsTimeline(!presenting);
    m_charts[1]->setVisible(!presenting);
    m_charts[0]->setLargeText(presenting);
}

void ReplayView::setCharts(const std::array<OfferedChart, 2>& charts) {
    m_wanted = charts;
    offerCharts();
}

void ReplayView::offerCharts() {
    m_offered = offeredCharts(m_scenarios);
    int taken = -1;
    for (std::size_t index = 0; index < m_choices.size(); ++index) {
        QComboBox* choice = m_choices[index];
        const QSignalBlocker quiet(choice);
        choice->clear();
        for (const OfferedChart& chart : m_offered)
            choice->addItem(chart.title());
        const auto wanted = std::ranges::find(m_offered, m_wanted[index]);
        taken = wanted != m_offered.end() ? int(wanted - m_offered.begin()) : taken == 0 ? 1 : 0;
        choice->setCurrentIndex(taken);
    }
    drawCharts();
}

void ReplayView::setTarget(double target) {
    m_target = target;
    drawCharts();
}

void ReplayView::setFirstStep(Step step) {
    m_firstStep = step;
    m_range = {0, 0};
    updateClock();
    m_clock->seek(0);
    drawCharts();
}

void ReplayView::refresh() {
    const std::vector<Comparison::Entry>& entries = m_comparison.entries();
    const std::size_t count = std::min(entries.size(), Comparison::maxReplayed);
    if (EnlargeArea* area = EnlargeArea::around(this); area && count != m_lanes.size())
        area->restore();
    while (m_lanes.size() < count)
        addLane();
    for (; m_lanes.size() > count; m_lanes.pop_back())
        delete m_lanes.back()->parentWidget();
    const std::vector<Scenario> scenarios = m_comparison.scenarios();
    std::vector<int> ids;
    for (std::size_t index = 0; index < count; ++index) {
        const RunSetRow* row = m_comparison.row(index);
        m_lanes[index]->setRun(entries[index], row, sideBySideContext(scenarios, index));
        const auto& run = entries[index].run;
        ids.push_back(row ? row->id : 0);
        ids.push_back(run && run->phase() ? int(run->phaseIndex) : -1);
    }
    if (std::exchange(m_scenarios, scenarios) != scenarios)
        offerCharts();
    if (std::exchange(m_rowIds, ids) != ids)
        setFirstStep(m_firstStep);
    else if (!m_redraw.isActive())
        m_redraw.start();
}

void ReplayView::present(int direction) {
    const double from = m_clock->destination();
    std::optional<double> nearest;
    for (const VariantLane* lane : m_lanes)
        if (const auto stop = lane->stopBeside(from, direction);
            stop && (!nearest || std::abs(*stop - from) < std::abs(*nearest - from)))
            nearest = stop;
    m_clock->setPlaying(false);
    if (nearest)
        m_clock->glideTo(*nearest);
}

/// Curves end where the slowest of the growing runs has got to.
ChartRuns ReplayView::chartRuns() const {
    double recorded = std::numeric_limits<double>::max();
    for (const VariantLane* lane : m_lanes)
        if (lane->isGrowing())
            recorded = std::min(recorded, lane->recordedSeconds());
    ChartRuns runs;
    for (const VariantLane* lane : m_lanes)
        if (ChartRun run = lane->chartRun(); run.results) {
            run.until = run.origin + recorded;
            runs.push_back(std::move(run));
        }
    return runs;
}

/// A fork and its original start together, at the fork. A changed run starts with its phase.
void ReplayView::alignLanes() {
    const ChartRuns runs = chartRuns();
    double start = 0;
    for (const ChartRun& named : runs)
        start = std::max(start, forkSeconds(runs, named));
    for (VariantLane* lane : m_lanes) {
        const ChartRun named = lane->chartRun();
        const double shift = named.results ? forkSeconds(runs, named) : 0;
        const Step before = shift > 0 ? roundsBefore(*named.results) : 0;
        lane->setOrigin(std::max({named.results ? start - shift : 0,
            lane->stepStart(m_firstStep - before), lane->phaseStart()}));
    }
}

/// The clock runs to the end of the longest run, but never past a run that is still growing.
void ReplayView::updateClock() {
    alignLanes();
    constexpr double unlimited = std::numeric_limits<double>::max();
    double end = 0, step = 0, limit = unlimited;
    for (const VariantLane* lane : m_lanes) {
        end = std::max(end, lane->recordedSeconds());
        step = std::max(step, lane->stepSeconds());
        if (lane->isGrowing())
            limit = std::min(limit, lane->recordedSeconds());
    }
    end = std::min(end, limit);
    constexpr double stepsShown = 2.05;
    if (end > 0 && m_range.span() <= 0)
        m_range = {0, stepsShown * step};
    m_clock->setRange(end, step, limit < unlimited);
}

void ReplayView::showTime() {
    const double seconds = m_clock->seconds(), span = m_range.span();
    if (span <= 0)
        return;
    if (seconds < m_range.from || seconds > m_range.to) {
        const double from = std::floor(seconds / span) * span;
        m_range = {from, from + span};
    }
    for (VariantLane* lane : m_lanes)
        lane->setTime(seconds, m_range);
}

Figure ReplayView::figureOf(OfferedChart chart) const {
    const ChartRuns runs = chartRuns();
    if (runs.empty())
        return {.title = chart.title(), .emptyText = tr("Appears after the start.")};
    const RunStore& first = *runs.front().store;
    Figure figure = makeFigure(chart.kind,
        {.scenario = first.scenario(),
            .store = first,
            .measurements = m_comparison.measurements(),
            .runs = runs},
        {.clock = chart.clock, .target = m_target});
    useSetupColours(figure, runs);
    if (chart.clock == LearningClock::Epochs)
        figure.title = tr("%1 against epochs").arg(figure.title);
    return figure;
}

void ReplayView::drawCharts() const {
    for (std::size_t index = 0; index < m_charts.size() && !m_offered.empty(); ++index)
        m_charts[index]->setFigure(
            figureOf(m_offered[std::size_t(m_choices[index]->currentIndex())]));
}

std::vector<Figure> ReplayView::figures() const {
    if (m_redraw.isActive()) // the panels are out of date
        drawCharts();
    std::vector<Figure> all = shownFigures({m_charts[0], m_charts[1]});
    for (const OfferedChart& chart : m_offered)
        all.push_back(figureOf(chart));
    return all;
}

std::vector<DisplayedRun> ReplayView::displayed() const {
    std::vector<DisplayedRun> runs;
    runs.reserve(m_lanes.size());
    for (const VariantLane* lane : m_lanes)
        runs.push_back(lane->displayed());
    return runs;
}

} // namespace ringside
