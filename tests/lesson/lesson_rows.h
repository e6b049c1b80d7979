// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/lesson/lesson_files.h"
#include "tests/support/tier.h"

#include <QTest>

#include <set>
#include <string>
#include <string_view>

namespace ringside {

/// Adds the column "number" and a row for each lesson in `sample`, or for every built-in lesson.
inline void addLessonRows(std::set<std::string_view> sample, bool all = isFullTier()) {
    QTest::addColumn<int>("number");
    for (int number = 0; const BuiltInLesson& lesson : builtInLessons()) {
        if (sample.erase(lesson.name) > 0 || all)
            QTest::newRow(std::string(lesson.name).c_str()) << number;
        ++number;
    }
    if (!sample.empty())
        qFatal("No lesson is named %s", std::string(*sample.begin()).c_str());
}

} // namespace ringside
