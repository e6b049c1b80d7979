// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/lesson/lesson.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ringside {

/// A lesson that ships with the program (resources/lessons, embedded).
struct BuiltInLesson {
    std::string_view name; ///< "one-server"
    std::string_view text;
    std::string_view german; ///< its translation
};
/// In the order of the course. A lesson's number is its index.
const std::vector<BuiltInLesson>& builtInLessons();
/// The number of the lesson with this name, if there is one.
std::optional<std::size_t> builtInLessonNumber(std::string_view name);
/// Its title in this language, for lists.
std::string_view titleOf(const BuiltInLesson&, std::string_view language = "en");
/// The lesson in this language ("de"), or else in English. Throws ScenarioError.
Lesson readBuiltInLesson(const BuiltInLesson&, std::string_view language = "en");

/// "one-server.md", or "one-server.de.md" as the translation of the file beside it. Throws
/// FileError and ScenarioError.
Lesson readLessonFile(const std::string& path);
/// All lessons of a folder, by name, without translations. Throws like readLessonFile.
std::vector<Lesson> readLessonsIn(const std::string& folder);

} // namespace ringside
