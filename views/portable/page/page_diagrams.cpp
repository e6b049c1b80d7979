// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/page/page_diagrams.h"

#include "views/portable/moment/step_diagrams.h"

#include <cmath>

namespace ringside {

namespace {

/// Positions are in 1/4000 of the step, heights in 1/100 of the lane.
nlohmann::json laneData(const DiagramLane& lane, double seconds) {
    auto boxes = nlohmann::json::array();
    for (const DiagramBox& box : lane.boxes)
        boxes.push_back({box.key, std::lround(4000 * box.begin / seconds),
            std::lround(4000 * box.end / seconds), std::lround(100 * box.low),
            std::lround(100 * box.high), box.microbatch, box.underlined ? 1 : 0});
    return {{"name", lane.name.toStdString()}, {"note", lane.note.toStdString()}, {"boxes", boxes}};
}

nlohmann::json diagramData(const LaneDiagram& diagram) {
    if (diagram.lanes.empty())
        return 0;
    auto keys = nlohmann::json::array(), lanes = nlohmann::json::array();
    for (const DiagramKey& key : diagram.keys)
        keys.push_back({static_cast<int>(key.shade), key.name.toStdString()});
    for (const DiagramLane& lane : diagram.lanes)
        lanes.push_back(laneData(lane, diagram.seconds));
    return {{"heading", diagram.heading.toStdString()}, {"remark", diagram.remark.toStdString()},
        {"keys", keys}, {"lanes", lanes}};
}

} // namespace

nlohmann::json pageDiagrams(const Scenario& scenario, const RoundSlice& slice) {
    const LaneDiagram memory = memoryDiagram(scenario, slice);
    if (memory.lanes.empty())
        return 0;
    return {{"schedule", diagramData(scheduleDiagram(scenario, slice))},
        {"memory-over-time", diagramData(memory)}};
}

} // namespace ringside
