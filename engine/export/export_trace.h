// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/export_file.h"
#include "engine/base/time.h"
#include "engine/export/export_data.h"
#include "engine/record/record.h"

#include <cstddef>
#include <limits>
#include <map>
#include <vector>

namespace ringside {

/// Deals intervals to lanes so that none overlap within a lane. They may come out of order; a lane
/// remembers its newest few hundred, and takes nothing that lies before those.
class ExportLanes {
public:
    /// The first lane with room from begin to end, a new one if there is none.
    std::size_t place(Time begin, Time end);
    std::size_t count() const { return m_lanes.size(); }

private:
    struct Lane {
        bool hasRoom(Time begin, Time end) const;
        void take(Time begin, Time end);

        std::map<Time, Time> taken; ///< begin to end
        Time forgottenUntil{std::numeric_limits<std::int64_t>::min()};
    };
    std::vector<Lane> m_lanes;
};

/// Writes what is left to read as Chrome trace events (JSON object format): a process a node, with
/// the tracks "state", "send" and "receive", slices of kind X in microseconds of cluster time, and
/// a flow from each message's sending to its receiving. Slices of a track do not overlap; messages
/// that share a link's end at the same time go to further tracks ("send 2").
///
/// A record does not tell when a message's last bit left its sender: a sending ends one latency
/// (first bit's travel) before the delivery, which is the latest that it can have been.
ExportedData writeTrace(RunReader&, ExportFile&, std::optional<StepRange> = {});

} // namespace ringside
