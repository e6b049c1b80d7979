// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulated/step_pattern.h"

#include "engine/scenario/cluster/stragglers.h"
#include "engine/sim/simulation.h"
#include "engine/strategies/run_plan.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace ringside {

namespace {

/// The states and the sent messages of one node.
class NodeTrace {
public:
    void add(const StateEvent& event) {
        m_states.push_back(event);
        if (event.state == NodeState::Compute)
            m_stepStarts.try_emplace(event.step, event.at);
    }
    void add(const MessageEvent& event) { m_sent.push_back(event); }

    /// The last step that the node began.
    Step lastStep() const { return m_stepStarts.empty() ? 0 : m_stepStarts.rbegin()->first; }

    /// From the first computation of one step to that of a later one.
    StepPattern between(Step first, Step last) const {
        StepPattern pattern;
        const auto begin = m_stepStarts.find(first), end = m_stepStarts.find(last);
        if (begin == m_stepStarts.end() || end == m_stepStarts.end()
            || end->second <= begin->second)
            return pattern;
        const Window window{begin->second, end->second};
        for (auto step = begin; step != end; ++step)
            pattern.stepStarts.push_back(window.shareAt(step->second));
        addStates(pattern, window);
        addMessages(pattern, window, static_cast<double>(last - first));
        return pattern;
    }

private:
    struct Window {
        Time begin, end;
        double shareAt(Time at) const {
            return std::clamp((at - begin).seconds() / (end - begin).seconds(), 0.0, 1.0);
        }
    };

    void addStates(StepPattern& pattern, const Window& window) const {
        for (std::size_t index = 0; index + 1 < m_states.size(); ++index) {
            const NodeState state = m_states[index].state;
            const StepPattern::Span span{window.shareAt(m_states[index].at),
                window.shareAt(m_states[index + 1].at),
                state == NodeState::Update ? NodeState::Compute : state};
            if (span.until <= span.from)
                continue;
            (span.state == NodeState::Compute       ? pattern.computing
                    : span.state == NodeState::Send ? pattern.sending
                                                    : pattern.waiting) += span.until - span.from;
            if (!pattern.spans.empty() && pattern.spans.back().state == span.state)
                pattern.spans.back().until = span.until;
            else
                pattern.spans.push_back(span);
        }
    }

    /// Messages that are queued together for different receivers make one hop.
    void addMessages(StepPattern& pattern, const Window& window, double steps) const {
        std::map<Time, Rank> firstReceivers;
        for (const MessageEvent& message : m_sent) {
            const Time sent = message.delivered - (message.firstBit - message.start);
            for (const StepPattern::Span& span : pattern.spans)
                if (const double from = std::max(span.from, window.shareAt(message.start)),
                    until = std::min(span.until, window.shareAt(sent));
                    span.state == NodeState::Compute && from < until)
                    pattern.hiddenSends.push_back({from, until, NodeState::Send});
            if (message.queued <= window.begin || message.queued > window.end
                || info(message.kind).mark == Mark::Triangle)
                continue;
            if (firstReceivers.try_emplace(message.queued, message.to).first->second == message.to)
                pattern.hopStarts.push_back(window.shareAt(message.start));
            pattern.bytes += message.bytes.value / steps;
        }
    }

    std::vector<StateEvent> m_states;
    std::vector<MessageEvent> m_sent;
    std::map<Step, Time> m_stepStarts;
};

class WorkerTraces final : public TraceSink {
public:
    explicit WorkerTraces(const Scenario& scenario)
        : m_workers(static_cast<std::size_t>(scenario.cluster.workers)) { }
    void message(const MessageEvent& event) override { add(event.from, event); }
    void state(const StateEvent& event) override { add(event.node, event); }
    void step(const StepEvent& /*event*/) override { }
    void snapshot(const Snapshot& /*part*/) override { }
    const NodeTrace& of(Rank worker) const { return m_workers[static_cast<std::size_t>(worker)]; }

private:
    template <typename Event>
    void add(Rank node, const Event& event) {
        if (node < std::ssize(m_workers))
            m_workers[static_cast<std::size_t>(node)].add(event);
    }

    std::vector<NodeTrace> m_workers;
};

Rank longestSender(const Scenario& scenario, const std::vector<NodeAccount>& accounts) {
    constexpr double tolerance = 1.02; // so that equal workers are represented by the first
    std::vector<Rank> slower = slowerWorkers(scenario);
    if (std::ssize(slower) == scenario.cluster.workers)
        slower.clear();
    Rank longest = noRank;
    const auto secondsOf = [&accounts](Rank worker) {
        return accounts[static_cast<std::size_t>(worker)].exposedCommunication.seconds();
    };
    for (Rank worker = 0; worker < scenario.cluster.workers; ++worker)
        if (std::ranges::count(slower, worker) == 0
            && (longest == noRank || secondsOf(worker) > tolerance * secondsOf(longest)))
            longest = worker;
    return longest;
}

StepPattern withoutEvents(StepPattern means) {
    const double sent = means.computing + means.sending;
    means.spans = {{0, means.computing, NodeState::Compute},
        {means.computing, sent, NodeState::Send}, {sent, sent + means.waiting, NodeState::Wait}};
    means.hiddenSends.clear();
    means.stepStarts.clear();
    means.hopStarts.clear();
    return means;
}

} // namespace

StepPattern simulateStepPattern(Scenario scenario, const PatternOptions& options) {
    constexpr double maxDeviation = 0.02;
    const Step period = localStepCount(scenario.architecture);
    const Step least = std::max(options.shownSteps, period) + 3 * period;
    const Step steps = std::max(least, options.simulatedSteps / period * period);
    scenario.training.steps = steps;
    WorkerTraces traces(scenario);
    const RunPlan plan = planOf(scenario, options.samples, 0);
    Simulation simulation(scenario, plan, nullptr, traces);
    simulation.run(options.keepGoing);

    const Rank worker = longestSender(scenario, simulation.accounts());
    const NodeTrace& trace = traces.of(worker);
    // Workers that do not wait for each other finish at different times, which relieves the rest.
    const Step last = (trace.lastStep() - trace.lastStep() / 4) / period * period;
    StepPattern means = trace.between(
        std::min(std::max(period, last / 4 / period * period), last - period), last);
    means.worker = worker;
    if (options.shownSteps == 0)
        return withoutEvents(means);
    const Step end = std::max(last, options.shownSteps + period);
    StepPattern shown = trace.between(end - options.shownSteps, end);
    if (std::abs(shown.computing - means.computing) > maxDeviation
        || std::abs(shown.sending - means.sending) > maxDeviation)
        return withoutEvents(means);
    shown.worker = worker;
    shown.hasEvents = true;
    return shown;
}

} // namespace ringside
