// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/chart_column.h"

#include "engine/scenario/architectures.h"
#include "views/charts/live_epoch.h"
#include "views/figure/chart_panel.h"
#include "views/scenario/background_estimates.h"
#include "views/session/measurements.h"
#include "views/session/session.h"

#include <QApplication>
#include <QMenu>
#include <QScrollArea>
#include <QToolButton>
#include <QVBoxLayout>

#include <cmath>
#include <utility>

namespace ringside {

namespace {

constexpr int redrawIntervalMs = 110;
constexpr int betweenPanelsMs = 5; ///< the window breathes between two charts
constexpr int chartGap = 6;
constexpr int mostNamedRows = 16; ///< with more nodes some names are left out

} // namespace

ChartColumn::ChartColumn(const Session& session, const Measurements& measurements, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_measurements(measurements)
    , m_chooser(new QMenu(tr("&Charts"), this))
    , m_scroll(new QScrollArea(this))
    , m_column(nullptr) {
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
    m_scroll->viewport()->installEventFilter(this);
    setMinimumWidth(330);
    auto* box = new QVBoxLayout(this);
    box->setContentsMargins({});
    box->setSpacing(2);
    makeChooser();
    auto* button = new QToolButton(this);
    button->setObjectName(QStringLiteral("choice"));
    button->setText(tr("Charts \u25be"));
    button->setAccessibleName(tr("Choose the charts to show"));
    button->setToolTip(tr("Choose the charts to show"));
    button->setPopupMode(QToolButton::InstantPopup);
    button->setMenu(m_chooser);
    m_controls = new QHBoxLayout;
    m_controls->addStretch(1);
    m_controls->addWidget(button);
    box->addLayout(m_controls);
    box->addWidget(m_scroll, 1);
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &ChartColumn::drawNext);
    connect(&m_feed, &TallyFeed::changed, this, [this] {
        wanted({ChartKind::Waiting, ChartKind::Bytes, ChartKind::Blame, ChartKind::Arrivals,
            ChartKind::Streaks, ChartKind::LongestStreak, ChartKind::Quorums, ChartKind::Drift,
            ChartKind::StepTimes, ChartKind::Memory});
    });
    connect(&m_feed, &TallyFeed::changed, this, &ChartColumn::totalsChanged);
    connect(&session, &Session::runReplaced, this, &ChartColumn::beginRun);
    connect(&session, &Session::scenarioChanged, this, &ChartColumn::setupChanged);
    connect(&session, &Session::batchArrived, this, &ChartColumn::addRows);
    connect(&session, &Session::rowsAhead, this, &ChartColumn::learningChanged);
    connect(&measurements, &Measurements::changed, this, &ChartColumn::setupChanged);
    connect(&BackgroundEstimates::instance(), &BackgroundEstimates::changed, this, [this] {
        wanted({ChartKind::EpochTime, ChartKind::EpochHistory});
    });
    setOpenCharts({});
}

void ChartColumn::addControl(QWidget* control) {
    m_controls->insertWidget(0, control);
}

ChartPanel* ChartColumn::makePanel(ChartKind kind) {
    auto* panel = new ChartPanel;

    panel->setTheme(m_theme);
    panel->installEventFilter(this);
    if (kind == ChartKind::Accuracy || kind == ChartKind::Loss)
        panel->addHeaderWidget(makeClockSwitch());
    if (kind == ChartKind::EpochTime)
        panel->addHeaderWidget(makeArchitectureChoice());
    if (kind == ChartKind::Throughput)
        panel->addHeaderWidget(makeThroughputSwitch());

    showClock();
    connect(panel, &ChartPanel::closeWanted, this, [this, kind] { setOpen(kind, false); });
    connect(panel, &ChartPanel::exportWanted, this,
        [this, kind, panel] { emit exportWanted(kind, panel->whole()); });
    if (kind == ChartKind::EpochTime)
        connect(panel, &ChartPanel::dotActivated, this,
            [this](ArchitectureKind architecture, double x) {
                emit explainWanted(architecture, int(std::lround(x)));
            });
    connect(panel, &ChartPanel::tableShownChanged, this, &ChartColumn::openChartsChanged);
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

std::optional<ChartKind> ChartColumn::current() const {
    const QWidget* focus = QApplication::focusWidget();
    for (const auto& [kind, panel] : m_panels)
        if (focus && (panel == focus || panel->isAncestorOf(focus)))
            return kind;
    return m_panels.empty() ? std::nullopt : std::optional(m_panels.begin()->first);
}

/// The chart may be out of sight, and then it waits to be drawn.
ChartPanel& ChartColumn::upToDate(ChartKind kind) {
    if (m_due.contains(kind))
        draw(kind);
    return *m_panels[kind];
}

void ChartColumn::exportCurrent() {
    if (const auto kind = current())
        emit exportWanted(*kind, upToDate(*kind).whole());
}

void ChartColumn::setClock(LearningClock clock) {
    m_choice.clock = clock;
    showClock();
    wanted({ChartKind::Accuracy, ChartKind::Loss});
}

void ChartColumn::showClock() {
    for (const auto& [seconds, epochs] : m_clockButtons)
        (m_choice.clock == LearningClock::Seconds ? seconds : epochs)->setChecked(true);
}

void ChartColumn::setCompared(const std::vector<RunToCompare>& runs) {
    m_choice.compared = runs;
    wanted({ChartKind::Accuracy, ChartKind::Loss});
}

void ChartColumn::setStep(std::optional<Step> step) {
    if (std::exchange(m_step, step) != step)
        wanted({ChartKind::Schedule, ChartKind::MemoryOverTime});
}

void ChartColumn::setTheme(const Theme& theme) {
    m_theme = theme;
    for (const auto& [kind, panel] : m_panels)
        panel->setTheme(theme);
}

/// The first two charts fill the column exactly, or the first three if it is tall enough.
void ChartColumn::fitHeights() {
    const int available = m_scroll->viewport()->height();
    const int others = available >= 44 * fontMetrics().height() ? 2 : 1;
    int smaller = int(available * (others == 1 ? 0.385 : 0.28));
    if (const ChartPanel* waiting = panel(ChartKind::Waiting); isAncestorOf(waiting))
        smaller = std::max(smaller, waiting->heightForRows(9)); // eight workers and a server
    for (int index = 0; index < m_column->count(); ++index)
        if (auto* chart = qobject_cast<ChartPanel*>(m_column->itemAt(index)->widget()))
            chart->setMinimumHeight(
                std::max({150, index == 0 ? available - others * (smaller + chartGap) : smaller,
                    index > others ? chart->heightForRows(mostNamedRows) : 0}));
}

void ChartColumn::beginRun() {
    m_epochsDrawn = 0;
    m_step.reset();
    if (!m_session.store().empty())
        m_feed.begin(m_session.store().scenario());
    openAutomaticCharts(!m_session.store().empty());
    setupChanged();
}

/// They open by themselves for the runs that need them, and are not saved as the user's choice.
void ChartColumn::openAutomaticCharts(bool mayOpen) {
    const ArchitectureKind architecture = m_session.scenario().architecture.kind;
    for (const ChartKind kind :
        {ChartKind::Schedule, ChartKind::MemoryOverTime, ChartKind::Memory}) {
        const bool needed
            = kind == ChartKind::Memory ? shardsState(architecture) : splitsModel(architecture);
        if (needed ? mayOpen && !panel(kind) : m_automatic.contains(kind)) {
            m_automatic.insert(kind);
            setOpen(kind, needed);
        }
    }
}

void ChartColumn::addRows(const std::shared_ptr<const RunBatch>& batch) {
    m_feed.add(batch);
    learningChanged();
}

void ChartColumn::learningChanged() {
    wanted({ChartKind::Accuracy, ChartKind::Loss, ChartKind::Throughput, ChartKind::Schedule,
        ChartKind::MemoryOverTime});
    const RunStore& store = m_session.store();
    if (std::exchange(m_epochsDrawn, store.epochs().size()) != store.epochs().size()
        || store.epochs().empty() || store.end())
        wanted({ChartKind::EpochTime, ChartKind::EpochHistory});
}

void ChartColumn::setupChanged() {
    openAutomaticCharts(false);
    wanted({ChartKind::Schedule, ChartKind::MemoryOverTime, ChartKind::EpochTime,
        ChartKind::EpochHistory, ChartKind::Accuracy, ChartKind::Loss, ChartKind::Throughput,
        ChartKind::Waiting, ChartKind::Bytes, ChartKind::Blame, ChartKind::Arrivals,
        ChartKind::Streaks, ChartKind::LongestStreak, ChartKind::Quorums, ChartKind::Drift,
        ChartKind::StepTimes, ChartKind::Memory});
}

bool ChartColumn::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize && watched == m_scroll->viewport())
        fitHeights();
    if (event->type() == QEvent::Paint && !m_due.empty())
        wanted({});
    return QWidget::eventFilter(watched, event);
}

void ChartColumn::wanted(std::initializer_list<ChartKind> kinds) {
    m_due.insert(kinds.begin(), kinds.end());
    if (!m_timer.isActive())
        m_timer.start(redrawIntervalMs);
}

void ChartColumn::draw(ChartKind kind) {
    const bool ofThisSetup = m_session.state() != SessionState::Idle || m_session.showsScenario();
    static const RunStore noRun;
    ChartPanel* shown = m_panels[kind];
    auto curves = m_choice.architectures.value_or(relevantArchitectures(m_session.scenario()));
    for (const RunToCompare& run : m_choice.compared)
        if (!curves.empty())
            curves.push_back(run.architecture);
    Figure figure = makeFigure(kind,
        {m_session.scenario(), ofThisSetup ? m_session.store() : noRun, m_measurements,
            ofThisSetup ? m_feed.totals().get() : nullptr, curves, {}, m_step},
        m_choice);
    shown->setWhole(figure); // exports have no readout
    if (kind == ChartKind::EpochTime && ofThisSetup)
        if (const QString readout = epochReadout(m_session.store(), m_measurements);
            !readout.isEmpty()) {
            figure.legend.push_back({readout});
            if (!figure.isEmpty())
                figure.emptyText.clear();
        }
    if (kind == ChartKind::EpochTime) { // the header has no room for the unit
        figure.subtitle.clear();
        figure.y.format += QStringLiteral(" s");
    }
    shown->setFigure(figure);
    fitHeights();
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
