// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/run_page.h"

#include "views/charts/chart_column.h"
#include "views/charts/waiting_strip.h"
#include "views/code/source_panel.h"
#include "views/contributions/contribution_panel.h"
#include "views/contributions/contribution_view.h"
#include "views/playback/lens_player.h"
#include "views/playback/playback_bar.h"
#include "views/portable/moment/stage_words.h"
#include "views/stage/stage_view.h"
#include "views/timeline/timeline_view.h"
#include "views/widgets/enlarge_area.h"
#include "views/widgets/headline.h"
#include "views/window/calculation_line.h"
#include "views/window/status_strip.h"

#include <QBoxLayout>
#include <QEvent>
#include <QFrame>
#include <QMenu>
#include <QScrollArea>
#include <QSplitter>

#include <algorithm>
#include <utility>

namespace ringside {

namespace {

constexpr int runPageGap = 6;

} // namespace

RunPage::RunPage(Workbench& bench)
    : m_bench(bench)
    , m_animation(new StageView)
    , m_timeline(new TimelineView(bench.navigator))
    , m_contributions(new ContributionPanel(bench.navigator))
    , m_charts(new ChartColumn(bench.results))
    , m_source(new SourcePanel)
    , m_waiting(new WaitingStrip)
    , m_playback(new PlaybackBar(bench.navigator))
    , m_status(new StatusStrip(bench.results, bench.navigator))
    , m_columns(new QSplitter)
    , m_rows(new QSplitter(Qt::Vertical))
    , m_details(new QSplitter)
    , m_side(new QSplitter(Qt::Vertical))
    , m_rowsScroll(new QScrollArea)
    , m_area(new EnlargeArea(m_columns)) {
    arrange();
    connectViews();
    setFocusProxy(m_animation);
}

const ContributionRows& RunPage::contributionRows() const {
    return m_contributions->view()->rows();
}

void RunPage::setLecture(QBoxLayout* controls) {
    m_lecture = controls != nullptr;
    m_area->restore();
    (m_lecture ? controls : m_footerColumn)->insertWidget(0, m_playback);
    m_lecture ? m_column->insertWidget(0, m_status) : m_footerColumn->addWidget(m_status);
    (m_lecture ? m_lectureTimeline : m_detailsTimeline)->addWidget(m_timeline);
    m_playback->setBrief(m_lecture);
    m_status->setLecture(m_lecture);
    m_charts->setLecture(m_lecture);
    m_waiting->setVisible(m_lecture);
    showPanels();
    applySplits();
    showPhase();
}

/// The animation's key leaves out what the displayed phase does not have.
void RunPage::showPhase() {
    const RunStore& store = m_bench.session.store();
    if (m_lecture)
        m_waiting->setFigure(m_charts->waiting(), store.scenario().cluster.workers,
            store.phases()[store.phaseOf(m_bench.results.step())].disruptions);
    const RunTotalsPointer& totals = m_bench.results.totals();
    const std::size_t index = store.phaseOf(m_bench.results.step());
    QStringList absent;
    if (totals && m_bench.results.tried().displayed() && index < totals->phases.size()) {
        const PhaseSummary& phase = totals->phases[index];
        const auto lacks = [&phase](Time NodeAccount::*state) {
            return std::ranges::count(phase.accounts, Time{}, state) == std::ssize(phase.accounts);
        };
        for (const auto& [word, isAbsent] :
            {std::pair{contributionWord(Contribution::Stale), phase.stale == 0},
                {contributionWord(Contribution::Skipped), phase.skipped == 0},
                {activityWord(Activity::Waiting), lacks(&NodeAccount::wait)},
                {activityWord(Activity::Sending), store.nodes().size() == 1}})
            if (isAbsent)
                absent << word;
    }
    m_animation->omitFromKey(absent);
}

void RunPage::arrange() {
    auto* holder = new QWidget;
    auto* lecturePanel = new QFrame;
    lecturePanel->setObjectName(QStringLiteral("panel"));
    m_detailsTimeline = new QVBoxLayout(holder);
    m_detailsTimeline->setContentsMargins({});
    m_detailsTimeline->addWidget(m_timeline);
    holder->setFocusProxy(m_timeline);
    m_lectureTimeline = new QVBoxLayout(lecturePanel);
    m_lectureTimeline->setContentsMargins(1, 1, 1, 1);
    m_charts->setTimeline(lecturePanel);
    m_details->addWidget(enlargeablePanel(holder));
    m_details->addWidget(enlargeablePanel(m_contributions));
    auto* picture = new QWidget;
    auto* pictureColumn = new QVBoxLayout(picture);
    pictureColumn->setContentsMargins({});
    pictureColumn->setSpacing(runPageGap);
    pictureColumn->addWidget(enlargeablePanel(m_animation), 1);
    pictureColumn->addWidget(m_waiting);
    m_waiting->hide();
    m_rows->addWidget(picture);
    m_rows->addWidget(m_details);
    m_rowsScroll->setWidget(m_rows);
    m_rowsScroll->setWidgetResizable(true);
    m_rowsScroll->setFrameShape(QFrame::NoFrame);
    m_rowsScroll->setFocusPolicy(Qt::NoFocus);
    m_columns->addWidget(m_rowsScroll);
    m_side->addWidget(enlargeablePanel(m_source));
    m_side->addWidget(m_charts);
    m_side->widget(0)->hide();
    m_columns->addWidget(m_side);
    for (QSplitter* splitter : {m_columns, m_rows, m_details, m_side}) {
        splitter->setHandleWidth(runPageGap);
        splitter->setChildrenCollapsible(false);
        connect(splitter, &QSplitter::splitterMoved, this, &RunPage::saveSplits);
    }
    m_area->setContentsMargins(runPageGap, runPageGap, runPageGap, runPageGap);
    m_column = new QVBoxLayout(this);
    m_footerColumn = new QVBoxLayout(m_footer);
    for (QBoxLayout* column : {m_column, m_footerColumn}) {
        column->setContentsMargins({});
        column->setSpacing(0);
    }
    m_column->addWidget(m_area, 1);
    m_footerColumn->addWidget(m_playback);
    m_footerColumn->addWidget(m_status);
    applySplits();
}

void RunPage::connectViews() {
    m_animation->follow(m_bench.navigator);
    m_animation->setShowsScale(false);
    m_animation->setSelection(&m_bench.selection);
    m_timeline->setSelection(&m_bench.selection);
    m_contributions->view()->setSelection(&m_bench.selection);
    m_charts->setOpenCharts(m_bench.settings.openCharts());
    connect(m_charts, &ChartColumn::openChartsChanged, this,
        [this] { m_bench.settings.openCharts = m_charts->openCharts(); });
    BaselineButton* baselines = m_status->headline()->baselines();
    baselines->setEntries([this] { return baselineEntries(m_bench.setup.current()); });
    connect(baselines, &BaselineButton::chosen, &m_bench.setup, &SetupEdits::setBaseline);
    connect(&m_bench.results, &RunResults::changed, this, &RunPage::showPhase);
    connect(&m_bench.session, &Session::stallProgressed, this, &RunPage::showPhase);
    connect(m_status, &StatusStrip::priceWanted, m_charts, &ChartColumn::openPrice);
    const LensPlayer* player = m_bench.navigator->player();
    const auto showStep = [this] { m_bench.results.setStep(m_bench.shownRun().step); };
    connect(player, &LensPlayer::sliceChanged, this, showStep);
    connect(player, &LensPlayer::modeChanged, this, showStep);
    connect(player, &LensPlayer::heldChanged, this, showStep);
    connect(&m_bench.session, &Session::stateChanged, this,
        [this] { m_animation->setStarting(m_bench.session.state() != SessionState::Idle); });
    connect(m_bench.navigator, &RunNavigator::replaced, this, &RunPage::showPanels);
    Appearance& appearance = m_bench.appearance;
    appearance.dress(m_animation);
    appearance.dress(m_timeline);
    appearance.dress(m_contributions->view());
    appearance.dress(m_charts);
    appearance.dress(m_waiting);
    appearance.dress(m_source);
    appearance.dress(m_playback);
    appearance.dress(m_status->calculation());
    connect(m_status->calculation(), &CalculationLine::partChosen, m_timeline,
        &TimelineView::highlight);
}

void RunPage::addCommands(QMenu* menu) {
    menu->addMenu(m_charts->chooser());
    QMenu* panels = menu->addMenu(tr("&Panels"));
    const std::pair<QString, QString> optional[]{{"timeline", tr("Timeline")},
        {"contributions", tr("Contributions")}, {"charts", tr("Charts")}};
    for (const auto& [id, title] : optional) {
        QAction* action = panels->addAction(title);
        action->setCheckable(true);
        action->setChecked(!m_bench.settings.hiddenPanels().contains(id));
        connect(action, &QAction::toggled, this, [this, id = id](bool shown) {
            QStringList hidden = m_bench.settings.hiddenPanels();
            hidden.removeAll(id);
            m_bench.settings.hiddenPanels = shown ? hidden : hidden << id;
            m_area->restore();
            showPanels();
        });
    }
    panels->addAction(tr("&Reset layout"), this, [this, panels] {
        for (QAction* action : panels->actions())
            action->setChecked(action->isCheckable());
        m_bench.settings.splits = {};
        applySplits();
    });
}

void RunPage::showPanels() {
    const QStringList hidden
        = m_lecture ? QStringList{"timeline", "contributions"} : m_bench.settings.hiddenPanels();
    const bool isEagerRun = isEager(m_bench.session.scenario().architecture.kind);
    const bool contributionsShown = !hidden.contains("contributions") && isEagerRun;
    const bool timelineShown = !hidden.contains("timeline");
    if (!isEagerRun && m_area->currentWidget() == m_contributions->parentWidget())
        m_area->restore();
    m_details->widget(0)->setVisible(timelineShown);
    m_details->widget(1)->setVisible(contributionsShown);
    m_details->setVisible(timelineShown || contributionsShown);
    const bool sourceShown = m_bench.session.scenario().python && !m_lecture;
    if (!sourceShown && m_area->currentWidget() == m_source->parentWidget())
        m_area->restore();
    const bool sourceWasShown = !m_side->widget(0)->isHidden();
    m_side->widget(0)->setVisible(sourceShown);
    if (sourceShown != sourceWasShown)
        applySplits();
    m_charts->setVisible(!hidden.contains("charts"));
    m_side->setVisible(sourceShown || !hidden.contains("charts"));
    fitRows();
}

/// In a small page, the panels below the animation keep a readable size and are scrolled to.
void RunPage::fitRows() {
    const int em = fontInfo().pixelSize();
    const bool isLow = isVisible() && height() < 34 * em;
    const bool isStacked = isVisible() && width() < 78 * em && !m_details->widget(0)->isHidden()
        && !m_details->widget(1)->isHidden();
    const bool scrolls = (isLow || isStacked) && !m_details->isHidden();
    const int panelHeight = 15 * em;
    const int nextTitleHeight = 3 * em; // shows that more follows
    const int animationHeight = isLow
        ? std::max(panelHeight, m_area->contentsRect().height() - nextTitleHeight)
        : 22 * em;
    m_details->setOrientation(isStacked ? Qt::Vertical : Qt::Horizontal);
    m_rows->widget(0)->setMinimumHeight(scrolls ? animationHeight : 0);
    for (const int index : {0, 1})
        m_details->widget(index)->setMinimumHeight(scrolls ? panelHeight : 0);
}

/// Splits are stored as fractions, so they suit any window size.
void RunPage::applySplits() {
    const QVariantList saved = m_lecture ? QVariantList{0.61} : m_bench.settings.splits();
    const std::pair<QSplitter*, double> defaults[]{
        {m_columns, m_side->widget(0)->isHidden() ? 0.63 : 0.54}, {m_rows, 0.63}, {m_details, 0.48},
        {m_side, 0.63}};
    for (int index = 0; const auto& [splitter, fallback] : defaults) {
        const double chosen = saved.value(index++).toDouble();
        constexpr int total = 10000; // above any screen size, so QSplitter scales both parts
        const int first = qRound(total * (chosen > 0 && chosen < 1 ? chosen : fallback));
        splitter->setSizes({first, total - first});
    }
}

void RunPage::saveSplits() {
    if (m_lecture)
        return;
    QVariantList fractions;
    for (const QSplitter* splitter : {m_columns, m_rows, m_details, m_side}) {
        const QList<int> sizes = splitter->sizes();
        fractions << double(sizes[0]) / std::max(1, sizes[0] + sizes[1]);
    }
    m_bench.settings.splits = fractions;
}

void RunPage::changeEvent(QEvent* event) {
    if (event->type() == QEvent::FontChange)
        fitRows();
}

void RunPage::showEvent(QShowEvent*) {
    m_bench.player->setShown(true);
    showPanels();
}

void RunPage::hideEvent(QHideEvent*) {
    m_bench.player->setShown(false);
}

} // namespace ringside
