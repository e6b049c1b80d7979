// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/assignment/assignment.h"

namespace ringside {

struct ProgramCheck {
    std::string output;
    bool isCorrect = false;
    int points = 0, maxPoints = 0;
};

/// The command `assignment check`. Returns the exit code.
int checkSubmission(const python::Assignment&, const std::string& file, bool json);
/// The same if the file defines the class of a built-in PyTorch assignment; otherwise nothing.
std::optional<int> checkIfTorchSubmission(const std::string& file, bool json);

/// Checks the programs of one file as grading does, and returns the result with the most points.
/// Throws ScenarioError if this machine cannot tell.
ProgramCheck bestCheck(const std::vector<python::Program>&,
    const std::function<ProgramCheck(const python::Program&)>& check);

} // namespace ringside
