// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string_view>
#include <utility>
#include <vector>

/// The files of resources/python, embedded by CMakeLists.txt.
namespace ringside::python {

extern const char* const embeddedImporter;
extern const char* const typeStubs;
/// The full name and the source of each module of the packages ringside_*.
std::vector<std::pair<std::string_view, std::string_view>> embeddedModules();

} // namespace ringside::python
