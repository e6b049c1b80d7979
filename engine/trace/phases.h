// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "engine/trace/changes.h"

#include <map>
#include <span>
#include <vector>

namespace ringside {

/// A state of the cluster that no scenario describes, so that nothing can be predicted for it.
struct Disruption {
    enum class Kind : std::uint8_t { Frozen, Dead, LinkCut, MessageLost, UnknownChange };
    Kind kind = Kind::Frozen;
    Rank node = noRank;
    Rank peer = noRank; ///< the other end of a link
    bool operator==(const Disruption&) const = default;
};

/// A part of a run in which nothing changes. It lasts until the next phase begins.
struct Phase {
    Time begin;
    /// The settings in effect, without planned faults or changes. A slowed worker is a straggler.
    Scenario scenario;
    std::vector<Disruption> disruptions;

    bool isDisrupted() const { return !disruptions.empty(); }
};

/// The phases of a run, derived from its change rows, whether they were planned or made live.
class PhaseList {
public:
    explicit PhaseList(const Scenario& = {}, std::span<const ChangeEvent> = {});

    /// Returns whether the row started a phase or changed the last one. A row that is older than
    /// the last phase counts from the start of that phase.
    bool add(const ChangeEvent&);

    std::size_t size() const { return m_phases.size(); } ///< at least 1
    const Phase& operator[](std::size_t index) const { return m_phases[index]; }
    const Phase& last() const { return m_phases.back(); }
    /// Time::max() for the last phase.
    Time endOf(std::size_t index) const;
    std::size_t indexAt(Time moment) const;

private:
    void apply(const ChangeEvent&, std::vector<Disruption>&);

    Scenario m_settings;
    std::map<Rank, double> m_slowFactors;
    std::vector<Phase> m_phases;
};

/// Whether a change row was not planned in the scenario. Pauses do not count.
bool changedByHand(const Scenario&, std::span<const ChangeEvent>);

} // namespace ringside
