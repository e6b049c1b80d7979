// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/fork/final_weights.h"

#include "engine/data/table_scenario.h"
#include "engine/fork/fork_weights.h"
#include "engine/results/data_check.h"
#include "engine/results/run_journal.h"
#include "engine/results/training_target.h"
#include "engine/scenario/workload.h"

#include <utility>

namespace ringside {

namespace {

std::vector<float> recoveredWeights(const std::string& runFile, const RunResult& run) {
    if (!isSynchronous(run.scenario.architecture.kind)) {
        auto checkpoint = evaluationCheckpoint(
            runFile, std::ssize(run.evaluations) - 1, parameterCount(run.scenario.model.layers));
        if (!checkpoint)
            throw FileError(
                runFile + " contains no weights for its last evaluation; repeat the run.");
        return std::move(checkpoint->weights);
    }
    if (const std::string change = dataChangeSince(runFile, run.scenario.data); !change.empty())
        throw FileError("Cannot recompute the weights: " + change + '.');
    if (Scenario fitted = run.scenario; fitLayersToTable(fitted))
        throw FileError(phrase("Cannot recompute the weights: the table is no longer read with the "
                               "same inputs and classes. Repeat the run."));
    const ForkSource source = readForkSource(runFile, 0);
    const Step evaluated = stepsTrained(run.evaluations.back(), run.run)
        - (run.run.fork ? run.run.fork->firstStep : 0);
    const Step steps = run.end.outcome == Outcome::Finished ? run.run.steps : evaluated;
    return weightsAt(source, steps, [] { return true; }).start.weights;
}

} // namespace

std::vector<float> finalWeights(const std::string& runFile, const RunResult& run) {
    if (!supports(run.scenario, Capability::Training))
        throw FileError(lackOf(run.scenario, Capability::Training));
    if (run.evaluations.empty())
        throw FileError(runFile + " contains no weights: "
            + (run.run.kind == RunKind::Simulated && run.end.outcome == Outcome::Finished
                    ? "it was simulated without training. Simulate it again with --train."
                    : "the run did not reach its first evaluation."));
    std::vector<float> weights
        = readStoredWeights(runFile, parameterCount(run.scenario.model.layers));
    if (weights.empty())
        weights = recoveredWeights(runFile, run);
    if (!run.end.weightsSha256.empty() && sha256Of(weights) != run.end.weightsSha256)
        throw FileError(
            "The weights of " + runFile + " do not match their recorded SHA-256; repeat the run.");
    return weights;
}

} // namespace ringside
