// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/record.h"
#include "engine/trace/drift.h"
#include "views/portable/moment/compute_history.h"
#include "views/portable/theme/symbols.h"

#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace ringside {

/// What one worker handed into one round, and what else the record says of it there.
struct ContributionCell {
    enum class What : std::uint8_t {
        Nothing, ///< nothing new since the round before
        OnTime, ///< the gradient computed for this round, perhaps with older ones
        Late ///< only gradients computed for earlier rounds
    };
    What what = What::Nothing;
    bool arrived = false; ///< one of the quorum
    bool lost = false; ///< the worker never applied the round's result
    std::int32_t age = 0; ///< in rounds, of its oldest gradient
    std::int32_t gradients = 0;
    std::int32_t overwritten = 0; ///< gradients dropped since the round before
    Contribution symbol() const {
        return what == What::OnTime ? Contribution::Fresh
            : what == What::Late    ? Contribution::Stale
                                    : Contribution::Skipped;
    }
    bool operator==(const ContributionCell&) const = default;
};

/// The contributions of the run on screen, a row a worker and a column a complete round, as the
/// eager book of engine/trace counts them. 16 bytes a cell.
class ContributionRows {
public:
    /// Forgets everything; rows of a run of `scenario` will follow.
    void begin(const Scenario& scenario);
    /// Rows in the order of the record. Nothing for kinds that are not eager.
    void add(const RunBatch& batch);

    /// Whether the run is one of an eager kind.
    bool isEager() const { return m_book.has_value(); }
    int workers() const { return m_workers; }
    Step rounds() const { return Step(m_begun.size()); }
    /// Of a complete round: 0 <= round < rounds().
    const ContributionCell& cell(Rank worker, Step round) const {
        return m_cells[std::size_t(round) * std::size_t(m_workers) + std::size_t(worker)];
    }
    /// Rounds without a worker that had died.
    struct Absence {
        Step from;
        std::optional<Step> until; ///< it was started anew, and takes part again
        bool covers(Step round) const { return round >= from && (!until || round < *until); }
    };
    /// Of those who died, rising.
    const std::map<Rank, std::vector<Absence>>& absences() const { return m_absences; }
    /// Whether the worker had died before this round.
    bool isDead(Rank worker, Step round) const;
    /// Whether it takes part again from this round on.
    bool isBack(Rank worker, Step round) const;
    /// Workers that were ready when their buffers were taken.
    int quorum(Step round) const { return m_begun[std::size_t(round)].ready; }
    /// How many it needed (eager-quorum); 0: another kind.
    int needed(Step round) const { return m_begun[std::size_t(round)].needed; }
    /// Whether it waited for everybody.
    bool isFull(Step round) const { return m_begun[std::size_t(round)].full; }
    bool hasFull() const { return m_hasFull; }
    /// The longest late streak of any worker after this round.
    std::int64_t latest(Step round) const { return m_begun[std::size_t(round)].latest; }
    /// Late streaks may not get longer than this; 0: they may.
    int streakLimit() const { return isEager() ? m_scenario.architecture.streakLimit : 0; }
    bool adaptsQuorum() const { return isEager() && m_scenario.architecture.adaptEvery > 0; }

    struct Streak {
        std::int64_t now = 0, longest = 0; ///< rounds in a row without a fresh contribution
    };
    Streak streak(Rank worker) const;
    /// Workers that are stragglers in most of the complete rounds from `first` to before `end`.
    std::vector<Slowdown> stragglers(Step first, Step end) const;
    GradientLedger ledger() const;
    /// What Theorem 6.3 of arXiv 1908.04207 makes of the run so far; none where it does not speak
    /// of it: with dropped gradients, lost results, momentum, or before the first squared norm.
    std::optional<DriftBounds> bounds() const;
    /// Whether the ledger can be judged: all rows written so far have been read.
    bool isSettled() const { return m_settled; }
    /// Whether any gradient was overwritten, any result never applied, in a complete round.
    bool hasOverwritten() const { return m_hasOverwritten; }
    bool hasLost() const { return m_hasLost; }

private:
    void take(const EagerRound& round);
    void take(const ChangeEvent& change);

    struct Mark {
        std::int32_t overwritten = 0;
        bool lost = false;
    };
    int m_workers = 0;
    Scenario m_scenario;
    std::optional<EagerBook> m_book;
    ComputeHistory m_computes;
    std::vector<Time> m_roundEnds;
    std::vector<ContributionCell> m_cells; ///< round by round
    struct Begun {
        std::int32_t ready = 0, needed = 0;
        std::int64_t latest = 0;
        bool full = false;
    };
    std::vector<Begun> m_begun; ///< by round
    std::vector<std::int64_t> m_now; ///< late streaks that go on, by worker
    std::map<Rank, std::vector<Absence>> m_absences;
    std::map<std::pair<Step, Rank>, Mark> m_marks; ///< of rounds that are not complete
    bool m_settled = true, m_hasOverwritten = false, m_hasLost = false, m_hasFull = false;
};

} // namespace ringside
