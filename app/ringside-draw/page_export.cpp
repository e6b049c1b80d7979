// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/exports.h"
#include "app/ringside-cli/interruption.h"
#include "app/ringside-cli/lesson_texts.h"
#include "app/ringside-cli/progress_bar.h"
#include "app/ringside-cli/range_argument.h"
#include "app/ringside-draw/drawing.h"
#include "engine/base/error.h"
#include "engine/base/export_file.h"
#include "engine/base/input_guard.h"
#include "views/lessonpage/lesson_page.h"
#include "views/page/page_writer.h"

namespace ringside {

namespace {

constexpr std::size_t mostRuns = 4; ///< side by side

PageMoment momentFrom(const std::string& text) {
    const QString all = QString::fromStdString(text);
    const QString place = all.section(u'=', 0, 0), time = place.section(u'@', 1);
    bool good = true;
    PageMoment moment;
    moment.round = place.section(u'@', 0, 0).toLongLong(&good) - 1;
    bool timed = true;
    moment.milliseconds = time.isEmpty() ? 0 : time.toDouble(&timed);
    moment.text = all.section(u'=', 1);
    if (!good || !timed || moment.round < 0 || !(moment.milliseconds >= 0))
        throw ScenarioError("--moment",
            "must be STEP@MILLISECONDS=TEXT, such as \"12@21.4=Look at W3\", got " + text);
    return moment;
}

PageRequest requestFrom(const std::vector<std::string>& runFiles, const ChartOptions& chart,
    const PageOptions& options) {
    PageRequest request;
    request.runs = runFiles;
    request.title = QString::fromStdString(chart.title.value_or(""));
    request.note = QString::fromStdString(options.note);
    for (const std::string& text : options.moments)
        request.moments.push_back(momentFrom(text));
    if (chart.rounds) {
        const StepRange range = roundsFrom(*chart.rounds);
        request.rounds = {range.first, range.last};
    }
    return request;
}

void requirePageName(const std::string& path) {
    if (!path.ends_with(".html"))
        throw ScenarioError("--to", "must end with .html for a page, got " + path);
}

/// Writes with a bar in the terminal; false when it was interrupted.
bool written(Interruption& interruption,
    const std::function<void(const std::function<bool(double)>& goesOn)>& write) {
    ProgressBar bar(progressStyle(false));
    try {
        write([&](double done) {
            bar.show("writing the page, " + std::to_string(int(done * 100)) + " %");
            return !interruption.arrived();
        });
    } catch (const PageStopped&) {
        return false;
    }
    bar.clear();
    return true;
}

} // namespace

bool exportPage(const std::vector<std::string>& runFiles, const std::string& path,
    const ChartOptions& chart, const PageOptions& options) {
    requirePageName(path);
    if (runFiles.size() > mostRuns)
        throw ScenarioError("FILE", "a page shows at most four runs side by side");
    PageRequest request = requestFrom(runFiles, chart, options);
    Interruption interruption; // before the first thread
    const Drawing drawing;
    useLanguage(chart.language);
    return written(interruption, [&](const auto& goesOn) {
        request.goesOn = goesOn;
        writePage(request, path);
    });
}

bool exportLessonPage(
    const std::string& lesson, const std::string& path, const std::string& language) {
    requirePageName(path);
    const Lesson read = lessonOf(lesson, language);
    requireWritable(path);
    Interruption interruption; // before the first thread
    const Drawing drawing;
    useLanguage(language);
    return written(interruption, [&](const auto& goesOn) { writeLessonPage(read, path, goesOn); });
}

} // namespace ringside
