// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace ringside::python {

struct Submission {
    std::string student; ///< "Ada", or "Group A/Ada"
    std::filesystem::path
        file; ///< a Python file, or else an archive, a notebook or a folder without any
    bool isPython = false;
};

/// One entry per student, sorted by name. A folder that has a file called `expectedName`, or only
/// one submission, is one student; any other folder is a group. Throws FileError.
std::vector<Submission> findSubmissions(
    const std::filesystem::path& folder, const std::string& expectedName);

} // namespace ringside::python
