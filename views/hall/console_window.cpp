// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/hall/console_window.h"

#include "views/hall/audience_keys.h"
#include "views/hall/hands_box.h"
#include "views/hall/recordings.h"
#include "views/lesson/act_bars.h"
#include "views/lesson/lesson_controls.h"
#include "views/lesson/pair_bar.h"
#include "views/theme/window_style.h"
#include "views/widgets/audience_screen.h"
#include "views/widgets/plain_label.h"
#include "views/widgets/screen_reader.h"
#include "views/widgets/screen_room.h"

#include <QCheckBox>
#include <QComboBox>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>
#include <QVBoxLayout>

#include <utility>

namespace ringside {

namespace {

constexpr int frameMs = 50, minutesOfLesson = 8, buttonHeight = 48;

QString stateName(LessonStep step) {
    switch (step) {
    case LessonStep::Situation:
        return ConsoleWindow::tr("Situation");
    case LessonStep::Question:
        return ConsoleWindow::tr("Question");
    case LessonStep::Hands:
        return ConsoleWindow::tr("Votes");
    case LessonStep::Run:
        return ConsoleWindow::tr("Run");
    case LessonStep::Compare:
        return ConsoleWindow::tr("Compare");
    case LessonStep::Why:
        return ConsoleWindow::tr("Why");
    case LessonStep::Flip:
        return ConsoleWindow::tr("Variation");
    case LessonStep::Transfer:
        break;
    }
    return ConsoleWindow::tr("Transfer");
}

/// The card must have only its title so far.
void addBesideTitle(QVBoxLayout* card, QWidget* control) {
    QWidget* title = card->itemAt(0)->widget();
    card->removeWidget(title);
    auto* head = new QHBoxLayout;
    head->addWidget(title, 1);
    head->addWidget(control);
    card->addLayout(head);
}

} // namespace

ConsoleWindow::ConsoleWindow(const SessionPaths& paths, QWidget* parent)
    : QWidget(parent)
    , m_lecture(paths)
    , m_hall(std::make_unique<HallView>())
    , m_display(new AudienceScreen(m_hall.get(), this, AudienceScreen::WhenShared::Cover))
    , m_cards(new QGridLayout)
    , m_title(plainLabel({}, "panelTitle", this))
    , m_count(plainLabel({}, "secondary", this))
    , m_state(plainLabel({}, "value", this))
    , m_clock(plainLabel({}, "hero", this))
    , m_progress(new ActBars(QStringList(lessonSteps, QString())))
    , m_lastRow(new QComboBox)
    , m_say(plainLabel({}, "say", this))
    , m_do(nullptr)
    , m_ask(nullptr)
    , m_next(plainLabel({}, "nextWords", this))
    , m_nextWords(plainLabel({}, "cue", this))
    , m_then(plainLabel({}, "secondary", this))
    , m_report(plainLabel({}, "secondary", this))
    , m_mirror(new HallView)
    , m_answers(new QStackedWidget)
    , m_hands(new HandsBox(&m_lecture))
    , m_controls(nullptr)
    , m_answersTitle(nullptr) {
    setObjectName(QStringLiteral("ground"));
    setAttribute(Qt::WA_StyledBackground);
    setAccessibleName(tr("Presenter console"));
    setFocusPolicy(Qt::StrongFocus); // no field has the keys until somebody goes there
    setFocus();
    m_hall->setWindowTitle(tr("Audience screen"));
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins({});
    rows->setSpacing(panelGap);
    makeHead();
    makeCards();
    makeButtons();
    addKeys(this);
    addKeys(m_hall.get());
    new AudienceKeys(m_lecture, m_hall.get());
    connect(m_display, &AudienceScreen::changed, &m_lecture, &Lecture::changed);
    connect(&m_lecture, &Lecture::changed, this, &ConsoleWindow::refresh);
    connect(&m_lecture, &Lecture::moved, this, [this] {
        if (!m_frame.isActive())
            m_frame.start();
    });
    m_frame.setSingleShot(true);
    m_frame.setInterval(frameMs);
    connect(&m_frame, &QTimer::timeout, this, [this] {
        m_hall->update();
        m_mirror->update();
    });
    m_second.setInterval(1000);
    connect(&m_second, &QTimer::timeout, this, &ConsoleWindow::showClock);
    m_second.start();
}

ConsoleWindow::~ConsoleWindow() = default;

void ConsoleWindow::makeHead() {
    auto* bar = new QFrame;
    bar->setObjectName(QStringLiteral("topBar"));
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(24, 6, 24, 6);
    row->setSpacing(12);
    m_title->setWordWrap(true);
    const auto pair = [row](QWidget* above, QWidget* below, int stretch) {
        auto* column = new QVBoxLayout;
        column->setSpacing(2);
        column->addWidget(above);
        column->addWidget(below);
        row->addLayout(column, stretch);
    };
    pair(m_title, m_count, 3);
    pair(m_state, m_progress, 3);
    for (const int heights : {4, 6, 8})
        m_lastRow->addItem(tr("Back row: %1 × screen height").arg(heights), heights);
    m_lastRow->setAccessibleName(tr("Distance from the screen to the back row"));
    m_lastRow->setToolTip(tr("Sets the font size on the audience screen."));
    m_lastRow->setFocusPolicy(Qt::TabFocus);
    connect(m_lastRow, &QComboBox::activated, this, [this] {
        setLastRow(m_lastRow->currentData().toInt());
        emit lastRowChosen(m_lastRow->currentData().toInt());
    });
    setLastRow(6);
    auto* rehearse = new QPushButton(tr("Rehearse"));
    rehearse->setToolTip(tr("Records the lesson's runs in advance. If a live run stalls in class, "
                            "the audience sees the recording instead."));
    connect(rehearse, &QPushButton::clicked, this,
        [this] { m_lecture.recordings().rehearse(m_lecture.sharedLesson()); });
    auto* anew = new QPushButton(tr("Start over"));
    connect(anew, &QPushButton::clicked, &m_lecture, &Lecture::startAnew);
    for (QWidget* widget : std::initializer_list<QWidget*>{m_lastRow, rehearse, anew, m_clock})
        row->addWidget(widget);
    row->addWidget(plainLabel(tr("of %1 min").arg(minutesOfLesson), "secondary", this));
    static_cast<QVBoxLayout*>(layout())->addWidget(bar);
}

QVBoxLayout* ConsoleWindow::makeCard(const QString& title, int row, int column) {
    auto* card = new QFrame;
    card->setObjectName(QStringLiteral("panel"));
    auto* scroll = new QScrollArea;
    PaintedAccessible::install(scroll, {QAccessible::Document});
    scroll->setAccessibleName(title);
    scroll->setWidgetResizable(true);
    scroll->setWidget(new QWidget);
    (new QVBoxLayout(card))->addWidget(scroll);
    card->layout()->setContentsMargins(1, 1, 1, 1);
    card->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    auto* content = new QVBoxLayout(scroll->widget());
    content->setContentsMargins(16, 8, 16, 8);
    m_answersTitle = plainLabel(title, "panelTitle", card); // the last card's may change
    content->addWidget(m_answersTitle);
    const int split = column == 0 ? 7 : 5; // of ten rows: the notes need the most space
    m_cards->addWidget(card, row * split, column, row == 0 ? split : 10 - split, 1);
    return content;
}

/// A row below the words to say; it is there when it has words.
QLabel* ConsoleWindow::makeCue(QVBoxLayout* card, const QString& title) {
    auto* row = new QWidget;
    auto* content = new QHBoxLayout(row);
    content->setContentsMargins({});
    QLabel* name = plainLabel(title, "secondary", row);
    name->setFixedWidth(100);
    content->addWidget(name, 0, Qt::AlignTop);
    QLabel* words = wrappedLabel({}, "cue", row);
    content->addWidget(words, 1);
    card->addWidget(row);
    return words;
}

void ConsoleWindow::makeCards() {
    m_cards->setContentsMargins(panelGap, 0, panelGap, 0);
    m_cards->setSpacing(panelGap);
    m_cards->setColumnStretch(0, 6);
    m_cards->setColumnStretch(1, 5);
    for (int row = 0; row < 10; ++row)
        m_cards->setRowStretch(row, 1);
    for (QLabel* words : {m_say, m_next, m_nextWords, m_then, m_report})
        words->setWordWrap(true);
    QVBoxLayout* say = makeCard(tr("Say"), 0, 0);
    say->setSpacing(12);
    say->addWidget(m_say);
    m_do = makeCue(say, tr("Do"));
    m_ask = makeCue(say, tr("Prompt"));
    say->addStretch();
    QVBoxLayout* next = makeCard(tr("Next"), 1, 0);
    next->addWidget(m_next);
    next->addWidget(m_nextWords);
    next->addStretch();
    next->addWidget(m_then);
    next->addWidget(m_report);
    QVBoxLayout* audience = makeCard(tr("Audience screen"), 0, 1);
    m_openPair = PairBar::makeOpenButton();
    QSizePolicy policy = m_openPair->sizePolicy();
    policy.setRetainSizeWhenHidden(true); // the preview keeps its size
    m_openPair->setSizePolicy(policy);
    connect(m_openPair, &QPushButton::clicked, this, [this] {
        setFocus(); // after the return, Space must not click it again
        m_lecture.setBlack(false);
        if (const LessonPair* pair = m_lecture.pair())
            emit pairRequested(ComparedSetup(pair->setup));
    });
    addBesideTitle(audience, m_openPair);
    audience->addWidget(m_mirror, 1);
    auto* controls = new QWidget;
    m_controls = new QVBoxLayout(controls);
    m_controls->setContentsMargins({});
    m_answers->addWidget(m_hands);
    m_answers->addWidget(controls);
    QVBoxLayout* answers = makeCard(tr("Votes"), 1, 1);
    m_showAnswer = new QCheckBox(tr("Show the correct answer"));
    connect(m_showAnswer, &QCheckBox::clicked, this, &ConsoleWindow::refresh);
    m_answersTitle->setWordWrap(true); // for the error of a try
    addBesideTitle(answers, m_showAnswer);
    answers->addWidget(m_answers);
    answers->addStretch();
    static_cast<QVBoxLayout*>(layout())->addLayout(m_cards, 1);
}

QPushButton* ConsoleWindow::makeButton(const QString& text, const QString& key, int stretch) {
    auto* button = new QPushButton(key.isEmpty() ? text : tr("%1  (%2)").arg(text, key));
    button->setMinimumHeight(buttonHeight);
    button->setStyleSheet(QStringLiteral("font-size: 14px;"));
    button->setFocusPolicy(Qt::NoFocus); // keys do the same wherever the focus is
    static_cast<QHBoxLayout*>(layout()->itemAt(layout()->count() - 1)->layout())
        ->addWidget(button, stretch);
    return button;
}

/// Large enough for a finger.
void ConsoleWindow::makeButtons() {
    auto* row = new QHBoxLayout;
    row->setContentsMargins(panelGap, 0, panelGap, panelGap);
    row->setSpacing(panelGap);
    static_cast<QVBoxLayout*>(layout())->addLayout(row);
    connect(makeButton(tr("Back"), tr("Page Up"), 2), &QPushButton::clicked, &m_lecture,
        &Lecture::goBack);
    m_goOn = makeButton(tr("Next"), tr("Page Down"), 5);
    m_goOn->setObjectName(QStringLiteral("run"));
    connect(m_goOn, &QPushButton::clicked, &m_lecture, &Lecture::goOn);
    m_again = makeButton(tr("Vote again"), {}, 2);
    connect(m_again, &QPushButton::clicked, this, [this] {
        if (m_lecture.isReplaying())
            m_lecture.runLive();
        else
            m_lecture.voteAgain();
    });
    m_black = makeButton(tr("Black screen"), QStringLiteral("B"), 2);
    connect(m_black, &QPushButton::clicked, &m_lecture, &Lecture::toggleBlack);
    QPushButton* present = makeButton(tr("Present"), QStringLiteral("F5"), 1);
    present->setProperty("primary", true);
    connect(present, &QPushButton::clicked, this, &ConsoleWindow::showHall);
    connect(makeButton(tr("All lessons"), {}, 1), &QPushButton::clicked, this, &QWidget::close);
}

void ConsoleWindow::setLastRow(int pictureHeights) {
    m_lastRow->setCurrentIndex(m_lastRow->findData(pictureHeights));
    m_hall->setLastRow(pictureHeights);
    m_mirror->setLastRow(pictureHeights);
}

void ConsoleWindow::setTheme(const Theme& theme) {
    m_theme = theme;
    m_hall->setTheme(theme);
    m_mirror->setTheme(theme);
    m_hue = {};
    m_lecture.setTheme(theme);
}

/// Until the audience view is open on a second screen, the class may be looking at the console.
bool ConsoleWindow::showsSolution() const {
    const LessonPlace& place = m_lecture.place();
    const bool revealed = place.step() == LessonStep::Transfer
        ? place.isAnswered()
        : place.step() >= LessonStep::Compare;
    return revealed || m_showAnswer->isChecked() || (m_hall->isVisible() && screenBeside(*this));
}

void ConsoleWindow::refresh() {
    const LessonPlace& place = m_lecture.place();
    const int state = int(place.step()) + 1;
    if (!m_lecture.lesson() || m_shown.act() != place.act())
        m_showAnswer->setChecked(false);
    if (std::exchange(m_shown, place) != place && isVisible())
        setFocus(); // who has counted goes on with the keys of the slow motion
    m_title->setText(m_lecture.title());
    m_count->setText(m_lecture.source().words());
    m_state->setText(
        tr("%1, part %2 of %3").arg(stateName(place.step())).arg(state).arg(lessonSteps));
    m_progress->setProgress(state - 1, 1);
    refreshCues();
    const QStringList report = m_lecture.recordings().report();
    m_report->setText(m_lecture.recordings().isRehearsing()
            ? tr("Rehearsing …") + '\n' + report.join('\n')
            : report.join('\n'));
    m_showAnswer->setVisible(m_showAnswer->isChecked() || !showsSolution());
    m_hands->refresh(m_theme, showsSolution());
    m_again->setText(m_lecture.isReplaying() ? tr("Run live") : tr("Vote again"));
    m_again->setEnabled(m_lecture.isReplaying() || m_hands->counted() > 0);
    m_openPair->setVisible(m_lecture.pair() != nullptr);
    showControls();
    refreshPage();
}

/// Few words are large: they are read while standing.
void ConsoleWindow::refreshCues() {
    const TalkCues cues = m_lecture.cues();
    const QString gap = QStringLiteral("\n\n");
    const QString say = cues.say.join(gap);
    const int size = say.size() < 160 ? 26 : say.size() < 330 ? 21 : 17;
    m_say->setStyleSheet(QStringLiteral("font-size: %1px;").arg(int(m_scale * size)));
    m_say->setText(say);
    m_say->setVisible(!say.isEmpty());
    m_do->setText(cues.act.join(gap));
    m_ask->setText(cues.ask.join(gap));
    for (const QLabel* words : {m_do, m_ask})
        words->parentWidget()->setVisible(!words->text().isEmpty());
    const TalkNext next = m_lecture.next();
    m_next->setText(next.what);
    m_nextWords->setText(showsSolution() ? next.detail : QString());
    m_then->setText(next.then.isEmpty() ? QString() : tr("Then: %1").arg(next.then));
}

void ConsoleWindow::refreshPage() {
    HallPage page = m_lecture.page();
    page.headline = unbroken(page.headline);
    const QColor hue = page.hue.isValid() ? page.hue : m_theme.ink;
    if (hue != m_hue) {
        setStyleSheet(windowStyleSheet(m_theme, hue, m_scale));
        m_progress->setTheme(m_theme, hue);
    }
    m_hue = hue;
    m_hall->setPage(page);
    m_mirror->setPage(page);
}

/// In the flip the hall calls out values instead of raising hands.
void ConsoleWindow::showControls() {
    const ComparedRuns* compared = m_lecture.compared();
    const bool open = compared && !compared->controls().empty();
    m_answers->setCurrentIndex(open ? 1 : 0);
    const int hands = m_hands->counted();
    m_answersTitle->setText(open ? tr("Try other settings")
            : hands > 0          ? tr("Votes: %1").arg(hands)
                                 : tr("Votes"));
    if (open && !m_lecture.tryError().isEmpty())
        m_answersTitle->setText(m_lecture.tryError());
    if (std::exchange(m_visit, m_lecture.visit()) == m_lecture.visit())
        return;
    while (QLayoutItem* old = m_controls->takeAt(0)) {
        old->widget()->deleteLater();
        delete old;
    }
    if (!open)
        return;
    auto* controls = new LessonControls(*compared);
    connect(controls, &LessonControls::edited, &m_lecture, &Lecture::tryScenario);
    m_controls->addWidget(controls);
}

void ConsoleWindow::showClock() {
    const int seconds = int(m_lecture.seconds());
    m_clock->setText(
        QStringLiteral("%1:%2").arg(seconds / 60).arg(seconds % 60, 2, 10, QChar('0')));
}

} // namespace ringside
