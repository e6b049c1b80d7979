// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/hosts/clock_fit.h"
#include "engine/hosts/letter.h"
#include "engine/hosts/link_probes.h"

#include <nlohmann/json_fwd.hpp>

#include <functional>
#include <memory>
#include <optional>

namespace ringside {

/// Of a run without emulation, whose nodes speak to each other over the network itself: what the
/// coordinator finds out about that network and about the machines' clocks, beforehand and while it
/// runs. Asks each machine; the other side is the RoomGuest.
class Room {
public:
    using Send = std::function<void(int machine, Letter&&)>;
    /// `encrypted`: what the nodes will send. Unless `measuresAgain`, the links are not measured if
    /// the same machines still have the results of an earlier run.
    Room(std::vector<std::string> names, bool encrypted, bool measuresAgain, Send);

    /// A machine's letter. False: it is about something else.
    bool take(int machine, const Letter&);
    /// Asks for the time where it is due. To be called every few milliseconds.
    void turn();
    void lose(int machine);

    /// Every way was tried, and every clock compared: nodes can be started, unless fault() says why
    /// not.
    bool isKnown() const { return m_known; }
    const std::string& fault() const { return m_fault; }
    struct Progress {
        int done = 0, total = 0; ///< links; both are 0 while none is measured
        bool operator==(const Progress&) const = default;
    };
    Progress progress() const;
    /// What the network is like, for people.
    std::string summary() const;
    /// Several exchanges in a row with each machine, when the run is over.
    void compareOnceMore();
    bool isCompared() const;

    /// For the nodes of that machine: the coordinator's clock.
    ClockLine leaderFor(int machine) const { return guest(machine).clock.line().leader(); }
    /// Adds to each of the "machines" its clock as of now, and the "links" between them, as the
    /// rows of the record call it.
    void describe(nlohmann::json& roster) const;

private:
    struct Guest {
        TrialPartner contact;
        ClockFit clock;
        int inARow = 0; ///< exchanges still to come at once
        std::int64_t askAt = 0; ///< ns
        bool lost = false;
        bool hasConnected = false; ///< to all others, or has failed to
        std::string keptLinks{};
    };
    Guest& guest(int machine) { return m_guests[static_cast<std::size_t>(machine)]; }
    const Guest& guest(int machine) const { return m_guests[static_cast<std::size_t>(machine)]; }
    int count() const { return static_cast<int>(m_guests.size()); }
    void ask(int machine);
    void takeStamps(int machine, const Letter&);
    void takeTrial(int machine, std::string_view text);
    void goOn();
    std::vector<int> othersOf(int machine) const;
    nlohmann::json contactsOf(const std::vector<int>& machines) const;
    nlohmann::json identity() const;
    bool takeKeptLinks();
    void tryNext();
    void finish();
    std::string faultText() const;

    std::vector<Guest> m_guests;
    const Send m_send;
    const bool m_encrypted, m_measuresAgain;
    enum class Stage : std::uint8_t { Opening, Connecting, Measuring } m_stage = Stage::Opening;
    std::vector<LinkProbes::Link> m_links; ///< with their faults
    bool m_linksWereKept = false;
    LinkProbes m_probes;

    std::optional<LinkProbes::Request> m_probing;
    bool m_known = false;
    std::string m_fault;
};

/// A machine's answers to the coordinator's room.
class RoomGuest {
public:
    /// `own`: this machine's address, `coordinator`: that one's, as seen from here. `keptLinks`
    /// outlasts the run, and holds the coordinator's results for the next one.
    RoomGuest(KeyPair keys, std::string own, std::string coordinator, std::string& keptLinks);

    /// The answer; nothing: it comes later, from turn(), or there is none.
    std::optional<Letter> take(const Letter&);
    std::optional<Letter> turn();
    /// turn() will have something to say soon.
    bool isBusy() const { return m_trial != nullptr; }

private:
    const KeyPair m_keys;
    const std::string m_own, m_coordinator;
    std::string& m_keptLinks;
    std::unique_ptr<PairTrial> m_trial;
};

} // namespace ringside
