// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/run_page.h"

#include "engine/scenario/workload.h"
#include "views/charts/chart_column.h"
#include "views/charts/learning_view.h"
#include "views/charts/price_chart.h"
#include "views/charts/worker_panel.h"
#include "views/code/source_panel.h"
#include "views/playback/lens_player.h"
#include "views/playback/playback_bar.h"
#include "views/stage/picture_switch.h"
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
#include <QPushButton>
#include <QScrollArea>
#include <QSplitter>

#include <algorithm>
#include <tuple>
#include <utility>

namespace ringside {

namespace {

constexpr int runPageGap = 6;

} // namespace

RunPage::RunPage(Workbench& bench)
    : m_bench(bench)
    , m_animation(new StageView)
    , m_timeline(new TimelineView(bench.navigator))
    , m_learning(new LearningView)
    , m_charts(new ChartColumn(bench.results))
    , m_source(new SourcePanel)
    , m_workers(new WorkerPanel(bench.results, bench.navigator))
    , m_playback(new PlaybackBar(bench.navigator))
    , m_status(new StatusStrip(bench.results, bench.navigator))
    , m_columns(new QSplitter)
    , m_rows(new QSplitter(Qt::Vertical))
    , m_side(new QSplitter(Qt::Vertical))
    , m_rowsScroll(new QScrollArea)
    , m_area(new EnlargeArea(m_columns)) {
    makeDetailsButton();
    arrange();
    connectViews();
    setFocusProxy(m_animation);
    bench.displayProviders[Tab::Run] = [this] {
        DisplayedRun run = m_bench.shownRun();
        run.timelineSteps = m_timeline->shownSteps();
        run.contributions = &m_workers->contributions();
        if (!m_bench.results.isAnswerPending() && m_bench.results.showsRun())
            run.answer = withKnownPrice(m_bench.results.answer(), m_bench.results.price());
        if (run.answer && m_showsLearning)
            run.answer->price.learning = m_bench.results.answer().price.learning;
        return std::vector{run};
    };
    bench.figureProviders[Tab::Run] = [this] {
        const NamedPicture picture = pictureOfAnswer(m_bench.results.answer());
        return picture.picture ? std::vector{classesFigure(picture)} : std::vector<Figure>();
    };
}

QSize RunPage::minimumSizeHint() const {
    return {std::max(660, m_area->minimumSizeHint().width()), 300};
}

bool RunPage::showsDetails() const {
    return m_detailsAction->isChecked();
}

void RunPage::setShowsDetails(bool shown) {
    m_detailsAction->setChecked(shown);
}

bool RunPage::hasLearningPrice() const {
    const PriceModel& price = m_bench.results.price();
    return !price.isMemory() && price.state() != PriceModel::State::Idle;
}

void RunPage::setShowsLearning(bool shown) {
    if (std::exchange(m_showsLearning, shown) == shown)
        return;
    m_area->restore();
    shown ? m_charts->openPrice() : m_charts->closePrice();
    m_status->setShowsLearning(shown);
    followPrice();
    showPanels();
    placePlayback();
    shown ? m_learning->setFocus() : setFocus();
}

void RunPage::togglePrice() {
    if (!hasLearningPrice())
        m_charts->openPrice();
    else if (m_showsLearning && m_bench.results.answer().price.isOffer)
        m_bench.results.price().acceptOffer();
    else
        setShowsLearning(!m_showsLearning);
}

/// The learning stays open through further choices, as long as their updates differ.
void RunPage::followPrice() {
    const RunResults& results = m_bench.results;
    // While a run starts, its answer may still be that of another pair.
    const bool isStarting = m_bench.session.isGrowing() && !results.answer().own.hasResult;
    if (m_showsLearning && !hasLearningPrice() && !results.answer().lead.isEmpty() && !isStarting)
        return setShowsLearning(false);
    const NamedPicture picture
        = m_showsLearning ? pictureOfAnswer(results.answer()) : NamedPicture();
    m_learning->setPicture(picture, tr("Waiting for the answers of both models …"));
    // Without a picture, the curves fill the space.
    const bool isKnown
        = results.price().state() == PriceModel::State::Trained && !results.price().isBusy();
    m_columns->widget(0)->setVisible(!m_showsLearning || picture.picture || !isKnown);
}

void RunPage::setPresenting(bool presenting) {
    if (std::exchange(m_presenting, presenting) == presenting)
        return;
    EnlargeButton* enlarged = m_area->enlarged();
    m_area->restore();
    m_status->setPresenting(presenting);
    m_charts->setLargeText(presenting);
    setShowsDetails(!presenting && m_hadDetails);
    showPanels();
    if (enlarged && m_charts->isAncestorOf(enlarged)
        && !m_charts->isHidden()) // such as a measurement
        enlarged->click();
}

void RunPage::enablePreview() {
    m_preview.emplace(m_bench.runModel).setActive(isVisible());
}

void RunPage::addControl(QWidget* control) {
    m_controlRow->insertWidget(m_controlRow->count() - 1, control);
}

void RunPage::makeDetailsButton() {
    m_detailsAction = new QAction(tr("Details"), this);
    m_detailsAction->setCheckable(true);
    m_detailsAction->setChecked(true);
    m_detailsAction->setShortcut(QKeySequence(Qt::Key_F9));
    auto* button = new QPushButton(m_detailsAction->text());
    button->setObjectName(QStringLiteral("compact"));
    button->setToolTip(tr("Show the timeline and the playback bar (F9)"));
    button->setFocusPolicy(Qt::TabFocus); // after a click, Space still pauses
    button->setCheckable(true);
    button->setChecked(true);
    m_controlRow = new QHBoxLayout(m_controls);
    m_controlRow->setContentsMargins({});
    m_controlRow->setSpacing(5);
    m_controlRow->addWidget(button);
    connect(button, &QPushButton::clicked, m_detailsAction, &QAction::trigger);
    connect(m_detailsAction, &QAction::triggered, this, [this] {
        m_bench.tabs->select(Tab::Run);
        setFocus();
    });
    connect(m_detailsAction, &QAction::toggled, this, [this, button](bool shown) {
        if (!m_presenting)
            m_hadDetails = shown;
        button->setChecked(shown);
        m_area->restore();
        showPanels();
        placePlayback();
    });
}

/// It stays visible, because its keys work only then.
void RunPage::placePlayback() {
    const bool isBrief = !showsDetails() || m_area->currentIndex() > 0 || m_showsLearning;
    if (isBrief == (m_playback->parent() == m_controls))
        return;
    isBrief ? m_controlRow->insertWidget(0, m_playback)
            : m_pictureColumn->insertWidget(1, m_playback);
    m_playback->setBrief(isBrief);
    m_playback->show();
}

/// The headline's pair decides the picture, and which panels have something to show.
void RunPage::showPair() {
    const SetupAnswer& answer = m_bench.results.answer();
    const Scenario& scenario = m_bench.session.scenario();
    SceneContext context{.picture = PictureChoice::instance().picture()};
    if (supports(scenario, Capability::GpuCosts))
        context.setup = scenario;
    if (answer.baseline)
        context.baseline = answer.baseline->scenario;
    context.baselineStep = m_workers->baselineStep();
    context.reason = answer.mainReason();
    m_animation->setContext(context);
    if (const double share = pictureShare(scenario, context);
        std::exchange(m_pictureShare, share) != share)
        applySplits();
    const bool isOutOfMemory = showsOutOfMemory(scenario, context);
    const bool hasWorkerPanel = !isOutOfMemory
        && (!supports(scenario, Capability::GpuCosts) || m_workers->hasBarsOrWaits());
    if (std::exchange(m_isOutOfMemory, isOutOfMemory) != isOutOfMemory
        || hasWorkerPanel != m_hasWorkerPanel) {
        m_hasWorkerPanel = hasWorkerPanel;
        showPanels();
    }
}

void RunPage::arrange() {
    m_rows->addWidget(enlargeablePanel(m_animation));
    m_rows->addWidget(enlargeablePanel(m_timeline));
    m_rowsScroll->setWidget(m_rows);
    m_rowsScroll->setWidgetResizable(true);
    m_rowsScroll->setFrameShape(QFrame::NoFrame);
    m_rowsScroll->setFocusPolicy(Qt::NoFocus);
    auto* picture = new QWidget;
    m_pictureColumn = new QVBoxLayout(picture);
    m_pictureColumn->setContentsMargins({});
    m_pictureColumn->setSpacing(runPageGap);
    m_pictureColumn->addWidget(m_rowsScroll, 1);
    m_pictureColumn->addWidget(m_playback);
    m_pictureColumn->addWidget(enlargeablePanel(m_learning), 1);
    m_learningPanel = m_learning->parentWidget();
    m_learningPanel->hide();
    m_columns->addWidget(picture);
    m_side->addWidget(enlargeablePanel(m_source));
    m_side->addWidget(m_charts);
    m_side->widget(0)->hide();
    auto* results = new QWidget;
    auto* resultColumn = new QVBoxLayout(results);
    resultColumn->setContentsMargins({});
    resultColumn->setSpacing(runPageGap);
    resultColumn->addWidget(m_workers, 0, Qt::AlignTop);
    resultColumn->addWidget(m_side, 1);
    m_columns->addWidget(results);
    for (QSplitter* splitter : {m_columns, m_rows, m_side}) {
        splitter->setHandleWidth(runPageGap);
        splitter->setChildrenCollapsible(false);
        connect(splitter, &QSplitter::splitterMoved, this, &RunPage::saveSplits);
    }
    m_area->setContentsMargins(runPageGap, runPageGap, runPageGap, runPageGap);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(m_status);
    column->addWidget(m_area, 1);
    connect(m_area, &QStackedWidget::currentChanged, this, &RunPage::placePlayback);
    applySplits();
}

void RunPage::connectViews() {
    m_animation->follow(m_bench.navigator);
    m_animation->offerPictures();
    m_animation->setShowsScale(false);
    m_animation->setSelection(&m_bench.selection);
    m_timeline->setSelection(&m_bench.selection);
    m_charts->setOpenCharts(m_bench.settings.openCharts());
    connect(m_charts, &ChartColumn::openChartsChanged, this,
        [this] { m_bench.settings.openCharts = m_charts->openCharts(); });
    BaselineButton* baselines = m_status->headline()->baselines();
    baselines->setEntries([this] { return baselineEntries(m_bench.setup.current()); });
    connect(baselines, &BaselineButton::chosen, &m_bench.setup, &SetupEdits::setBaseline);
    connect(m_status->headline(), &Headline::offerAccepted, &m_bench.setup, &SetupEdits::accept);
    connect(&m_bench.results, &RunResults::changed, this, &RunPage::showPair);
    connect(&PictureChoice::instance(), &PictureChoice::changed, this, &RunPage::showPair);
    connect(m_workers, &WorkerPanel::barsChanged, this, &RunPage::showPair);
    connect(m_status, &StatusStrip::priceWanted, this, &RunPage::togglePrice);
    connect(&m_bench.results, &RunResults::changed, this, &RunPage::followPrice);
    connect(m_workers, &WorkerPanel::visibilityChanged, m_animation,
        [this](bool visible) { m_animation->setMarksContributions(!visible); });
    connect(m_workers, &WorkerPanel::clicked, this,
        [this] { m_charts->showChart(ChartKind::Waiting); });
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
    appearance.dress(m_learning);
    appearance.dress(m_charts);
    appearance.dress(m_workers);
    appearance.dress(m_source);
    appearance.dress(m_playback);
    appearance.dress(m_status->calculation());
    connect(m_status->calculation(), &CalculationLine::partChosen, m_timeline,
        &TimelineView::highlight);
}

void RunPage::addCommands(QMenu* menu) {
    m_bench.menus.unlisted->addAction(m_detailsAction);
    m_bench.menus.unlisted
        ->addAction(tr("Learning or animation"), this,
            [this] {
                m_bench.tabs->select(Tab::Run);
                togglePrice();
            })
        ->setShortcut(Qt::Key_F8);
    m_bench.menus.unlisted
        ->addAction(tr("Network or values"), this,
            [this] {
                const bool values = showsValues(m_bench.session.scenario(), m_animation->context());
                PictureChoice::instance().choose(values ? Picture::Network : Picture::Values);
            })
        ->setShortcut(Qt::Key_F4);
    menu->addMenu(m_charts->chooser());
    QMenu* panels = menu->addMenu(tr("&Panels"));
    const std::pair<QString, QString> optional[]{
        {"timeline", tr("Timeline")}, {"workers", tr("Workers")}, {"charts", tr("Charts")}};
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
            if (shown && id == "timeline")
                setShowsDetails(true);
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
    const QStringList hidden = m_bench.settings.hiddenPanels();
    m_rowsScroll->setVisible(!m_showsLearning);
    m_learningPanel->setVisible(m_showsLearning);
    m_rows->widget(1)->setVisible(
        showsDetails() && !hidden.contains("timeline") && !m_isOutOfMemory);
    const bool sourceShown = m_bench.session.scenario().python && !m_presenting;
    if (!sourceShown && m_area->currentWidget() == m_source->parentWidget())
        m_area->restore();
    const bool sourceWasShown = !m_side->widget(0)->isHidden();
    m_side->widget(0)->setVisible(sourceShown);
    if (sourceShown != sourceWasShown)
        applySplits();
    const bool chartsShown = m_presenting || m_showsLearning || !hidden.contains("charts");
    m_charts->setVisible(chartsShown);
    m_side->setVisible(sourceShown || chartsShown);
    const bool workersShown
        = m_hasWorkerPanel && !m_showsLearning && (m_presenting || !hidden.contains("workers"));
    m_workers->setVisible(workersShown);
    m_columns->widget(1)->setVisible(workersShown || sourceShown || chartsShown);
    fitRows();
}

/// In a small page, the timeline keeps a readable size and is scrolled to.
void RunPage::fitRows() {
    const int em
        = fontInfo().pixelSize() * (m_presenting ? 7 : 10) / 10; // its type fits the screen
    const bool scrolls = isVisible() && height() < 38 * em && !m_rows->widget(1)->isHidden();
    const int panelHeight = 15 * em;
    const int nextTitleHeight = 3 * em; // shows that more follows
    const int available = m_area->contentsRect().height();
    const int animationHeight = std::max(
        panelHeight, available - nextTitleHeight - m_playback->sizeHint().height() - runPageGap);
    m_rows->widget(0)->setMinimumHeight(scrolls ? animationHeight : 0);
    m_rows->widget(1)->setMinimumHeight(scrolls ? panelHeight : 0);
    const bool hasTwoPanelsBelow = !m_side->widget(0)->isHidden();
    m_workers->setHeightLimit(height() * (hasTwoPanelsBelow ? 20 : m_presenting ? 48 : 42) / 100);
}

/// Splits are stored as fractions, so they suit any window size. The third one is unused.
void RunPage::applySplits() {
    const QVariantList saved = m_bench.settings.splits();
    const std::tuple<QSplitter*, int, double> defaults[]{
        {m_columns, 0, m_side->widget(0)->isHidden() ? m_pictureShare : 0.54}, {m_rows, 1, 0.65},
        {m_side, 3, 0.63}};
    for (const auto& [splitter, index, fallback] : defaults) {
        const double chosen = saved.value(index).toDouble();
        constexpr int total = 10000; // above any screen size, so QSplitter scales both parts
        const int first = qRound(total * (chosen > 0 && chosen < 1 ? chosen : fallback));
        splitter->setSizes({first, total - first});
    }
}

void RunPage::saveSplits() {
    const auto fraction = [this](const QSplitter* splitter, int index) {
        const QList<int> sizes = splitter->sizes();
        return sizes.contains(0) ? m_bench.settings.splits().value(index).toDouble()
                                 : double(sizes[0]) / (sizes[0] + sizes[1]);
    };
    m_bench.settings.splits
        = QVariantList{fraction(m_columns, 0), fraction(m_rows, 1), 0.0, fraction(m_side, 3)};
}

void RunPage::changeEvent(QEvent* event) {
    if (event->type() == QEvent::FontChange)
        fitRows();
}

void RunPage::showEvent(QShowEvent*) {
    m_bench.player->setShown(true);
    if (m_preview)
        m_preview->setActive(true);
    showPanels();
}

void RunPage::hideEvent(QHideEvent*) {
    m_bench.player->setShown(false);
    if (m_preview)
        m_preview->setActive(false);
}

} // namespace ringside
