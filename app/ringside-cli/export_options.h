// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace ringside {

/// Stands for an exported figure that is drawn again, in place of a value of --what.
inline constexpr std::string_view redrawnFigure = "an exported figure";

/// Whether an export, such as "chart:loss", takes an option, such as "--clock".
bool takesOption(std::string_view what, std::string_view option);
/// Warns about each of the given options that has no effect on this export to this file.
void warnOfUnusedOptions(
    std::string_view what, const std::string& path, const std::vector<std::string>& given);
/// The same table for the help.
std::string exportOptionsText();

} // namespace ringside
