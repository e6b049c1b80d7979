// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside {

/// The SHA-256 of the source in UTF-8, hexadecimal: what --trust takes.
std::string codeHash(const PythonCode&);

} // namespace ringside
