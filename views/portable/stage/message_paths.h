// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/scene/scene.h"

namespace ringside {

/// The marks of message_marks.h for a whole step, as shapes that move from key frame to key frame.
/// They are painted in the order of `messages`, which are those of the slice.
StageScene messagePaths(
    const RoundSlice&, const std::vector<MessageFrame>& messages, const StageLayout&);

} // namespace ringside
