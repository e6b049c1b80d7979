// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/answer/baseline.h"
#include "engine/answer/baseline_curve.h"
#include "engine/answer/cause_text.h"
#include "engine/answer/what_if_result.h"
#include "engine/results/run_verdict.h"

#include <QString>

#include <memory>
#include <optional>

namespace ringside {

/// The result of one setup, from a simulation or from a run.
struct SetupResult {
    std::optional<double> value; ///< none if it is unknown
    bool isApproximate = false;
    bool isPending = false; ///< its simulation has not finished
};

/// A nearby setup in which a technique is predicted to win against the same baseline.
struct WinOffer {
    QString text; ///< "Try 10 Mbit/s."
    ComparedSetup setup;
};

/// For a technique that is not faster here.
struct WinHint {
    QString condition; ///< "Wins when latency is high."
    std::optional<WinOffer> offer;
};

/// What an answer is made from.
struct AnswerFacts {
    Scenario scenario;
    std::optional<Baseline> baseline;
    QString note; ///< see ComparedSetup
    SetupResult own, other; ///< in seconds; see comparedValue()
    std::optional<RunVerdict> verdict;
    QString name; ///< begins the headline where a screen has several setups
    std::optional<StepBreakdown> ownStep, otherStep; ///< if simulations describe the times
    WinHint hint;
    bool isBaselineReproduced = true; ///< see AnswerSide; the verdict tells it of the setup
    bool isRateFixed = true; ///< of the setup; see ScenarioRequest::isRateFixed()
};

struct AnswerSide {
    Scenario scenario;
    QString name;
    SetupColour colour;
    bool hasResult = false;
    /// At most one is known, whatever unit the headline has; see isTimedPerStep().
    std::optional<double> epochSeconds, stepSeconds;
    bool fits = true; ///< into the GPU's memory
    /// If not, its time was recorded and today's simulation gives another, so nothing simulated
    /// may be shown beside it.
    bool isReproduced = true;
    bool isRateFixed = true;
};

struct PricedLearning;

struct PriceLine {
    QString text; ///< empty if there is no price
    bool isOffer = false; ///< a click starts its training
    QString explanation = {}; ///< for *Why?*
    std::shared_ptr<const PricedLearning> learning; ///< what a click shows, once it is known
    std::optional<WinOffer> rateOffer; ///< tunes a fixed rate, or takes the tuned one
};

/// The answer for a setup and its baseline. Run, What if, Compare and the playground display it.
struct SetupAnswer {
    AnswerSide own;
    std::optional<AnswerSide> baseline;
    bool isBaselineHeld = false;
    /// The headline's number over the baseline's, if that is fair. Both may be times or rates.
    std::optional<double> factor;
    /// With a factor, the baseline's name stands between these two.
    QString lead, leadEnd;
    QString cause; ///< one sentence that explains the headline
    QString note; ///< what else the reader must know, such as why there is no factor
    PriceLine price;
    WinHint hint;
    QString details; ///< further results, which a brief answer leaves out
    QString calculation; ///< for *Why?*
    std::vector<Reason> reasons; ///< that the cause names, the main one first
    DecidingComparison deciding = {}; ///< only with a factor of simulated times

    /// Whether simulations of both sides describe their times.
    bool isReproduced() const { return own.isReproduced && (!baseline || baseline->isReproduced); }
    Reason mainReason() const { return reasons.empty() ? Reason() : reasons.front(); }
    /// "784 ms per epoch: 2.8× as fast as Ring (2.21 s)"; empty without a result.
    QString headline() const;
    /// The cause, the note, the details, and then when the technique wins.
    QString explanation() const;
    /// For a screen that shows the learning: the note then begins with the cause of the loss.
    SetupAnswer withCauseOfLoss() const;
    /// Small text of the baseline's list, where no factor names the baseline.
    QString baselineTag() const;
};

/// Takes the cause from a run's own verdict, which may be about another period than the headline.
void takeVerdict(SetupAnswer&, const RunVerdict&);

/// Without the price, which needs training; see price.h.
SetupAnswer makeAnswer(const AnswerFacts&);

/// What results are compared by: the time per epoch or step, but a transformer's tokens per second.
double comparedValue(const Scenario&, double seconds);
/// "721 ms per epoch", "477,000 tokens/s" or "out of memory". A brief time has no "per epoch".
QString comparedText(const Scenario&, double seconds, bool isBrief = false);

} // namespace ringside
