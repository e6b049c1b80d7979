// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <string>

namespace ringside {

/// Replaces a leading "~/" with the home directory, unless the path exists as written.
std::string withHomeExpanded(const std::string& path);

/// If a relative data.path does not exist in the working directory but beside `file`, points it
/// there.
void locateData(DataSettings& data, const std::string& file);

/// The same for a stored run or sweep. It also finds data that has moved along with `file` or the
/// working directory.
void locateRecordedData(DataSettings& data, const std::string& file);

/// Makes the path of existing data absolute, so that a run repeats from any folder.
void makeDataPathAbsolute(DataSettings& data);

} // namespace ringside
