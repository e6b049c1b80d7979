// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/export/export_trace.h"

#include "engine/export/export_table.h"

#include <algorithm>
#include <array>
#include <optional>
#include <vector>

namespace ringside {

namespace {

constexpr std::size_t remembered = 256;

constexpr int microsecondDigits = 6; ///< of picoseconds

/// Numbers of the tracks of a node; a kind's further lanes follow its first.
constexpr std::int64_t stateTrack = 0;
constexpr std::int64_t sendTrack = 1'000'000;
constexpr std::int64_t receiveTrack = 2'000'000;

std::string microseconds(Time time) {
    return decimal(time, microsecondDigits);
}

/// Perfetto rounds start and duration to nanoseconds separately, which makes adjacent slices
/// overlap unless both ends are whole nanoseconds.
Time roundedToNanoseconds(Time time) {
    return {(time.ps + 500) / 1000 * 1000};
}

/// Perfetto reserves pid 0 and tid 0 for the idle task. States go on the main thread.
std::string trackIds(Rank node, std::int64_t track) {
    return "\"pid\":" + std::to_string(node + 1)
        + ",\"tid\":" + std::to_string(track == stateTrack ? node + 1 : track);
}

/// Where a slice is: process, track and begin.
struct Place {
    Rank node;
    std::int64_t track;
    Time at;

    std::string text() const { return trackIds(node, track) + ",\"ts\":" + microseconds(at); }
};

class TraceWriter {
public:
    TraceWriter(const Scenario& scenario, ExportFile& file, std::optional<StepRange> steps);
    void message(const MessageEvent&);
    void state(const StateEvent&);
    /// A state that has no next row lasts as long as the record.
    void end();
    std::int64_t rows() const { return m_rows; }

private:
    struct Node {
        std::optional<StateEvent> state; ///< that lasts
        ExportLanes sent, received;
    };
    void event(const std::string& members);
    void nameTrack(Rank, std::int64_t track, const std::string& name);
    std::int64_t trackFor(
        Rank, ExportLanes&, Time begin, Time end, std::int64_t first, const std::string& name);
    void slice(Place, Time end, std::string_view name, const std::string& arguments);
    void endState(const StateEvent&, Time end);
    bool isWanted(Step step) const { return !m_steps || m_steps->contains(step); }

    ExportFile& m_file;
    std::optional<StepRange> m_steps;
    int m_workers;
    std::vector<Node> m_nodes;
    std::int64_t m_rows = 0;
    std::int64_t m_flows = 0;
    Time m_latest;
    bool m_first = true;
};

TraceWriter::TraceWriter(const Scenario& scenario, ExportFile& file, std::optional<StepRange> steps)
    : m_file(file)
    , m_steps(steps)
    , m_workers(scenario.cluster.workers)
    , m_nodes(static_cast<std::size_t>(m_workers + serverCount(scenario))) {
    m_file.write("{\"displayTimeUnit\":\"ms\",\"otherData\":{\"scenario\":"
        + quotedText(scenario.name) + "},\"traceEvents\":[");
    for (Rank rank = 0; rank < static_cast<Rank>(m_nodes.size()); ++rank) {
        const std::string process = "\"ph\":\"M\",\"pid\":" + std::to_string(rank + 1);
        event(process + ",\"name\":\"process_name\",\"args\":{\"name\":"
            + quotedText(nodeName(rank, m_workers)) + '}');
        event(process + ",\"name\":\"process_sort_index\",\"args\":{\"sort_index\":"
            + std::to_string(rank) + '}');
        nameTrack(rank, stateTrack, "state");
    }
}

void TraceWriter::event(const std::string& members) {
    m_file.write(std::exchange(m_first, false) ? "\n{" : ",\n{");
    m_file.write(members);
    m_file.write("}");
}

void TraceWriter::nameTrack(Rank rank, std::int64_t track, const std::string& name) {
    const std::string thread = "\"ph\":\"M\"," + trackIds(rank, track);
    event(thread + ",\"name\":\"thread_name\",\"args\":{\"name\":" + quotedText(name) + '}');
    event(thread + ",\"name\":\"thread_sort_index\",\"args\":{\"sort_index\":"
        + std::to_string(track) + '}');
}

std::int64_t TraceWriter::trackFor(Rank rank, ExportLanes& lanes, Time begin, Time end,
    std::int64_t first, const std::string& name) {
    const std::size_t before = lanes.count();
    const std::size_t lane = lanes.place(begin, end);
    const std::int64_t track = first + static_cast<std::int64_t>(lane);
    if (lane == before)
        nameTrack(rank, track, lane == 0 ? name : name + ' ' + std::to_string(lane + 1));
    return track;
}

void TraceWriter::slice(
    Place place, Time end, std::string_view name, const std::string& arguments) {
    event("\"ph\":\"X\"," + place.text() + ",\"dur\":" + microseconds(end - place.at)
        + ",\"name\":" + quotedText(name) + ",\"args\":{" + arguments + '}');
}

void TraceWriter::message(const MessageEvent& message) {
    m_latest = std::max(m_latest, roundedToNanoseconds(message.delivered));
    if (!isWanted(message.step))
        return;
    ++m_rows;
    // Rows of a damaged file may have their times in any order; a slice has its end after its
    // begin.
    const Time latency = std::max(Time{}, message.firstBit - message.start);
    const Time start = roundedToNanoseconds(message.start);
    const Time firstBit = roundedToNanoseconds(message.firstBit);
    const Time sentEnd = std::max(start, roundedToNanoseconds(message.delivered - latency));
    const Time receivedEnd = std::max(firstBit, roundedToNanoseconds(message.delivered));
    Node& sender = m_nodes.at(static_cast<std::size_t>(message.from));
    Node& receiver = m_nodes.at(static_cast<std::size_t>(message.to));
    const Place from{message.from,
        trackFor(message.from, sender.sent, start, sentEnd, sendTrack, "send"), start};
    const Place to{message.to,
        trackFor(message.to, receiver.received, firstBit, receivedEnd, receiveTrack, "receive"),
        firstBit};
    const std::string_view kind = info(message.kind).id;
    const std::string bytes = decimal(message.bytes.value);
    const std::string arguments = "\"from\":" + quotedText(nodeName(message.from, m_workers))
        + ",\"to\":" + quotedText(nodeName(message.to, m_workers)) + ",\"step\":"
        + std::to_string(message.step) + ",\"part\":" + std::to_string(message.part) + ",\"bytes\":"
        + (bytes.empty() ? "null" : bytes) + ",\"queued_us\":" + microseconds(message.queued);
    slice(from, sentEnd, kind, arguments);
    slice(to, receivedEnd, kind, arguments);
    const std::string flow
        = ",\"cat\":\"message\",\"name\":\"message\",\"id\":" + std::to_string(++m_flows);
    event("\"ph\":\"s\"," + from.text() + flow);
    event("\"ph\":\"f\",\"bp\":\"e\"," + to.text() + flow);
}

void TraceWriter::state(const StateEvent& event) {
    m_rows += isWanted(event.step) ? 1 : 0;
    std::optional<StateEvent>& lasting = m_nodes.at(static_cast<std::size_t>(event.node)).state;
    StateEvent next = event;
    next.at = roundedToNanoseconds(event.at);
    if (lasting) {
        next.at = std::max(next.at, lasting->at);
        endState(*lasting, next.at);
    }
    m_latest = std::max(m_latest, next.at);
    lasting = next;
}

void TraceWriter::endState(const StateEvent& state, Time end) {
    if (state.state == NodeState::Finished || end <= state.at || !isWanted(state.step))
        return;
    slice({state.node, stateTrack, state.at}, end,
        nodeStateIds[static_cast<std::size_t>(state.state)],
        "\"step\":" + std::to_string(state.step));
}

void TraceWriter::end() {
    for (const Node& node : m_nodes)
        if (node.state)
            endState(*node.state, m_latest);
    m_file.write("\n]}\n");
}

} // namespace

ExportedData writeTrace(RunReader& reader, ExportFile& file, std::optional<StepRange> steps) {
    TraceWriter writer(reader.scenario(), file, steps);
    const bool ended = readBatches(reader, [&](const RunBatch& batch) {
        for (const MessageEvent& message : batch.messages)
            writer.message(message);
        for (const StateEvent& state : batch.states)
            writer.state(state);
    });
    writer.end();
    return {writer.rows(), ended};
}

bool ExportLanes::Lane::hasRoom(Time begin, Time end) const {
    if (begin < forgottenUntil)
        return false;
    const auto next = taken.lower_bound(begin);
    if (next != taken.end() && (next->first < end || next->first == begin))
        return false;
    return next == taken.begin() || std::prev(next)->second <= begin;
}

void ExportLanes::Lane::take(Time begin, Time end) {
    taken.emplace(begin, end);
    if (taken.size() <= remembered)
        return;
    forgottenUntil = std::max(forgottenUntil, taken.begin()->second);
    taken.erase(taken.begin());
}

std::size_t ExportLanes::place(Time begin, Time end) {
    std::size_t lane = 0;
    while (lane < m_lanes.size() && !m_lanes[lane].hasRoom(begin, end))
        ++lane;
    if (lane == m_lanes.size())
        m_lanes.emplace_back();
    m_lanes[lane].take(begin, end);
    return lane;
}

} // namespace ringside
