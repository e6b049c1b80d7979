// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/page/page_run.h"
#include "views/portable/page/page_scene.h"
#include "views/portable/stage/card_look.h"
#include "views/portable/stage/stage_labels.h"

namespace ringside {

struct AnimatedStep {
    std::vector<SceneUse> uses; ///< in painting order
    std::vector<std::pair<Time, QString>> titles; ///< each from its time on
    std::vector<std::vector<int>> keys; ///< items, by layout
    Lifetime longestWait{{}, {}}; ///< for workers that still compute
};

/// Records the GUI's animation of a run as timed groups of shapes. It draws the GUI's frame of each
/// moment at which something changes, and stores what differs from the moment before.
class PageAnimation {
public:
    /// The first two outlive it. The context replaces the run's.
    PageAnimation(const PageRun&, PageScenes&, const SceneContext&);

    /// `until` is when the last moment of the step stops being shown.
    AnimatedStep record(const RoundSlice&, const SliceIndex&, Time until);
    /// The layouts, from wide to narrow for each picture, and what is the same in every step.
    nlohmann::json json();

private:
    StageFrame frameOf(const RoundSlice&, const SliceIndex&, Time) const;
    std::vector<SceneUse> messageUses(const RoundSlice&, const SliceIndex&, Lifetime period);
    std::optional<Lifetime> computation(const RoundSlice&, Rank, Time) const;
    int cardGroup(const CardLook&);
    int labelsItem(const StageLabels&);
    std::vector<int> keyItems(const std::vector<KeyEntry>&);
    /// Calls `draw(scene, layout)` for each layout.
    std::vector<StageScene> drawn(const auto& draw) const;

    const PageRun& m_run;
    PageScenes& m_scenes;
    SceneContext m_context; ///< of the layouts that have a scene
    std::vector<StageLayout> m_layouts;
    int m_recorded = 0; ///< steps
    CardStyle m_richestStyle = CardStyle::Disc;
    std::vector<Link> m_links;
    TrafficSentence m_traffic;
    std::map<CardLook, int> m_cardGroups;
    StageFrame m_lastFrame; ///< of the latest step that was recorded
};

} // namespace ringside
