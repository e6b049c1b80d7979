// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/submissions/file_tree.h"

#include <optional>
#include <string>
#include <vector>

namespace ringside::submissions {

struct LmsLayout {
    std::string system; ///< for people: "Canvas download"
    std::vector<Submission> submissions;
    std::vector<const Entry*> unclaimed; ///< entries that the system did not put there
};

/// Recognizes the folder at `path` as a download of Moodle, Gradescope or Canvas, as folders of
/// Moodle or Canvas downloads, or as a folder of repositories. Throws FileError if Gradescope's
/// metadata cannot be read.
std::optional<LmsLayout> detectLmsLayout(
    const Entry& folder, const std::string& path, const ExpectedFile&);

} // namespace ringside::submissions
