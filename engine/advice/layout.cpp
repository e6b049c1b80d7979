// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/advice/layout.h"

#include "engine/scenario/equivalence.h"
#include "engine/scenario/schema/settings.h"
#include "engine/scenario/transformer/transformer.h"

#include <algorithm>

namespace ringside {

bool Layout::isLayoutOf(const Scenario& scenario) const {
    const Scenario& own = setup.scenario;
    return isPossible() && own.architecture.kind == scenario.architecture.kind
        && gridOf(own) == gridOf(scenario) && setupKey(own) == setupKey(scenario);
}

const Layout* LayoutReport::plainRow() const {
    for (const Layout& row : rows)
        if (row.isPossible() && row.grid.replicas == row.grid.workers() && !row.recomputes()
            && zeroStageOf(row.setup.scenario) == 0)
            return &row;
    return nullptr;
}

DroppedSettings droppedSettingsOf(const std::vector<Layout>& layouts) {
    DroppedSettings dropped;
    for (const Setting& field : settings()) {
        bool dropsIt = false, keepsIt = false;
        for (const Layout& layout : layouts)
            if (layout.isPossible())
                (std::ranges::count(layout.droppedSettings, field.path) > 0 ? dropsIt : keepsIt)
                    = true;
        if (dropsIt)
            (keepsIt ? dropped.bySplitLayouts : dropped.byAll).push_back(field.path);
    }
    return dropped;
}

} // namespace ringside
