// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/page/page_run.h"

#include "engine/results/run_analysis.h"
#include "engine/scenario/workload.h"
#include "views/portable/moment/cluster_damage.h"
#include "views/portable/moment/epoch_starts.h"
#include "views/portable/page/page_request.h"

#include <algorithm>

namespace ringside {

namespace {

/// Adds up what workers do, by the epoch that their steps belong to.
class EpochStates {
public:
    explicit EpochStates(int workers)
        : m_last(std::size_t(std::max(workers, 0))) { }

    void add(const RunBatch& batch) {

        for (const StateEvent& state : batch.states)
            if (std::size_t(state.node) < m_last.size())
                add(state);
    }
    std::vector<std::array<double, 5>> means(const RunStore& store) const {
        const std::vector<std::size_t> starts = epochStarts(store.rounds(), store.epochs());
        std::vector<std::array<double, 5>> means(starts.size());
        for (const auto& [step, sums] : m_sums) {
            const auto round = store.indexOf(step);
            if (!round)
                continue;
            auto& epoch
                = means[std::size_t(std::ranges::upper_bound(starts, *round) - starts.begin() - 1)];
            const auto dead = std::ranges::count_if(
                damageAt(store.changes(), store.rounds()[*round].begin).killed,
                [this](const auto& killed) { return std::size_t(killed.first) < m_last.size(); });
            const auto living = std::max<std::ptrdiff_t>(1, std::ssize(m_last) - dead);
            for (std::size_t state = 0; state < sums.size(); ++state)
                epoch[state] += sums[state] / double(living);
        }
        means.resize(store.epochs().size());
        return means;
    }

private:
    void add(const StateEvent& state) {
        std::optional<StateEvent>& last = m_last[std::size_t(state.node)];
        if (last && last->step >= 0)
            m_sums[last->step][std::size_t(last->state)] += (state.at - last->at).seconds();
        last = state;
    }

    std::vector<std::optional<StateEvent>> m_last; ///< by worker
    std::map<Step, std::array<double, 5>> m_sums;
};

/// The step goes on for a while after its last event, so that the player shows where it stopped.
void addUnfinishedStep(PageRun& run) {
    const std::vector<RoundRow>& rounds = run.store.rounds();
    const Time begin = rounds.empty() ? Time() : rounds.back().end;
    const double seconds = (run.store.now() - begin).seconds();
    const Time end = run.store.now() + Time::fromSeconds(seconds > 0 ? seconds / 4 : 1e-3);
    const RoundRow row{.step = rounds.empty() ? 0 : rounds.back().step + 1,
        .begin = begin,
        .end = end,
        .lastArrival = end,
        .tie = true};
    RunBatch rows;
    RunReader reader(run.file);
    readBatches(reader, [&](const RunBatch& batch) {
        for (const MessageEvent& message : batch.messages)
            if (message.step >= row.step)
                rows.messages.emplace_back(message).step = row.step;
        for (const CallEvent& call : batch.calls)
            if (call.step >= row.step)
                rows.calls.emplace_back(call).step = row.step;
        rows.states.insert(rows.states.end(), batch.states.begin(), batch.states.end());
    });
    run.unfinished = cutRound(run.scenario(), row, rows);
    RunBatch last;
    last.rounds = {row};
    run.store.append(last);
}

/// Only this needs the messages of a built-in architecture.
std::vector<Time> readReceivingWaits(const std::string& file, const std::function<bool()>& goesOn) {
    RunReader reader(file);
    RunAnalysis analysis(reader.scenario(), RunAnalysis::Depth::Verdict);
    readBatches(reader, [&](const RunBatch& batch) {
        if (!goesOn())
            throw PageStopped();
        analysis.add(batch);
    });
    return analysis.events().receivingWaits();
}

} // namespace

PageRun readPageRun(const std::string& file, const std::function<bool()>& goesOn, bool withCharts,
    const SceneContext& context) {
    RunReader reader(file,
        !supports(RunReader(file, RowsRead::AllButMessages).scenario(), Capability::BuiltInMessages)
            ? RowsRead::All
            : RowsRead::AllButMessages);
    PageRun run;
    run.file = file;
    run.hasCharts = withCharts;
    run.store.begin(reader.scenario());
    run.store.setHead(reader.scenario(), reader.host());
    run.annotator = FrameAnnotator(reader.scenario(), context);
    run.contributions.begin(reader.scenario());
    if (supports(run.scenario(), Capability::BuiltInMessages))
        for (const Link& link : linksOf(run.scenario()))
            run.links.insert(link);
    EpochStates states(run.workers());
    readBatches(reader, [&](const RunBatch& batch) {
        if (!goesOn())
            throw PageStopped();
        run.store.append(batch);
        run.annotator.add(batch);
        run.contributions.add(batch);
        states.add(batch);
        for (const MessageEvent& message : batch.messages)
            run.links.insert({message.from, message.to});
        for (const CallEvent& call : batch.calls)
            if (call.peer != noRank && call.peer != call.node && !isCollective(call.kind))
                run.links.insert(call.kind == CallKind::Send ? Link{call.node, call.peer}
                                                             : Link{call.peer, call.node});
    });
    run.epochStates = states.means(run.store);
    if (withCharts && serverCount(run.scenario()) > 0)
        run.receivingWaits = readReceivingWaits(file, goesOn);
    if (const auto& end = run.store.end();
        end && (end->topic == Topic::CodeFailed || end->topic == Topic::CodeDeadlock))
        addUnfinishedStep(run);
    return run;
}

} // namespace ringside
