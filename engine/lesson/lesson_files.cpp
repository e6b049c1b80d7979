// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lesson/lesson_files.h"

#include "engine/base/error.h"
#include "engine/base/file_text.h"
#include "engine/base/text_encoding.h"
#include "engine/scenario/schema/data_path.h"
#include "engine/scenario/schema/field_lookup.h"
#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/schema/typed_values.h"

#include <algorithm>
#include <filesystem>

namespace ringside {

namespace {

constexpr std::size_t longestLesson = 1 << 20;

/// "one-server.md" for "one-server.de.md"; nullopt: the file is no translation.
std::optional<std::filesystem::path> originalOf(const std::filesystem::path& file) {
    const std::filesystem::path name = file.stem().stem(); // without the language
    const std::filesystem::path original = file.parent_path() / (name.string() + ".md");
    std::error_code ignored;
    return name != file.stem() && std::filesystem::exists(original, ignored)
        ? std::optional(original)
        : std::nullopt;
}

void locateRunData(LessonRun& run, const std::string& file) {
    for (auto& [field, text] : run.fields) {
        const std::string path = canonicalFieldPath(field);
        if (path != "data.path" && path != "data")
            continue;
        nlohmann::json value = typedSetting(path, text).value;
        nlohmann::json& given = value.contains("path") ? value["path"] : value;
        if (!given.is_string())
            continue;
        DataSettings data;
        data.source = DataSource::Idx; // also finds any existing file
        data.path = given.get<std::string>();
        locateData(data, file);
        given = data.path;
        text = jsonText(value);
    }
}

/// Excludes a README and hidden files, such as the "._name.md" that macOS adds.
bool isLessonName(const std::filesystem::path& path) {
    const std::string name = foldedText(path.filename().string());
    return name.ends_with(".md") && !name.starts_with('.') && !name.starts_with("readme.");
}

} // namespace

std::optional<std::size_t> builtInLessonNumber(std::string_view name) {
    const auto& lessons = builtInLessons();
    const auto found = std::ranges::find(lessons, name, &BuiltInLesson::name);
    return found == lessons.end() ? std::nullopt
                                  : std::optional(std::size_t(found - lessons.begin()));
}

std::string_view titleOf(const BuiltInLesson& lesson, std::string_view language) {
    const std::string_view text = language == "de" ? lesson.german : lesson.text;
    return text.substr(2, text.find('\n') - 2); // behind "# "
}

Lesson readBuiltInLesson(const BuiltInLesson& lesson, std::string_view language) {
    const std::string name(lesson.name);
    Lesson original = readLesson(lesson.text, name + ".md");
    return language == "de" ? readTranslation(lesson.german, name + ".de.md", original) : original;
}

Lesson readLessonFile(const std::string& path) {
    const std::string text = fileText(path, longestLesson);
    const auto original = originalOf(path);
    if (original)
        return readTranslation(text, path, readLessonFile(original->string()));
    Lesson lesson = readLesson(text, path);
    for (LessonRun& run : lesson.runs)
        locateRunData(run, path);
    return lesson;
}

std::vector<Lesson> readLessonsIn(const std::string& folder) {
    std::vector<std::string> files;
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(folder, error))
        if (isLessonName(entry.path()) && !originalOf(entry.path()))
            files.push_back(entry.path().string());
    if (error)
        throw FileError(phrase("%1 cannot be read: %2.", {folder, error.message()}));
    std::ranges::sort(files);
    std::vector<Lesson> lessons;
    for (const std::string& file : files)
        lessons.push_back(readLessonFile(file));
    return lessons;
}

} // namespace ringside
