// SPDX-License-Identifier: GPL-3.0-or-later
// Of what the study's window consists, and its dialogs.
#include "engine/base/error.h"
#include "engine/base/export_file.h"
#include "engine/base/file_text.h"
#include "views/figure/chart_panel.h"
#include "views/portable/words/catalog_words.h"
#include "views/sweep/study_chance.h"
#include "views/sweep/study_conditions.h"
#include "views/sweep/study_notes.h"
#include "views/sweep/study_runs.h"
#include "views/sweep/sweep_chart_page.h"
#include "views/sweep/sweep_form.h"
#include "views/sweep/sweep_window.h"
#include "views/sweep/sweep_words.h"
#include "views/widgets/plain_label.h"
#include "views/widgets/save_dialog.h"

#include <QClipboard>
#include <QComboBox>
#include <QDateTime>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QLocale>
#include <QMenu>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollArea>
#include <QShortcut>
#include <QSplitter>
#include <QStackedWidget>
#include <QTabBar>
#include <QTabWidget>

#include <algorithm>

namespace ringside {

namespace {

constexpr int pollMs = 500;

QString titleOf(const SweepPlan& plan) {
    if (const QString question = questionText(plan.base.name); !question.isEmpty())
        return question;
    return plan.base.name.empty()
        ? SweepWindow::tr("Sweep")
        : SweepWindow::tr("Sweep: %1").arg(QString::fromStdString(plan.base.name));
}

QScrollArea* scrolling(QWidget* content) {
    auto* area = new QScrollArea;
    area->setWidget(content);
    area->setWidgetResizable(true);
    area->setFrameShape(QFrame::NoFrame);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    return area;
}

} // namespace

SweepWindow::SweepWindow(const QString& coordinator, const QString& folder, QWidget* parent)
    : QWidget(parent)
    , m_call(coordinator)
    , m_report(coordinator)
    , m_folder(folder)
    , m_title(new ElidedLabel("panelTitle"))
    , m_subtitle(new ElidedLabel("secondary"))
    , m_state(plainLabel({}, "secondary", this))
    , m_progress(new QProgressBar)
    , m_start(new QPushButton)
    , m_pause(new QPushButton(tr("&Pause")))
    , m_more(new QPushButton)
    , m_new(new QPushButton(tr("&New sweep")))
    , m_pages(new QStackedWidget)
    , m_earlier(new QComboBox)
    , m_form(new SweepForm)
    , m_runs(new StudyRuns)
    , m_setup(plainLabel({}, "secondary", this))
    , m_chart(new SweepChartPage)
    , m_chance(new StudyChance)
    , m_notes(new StudyNotes) {
    setObjectName(QStringLiteral("ground"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(8, 0, 8, 8);
    column->addWidget(makeHead());
    addExportButtons();
    m_pages->addWidget(makeFormPage());
    m_pages->addWidget(makeResultsPage());
    column->addWidget(m_pages, 1);
    connectParts();
    beginNew();
}

SweepWindow::~SweepWindow() {
    m_notes->flush();
}

QWidget* SweepWindow::makeHead() {
    auto* bar = new QWidget;
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(8, 0, 0, 0);
    row->setSpacing(8);
    auto* words = new QVBoxLayout;
    words->setSpacing(1);
    words->addWidget(m_title);
    words->addWidget(m_subtitle);
    row->addLayout(words, 1);
    auto* progress = new QVBoxLayout;
    m_progress->setTextVisible(false); // the words above say it
    m_progress->setAccessibleName(tr("Finished runs"));
    m_progress->setFixedHeight(6);
    m_state->setWordWrap(true);
    m_state->setMinimumWidth(236); // "14 of 40 runs · 1 min to 2 min left"
    progress->addWidget(m_state);
    progress->addWidget(m_progress);
    row->addLayout(progress);
    m_start->setObjectName(QStringLiteral("run"));
    m_pause->setToolTip(
        tr("Finished runs are kept. When you resume, the interrupted run starts over."));
    for (QPushButton* button : {m_start, m_pause, m_more, m_new})
        row->addWidget(button);
    return bar;
}

QWidget* SweepWindow::makeFormPage() {
    auto* panel = new QFrame;
    panel->setObjectName(QStringLiteral("panel"));
    auto* column = new QVBoxLayout(panel);
    column->setContentsMargins(12, 10, 12, 10);
    column->addWidget(m_form, 1);
    m_earlier->setAccessibleName(tr("Earlier sweeps"));
    column->addWidget(m_earlier, 0, Qt::AlignLeft);
    return panel;
}

QWidget* SweepWindow::makeResultsPage() {
    auto* runs = new QFrame;
    runs->setObjectName(QStringLiteral("panel"));
    auto* rows = new QVBoxLayout(runs);
    rows->addWidget(m_runs, 1);
    m_setup->setWordWrap(true);
    m_setup->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_setup->setFocusPolicy(Qt::NoFocus);
    rows->addWidget(m_setup);
    auto* tabs = new QTabWidget;
    tabs->tabBar()->setAccessibleName(tr("Runs and notes"));
    tabs->addTab(runs, tr("Runs"));
    tabs->setTabToolTip(0, tr("one box per run"));
    tabs->addTab(scrolling(m_notes), tr("Summary and notes"));
    auto* parts = new QSplitter(Qt::Horizontal);
    parts->setChildrenCollapsible(false);
    parts->addWidget(tabs);
    parts->addWidget(m_chart);
    parts->setSizes({4400, 7400});
    parts->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    parts->setMinimumHeight(260);
    auto* page = new QWidget;
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(parts, 1);
    column->addWidget(m_chance);
    return page;
}

void SweepWindow::addExportButtons() {
    auto* figure = new QPushButton(tr("E&xport …"));
    figure->setToolTip(tr("A saved PDF or SVG embeds the sweep. Open it under \"Earlier sweeps\" "
                          "to rebuild the figure."));
    connect(figure, &QPushButton::clicked, m_chart->chart(), &ChartPanel::exportWanted);
    auto* more = new QPushButton(tr("More"));
    auto* menu = new QMenu(more);
    menu->addAction(tr("Copy the &caption"), this,
        [this] { QGuiApplication::clipboard()->setText(m_chart->figure().caption); });
    menu->addAction(tr("Save &runs.csv …"), this, &SweepWindow::saveTable);
    m_saveReport = menu->addAction(tr("Save rep&ort …"), this, &SweepWindow::saveReport);
    more->setMenu(menu);
    for (QPushButton* button : {figure, more}) {
        m_chart->addControl(button);
        connect(this, &SweepWindow::rowsChanged, button,
            [this, button] { button->setEnabled(!m_results.rows.empty()); });
    }
}

void SweepWindow::connectParts() {
    m_poll.setInterval(pollMs);
    connect(&m_poll, &QTimer::timeout, this, &SweepWindow::poll);
    connect(m_form, &SweepForm::edited, this, [this] {
        m_said.clear();
        showState();
    });
    connect(&m_call, &CoordinatorCall::ended, this, &SweepWindow::callEnded);
    connect(m_start, &QPushButton::clicked, this, &SweepWindow::start);
    m_start->setProperty("primary", true);
    connect(m_pause, &QPushButton::clicked, this, &SweepWindow::pause);
    connect(m_more, &QPushButton::clicked, this, [this] { addSeeds(m_moreSeeds); });
    connect(m_new, &QPushButton::clicked, this, &SweepWindow::beginNew);
    connect(m_runs, &StudyRuns::pairChanged, this, &SweepWindow::showAnswers);
    connect(m_chance, &StudyChance::seedsWanted, this, &SweepWindow::addSeeds);
    connect(m_chart, &SweepChartPage::changed, this, &SweepWindow::showAnswers);
    connect(m_notes, &StudyNotes::edited, this, &SweepWindow::saveNotes);
    connect(m_earlier, &QComboBox::activated, this, [this](int index) {
        const QString folder = m_earlier->itemData(index).toString();
        if (index == m_earlier->count() - 1)
            return chooseStudy();
        if (!folder.isEmpty())
            m_said = open(folder);
        showState();
    });
    connect(&m_report, &CoordinatorCall::ended, this, [this](int code, const QString& text) {
        m_said = code == 0 ? tr("Report saved.") : tr("The report was not written: %1").arg(text);
        showState();
    });
}

void SweepWindow::setTheme(const Theme& theme) {
    m_chart->chart()->setTheme(theme);
    m_runs->setTheme(theme);
    m_runs->setResults(m_results);
    m_chance->setTheme(theme);
}

/// The newest first; the last entry is for all others.
void SweepWindow::listEarlier() {
    constexpr int most = 12;
    m_earlier->clear();
    m_earlier->addItem(tr("Earlier sweeps …"));
    const auto folders
        = QDir(m_folder).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Time);
    for (const QFileInfo& folder : folders.mid(0, most))
        try {
            const QString plan = QDir(folder.filePath()).filePath(QStringLiteral("sweep.json"));
            m_earlier->addItem(QStringLiteral("%1, %2").arg(
                                   titleOf(sweepFromText(fileText(plan.toStdString(), 1 << 20))),
                                   QLocale().toString(folder.lastModified(), QLocale::ShortFormat)),
                folder.filePath());
        } catch (const Error&) {
            continue; // not begun, or not ours
        }
    m_earlier->addItem(tr("Another folder, or a figure to rebuild …"));
}

/// sweep.json stands for its folder.
void SweepWindow::chooseStudy() {
    m_earlier->setCurrentIndex(0);
    auto* dialog = new QFileDialog(this, tr("Open a sweep or its figure"), m_folder);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    dialog->setNameFilters({tr("Sweeps and figures (sweep.json *.pdf *.svg)")});
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString& path) {
        const QFileInfo file(path);
        const QString fault
            = open(file.fileName() == QStringLiteral("sweep.json") ? file.path() : path);
        if (!fault.isEmpty())
            m_said = fault;
        showState();
    });
    dialog->open();
}

/// Title, what varies, and what is the same in all runs.
void SweepWindow::showSetup() {
    const SweepPlan& plan = m_results.plan;
    const bool any = m_results.runs > 0;
    m_title->setText(any ? titleOf(plan) : tr("New sweep"));
    m_subtitle->setText(any ? QStringLiteral("%1 · %2").arg(gridPhrase(plan), howItRuns(plan))
                            : tr("Choose a question or fields to vary, then press Start."));
    m_notes->setQuestion(any ? notesText(plan.base) : QString());
    m_setup->setText(any ? studyConditions(m_results) : QString());
}

void SweepWindow::saveTable() {
    const auto save = [this](const QString& path) {
        const std::string fault
            = failureToWrite(path.toStdString(), sweepTableText(m_results.plan, m_results.rows));
        m_said = fault.empty() ? tr("Written to %1.").arg(path) : QString::fromStdString(fault);
        showState();
    };
    askWhereToSave(this, tr("Save one row per run"), {tr("CSV table (*.csv)")},
        QStringLiteral("runs.csv"), save);
}

void SweepWindow::saveReport() {
    auto* dialog = new QFileDialog(this, tr("Report folder"), QDir::homePath());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setOption(QFileDialog::DontConfirmOverwrite);
    dialog->selectFile(QStringLiteral("report"));
    m_notes->flush();
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString& path) {
        m_said = tr("Writing the report …");
        m_report.start({QStringLiteral("report"), m_sweep, QStringLiteral("--to"), path});
        showState();
    });
    dialog->open();
}

} // namespace ringside
