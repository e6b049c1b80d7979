// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/playback/change_effect.h"

#include "engine/scenario/architectures.h"
#include "views/portable/moment/cluster_damage.h"

#include <algorithm>
#include <map>
#include <vector>

namespace ringside {

namespace {

/// Limits the search if a worker starts no further gradient.
constexpr std::size_t maxSearchedRounds = 32;

/// By affected worker, the step of its last gradient before the change; -1 until that is known.
using GradientSteps = std::map<Rank, Step>;

GradientSteps affectedWorkers(const ChangeEvent& change, const RunStore& store) {
    const ClusterDamage damage = damageAt(store.changes(), Time::max());
    GradientSteps workers;
    for (Rank worker = 0; worker < store.scenario().cluster.workers; ++worker)
        if ((change.node == noRank || change.node == worker) && !damage.killed.contains(worker)
            && !damage.frozen.contains(worker))
            workers[worker] = -1;
    return workers;
}

/// When the worker starts another gradient or finishes, at `from` or later.
std::optional<Time> nextGradient(const std::vector<StateEvent>& states, Time from, Step& last) {
    for (const StateEvent& state : states) {
        const bool computes = state.state == NodeState::Compute;
        if (state.at < from && computes)
            last = std::max(last, state.step);
        if ((computes && state.step > last) || state.state == NodeState::Finished)
            return state.at;
    }
    return std::nullopt;
}

} // namespace

bool affectsComputeTimes(const ChangeEvent& change) {
    return change.action == ChangeAction::Slow
        || (change.action == ChangeAction::Set && change.field.starts_with("cluster.stragglers"));
}

std::optional<ChangeEffect> firstEffectOf(const ChangeEvent& change, const RunStore& store) {
    const std::vector<RoundRow>& rounds = store.rounds();
    std::size_t first = rounds.size();
    while (first > 0 && rounds[first - 1].end > change.at)
        --first;
    GradientSteps pending;
    if (affectsComputeTimes(change) && splitsModel(executedKind(store.scenario()))) {
        // A later stage gets its compute time before the step's first pass, so that step may still
        // have the old one. As the next step begins, that stage is still shown with it.
        while (first < rounds.size() && rounds[first].begin < change.at)
            ++first;
        first = store.end() && !rounds.empty() ? std::min(first + 2, rounds.size() - 1) : first + 2;
    } else if (affectsComputeTimes(change)) {
        pending = affectedWorkers(change, store);
    }
    Time moment = change.at;
    for (std::size_t index = first; index < rounds.size(); ++index) {
        const RoundRow round = store.shown(index);
        if (!pending.empty()) {
            const RoundSlice slice = store.slice(round.step);
            for (Rank worker = 0; worker < std::ssize(slice.states); ++worker) {
                const auto last = pending.find(worker);
                if (last == pending.end())
                    continue;
                const auto& states = slice.states[std::size_t(worker)];
                if (const auto start = nextGradient(states, change.at, last->second)) {
                    moment = std::max(moment, *start);
                    pending.erase(last);
                }
            }
        }
        const bool isLast
            = index + 1 == first + maxSearchedRounds || (index + 1 == rounds.size() && store.end());
        if (isLast || (pending.empty() && round.begin >= change.at && round.end > moment))
            return ChangeEffect{index, std::min(std::max(moment, round.begin), round.end)};
    }
    return std::nullopt;
}

} // namespace ringside
