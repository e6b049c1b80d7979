// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/trace/events.h"
#include "views/portable/moment/round_slice.h"
#include "views/timeline/lanes.h"
#include "views/timeline/timeline_layout.h"

#include <vector>

namespace ringside {

/// A forward or backward pass of a sharded model, until its last computation ends.
struct TimelinePass {
    Time begin, end;
    bool backward = false;
};

/// The passes of worker 0 in a step. None unless the model is sharded.
std::vector<TimelinePass> passesOf(const RoundSlice&, const Lanes&);

/// When the last bit of a message left its sender.
inline Time sentAt(const MessageEvent& message) {
    return message.delivered - (message.firstBit - message.start);
}

/// Whether a node computes while it sends one of these messages.
bool hasOverlap(const std::vector<MessageEvent>&, const Lanes&);

/// Appends the messages whose senders the layout draws in detail.
void addShownMessages(
    std::vector<MessageEvent>& shown, const std::vector<MessageEvent>& all, const TimelineLayout&);

/// Whether so many steps are wide enough to tell the lines of their messages apart.
bool showsMessageLines(const TimelineLayout& layout, std::size_t steps);

} // namespace ringside
