// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/lessonpage/lesson_page.h"

#include "engine/base/export_file.h"
#include "engine/scenario/schema/json_text.h"
#include "views/charts/run_selection.h"
#include "views/figure/figure_export.h"
#include "views/page/page_facts.h"
#include "views/page/page_form.h"
#include "views/page/page_still.h"
#include "views/portable/lesson/lesson_parts.h"
#include "views/portable/page/page_packing.h"
#include "views/portable/page/page_text.h"
#include "views/portable/scene/scenes.h"
#include <QRegularExpression>
#include <algorithm>
#include <array>

namespace ringside {

namespace {

using Json = nlohmann::json;

/// For previews without scripts: what the lesson shows first.
std::string stillOf(PreparedLesson& lesson) {
    const std::string record = lesson.record(lesson.lesson().runs.front().name).toStdString();
    return pageStill(
        readPageRun(record, [] { return true; }, false, {.picture = Picture::Automatic}));
}

/// The metadata holds the run's scenario, and the name of a temporary file.
QString withoutMetadata(const QByteArray& svg) {
    static const QRegularExpression metadata(QStringLiteral("(?s)<metadata>.*</metadata>"));
    return QString::fromUtf8(svg).remove(metadata);
}

/// Whether the page's script draws this panel of a run itself.
bool isDrawnByPlayer(const std::string& panel, const Scenario& run) {
    constexpr std::array<std::string_view, 8> panels{"", "stage", "timeline", "contributions",
        "accuracy", "loss", "schedule", "memory-over-time"};
    return std::ranges::count(panels, panel) > 0 || (panel == "memory" && hasScene(run));
}

/// Adds any other chart to its place, as an image with a description.
void addChart(Json& place, PreparedLesson& lesson) {
    const std::string run = place.at("run"), panel = place.at("panel");
    const std::optional<ChartKind> kind = chartFromId(QString::fromStdString(panel));
    if (!kind || isDrawnByPlayer(panel, lesson.rehearsal().scenario(run)))
        return;
    Figure figure = RunSelection({lesson.record(run).toStdString()}).figure(*kind, {});
    FigureStyle style = withPreset(QStringLiteral("175mm"));
    style.titled = true;
    style.fontPoints = 11;
    const QByteArray svg = figureSvg(figure, withFittedHeight(figure, style));
    place["chart"]
        = {{"svg", withoutMetadata(svg).toStdString()}, {"title", figure.title.toStdString()}};
}

void addCharts(Json& acts, PreparedLesson& lesson) {
    for (const auto& [name, act] : acts.items()) {
        // The question's own chart has the epoch times that are known before it.
        if (name != "Situation" || act["picture"]["panel"] != "epoch-time"
            || acts["Question"]["question"]["chart"].is_null())
            addChart(act["picture"], lesson);
        for (Json& clue : act["clues"])
            addChart(clue["place"], lesson);
    }
    addChart(acts["Transfer"]["answered"]["picture"], lesson);
}

/// For each student who has other numbers, in the order of allValues().
Json variantsOf(const Lesson& lesson, PlayedRuns& runs, PageValues& values, double& done) {
    Json variants = Json::array();
    const std::vector<DrawnValues> all = allValues(lesson);
    const auto records = std::make_shared<SimulatedRecords>();
    for (const DrawnValues& drawn : all) {
        PreparedLesson prepared(lesson, drawn, records);
        variants.push_back(lessonWords(prepared, runs, TryResults::Included));
        addCharts(variants.back()["acts"], prepared);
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
        {"learning_player.js", "lesson_chart.js", "lesson_answers.js", "lesson_hand_in.js",
            "lesson.js"},
        runs.architectures()};
    return finishedPage(form, phrases, std::move(values));
}

void writeLessonPage(
    const Lesson& lesson, const std::string& path, const std::function<bool(double)>& goesOn) {
    writeFile(path, lessonPageText(lesson, goesOn));
}

} // namespace ringside
