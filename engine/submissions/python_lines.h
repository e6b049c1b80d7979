// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace ringside::submissions {

/// A logical line of Python. Its views point into the source.
struct LogicalLine {
    std::string_view text; ///< from its indentation to before its last line break
    std::size_t indent = 0;
    /// Names, numbers, whole strings and operators; never empty.
    std::vector<std::string_view> tokens;
    bool isMagic = false; ///< only IPython understands it: %magic, !shell, name? or get_ipython()
};

/// Accepts any text with Unix line ends, valid or not. Omits blank lines and comments.
std::vector<LogicalLine> logicalLines(std::string_view source);
bool isIdentifier(std::string_view token);

/// Removes IPython's lines, or replaces them by imports. The other lines keep their numbers.
std::string withoutMagics(std::string_view source);

/// The dotted names that the source may import, relative ones with their leading dots.
/// "from a import b" gives "a" and "a.b".
std::vector<std::string> importedModules(std::string_view source);

} // namespace ringside::submissions
