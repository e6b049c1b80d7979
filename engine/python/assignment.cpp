// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/python/assignment.h"

#include "engine/python/check_report.h"
#include "engine/python/python_files.h"
#include "engine/scenario/quantity_text.h"

#include <algorithm>

namespace ringside::python {

std::vector<AssignmentFile> ringAssignmentFiles() {
    return {{"HANDOUT.md", ringHandout}, {ringFileName, ringStarter}, {"ringside.pyi", typeStubs}};
}

Grade gradeRingAllreduce(const CheckResult& result) {
    if (result.failure)
        return {0, {failureText(result)}};
    Grade grade{maxPoints};
    const auto deduct
        = [&](int points, double limit, auto ratio, const char* what, const char* than) {
              const AllreduceCost& worst = *std::ranges::max_element(result.costs, {}, ratio);
              if (ratio(worst) <= limit)
                  return;
              grade.points -= points;
              grade.deductions.push_back("With " + std::to_string(worst.workers) + " workers, "
                  + what + fixedText(ratio(worst), 2) + than);
          };
    deduct(
        2, 1.01, [](const AllreduceCost& cost) { return cost.bytes / cost.optimalBytes; },
        "the busiest one sends ", " times the optimum (-2 points)");
    deduct(
        1, 1.05,
        [](const AllreduceCost& cost) { return cost.seconds / cost.builtIn.front().seconds; },
        "it takes ",
        " times as long as the built-in ring, in which all workers send and receive at the same "
        "time (-1 point)");
    if (!result.warnings.empty()) {
        --grade.points;
        grade.deductions.emplace_back("There are warnings (-1 point)");
    }
    for (const Finding& warning : result.warnings)
        grade.deductions.push_back("Warning: " + warning.text);
    return grade;
}

} // namespace ringside::python
