// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/update_staleness.h"

#include "engine/base/ids.h"
#include "engine/scenario/architectures.h"
#include "engine/trace/events.h"
#include "views/portable/moment/stage_words.h"

#include <QString>

#include <algorithm>
#include <cstddef>
#include <iterator>

namespace ringside {

UpdateStaleness::UpdateStaleness(const Scenario& scenario) {
    if (updatesOnArrival(scenario.architecture.kind))
        m_workers.resize(static_cast<std::size_t>(std::max(scenario.cluster.workers, 0)));
}

void UpdateStaleness::add(const RunBatch& batch) {
    for (const UpdateEvent& update : batch.updates)
        if (const auto worker = static_cast<std::size_t>(update.worker);
            worker < m_workers.size() && update.server == std::ssize(m_workers))
            m_workers[worker].push_back({update.at, update.age});
}

void UpdateStaleness::annotate(StageFrame& frame) const {
    std::int64_t largest = -1;
    for (NodeFrame& node : frame.nodes) {
        if (static_cast<std::size_t>(node.rank) >= m_workers.size() || node.dead || node.frozen)
            continue;
        const std::vector<Update>& updates = m_workers[static_cast<std::size_t>(node.rank)];
        const auto next = std::ranges::upper_bound(updates, frame.at, {}, &Update::at);
        if (next == updates.begin())
            continue;
        const std::int64_t staleness = std::prev(next)->staleness;
        node.role = StageText::tr("staleness %1").arg(staleness);
        largest = std::max(largest, staleness);
    }
    if (largest >= 0)
        frame.sentence = StageText::tr("%1; staleness up to %2").arg(frame.sentence).arg(largest);
}

} // namespace ringside
