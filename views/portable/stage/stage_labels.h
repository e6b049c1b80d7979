// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/scene/scene.h"
#include "views/portable/stage/stage_facts.h"

namespace ringside {

/// What is drawn over the links and the cards at one moment.
struct StageLabels {
    struct NodeLabel {
        Rank rank = noRank;
        QString text;
        bool isBadge = false; ///< of a straggler; otherwise its role, fault and machine
        bool operator==(const NodeLabel&) const = default;
    };
    /// In the centre: the wait so far, else the hop or the rule, else the traffic.
    QString figure, caption;
    std::vector<NodeLabel> nodes; ///< the badges first
    bool showsTraffic = false; ///< its figure holds for the full cluster only
    bool showsSumScale = false;
    bool hasContributions = false;
    std::vector<Link> cuts, waits;

    bool operator==(const StageLabels&) const = default;
};

StageLabels stageLabels(const StageFrame&, const StageLayout&, const TrafficSentence&);
/// A node's label that would cover something else wherever it stood is left out.
void drawLabels(StageScene&, const StageLayout&, const std::vector<Link>&, const StageLabels&);

} // namespace ringside
