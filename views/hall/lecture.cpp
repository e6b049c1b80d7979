// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/hall/lecture.h"

#include "views/lesson/run_panels.h"

#include <utility>

namespace ringside {

Lecture::Lecture(const SessionPaths& paths, QObject* parent)
    : QObject(parent)
    , m_paths(paths)
    , m_panels(std::make_unique<RunPanels>(paths)) {
    m_panels->resize(900, 600);
    connect(m_panels.get(), &RunPanels::moved, this, &Lecture::moved);
    connect(m_panels.get(), &RunPanels::progressed, this, [this] {
        if (place().runs() && m_panels->rounds() > 0)
            emit changed(); // the number grows
    });
    m_panels->follow(m_controller);
    m_controller.setTimeouts({.start = 20000, .stall = 5000, .replay = 12000});
    m_controller.setFallback([this](const std::string& run) {
        const Recording recorded = recordings().find(run, lesson()->rehearsal().scenario(run));
        return LessonController::Fallback{recorded.file, recorded.wallSeconds > longestWait};
    });
    connect(&m_controller, &LessonController::preparing, this, [this] {
        m_clock.invalidate();
        m_answers.clear();
        m_lastAnswers.clear();
        emit changed();
    });
    connect(&m_controller, &LessonController::prepared, this, &Lecture::startAnew);
    connect(&m_controller, &LessonController::placeChanged, this, &Lecture::enter);
    connect(&m_controller, &LessonController::runStarted, this, &Lecture::changed);
    connect(&m_controller, &LessonController::replayProgressed, this, &Lecture::changed);
    connect(&m_controller, &LessonController::tryStarted, this, &Lecture::changed);
    connect(&m_controller, &LessonController::tryFinished, this, &Lecture::changed);
    connect(&m_controller, &LessonController::trySimulationFailed, this, &Lecture::changed);
}

Lecture::~Lecture() = default;

void Lecture::setTheme(const Theme& theme) {
    m_theme = theme;
    m_panels->setTheme(theme);
    emit changed();
}

Recordings& Lecture::recordings() {
    if (!m_recordings) {
        m_recordings = std::make_unique<Recordings>(
            m_paths.coordinator, m_paths.runs + QStringLiteral("/../rehearsals"));
        connect(m_recordings.get(), &Recordings::changed, this, &Lecture::changed);
    }
    return *m_recordings;
}

void Lecture::startAnew() {
    if (!lesson())
        return emit changed(); // shows the error
    m_columns = columnsOf(*lesson(), m_controller.question(Act::Question));
    m_black = false;
    m_answers = answersTo(m_controller.question(Act::Question));
    m_lastAnswers = answersTo(m_controller.question(Act::Transfer));
    addLetters();
    m_clock.start();
    m_controller.start(LessonPlace::inClass(int(lesson()->clues(Act::Why).size())));
}

QString Lecture::title() const {
    return lesson() ? QString::fromStdString(lesson()->lesson().title) : m_controller.error();
}

double Lecture::seconds() const {
    return m_clock.isValid() ? double(m_clock.elapsed()) / 1000 : 0;
}

void Lecture::setBlack(bool black) {
    m_black = black;
    emit changed();
}

void Lecture::togglePlaying() {
    m_panels->togglePlaying();
}

void Lecture::step(int direction) {
    m_panels->step(direction);
}

/// A dark hall first gets its picture back.
void Lecture::goOn() {
    if (m_black)
        return setBlack(false);
    if (!lesson())
        return open(source()); // retries after an error
    if (!m_controller.goOn())
        open(source().next());
}

void Lecture::goBack() {
    if (m_black)
        return setBlack(false);
    m_controller.goBack();
}

/// What a state needs before it can be seen.
void Lecture::enter() {
    ++m_visit;
    m_panels->pointAt({}, {});
    const Act act = place().act();
    if (place().looks()) {
        const Place& target = m_controller.clues()[std::size_t(place().part())].place;
        showPanel(target);
        m_panels->pointAt(target, QString::number(place().part() + 1));
    } else if (!place().runs() && place().step() != LessonStep::Compare) {
        showPanel(lesson()->picture(act == Act::Question ? Act::Situation : act));
    }
    emit changed();
}

void Lecture::showPanel(const Place& place) {
    if (!place.run.empty() && place.panel != "epoch-time")
        m_panels->lookInLesson(place, *lesson());
}

const std::vector<TalkAnswer>& Lecture::answers() const {
    return place().step() == LessonStep::Transfer ? m_lastAnswers : m_answers;
}

std::vector<TalkAnswer>& Lecture::votes() {
    return place().step() == LessonStep::Transfer ? m_lastAnswers : m_answers;
}

int Lecture::counted() const {
    int sum = 0;
    for (const TalkAnswer& answer : answers())
        sum += answer.hands;
    return sum;
}

void Lecture::setHands(std::size_t answer, int hands) {
    votes().at(answer).hands = hands;
    emit changed();
}

void Lecture::voteAgain() {
    for (TalkAnswer& answer : votes())
        answer.before = std::exchange(answer.hands, 0);
    emit changed();
}

} // namespace ringside
