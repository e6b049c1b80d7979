// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/page/page_learning.h"

#include "engine/scenario/schema/json_text.h"
#include "views/portable/page/page_scene.h"

#include <nlohmann/json.hpp>

#include <QCoreApplication>
#include <algorithm>
#include <cmath>

namespace ringside {

nlohmann::json learningJson(const NamedPicture& named) {
    if (named.isEmpty())
        return nullptr;
    const LearningScene learning = learningScene(named, {760, 470});
    const auto milliseconds = [](Time time) { return std::llround(1e3 * time.seconds()); };
    PageScenes scenes;
    PageTimes times(milliseconds);
    const std::vector<SceneUse> uses
        = scenes.uses({learning.scene}, {{}, learning.end + Time::fromSeconds(1)});
    times.add(uses);
    nlohmann::json json{{"scenes", parsedJson(scenes.json())}, {"times", times.sortedJson()},
        {"uses", times.usesJson(uses)}, {"width", learning.scene.area.width()},
        {"height", learning.scene.area.height()}, {"start", milliseconds(learning.start)},
        {"end", milliseconds(learning.end)}, {"still", milliseconds(learning.slides.back())},
        {"description", (named.title() + QStringLiteral(". ") + named.description()).toStdString()},
        {"keys",
            QCoreApplication::translate(
                "LearningScene", "Space or a click pauses, and the arrow keys step")
                .toStdString()}};
    for (const Time stop : learning.stops)
        json["stops"].push_back(milliseconds(stop));
    json["links"] = nlohmann::json::array();
    for (const auto& [box, time] : learning.links)
        json["links"].push_back({box.x(), box.y(), box.width(), box.height(), milliseconds(time)});
    // As on the curves, a baseline of the same architecture is grey.
    const auto [baseline, own] = named.colours;
    for (const Theme& theme : {Theme::light(), Theme::darkTheme()}) {
        const auto colourOf = [&theme](ArchitectureKind kind) {
            return theme.legible(theme.hue(kind), 4.5).name().toStdString();
        };
        nlohmann::json& inks = json["inks"][theme.dark ? "dark" : "light"];
        inks["setup"] = colourOf(own.kind);
        if (baseline.kind != own.kind)
            inks["baseline"] = colourOf(baseline.kind);
    }
    return json;
}

} // namespace ringside
