// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/sweep/sweep_view.h"

#include "engine/base/export_file.h"
#include "engine/results/metric_table.h"
#include "engine/scenario/workload.h"
#include "engine/words/catalog_words.h"
#include "engine/words/error_text.h"
#include "views/figure/chart_panel.h"
#include "views/figure/figure_caption.h"
#include "views/runs/result_table.h"
#include "views/sweep/study_chance.h"
#include "views/sweep/study_conditions.h"
#include "views/sweep/study_notes.h"
#include "views/sweep/sweep_chart_page.h"
#include "views/sweep/sweep_words.h"
#include "views/widgets/plain_label.h"
#include "views/widgets/save_dialog.h"

#include <QBoxLayout>
#include <QClipboard>
#include <QFileDialog>
#include <QGuiApplication>
#include <QMenu>
#include <QPushButton>
#include <QScrollArea>
#include <QSplitter>
#include <QTabBar>
#include <QTabWidget>

namespace ringside {

namespace {

ResultCell estimateCell(const SweepMean* mean, const char* column) {
    if (!mean || !mean->estimates.contains(column))
        return {};
    const Estimate& estimate = mean->estimates.at(column);
    const bool varies = estimate.halfWidth.value_or(0) > 1e-9 * std::abs(estimate.mean);
    return {varies ? sweepMeanText(column, estimate) + u' ' + sweepHalfText(column, estimate)
                   : sweepMeanText(column, {.mean = estimate.mean})};
}

/// Nothing is trained, and no time depends on the seed.
bool isDeterministic(const SweepResults& results) {
    return results.plan.simulate && !results.plan.train && !results.means.empty()
        && std::ranges::all_of(results.means, &SweepMean::deterministicTiming);
}

} // namespace

QString sweepTitle(const SweepPlan& plan) {
    if (QString question = questionText(plan.study); !question.isEmpty())
        return question;
    return plan.base.name.empty()
        ? SweepView::tr("Sweep")
        : SweepView::tr("Sweep: %1").arg(QString::fromStdString(plan.base.name));
}

SweepView::SweepView(SweepRunner& runner)
    : m_runner(runner)
    , m_table(new ResultTableView(tr("Configurations and results")))
    , m_conditions(wrappedLabel({}, "secondary", this))
    , m_moreSeeds(new QPushButton)
    , m_chart(new SweepChartPage)
    , m_chance(new StudyChance)
    , m_notes(new StudyNotes) {
    auto* parts = new QSplitter(Qt::Horizontal);
    parts->setChildrenCollapsible(false);
    parts->addWidget(createTabs());
    parts->addWidget(m_chart);
    parts->setSizes({5000, 6800});
    parts->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->addWidget(parts, 1);
    column->addWidget(m_chance);
    addChartButtons();

    m_table->setTextElideMode(Qt::ElideMiddle); // names differ at both ends
    m_table->setSelectionMode(QAbstractItemView::ExtendedSelection);
    connect(m_table, &QTreeWidget::itemSelectionChanged, this, &SweepView::choosePair);
    connect(m_moreSeeds, &QPushButton::clicked, this, [this] { m_runner.addSeeds(m_seedsToAdd); });
    connect(m_chance, &StudyChance::seedsWanted, &runner, &SweepRunner::addSeeds);
    connect(m_notes, &StudyNotes::edited, &runner, &SweepRunner::saveNotes);
    connect(&runner, &SweepRunner::closing, m_notes, &StudyNotes::flush);
    connect(&runner, &SweepRunner::rowsChanged, this, &SweepView::showRows);
    connect(&runner, &SweepRunner::stateChanged, this, &SweepView::showState);
    showRows();
    showState();
}

SweepView::~SweepView() {
    m_notes->flush();
}

QWidget* SweepView::createTabs() {
    auto* runs = new QFrame;
    runs->setObjectName(QStringLiteral("panel"));
    auto* column = new QVBoxLayout(runs);
    column->addWidget(m_table, 1);
    m_conditions->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_conditions->setFocusPolicy(Qt::NoFocus);
    column->addWidget(m_conditions);
    column->addWidget(m_moreSeeds, 0, Qt::AlignLeft);
    auto* notes = new QScrollArea;
    notes->setFocusPolicy(Qt::NoFocus); // the answer takes the keys
    notes->setWidget(m_notes);
    notes->setWidgetResizable(true);
    notes->setFrameShape(QFrame::NoFrame);
    notes->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    auto* tabs = new QTabWidget;
    tabs->tabBar()->setAccessibleName(tr("Runs and notes"));
    tabs->addTab(runs, tr("Runs"));
    tabs->addTab(notes, tr("Summary and notes"));
    return tabs;
}

void SweepView::addChartButtons() {
    auto* figure = new QPushButton(tr("E&xport …"));
    figure->setToolTip(tr("A saved PDF or SVG embeds the sweep. Open it under \"Earlier sweeps\" "
                          "to rebuild the figure."));
    connect(figure, &QPushButton::clicked, m_chart->chart(), &ChartPanel::exportWanted);
    auto* more = new QPushButton(tr("More"));
    auto* menu = new QMenu(more);
    menu->addAction(tr("&Play the marked pair side by side"), this, [this] {
        if (const SweepResults& results = m_runner.results();
            setupWith(results, m_first) && setupWith(results, m_second))
            emit replayWanted(
                {scenarioAt(results.plan, m_first), scenarioAt(results.plan, m_second)});
    });
    menu->addAction(tr("Copy the &caption"), this,
        [this] { QGuiApplication::clipboard()->setText(figureCaption(m_chart->figure())); });
    menu->addAction(tr("Save &runs.csv …"), this, &SweepView::saveTable);
    m_saveReport = menu->addAction(tr("Save rep&ort …"), this, &SweepView::saveReport);
    more->setMenu(menu);
    for (QPushButton* button : {figure, more}) {
        m_chart->addControl(button);
        connect(&m_runner, &SweepRunner::rowsChanged, button,
            [this, button] { button->setEnabled(!m_runner.results().rows.empty()); });
    }
}

const Figure& SweepView::figure() const {
    return m_chart->figure();
}

void SweepView::setTheme(const Theme& theme) {
    m_chart->chart()->setTheme(theme);
    m_table->setTheme(theme);
    m_chance->setTheme(theme);
}

void SweepView::showRows() {
    const SweepResults& results = m_runner.results();
    const SweepPlan& plan = results.plan;
    constexpr std::size_t maxRows = 2000;
    std::vector<std::vector<std::string>> rows;
    while (results.runs > 0 && rows.size() < std::min(placesOf(plan), maxRows))
        rows.push_back(valuesAt(plan, rows.size()));
    if (!plan.axes.empty())
        std::ranges::stable_sort(rows, {}, [&, field = groupingField(plan)](const auto& values) {
            return std::ranges::find(plan.axes[field].values, values[field]);
        });
    if (std::exchange(m_rowValues, rows) != rows && !rows.empty()) {
        m_table->clearSelection();
        m_second = usualSetup(plan);
        m_first = counterpartOf(plan, m_second);
    }
    m_chart->setResults(results);
    m_notes->setQuestion(notesText(plan.base));
    m_notes->setAnswer(studySummary(results));
    m_notes->setNotes(results.notes);
    m_conditions->setText(rows.empty() ? QString() : studyConditions(results));
    showTable();
}

/// One row is tested against the first architecture's; two rows against each other.
void SweepView::choosePair() {
    const QModelIndexList chosen = m_table->selectionModel()->selectedRows();
    const SweepPlan& plan = m_runner.results().plan;
    if (chosen.isEmpty() || plan.axes.empty())
        return;
    m_second = m_rowValues[std::size_t(chosen.back().row())];
    m_first = chosen.size() > 1 ? m_rowValues[std::size_t(chosen.front().row())]
                                : counterpartOf(plan, m_second);
    if (const std::size_t field = groupingField(plan);
        chosen.size() == 1 && m_second[field] == plan.axes[field].values.front())
        std::swap(m_first, m_second);
    showTable();
    showState();
}

void SweepView::showTable() {
    const SweepResults& results = m_runner.results();
    const bool accuracy = std::ranges::any_of(results.means,
        [](const SweepMean& mean) { return mean.estimates.contains("test_accuracy"); });
    const Scenario& base = results.plan.base;
    const char* const time = leadingTimeColumn(base);
    const char* const quality = supports(base, Capability::Training)
        ? (accuracy ? "test_accuracy" : "test_loss")
        : supports(base, Capability::Tokens) ? "tokens_per_s"
                                             : "wait_s";
    ResultTable table{
        {QString(), tr("Seeds"), sweepColumnTitle(time, results.plan), sweepColumnTitle(quality)},
        {}};
    for (const std::vector<std::string>& values : m_rowValues) {
        const SweepMean* mean = setupWith(results, values);
        table.rows.push_back(
            {{{values.empty() ? tr("all runs") : setupPhrase(results.plan, values)},
                 {tr("%1 of %2").arg(mean ? mean->runs() : 0).arg(results.plan.repeats)},
                 estimateCell(mean, time), estimateCell(mean, quality)},
                values == m_first || values == m_second ? ResultRow::Style::Marked
                                                        : ResultRow::Style::Normal});
    }
    m_table->setTable(table);
}

void SweepView::showState() {
    const SweepResults& results = m_runner.results();
    const bool idle = !m_runner.running() && !m_runner.isUnbuiltFigure();
    m_chance->setAnswers(results, {setupWith(results, m_first), setupWith(results, m_second)},
        [&](int more) { return idle ? m_runner.timeLeftText(more) : QString(); });
    m_chance->setVisible(!isDeterministic(results));
    m_saveReport->setEnabled(idle && !m_runner.folder().isEmpty());
    m_moreSeeds->setVisible(idle && results.complete());
    if (m_moreSeeds->isHidden())
        return;
    constexpr int defaultSeeds = 5;
    const int wanted = seedsForAll(results);
    m_seedsToAdd = wanted > 0 ? wanted : defaultSeeds;
    m_moreSeeds->setText(tr("Run %n &more seed(s)", nullptr, m_seedsToAdd));
    const QString why = wanted > 0
        ? tr("Some comparisons are inconclusive and need about %n more seed(s).", nullptr, wanted)
        : tr("All comparisons are conclusive. More seeds narrow the confidence intervals.");
    m_moreSeeds->setToolTip(
        why + u' ' + tr("The extra runs take %1.").arg(m_runner.timeLeftText(m_seedsToAdd)));
}

void SweepView::saveTable() {
    const auto save = [this](const QString& path) {
        const SweepResults& results = m_runner.results();
        const Phrase failure
            = failureToWrite(path.toStdString(), sweepTableText(results.plan, results.rows));
        m_runner.report(failure.empty() ? tr("Written to %1.").arg(path) : errorText(failure));
    };
    askWhereToSave(this, tr("Save one row per run"), {tr("CSV table (*.csv)")},
        QStringLiteral("runs.csv"), save);
}

void SweepView::saveReport() {
    auto* dialog = new QFileDialog(this, tr("Report folder"), QDir::homePath());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setOption(QFileDialog::DontConfirmOverwrite);
    dialog->selectFile(QStringLiteral("report"));
    m_notes->flush();
    connect(dialog, &QFileDialog::fileSelected, &m_runner, &SweepRunner::saveReport);
    dialog->open();
}

} // namespace ringside
