// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/lesson/run_panels.h"

#include "engine/base/error.h"
#include "engine/words/error_text.h"
#include "views/charts/chart_catalog.h"
#include "views/charts/learning_view.h"
#include "views/charts/price_chart.h"
#include "views/charts/run_selection.h"
#include "views/contributions/contribution_panel.h"
#include "views/contributions/contribution_view.h"
#include "views/figure/chart_panel.h"
#include "views/figure/figure_export.h"
#include "views/lesson/lesson_controller.h"
#include "views/playback/playback_signs.h"
#include "views/playback/run_scrubber.h"
#include "views/scenario/background_estimates.h"
#include "views/stage/stage_view.h"
#include "views/theme/system_font.h"
#include "views/timeline/timeline_view.h"
#include "views/widgets/background.h"
#include "views/widgets/enlarged.h"
#include "views/widgets/plain_label.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QStackedWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace ringside {

namespace {

constexpr int factsHeight = 78; ///< four lines
constexpr double slowestPace = 0.01;

/// The catalogue's timelines or learning curves of these runs. It reads their files.
Figure comparedFigure(const TimelineStack& stack, bool isTimeline) {
    std::vector<std::string> files;
    QStringList names;
    for (const TimelineStack::Run& run : stack.runs) {
        files.push_back(run.record.toStdString());
        names << run.label;
    }
    try {
        RunSelection runs(files, names);
        if (!isTimeline)
            return runs.figure(ChartKind::Accuracy,
                {.clock = stack.byTime ? LearningClock::Seconds : LearningClock::Epochs});
        const Step steps
            = std::min<Step>(stack.runs.front().rounds - 1, std::ssize(runs.first().rounds()));
        return runs.timelines({0, steps - 1});
    } catch (const Error& error) {
        return {.emptyText = errorText(error)};
    }
}

} // namespace

RunPanels::RunPanels(const SessionPaths& paths, QWidget* parent)
    : QWidget(parent)
    , m_run(paths)
    , m_stage(new StageView)
    , m_timeline(new TimelineView(m_run.navigator()))
    , m_contributions(new ContributionPanel(m_run.navigator()))
    , m_chart(new ChartPanel)
    , m_learning(new LearningView)
    , m_pages(new QStackedWidget)
    , m_scrubber(new RunScrubber(m_run.navigator()))
    , m_place(plainLabel({}, "secondary", this))
    , m_facts(plainLabel({}, "secondary", this))
    , m_back(makeButton(tr("Previous message")))
    , m_pause(makeButton(tr("Pause")))
    , m_forward(makeButton(tr("Next message")))
    , m_controls(makeControls()) {
    for (QWidget* page :
        std::initializer_list<QWidget*>{m_stage, m_timeline, m_contributions, m_chart, m_learning})
        m_pages->addWidget(page);
    connect(m_learning, &LearningView::moved, this, &RunPanels::moved);
    m_stage->offerPictures();
    m_stage->setAsking(false); // runs begin by themselves here
    m_facts->setContentsMargins(16, 2, 16, 2);
    m_facts->setWordWrap(true);
    m_facts->setFixedHeight(factsHeight); // what changes in it must not move the stage
    m_facts->hide();
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(m_pages, 1);
    column->addWidget(m_facts);
    column->addWidget(m_controls);
    connectSession();
    connectLens();
}

RunPanels::~RunPanels() = default;

void RunPanels::follow(LessonController& controller) {
    connect(&controller, &LessonController::runRequested, this, &RunPanels::run);
    connect(&controller, &LessonController::replayRequested, this, &RunPanels::look);
    connect(&controller, &LessonController::stopRequested, this, &RunPanels::stop);
    connect(this, &RunPanels::finished, &controller, &LessonController::onRunFinished,
        Qt::QueuedConnection);
    connect(this, &RunPanels::progressed, &controller, [this, &controller] {
        if (rounds() > 0)
            controller.onRunProgressed();
    });
}

QPushButton* RunPanels::makeButton(const QString& name) {
    auto* button = new QPushButton(this);
    button->setAccessibleName(name);
    button->setToolTip(name);
    button->setFixedSize(36, 34);
    button->setStyleSheet(QStringLiteral("padding: 0px;"));
    return button;
}

QWidget* RunPanels::makeControls() {
    auto* bar = new QWidget;
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(14, 4, 14, 10);
    for (QPushButton* button : {m_back, m_pause, m_forward})
        row->addWidget(button);
    m_scrubber->setMinimumWidth(70);
    row->addWidget(m_scrubber, 1);
    row->addWidget(m_place);
    connect(m_back, &QPushButton::clicked, this, [this] { step(-1); });
    connect(m_pause, &QPushButton::clicked, this, &RunPanels::togglePlaying);
    connect(m_forward, &QPushButton::clicked, this, [this] { step(1); });
    return bar;
}

void RunPanels::showEvent(QShowEvent*) {
    m_run.player()->setShown(true);
}

void RunPanels::changeEvent(QEvent* event) {
    if (event->type() == QEvent::FontChange)
        m_facts->setFixedHeight(qRound(factsHeight * textScaleOf(font())));
}

void RunPanels::hideEvent(QHideEvent*) {
    m_run.player()->setShown(false);
}

void RunPanels::togglePlaying() {
    m_learning->picture().isEmpty() ? m_run.player()->togglePlaying() : m_learning->togglePlaying();
}

void RunPanels::step(int direction) {
    m_learning->picture().isEmpty() ? m_run.navigator()->step(Stride::Stop, direction)
                                    : m_learning->step(direction);
}

void RunPanels::connectSession() {
    m_stage->follow(m_run.navigator());
    m_run.connectPlayback();
    connect(&m_run, &RunModel::totalsChanged, this, [this] {
        showChart();
        emit moved();
    });
    connect(m_run.navigator(), &RunNavigator::replaced, this, &RunPanels::beginRun);
    connect(m_run.navigator(), &RunNavigator::grown, this, &RunPanels::refresh);
    connect(&BackgroundEstimates::instance(), &BackgroundEstimates::changed, this,
        &RunPanels::showChart);
    connect(&m_run.session(), &Session::stateChanged, this, &RunPanels::endRun);
    const auto opened = [this] {
        m_opening = false;
        goOn();
    };
    connect(&m_run.session(), &Session::fileOpened, this, opened);
    connect(&m_run.session(), &Session::openFailed, this, opened);
}

void RunPanels::connectLens() {
    m_stage->setSelection(&m_selection);
    m_timeline->setSelection(&m_selection);
    m_contributions->view()->setSelection(&m_selection);
    connect(m_run.player(), &LensPlayer::momentChanged, this, [this] {
        m_place->setText(
            tr("step %L1 of %L2").arg(m_run.player()->slice().round.step + 1).arg(rounds()));
        showFacts();
        emit moved();
    });
    connect(m_run.player(), &LensPlayer::playingChanged, this, &RunPanels::showPlaying);
    connect(&m_selection, &Selection::changed, this, [this](const Selected& selected) {
        showFacts();
        if (m_stage->pointedAt() != noRank && selected == Selected::ofNode(m_stage->pointedAt()))
            emit pointerFollowed();
    });
}

void RunPanels::showPlaying(bool playing) {
    const double ratio = devicePixelRatioF();
    m_back->setIcon(playbackSign(PlaybackSign::Back, m_theme.text, ratio));
    m_forward->setIcon(playbackSign(PlaybackSign::Forward, m_theme.text, ratio));
    m_pause->setIcon(
        playbackSign(playing ? PlaybackSign::Pause : PlaybackSign::Play, m_theme.text, ratio));
    m_pause->setAccessibleName(playing ? tr("Pause") : tr("Play"));
    m_pause->setToolTip(m_pause->accessibleName());
}

/// Under the stage: what the main window says in a tool tip.
void RunPanels::showFacts() {
    const Selected& selected = m_selection.current();
    const bool node = selected.what == Selected::What::Node && m_pages->currentWidget() == m_stage;
    m_facts->setVisible(node);
    if (node)
        m_facts->setText(m_stage->factsOf(selected.node).replace('\n', QStringLiteral("  ·  ")));
}

void RunPanels::setTheme(const Theme& theme) {
    m_theme = theme;
    m_stage->setTheme(theme);
    m_timeline->setTheme(theme);
    m_contributions->view()->setTheme(theme);
    m_chart->setTheme(theme);
    m_learning->setTheme(theme);
    m_scrubber->setTheme(theme, theme.hue(m_run.session().scenario().architecture.kind));
    showPlaying(m_run.player()->isPlaying());
}

void RunPanels::setReducedMotion(bool reduced) {
    m_run.player()->setReducedMotion(reduced);
    m_learning->setReducedMotion(reduced);
}

void RunPanels::beginRun(const Scenario& scenario) {
    m_starting = m_starting && (!m_real || m_then);
    m_selection.clear();
    m_finder.clear();
    m_scrubber->setTheme(m_theme, m_theme.hue(scenario.architecture.kind));
    showPointer();
}

void RunPanels::refresh() {
    const RunStore& store = m_run.store();
    showChart();
    if (std::exchange(m_until, store.now()) != store.now())
        emit progressed();
    emit moved();
    if (m_wanted && store.end())
        lookAt(*std::exchange(m_wanted, std::nullopt));
}

void RunPanels::look(const Place& place, const QString& record) {
    m_stage->setContext({});
    // Only a lesson has the pictures of classes and of collectives.
    choosePanel(QString::fromStdString(place.panel == classesChartId ? "accuracy"
            : place.panel == "collectives"                           ? "stage"
                                                                     : place.panel));
    m_wanted = place;
    if (isRunning())
        m_then = [this, record] { openRecord(record); };
    else
        openRecord(record);
}

void RunPanels::lookInLesson(const Place& place, PreparedLesson& lesson) {
    look(place, lesson.record(place.run));
    m_stage->setContext({.hidesResults = lesson.hidesResults(place.run)});
    if (const NamedPicture picture = lesson.pictureOf(place); !picture.isEmpty()) {
        m_pages->setCurrentWidget(m_learning);
        m_learning->setPicture(picture);
        m_controls->hide();
    }
    const TimelineStack stack = lesson.stackOf(place);
    if (stack.runs.empty())
        return;
    m_compared = Figure{.emptyText = tr("Reading the runs …")};
    m_pages->setCurrentWidget(m_chart);
    m_controls->hide();
    showChart();
    inBackground(
        this,
        [stack, isTimeline = place.panel == "timeline"] {
            return comparedFigure(stack, isTimeline);
        },
        [this, choice = m_panelChoices](const Figure& figure) {
            if (choice != m_panelChoices)
                return;
            m_compared = figure;
            showChart();
            emit moved();
        });
}

void RunPanels::paint(QPainter& painter, const QRectF& area, double words) const {
    constexpr double onStage = 0.7, onOthers = 0.62; // of the size of the slide's text
    const QWidget* page = m_pages->currentWidget();
    if (page == m_learning)
        return m_learning->paint(painter, area);
    if (page == m_chart)
        return paintChart(painter, area, onOthers * words);
    paintEnlarged(painter, area, (page == m_stage ? onStage : onOthers) * words,
        [&](QPainter& inner, const QRectF& room) {
            if (page == m_stage)
                m_stage->paint(inner, room, true);
            else if (page == m_timeline)
                m_timeline->paint(inner, room);
            else
                m_contributions->view()->paint(inner, room);
        });
}

/// Drawing a chart takes longer than a moment of the slow motion lasts, so it is kept.
void RunPanels::paintChart(QPainter& painter, const QRectF& area, double words) const {
    constexpr double dotsPerInch = 96;
    const QSize size = area.size().toSize();
    if (m_chartImage.size() != size || m_painted != m_chart->figure()) {
        FigureStyle style;
        style.millimetres = area.size() / dotsPerInch * millimetresPerInch;
        style.dotsPerInch = int(dotsPerInch);
        style.fontPoints = words * 72 / dotsPerInch;
        style.look = m_theme.dark ? FigureLook::Dark : FigureLook::Slide;
        style.titled = !m_compared; // its axes and names say as much, and it needs the height
        m_painted = m_chart->figure();
        m_chartImage = figureImage(m_painted, style);
    }
    painter.drawImage(area, m_chartImage);
}

void RunPanels::pointAt(const Place& place, const QString& number) {
    m_pointed = place;
    m_pointer = number;
    showPointer();
}

void RunPanels::showPointer() {
    const bool card = m_pointed.panel == "stage" && m_pointed.key == "node";
    m_stage->pointAt(
        card ? rankOf(m_pointed.value, m_run.store().scenario().cluster.workers) : noRank,
        m_pointer);
}

DisplayedRun RunPanels::displayed() const {
    DisplayedRun run = displayedRun(m_run.session(), m_run.player()->slice(),
        m_run.player()->hasSlice() ? m_run.player()->moment() : Time());
    run.timelineSteps = m_timeline->shownSteps();
    if (m_contributions->isVisible())
        run.contributions = &m_contributions->view()->rows();
    return run;
}

std::vector<Figure> RunPanels::figures() const {
    const NamedPicture& picture = m_learning->picture();
    return picture.picture ? std::vector{classesFigure(picture)} : shownFigures({m_chart});
}

double RunPanels::epochSeconds() const {
    if (m_starting)
        return 0;
    const RunStore& store = m_run.store();
    return isEpochOver() ? store.epochs().back().end.seconds() / double(store.epochs().size())
                         : store.now().seconds();
}

void RunPanels::openRecord(const QString& record) {
    if (record != m_record) {
        m_record = record;
        m_opening = true;
        m_run.session().open(record);
    } else if (!m_opening && m_run.store().end() && m_wanted) {
        lookAt(*std::exchange(m_wanted, std::nullopt));
    }
}

void RunPanels::choosePanel(const QString& panel) {
    m_panel = panel;
    ++m_panelChoices;
    m_compared.reset();
    m_learning->setPicture({});
    QWidget* page = m_chart;
    if (panel == QLatin1String("stage"))
        page = m_stage;
    else if (panel == QLatin1String("timeline"))
        page = m_timeline;
    else if (panel == QLatin1String("contributions"))
        page = m_contributions;
    m_pages->setCurrentWidget(page);
    m_controls->show();
    showChart();
    showFacts();
}

void RunPanels::showChart() {
    if (m_compared)
        return m_chart->setFigure(*m_compared);
    const auto kind = chartFromId(m_panel);
    if (!kind || m_run.store().empty())
        return;
    const RunStore& store = m_run.store();
    m_chart->setFigure(
        makeFigure(*kind, {store.scenario(), store, m_measurements, m_run.totals().get()}, {}));
}

/// Selects what the place names, as a click on it does.
void RunPanels::lookAt(const Place& place) {
    const Scenario& scenario = m_run.store().scenario();
    if (place.key == "round")
        return followRound(
            (place.value == "last" ? std::int64_t(rounds()) : std::stoll(place.value)) - 1);
    const Rank node = rankOf(place.value, scenario.cluster.workers);
    if (place.key == "wait")
        selectWait(node);
    else if (place.key == "node")
        m_selection.select(Selected::ofNode(node));
}

/// From its begin, and moving: somebody is to see what happens in it.
void RunPanels::followRound(std::int64_t index) {
    m_run.navigator()->goToPosition(static_cast<double>(index));
    m_run.player()->setPlaying(true);
    const auto& all = m_run.store().rounds();
    if (std::size_t(index) < all.size() && m_run.player()->slice().round.step != all[index].step)
        connect(m_run.navigator(), &RunNavigator::fetched, m_run.player(),
            &LensPlayer::togglePlaying,
            Qt::SingleShotConnection); // it stands still there once it is read
}

/// The longest wait of the worker in the newest round.
void RunPanels::selectWait(Rank worker) {
    const RunStore& store = m_run.store();
    if (store.rounds().empty())
        return;
    const auto newest = store.newestRound();
    const std::size_t last
        = newest ? store.indexOf(*newest).value_or(0) : store.rounds().size() - 1;
    const std::vector<WaitInterval>& waits
        = m_finder.between(store, m_timeline->lanes(), last, last);
    const WaitInterval* longest = nullptr;
    for (const WaitInterval& wait : waits)
        if (wait.node == worker
            && (!longest || wait.end - wait.begin > longest->end - longest->begin))
            longest = &wait;
    m_timeline->fitNewest();
    m_selection.select(longest ? Selected::ofWait(*longest) : Selected::ofNode(worker));
}

void RunPanels::run(const Scenario& scenario, double clusterSeconds, double wallSeconds) {
    m_starting = true;
    if (isRunning() || m_opening) { // the settings of that run would be kept
        m_then = [=, this] { run(scenario, clusterSeconds, wallSeconds); };
        return m_run.session().stop();
    }
    m_real = true;
    m_began = false;
    m_record.clear();
    m_wanted.reset();
    m_stage->setContext({});
    choosePanel(QStringLiteral("stage"));
    m_run.player()->setPlaying(true);
    m_run.session().setScenario(scenario);
    m_run.session().setPace(std::max(clusterSeconds / wallSeconds, slowestPace));
    m_run.session().start();
}

void RunPanels::stop() {
    m_then = {};
    m_run.session().stop();
}

/// What had to wait for the end of a run, or of the opening of a record.
void RunPanels::goOn() {
    if (m_then)
        QMetaObject::invokeMethod(this, std::exchange(m_then, {}), Qt::QueuedConnection);
}

void RunPanels::endRun() {
    if (isRunning()) {
        m_began = true;
        return;
    }
    if (!m_real || !m_began)
        return;
    m_real = false;
    if (m_then) // nobody waits for this run any more
        return goOn();
    m_record = m_run.session().recordPath();
    const auto& end = m_run.store().end();
    const bool whole = end && end->outcome == Outcome::Finished;
    emit finished(whole ? m_record : QString(),
        m_run.session().failed() ? m_run.session().reason() : QString());
}

} // namespace ringside
