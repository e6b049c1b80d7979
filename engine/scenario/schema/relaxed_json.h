// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>

namespace ringside {

/// Rewrites hand-written JSON as standard JSON. It accepts comments, trailing commas, single and
/// typographic quotes, unquoted names and values, and Python's tuples, True, False and None. Valid
/// JSON and line numbers are unchanged, and other errors are left for the parser to report.
std::string toStandardJson(std::string_view text);

} // namespace ringside
