// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/submissions/submission.h"

#include <map>
#include <string>
#include <vector>

namespace ringside::submissions {

/// The submitters by folder, from the submission_metadata.yml of an export. Throws FileError.
std::map<std::string, std::vector<Identity>> readGradescopeMetadata(std::string bytes);

} // namespace ringside::submissions
