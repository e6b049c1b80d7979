// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Splits a line of benchmark output into cells, without what terminals and launchers add.
namespace ringside::benchmark_line {

using Cells = std::span<const std::string>;

/// Removes colour codes, Open MPI's tags and the line ends of JSON strings.
std::string plainLine(std::string_view line);

/// Removes NCCL's log messages and repetitions of the line's rank label.
std::string withoutInsertions(std::string_view line);

/// Splits at white space, quotes, comment and Markdown marks, and after ':' and ']'.
std::vector<std::string> splitCells(std::string_view line);

/// Drops leading rank labels and timestamps.
Cells withoutPrefix(Cells cells);

/// NaN unless the whole cell is a number.
double cellNumber(std::string_view cell);
bool isNumber(std::string_view cell);
bool isCount(std::string_view cell);
bool isDecimal(std::string_view cell);

bool hasCell(Cells cells, std::string_view text);

/// -1 if no count follows `label`.
int countAfter(Cells cells, std::string_view label);

} // namespace ringside::benchmark_line
