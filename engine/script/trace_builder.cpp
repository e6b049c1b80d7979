// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/trace_builder.h"

#include <algorithm>
#include <deque>
#include <limits>
#include <set>
#include <utility>

namespace ringside::script {

namespace {

using Calls = std::vector<ScriptCall>;
using RankBodies = std::vector<std::vector<const Calls*>>; ///< by rank and step

/// Calls and messages of all ranks, which bound the size of the run file.
constexpr std::int64_t maxEvents = 2'000'000;
/// Calls in distinct steps, which must fit into a scenario.
constexpr std::int64_t maxDistinctCalls = 40'000;

std::int64_t storedSize(const ScriptCall& call) {
    return 1 + std::ssize(call.splits) / 8;
}

std::int64_t storedSize(const Calls& calls) {
    std::int64_t size = 0;
    for (const ScriptCall& call : calls)
        size += storedSize(call);
    return size;
}

struct ByValue {
    bool operator()(const Calls* one, const Calls* other) const { return *one < *other; }
};

/// How many of each rank's first bodies fit into a scenario.
std::size_t bodiesThatFit(const RankBodies& ranks) {
    std::set<const Calls*, ByValue> distinct;
    std::int64_t size = 0;
    const std::size_t most = std::ranges::max(ranks, {}, &RankBodies::value_type::size).size();
    for (std::size_t step = 0; step < most; ++step) {
        for (const auto& bodies : ranks)
            if (step < bodies.size() && distinct.insert(bodies[step]).second)
                size += storedSize(*bodies[step]);
        if (size > maxDistinctCalls)
            return step;
    }
    return most;
}

Calls firstCalls(const Calls& calls, std::int64_t size) {
    Calls first;
    for (const ScriptCall& call : calls) {
        size -= storedSize(call);
        if (size >= 0)
            first.push_back(call);
    }
    return first;
}

/// Numbers the bodies and the groups in the order of their first use.
ScriptTrace numbered(const RankBodies& ranks, const std::vector<std::vector<Rank>>& groups) {
    ScriptTrace trace;
    std::map<const Calls*, int, ByValue> bodyIndices;
    std::map<int, int> groupIndices;
    const auto addBody = [&](Calls calls) {
        for (ScriptCall& call : calls) {
            if (!call.isRequest())
                continue;
            const auto [entry, isNew] = groupIndices.emplace(call.group, groupIndices.size());
            if (isNew)
                trace.groups.push_back(groups[static_cast<std::size_t>(call.group)]);
            call.group = entry->second;
        }
        trace.bodies.push_back(std::move(calls));
    };
    for (const auto& bodies : ranks) {
        std::vector<StepRun>& runs = trace.ranks.emplace_back();
        for (const Calls* body : bodies) {
            const auto [entry, isNew] = bodyIndices.emplace(body, bodyIndices.size());
            if (isNew)
                addBody(*body);
            if (!runs.empty() && runs.back().body == entry->second)
                ++runs.back().count;
            else
                runs.push_back({entry->second});
        }
    }
    return trace;
}

} // namespace

TraceBuilder::TraceBuilder(int workers)
    : m_ranks(static_cast<std::size_t>(workers)) { }

const TraceBuilder::Body* TraceBuilder::intern(RankCalls& rank, Body body) {
    const auto [entry, isNew] = rank.bodies.insert(std::move(body));
    rank.storedCalls += isNew ? storedSize(*entry) : 0;
    return &*entry;
}

void TraceBuilder::add(Rank rank, const ScriptCall& call, int messages) {
    RankCalls& own = m_ranks[static_cast<std::size_t>(rank)];
    own.events += 1 + messages;
    own.isFull = own.isFull || own.events > maxEvents / std::ssize(m_ranks)
        || own.storedCalls > 2 * maxDistinctCalls;
    if (own.isFull)
        return;
    own.current.push_back(call);
    own.requests += call.isRequest() ? 1 : 0;
}

void TraceBuilder::endStep(Rank rank, Step replaced) {
    RankCalls& own = m_ranks[static_cast<std::size_t>(rank)];
    replaced = std::clamp<Step>(replaced, 0, own.finished);
    own.finished += 1 - replaced;
    own.isFull = own.isFull || ++own.events > maxEvents / std::ssize(m_ranks);
    if (own.isFull)
        return;
    Body body;
    for (auto step = own.steps.end() - replaced; step != own.steps.end(); ++step)
        body.insert(body.end(), (*step)->begin(), (*step)->end());
    body.insert(body.end(), own.current.begin(), own.current.end());
    own.steps.resize(own.steps.size() - static_cast<std::size_t>(replaced));
    own.steps.push_back(intern(own, std::move(body)));
    own.current.clear();
    own.partnerSteps.clear();
    own.firstRequest = own.requests;
}

void TraceBuilder::notePartner(Rank rank, std::int64_t request, Step step) {
    RankCalls& own = m_ranks[static_cast<std::size_t>(rank)];
    if (request >= own.firstRequest && request < own.requests)
        own.partnerSteps[request] = step;
}

void TraceBuilder::blockOn(Rank rank, Rank peer) {
    if (RankCalls& own = m_ranks[static_cast<std::size_t>(rank)]; !own.isFull)
        own.current.back().peer = peer;
}

std::vector<TraceBuilder::Body> TraceBuilder::splitRest(const RankCalls& rank, Step steps) {
    std::vector<Body> bodies(1);
    std::int64_t request = rank.firstRequest;
    for (const ScriptCall& call : rank.current) {
        const auto partner
            = call.isRequest() ? rank.partnerSteps.find(request++) : rank.partnerSteps.end();
        while (partner != rank.partnerSteps.end()
            && std::ssize(rank.steps) + std::ssize(bodies) <= std::min(partner->second, steps))
            bodies.emplace_back();
        bodies.back().push_back(call);
    }
    return bodies;
}

ScriptTrace TraceBuilder::build(
    const std::vector<std::vector<Rank>>& groups, std::optional<ScriptFailure> failure) const {
    std::size_t steps = 1, complete = std::numeric_limits<std::size_t>::max();
    for (const RankCalls& rank : m_ranks)
        steps = std::max(steps, rank.steps.size());
    std::deque<Body> storage(1); // the first is empty
    RankBodies ranks;
    for (const RankCalls& rank : m_ranks) {
        auto& bodies = ranks.emplace_back(rank.steps);
        for (Body& body : splitRest(rank, static_cast<Step>(steps)))
            bodies.push_back(&storage.emplace_back(std::move(body)));
        if (rank.isFull)
            complete = std::min(complete, bodies.size() - 1);
        else if (!failure)
            bodies.resize(steps + 1, &storage.front());
    }
    complete = std::min(complete, bodiesThatFit(ranks));
    const bool isTruncated
        = std::ranges::any_of(ranks, [&](const auto& bodies) { return bodies.size() > complete; });
    for (auto& bodies : ranks) {
        if (!isTruncated)
            break;
        if (complete == 0)
            bodies.front() = &storage.emplace_back(
                firstCalls(*bodies.front(), maxDistinctCalls / std::ssize(ranks)));
        bodies.resize(std::max<std::size_t>(complete, 1), &storage.front());
        bodies.push_back(&storage.front());
    }
    ScriptTrace trace = numbered(ranks, groups);
    if (failure && isTruncated)
        failure->step = std::min(failure->step, trace.steps() - 1);
    trace.failure = std::move(failure);
    trace.isTruncated = isTruncated;
    return trace;
}

} // namespace ringside::script
