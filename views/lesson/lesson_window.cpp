// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/lesson/lesson_window.h"

#include "views/lesson/act_bars.h"
#include "views/lesson/answer_book.h"
#include "views/lesson/answer_box.h"
#include "views/lesson/answer_figure.h"
#include "views/lesson/pair_bar.h"
#include "views/lesson/run_panels.h"
#include "views/portable/lesson/course.h"
#include "views/theme/window_style.h"
#include "views/widgets/plain_label.h"
#include "views/widgets/screen_reader.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>

namespace ringside {

namespace {

/// Of the words at the left, in pixels; on a small window the pictures need the room.
constexpr int wideColumn = 500, narrowColumn = 380, smallWindow = 1400;

QFrame* panelWith(QWidget* content) {
    auto* frame = new QFrame;
    frame->setObjectName(QStringLiteral("panel"));
    auto* box = new QVBoxLayout(frame);
    box->setContentsMargins(1, 1, 1, 1);
    box->addWidget(content);
    return frame;
}

/// The answer of another day, if the question is still the same.
std::optional<GivenAnswer> keptAnswer(const AnswerBook& book, const Lesson& lesson, Act act) {
    const auto kept = book.newestIn(lesson, act == Act::Question ? "question" : "transfer");
    return kept && canAnswer(*lesson.act(act).question, *kept) ? kept : std::nullopt;
}

LessonPlace resumedPlace(const AnswerBook& book, const Lesson& lesson) {
    LessonPlace place(
        keptAnswer(book, lesson, Act::Question), keptAnswer(book, lesson, Act::Transfer));
    if (book.isReopened(lesson.name))
        place.reopenTransfer();
    return place;
}

} // namespace

LessonWindow::LessonWindow(const SessionPaths& paths, AnswerBook* book, QWidget* parent)
    : QWidget(parent)
    , m_book(book)
    , m_title(plainLabel({}, "panelTitle", this))
    , m_count(plainLabel({}, "secondary", this))
    , m_acts(new ActBars(
          {tr("Situation"), tr("Question"), tr("Why"), tr("Variation"), tr("Transfer")}, this))
    , m_keys(plainLabel({}, "secondary", this))
    , m_pair(new PairBar)
    , m_chart(new AnswerChart)
    , m_panels(new RunPanels(paths)) {
    PaintedAccessible::install(this, {QAccessible::Document});
    setObjectName(QStringLiteral("ground"));
    setAttribute(Qt::WA_StyledBackground);
    setAccessibleName(tr("Lesson"));
    setFocusPolicy(Qt::StrongFocus);
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins({});
    rows->setSpacing(panelGap);
    makeHead();
    makeBody();
    connectPanels();
    connectController();
    connect(m_pair, &PairBar::openRequested, this, &LessonWindow::pairRequested);
    connect(m_chart, &AnswerChart::optionClicked, this, [this](int option) {
        if (m_answer)
            m_answer->choose(option);
    });
    connect(m_chart, &AnswerChart::drawn, this, [this] { m_note->clear(); });
    connect(m_book, &AnswerBook::studentChanged, this, [this] { open(source()); });
    connect(m_book, &AnswerBook::failed, this, [this](const QString& sentence) {
        showError(sentence);
        m_saveError = m_note ? m_note->text() : QString();
    });
    connect(m_book, &AnswerBook::saved, this, [this] {
        if (m_note && m_note->text() == m_saveError)
            m_note->clear();
    });
}

LessonWindow::~LessonWindow() = default;

void LessonWindow::connectController() {
    m_panels->follow(m_controller);
    connect(&m_controller, &LessonController::preparing, this, &LessonWindow::showPreparation);
    connect(&m_controller, &LessonController::prepared, this, &LessonWindow::onPrepared);
    connect(&m_controller, &LessonController::placeChanged, this, &LessonWindow::showPage);
    connect(&m_controller, &LessonController::runStarted, this,
        [this](const std::string& run) { keep("run", {}, run); });
    connect(&m_controller, &LessonController::tryStarted, this, [this] {
        if (!place().isAnswered()) // the note is the verdict then
            m_note->clear();
        showPair();
    });
    connect(&m_controller, &LessonController::tryFinished, this, [this](const QString& record) {
        if (!record.isEmpty())
            m_panels->look(triedPicture(), record);
        showTries();
        showPair();
        speak(m_chart, accessibleText(m_chart->picture()));
    });
    connect(&m_controller, &LessonController::trySimulationFailed, this, [this] {
        showPair();
        showError(m_controller.tryError());
    });
    connect(&m_controller, &LessonController::tryRunFailed, this, [this](const QString& reason) {
        showError(tr("The run did not finish. Cause: %1").arg(reason));
    });
}

void LessonWindow::showPair() {
    if (m_controller.isPairPending())
        m_pair->setPending();
    else
        m_pair->setPair(m_controller.pair());
}

void LessonWindow::makeHead() {
    auto* bar = new QFrame;
    bar->setObjectName(QStringLiteral("topBar"));
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(24, 6, 14, 6);
    auto* names = new QVBoxLayout;
    names->setSpacing(0);
    names->addWidget(m_title);
    names->addWidget(m_count);
    row->addLayout(names, 2);
    row->addWidget(m_acts, 3);
    row->addStretch(1);
    auto* leave = new QPushButton(tr("All lessons (Esc)"));
    leave->setToolTip(tr("Your progress is kept."));
    leave->setFocusPolicy(Qt::NoFocus); // Esc does it
    connect(leave, &QPushButton::clicked, this, &QWidget::close);
    row->addWidget(leave);
    static_cast<QVBoxLayout*>(layout())->addWidget(bar);
}

void LessonWindow::makeBody() {
    m_scroll = new QScrollArea;
    PaintedAccessible::install(m_scroll,
        {QAccessible::Document, [this] {
             return m_pageWidget ? PageNarration::textsOf(*m_pageWidget).join(u'\n') : QString();
         }});
    m_scroll->setWidgetResizable(true);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_scroll->setFocusPolicy(Qt::TabFocus); // arrow keys scroll long texts
    m_scroll->setAccessibleName(tr("Lesson text"));
    auto* words = new QWidget;
    words->setObjectName(QStringLiteral("bar"));
    m_page = new QVBoxLayout(words);
    m_page->setContentsMargins(24, 14, 24, 6);
    m_page->addStretch(1); // pages stand above it, as high as their words
    m_scroll->setWidget(words);
    m_scroll->installEventFilter(this);
    const QScrollBar* bar = m_scroll->verticalScrollBar();
    connect(bar, &QScrollBar::rangeChanged, this, &LessonWindow::nameLastButton);
    connect(bar, &QScrollBar::valueChanged, this, &LessonWindow::nameLastButton);
    m_keys->setWordWrap(true);
    m_keys->setContentsMargins(24, 4, 24, 14);
    auto* content = new QWidget;
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins({});
    m_foot = new QVBoxLayout;
    m_foot->setContentsMargins(24, 0, 24, 0);
    column->addWidget(m_scroll, 1);
    column->addLayout(m_foot);
    column->addWidget(m_keys);
    m_column = panelWith(content);
    m_column->setFixedWidth(wideColumn);
    auto* row = new QHBoxLayout;
    row->setContentsMargins(panelGap, 0, panelGap, panelGap);
    row->setSpacing(panelGap);
    row->addWidget(m_column);
    auto* pictures = new QHBoxLayout;
    pictures->addWidget(panelWith(m_chart), 2);
    pictures->addWidget(panelWith(m_panels), 3);
    pictures->addStretch(); // takes their room when both are away
    auto* right = new QVBoxLayout;
    right->addWidget(m_pair);
    right->addLayout(pictures, 1);
    row->addLayout(right, 1);
    static_cast<QVBoxLayout*>(layout())->addLayout(row, 1);
}

void LessonWindow::resizeEvent(QResizeEvent*) {
    fitColumn();
}

void LessonWindow::fitColumn() {
    m_column->setFixedWidth(
        int(m_scale * (width() < smallWindow * m_scale ? narrowColumn : wideColumn)));
}

void LessonWindow::setScale(double scale) {
    if (scale == m_scale)
        return;
    m_scale = scale;
    fitColumn();
    setTheme(m_theme);
}

void LessonWindow::setTheme(const Theme& theme) {
    m_theme = theme;
    dress();
    if (!lesson() || place().step() == LessonStep::Run) // a new page would restart the run
        return;
    const auto draft = m_answer ? m_answer->answer() : std::nullopt;
    m_controller.moveTo(place()); // its letters are drawn
    if (draft && m_answer)
        m_answer->setAnswer(*draft);
}

std::vector<Figure> LessonWindow::figures() const {
    if (lesson() && m_chart->isVisible())
        return {answerFigure(
            m_chart->picture(), m_chart->kind(), QString::fromStdString(lesson()->lesson().title))};
    return m_panels->figures();
}

void LessonWindow::setReducedMotion(bool reduced) {
    m_panels->setReducedMotion(reduced);
    m_chart->setReducedMotion(reduced);
}

/// In the hue of the lesson's architecture.
void LessonWindow::dress() {
    const ArchitectureKind kind = m_controller.architecture();
    setStyleSheet({}); // one that replaces another before the first paint would be ignored
    setStyleSheet(windowStyleSheet(m_theme, m_theme.hue(kind), m_scale));
    m_acts->setTheme(m_theme, m_theme.hue(kind));
    m_chart->setTheme(m_theme, kind);
    m_panels->setTheme(m_theme);
}

void LessonWindow::open(const LessonSource& source) {
    m_controller.open(source, m_book->student());
}

void LessonWindow::resume(const LessonSource& source) {
    open(source);
    if (lesson()) // it was open already
        onPrepared();
}

void LessonWindow::showPreparation() {
    clearPage();
    m_title->clear(); // of the lesson before
    m_count->setText(source().words());
    m_acts->setProgress(0, 0);
    showKeys({});
    headline(tr("Preparing the lesson …"));
    hideRight();
    showPair();
}

void LessonWindow::onPrepared() {
    if (!lesson()) {
        clearPage();
        m_title->setText(tr("Cannot open the lesson."));
        button(tr("Try again"));
        return showError(m_controller.error());
    }
    m_narration.forget();
    m_seen.clear();
    dress();
    m_controller.start(resumedPlace(*m_book, lesson()->lesson()));
}

void LessonWindow::showPage() {
    m_outdated = !isVisible() && !isWindow();
    if (m_outdated) // a new page would take the focus from the visible tab
        return;
    clearPage();
    m_title->setText(
        markedIfOptional(source().number, QString::fromStdString(lesson()->lesson().title)));
    m_count->setText(source().words());
    showPair();
    switch (place().step()) {
    case LessonStep::Situation:
        showProgress(0.5);
        headline(lesson()->paragraphs(Act::Situation).value(0));
        paragraphs(lesson()->paragraphs(Act::Situation).mid(1));
        showRight(lesson()->picture(Act::Situation));
        button(tr("Next"));
        showKeys(tr("Page Down: next."));
        break;
    case LessonStep::Question:
    case LessonStep::Hands:
        showQuestion(Act::Question);
        break;
    case LessonStep::Run:
        showRun();
        break;
    case LessonStep::Compare:
        showComparison();
        break;
    case LessonStep::Why:
        showWhy();
        break;
    case LessonStep::Flip:
        showFlip();
        break;
    case LessonStep::Transfer:
        showQuestion(Act::Transfer);
        break;
    }
    leadTo(leadingControl());
    emit turned();
}

} // namespace ringside
