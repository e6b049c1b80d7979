// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/chart_column.h"

#include "views/charts/live_epoch.h"
#include "views/charts/memory_purpose_figure.h"
#include "views/charts/price_chart.h"
#include "views/charts/tried_panel.h"
#include "views/figure/chart_panel.h"
#include "views/figure/log_axis.h"
#include "views/portable/scenario/architecture_options.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/number_text.h"
#include "views/session/measurements.h"
#include "views/session/session.h"
#include "views/theme/system_font.h"

#include <QApplication>
#include <QMenu>
#include <QPushButton>
#include <QScrollArea>
#include <QTabBar>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>

namespace ringside {

namespace {

constexpr int redrawIntervalMs = 110;
constexpr int betweenPanelsMs = 5; ///< the window breathes between two charts
constexpr int chartGap = 6;
constexpr int minColumnWidth = 330;
constexpr int minPanelHeight = 150;

/// For the small panel below the chart of epoch times, which has the same readout.
void shortenEpochHistory(Figure& figure) {
    figure.note.clear();
    figure.legend.clear();
    figure.x.title.clear();
    if (figure.series.size() > 1)
        figure.subtitle
            = ChartColumn::tr("dashed: %1").arg(figure.series[figure.series.size() - 2].name);
    for (FigureSeries& series : figure.series)
        series.endLabel.clear();
}

} // namespace

ChartColumn::ChartColumn(RunResults& results, QWidget* parent)
    : QWidget(parent)
    , m_results(results)
    , m_session(results.session())
    , m_chooser(new QMenu(tr("C&harts"), this))
    , m_tabs(new QTabBar(this))
    , m_scroll(new QScrollArea(this))
    , m_column(nullptr)
    , m_parking(new QWidget(this))
    , m_runButtons(new QWidget(m_parking))
    , m_measure(new QPushButton(tr("Measure"))) {
    m_parking->hide();
    m_measure->setObjectName(QStringLiteral("header"));
    m_measure->setToolTip(
        tr("Tests the model: loads a larger example, and times it on this computer without "
           "emulation"));
    connect(m_measure, &QPushButton::clicked, this, &ChartColumn::modelTestWanted);
    auto* buttons = new QHBoxLayout(m_runButtons);
    buttons->setContentsMargins({});
    buttons->setSpacing(3);
    buttons->addWidget(m_measure);
    auto* content = new QWidget;
    content->setObjectName(QStringLiteral("ground"));
    m_column = new QVBoxLayout(content);
    m_column->setContentsMargins({});
    m_column->setSpacing(chartGap);
    m_scroll->setWidget(content);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    auto* box = new QVBoxLayout(this);
    box->setContentsMargins({});
    makeChooser();
    box->addWidget(m_scroll, 1);
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &ChartColumn::drawNext);
    connect(&results, &RunResults::outdated, this, &ChartColumn::invalidate);
    connect(&m_scaling, &ScalingChart::changed, this, [this] { wanted({ChartKind::Throughput}); });
    connect(&m_scaling, &ScalingChart::changed, this, &ChartColumn::dataChanged);
    connect(&results, &RunResults::changed, this, &ChartColumn::onResultsChanged);
    connect(&m_session, &Session::runReplaced, this, &ChartColumn::arrange);
    connect(&m_session, &Session::scenarioChanged, this, &ChartColumn::arrange);
    connect(&m_session, &Session::stallProgressed, this, [this] { wanted({ChartKind::Waiting}); });
    arrange();
}

void ChartColumn::onResultsChanged() {
    m_hadComparison = m_hadComparison || m_results.tried().listedRows().size() > 1;
    if (std::ranges::none_of(panels(), &ChartPanel::isEnlarged) && currentTab() != m_arranged[1])
        arrange();
    requestPairCurves();
    const SetupAnswer& answer = m_results.answer();
    const QString shown = answer.headline() + answer.price.text
        + QString::number(static_cast<int>(m_results.price().state()));
    if (std::exchange(m_shownAnswer, shown) == shown)
        return;
    wanted({learningChart(), ChartKind::Memory});
    if (const ChartPanel* list = panel(ChartKind::Tried); list && list->isVisible())
        draw(ChartKind::Tried); // at once, so that it never differs from the headline
}

void ChartColumn::requestPairCurves() {
    if (m_arranged[1] == learningChart())
        m_results.price().requestRuns();
}

bool ChartColumn::showsTransformer() const {
    return supports(m_session.scenario(), Capability::GpuCosts);
}

std::optional<Figure> ChartColumn::comparisonFigure(ChartKind kind) {
    const ComparedSetup& setup = *m_results.tried().shownSetup();
    if (supports(setup.scenario, Capability::GpuCosts) && kind == ChartKind::Throughput)
        return m_scaling.figure(setup);
    if (supports(setup.scenario, Capability::GpuCosts) && kind == ChartKind::Memory
        && validate(setup.scenario).empty()) {
        std::vector<Scenario> tried;
        for (const TriedRow& row : m_results.tried().listedRows())
            tried.push_back(row.phase.scenario);
        if (setup.baseline)
            tried.push_back(setup.baseline->scenario);
        return layoutMemoryFigure(tried, setup.scenario);
    }
    if (!m_results.answer().baseline)
        return std::nullopt;
    if (kind == learningChart())
        return pairLearningFigure(m_results.price(), m_results.answer(), m_choice.clock);
    return kind == ChartKind::Memory ? pairMemoryFigure(m_results.price()) : std::nullopt;
}

ChartChoice ChartColumn::choice() const {
    ChartChoice chosen = drawingChoice();
    chosen.requests = m_results.curveRequests();
    return chosen;
}

ChartChoice ChartColumn::drawingChoice() const {
    ChartChoice chosen = m_choice;
    chosen.equation = m_results.showsEquation();
    return chosen;
}

Figure ChartColumn::waiting() const {
    const RunStore& store = m_session.store();
    return waitingFigure(store, m_results.showsRun() ? m_results.totals().get() : nullptr,
        store.phaseOf(m_results.step()));
}

/// The newest run behind a dot of the curves.
void ChartColumn::explainPoint(ArchitectureKind kind, int workers, int variant) {
    QString file;
    for (const EpochCurves::Line& line : m_results.curves().lines)
        if (line.kind == kind && line.variant == variant && line.points.contains(workers))
            for (const Measurement* run : m_results.measurements().runs(line.points.at(workers)))
                if (!run->path.empty())
                    file = QString::fromStdString(run->path);
    if (!file.isEmpty())
        emit explainWanted(file);
}

void ChartColumn::setEpochTimeControl(QWidget* control, QMenu* options) {
    m_epochTimeOptions = options;
    m_runButtons->layout()->addWidget(control);
    if (ChartPanel* chart = panel(ChartKind::EpochTime))
        chart->addMenu(options);
}

void ChartColumn::setShowsRunButtons(bool shown) {
    m_showsRunButtons = shown;
    m_runButtons->setVisible(shown);
}

void ChartColumn::setLargeText(bool large) {
    m_largeText = large;
    for (ChartPanel* chart : panels())
        chart->setLargeText(large);
    fitHeights();
}

ChartPanel* ChartColumn::makePanel(ChartKind kind) {
    ChartPanel* panel = kind == ChartKind::Tried ? new TriedPanel : new ChartPanel;
    if (const auto* list = qobject_cast<TriedPanel*>(panel)) {
        connect(list, &TriedPanel::restoreWanted, this, &ChartColumn::restoreWanted);
        connect(list, &TriedPanel::comparisonWanted, this, &ChartColumn::comparisonWanted);
    }
    panel->setParent(m_scroll->widget());
    panel->setTheme(m_theme);
    panel->setLargeText(m_largeText);
    panel->setShowsSubtitle(kind != ChartKind::EpochTime); // it repeats the setup bar
    panel->installEventFilter(this);
    panel->addMenu(m_chooser);
    addOptionMenus(kind, panel);
    if (kind == ChartKind::EpochTime) {
        panel->addHeaderWidget(m_runButtons);
        m_runButtons->setVisible(m_showsRunButtons);
    }
    connect(panel, &ChartPanel::enlargedChanged, this, [this, kind] { wanted({kind}); });
    connect(panel, &ChartPanel::exportWanted, this,
        [this, kind, panel] { emit exportWanted(kind, panel->whole()); });
    if (kind == ChartKind::EpochTime)
        connect(panel, &ChartPanel::dotActivated, this,
            [this](ArchitectureKind architecture, double x, int variant) {
                explainPoint(architecture, int(std::lround(x)), variant);
            });
    if (m_chosen.contains(kind) && m_chosen.at(kind))
        panel->setTableShown(true);
    connect(panel, &ChartPanel::tableShownChanged, this, [this, kind](bool isTable) {
        m_chosen[kind] = isTable;
        if (!isTable && isStandard(kind))
            m_chosen.erase(kind);
        emit openChartsChanged();
    });
    return panel;
}

std::vector<ChartPanel*> ChartColumn::panels() const {
    std::vector<ChartPanel*> list;
    for (const auto& [kind, panel] : m_panels)
        list.push_back(panel);
    return list;
}

ChartPanel* ChartColumn::panel(ChartKind kind) const {
    const auto found = m_panels.find(kind);
    return found == m_panels.end() ? nullptr : found->second;
}

ChartKind ChartColumn::current() const {
    const QWidget* focus = QApplication::focusWidget();
    for (const auto& [kind, panel] : m_panels)
        if (focus && (panel == focus || panel->isAncestorOf(focus)))
            return kind;
    return m_arranged[0];
}

/// The chart may be out of sight, and then it waits to be drawn.
ChartPanel& ChartColumn::upToDate(ChartKind kind) {
    if (m_due.contains(kind))
        draw(kind);
    return *m_panels[kind];
}

void ChartColumn::exportCurrent() {
    emit exportWanted(current(), upToDate(current()).whole());
}

void ChartColumn::setClock(LearningClock clock) {
    m_choice.clock = clock;
    wanted({ChartKind::Accuracy, ChartKind::Loss});
}

void ChartColumn::setTheme(const Theme& theme) {
    m_theme = theme;
    for (const auto& [kind, panel] : m_panels)
        panel->setTheme(theme);
}

/// With a large system font the column scrolls, but never in a presentation.
void ChartColumn::fitHeights() {
    const double scale = m_largeText ? 1 : textScaleOf(font());
    setMinimumWidth(int(scale * minColumnWidth));
    for (ChartPanel* chart : panels())
        chart->setMinimumHeight(int(scale * minPanelHeight));
}

bool ChartColumn::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::FontChange)
        fitHeights();
    if (event->type() == QEvent::Paint && !m_due.empty())
        wanted({});
    return QWidget::eventFilter(watched, event);
}

void ChartColumn::invalidate(int triggers) {
    for (const ChartInfo& info : allCharts())
        if ((info.triggers & triggers) != 0)
            wanted({info.kind});
    if ((triggers & ~(OnStep | OnPhase)) != 0)
        emit dataChanged();
}

void ChartColumn::wanted(std::initializer_list<ChartKind> kinds) {
    m_due.insert(kinds.begin(), kinds.end());
    if (!m_timer.isActive())
        m_timer.start(redrawIntervalMs);
}

/// Solid curves with their names, and of the legend only what is unusual.
void ChartColumn::showOnScreen(Figure& epochTimes, const ShownPhase& phase) const {
    epochTimes.title = chartTitle(ChartKind::EpochTime); // the header has no room for more
    if (!epochTimes.labelsAtEnds)
        return;
    epochTimes.subtitle = m_results.curves().caption.join(QStringLiteral(", "));
    for (FigureSeries& series : epochTimes.series)
        if (series.line == Qt::DashLine)
            series.line = Qt::SolidLine;
    for (FigureLegend& entry : epochTimes.legend)
        if (entry.line == Qt::DashLine)
            entry = {tr("lines: %1").arg(entry.word)};
        else if (entry.marker != Marker::None && entry.filling != MarkerFilling::None)
            entry = {entry.filling == MarkerFilling::Half ? tr("half filled: %1").arg(entry.word)
                                                          : tr("points: %1").arg(entry.word)};
    const QString readout = epochReadout(phase, m_results.measurements());
    if (showsEmulatedResult()) // its label says that the points equal the model
        epochTimes.note.clear();
    else if (!readout.isEmpty() && !m_results.tried().illustrated())
        epochTimes.note = readout;
    if (needsLogY(epochTimes))
        epochTimes = withLogY(std::move(epochTimes));
}

bool ChartColumn::showsEmulatedResult() const {
    const RunStore& store = m_session.store();
    if (const TriedRow* saved = store.empty() ? m_results.tried().displayed() : nullptr)
        return saved->kind == RunKind::Emulated && !saved->phase.isDisrupted()
            && supports(saved->phase.scenario, Capability::BuiltInMessages);
    return m_results.showsRun() && store.run() && store.run()->kind == RunKind::Emulated
        && supports(store.scenario(), Capability::BuiltInMessages)
        && !store.phases()[store.phaseOf(m_results.step())].isDisrupted();
}

void ChartColumn::draw(ChartKind kind) {
    static const RunStore noRun;
    ChartPanel* shown = m_panels[kind];
    std::vector<ArchitectureKind> learningCurves = relevantArchitectures(m_session.scenario());
    std::ranges::transform(
        m_results.curves().lines, std::back_inserter(learningCurves), &EpochCurves::Line::kind);
    const ChartData input{m_session.scenario(), m_results.showsRun() ? m_session.store() : noRun,
        m_results.measurements(), m_results.showsRun() ? m_results.totals().get() : nullptr,
        learningCurves, {}, m_results.step(), true, &m_results.tried(), {}, &m_results.curves()};
    std::optional<Figure> compared = comparisonFigure(kind);
    Figure figure = compared ? *std::move(compared) : makeFigure(kind, input, drawingChoice());
    figure.headline.clear(); // which would replace the axes
    const bool isScaling = kind == ChartKind::Throughput && showsTransformer();
    const Figure whole = isScaling ? m_scaling.exportedFigure() : figure;
    if (isScaling) { // the panel is too low for the title of this axis
        figure.subtitle = throughputUnit(m_session.scenario());
        figure.y.label.clear();
        figure.y.title.clear();
    }
    if (kind == ChartKind::Memory && showsTransformer()) { // each bar ends with its amount
        figure.x.label.clear();
        figure.x.title.clear();
    }
    if (kind == ChartKind::EpochTime)
        showOnScreen(figure, {input.store, input.totals, input.store.phaseOf(m_results.step())});
    if (kind == ChartKind::EpochHistory && !shown->isEnlarged() && shown->isAncestorOf(m_tabs))
        shortenEpochHistory(figure);
    if (kind == ChartKind::Waiting && !shown->isEnlarged())
        figure = withoutCauses(figure);
    shown->setWhole(whole);
    shown->setFigure(figure);
    if (kind == ChartKind::EpochTime)
        m_measure->setVisible(showsEmulatedResult());
    m_due.erase(kind);
}

/// One chart at a time, so that eight of them do not hold the window up; in turn, so that the lower
/// ones are drawn on a busy machine, too.
void ChartColumn::drawNext() {
    std::erase_if(m_due, [this](ChartKind kind) { return !panel(kind); });
    std::vector<ChartKind> turns(m_due.upper_bound(m_lastDrawn), m_due.end());
    turns.insert(turns.end(), m_due.begin(), m_due.upper_bound(m_lastDrawn));
    for (const ChartKind kind : turns) {
        if (!panel(kind)->isVisible() || panel(kind)->visibleRegion().isEmpty())
            continue;
        draw(m_lastDrawn = kind);
        if (!m_due.empty())
            m_timer.start(betweenPanelsMs);
        return;
    }
}

} // namespace ringside
