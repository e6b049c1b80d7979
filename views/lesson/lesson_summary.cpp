// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/lesson/lesson_summary.h"

#include "engine/base/error.h"
#include "engine/words/error_text.h"
#include "views/portable/lesson/course.h"

#include <QRegularExpression>

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

constexpr double wordsPerMinute = 130; ///< technical text with numbers
constexpr double secondsPerQuestion = 60;
constexpr double secondsPerPanel = 15; ///< to look at a figure or follow a link to one

/// A formula is read as one number.
double readingSecondsOf(const std::string& text) {
    static const QRegularExpression formula(QStringLiteral(R"(\{\{.*?\}\})"));
    const QString plain = QString::fromStdString(text).replace(formula, QStringLiteral("0"));
    return double(plain.simplified().count(u' ') + 1) * 60 / wordsPerMinute;
}

double secondsOfPart(const LessonPart& part) {
    switch (part.kind) {
    case LessonPart::Kind::Text:
        return readingSecondsOf(part.text) + secondsPerPanel * double(placesIn(part.text).size());
    case LessonPart::Kind::Picture:
        return secondsPerPanel;
    case LessonPart::Kind::Question:
        return secondsPerQuestion;
    case LessonPart::Kind::Note:
        break;
    }
    return 0;
}

} // namespace

double lessonSeconds(const Lesson& lesson) {
    double seconds = 0;
    for (std::size_t index = 0; index < lesson.acts.size(); ++index) {
        for (const LessonPart& part : lesson.acts[index].parts)
            seconds += secondsOfPart(part);
        if (std::ranges::count(lesson.runs, Act(index), &LessonRun::act) > 0)
            seconds += runSecondsPerAct;
    }
    return seconds;
}

LessonSummary summarizeLesson(const LessonSource& source) {
    try {
        const Lesson lesson = source.read();
        return {markedIfOptional(source.number, QString::fromStdString(lesson.title)),
            QString::fromStdString(lesson.goal).simplified(),
            int(std::ceil(lessonSeconds(lesson) / 60))};
    } catch (const Error& error) {
        return {source.words(), errorText(error).simplified(), 0};
    }
}

} // namespace ringside
