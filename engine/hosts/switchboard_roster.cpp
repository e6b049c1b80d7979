// SPDX-License-Identifier: GPL-3.0-or-later
// The part of the switchboard that knows who has joined, how far away they are and how their clocks
// go.
#include "engine/hosts/switchboard.h"

#include "engine/process/control_message.h"
#include "engine/process/process_clock.h"
#include "engine/scenario/schema/json_text.h"

#include <algorithm>

namespace ringside {

/// As the rows of the record call it.
void Switchboard::tellRoster() {
    nlohmann::json list = nlohmann::json::array();
    Rank next = 0;
    for (int number = 0; number < machines(); ++number) {
        const Machine& machine = at(number);
        list.push_back({{"name", machine.name}, {"cores", machine.cores},
            {"all_cores", machine.introduction.allCores},
            {"processor", machine.introduction.processor}, {"maths", machine.introduction.maths},
            {"round_trip_s", static_cast<double>(machine.roundTrip) * 1e-9},
            {"window_s", static_cast<double>(machine.window) * 1e-9},
            {"byte_s", machine.byteTime * 1e-9}});
        if (!m_book)
            continue;
        list.back()["first_node"] = next;
        while (next < m_book->nodes() && m_book->machineOf(next) == number)
            ++next;
        list.back()["last_node"] = next - 1;
    }
    nlohmann::json roster{{"machines", list}};
    if (m_room)
        m_room->describe(roster);
    sendLetter(m_leader, Subject::Roster, jsonText(roster));
}

/// Its stamp comes back, with as many blanks.
bool Switchboard::beat(int machine, std::size_t bytes) {
    at(machine).beatAt = monotonicNanoseconds();
    std::string stamp = std::to_string(at(machine).beatAt);
    stamp.resize(std::max(stamp.size(), bytes), ' ');
    return send(machine, Subject::Beat, stamp);
}

/// Before a run begins: some round trips in a row, on all machines at once. So long takes a window
/// of the run, in which each hears of the others, and the slowest network and the busiest machine
/// hold up all. Once with many bytes, which go the way of a gradient from machine to machine.
bool Switchboard::tryWindows(int number) {
    Machine& machine = at(number);
    if (machine.trialAt > 0) // the one before is not over: the network is slow
        return send(number, Subject::Beat, std::to_string(machine.beatAt));
    machine.trialAt = monotonicNanoseconds();
    machine.echoes = 0;
    return beat(number);
}

void Switchboard::endTrial(Machine& machine) {
    const std::int64_t window = (monotonicNanoseconds() - machine.trialAt) / machine.echoes;
    machine.trialAt = 0;
    const bool first = machine.window == 0;
    machine.window = first ? window : (3 * machine.window + window) / 4;
    if (first)
        tellRoster();
    if (isComplete())
        begin();
}

/// Falls at once and rises slowly: what held one of them up is none of the network's time.
void Switchboard::takeEcho(int number, std::string_view stamp) {
    Machine& machine = at(number);
    if (!stamp.starts_with(std::to_string(machine.beatAt)))
        return;
    const std::int64_t now = monotonicNanoseconds() - machine.beatAt, before = machine.roundTrip;
    constexpr std::size_t many = 1 << 18;
    if (stamp.size() == many) {
        machine.byteTime = static_cast<double>(std::max<std::int64_t>(1, now - before)) / many;
        machine.trialAt += now;
        return endTrial(machine);
    }
    machine.roundTrip = before == 0 ? now : std::min(now, before + (now - before) / 8);
    if (m_book || machine.trialAt == 0)
        return;
    constexpr int most = 16;
    constexpr std::int64_t longest = 1'000'000'000; // ns
    if (++machine.echoes < most && monotonicNanoseconds() - machine.trialAt < longest)
        beat(number);
    else if (machine.byteTime == 0)
        beat(number, many);
    else
        endTrial(machine);
}

// --- without emulation
// -------------------------------------------------------------------------------

void Switchboard::openRoom() {
    std::vector<std::string> names;
    for (const Machine& machine : m_machines)
        names.push_back(machine.name);
    m_room.emplace(std::move(names), m_setup.encrypted, m_setup.measuresAgain,

        [this](int machine, Letter&& letter) { send(machine, std::move(letter)); });
}

void Switchboard::tellProgress() {
    constexpr std::int64_t lineEvery = 1'000'000'000; // ns
    const Room::Progress progress = m_room ? m_room->progress() : Room::Progress();
    if (std::exchange(m_toldProgress, progress) == progress)
        return;
    sendLetter(m_leader, Subject::Roster,
        jsonText(
            nlohmann::json{{"measuring", {{"done", progress.done}, {"total", progress.total}}}}));
    if (const std::int64_t now = monotonicNanoseconds();
        now >= m_nextProgressLine && progress.done < progress.total) {
        m_nextProgressLine = now + lineEvery;
        sendLetter(m_leader, Subject::Tell,
            "Measuring the network: " + std::to_string(progress.done) + " of "
                + std::to_string(progress.total) + " links.");
    }
}

void Switchboard::lookAfterRoom() {
    constexpr std::int64_t clockEvery = 1'000'000'000; // ns
    m_room->turn();
    if (!m_roomTold)
        tellProgress();

    if (m_room->isKnown() && !std::exchange(m_roomTold, true)) {
        tellRoster();
        if (!m_room->fault().empty())
            return void(sendLetter(m_leader, Subject::Refused, m_room->fault()));
        if (const std::string summary = m_room->summary(); !summary.empty())
            sendLetter(m_leader, Subject::Tell, summary);
        beginWhenReady();
    }
    if (m_comparing && m_room->isCompared()) {
        m_comparing = false;
        tellRoster();
        sendLetter(m_leader, Subject::Clock);
    }
    if (const std::int64_t now = monotonicNanoseconds(); now >= m_nextClock) {
        m_nextClock = now + clockEvery;
        for (const auto& [key, node] : m_nodes)
            tellClock(node.machine, node.route);
    }
}

/// To a node; it knows the clock before it has to go by it.
void Switchboard::tellClock(int machine, const std::string& route) {
    const ClockLine leader = m_room->leaderFor(machine);
    Letter letter{Subject::Control, {}};
    letter.parts.emplace_back(route);
    letter.parts.emplace_back(
        toJson(CoordinatorMessage{ClockMessage{leader.here, leader.there, 1 + leader.gain}}));
    send(machine, std::move(letter));
}

/// Who should come back from the run before and does not is left out.
bool Switchboard::isComplete() const {
    constexpr std::int64_t returnTime = 10'000'000'000; // ns
    const bool late = m_setup.keeps && monotonicNanoseconds() - m_opened > returnTime;
    return m_setup.machines > 0 && (late || machines() >= m_setup.machines)
        && std::ranges::all_of(m_machines, [](const Machine& each) { return each.window > 0; });
}

} // namespace ringside
