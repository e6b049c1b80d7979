// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/python/checker.h"

namespace ringside::python {

inline constexpr int maxPoints = 10;

struct Grade {
    int points = 0;
    std::vector<std::string> deductions; ///< the reasons for missing points
};

struct Assignment {
    const char* name; ///< "ring-allreduce"
    const char* fileName; ///< that students hand in
    const char *handout, *starter;
    CheckResult (*check)(const PythonLauncher&, const PythonCode&);
    /// By the criteria of the handout, for code that is correct.
    void (*deduct)(Grade&, const CheckResult&);

    Grade grade(const CheckResult&) const;
};

std::span<const Assignment> assignments();
/// The assignment that a file answers, judging by its function and PARALLELISM; null if none.
const Assignment* assignmentOf(const PythonCode&);

} // namespace ringside::python
