// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>

namespace ringside {

/// True if the first line that is not a comment is an ARFF declaration, as in Weka and KEEL files.
bool isArff(std::string_view text);

struct ConvertedArff {
    std::string csv; ///< each row is in its original line
    int headerLine = 0; ///< the attribute names replace "@data"
};

/// Throws TableError for sparse ARFF and for a file without "@data".
ConvertedArff arffToCsv(std::string_view text);

} // namespace ringside
