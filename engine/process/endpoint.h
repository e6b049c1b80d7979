// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/node/message.h"
#include "engine/process/control_message.h"
#include "engine/process/telemetry_format.h"
#include "engine/process/wire_format.h"

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace ringside {

/// One accepted data frame.
struct DataFrame {
    FrameHeader header;
    std::span<const std::byte>
        frame; ///< header and values, for copyValues(); valid until the next receiveData()
};

/// Of a node without emulation that nodes on other machines send to.
struct Reach {
    int machine = 0;
    std::string address; ///< of this machine in the network; empty: nobody elsewhere sends here
    std::string coordinator; ///< address of its machine, as seen from this one
    bool encrypted = true; ///< what nodes elsewhere send here
};

/// A node's sockets: control DEALER and telemetry PUSH to the coordinator's hub, one data PULL
/// bound to ipc://DIRECTORY/nRANK (started anew: nRANK.INCARNATION), one data PUSH for each peer it
/// sends to. Where machines reach each other (see Reach) the data socket listens at a port besides,
/// and nodes on other machines are sent to at theirs. One thread uses an endpoint.
///
/// Waiting: epoll descriptors() for readability (level-triggered epoll is fine), but only after
/// receiveControl() and receiveData() have both returned nothing since the last wake *and* the last
/// sendControl(): ZMQ_FD is edge-triggered, and a send on the same socket may consume the edge.
class NodeEndpoint {
public:
    /// Binds the data socket and connects control and telemetry (neither waits for the hub).
    /// `limits` holds nonce, number of nodes and the largest message of the run. Throws Error.
    /// `incarnation`: how often this rank was started anew before; nothing that was sent to a
    /// process before comes here.
    NodeEndpoint(const std::filesystem::path& directory, Rank rank, const FrameLimits& limits,
        int incarnation = 0, const Reach& = {});
    /// Closes at once; what is still queued is thrown away. See finish().
    ~NodeEndpoint();
    NodeEndpoint(const NodeEndpoint&) = delete;
    NodeEndpoint& operator=(const NodeEndpoint&) = delete;

    /// Control, data and who knocks at the port, all for reading.
    std::vector<int> descriptors() const;

    /// For nodes on other machines.
    const Contact& contact() const;
    /// This one may connect from now on.
    void admit(const Contact&);

    /// Opens the edge to a peer and puts an Edge frame on it. The peer's data socket must be bound
    /// (the coordinator's `connect` says so). Once an incarnation of a peer: a later one takes the
    /// place of the one before, for which everything that waits is thrown away. Throws Error.
    /// `there`: its contact, where it may be on another machine.
    void connect(Rank peer, int incarnation = 0, const Contact& there = {});
    /// Which peer on another machine cannot be reached, and why: "... at 10.0.0.5:7102: Connection
    /// refused". Empty: all can. Asking takes a moment.
    std::string unreachablePeer(int workers) const;

    /// Next order of the coordinator, nothing when drained. Malformed ones are skipped and counted.
    std::optional<CoordinatorMessage> receiveControl();
    /// Next data frame of this run addressed to this rank, nothing when drained. An Edge frame is
    /// handed up once an incarnation of a sender (a second sender under the same rank is refused).
    /// Frames that are malformed, foreign, of an incarnation before, or come before their sender's
    /// Edge frame are skipped and counted.
    std::optional<DataFrame> receiveData();

    /// False when the hub is not reachable and its queue is full. Never blocks.
    bool sendControl(const NodeMessage&);
    /// Sends header and values in one frame; nonce, from, to and valueCount of the header are
    /// filled in here. The queue is unlimited: what is in flight is bounded by the algorithm. False
    /// when there is no edge to `peer`. Never blocks.
    bool sendData(Rank peer, FrameHeader header, std::span<const float> values) {
        const bool open = addData(peer, header, values);
        flushData();
        return open;
    }
    /// The same, but it leaves with the next flushData(): all frames to one peer as one message of
    /// several parts, which wakes each thread on its way once.
    bool addData(Rank peer, FrameHeader header, std::span<const float> values);
    /// Of values that stand in a frame already: these are not copied again.
    bool addData(Rank peer, FrameHeader header, std::unique_ptr<CarriedValues> frame);
    std::unique_ptr<CarriedValues> frameOf(std::span<const float> values);
    void flushData();
    /// Of all data frames so far, as ZeroMQ writes them to an unencrypted connection.
    std::int64_t handedBytes() const;
    /// Large messages go through this memory from now on (SharedValues).
    void share(int descriptor);
    /// The values of a Shared frame. Throws Error when they are not there.
    std::unique_ptr<CarriedValues> sharedBy(const DataFrame&);
    /// The values of the frame that receiveData() gave last, which then stays; null when they must
    /// be copied.
    std::unique_ptr<CarriedValues> keep(const DataFrame&);
    /// Encodes and sends; nonce and node of the batch are filled in here. False when 1,000 batches
    /// are waiting (the coordinator is slow): keep what must arrive, drop animation rows, count
    /// them. Never blocks.
    bool sendTelemetry(TelemetryBatch& batch);

    /// Says bye and closes, giving control and telemetry up to 200 ms to leave. Nothing else may be
    /// called afterwards.
    void finish();

    /// Frames and messages that were refused, and why the last one was.
    std::uint64_t refusedCount() const;
    const std::string& lastRefusal() const;

private:
    class Sockets;
    std::unique_ptr<Sockets> m_sockets;
};

} // namespace ringside
