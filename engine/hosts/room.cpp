// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/hosts/room.h"

#include "engine/base/error.h"
#include "engine/process/network_address.h"
#include "engine/scenario/quantity_text.h"
#include "engine/scenario/schema/json_text.h"

#include <algorithm>

namespace ringside {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(TrialPartner, name, address, port)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(TrialResult, latencyS, bandwidthBitsPerS, fault)

namespace {

constexpr int exchangesInARow = 50;
constexpr std::int64_t askEvery = 100'000'000, forgetAfter = 1'000'000'000; // ns

/// Three kinds of letters about the trials: a machine is to open its port and says where, gets the
/// others and says what it found, and is to close it.
Letter trialLetter(const nlohmann::json& content) {
    Letter letter{Subject::Trial, {}};
    letter.parts.emplace_back(jsonText(content));
    return letter;
}

std::int64_t stampIn(const Letter& letter, std::size_t part) {
    return std::stoll(std::string(letter.text(part)));
}

} // namespace

// --- the coordinator
// ---------------------------------------------------------------------------------

Room::Room(std::vector<std::string> names, bool encrypted, Send send)
    : m_send(std::move(send))
    , m_probes(static_cast<int>(names.size())) {
    for (std::string& name : names)
        m_guests.push_back({.contact = {std::move(name), {}, 0}, .clock = {}, .inARow = 0});
    compareOnceMore();
    for (int machine = 0; machine < count(); ++machine)
        m_send(machine, trialLetter({{"encrypted", encrypted}}));
}

void Room::compareOnceMore() {
    for (Guest& each : m_guests) {
        each.inARow = exchangesInARow;
        each.askAt = 0;
    }
}

bool Room::isCompared() const {
    return std::ranges::all_of(
        m_guests, [](const Guest& each) { return each.lost || each.inARow == 0; });
}

void Room::lose(int machine) {
    guest(machine).lost = true;
    if (!m_known)
        m_probes.remove(machine);
    if (m_probing && m_probing->from == machine)
        tryNext();
    else
        goOn();
}

void Room::ask(int machine) {
    const std::int64_t now = monotonicNanoseconds();
    guest(machine).askAt = now + forgetAfter; // unless the answer comes
    Letter letter{Subject::Clock, {}};
    letter.parts.emplace_back(std::to_string(now));
    m_send(machine, std::move(letter));
}

void Room::turn() {
    const std::int64_t now = monotonicNanoseconds();
    for (int machine = 0; machine < count(); ++machine)
        if (!guest(machine).lost && now >= guest(machine).askAt)
            ask(machine);
}

bool Room::take(int machine, const Letter& letter) {
    if (letter.subject == Subject::Clock)
        takeStamps(machine, letter);
    else if (letter.subject == Subject::Trial)
        takeTrial(machine, letter.text(0));
    else
        return false;
    return true;
}

void Room::takeStamps(int machine, const Letter& letter) {
    const std::int64_t now = monotonicNanoseconds();
    Guest& from = guest(machine);
    from.clock.add({stampIn(letter, 0), stampIn(letter, 1), stampIn(letter, 2), now});
    from.askAt = now + askEvery;
    if (from.inARow > 0 && --from.inARow > 0)
        return ask(machine);
    goOn();
}

void Room::takeTrial(int machine, std::string_view text) {
    const nlohmann::json content = parsedJson(text);
    if (!content.contains("ways")) {
        guest(machine).contact.address = content.at("address").get<std::string>();
        guest(machine).contact.port = content.at("port");
        return goOn();
    }
    if (!m_probing || m_probing->from != machine)
        return;
    m_probes.record(*m_probing, content.at("ways").get<std::vector<TrialResult>>());
    tryNext();
}

/// One machine tries after the other, so that none disturbs another one's measurement.
void Room::goOn() {
    const auto isReady = [](const Guest& each) {
        return each.lost || (each.contact.port > 0 && each.inARow == 0 && each.clock.count() > 0);
    };
    if (!m_probing && !m_known && std::ranges::all_of(m_guests, isReady))
        tryNext();
}

void Room::tryNext() {
    m_probing = m_probes.next();
    if (m_probing) {
        nlohmann::json others = nlohmann::json::array();
        for (const int other : m_probing->to)
            others.push_back(guest(other).contact);
        return m_send(m_probing->from, trialLetter({{"others", others}}));
    }
    for (int machine = 0; machine < count(); ++machine)
        m_send(machine, trialLetter({{"over", true}}));
    findFaults();
    m_known = true;
}

void Room::findFaults() {
    for (const LinkProbes::Link& link : m_probes.links())
        if (!link.result.fault.empty())
            m_fault += (m_fault.empty() ? "" : "; ") + guest(link.from).contact.name
                + " cannot reach " + guest(link.to).contact.name + " at " + link.result.fault;
}

std::string Room::summary() const {
    std::vector<TrialResult> ways;
    for (const LinkProbes::Link& link : m_probes.links())
        ways.push_back(link.result);
    std::int64_t band = 0;
    for (const Guest& each : m_guests)
        if (each.clock.count() > 0)
            band = std::max(band, each.clock.line().band);
    if (ways.empty())
        return {};
    const auto [nearest, farthest] = std::ranges::minmax(ways, {}, &TrialResult::latencyS);
    const auto [slowest, fastest] = std::ranges::minmax(ways, {}, &TrialResult::bandwidthBitsPerS);
    return "Between the machines: latency " + timeText(nearest.latencyS) + " to "
        + timeText(farthest.latencyS) + ", bandwidth " + bitRateText(slowest.bandwidthBitsPerS)
        + " to " + bitRateText(fastest.bandwidthBitsPerS)
        + ". Uncertainty of the clock synchronization: +-"
        + timeText(static_cast<double>(band) * 1e-9) + '.';
}

void Room::describe(nlohmann::json& roster) const {
    nlohmann::json links = nlohmann::json::array();
    nlohmann::json& machines = roster.at("machines");
    const std::int64_t now = monotonicNanoseconds();
    for (std::size_t from = 0; from < m_guests.size(); ++from) {
        const ClockFit& clock = m_guests[from].clock;
        if (clock.count() > 0) {
            const ClockFit::Line line = clock.line();
            machines[from]["clock_ahead_s"] = static_cast<double>(line.aheadAt(now)) * 1e-9;
            machines[from]["clock_drift"] = line.drift;
            machines[from]["clock_band_s"] = static_cast<double>(line.band) * 1e-9;
        }
    }
    const auto firstNode
        = [&](int machine) { return machines[static_cast<std::size_t>(machine)].at("first_node"); };
    for (const LinkProbes::Link& link : m_probes.links())
        links.push_back({{"from_node", firstNode(link.from)}, {"to_node", firstNode(link.to)},
            {"latency_s", link.result.latencyS},
            {"bandwidth_bits_per_s", link.result.bandwidthBitsPerS}});
    roster["links"] = links;
}

// --- another machine
// ---------------------------------------------------------------------------------

RoomGuest::RoomGuest(KeyPair keys, std::string own, std::string coordinator)
    : m_keys(std::move(keys))
    , m_own(std::move(own))
    , m_coordinator(std::move(coordinator)) { }

std::optional<Letter> RoomGuest::take(const Letter& letter) {
    if (letter.subject == Subject::Clock) {
        const std::int64_t heard = monotonicNanoseconds();
        Letter answer{Subject::Clock, {}};
        answer.parts.emplace_back(std::string(letter.text(0)));
        answer.parts.emplace_back(std::to_string(heard));
        answer.parts.emplace_back(std::to_string(monotonicNanoseconds()));
        return answer;
    }
    const nlohmann::json content = parsedJson(letter.text(0));
    if (content.contains("over")) {
        m_trial.reset();
        return std::nullopt;
    }
    if (!m_trial) {
        m_trial = std::make_unique<PairTrial>(
            content.at("encrypted") ? std::optional(m_keys) : std::nullopt);
        return trialLetter({{"address", m_own}, {"port", m_trial->port()}});
    }
    auto others = content.at("others").get<std::vector<TrialPartner>>();
    for (TrialPartner& other : others)
        other.address = seenFromHere(other.address, m_coordinator);
    m_trial->begin(std::move(others));
    return std::nullopt;
}

std::optional<Letter> RoomGuest::turn() {
    if (!m_trial || !m_trial->isDone())
        return std::nullopt;
    return trialLetter({{"ways", m_trial->results()}});
}

} // namespace ringside
