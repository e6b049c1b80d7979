// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/text_language.h"
#include "engine/reasons/step_parts.h"
#include "engine/trace/phases.h"

#include <nlohmann/json_fwd.hpp>

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace ringside {

struct SharedCores {
    int processes = 0, cores = 0;
};

/// The largest cost of a phase of a run. A cost is a part of StepParts, for the same
/// samples. All times are seconds per `unit`.
struct RunVerdict {
    enum class Kind : std::uint8_t {
        TooFewSteps,
        Disrupted, ///< see `disruption`
        Observed, ///< cannot be simulated, so no cause is claimed
        Computation, ///< no cost is worth naming; `costSeconds` is the computation itself
        Stragglers,
        VaryingTimes,
        Communication,
        ServerUpdates,
        Bubble,
        EagerSaving, ///< `costSeconds` is saved against a synchronous allreduce, and may be
                     ///< negative
        SlowLinks, ///< of single workers, if they cause most of the communication's cost
        UnequalWork, ///< of a script's ranks
        Loading, ///< of a script's data
        Compression ///< encoding and decoding
    };
    enum class Unit : std::uint8_t {
        PerEpoch,
        PerFullEpoch, ///< all samples, which the run's own epochs do not process
        PerStep
    };

    Kind kind = Kind::TooFewSteps;
    Unit unit = Unit::PerEpoch;
    int workers = 0, servers = 0;
    std::optional<Time> since; ///< the start of the phase, if the run has several
    double totalSeconds = 0, costSeconds = 0;
    /// What the stragglers cost, if there are any and that is known; negative if they help.
    std::optional<double> stragglerSeconds;
    /// The exposed communication as a fraction of the time, also if another cost is larger.
    std::optional<double> communicationShare;
    /// The same over all phases. Only the last phase has it, and only if all have their own.
    std::optional<double> runCommunicationShare;
    int stragglers = 0; ///< workers that are slower on average; 0 if times only vary
    double serverLinkBusy = 0; ///< fraction of the time that the busiest sends or receives
    double staleShare = 0, skippedShare = 0; ///< of eager-SGD's contributions
    std::optional<double> neverAppliedShare; ///< of eager-SGD's gradients
    bool dropsGradients = false; ///< otherwise those were pending at the end
    /// Of an asynchronous server's gradients, in updates since the worker pulled its weights.
    struct Staleness {
        double mean = 0;
        std::int64_t max = 0;
    };
    std::optional<Staleness> staleness;
    double computeShare = 0; ///< of the workers' time
    /// Observed: the worker that the others waited for most, if it is slower than the median.
    /// Bubble: the worker with the largest part of the model, if the split is uneven.
    /// SlowLinks: the worker with the slow link, if there is only one.
    Rank slowest = noRank;
    double slowestFactor = 0;
    Disruption disruption;
    std::optional<SharedCores> sharedCores; ///< only without emulation
    double slowerThanCalibrated = 0; ///< factor of a measured run's compute time, if it is notable
    double busyCoreSeconds = 0; ///< what that factor costs, if it is known
    /// Of a run without emulation whose costs come from the model of its cluster: the measured time
    /// that the model does not account for. Negative if the run was faster than the model.
    std::optional<double> unexplainedSeconds;
    /// The model's own time, if the costs are the model's and `totalSeconds` was measured.
    std::optional<double> modelSeconds;
    /// The machines whose slow links the verdict names, if the scenario has machines.
    std::vector<std::string> slowLinkMachines;
    double slowLinkSeconds = 0;

    /// The two costs of a pipeline, as fractions of `totalSeconds`.
    struct PipelineCosts {
        double bubble = 0, communication = 0;
        std::optional<PipelineSchedule> schedule; ///< if all communication is between stages
        double unevenSplit = 0; ///< the part of `bubble` in which stages wait for the slowest
    };
    std::optional<PipelineCosts> pipeline;

    /// What only a script's recording tells. All values are per step.
    struct Script {
        enum class Limit : std::uint8_t { Both, Latency, Bandwidth };
        Limit limit = Limit::Both; ///< of the communication
        int line = 0; ///< whose calls cost most; 0 if unknown
        double calls = 0, bytes = 0; ///< of that line, on the rank with the most
        Rank busiest = noRank; ///< if the ranks' work differs
        double busiestSeconds = 0, leastSeconds = 0;
    };
    std::optional<Script> script;

    /// A cause that took most of a finished run, but is gone or smaller in its last phase.
    struct EarlierCost {
        Kind kind = Kind::Stragglers; ///< Disrupted: `seconds` is the length of the disruption
        int stragglers = 0;
        double seconds = 0, runSeconds = 0; ///< in all, not per unit
    };
    std::optional<EarlierCost> earlier;
    /// The largest cost that eager-SGD leaves; Computation if none is worth naming.
    Kind remainingKind = Kind::Computation;
    double remainingSeconds = 0;
    /// What causes more than half of the communication's cost, unless that is the bandwidth.
    enum class LinkCause : std::uint8_t { None, Latency, Jitter, Loss };
    LinkCause linkCause = LinkCause::None;
    std::optional<double> guessingAccuracy; ///< of a model that has learned nothing
    /// Asynchronous workers only wait for their own transfers, so more servers would gain little.
    bool hasSpareServerCapacity = false;
    /// Eager-SGD is faster than without stragglers, as late workers compute during the allreduce.
    bool gainsFromLateWorkers = false;
    bool isReproduced = true; ///< see ReproductionCheck

    /// Names the largest of the parts, of which `steps` make one unit.
    void takeCosts(const Scenario&, const StepParts&, double steps = 1);
};
/// For RunVerdict::stragglers. With random times, some worker is slower on average by chance.
int stragglerCount(const Scenario&, std::size_t slowerWorkers);
/// Every eager run ends with a few gradients pending. They are worth a mention from this share on.
inline constexpr double notableUnappliedShare = 0.02;

inline constexpr std::array<std::string_view, 14> verdictKindIds{"too-few-steps", "disrupted",
    "observed", "computation", "stragglers", "varying-times", "communication", "server-updates",
    "bubble", "eager-saving", "slow-links", "unequal-work", "loading", "compression"};

struct VerdictSentences {
    std::string cause; ///< one sentence
    std::string warning; ///< that the model has learned nothing
    std::string otherCosts; ///< this and the next begin with a space
    std::string sideEffects; ///< such as stale gradients
};
VerdictSentences verdictSentences(const RunVerdict&, const TextLanguage& = {});
/// All of them: "The straggler costs 1 s of 2.34 s per epoch."
std::string verdictText(const RunVerdict&, const TextLanguage& = {});
/// All English patterns, with %1, %2 and %3 for their values.
std::span<const char* const> verdictPatterns();

nlohmann::ordered_json verdictToJson(const RunVerdict&);

} // namespace ringside
