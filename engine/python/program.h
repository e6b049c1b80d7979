// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <vector>

namespace ringside::python {

/// With its number, the line before each cell in the source of a notebook.
inline constexpr std::string_view cellMarker = "# %% cell ";

/// A user's file and the modules that it may import.
struct Program {
    PythonCode code;
    /// Each fileName is a path relative to the main file: "helpers.py", "utils/__init__.py".
    std::vector<PythonCode> modules;
    /// The allreduce to call; if empty, the interpreter looks for it.
    std::string function;
    /// Of a notebook, which statements the ranks omit, as JSON. Checks set it.
    std::string notebookPlan;

    bool isNotebook() const { return code.source.starts_with(cellMarker); }
    bool operator==(const Program&) const = default;
};

} // namespace ringside::python
