// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string_view>

namespace ringside {

/// The name of the binary format that `bytes` starts with, such as "Parquet"; empty if unknown.
std::string_view binaryFormatName(std::string_view bytes);

/// The name of a text format that the reader would misread as delimited text, such as "HTML";
/// otherwise empty.
std::string_view textFormatName(std::string_view text);

/// True for lines such as "+1 3:0.5 7:1". The last line may be cut off.
bool isLibsvm(std::string_view text);

} // namespace ringside
