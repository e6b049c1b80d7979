// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/explore_window.h"

#include "engine/scenario/sample_count.h"
#include "views/advice/advice_panel.h"
#include "views/advice/remedy_row.h"
#include "views/advice/remedy_words.h"
#include "views/advice/slow_nodes_panel.h"
#include "views/explore/equation_text.h"
#include "views/explore/explore_controls.h"
#include "views/explore/explore_footer.h"
#include "views/explore/layouts_page.h"
#include "views/explore/scaling_page.h"
#include "views/figure/chart_panel.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/number_text.h"
#include "views/scenario/background_estimates.h"
#include "views/session/measurements.h"
#include "views/widgets/plain_label.h"
#include "views/widgets/plain_texts.h"

#include <QLabel>
#include <QStackedWidget>
#include <QVBoxLayout>

#include <cmath>
#include <utility>

namespace ringside {

ExploreWindow::ExploreWindow(
    Measurements& measurements, const QString& coordinator, const QString& runs, QWidget* parent)
    : QWidget(parent)
    , m_measurements(measurements)
    , m_trials(coordinator, runs)
    , m_controls(new ExploreControls)
    , m_pages(new QStackedWidget)
    , m_advice(new AdvicePanel(measurements, m_trials))
    , m_epochs(makeChart())
    , m_slowNodes(new SlowNodesPanel)
    , m_curvesPage(new CurvesPage([this] { return makeChart(); }))
    , m_notes(wrappedLabel({}, "value", this))
    , m_footer(new ExploreFooter)
    , m_equations(new MarkupView) {
    setObjectName(QStringLiteral("explore"));
    m_pages->addWidget(makeAnswers());
    m_pages->addWidget(new QWidget); // see scalingPage()
    m_pages->addWidget(m_curvesPage);
    m_equations->setAccessibleName(tr("Equations"));
    m_equations->setObjectName(QStringLiteral("paper"));
    m_equations->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_pages->addWidget(m_equations);
    m_pages->addWidget(new QWidget); // see layoutsPage()
    auto* middle = new QHBoxLayout;
    middle->setContentsMargins(10, 6, 10, 6);
    middle->setSpacing(10);
    middle->addWidget(m_controls->createScrollArea(), 1);
    auto* results = new QVBoxLayout;
    results->addWidget(m_notes);
    results->addWidget(m_pages, 1);
    middle->addLayout(results, 4);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addLayout(middle, 1);
    column->addWidget(m_footer);
    connectParts();
}

ChartPanel* ExploreWindow::makeChart() {
    ChartPanel* chart = m_charts.emplace_back(new ChartPanel);
    chart->setTheme(m_theme);
    chart->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    connect(chart, &ChartPanel::dotActivated, this, [this](ArchitectureKind kind, double x) {
        emit explainWanted(kind, int(std::lround(std::exp2(x))));
    });
    return chart;
}

QWidget* ExploreWindow::makeAnswers() {
    auto* page = new QWidget;
    auto* right = new QVBoxLayout;
    right->setSpacing(10);
    right->addWidget(m_epochs, 1);
    right->addWidget(m_slowNodes);
    auto* row = new QHBoxLayout(page);
    row->setContentsMargins({});
    row->setSpacing(10);
    row->addWidget(m_advice, 3);
    row->addLayout(right, 2);
    return page;
}

ScalingPage& ExploreWindow::scalingPage() {
    if (m_scaling)
        return *m_scaling;
    m_scaling = new ScalingPage([this] { return makeChart(); });
    auto* holder = new QVBoxLayout(m_pages->widget(int(Page::Scaling)));
    holder->setContentsMargins({});
    holder->addWidget(m_scaling);
    connect(m_scaling, &ScalingPage::otherNetworkChosen, this, &ExploreWindow::takeSetup);
    connect(m_scaling, &ScalingPage::workersChosen, m_controls, &ExploreControls::setWorkers);
    connect(m_scaling, &ScalingPage::animationWanted, this, &ExploreWindow::animate);
    connect(m_scaling, &ScalingPage::sourcesWanted, this,
        [this] { emit manualWanted(QStringLiteral("guide/real-clusters.md")); });
    return *m_scaling;
}

bool ExploreWindow::preloadStep() {
    if (m_scaling)
        return m_advice->preloadStep();
    scalingPage().ensurePolished();
    return true;
}

LayoutsPage& ExploreWindow::layoutsPage() {
    if (m_layouts)
        return *m_layouts;
    m_layouts = new LayoutsPage;
    m_layouts->setTheme(m_theme);
    auto* holder = new QVBoxLayout(m_pages->widget(int(Page::Layouts)));
    holder->setContentsMargins({});
    holder->addWidget(m_layouts);
    connect(m_layouts, &LayoutsPage::changed, this, &ExploreWindow::showState);
    connect(m_layouts, &LayoutsPage::animationWanted, this,
        [this](const Setup& setup) { emit animationWanted(animatedScenario(setup)); });
    return *m_layouts;
}

void ExploreWindow::adopt(bool run) {
    const Layout* layout = shows(Page::Layouts) ? layoutsPage().selected() : nullptr;
    const Scenario chosen = layout ? layout->setup.scenario : scenario();
    run&& isTimingStudy(chosen) ? animate(chosen) : emit adopted(chosen, run);
}

void ExploreWindow::animate(const Scenario& variant) {
    emit animationWanted(animatedScenario({variant, m_controls->setup().measuredSeconds}));
}

void ExploreWindow::connectParts() {
    connect(m_controls, &ExploreControls::changed, this, &ExploreWindow::takeSetup);
    connect(m_controls, &ExploreControls::held, this, &ExploreWindow::holdKnob);
    connect(m_controls, &ExploreControls::architectureChosen, m_curvesPage,
        &CurvesPage::addArchitecture);
    connect(m_controls, &ExploreControls::networksCompared, this, [this](const QString& other) {
        m_curvesPage->selectDefaults(scenario());
        scalingPage().setOtherNetwork(networkNamed(other.toStdString()));
        shows(Page::Scaling) ? takeSetup() : emit scalingWanted();
    });
    connect(m_footer, &ExploreFooter::adopted, this, &ExploreWindow::adopt);
    connect(m_footer, &ExploreFooter::validationWanted, this,
        [this] { emit manualWanted(QStringLiteral("guide/validation.md")); });
    connect(&BackgroundEstimates::instance(), &BackgroundEstimates::changed, this,
        &ExploreWindow::refresh);
    connect(&m_simulations, &ExploreSimulations::changed, this, &ExploreWindow::redraw);
    connect(&m_measurements, &Measurements::changed, this, &ExploreWindow::refresh);
    connect(&m_advisor, &Advisor::changed, this, &ExploreWindow::showAdvice);
    connect(&m_trials, &RunQueue::changed, m_advice, &AdvicePanel::refresh);
    connect(&m_trials, &RunQueue::rowEnded, this, [this](const RunSetRow& row) {
        if (row.state == RunState::Done && row.measurement)
            m_measurements.add(*row.measurement);
        emit recordKept();
    });
    connect(m_advice, &AdvicePanel::rankingChosen, this, &ExploreWindow::showState);
    connect(m_advice, &AdvicePanel::tryWanted, this, [this](const Scenario& variant) {
        isTimingStudy(variant) ? animate(variant) : startTrial(m_trials, variant);
    });
    connect(m_advice, &AdvicePanel::openWanted, this, &ExploreWindow::openWanted);
    connect(m_slowNodes, &SlowNodesPanel::slowWanted, m_controls, &ExploreControls::makeOneSlow);
    connect(m_slowNodes, &SlowNodesPanel::tryWanted, this, [this] {
        startTrial(m_trials, m_advisor.advice().setup.scenario);
        for (const Advised& row : m_advisor.advice().rows)
            if (row.remedy == Remedy::NormalNodes)
                startTrial(m_trials, row.setup.scenario);
    });
    connect(m_curvesPage, &CurvesPage::selectionChanged, this, &ExploreWindow::drawCharts);
}

bool ExploreWindow::shows(Page page) const {
    return m_hasScenario && m_pages->currentIndex() == int(page);
}

void ExploreWindow::setPage(Page page) {
    if (m_pages->currentIndex() == int(page))
        return;
    m_pages->setCurrentIndex(int(page));
    if (page == Page::Curves)
        m_curvesPage->grid().arrangeCharts();
    BackgroundEstimates::instance().cancel();
    if (m_hasScenario && !isVisible()) {
        computeCurves();
        redraw();
    }
    refresh();
}

void ExploreWindow::refresh() {
    const QWidget* area
        = parentWidget() ? parentWidget() : this; // visible while a chart is enlarged
    if (!area->isVisible() || !m_hasScenario)
        return;
    startSimulations();
    computeCurves();
    showAdvice();
    redraw();
}

/// Simulations of a large cluster would compete with the other tabs for many seconds.
void ExploreWindow::hideEvent(QHideEvent*) {
    if (!isTimingStudy(scenario()) || (parentWidget() && parentWidget()->isVisible()))
        return;
    m_adviceDue = m_adviceDue || m_advisor.busy();
    m_advisor.cancel();
    BackgroundEstimates::instance().cancel();
}

/// Starts only what the current page shows.
void ExploreWindow::startSimulations() {
    if (shows(Page::Scaling) || shows(Page::Layouts)) {
        m_adviceDue = m_adviceDue || m_advisor.busy();
        return m_advisor.cancel();
    }
    if (std::exchange(m_adviceDue, false))
        m_advisor.ask(asked());
    if (!shows(Page::Advice) && std::exchange(m_simulationsDue, false))
        m_simulations.begin(scenario(), m_controls->setup().measuredSeconds);
}

const Scenario& ExploreWindow::scenario() const {
    return m_controls->setup().scenario;
}

void ExploreWindow::setScenario(const Scenario& scenario) {
    m_before.reset();
    m_curvesPage->selectDefaults(scenario);
    m_hasScenario = true;
    m_initial = scenario;
    m_controls->begin({scenario,
        modelled(scenario, m_measurements)
            .computeSeconds.value_or(computeSecondsOf(scenario, m_measurements).value_or(0.02))});
}

void ExploreWindow::setTheme(const Theme& theme) {
    m_theme = theme;
    for (ChartPanel* chart : m_charts)
        chart->setTheme(theme);
    m_controls->setTheme(theme);
    m_curvesPage->setTheme(theme);
    m_advice->setTheme(theme);
    m_slowNodes->setTheme(theme);
    if (m_layouts)
        m_layouts->setTheme(theme);
    showEquations();
}

std::optional<HostProfile> ExploreWindow::host() const {
    const ClusterSettings &now = scenario().cluster, &initial = m_initial.cluster;
    const bool unchanged = now.bandwidthBitsPerS == initial.bandwidthBitsPerS
        && now.latencyS == initial.latencyS && now.compute == initial.compute;
    return !now.emulate && unchanged ? m_measurements.hostProfile(scenario()) : std::nullopt;
}

std::optional<Forecast> ExploreWindow::forecastOf(const Scenario& variant) const {
    return forecast({variant, m_controls->setup().measuredSeconds, nullptr, host()},
        scenario().architecture.kind, scenario().cluster.workers);
}

Setup ExploreWindow::asked() const {
    Setup setup = m_controls->setup();
    if (const auto profile = host()) {
        setup.scenario = emulatedEquivalent(setup.scenario, *profile);
        setup.measuredSeconds = setup.scenario.cluster.compute.seconds;
    }
    setup.scenario.cluster.emulate = true;
    return setup;
}

Scenario ExploreWindow::plotted() const {
    Scenario equal = scenario();
    equal.training.epochBy = EpochBy::Samples;
    return equal;
}

void ExploreWindow::computeCurves() {
    const double seconds = m_controls->setup().measuredSeconds;
    if (shows(Page::Scaling))
        scalingPage().showSetup(asked());
    else if (shows(Page::Layouts))
        layoutsPage().showSetup(asked());
    else if (!shows(Page::Equations))
        m_curves = exploreCurves(plotted(), seconds, host());
    if (shows(Page::Curves))
        m_curvesPage->showSummary(plotted(), seconds, host());
}

void ExploreWindow::takeSetup() {
    QElapsedTimer timer;
    timer.start();
    BackgroundEstimates::instance().cancel();
    m_notes->setText(m_controls->notes().join(u' '));
    m_notes->setVisible(!m_controls->notes().isEmpty());
    m_adviceDue = true;
    m_simulations.clear();
    m_simulationsDue = !host();
    startSimulations();
    computeCurves();
    redraw();
    m_redrawMs = double(timer.nsecsElapsed()) / 1e6;
}

void ExploreWindow::holdKnob(const QString& value) {
    m_before.reset();
    if (!value.isEmpty())
        m_before = Before{
            scenario().architecture.kind, m_curves, value, m_advisor.advice().epochSeconds};
    showState();
    drawEpochs();
}

void ExploreWindow::drawEpochs() {
    if (!shows(Page::Advice))
        return;
    std::optional<ArchitectureKind> rival;
    for (const Advised& row : m_advisor.advice().rows)
        if (row.remedy == Remedy::Architecture && !rival)
            rival = row.setup.scenario.architecture.kind;
    Figure figure = yourEpochFigure(plotted(), m_curves, m_measurements, rival);
    if (m_before)
        addBefore(figure, m_before->kind, m_before->curves, m_before->value);
    m_epochs->setFigure(figure);
}

void ExploreWindow::drawCharts() {
    if (shows(Page::Curves))
        m_curvesPage->draw(plotted(), m_curves, m_simulations.found(), m_measurements);
}

void ExploreWindow::redraw() {
    drawEpochs();
    drawCharts();
    showState();
    showEquations();
}

void ExploreWindow::showAdvice() {
    // The advice may still be that of the previous slider position.
    auto breakdown = m_advisor.advice().epochSeconds > 0
        ? forecastOf(m_advisor.advice().setup.scenario)
        : std::nullopt;
    // Simulated parts would not add up to a total that still comes from the formula.
    if (breakdown && breakdown->source == EstimateSource::Simulation
        && !m_advisor.advice().simulated)
        breakdown.reset();
    m_advice->setAdvice(m_advisor.advice(), breakdown, m_advisor.busy());
    m_slowNodes->setSlowNodes(m_advisor.slowNodes(), m_advisor.advice().setup.scenario);
    drawEpochs();
    showState();
}

void ExploreWindow::showState() {
    if (shows(Page::Layouts))
        return m_footer->setTexts(runKindText(RunKind::Simulated), layoutsPage().selectionText(),
            tr("Compute time is assumed to be proportional to the number of samples."));
    const QString pending = tr("Showing predictions until the simulation finishes …");
    if (shows(Page::Scaling))
        return m_footer->setTexts(sourceText(scalingPage().curves()[0].selected.estimate.source),
            tr("These are timing estimates. They say nothing about accuracy."),
            scalingPage().pending()
                ? pending
                : tr("Real clusters are usually slower, especially with overlap."));
    const bool simulated = m_advisor.advice().simulated;
    QString state = m_advisor.busy() || m_simulations.busy() ? pending
        : simulated
        ? tr("Curves come from formulas unless labelled otherwise. The listed times are simulated.")
        : tr("These times come from formulas, because the scenario is too large to simulate here.");
    const bool fromARun = scenario().cluster.compute.kind == ComputeKind::Measured
        && m_measurements.calibratedSeconds(scenario())
        && !m_measurements.isCalibratedAlone(scenario());
    if (m_before)
        state = tr("Before this change: %1 per epoch at %2")
                    .arg(durationText(m_before->epochSeconds), m_before->value);
    else if (!m_advisor.fault().isEmpty())
        state = tr("Only predictions are shown because the simulation failed: %1")
                    .arg(m_advisor.fault());
    else if (fromARun)
        state = tr("The prediction was calibrated on a plotted run, so it is not independent. "
                   "Calibrate it with a separate single-worker run.");
    m_footer->setTexts(simulated ? runKindText(RunKind::Simulated) : tr("predicted"),
        bestSentence(m_advice->advice()), state);
}

void ExploreWindow::showEquations() {
    if (!shows(Page::Equations))
        return;
    const auto found
        = m_simulations.found().find({scenario().architecture.kind, scenario().cluster.workers});
    auto simulated
        = found != m_simulations.found().end() ? std::optional(found->second) : std::nullopt;
    if (const auto own = forecastOf(scenario()); own && own->source == EstimateSource::Simulation)
        simulated = own->epochSeconds;
    Setup setup = asked();
    setup.scenario.training.steps.reset();
    m_equations->setHtml(equationText(scenario(),
        theory::constantsOf(setup.scenario, assumedSampleCount(scenario()), setup.measuredSeconds),
        simulated, m_measurements, m_theme));
}

} // namespace ringside
