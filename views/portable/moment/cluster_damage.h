// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/trace/events.h"
#include "views/portable/moment/stage_frame.h"

#include <map>
#include <optional>
#include <set>
#include <span>
#include <vector>

namespace ringside {

/// What was done to a cluster on purpose and still holds.
struct ClusterDamage {
    std::map<Rank, double> slow; ///< times as long to compute; 1 is left out
    std::set<Rank> frozen;
    std::map<Rank, Time> killed; ///< when it died, or was told to
    std::set<Rank> back; ///< a new process has taken the place of a dead one
    std::set<Link> cuts; ///< both ways; kept from the lower rank to the higher
    bool operator==(const ClusterDamage&) const = default;

    bool isCut(Link) const;
    double factorOf(Rank) const; ///< of its compute time; 1 = its own speed
};

/// Whether a card looks unlike before: somebody has died, come back, or been frozen or resumed.
bool changesCards(ChangeAction);
/// What holds at a moment, from the changes of a run in order of time.
ClusterDamage damageAt(std::span<const ChangeEvent>, Time);
/// The time in which a node was dead or frozen.
struct Absence {
    Rank node = noRank;
    Time from;
    std::optional<Time> until; ///< a new process takes part in its place, or it resumes
    bool frozen = false;
};
/// Of a whole run, in the order of their starts.
std::vector<Absence> absencesIn(std::span<const ChangeEvent>);
/// Marks the cards and links of a frame; marks of an earlier call are replaced.
void showDamage(StageFrame&, const ClusterDamage&);

/// Makes every other node wait for those that are frozen or dead, or for a cut link, as they do in
/// a synchronous step. Does nothing if there are none.
void showBlocked(StageFrame&, int workers);

} // namespace ringside
