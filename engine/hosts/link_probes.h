// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/hosts/pair_trial.h"

#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace ringside {

/// Decides which links between machines to measure next, and keeps the results.
///
/// Every directed link is measured once. Other load can only make a link look worse, and the
/// prediction uses the worst link. A link that is much worse than the median is therefore measured
/// again and keeps its best values, until a repeat confirms them.
class LinkProbes {
public:
    static constexpr int maxAttempts = 3;

    struct Request {
        int from = 0;
        std::vector<int> to;
    };
    struct Link {
        int from = 0, to = 0;
        TrialResult result;
    };

    explicit LinkProbes(int machines);

    /// The links that one machine should measure now; nothing if all are known.
    std::optional<Request> next() const;
    /// `results` are in the order of `request.to`. Missing ones count as failures.
    void record(const Request& request, const std::vector<TrialResult>& results);
    /// Drops all links of a machine that has left.
    void remove(int machine);

    /// The measured links, ordered by sender and receiver.
    std::vector<Link> links() const;

private:
    struct Probe {
        TrialResult best;
        int attempts = 0;
        bool confirmed = false;
    };
    std::optional<TrialResult> median() const;

    std::map<std::pair<int, int>, Probe> m_probes;
};

} // namespace ringside
