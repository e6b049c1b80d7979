// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/python/interpreters.h"

#include "engine/base/error.h"
#include "engine/base/subprocess.h"

#include <cstdlib>
#include <filesystem>
#include <sstream>
#include <unistd.h>

namespace ringside::python {

namespace {

/// Without importing it, which takes seconds.
bool findsTorch(const std::string& program) {
    const UniqueFd null = nullDevice();
    return Subprocess(
        {.arguments = {program, "-c",
             "import sys; sys.path = [p for p in sys.path if p]; "
             "from importlib.util import find_spec; sys.exit(not find_spec('torch'))"},
            .environment = currentEnvironment(),
            .descriptors = {null.get(), null.get(), null.get()}})
        .succeeds();
}

} // namespace

std::vector<std::string> programsNamed(const std::string& name) {
    if (name.find('/') != std::string::npos)
        return {std::filesystem::absolute(name)};
    const char* const path = std::getenv("PATH");
    std::istringstream folders(path ? path : "");
    std::vector<std::string> programs;
    // A relative entry could name a program among the submissions.
    for (std::string folder; std::getline(folders, folder, ':');)
        if (const std::string program = std::filesystem::path(folder) / name;
            folder.starts_with('/') && access(program.c_str(), X_OK) == 0)
            programs.push_back(program);
    return programs;
}

std::vector<std::string> pythonCandidates() {
    const char* const chosen = std::getenv("RINGSIDE_PYTHON");
    return programsNamed(chosen && *chosen ? chosen : "python3");
}

std::string pythonWithTorch() {
    std::string tried;
    for (const std::string& program : pythonCandidates()) {
        if (findsTorch(program))
            return program;
        tried += (tried.empty() ? " Tried: " : ", ") + program;
    }
    throw ScenarioError("PyTorch",
        "no Python with PyTorch was found. Install it (pip install torch; the CPU build is "
        "enough), activate an environment that has it, or set RINGSIDE_PYTHON to its interpreter."
            + tried);
}

} // namespace ringside::python
