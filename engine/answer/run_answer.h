// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/answer/simulated_result.h"
#include "engine/record/rows.h"
#include "engine/record/stored_baseline.h"
#include "engine/trace/phases.h"

#include <cstdint>
#include <optional>

namespace ringside {

struct ComparedRun;

/// The answer of a run file, for the phase that `run` stands for. It is compared with `first`, or
/// else with its stored baseline. May simulate for some seconds, and passes on what `estimate`
/// throws.
SetupAnswer runAnswer(const ComparedRun& run, const ComparedRun* first = nullptr,
    const AnswerEstimator& estimate = directAnswerEstimator());

/// The memory, or that the weight updates differ. `answer` is that of the run.
PriceLine priceWithoutTraining(const ComparedRun&, const SetupAnswer& answer);

/// The headline for an output without the GUI's list of baselines, so it names one that gives no
/// factor too.
QString standaloneHeadline(const SetupAnswer&);
/// That headline and the cause, as sentences.
QString answerParagraph(const SetupAnswer&);

// The steps of runAnswer(). The GUI calls them itself, because it simulates in the background.

/// What is known of one phase of a run.
struct PhaseResult {
    Phase phase;
    std::optional<double> seconds; ///< per epoch, or per step if isTimedPerStep()
    std::optional<RunVerdict> verdict;
    bool isMeasured = false;
    const RunRow* run = nullptr;
    /// The smaller step that was recorded in its place; see smallerStepText().
    const Scenario* illustration = nullptr;
    /// It was read from a file, and not started from the setup on screen, so it keeps its time.
    bool isOpened = false;
    bool isWholeRun = false; ///< it is the only phase of a run that finished
    const StoredBaseline* storedBaseline = nullptr; ///< of that file
};

enum class BaselineTime : std::uint8_t {
    Simulated,
    Stored, ///< by the run file; a simulation only checks it
    OfRun, ///< of a second run, which has its own ReproductionCheck
};

struct AnswerQuestion {
    AnswerFacts facts; ///< with the results of runs, as far as there are any
    /// What is simulated in place of those results; see simulationInput().
    std::optional<ModelInput> ownInput, baselineInput;
    bool hasPrice = true;
    std::optional<ComparedSetup> setup; ///< if the user can change it; see winHint()
    bool keepsOwnTime = false; ///< and its verdict
    BaselineTime baselineTime = BaselineTime::Simulated;
    std::vector<std::string> dataChecksums; ///< of its runs; a price needs the same data

    AnswerInputs inputs() const { return {ownInput, baselineInput, setup, !facts.verdict}; }
};

/// For a phase without a fault. It decides which times are kept and what is simulated. Nothing is
/// simulated beside a measured run, or beside one that the simulator does not reproduce.
AnswerQuestion questionOfPhase(const PhaseResult&, const ComparedSetup&);
/// Makes the question one about two runs: both keep their times, and their difference is simulated
/// only if the simulator reproduces both.
void keepTimesOfRuns(AnswerQuestion&, const ComparedRun& own, const ComparedRun& baseline);
/// A phase with a fault is compared with the one before it.
AnswerQuestion questionOfFault(const PhaseResult&, const std::optional<PhaseResult>& before);
/// Simulated times replace those that the question does not keep, unless they are approximate.
SetupAnswer answerOfQuestion(const AnswerQuestion&, const SimulatedAnswer&);

} // namespace ringside
