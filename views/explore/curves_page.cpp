// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/curves_page.h"

#include "engine/answer/simulated_result.h"
#include "engine/scenario/workload.h"
#include "engine/words/number_text.h"
#include "views/advice/advice_panel.h"
#include "views/charts/chart_run.h"
#include "views/charts/price_chart.h"
#include "views/charts/what_if_figure.h"
#include "views/explore/cursor_bars.h"
#include "views/explore/equation_text.h"
#include "views/explore/what_if_chart.h"
#include "views/explore/what_if_model.h"
#include "views/portable/whatif/conclusion_text.h"
#include "views/portable/whatif/prepared_answer.h"
#include "views/widgets/headline.h"
#include "views/widgets/plain_label.h"
#include "views/widgets/plain_texts.h"
#include "views/widgets/screen_reader.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QCoreApplication>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>

#include <algorithm>
#include <cmath>

namespace ringside {

CurvesPage::CurvesPage(WhatIfModel& model, RunResults& results, AdvicePanel* advice)
    : m_model(model)
    , m_results(results)
    , m_measurements(results.measurements())
    , m_questions(createQuestions())
    , m_conclusion(new Headline)
    , m_chart(new WhatIfChart(model))
    , m_priceChart(new PriceChart(results.price(), m_chart))
    , m_cursorTitle(new ElidedLabel("panelTitle"))
    , m_bars(new CursorBars)
    , m_whyButton(new QPushButton(tr("Why?")))
    , m_validation(new QPushButton(tr("How far off is this?")))
    , m_equations(new QPushButton(tr("Equations")))
    , m_why(new MarkupView)
    , m_breakdown(createBreakdown())
    , m_advice(advice) {
    m_conclusion->setLive(true);
    m_conclusion->reserveHeight(true);
    QBoxLayout* details = m_details = new QHBoxLayout;
    details->addWidget(m_breakdown, 1);
    details->addWidget(m_advice, 1);
    m_column = new QVBoxLayout(new QWidget);
    m_column->setContentsMargins({});
    m_column->setSpacing(4);
    m_column->addWidget(m_questions, 0, Qt::AlignLeft);
    m_column->addWidget(m_conclusion);
    m_column->addWidget(m_chart, 1);
    m_column->addWidget(m_priceChart, 1);
    m_column->addLayout(details);
    auto* scroll = new QScrollArea; // for small screens and large fonts
    scroll->setWidget(m_column->parentWidget());
    scroll->setWidgetResizable(true);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setFocusPolicy(Qt::NoFocus);
    scroll->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    (new QVBoxLayout(this))->addWidget(scroll);
    layout()->setContentsMargins({});

    m_runsDelay.setSingleShot(true);
    m_runsDelay.setInterval(100);
    connect(&m_runsDelay, &QTimer::timeout, this, [this] {
        m_runs = runsOnCurves(m_runsQuestion = m_model.question(), m_measurements);
        showCurves();
    });
    connect(&results, &RunResults::changed, this, [this] {
        if (isVisible())
            showHeadline();
    });
    connect(
        m_conclusion, &Headline::priceClicked, this, [this] { m_priceChart->toggle(m_answer); });
    connect(&m_model, &WhatIfModel::questionChanged, m_priceChart, &PriceChart::dismiss);
    m_conclusion->baselines()->setEntries([this] { return baselineEntries(m_model.setup()); });
    connect(
        m_conclusion->baselines(), &BaselineButton::chosen, &m_model, &WhatIfModel::baselineChosen);
    connect(m_conclusion, &Headline::offerAccepted, &m_model, &WhatIfModel::offerAccepted);
    const auto findRuns = qOverload<>(&QTimer::start);
    connect(&m_measurements, &Measurements::changed, &m_runsDelay, findRuns);
    connect(&m_model, &WhatIfModel::questionChanged, &m_runsDelay, findRuns);
    connect(&m_model, &WhatIfModel::curvesChanged, this, &CurvesPage::showCurves);
    connect(m_whyButton, &QPushButton::toggled, this, &CurvesPage::arrangeDetails);
    connect(m_advice, &AdvicePanel::expandedChanged, this, &CurvesPage::arrangeDetails);
    connect(m_chart, &ChartPanel::compareWanted, this, &CurvesPage::comparePoint);
    connect(m_chart, &ChartPanel::dotActivated, this, &CurvesPage::openRun);
}

QComboBox* CurvesPage::createQuestions() {
    auto* list = new QComboBox;
    list->setObjectName(QStringLiteral("compact"));
    list->setAccessibleName(tr("Question"));
    list->setPlaceholderText(tr("Choose a question …"));
    const std::vector<ExampleQuestion> examples = exampleQuestions();
    for (const ExampleQuestion& example : examples)
        list->addItem(example.text);
    list->setMaxVisibleItems(list->count());
    connect(list, &QComboBox::activated, this,
        [this, examples](int index) { m_model.ask(examples[std::size_t(index)]); });
    connect(&m_model, &WhatIfModel::questionChanged, list, [this, list, examples] {
        const auto asked = std::ranges::find(examples, m_model.question().prepared,
            [](const ExampleQuestion& example) { return example.question.prepared; });
        list->setCurrentIndex(asked == examples.end() ? -1 : int(asked - examples.begin()));
    });
    return list;
}

QWidget* CurvesPage::createBreakdown() {
    auto* panel = new QFrame;
    panel->setObjectName(QStringLiteral("panel"));
    m_whyButton->setObjectName(QStringLiteral("compact"));
    m_whyButton->setCheckable(true);
    m_whyButton->setToolTip(tr("Show the whole answer and its calculation"));
    m_equations->setObjectName(QStringLiteral("compact"));
    m_equations->setCheckable(true);
    m_equations->setToolTip(tr("Show the corrected equation beside that of the first paper"));
    m_equations->hide();
    connect(m_equations, &QPushButton::toggled, this, &CurvesPage::showWhy);
    m_why->setAccessibleName(tr("Calculation and equations"));
    m_why->setObjectName(QStringLiteral("paper"));
    m_why->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_why->hide();
    m_validation->setObjectName(QStringLiteral("link"));
    m_validation->hide();
    connect(m_validation, &QPushButton::clicked, this, &CurvesPage::validationWanted);
    auto* header = new QHBoxLayout;
    header->addWidget(m_cursorTitle, 1);
    header->addWidget(m_validation);
    header->addWidget(m_equations);
    header->addWidget(m_whyButton);
    auto* column = new QVBoxLayout(panel);
    column->setContentsMargins(12, 6, 10, 6);
    column->setSpacing(4);
    column->addLayout(header);
    column->addWidget(m_bars, 1);
    column->addWidget(m_why, 1);
    return panel;
}

/// The calculation or the list of all changes takes the whole width, and half of the height.
void CurvesPage::arrangeDetails() {
    const bool why = m_whyButton->isChecked(), all = m_advice->isExpanded();
    m_bars->setVisible(!why);
    m_why->setVisible(why);
    m_validation->setVisible(why);
    m_advice->setVisible(!why);
    m_breakdown->setVisible(!all);
    m_column->setStretch(4, why || all ? 1 : 0);
    showWhy();
}

/// In a narrow window, the two panels would cut their names.
void CurvesPage::resizeEvent(QResizeEvent*) {
    constexpr int minWidthInEm = 66;
    const int em = fontInfo().pixelSize();
    const bool isNarrow = width() < minWidthInEm * em;
    m_details->setDirection(isNarrow ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    m_advice->setMinimumHeight(isNarrow ? 11 * em : 0);
    m_chart->setMinimumHeight(isNarrow ? 22 * em : 200);
}

std::vector<Figure> CurvesPage::figures() const {
    return shownFigures({m_chart, m_priceChart});
}

void CurvesPage::setTheme(const Theme& theme) {
    m_theme = theme;
    m_chart->setTheme(theme);
    m_priceChart->setTheme(theme);
    m_bars->setTheme(theme);
    m_conclusion->setNameColours(nameColours(theme));
    m_advice->setTheme(theme);
    showWhy();
}

void CurvesPage::showCurves() {
    const std::optional<WhatIfCurves>& previous = m_model.previous();
    const std::optional<WhatIfCurves>& curves = m_shown = m_model.curves() && m_model.cursor()
        ? withCursorPoints(*m_model.curves(), *m_model.cursor())
        : m_model.curves();
    const WhatIfQuestion& question = m_model.question();
    const CurveAnalysis analysis = curves ? analyzeCurves(*curves) : CurveAnalysis();
    showHeadline();

    if (!m_runs.empty() && !haveSameCurves(question, m_runsQuestion))
        m_runs.clear();
    m_range.isHeld = m_model.isDragging();
    const WhatIfChartData shown{question, m_model.own().setup, curves ? &*curves : nullptr,
        &analysis, previous ? &*previous : nullptr, m_runs, m_model.target(), &m_range};
    m_chart->setWhole(exportedWhatIfFigure(shown));
    Figure figure = whatIfFigure(shown);
    figure.labelsAtEnds = true;
    if (question.result == WhatIfResult::TimeToTarget)
        figure.emptyText = tr("Points appear as they are trained.");
    m_chart->setFigure(figure);
    m_bars->setCursorPoints(m_model.cursor());
    m_cursorTitle->setText(m_bars->title());
}

/// The Run tab's answer. Until that is known, as during a drag, the cursor's points stand in for
/// its simulations.
SetupAnswer CurvesPage::setupAnswer() const {
    const std::optional<WhatIfCurves>& cursor = m_model.cursor();
    if (!cursor)
        return {.lead = tr("Computing …")};
    const SetupAnswer* shared = m_results.answerFor(m_model.setup());
    if (!shared)
        return whatIfAnswer(*cursor);
    SetupAnswer answer = *shared;
    if (!simulationInput(m_model.setup().scenario))
        answer.note.prepend(tr("This time is from the run.") + u' ');
    return answer;
}

SetupAnswer CurvesPage::answer() const {
    const WhatIfQuestion& question = m_model.question();
    if (!question.prepared)
        return setupAnswer();
    if (m_shown && !m_shown->isPending)
        return preparedAnswer(*m_shown, m_model.own().setup, m_model.target());
    return {.lead = question.result != WhatIfResult::TimeToTarget ? tr("Simulating …")
            : m_model.training().running() ? tr("Training …")
                                           : tr("No answer without training"),
        .cause = QCoreApplication::translate("ExampleQuestion", question.prepared->reason)};
}

QString CurvesPage::finding() const {
    if (m_model.cursor() && m_model.cursor()->isUncalibrated)
        return tr("This computer's calibration gives no curves for these settings.");
    return m_shown && !m_shown->prepared ? nearestFindingText(*m_shown, m_model.own().setup)
                                         : QString();
}

void CurvesPage::showHeadline() {
    m_answer = answer();
    m_conclusion->setAnswer(m_answer, !m_model.own().isOneComputer() || m_answer.factor, true);
    m_priceChart->follow(m_answer);
    showWhy();
}

void CurvesPage::showWhy() {
    const bool hasEquations = !supports(m_model.setup().scenario, Capability::GpuCosts)
        && m_model.question().result != WhatIfResult::Memory;
    m_equations->setVisible(m_whyButton->isChecked() && hasEquations);
    if (!m_whyButton->isChecked())
        return;
    const std::optional<WhatIfCurves>& cursor = m_model.cursor();
    if (!cursor || cursor->curves[0].points.empty())
        return m_why->clear();
    if (cursor->isPending)
        return m_why->setPlainText(tr("Simulating …"));
    const WhatIfPoint& point = cursor->curves[0].points.begin()->second;
    const SetupAnswer whole = setupAnswer();
    QString html
        = QStringLiteral("<p><b>%1.</b> %2</p>")
              .arg(whole.headline().toHtmlEscaped(),
                  QStringList{whole.explanation(), whole.price.text, whole.price.explanation}
                      .join(u' ')
                      .toHtmlEscaped());
    if (m_model.question().prepared) // the headline is its answer
        html.prepend(QStringLiteral("<p><b>%1.</b> %2</p><p>%3</p>")
                .arg(m_answer.headline().toHtmlEscaped(), m_answer.cause.toHtmlEscaped(),
                    tr("At the marked point:")));
    if (cursor->result == WhatIfResult::Memory)
        html += memoryText(point.setup.scenario);
    else if (hasEquations && m_equations->isChecked())
        html = equationText(
            point.setup.scenario, point.input, point.estimate, m_measurements, m_theme);
    else
        html += calculationHtml(point.input, point.estimate)
            + QStringLiteral("<p>%1</p>").arg(whole.calculation.toHtmlEscaped());
    const int position = m_why->verticalScrollBar()->value(); // a live run updates the answer
    m_why->setHtml(html);
    m_why->verticalScrollBar()->setValue(position);
}

void CurvesPage::speakCursor() {
    speak(m_chart, m_bars->text());
}

double CurvesPage::sliderValueAt(double position) const {
    return roundedToDigits(m_chart->figure().x.valueAt(position), 9);
}

void CurvesPage::comparePoint(const ChartPoint& point) {
    if (!m_model.curves())
        return;
    const double value = sliderValueAt(point.x);
    const std::vector<Curve> curves = unevaluatedCurves(m_model.question(), {value}).curves;
    for (const Curve& drawn : m_model.curves()->curves)
        if (const auto curve = std::ranges::find(curves, drawn.rival, &Curve::rival);
            drawn.rival.kind == point.architecture
            && curveVariant(*m_model.curves(), drawn) == point.variant && curve != curves.end()
            && !curve->points.empty())
            return emit compareWanted(curve->points.begin()->second.setup.scenario);
}

void CurvesPage::openRun(ArchitectureKind kind, double position) {
    for (const CurveRuns& dot : m_runs)
        if (dot.rival.kind == kind && roundedToDigits(dot.x, 9) == sliderValueAt(position)
            && !dot.runs.back().path.empty())
            return emit openWanted(QString::fromStdString(dot.runs.back().path));
}

} // namespace ringside
