// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/strategies/membership.h"
#include "engine/trace/events.h"
#include "engine/trace/remark.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

namespace ringside {

/// What coordinator and node say to each other: JSON text, one object a frame.
/// A run: hello (all) > connect > ready (all) > calibrate > calibrated (one) > start > final (all)
/// > stop > stopped (all) > exit > bye.
/// A node that restarts while the others train: hello > connect (others:
/// reconnect) > ready > (others: halt > halted > depart) start.

inline constexpr int controlProtocol = 3;
inline constexpr std::size_t maxControlFrame = 65536;

/// Where nodes on other machines reach a node's data socket. Without emulation alone: else all
/// travels through the coordinator.
struct Contact {
    int machine = 0;
    std::string address; ///< of the machine; empty: all nodes are on one
    int port = 0;
    std::string key; ///< public, for CURVE; empty: not encrypted
};

// node -> coordinator
// ------------------------------------------------------------------------------

/// First words of a node; its data socket is bound by then.
struct HelloMessage {
    std::uint64_t nonce = 0;
    Rank rank = noRank;
    std::int64_t pid = 0;
    std::string version; ///< of Ringside
    int protocol = controlProtocol;
    std::string mathsVariant; ///< of engine/nn; a mixture is refused
    Contact contact = {};
};
/// Every edge of this node is open in both directions.
struct ReadyMessage { };
struct CalibratedMessage {
    double seconds = 0; ///< t_c: wall time of one gradient; 0: no gradient was finite
};
/// The node cannot go on; it exits after this.
struct FailedMessage {
    Remark why; ///< without a peer and an amount
};
/// A generation has ended on this node (all steps done, or stopped).
struct FinalMessage {
    std::uint32_t generation = 0;
    std::uint64_t nextSequence = 0; ///< telemetry rows up to this one are on their way
    bool complete = false; ///< all steps of the generation were done
    std::int64_t earlyArrivals = 0; ///< frames that came before they had left, by the clocks
    NodeAccount account;
    /// In cluster time: by how much the node woke up late, and computed beyond its drawn times.
    double lateSeconds = 0, overrunSeconds = 0;
};
/// A fault or another change has taken effect on this node.
struct ChangedMessage {
    std::uint32_t generation = 0;
    ChangeEvent event;
};
/// This node has halted, and stands there.
struct HaltedMessage {
    std::uint32_t generation = 0;
    std::uint32_t attempt = 0; ///< of the order that it answers
    Standing standing;
    Time at; ///< coupled: when it did; others hardly go on until the answer is heard
};
/// Coupled: this node was killed by a fault at that moment, or training blew up there. Its process
/// ends when that is heard.
struct KilledMessage {
    std::uint32_t generation = 0;
    Time at;
    Step step = 0; ///< that it was in
    bool returns = false; ///< to be started anew
    Step planned = -1; ///< the step at which that was to be; -1: at none
    std::optional<Remark> why; ///< the run cannot go on; none: killed
};
/// Coupled: a worker has begun the step at which another one is to be started anew.
struct BegunMessage {
    std::uint32_t generation = 0;
    Time at;
    Rank rank = noRank; ///< who is to be started anew
    Step step = 0;
};
/// The reply to stop: the node sends no further telemetry.
struct StoppedMessage {
    std::uint64_t nextSequence = 0; ///< see TelemetryBatch
};
/// Last words, after exit.
struct ByeMessage { };
using NodeMessage
    = std::variant<HelloMessage, ReadyMessage, CalibratedMessage, FailedMessage, FinalMessage,
        ChangedMessage, HaltedMessage, KilledMessage, BegunMessage, StoppedMessage, ByeMessage>;

// coordinator -> node
// ------------------------------------------------------------------------------

/// All nodes have said hello: open the edges to your peers.
struct ConnectMessage {
    std::vector<Rank> absent; ///< that have ended
    std::vector<Rank> restarted; ///< a rank once for each time that it was started anew
    std::vector<Contact> contacts = {}; ///< of all nodes, by rank
};
/// This rank was started anew: open the edge to its new process.
struct ReconnectMessage {
    Rank rank = noRank;
    int incarnation = 0; ///< how often it was started anew, 1 to 255
    Contact contact = {};
};
/// Without emulation over several machines: the coordinator's clock. All times that it names are of
/// that one.
struct ClockMessage {
    std::int64_t here = 0; ///< ns of this machine's CLOCK_MONOTONIC,
    std::int64_t there = 0; ///< and what the coordinator's said then
    double rate = 1; ///< its seconds in one of this machine's
};
/// Measure one gradient, alone on the host.
struct CalibrateMessage { };
struct StartMessage {
    std::uint32_t generation = 0;
    std::int64_t t0Nanoseconds = 0; ///< CLOCK_MONOTONIC at cluster time 0; 0: nodes are coupled
    double measuredSeconds = 0; ///< t_c where compute is measured
    std::optional<Departure> join; ///< this node was started anew, and the others train already
    Time due; ///< coupled: when it joins them
    Step last = 0; ///< of the process before
    std::int64_t slowdown = 1; ///< see ProcessClock
};
/// Something of the scenario is another way from now on (see LiveChange in engine/strategies).
struct ChangeMessage {
    std::string path; ///< of the scenario's field, "faults" included
    std::string value; ///< JSON
    Step fromStep = 0;
    Time at;
};
/// These workers have died, or else those are joining, and the others will go on: halt, and say
/// where you stand.
struct HaltMessage {
    std::uint32_t attempt = 0; ///< counts such orders; more may die before all have answered
    std::vector<Rank> dead, joining;
    Time due; ///< coupled: when it counts
};
/// All have halted: go on without the dead ones, with the joined ones; with neither, as before.
struct DepartMessage {
    Departure departure;
    Time due; ///< coupled: when it counts
};
/// Coupled: the process of this node has ended; what it announced and never sent is not under way.
struct LostMessage {
    Rank dead = noRank;
};
/// Coupled: what this node told last has been dealt with.
struct HeardMessage { };
/// Coupled: this node ends at that moment, and is started over.
struct EndMessage {
    Time due;
};
/// Coupled: the run cannot go on, and ends at that moment.
struct GiveUpMessage {
    Time due;
};
/// Cluster time stands still from that moment of CLOCK_MONOTONIC on.
struct PauseMessage {
    std::int64_t atNanoseconds = 0;
};
/// It goes on, so much later than before.
struct ContinueMessage {
    std::int64_t shiftNanoseconds = 0;
};
/// Abandon the step, and send the remaining telemetry, final and stopped. The node does not exit,
/// because closing its sockets would discard telemetry that the coordinator has not read yet.
struct StopMessage { };
/// The run is over: say bye and exit.
struct ExitMessage { };
using CoordinatorMessage
    = std::variant<ConnectMessage, ReconnectMessage, ClockMessage, CalibrateMessage, StartMessage,
        ChangeMessage, HaltMessage, DepartMessage, LostMessage, HeardMessage, EndMessage,
        GiveUpMessage, PauseMessage, ContinueMessage, StopMessage, ExitMessage>;

std::string toJson(const NodeMessage&);
std::string toJson(const CoordinatorMessage&);

/// The message, or why the text is refused: unknown types, missing fields, values of another type.
/// Both ends are one version of this program, which hello says, so ranges are not checked again.
std::variant<NodeMessage, std::string> parseNodeMessage(std::string_view json);
std::variant<CoordinatorMessage, std::string> parseCoordinatorMessage(std::string_view json);

} // namespace ringside
