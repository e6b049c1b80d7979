// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/explain/run_events.h"

#include "engine/record/record.h"

#include <algorithm>
#include <limits>

namespace ringside {

RunEvents::RunEvents(const Scenario& scenario)
    : m_workers(scenario.cluster.workers)
    , m_stepsPerRound(localStepCount(scenario.architecture))
    , m_path(m_workers + serverCount(scenario)) { }

void RunEvents::message(const MessageEvent& event) {
    m_path.message(event);
    ++m_messages;
}

RunEvents::StepSum* RunEvents::at(std::vector<StepSum>& sums, Step step) {
    constexpr Step most = 10'000'000; // no record has more; a damaged one may claim to
    if (step < 0 || step > most)
        return nullptr;
    if (step >= Step(sums.size()))
        sums.resize(std::size_t(step) + 1);
    return &sums[std::size_t(step)];
}

void RunEvents::step(const StepEvent& event) {
    StepSum* sum = at(m_steps, event.step);
    if (!sum)
        return;
    const double seconds = (event.computeEnd - event.computeBegin).seconds();
    m_computeSeconds += seconds;
    ++m_gradients;
    ++sum->workers;
    sum->computeSeconds += seconds;
    if (sum->last == noRank || event.done > sum->done) {
        sum->done = event.done;
        sum->last = event.node;
    }
}

/// A round ends for those that wait for it: who computes meanwhile takes its result later.
void RunEvents::contribution(const ContributionEvent& event) {
    StepSum* sum = at(m_rounds, event.round);
    if (!sum)
        return;
    ++sum->workers;
    if (event.arrived && !event.lost && (sum->last == noRank || event.delivered > sum->done)) {
        sum->done = event.delivered;
        sum->last = event.worker;
    }
}

StepTimes RunEvents::stepTimes(Step before) {
    StepTimes times;
    times.messages = m_messages;
    times.gradients = m_gradients;
    const StepSum* last = nullptr;
    const bool eager = !m_rounds.empty();
    for (const StepSum& sum : eager ? m_rounds : m_steps) {
        if (sum.workers < m_workers || times.steps >= before)
            break;
        ++times.steps;
        times.meanComputeSeconds += eager ? m_stepsPerRound * m_computeSeconds
                / static_cast<double>(std::max<std::int64_t>(1, m_gradients))
                                          : sum.computeSeconds / sum.workers;
        if (sum.last != noRank && (!last || sum.done >= last->done))
            last = &sum;
    }
    if (last) {
        times.seconds = last->done.seconds();
        times.path = m_path.walk(last->last, Time{}, last->done);
    }
    return times;
}

StepTimes stepTimesOfRecord(const std::string& path, std::int64_t mostMessages) {
    RunReader reader(path);
    RunEvents events(reader.scenario());
    Step complete = std::numeric_limits<Step>::max();
    for (bool more = true; more;) {
        const RunBatch batch = reader.read();
        for (const MessageEvent& message : batch.messages)
            events.message(message);
        for (const StateEvent& state : batch.states)
            events.state(state);
        for (const StepEvent& step : batch.steps)
            events.step(step);
        for (const ContributionEvent& contribution : batch.contributions)
            events.contribution(contribution);
        more = batch.more;
        if (more && events.messages() >= mostMessages && !batch.messages.empty()) {
            complete = batch.messages.back().step; // some of this one are still to be read
            more = false;
        }
    }
    StepTimes times = events.stepTimes(complete);
    if (times.steps < 1)
        throw FileError(phrase("%1 contains no step that all workers have finished.", {path}));
    return times;
}

} // namespace ringside
