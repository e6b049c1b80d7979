// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/code/script_trace.h"

#include <map>
#include <set>

namespace ringside::script {

/// Collects the calls of each rank into a ScriptTrace. The result does not depend on how the
/// ranks' calls interleave. A script that is too long for a run file keeps its first steps.
class TraceBuilder {
public:
    explicit TraceBuilder(int workers);

    /// `messages` is about how many the call makes its rank send.
    void add(Rank, const ScriptCall&, int messages = 0);
    /// The step includes the `replaced` ones before it.
    void endStep(Rank, Step replaced);
    /// A request was matched with one of that step. A rank without an optimizer follows the others.
    void notePartner(Rank, std::int64_t request, Step);
    /// The rank's last call is a wait that `peer` never lets end.
    void blockOn(Rank, Rank peer);
    Step finishedSteps(Rank rank) const { return m_ranks[static_cast<std::size_t>(rank)].finished; }

    ScriptTrace build(
        const std::vector<std::vector<Rank>>& groups, std::optional<ScriptFailure>) const;

private:
    using Body = std::vector<ScriptCall>;
    struct RankCalls {
        std::set<Body> bodies;
        std::vector<const Body*> steps; ///< elements of `bodies`
        Body current;
        std::int64_t firstRequest = 0, requests = 0; ///< of `current`, and of the whole run
        std::map<std::int64_t, Step> partnerSteps; ///< by request
        Step finished = 0;
        std::int64_t events = 0, storedCalls = 0;
        bool isFull = false;
    };
    static const Body* intern(RankCalls&, Body);
    /// What follows a rank's last step, divided where its partners have moved on.
    static std::vector<Body> splitRest(const RankCalls&, Step steps);

    std::vector<RankCalls> m_ranks;
};

} // namespace ringside::script
