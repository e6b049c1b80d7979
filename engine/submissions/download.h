// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/submissions/submission.h"

#include <cstdint>
#include <string>
#include <vector>

namespace ringside::submissions {

struct Download {
    std::string system; ///< "Canvas download"; empty for a plain folder
    std::vector<Submission> submissions; ///< one per student
    std::vector<std::string> warnings; ///< for the lecturer
    std::vector<std::string> diskFiles; ///< the files that were read
};

enum class PlainFolder : std::uint8_t {
    Class,
    OneStudent, ///< as in an autograder
};

/// Reads everything that can be graded in a folder or an archive into memory. A problem with one
/// student's files is recorded with those files. Throws FileError if `source` as a whole cannot be
/// read.
Download readDownload(
    const std::string& source, const ExpectedFile&, PlainFolder = PlainFolder::Class);

} // namespace ringside::submissions
