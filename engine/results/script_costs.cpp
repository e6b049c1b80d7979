// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/results/script_costs.h"

#include "engine/base/error.h"
#include "engine/reasons/step_parts.h"
#include "engine/scenario/cluster/stragglers.h"
#include "engine/scenario/code/script_trace.h"
#include "engine/scenario/presets/cluster_links.h"
#include "engine/scenario/quantity_text.h"
#include "engine/sim/simulation.h"
#include "engine/strategies/script_edits.h"
#include "engine/strategies/script_matching.h"

#include <algorithm>
#include <array>
#include <limits>
#include <map>
#include <memory>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

namespace ringside {

namespace {

using CallsAndBytes = std::pair<double, double>;

/// The messages and collectives that one line starts. A message belongs to the line of its sender.
struct LineTraffic {
    int line = 0;
    std::set<const ScriptCall*> calls; ///< of all ranks that take part
    std::map<Rank, std::vector<CallsAndBytes>> byStep; ///< after the first
    double roughSeconds = 0; ///< without overlap
};

/// The median step, because DDP rebuilds its buckets in the second. The mean if calls are rarer.
CallsAndBytes typicalStep(std::vector<CallsAndBytes> steps) {
    std::ranges::sort(steps);
    if (const CallsAndBytes median = steps[(steps.size() - 1) / 2]; median.first > 0)
        return median;
    CallsAndBytes mean;
    for (const auto& [calls, bytes] : steps)
        mean = {mean.first + calls / static_cast<double>(steps.size()),
            mean.second + bytes / static_cast<double>(steps.size())};
    return mean;
}

/// The three lines that are most likely to cost most, and are not negligible.
std::vector<LineTraffic> busiestLines(const Scenario& scenario) {
    const ScriptTrace& trace = *scriptOf(scenario);
    const ScriptMatching matching(trace);
    const LinkSpeed link = headlineSpeed(scenario.cluster);
    const Step first = trace.steps() > 1 ? 1 : 0;
    const auto steps = static_cast<std::size_t>(trace.steps() - first);
    std::map<int, LineTraffic> byLine;
    for (Rank rank = 0; rank < trace.workers(); ++rank)
        for (std::size_t request = 0; request < matching.requests(rank); ++request) {
            const ScriptOperation* operation = matching.of(rank, request);
            if (!operation || operation->parts.front().rank != rank)
                continue;
            const ScriptOperation::Part& start = operation->parts.front();
            LineTraffic& traffic
                = byLine.try_emplace(start.call->line, LineTraffic{start.call->line}).first->second;
            for (const ScriptOperation::Part& part : operation->parts)
                traffic.calls.insert(part.call);
            if (start.step < first || start.step >= trace.steps())
                continue;
            auto& [calls, bytes] = traffic.byStep.try_emplace(rank, steps)
                                       .first->second[static_cast<std::size_t>(start.step - first)];
            calls += 1;
            bytes += start.call->bytes();
            traffic.roughSeconds += static_cast<double>(operation->parts.size() - 1) * link.latencyS
                + 8 * start.call->bytes() / link.bandwidthBitsPerS;
        }
    std::vector<LineTraffic> lines;
    for (auto& [line, traffic] : byLine)
        if (!traffic.byStep.empty())
            lines.push_back(std::move(traffic));
    std::ranges::stable_sort(lines, std::greater(), &LineTraffic::roughSeconds);
    while (lines.size() > 3
        || (lines.size() > 1 && lines.back().roughSeconds < lines.front().roughSeconds / 100))
        lines.pop_back();
    return lines;
}

/// A send that nobody receives completes at once, so the waits of these calls need no change.
Scenario withoutTraffic(Scenario scenario, const LineTraffic& traffic) {
    const ScriptTrace& original = *scriptOf(scenario);
    auto trace = std::make_shared<ScriptTrace>(original);
    for (std::size_t body = 0; body < original.bodies.size(); ++body)
        for (std::size_t i = 0; i < original.bodies[body].size(); ++i)
            if (traffic.calls.contains(&original.bodies[body][i]))
                trace->bodies[body][i]
                    = {.kind = CallKind::Send, .peer = 0, .tag = std::numeric_limits<int>::max()};
    if (scenario.python)
        scenario.python->trace = trace;
    return scenario;
}

Scenario withoutLatency(Scenario scenario) {
    ClusterSettings& cluster = scenario.cluster;
    cluster.latencyS = cluster.betweenRacks.latencyS = cluster.jitterS = 0;
    for (NodeOverride& node : cluster.nodes)
        node.latencyS = node.jitterS = std::nullopt;
    for (MachineSettings& machine : cluster.machines)
        machine.latencyS.reset();
    return scenario;
}

class ScriptCosts {
public:
    ScriptCosts(const Scenario& scenario, const ScriptStepTimer& timer)
        : m_scenario(withFirstSteps(scenario))
        , m_device(scenario.cluster.gpu.value_or(GpuSettings()))
        , m_timer(timer) { }

    bool hasFailed = false;

    ScriptCost largest() {
        using Kind = RunVerdict::Kind;
        const double step = secondsOf(m_scenario);
        const Scenario equal = withEqualWork(m_scenario);
        const Scenario ideal = withFreeLinks(withoutStragglers(withoutLoading(equal)));
        const std::array<std::pair<Kind, double>, 4> costs{
            {{Kind::Communication, step - secondsOf(withFreeLinks(m_scenario))},
                {Kind::UnequalWork, step - secondsOf(equal)},
                {Kind::Loading, step - secondsOf(withoutLoading(m_scenario))},
                {Kind::Bubble, secondsOf(ideal) - scriptStepCompute(*scriptOf(ideal), m_device)}}};
        const auto [kind, seconds] = std::ranges::max(costs, {}, &std::pair<Kind, double>::second);
        ScriptCost cost{kind, step > 0 ? seconds / step : 0, {}};
        if (kind == Kind::Communication && seconds > 0)
            explainCommunication(cost.details, step, seconds);
        else if (kind != Kind::Loading)
            nameBusiestRank(cost.details);
        return cost;
    }

private:
    double secondsOf(const Scenario& variant) {
        const std::optional<double> seconds = m_timer(variant);
        hasFailed = hasFailed || !seconds;
        return seconds.value_or(0);
    }

    void explainCommunication(RunVerdict::Script& details, double step, double cost) {
        using enum RunVerdict::Script::Limit;
        const double latencyShare = (step - secondsOf(withoutLatency(m_scenario))) / cost;
        details.limit = latencyShare > 2.0 / 3 ? Latency
            : latencyShare < 1.0 / 3           ? Bandwidth
                                               : Both;
        const std::vector<LineTraffic> lines = busiestLines(m_scenario);
        double least = std::numeric_limits<double>::infinity();
        for (const LineTraffic& traffic : lines) {
            // A call also makes ranks wait for each other, which is not the network's cost.
            const Scenario without = withoutTraffic(m_scenario, traffic);
            const double remaining
                = lines.size() == 1 ? 0 : secondsOf(without) - secondsOf(withFreeLinks(without));
            if (remaining >= least)
                continue;
            least = remaining;
            details.line = traffic.line;
            CallsAndBytes most;
            for (const auto& [rank, steps] : traffic.byStep)
                most = std::max(most, typicalStep(steps));
            std::tie(details.calls, details.bytes) = most;
        }
    }

    void nameBusiestRank(RunVerdict::Script& details) const {
        constexpr double notablyMore = 1.1;
        const std::vector<double> seconds
            = scriptStepComputeByRank(*scriptOf(withoutLoading(m_scenario)), m_device);
        const auto [least, most] = std::ranges::minmax_element(seconds);
        if (*most > notablyMore * *least)
            details = {
                .busiest = static_cast<Rank>(std::ranges::find(seconds, *most) - seconds.begin()),
                .busiestSeconds = *most,
                .leastSeconds = *least};
    }

    Scenario m_scenario;
    GpuSettings m_device;
    const ScriptStepTimer& m_timer;
};

/// By rank, when it started each of its requests.
class RequestTimes final : public TraceSink {
public:
    std::map<Rank, std::vector<Time>> starts;

    void call(const CallEvent& event) override {
        if (isCommunication(event.kind) && !event.waits)
            starts[event.node].push_back(event.at);
    }
    void message(const MessageEvent&) override { }
    void state(const StateEvent&) override { }
    void step(const StepEvent&) override { }
    void snapshot(const Snapshot&) override { }
};

} // namespace

std::optional<ScriptCost> largestScriptCost(
    const Scenario& scenario, const ScriptStepTimer& timer) {
    ScriptCosts costs(scenario, timer);
    const ScriptCost cost = costs.largest();
    return costs.hasFailed ? std::nullopt : std::optional(cost);
}

double scriptStepSeconds(const Scenario& scenario, const std::function<bool()>& keepGoing) {
    if (scriptOf(scenario)->failure)
        throw ScenarioError("", phrase("The script has failed, so it has no step time to improve"));
    RunRow run;
    run.samples = knownSampleCount(scenario).value_or(0);
    Counterfactuals replays(keepGoing);
    if (const Counterfactual* replay = replays.of(scenario, run))
        return replay->steadyStepSeconds();
    if (keepGoing && !keepGoing())
        throw RunStopped();
    throw ScenarioError("", phrase("The script cannot be replayed on this cluster"));
}

std::string lateBarrierText(const Scenario& scenario) {
    const ScriptTrace& trace = *scriptOf(scenario);
    const auto isMonitored = [](const ScriptCall& call) { return call.timeoutSeconds > 0; };
    if (trace.failure || std::ranges::none_of(trace.bodies, [&](const auto& body) {
            return std::ranges::any_of(body, isMonitored);
        }))
        return {};
    RequestTimes times;
    Simulation(
        scenario, planOf(scenario, knownSampleCount(scenario).value_or(0), 0), nullptr, times)
        .run();
    const ScriptMatching matching(trace);
    for (Rank rank = 0; rank < trace.workers(); ++rank)
        for (std::size_t request = 0; request < matching.requests(rank); ++request) {
            const ScriptOperation* barrier = matching.of(rank, request);
            if (!barrier || barrier->parts.front().rank != rank
                || !isMonitored(*barrier->parts.front().call))
                continue;
            const ScriptCall& call
                = *barrier->parts.front().call; // the first member waits for the others
            for (const ScriptOperation::Part& part : barrier->parts)
                if (const double delay
                    = (times.starts[part.rank][part.request] - times.starts[rank][request])
                        .seconds();
                    delay > call.timeoutSeconds)
                    return "rank " + std::to_string(part.rank)
                        + " reaches the monitored_barrier of line " + std::to_string(call.line)
                        + ' ' + timeText(delay) + " after rank " + std::to_string(rank)
                        + ", whose timeout is " + timeText(call.timeoutSeconds)
                        + ". gloo raises an error there.";
        }
    return {};
}

} // namespace ringside
