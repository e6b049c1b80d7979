// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/python/program.h"

#include <functional>
#include <optional>
#include <string>

namespace ringside::submissions {

/// The source of the file at this path relative to the main file, if there is one.
using ModuleFinder = std::function<std::optional<std::string>(const std::string& path)>;

/// Adds the modules that the code imports, directly or through other modules.
python::Program withImportedModules(PythonCode, const ModuleFinder&);

/// Whether the source has a line that starts with "def FUNCTION" or "class FUNCTION".
bool definesFunction(const std::string& source, const std::string& function);

/// Reads a .py or .ipynb file, and the modules beside it that it imports. A notebook gives one
/// program for each %%writefile file that defines `entryPoint`, by default allreduce() or step(),
/// and for its code cells if they do or if nothing does. Throws FileError.
std::vector<python::Program> readPrograms(
    const std::string& path, const std::string& entryPoint = {});

} // namespace ringside::submissions
