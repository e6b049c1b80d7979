// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/lesson/course.h"

#include "views/portable/lesson/prepared_lesson.h"

#include <QCoreApplication>

namespace ringside {

namespace {

int lessonIndex(std::string_view name) {
    return LessonSource::named(name).number;
}

} // namespace

std::vector<LessonChapter> lessonChapters() {
    return {
        {QCoreApplication::translate("Lesson", "Data parallelism"),
            lessonIndex("average-gradients")},
        {QCoreApplication::translate("Lesson", "Stragglers and eager-SGD"),
            lessonIndex("one-slow-worker")},
        {QCoreApplication::translate("Lesson", "Saving communication and memory"),
            lessonIndex("send-early")},
        {QCoreApplication::translate("Lesson", "Real networks and models"),
            lessonIndex("our-own-room")},
        {QCoreApplication::translate("Lesson", "Model parallelism"),
            lessonIndex("pipeline-bubble")},
        {QCoreApplication::translate("Lesson", "Asynchronous training"),
            lessonIndex("stale-gradients")},
        {QCoreApplication::translate("Lesson", "Final task"), lessonIndex("fit-then-faster")},
        {QCoreApplication::translate("Lesson", "Supplement"), lessonIndex("collectives")},
    };
}

QString markedIfOptional(int lesson, const QString& text) {
    return lesson == lessonIndex("watching-quorum")
        ? QCoreApplication::translate("Lesson", "%1 (optional)").arg(text)
        : text;
}

} // namespace ringside
