// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/base/time.h"
#include "engine/trace/call_event.h"
#include "engine/trace/changes.h"
#include "engine/trace/chunk_values.h"
#include "engine/trace/columns.h"
#include "engine/trace/eager_events.h"
#include "engine/trace/message_kinds.h"

#include <array>
#include <cstdint>
#include <span>
#include <string_view>

namespace ringside {

/// The tables of events. Everything that is shown, stored or computed is a function of these rows.
/// Each row stands with its description, from which the run file and the way from a node to the
/// coordinator follow: a new field is its member and its line there. Times are cluster times.

/// One message, complete when its last byte is delivered.
struct MessageEvent {
    Rank from = noRank;
    Rank to = noRank;
    MessageKind kind = MessageKind::Chunk;
    Step step = 0;
    std::int32_t part = 0;
    Bytes bytes; ///< payload; headers are counted apart
    Time queued;
    Time start;
    Time firstBit;
    Time delivered;
};
template <>
inline constexpr auto rowTable<MessageEvent> = RowTable{"message", "one row per delivered message",
    std::tuple{
        Column{"sender", &MessageEvent::from, "rank of the sender", Domain::Node},
        Column{"receiver", &MessageEvent::to, "rank of the receiver", Domain::Node},
        Column{"kind", &MessageEvent::kind, "message type"},
        Column{"step", &MessageEvent::step, "step index, from 0", Domain::OrNone},
        Column{"part", &MessageEvent::part,
            "chunk or shard index. In a ring's allgather, the value is chunk index + number of "
            "workers. Between pipeline stages, it is the sender's virtual stage x micro-batches + "
            "micro-batch index",
            Domain::OrNone},
        Column{"bytes", &MessageEvent::bytes, "payload size, without headers"},
        Column{"queued_ps", &MessageEvent::queued, "when the message entered the send queue"},
        Column{
            "start_ps", &MessageEvent::start, "when the first bit left the sender", Domain::Rising},
        Column{"first_bit_ps", &MessageEvent::firstBit, "when the first bit reached the receiver",
            Domain::Rising},
        Column{"delivered_ps", &MessageEvent::delivered, "when the last bit was received",
            Domain::Rising},
    }};

enum class NodeState : std::uint8_t {
    Wait, ///< blocked, own egress idle
    Compute, ///< gradient of a mini-batch
    Send, ///< blocked while its own egress sends: exposed communication
    Update, ///< applying an update (a server's update_s)
    Finished, ///< no more work in this run
};
inline constexpr std::array<std::string_view, 5> nodeStateIds{
    "wait", "compute", "send", "update", "finished"};
template <>
inline constexpr EnumWords enumWords<NodeState>{"node_state", nodeStateIds};

/// One change of a node's state; the state lasts until the node's next row.
struct StateEvent {
    Rank node = noRank;
    Time at;
    NodeState state = NodeState::Wait;
    Step step = 0;
};
template <>
inline constexpr auto rowTable<StateEvent> = RowTable{"state", "one row per state change of a node",
    std::tuple{
        Column{"node", &StateEvent::node, "rank of the node", Domain::Node},
        Column{"at_ps", &StateEvent::at, "cluster time"},
        Column{"state", &StateEvent::state, "state until the node's next row"},
        Column{"step", &StateEvent::step, "step index, from 0", Domain::OrNone},
    }};

/// A worker has finished a step: it holds everything that its next compute needs.
struct StepEvent {
    Rank node = noRank;
    Step step = 0;
    Time computeBegin;
    Time computeEnd;
    Time done;
    float loss = 0;
    std::uint64_t fingerprint = 0;
    double realComputeSeconds = 0;
    double squaredNorm = 0;
    double squaredRest = 0;
};
template <>
inline constexpr auto rowTable<StepEvent> = RowTable{"step", "one row per finished gradient",
    std::tuple{
        Column{"node", &StepEvent::node, "rank of the node", Domain::Worker},
        Column{"step", &StepEvent::step, "step index, from 0"},
        Column{"compute_begin_ps", &StepEvent::computeBegin, "start of the gradient computation"},
        Column{"compute_end_ps", &StepEvent::computeEnd, "end of the gradient computation",
            Domain::Rising},
        Column{"done_ps", &StepEvent::done, "when the worker is ready for its next step",
            Domain::Rising},
        Column{"loss", &StepEvent::loss,
            "mean mini-batch loss, before the update. In a pipeline, 0 except on the last stage"},
        Column{"fingerprint", &StepEvent::fingerprint,
            "hash of the weights after the step, or before the step in fully sharded training"},
        Column{"real_compute_s", &StepEvent::realComputeSeconds,
            "wall time actually spent computing the gradient, or 0 if the run was simulated "
            "without training"},
        Column{"squared_norm", &StepEvent::squaredNorm,
            "squared gradient norm. Recorded only if the run measures drift or compresses "
            "gradients, otherwise 0"}
            .since("0.0"),
        Column{"squared_rest", &StepEvent::squaredRest, "squared norm of the compression residual"}
            .since("0.0"),
    }};

/// An asynchronous server has applied one push (ps-async).
struct UpdateEvent {
    Rank server = noRank;
    Rank worker = noRank;
    Step step = 0;
    Time at;
    std::int64_t version = 0;
    std::int64_t age = 0;
};
template <>
inline constexpr auto rowTable<UpdateEvent>
    = RowTable{"server_update", "one row per gradient applied by an asynchronous parameter server",
        std::tuple{
            Column{"server", &UpdateEvent::server, "rank of the server", Domain::Server},
            Column{"worker", &UpdateEvent::worker, "rank of the worker", Domain::Worker},
            Column{"step", &UpdateEvent::step, "the worker's step index"},
            Column{"at_ps", &UpdateEvent::at, "end of the update"},
            Column{"age", &UpdateEvent::age,
                "staleness: number of updates that the server applied since the worker pulled its "
                "weights"},
            Column{"version", &UpdateEvent::version, "number of earlier updates at this server",
                Domain::Rising},
        }}.later();

/// What a worker that exchanges its model unit by unit does with one of them.
enum class UnitWork : std::uint8_t {
    Gather, ///< sharded: collects the weights from the others' shares
    Forward,
    Backward,
    Reduce, ///< sharded: adds up the gradient, and updates the own share; else: waits for the sum
    Keep, ///< has thrown away all but its own shares; a pipeline stage: has finished a pass
    InputGradient, ///< the two halves of Backward, where a schedule separates them
    WeightGradient,
    Recompute, ///< repeats the forward pass of a segment; a Backward row follows
};
inline constexpr std::array<std::string_view, 8> unitWorkIds{"gather", "forward", "backward",
    "reduce", "keep", "input-gradient", "weight-gradient", "recompute"};
template <>
inline constexpr EnumWords enumWords<UnitWork>{"unit_work", unitWorkIds};

/// Such a worker holds this from now on.
struct MemoryEvent {
    Rank node = noRank;
    Time at;
    Step step = 0;
    UnitWork work = UnitWork::Keep;
    std::int32_t unit = 0;
    Bytes own;
    Bytes weights;
    Bytes gradient;
    std::int32_t microbatch = -1;
    Bytes activations;
};
template <>
inline constexpr auto rowTable<MemoryEvent> = RowTable{"memory",
    "one row each time a worker starts an operation on a group of layers (a unit). Recorded for "
    "sharded training, when communication overlaps the next step, and for pipeline and tensor "
    "parallelism, where a unit is a virtual stage and a keep row ends each pass",
    std::tuple{
        Column{"node", &MemoryEvent::node, "rank of the node", Domain::Worker},
        Column{"at_ps", &MemoryEvent::at, "cluster time"},
        Column{"step", &MemoryEvent::step, "step index, from 0"},
        Column{"work", &MemoryEvent::work, "operation"},
        Column{"unit", &MemoryEvent::unit, "unit index, from 0"},
        Column{"own_bytes", &MemoryEvent::own,
            "memory for the worker's own weights and optimizer state"},
        Column{"weights_bytes", &MemoryEvent::weights,
            "memory for weights gathered from other workers"},
        Column{"gradient_bytes", &MemoryEvent::gradient, "memory for gradients"},
        Column{"microbatch", &MemoryEvent::microbatch, "micro-batch index, from 0, or -1",
            Domain::OrNone}
            .since("-1"),
        Column{"activation_bytes", &MemoryEvent::activations,
            "memory for activations that a backward pass still needs"}
            .since("0.0"),
    }}.later();

/// Weights (or one shard of them) as they are after `step`, for evaluation outside cluster time.
struct Snapshot {
    Rank node = noRank;
    Step step = 0;
    Time at;
    std::int64_t firstParameter = 0;
    std::span<const float> weights;
};

/// What a node counted of itself; sent during the run and, complete, at its end.
struct NodeAccount {
    Rank node = noRank;
    Time compute;
    Time exposedCommunication;
    Time wait;
    Time update;
    Time sendBusy;
    Time receiveBusy;
    Time finish;
    Bytes bytesSent;
    Bytes bytesReceived;
    std::int64_t messagesSent = 0;
    std::int64_t messagesReceived = 0;
    std::int64_t headerBytesSent = 0;
    std::int64_t gradients = 0;
    std::int64_t droppedEvents = 0;
    double processorSeconds = 0;
    Bytes memoryHeld;
    Bytes memoryPeak;
    std::int64_t peakMicrobatches = 0;
    Bytes activationPeak;
};
/// `node` is the row's number.
template <>
inline constexpr auto rowTable<NodeAccount> = RowTable{"node",
    "one row of totals per node. The totals are final once the run has ended",
    std::tuple{
        Column{"compute_ps", &NodeAccount::compute, "time spent computing gradients"},
        Column{"exposed_communication_ps", &NodeAccount::exposedCommunication,
            "time that the node was blocked while its outgoing link was sending"},
        Column{"wait_ps", &NodeAccount::wait,
            "time that the node was blocked while its outgoing link was idle"},
        Column{"update_ps", &NodeAccount::update, "time spent applying updates"},
        Column{"send_busy_ps", &NodeAccount::sendBusy, "time that the outgoing link was busy"},
        Column{
            "receive_busy_ps", &NodeAccount::receiveBusy, "time that the incoming link was busy"},
        Column{"finish_ps", &NodeAccount::finish, "when the node finished"},
        Column{"bytes_sent", &NodeAccount::bytesSent, "payload sent"},
        Column{"bytes_received", &NodeAccount::bytesReceived, "payload received"},
        Column{"messages_sent", &NodeAccount::messagesSent, "number of messages sent"},
        Column{"messages_received", &NodeAccount::messagesReceived, "number of messages received"},
        Column{"header_bytes_sent", &NodeAccount::headerBytesSent,
            "total size of the message headers sent"},
        Column{"gradients", &NodeAccount::gradients, "number of gradient computations started"},
        Column{"dropped_events", &NodeAccount::droppedEvents,
            "number of events not recorded because the node's event queue was full"},
        Column{"processor_s", &NodeAccount::processorSeconds, "user and system CPU time"},
        Column{"memory_held_bytes", &NodeAccount::memoryHeld,
            "memory for weights, optimizer state and gradient between steps"}
            .since("0.0"),
        Column{"memory_peak_bytes", &NodeAccount::memoryPeak,
            "peak memory for weights, optimizer state and gradient"}
            .since("0.0"),
        Column{"peak_microbatches", &NodeAccount::peakMicrobatches,
            "largest number of micro-batches whose activations were stored at once, counted per "
            "virtual stage"}
            .since("0"),
        Column{"activation_peak_bytes", &NodeAccount::activationPeak, "peak memory for activations"}
            .since("0.0"),
    }};

/// Where a node's events go: the record (simulator), a socket (process), a list (tests).
class TraceSink {
public:
    virtual ~TraceSink() = default;
    virtual void message(const MessageEvent&) = 0;
    virtual void state(const StateEvent&) = 0;
    virtual void step(const StepEvent&) = 0;
    virtual void snapshot(const Snapshot&) = 0;
    /// Few sinks care; the others ignore it.
    virtual void change(const ChangeEvent&) { }
    virtual void update(const UpdateEvent&) { }
    virtual void trigger(const TriggerEvent&) { }
    virtual void contribution(const ContributionEvent&) { }
    virtual void drift(const DriftPart&) { }
    virtual void memory(const MemoryEvent&) { }
    virtual void call(const CallEvent&) { }
    virtual void candidates(const CandidateEvent&) { }
};

} // namespace ringside
