// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <map>
#include <string>
#include <vector>

namespace ringside::python {

/// Texts by file name.
using FolderFiles = std::map<std::string, std::string>;

/// The folders of resources/assignments, embedded by CMakeLists.txt.
std::vector<FolderFiles> builtInAssignmentFolders();

} // namespace ringside::python
