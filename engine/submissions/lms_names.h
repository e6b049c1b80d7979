// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/submissions/submission.h"

#include <optional>
#include <string>
#include <string_view>

namespace ringside::submissions {

/// The parts of the name that an LMS gives to a downloaded file or folder.
struct LmsName {
    Identity identity;
    std::string fileId; ///< Canvas only; later uploads have larger numbers
    std::string fileName; ///< as uploaded; empty for a Moodle folder
};

/// NAME_[LATE_]USER_FILE_ring.py, or NAME_[LATE_]USER_text.html and _link.html. With anonymous
/// grading there is no NAME, and USER is anon_CODE. See lib/content_zipper.rb in Canvas.
std::optional<LmsName> parseCanvasName(std::string_view name);

/// NAME_ID_assignsubmission_PLUGIN, followed by "_" before Moodle 4.1 and by "_ring.py" in a
/// download without folders. Since 4.1, a group submission has the group's name and ID, and the
/// default group no ID. See mod/assign/classes/downloader.php in Moodle.
std::optional<LmsName> parseMoodleName(std::string_view name);

/// From the names in the path of a single file; empty if they are not those of an LMS.
Identity identityInPath(std::string_view path);

} // namespace ringside::submissions
