// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/python/allreduce_check.h"

namespace ringside::python {

inline constexpr const char* ringAssignment = "ring-allreduce";
inline constexpr const char* ringFileName = "ring.py";
inline constexpr int maxPoints = 10;

struct AssignmentFile {
    const char* name;
    const char* text;
};
/// What a student gets.
std::vector<AssignmentFile> ringAssignmentFiles();

struct Grade {
    int points = 0;
    std::vector<std::string> deductions; ///< the reasons for missing points
};
/// By the criteria of the handout.
Grade gradeRingAllreduce(const CheckResult&);

} // namespace ringside::python
