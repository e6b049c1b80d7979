// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/python/program.h"
#include "engine/submissions/submission.h"

#include <optional>
#include <string>

namespace ringside::submissions {

struct ProgramChoice {
    std::optional<python::Program> program; ///< nothing if the submission cannot be graded
    std::string path; ///< of the file within the download, or else of the submission
    /// Sentences for the feedback: why nothing can be graded, or which of several files was.
    std::string remark;
};

/// Finds the answer among a student's files, with the helper modules that it imports from them.
ProgramChoice chooseProgram(const Submission&, const ExpectedFile&);

/// Whether the text is the starter, apart from white space.
bool isStarter(const std::string& text, const ExpectedFile&);

} // namespace ringside::submissions
