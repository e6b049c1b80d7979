// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/page/page_run.h"

#include "engine/results/run_analysis.h"
#include "engine/scenario/workload.h"
#include "views/portable/page/page_request.h"

#include <algorithm>

namespace ringside {

namespace {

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

PageRun readPageRun(const std::string& file, const std::function<bool()>& goesOn,
    bool withServerLinks, const SceneContext& context) {
    RunReader reader(file,
        !supports(RunReader(file, RowsRead::AllButMessages).scenario(), Capability::BuiltInMessages)
            ? RowsRead::All
            : RowsRead::AllButMessages);
    PageRun run;
    run.file = file;
    run.store.begin(reader.scenario());
    run.store.setHead(reader.scenario(), reader.host());
    run.annotator = FrameAnnotator(reader.scenario(), context);
    run.contributions.begin(reader.scenario());
    if (supports(run.scenario(), Capability::BuiltInMessages))
        for (const Link& link : linksOf(run.scenario()))
            run.links.insert(link);
    readBatches(reader, [&](const RunBatch& batch) {
        if (!goesOn())
            throw PageStopped();
        run.store.append(batch);
        run.annotator.add(batch);
        run.contributions.add(batch);
        for (const MessageEvent& message : batch.messages)
            run.links.insert({message.from, message.to});
        for (const CallEvent& call : batch.calls)
            if (call.peer != noRank && call.peer != call.node && !isCollective(call.kind))
                run.links.insert(call.kind == CallKind::Send ? Link{call.node, call.peer}
                                                             : Link{call.peer, call.node});
    });
    if (withServerLinks && serverCount(run.scenario()) > 0)
        run.receivingWaits = readReceivingWaits(file, goesOn);
    if (const auto& end = run.store.end();
        end && (end->topic == Topic::CodeFailed || end->topic == Topic::CodeDeadlock))
        addUnfinishedStep(run);
    return run;
}

} // namespace ringside
