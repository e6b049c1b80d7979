// SPDX-License-Identifier: GPL-3.0-or-later
// What the hall sees in each state.
#include "views/hall/lecture.h"
#include "views/lesson/run_panels.h"

#include "views/lesson/answer_picture.h"
#include <QGuiApplication>
#include <QLocale>
#include <QPainter>
#include <QtMath>

#include <algorithm>

namespace ringside {

HallPicture Lecture::panel() const {
    return [panels = m_panels.get()](QPainter& painter, const QRectF& area, double words) {
        panels->paint(painter, area, words);
    };
}

DisplayedRun Lecture::displayed() const {
    const bool showsPanel = page().picture.target_type() == panel().target_type();
    return showsPanel ? m_panels->displayed() : DisplayedRun();
}

HallPicture Lecture::chart(AnswerPicture picture) const {
    picture.theme = m_theme;
    picture.hue = m_theme.hue(m_controller.architecture());
    return [picture = std::move(picture)](QPainter& painter, const QRectF& area, double words) {
        AnswerPainter(picture, area, QGuiApplication::font(), words).paint(painter);
    };
}

/// The answer that most hands were raised for.
const TalkAnswer* Lecture::favourite() const {
    const auto most = std::ranges::max_element(answers(), {}, &TalkAnswer::hands);
    return most == answers().end() || most->hands == 0 ? nullptr : &*most;
}

HallPage Lecture::page() const {
    HallPage page;
    page.black = m_black;
    if (!lesson()) {
        page.headline = m_controller.error().isEmpty() ? tr("One moment …") : m_controller.error();
        return page;
    }
    page.hue = m_theme.hue(m_controller.architecture());
    if (place().isEnd()) {
        page.headline = tr("End of the lesson");
        const QString summary = unbroken(lesson()->paragraphs(Act::Why).value(0) + "\n\n"
            + lesson()->paragraphs(Act::Flip).value(0));
        page.picture
            = [summary, colour = m_theme.text](QPainter& painter, const QRectF& area, double size) {
                  QFont font;
                  font.setPixelSize(qCeil(size));
                  painter.setFont(font);
                  painter.setPen(colour);
                  painter.drawText(area, Qt::AlignVCenter | Qt::TextWordWrap, summary);
              };
        return page;
    }
    page.headline = lesson()->paragraphs(place().act()).value(0);
    page.picture = panel();
    // Votes, clues and stacked timelines need the whole page.
    const Place picture = lesson()->picture(place().act());
    const bool isStacked = picture.stackedIn && picture.panel == "timeline";
    if (place().step() != LessonStep::Compare && !place().looks() && !isStacked) {
        if (pair())
            page.result = unbroken(pair()->answer.headline());
        else if (m_controller.isPairPending())
            page.result = tr("Simulating …");
    }
    switch (place().step()) {
    case LessonStep::Situation:
        if (lesson()->picture(Act::Situation).panel == "epoch-time")
            page.picture = chart(knownRuns(m_columns));
        break;
    case LessonStep::Question:
    case LessonStep::Hands:
        addQuestion(page);
        break;
    case LessonStep::Run:
        page.headline = lesson()->trains(Act::Question) ? tr("Training is running.")
                                                        : tr("The simulation is running.");
        addRun(page);
        break;
    case LessonStep::Compare:
        addComparison(page);
        break;
    case LessonStep::Why:
        if (place().looks())
            page.headline = m_controller.clues()[std::size_t(place().part())].explanation;
        break;
    case LessonStep::Flip:
        if (place().runs())
            addRun(page);
        else if (!compared()->empty())
            page.picture = chart(compared()->picture());
        break;
    case LessonStep::Transfer:
        addTransfer(page);
        break;
    }
    return page;
}

void Lecture::addRun(HallPage& page) const {
    page.numberTitle = isReplaying() ? tr("Recorded")
        : m_panels->isEpochOver()    ? tr("Epoch time")
                                     : tr("This epoch so far");
    const double epoch = isReplaying() ? m_controller.replayedSeconds() : m_panels->epochSeconds();
    page.number = tr("%1 s").arg(QLocale().toString(epoch, 'f', 1));
}

QString Lecture::resultTitle() const {
    using enum LessonController::ResultSource;
    const auto origin = m_controller.resultSource();
    return origin == Live ? tr("Result") : origin == Recorded ? tr("Recorded") : tr("Simulated");
}

/// Curves are on the chart; their numbers would be too many.
void Lecture::addAnswersTo(HallPage& page) const {
    const bool showsHands = place().step() != LessonStep::Question && counted() > 0;
    for (const TalkAnswer& answer : answers()) {
        const bool drawn = !answer.curve.empty() && place().act() == Act::Question;
        HallAnswer shown{answer.letter, drawn ? QString() : answer.text, {}, answer.before,
            place().isAnswered() && answer.isRight};
        if (showsHands)
            shown.hands = answer.hands;
        page.answers.push_back(shown);
    }
}

/// The right answer is not marked before the run. A curve is first drawn in the air, then chosen.
void Lecture::addQuestion(HallPage& page) const {
    AnswerPicture picture = m_columns.picture;
    if (picture.curves.empty() || place().step() == LessonStep::Hands)
        addAnswersTo(page);
    else
        picture.curves.clear();
    page.picture = m_columns.empty() ? HallPicture() : chart(picture);
}

void Lecture::addComparison(HallPage& page) const {
    const TalkAnswer* most = favourite();
    const bool curves = !m_columns.picture.curves.empty();
    page.headline = most
        ? tr("Most votes: %1. What explains the result?").arg(curves ? most->letter : most->text)
        : tr("What explains the result?");
    if (most || !curves)
        addAnswersTo(page);
    if (most)
        page.answersTitle = tr("Your votes");
    for (std::size_t i = 0; i < page.answers.size(); ++i)
        page.answers[i].byRun = m_answers[i].isRight;
    if (m_columns.empty()) { // words: the run's is marked among them
        page.picture = {};
        if (!most) // the marked option answers the question, and does not explain the result
            page.headline = lesson()->paragraphs(Act::Question).value(0);
        page.answersTitle = most ? tr("%1, with your votes").arg(resultTitle()) : resultTitle();
        const LessonQuestion& question = m_controller.question(Act::Question);
        for (std::size_t i = 0; i < page.answers.size(); ++i) {
            if (question.kind == QuestionKind::Order)
                page.answers[i].text
                    += QStringLiteral(" – ") + lesson()->epochWords(question.answers[i].run);
        }
        return;
    }
    AnswerPicture picture = m_columns.picture;
    for (std::size_t i = 0; i < picture.columns.size(); ++i)
        if (!m_columns.results[i].names().empty())
            picture.columns[i].result = lesson()->rehearsal().value(m_columns.results[i]).value;
    if (!curves) { // which speak for themselves
        if (most)
            picture.columns.back().own = most->value;
        page.numberTitle = resultTitle();
        page.number = valueText(picture, picture.columns.back().result.value_or(0));
    }
    page.picture = chart(picture);
}

/// What is known, and a question mark; then the answer.
void Lecture::addTransfer(HallPage& page) const {
    const LessonQuestion& question = m_controller.question(Act::Transfer);
    page.picture = compared()->empty() ? HallPicture() : chart(compared()->picture());
    addAnswersTo(page);
    if (!place().isAnswered() || question.kind != QuestionKind::Number)
        return;
    page.numberTitle = tr("The answer");
    page.number = lastAnswer();
}

} // namespace ringside
