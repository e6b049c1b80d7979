// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulated/played_speed.h"

#include "engine/base/usable_cores.h"
#include "engine/data/dataset.h"
#include "engine/scenario/cluster/placement.h"
#include "engine/sim/simulation.h"

#include <algorithm>
#include <chrono>
#include <numeric>

namespace ringside {

namespace {

/// A step of many has as many messages as the window can count in a moment.
Step stepsTried(const Scenario& scenario) {
    return scenario.cluster.workers > 64 ? 1 : 4;
}

/// The messages of a simulated run.
class Messages final : public TraceSink {
public:
    void message(const MessageEvent& message) override {
        all.push_back(
            {message.from, message.to, message.start, message.delivered, message.bytes.value});
    }
    void state(const StateEvent&) override { }
    void step(const StepEvent&) override { }
    void snapshot(const Snapshot&) override { }

    std::vector<StepCosts::Sent> all;
};

/// When each step of a simulated run ended, by the clock on the wall.
class StepClock final : public TraceSink {
public:
    void message(const MessageEvent&) override { }
    void state(const StateEvent&) override { }
    void step(const StepEvent&) override { ends.push_back(std::chrono::steady_clock::now()); }
    void snapshot(const Snapshot&) override { }

    std::vector<std::chrono::steady_clock::time_point> ends;
};

/// One worker alone computes one gradient after the other. Of a large one few tell enough.
double gradientSecondsHere(
    const Scenario& scenario, std::int64_t samples, const std::shared_ptr<const Dataset>& train) {
    constexpr double large = 5e7; // weights times samples
    Scenario alone;
    alone.data = scenario.data;
    alone.model = scenario.model;
    alone.seed = scenario.seed;
    alone.training = scenario.training;
    alone.cluster.workers = 1;
    alone.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 1e-3};
    const double size
        = static_cast<double>(parameterCount(scenario.model.layers)) * scenario.training.batch;
    alone.training.steps = size > large ? 3 : 9;
    StepClock clock;
    Simulation(alone, planOf(alone, samples, 0), train, clock).run();
    std::vector<double> seconds;
    for (std::size_t i = 1; i < clock.ends.size(); ++i)
        seconds.push_back(std::chrono::duration<double>(clock.ends[i] - clock.ends[i - 1]).count());
    const auto middle = seconds.begin() + static_cast<std::ptrdiff_t>(seconds.size() / 2);
    std::ranges::nth_element(seconds, middle);
    return *middle;
}

/// When programs on each machine may begin to send: they start to, or have got a message.
std::vector<std::vector<Time>> momentsOf(
    const std::vector<StepCosts::Sent>& messages, const std::vector<int>& places) {
    const int machines = 1 + *std::ranges::max_element(places);
    std::vector<std::vector<Time>> moments(static_cast<std::size_t>(machines));
    const auto on = [&](Rank rank) -> std::vector<Time>& {
        return moments[static_cast<std::size_t>(places[static_cast<std::size_t>(rank)])];
    };
    for (const StepCosts::Sent& message : messages) {
        on(message.from).push_back(message.start);
        on(message.to).push_back(message.delivered);
    }
    for (std::vector<Time>& each : moments)
        std::ranges::sort(each);
    return moments;
}

} // namespace

/// All machines go on as far as they know that no other one can touch them, then tell how far they
/// are. What several tell at once comes in several words, up to the three that the coordinator
/// hands on before it finds more waiting, as counted in runs over two to eight hosts.
Talk StepCosts::talk(const std::vector<int>& places) const {
    Talk talk;
    for (const Sent& message : messages)
        if (places[static_cast<std::size_t>(message.from)]
            != places[static_cast<std::size_t>(message.to)])
            talk.bytes += message.bytes / steps;
    const auto moments = momentsOf(messages, places);
    std::vector<std::size_t> done(moments.size());
    for (;;) {
        Time first = Time::max(), second = Time::max(); // of all machines' next moments
        for (std::size_t i = 0; i < moments.size(); ++i) {
            const Time next = done[i] < moments[i].size() ? moments[i][done[i]] : Time::max();
            second = std::min(second, std::max(first, next));
            first = std::min(first, next);
        }
        if (first == Time::max())
            return talk;
        double gone = 0;
        for (std::size_t i = 0; i < moments.size(); ++i) {
            const std::size_t before = done[i];
            const bool isFirst = before < moments[i].size() && moments[i][before] == first;
            const Time other = isFirst ? second : first;
            const Time end = other == Time::max() ? other : other + std::max(latency, Time{1});
            while (done[i] < moments[i].size() && moments[i][done[i]] < end)
                ++done[i];
            gone += done[i] > before;
        }
        talk.words += std::clamp(gone - 0.5, 1.0, 3.0) / steps;
    }
}

double StepCosts::speed(
    const Talk& talk, double wordSeconds, double byteSeconds, double gradientsOfACore) const {
    constexpr double workOfAWord = 1e-4; // s, measured
    const double wall = talk.words * (wordSeconds + workOfAWord) + talk.bytes * byteSeconds
        + gradientSeconds * gradientsOfACore;
    return wall > 0 ? clusterSeconds / wall : 0;
}

StepCosts stepCosts(const Scenario& original, double measuredSeconds) {
    if (!original.cluster.emulate)
        throw ScenarioError("cluster.emulate",
            phrase("simulation requires an emulated network") + cliOnly(" (cluster.emulate)"));
    Scenario scenario = original;
    clearPlans(scenario);
    scenario.python.reset();
    const Step steps = stepsTried(scenario);
    scenario.training.steps = steps;
    const std::int64_t samples = trainingSamples(scenario);
    const auto train = loadData(scenario, Part::Train);
    if (auto faults = checkAgainstModel(*train, scenario); !faults.empty())
        throw ScenarioError(std::move(faults));
    const double gradient = gradientSecondsHere(scenario, samples, train);
    Messages messages;
    Simulation simulation(scenario,
        planOf(scenario, samples,
            measuredSeconds > 0 ? measuredSeconds : gradient / scenario.training.accumulationSteps),
        nullptr, messages);
    simulation.run();
    const auto count = static_cast<double>(steps);
    const double stepSeconds = simulation.end().seconds() / count;
    const int workersPerReplica = scenario.cluster.workers / replicaCount(scenario);
    return {stepSeconds, gradient / workersPerReplica, std::move(messages.all), count,
        Time::fromSeconds(scenario.cluster.latencyS),
        stepSeconds * static_cast<double>(totalSteps(original, samples))};
}

double gradientsOfACore(const std::vector<int>& places, const std::vector<int>& cores) {
    double most = 0;
    for (std::size_t machine = 0; machine < cores.size(); ++machine) {
        const auto nodes = std::ranges::count(places, static_cast<int>(machine));
        if (nodes > 0)
            most = std::max({most, 1.0, static_cast<double>(nodes) / cores[machine]});
    }
    return most;
}

/// Here nodes tell each other through shared memory.
PlayedSpeeds playedSpeeds(const StepCosts& costs, int nodes, const Players& players) {
    const std::vector<int> places = placeNodes(nodes, players.cores);
    const std::vector<int> one{usableCores()};
    std::vector<int> apart(static_cast<std::size_t>(nodes));
    std::iota(apart.begin(), apart.end(), 0);
    return {costs.speed(costs.talk(places), players.wordSeconds, players.byteSeconds,
                gradientsOfACore(places, players.cores)),
        costs.speed(costs.talk(apart), 0, 0, gradientsOfACore(placeNodes(nodes, one), one))};
}

} // namespace ringside
