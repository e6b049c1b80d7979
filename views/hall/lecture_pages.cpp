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

HallPicture Lecture::chart(AnswerPicture picture) const {
    const ArchitectureKind kind
        = m_lesson->rehearsal().scenario(m_lesson->lesson().runs.front().name).architecture.kind;
    picture.theme = m_theme;
    picture.hue = m_theme.hue(kind);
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
    if (!m_lesson) {
        page.headline = m_fault.isEmpty() ? tr("One moment …") : m_fault;
        return page;
    }
    page.hue = m_theme.hue(
        m_lesson->rehearsal().scenario(m_lesson->lesson().runs.front().name).architecture.kind);
    if (m_place.isEnd()) {
        page.headline = tr("End of the lesson");
        const QString summary = unbroken(m_lesson->paragraphs(Act::Why).value(0) + "\n\n"
            + m_lesson->paragraphs(Act::Flip).value(0));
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
    page.headline = m_lesson->paragraphs(m_place.act()).value(0);
    page.picture = panel();
    switch (m_place.step()) {
    case TalkStep::Situation:
        if (m_lesson->picture(Act::Situation).panel == "epoch-time")
            page.picture = chart(knownRuns(m_columns));
        break;
    case TalkStep::Question:
    case TalkStep::Hands:
        addQuestion(page);
        break;
    case TalkStep::Run:
        page.headline = tr("Training is running.");
        addRun(page);
        break;
    case TalkStep::Compare:
        addComparison(page);
        break;
    case TalkStep::Why:
        if (m_place.looks())
            page.headline = m_clues[std::size_t(m_place.part())].explanation;
        break;
    case TalkStep::Flip:
        if (m_place.runs())
            addRun(page);
        else if (!m_compared->empty())
            page.picture = chart(m_compared->picture());
        break;
    case TalkStep::Transfer:
        addTransfer(page);
        break;
    }
    return page;
}

void Lecture::addRun(HallPage& page) const {
    page.numberTitle = isReplaying() ? tr("Recorded")
        : m_panels->isEpochOver()    ? tr("Epoch time")
                                     : tr("This epoch so far");
    page.number = tr("%1 s").arg(QLocale().toString(epochSeconds(), 'f', 1));
}

/// Curves are on the chart; their numbers would be too many.
void Lecture::addAnswersTo(HallPage& page) const {
    const bool showsHands = m_place.step() != TalkStep::Question && counted() > 0;
    for (const TalkAnswer& answer : answers()) {
        const bool drawn = !answer.curve.empty() && m_place.act() == Act::Question;
        HallAnswer shown{answer.letter, drawn ? QString() : answer.text, {}, answer.before,
            m_place.isAnswered() && answer.isRight};
        if (showsHands)
            shown.hands = answer.hands;
        page.answers.push_back(shown);
    }
}

/// The right answer is not marked before the run. A curve is first drawn in the air, then chosen.
void Lecture::addQuestion(HallPage& page) const {
    AnswerPicture picture = m_columns.picture;
    if (picture.curves.empty() || m_place.step() == TalkStep::Hands)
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
        page.answersTitle = most ? tr("%1, with your votes").arg(m_kind) : m_kind;
        const LessonQuestion& question = *m_lesson->lesson().act(Act::Question).question;
        for (std::size_t i = 0; i < page.answers.size(); ++i) {
            if (question.kind == QuestionKind::Order)
                page.answers[i].text
                    += QStringLiteral(" – ") + m_lesson->epochWords(question.answers[i].run);
        }
        return;
    }
    AnswerPicture picture = m_columns.picture;
    for (std::size_t i = 0; i < picture.columns.size(); ++i)
        if (!m_columns.results[i].names().empty())
            picture.columns[i].result = m_lesson->rehearsal().value(m_columns.results[i]).value;
    if (!curves) { // which speak for themselves
        if (most)
            picture.columns.back().own = most->value;
        page.numberTitle = m_kind;
        page.number = picture.words(picture.columns.back().result.value_or(0));
    }
    page.picture = chart(picture);
}

/// What is known, and a question mark; then the answer.
void Lecture::addTransfer(HallPage& page) const {
    const LessonQuestion& question = *m_lesson->lesson().act(Act::Transfer).question;
    page.picture = m_compared->empty() ? HallPicture() : chart(m_compared->picture());
    addAnswersTo(page);
    if (!m_place.isAnswered() || question.kind != QuestionKind::Number)
        return;
    page.numberTitle = tr("The answer");
    page.number = lastAnswer();
}

} // namespace ringside
