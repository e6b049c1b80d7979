// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

namespace ringside {

/// The unpacked size, a space, and raw deflate in base64.
std::string packedText(const std::string& data);

} // namespace ringside
