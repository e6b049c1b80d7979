// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

namespace ringside {

/// Frees the records whose path starts with `prefix`.
void deleteRecords(const std::string& prefix);

} // namespace ringside
