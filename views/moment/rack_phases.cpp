// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/moment/stage_frame.h"

#include <algorithm>

namespace ringside {

/// A phase begins with the first message of its own: workers do not pass from one to the next
/// together.
std::optional<PhaseBar> phasesAt(const RoundSlice& slice, const SliceIndex& index, Time t) {
    if (index.kind != ArchitectureKind::Hierarchical || index.racks < 2 || index.members < 2
        || index.buckets > 1)
        return std::nullopt;
    std::array<Time, 3> begins{Time::max(), Time::max(), Time::max()};
    Time end;
    for (std::size_t i = 0; i < slice.messages.size(); ++i) {
        const MessageEvent& message = slice.messages[i];
        const auto phase = static_cast<std::size_t>(index.rackPhaseOf(message, i));
        begins[phase] = std::min(begins[phase], message.start);
        end = std::max(end, message.delivered);
    }
    if (std::ranges::find(begins, Time::max()) != begins.end())
        return std::nullopt;
    PhaseBar bar{.begin = begins[0]};
    for (const std::size_t phase : {0, 1, 2}) {
        const Time next = phase < 2 ? begins[phase + 1] : end;
        bar.seconds[phase] = std::max(0.0, (next - begins[phase]).seconds());
    }
    bar.now = std::clamp((t - begins[0]).seconds(), 0.0, bar.total());
    return bar;
}

} // namespace ringside
