// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/lessonpage/lesson_page.h"

#include "engine/base/export_file.h"
#include "engine/scenario/schema/json_text.h"
#include "views/page/page_facts.h"
#include "views/page/page_form.h"
#include "views/page/page_still.h"
#include "views/portable/lesson/lesson_parts.h"
#include "views/portable/page/page_packing.h"
#include "views/portable/page/page_text.h"

namespace ringside {

namespace {

using Json = nlohmann::json;

/// For previews without scripts: what the lesson shows first.
std::string stillOf(PreparedLesson& lesson) {
    const std::string record = lesson.record(lesson.lesson().runs.front().name).toStdString();
    return pageStill(readPageRun(record, [] { return true; }));
}

/// For each student who has other numbers, in the order of allValues().
Json variantsOf(const Lesson& lesson, PlayedRuns& runs, PageValues& values, double& done) {
    Json variants = Json::array();
    const std::vector<DrawnValues> all = allValues(lesson);
    const auto records = std::make_shared<SimulatedRecords>();
    for (const DrawnValues& drawn : all) {
        PreparedLesson prepared(lesson, drawn, records);
        variants.push_back(lessonWords(prepared, runs, TryResults::Included));
        if (!values.contains("still"))
            values["still"] = stillOf(prepared);
        done = double(variants.size()) / double(all.size());
    }
    return variants;
}

} // namespace

std::string lessonPageText(const Lesson& lesson, const std::function<bool(double)>& goesOn) {
    PagePhrases phrases = pagePhrases();
    phrases.merge(lessonPhrases());
    PageContent content(phrases);
    double done = 0;
    PlayedRuns runs([&] { return goesOn(done); });
    PageValues values{{"title", escaped(QString::fromStdString(lesson.title))}};
    Json json = lessonJson(lesson);
    json["variants"] = variantsOf(lesson, runs, values, done);
    json["places"] = runs.addTo(content);
    values["data"] = packedText(content.json(",\"lesson\":" + jsonText(json)));
    const PageForm form{"lesson.html", {"lesson.css"},
        {"lesson_chart.js", "lesson_answers.js", "lesson_hand_in.js", "lesson.js"},
        runs.architectures()};
    return finishedPage(form, phrases, std::move(values));
}

void writeLessonPage(
    const Lesson& lesson, const std::string& path, const std::function<bool(double)>& goesOn) {
    writeFile(path, lessonPageText(lesson, goesOn));
}

} // namespace ringside
