// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/unique_fd.h"

#include <initializer_list>
#include <string>
#include <string_view>

namespace ringside::python {

/// A file in memory that makes these packages of resources/python importable, and then runs `code`.
UniqueFd embeddedProgram(std::initializer_list<std::string_view> packages, std::string_view code);
/// The argument of python -c that runs such a file from this descriptor, and closes it.
std::string bootstrapCode(int descriptor);

} // namespace ringside::python
