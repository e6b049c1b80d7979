// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/phrase.h"

#include <string_view>

namespace ringside {

/// For a text that is not a valid scenario: the kind of data that it holds instead, such as "a JSON
/// list". Empty if it may be a scenario with a mistake.
Phrase tableLikeContent(std::string_view text);

} // namespace ringside
