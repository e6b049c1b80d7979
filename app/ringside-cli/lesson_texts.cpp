// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/lesson_texts.h"

#include "app/ringside-cli/messages.h"
#include "engine/base/text_encoding.h"
#include "engine/lesson/lesson_files.h"
#include "engine/scenario/quantity_text.h"
#include "engine/scenario/schema/nearest_name.h"
#include "engine/scenario/transformer/transformer_memory.h"

#include <array>
#include <cmath>
#include <cstdio>

namespace ringside {

namespace {

std::string countText(int count, const std::string& what) {
    return std::to_string(count) + ' ' + what + (count == 1 ? "" : "s");
}

std::string rangeText(double lowest, double highest) {
    const std::string low = significantText(lowest), high = significantText(highest);
    return low == high ? low : low + " to " + high;
}

} // namespace

std::string quantityText(const Quantity& quantity) {
    if (std::isinf(quantity.value))
        return "never";
    if (quantity.sameUnit({0, 1}))
        return timeText(quantity.value);
    if (quantity.isMemory())
        return gibText(quantity.value * gibibyte);
    if (quantity.sameUnit({0, 0, 1}))
        return fixedText(quantity.value, 2) + " ×";
    if (quantity.sameUnit({0, 0, 0, 1}))
        return percentText(quantity.value);
    return std::abs(quantity.value) >= 999.5 ? fixedText(quantity.value, 0)
                                             : significantText(quantity.value);
}

std::string reportText(const Lesson& lesson, const LessonReport& report, bool details) {
    std::string text = lesson.file
        + (report.holds() ? ": all checks pass in " : ": at least one check FAILS across ")
        + countText(report.variants * report.seeds, "simulation") + " ("
        + countText(report.variants, "variant") + ", " + countText(report.seeds, "seed")
        + "), longest run " + timeText(report.longestRunS);
    if (std::isfinite(report.nearestWrong))
        text += ", the closest wrong answer differs by " + fixedText(100 * report.nearestWrong, 0)
            + " % from the correct one";
    text += '\n';
    for (const PromiseRange& range : report.promises)
        if (!range.holds)
            text += "  " + lesson.file + ':' + std::to_string(range.promise.line) + ": "
                + range.failure + '\n';
    for (const Fault& fault : report.faults)
        text += "  " + fault.path + ": " + fault.sentence + '\n';
    if (!details)
        return text;
    TextTable table({"", "assertion", "observed value", "expected"}, 4);
    for (const PromiseRange& range : report.promises)
        table.add({range.holds ? "  holds" : "  FAILS", range.promise.formula.text(),
            rangeText(range.lowest, range.highest),
            significantText(range.promise.low) + " .. " + significantText(range.promise.high)});
    return text + table.text();
}

std::string processText(const ProcessCheck& check) {
    const std::size_t others = check.differences.size();
    std::string text = "  with real processes: " + countText(check.runs, "run") + ", "
        + countText(check.numbers, "value") + " compared, "
        + (others == 0 ? "all as simulated" : std::to_string(others) + " DIFFER") + '\n';
    for (const Fault& fault : check.differences)
        text += "  " + fault.path + ": " + fault.sentence + '\n';
    return text;
}

Lesson lessonOf(const std::string& name, std::string_view language) {
    if (foldedText(name).ends_with(".md") || name.find('/') != std::string::npos)
        return readLessonFile(name);
    if (const std::optional<std::size_t> number = builtInLessonNumber(name))
        return readBuiltInLesson(builtInLessons()[*number], language);
    std::vector<std::string> names;
    for (const BuiltInLesson& builtIn : builtInLessons())
        names.emplace_back(builtIn.name);
    throw ScenarioError("",
        "There is no built-in lesson \"" + name + "\"; the closest match is \""
            + nearestName(name, names) + "\". Lesson files must end with .md.");
}

} // namespace ringside
