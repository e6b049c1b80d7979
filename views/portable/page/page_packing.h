// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

namespace ringside {

/// A zlib stream in Base64.
std::string packedText(const std::string& data);

} // namespace ringside
