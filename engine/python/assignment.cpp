// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/python/assignment.h"

#include "engine/python/allreduce_check.h"
#include "engine/python/check_report.h"
#include "engine/python/python_files.h"
#include "engine/python/step_check.h"
#include "engine/scenario/quantity_text.h"

#include <algorithm>

namespace ringside::python {

namespace {

using std::to_string;

void deduct(Grade& grade, int points, const std::string& reason) {
    grade.points -= points;
    grade.deductions.push_back(reason + " (-" + countText(points, "point", "points") + ')');
}

/// Deducts if the worst ratio exceeds `limit`; the reason is `what`, the ratio, then `than`.
template <typename Ratio>
void deductAbove(Grade& grade, const CheckResult& result, int points, double limit, Ratio ratio,
    const std::string& what, const std::string& than) {
    const Cost& worst = *std::ranges::max_element(result.costs, {}, ratio);
    if (ratio(worst) > limit)
        deduct(grade, points,
            "With " + to_string(worst.workers) + " workers, " + what + fixedText(ratio(worst), 2)
                + than);
}

void deductForBytes(Grade& grade, const CheckResult& result, const std::string& optimum) {
    deductAbove(
        grade, result, 2, 1.01, [](const Cost& cost) { return cost.bytes / cost.optimalBytes; },
        "the busiest one sends ", " times " + optimum);
}

void deductForTime(
    Grade& grade, const CheckResult& result, int points, const std::string& builtIn) {
    deductAbove(
        grade, result, points, 1.05,
        [](const Cost& cost) { return cost.seconds / cost.builtIn.front().seconds; }, "it takes ",
        " times as long as the built-in " + builtIn);
}

void deductForWarnings(Grade& grade, const CheckResult& result) {
    if (!result.warnings.empty())
        deduct(grade, 1, "There are warnings");
}

void deductRing(Grade& grade, const CheckResult& result) {
    deductForBytes(grade, result, "the optimum");
    deductForTime(grade, result, 1, "ring, in which all workers send and receive at the same time");
    deductForWarnings(grade, result);
}

void deductMegatron(Grade& grade, const CheckResult& result) {
    deductForBytes(grade, result, "as much as Megatron's scheme");
    deductForTime(grade, result, 1, "tensor parallelism");
    deductForWarnings(grade, result);
}

/// The starter file is a correct GPipe, so only the memory bound earns more than 2 points.
void deductPipeline(Grade& grade, const CheckResult& result) {
    for (const Cost& cost : result.costs)
        for (std::size_t stage = 0; stage < cost.microbatches.size(); ++stage)
            if (cost.microbatches[stage] > cost.builtInMicrobatches[stage])
                return deduct(grade, 8,
                    "With " + to_string(cost.workers) + " workers, stage " + to_string(stage)
                        + " stores the activations of " + to_string(cost.microbatches[stage])
                        + " micro-batches at once, but 1F1B needs only "
                        + to_string(cost.builtInMicrobatches[stage]));
    deductForTime(grade, result, 4, "1F1B");
    deductForWarnings(grade, result);
}

CheckResult checkTensor(const PythonLauncher& launcher, const PythonCode& code) {
    return checkStep(launcher, code, {.tensor = true});
}

CheckResult checkPipeline(const PythonLauncher& launcher, const PythonCode& code) {
    return checkStep(launcher, code, {.pipeline = true});
}

} // namespace

Grade Assignment::grade(const CheckResult& result) const {
    if (result.failure)
        return {0, {failureText(result)}};
    Grade grade{maxPoints};
    deduct(grade, result);
    for (const Finding& warning : result.warnings)
        grade.deductions.push_back("Warning: " + warning.text);
    return grade;
}

std::span<const Assignment> assignments() {
    static const Assignment all[]{
        {"ring-allreduce", "ring.py", ringHandout, ringStarter, checkAllreduce, deductRing},
        {"megatron-mlp", "megatron.py", megatronHandout, megatronStarter, checkTensor,
            deductMegatron},
        {"pipeline-1f1b", "pipeline.py", pipelineHandout, pipelineStarter, checkPipeline,
            deductPipeline},
    };
    return all;
}

const Assignment* assignmentOf(const PythonCode& code) {
    const Parallelism supported = parallelismOf(code);
    if (!definesStep(code))
        return &assignments()[0];
    if (supported.data || supported.tensor == supported.pipeline)
        return nullptr;
    return &assignments()[supported.tensor ? 1 : 2];
}

} // namespace ringside::python
