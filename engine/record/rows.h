// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/run_kind.h"
#include "engine/trace/events.h"
#include "engine/trace/remark.h"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

namespace ringside {

/// The rows of a run file beyond the events of engine/trace: what the coordinator (or the
/// simulator) knows. Described like those.

template <>
inline constexpr EnumWords enumWords<RunKind>{"run_kind", runKindIds};

struct HostRow {
    std::string system;
    std::string processor;
    int cores = 0;
    std::string mathsVariant;
    std::string version;
};
template <>
inline constexpr auto rowTable<HostRow>
    = RowTable{"host", "one row: the machine that wrote the file",
        std::tuple{
            Column{"system", &HostRow::system, "kernel and CPU architecture"},
            Column{"processor", &HostRow::processor, "CPU model"},
            Column{"cores", &HostRow::cores, "usable cores"},
            Column{"maths_variant", &HostRow::mathsVariant, "instruction set of the maths library"},
            Column{"version", &HostRow::version, "Ringside version"},
        }};

/// Of a run over several machines: one of them and its nodes, which stand together.
struct MachineRow {
    std::string name;
    std::string processor;
    int cores = 0;
    double roundTripS = 0;
    Rank firstNode = 0, lastNode = 0;
    // Without emulation, else zero: there all go by cluster time.
    double clockAheadS = 0, clockDrift = 0, clockBandS = 0;
    std::int64_t earlyArrivals = 0;
    bool holds(Rank node) const { return firstNode <= node && node <= lastNode; }
};
template <>
inline constexpr auto rowTable<MachineRow> = RowTable{"machine",
    "one row per machine of a multi-machine run",
    std::tuple{
        Column{"name", &MachineRow::name, "host name"},
        Column{"processor", &MachineRow::processor, "CPU model"},
        Column{"cores", &MachineRow::cores, "usable cores"},
        Column{"round_trip_s", &MachineRow::roundTripS,
            "round-trip time from the coordinator, before the run"},
        Column{"first_node", &MachineRow::firstNode, "lowest rank on this machine", Domain::Node},
        Column{"last_node", &MachineRow::lastNode, "highest rank on this machine", Domain::Node},
        Column{"clock_ahead_s", &MachineRow::clockAheadS,
            "how far this machine's clock was ahead of the coordinator's at the end of a run "
            "without emulation. All recorded times use the coordinator's clock"}
            .since("0.0"),
        Column{"clock_drift", &MachineRow::clockDrift, "clock drift in seconds per second"}.since(
            "0.0"),
        Column{"clock_band_s", &MachineRow::clockBandS,
            "uncertainty of this machine's timestamps relative to those of other machines"}
            .since("0.0"),
        Column{"early_arrivals", &MachineRow::earlyArrivals,
            "number of messages that appeared to arrive before they were sent, because of clock "
            "error. Their send time is set to their arrival time"}
            .since("0"),
    }}.later();

/// The network between two machines of a run without emulation.
struct MachineLinkRow {
    Rank from = 0, to = 0;
    double latencyS = 0, bandwidthBitsPerS = 0;
};
template <>
inline constexpr auto rowTable<MachineLinkRow> = RowTable{"machine_link",
    "latency and bandwidth between pairs of machines, measured before a run without emulation",
    std::tuple{
        Column{
            "from_node", &MachineLinkRow::from, "lowest rank on the sending machine", Domain::Node},
        Column{"to_node", &MachineLinkRow::to,
            "lowest rank on the receiving machine. Equal to from_node for the total rate to "
            "several machines at once, if that exceeds every pair's",
            Domain::Node},
        Column{"latency_s", &MachineLinkRow::latencyS, "one-way time of a small message"},
        Column{"bandwidth_bits_per_s", &MachineLinkRow::bandwidthBitsPerS,
            "transfer rate of large messages"},
    }}.later();

/// Of a run that goes on from the weights of another one. Its columns stand in the table of runs.
struct ForkOrigin {
    std::string parentFile;
    std::string parentStartedAt;
    Step round = 0;
    Step firstStep = 0;
    std::string weightsSha256;
    std::string source;
    std::string changes; ///< empty: nothing
};
template <>
inline constexpr auto rowTable<ForkOrigin> = RowTable{"run", "",
    std::tuple{
        Column{"parent_file", &ForkOrigin::parentFile, "run file from which this run was forked"}
            .since("''"),
        Column{"parent_started_at", &ForkOrigin::parentStartedAt,
            "start time of the run from which this run was forked"}
            .since("''"),
        Column{"parent_round", &ForkOrigin::round,
            "step at which this run was forked, or -1 if it is not a fork", Domain::OrNone}
            .since("-1"),
        Column{"first_step", &ForkOrigin::firstStep,
            "amount of training before the fork, counted in steps of this run's batch size"}
            .since("0"),
        Column{"start_sha256", &ForkOrigin::weightsSha256, "hash of a forked run's initial weights"}
            .since("''"),
        Column{
            "start_source", &ForkOrigin::source, "where a forked run's initial weights came from"}
            .since("''"),
        Column{"parent_changes", &ForkOrigin::changes,
            "scenario fields that the fork changed, one per line"}
            .since("''"),
    }};

/// Direct evidence that a run on shaped links did not measure the model.
enum class Disturbance : std::uint8_t { None, Suspended, LateWakeUps, SlowComputation, Hang };
inline constexpr std::array<std::string_view, 5> disturbanceIds{
    "none", "suspended", "late_wake_ups", "slow_computation", "hang"};
template <>
inline constexpr EnumWords enumWords<Disturbance>{"disturbance", disturbanceIds};
/// Of wall time without a word from a node, after which such a run is ended.
inline constexpr int shapedHangSeconds = 10;

/// How the run was set up.
struct RunRow {
    RunKind kind = RunKind::Measured;
    std::string startedAt;
    std::int64_t samples = 0;
    Step stepsPerEpoch = 0;
    Step steps = 0;
    double calibratedComputeS = 0;
    std::string calibrationSource; ///< "calibrated alone on this host at the start of the run",
                                   ///< "stated", ...
    /// The worst values in machine_link, or 0. Only for the outputs that have them: predictions use
    /// `measuredScenario`.
    double linkLatencyS = 0, linkBandwidthBitsPerS = 0;
    std::string measuredScenario; ///< JSON; see measured_scenario.h
    std::optional<ForkOrigin> fork;
    double shapingSlowdown = 0;
    double shapedEpochS = 0, shapedModelEpochS = 0;
    bool hostBusy = false;
    Disturbance disturbance = Disturbance::None;
    double linkCheck = 0;

    bool hasShapedLinks() const { return shapingSlowdown > 0; }
};
template <>
inline constexpr auto rowTable<RunRow> = RowTable{"run", "one row: run parameters",
    std::tuple{
        Column{"kind", &RunRow::kind, "whether times are measured, emulated or simulated"},
        Column{"started_at", &RunRow::startedAt, "start time, UTC, ISO 8601"},
        Column{"samples", &RunRow::samples, "size of the training set"},
        Column{
            "steps_per_epoch", &RunRow::stepsPerEpoch, "samples / global batch size, rounded down"},
        Column{"steps", &RunRow::steps,
            "planned number of steps. For eager-SGD with training.epoch_by = samples, this is the "
            "number that synchronous SGD would need"},
        Column{"calibrated_compute_s", &RunRow::calibratedComputeS,
            "compute time per batch used for predictions"},
        Column{"calibration_source", &RunRow::calibrationSource,
            "how the compute time per batch was obtained"},
        Column{"link_latency_s", &RunRow::linkLatencyS,
            "highest latency in machine_link, or 0 if not measured"}
            .since("0.0"),
        Column{"link_bandwidth_bits_per_s", &RunRow::linkBandwidthBitsPerS,
            "lowest bandwidth in machine_link, or 0 if not measured"}
            .since("0.0"),
        Column{"measured_scenario", &RunRow::measuredScenario,
            "for a run without emulation, the emulated scenario (JSON) with the links and compute "
            "times that were measured before training. Empty if nothing was measured"}
            .since("''"),
        Column{"shaping_slowdown", &RunRow::shapingSlowdown,
            "for a run on shaped links, the factor by which links and computation were slowed "
            "down. All cluster times are already divided by it. 0 for other runs"}
            .since("0.0"),
        Column{"shaped_epoch_s", &RunRow::shapedEpochS,
            "for a finished run on shaped links, the time of a whole epoch at the rate measured "
            "after the first steps. 0 if unknown"}
            .since("0.0"),
        Column{"shaped_model_epoch_s", &RunRow::shapedModelEpochS,
            "the same time from a simulation of the same steps. 0 if unknown"}
            .since("0.0"),
        Column{"host_busy", &RunRow::hostBusy,
            "whether other programs kept the computer busy during a run on shaped links"}
            .since("0"),
        Column{"disturbance", &RunRow::disturbance,
            "why a run on shaped links does not test the model"}
            .since("0"),
        Column{"link_check", &RunRow::linkCheck,
            "the timed rate of a shaped link over its intended rate; 1 for a single node. 0 for "
            "other runs, and for older ones, whose steps did not wait for their sends"}
            .since("0.0"),
    }};

struct RoundRow {
    Step step = 0;
    Time begin;
    Time end;
    Time lastArrival;
    Rank lastWorker = 0;
    bool tie = false;
    double meanLoss = 0;
    bool identical = true;
    std::int64_t totalGradients = 0;
};
template <>
inline constexpr auto rowTable<RoundRow> = RowTable{"round",
    "one row per completed step or eager-SGD round",
    std::tuple{
        Column{"step", &RoundRow::step, "step index, from 0"},
        Column{"begin_ps", &RoundRow::begin, "when the first worker starts computing"},
        Column{"end_ps", &RoundRow::end, "when the last worker completes the step", Domain::Rising},
        Column{"last_arrival_ps", &RoundRow::lastArrival,
            "when the last gradient is ready or, in eager-SGD, when the round is triggered"},
        Column{"last_worker", &RoundRow::lastWorker,
            "rank of the last worker to finish its gradient (the lowest rank in a tie). In "
            "eager-SGD, rank of the worker that triggered the round",
            Domain::Worker},
        Column{"tie", &RoundRow::tie, "1 if several workers finished last at the same time"},
        Column{"mean_loss", &RoundRow::meanLoss,
            "mean mini-batch loss of the workers; eager-SGD: of the latest gradients reported"},
        Column{"identical", &RoundRow::identical, "1 if all replicas have the same weights"},
        Column{"total_gradients", &RoundRow::totalGradients,
            "number of gradients computed so far. Recorded only for eager-SGD with "
            "training.epoch_by = samples, otherwise 0"}
            .since("0"),
    }};

struct EpochRow {
    Epoch epoch = 0;
    Time begin, end;
    double trainLoss = 0;
};
template <>
inline constexpr auto rowTable<EpochRow> = RowTable{"epoch", "one row per completed epoch",
    std::tuple{
        Column{"epoch", &EpochRow::epoch, "epoch index, from 0"},
        Column{"begin_ps", &EpochRow::begin, "start time"},
        Column{"end_ps", &EpochRow::end, "end time"},
        Column{"train_loss", &EpochRow::trainLoss, "mean mini-batch loss"},
    }};

struct EvaluationRow {
    Epoch epoch = 0;
    Time at;
    double wallS = 0;
    double testLoss = 0, testAccuracy = 0, trainLoss = 0;
    double replicaSpread = 0;
    double partialEpoch = 0;

    double epochsTrained() const { return epoch + partialEpoch; }
};
template <>
inline constexpr auto rowTable<EvaluationRow> = RowTable{"evaluation",
    "one row per test-set evaluation of the workers' averaged weights. Evaluation is excluded from "
    "the timings",
    std::tuple{
        Column{"epoch", &EvaluationRow::epoch, "number of epochs trained"},
        Column{"at_ps", &EvaluationRow::at, "cluster time"},
        Column{"wall_s", &EvaluationRow::wallS, "wall time since the start"},
        Column{"test_loss", &EvaluationRow::testLoss, "mean loss on the test set"},
        Column{"test_accuracy", &EvaluationRow::testAccuracy,
            "fraction of test samples classified correctly"},
        Column{"train_loss", &EvaluationRow::trainLoss, "mean mini-batch loss of the epoch"},
        Column{"replica_spread", &EvaluationRow::replicaSpread,
            "root mean squared distance of the replicas from their mean"}
            .since("0.0"),
        Column{"partial_epoch", &EvaluationRow::partialEpoch,
            "fraction of the next epoch that was trained; older files have 0 without "
            "training.evaluate_every_steps"}
            .since("0.0"),
    }};

enum class NoteKind : std::uint8_t { Information, Warning, Failure };
inline constexpr std::array<std::string_view, 3> noteKindIds{"information", "warning", "failure"};
template <>
inline constexpr EnumWords enumWords<NoteKind>{"note_kind", noteKindIds};

/// The fields of a remark in the table of `Row`, which calls the text as it always did.
template <typename Row>
constexpr auto remarkColumns(std::string_view text) {
    return std::tuple{
        Column<Row, std::string>{text, &Row::text, "message or detail text"},
        Column<Row, Topic>{"topic", &Row::topic, "what happened"}.since("0"),
        Column<Row, Rank>{"peer", &Row::peer, "second rank involved, or -1", Domain::NodeOrNone}
            .since("-1"),
        Column<Row, Step>{"step", &Row::step, "step index, or -1", Domain::OrNone}.since("-1"),
        Column<Row, double>{"amount", &Row::amount,
            "a duration in seconds, a size in bytes, or a number of rows or steps, depending on "
            "the topic column"}
            .since("0.0"),
    };
}

struct NoteRow : Remark {
    NoteKind kind = NoteKind::Information;
    Time at;
};
template <>
inline constexpr auto rowTable<NoteRow> = RowTable{"note", "one row per warning or notice",
    std::tuple_cat(
        std::tuple{
            Column{"kind", &NoteRow::kind, "severity"},
            Column{"at_ps", &NoteRow::at, "cluster time"},
            Column<NoteRow, Rank>{
                "node", &NoteRow::node, "rank concerned, or -1", Domain::NodeOrNone},
        },
        remarkColumns<NoteRow>("text"))};

enum class Outcome : std::uint8_t { Finished, Stopped, Failed };
inline constexpr std::array<std::string_view, 3> outcomeIds{"finished", "stopped", "failed"};
template <>
inline constexpr EnumWords enumWords<Outcome>{"outcome", outcomeIds};

/// The remark says why it ended otherwise than by itself.
struct EndRow : Remark {
    Outcome outcome = Outcome::Finished;
    Time cluster;
    double wallS = 0;
    bool replicasIdentical = true;
    std::string weightsSha256;
    double recordingSeconds = 0;
    double processorLoad = 0;
};
template <>
inline constexpr auto rowTable<EndRow> = RowTable{"end", "one row, written when the run ends",
    std::tuple_cat(
        std::tuple{
            Column{"outcome", &EndRow::outcome, "how the run ended"},
            Column{"cluster_ps", &EndRow::cluster, "cluster time of the whole run"},
            Column{"wall_s", &EndRow::wallS, "wall time of the whole run"},
            Column{"replicas_identical", &EndRow::replicasIdentical,
                "1 if the replicas were identical after every step"},
            Column{"weights_sha256", &EndRow::weightsSha256, "hash of the final weights"},
            Column{"recording_s", &EndRow::recordingSeconds, "CPU time spent writing this file"},
            Column{
                "processor_load", &EndRow::processorLoad, "fraction of all cores used by the run"},
            Column<EndRow, Rank>{
                "node", &EndRow::node, "rank that caused the run to end, or -1", Domain::NodeOrNone}
                .since("-1"),
        },
        remarkColumns<EndRow>("reason"))};

/// Weights from which a fork can go on where they cannot be computed again.
struct CheckpointRow {
    Step rounds = 0;
    std::vector<float> weights;
    std::vector<float> velocity;
};
template <>
inline constexpr auto rowTable<CheckpointRow> = RowTable{"checkpoint",
    "checkpoints from which a run can be forked, saved only if the weights cannot be recomputed",
    std::tuple{
        Column{
            "rounds", &CheckpointRow::rounds, "steps completed, or 0 for a fork's initial weights"},
        Column{"weights", &CheckpointRow::weights,
            "model weights averaged over the replicas, as little-endian float32"},
        Column{"velocity", &CheckpointRow::velocity,
            "optimizer state, or empty: the momentum buffer, or Adam's two moments per weight "
            "followed by two floats for the step count"},
    }}.later();

/// The rows that are numbered by the one `seq` of the record, in the order in which they came.
template <template <typename...> typename Of>
using OfSequencedRows = Of<MessageEvent, StateEvent, StepEvent, RoundRow, EpochRow, EvaluationRow,
    NoteRow, ChangeEvent, UpdateEvent, TriggerEvent, ContributionEvent, DriftEvent, MemoryEvent,
    CallEvent, ChunkValues, MachineRow, MachineLinkRow, RunRow, CheckpointRow, EndRow>;

} // namespace ringside
