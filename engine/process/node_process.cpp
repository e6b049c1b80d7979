// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/process/node_process.h"

#include "engine/base/processor_time.h"
#include "engine/process/clocked_generation.h"
#include "engine/process/coupled_generation.h"
#include "engine/scenario/cluster/topology.h"
#include "engine/scenario/schema/scenario_json.h"

#include "engine/base/usable_cores.h"
#include "engine/data/shared_dataset.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/code/python_code.h"
#include "engine/scenario/partition/parallel_grid.h"
#include "engine/scenario/schema/json_text.h"
#include "engine/strategies/gradient_counter.h"
#include "engine/strategies/optimizer.h"
#include "engine/strategies/round_watch.h"
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>

#include <algorithm>
#include <limits>

namespace ringside {

void to_json(nlohmann::json& json, const Scenario& scenario) {
    json = scenarioToText(scenario, -1);
}
void from_json(const nlohmann::json& json, Scenario& scenario) {
    scenario = scenarioFromJson(json.get<std::string>());
}
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Reach, machine, address, coordinator, encrypted)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(NodeConfiguration, directory, nonce, rank, samples, version,
    start, incarnation, coupled, shares, reach, scenario, sharedData)

namespace {
/// Floats after the gradient in an eager allreduce: contributor count, round watch, gradient count.
constexpr std::uint32_t maxEagerMetadata
    = 1 + std::tuple_size_v<RoundWatch::Numbers> + GradientCounter::payloadSize;
} // namespace

std::uint32_t mostValues(const Scenario& scenario) {
    if (scenario.python)
        return maxPythonValues;
    const ArchitectureKind kind = scenario.architecture.kind;
    const std::int64_t parameters = parameterCount(scenario.model.layers);
    if (splitsModel(kind)) { // the activations of a micro-batch can outnumber the parameters
        const std::span widths = std::span(scenario.model.layers).subspan(1);
        const std::int64_t activations = std::int64_t{std::ranges::max(widths)}
            * (scenario.training.batch / gridOf(scenario).microbatches);
        return static_cast<std::uint32_t>(std::clamp<std::int64_t>(
            activations, parameters, std::numeric_limits<std::uint32_t>::max()));
    }
    const std::size_t restartState
        = outlivesWorkers(kind) ? serializedStateSize(scenario.training, parameters) : 0;
    return std::max(static_cast<std::uint32_t>(restartState),
        static_cast<std::uint32_t>(parameters) + (isEager(kind) ? maxEagerMetadata : 0));
}

namespace {

FrameLimits limitsOf(const NodeConfiguration& configuration) {
    const Scenario& scenario = configuration.scenario;
    return {configuration.nonce, scenario.cluster.workers + serverCount(scenario),
        mostValues(scenario)};
}

/// Whether each node has a processor to itself.
bool haveProcessors(const NodeConfiguration& configuration) {
    const Scenario& scenario = configuration.scenario;
    const int nodes = scenario.cluster.workers + serverCount(scenario);
    return configuration.reach.address.empty() && nodes <= usableCores();
}

/// 90th percentile of the times of some gradients.
double typicalSeconds(std::vector<double> times) {
    std::sort(times.begin(), times.end());
    return times[times.size() * 9 / 10];
}

} // namespace

std::string toJson(const NodeConfiguration& configuration) {
    return jsonText(nlohmann::json(configuration));
}

NodeConfiguration nodeConfigurationFromJson(std::string_view text) {
    try {
        const NodeConfiguration configuration = parsedJson(text);
        const int nodes
            = configuration.scenario.cluster.workers + serverCount(configuration.scenario);
        if (configuration.rank < 0 || configuration.rank >= nodes)
            throw Error("rank " + std::to_string(configuration.rank)
                + " is not one of the scenario's " + std::to_string(nodes) + " nodes");
        return configuration;
    } catch (const nlohmann::json::exception&) {
        throw Error("this program is started by ringside-cli and cannot be used on its own: it "
                    "expects a node configuration on standard input");
    }
}

NodeProcess::NodeProcess(
    NodeConfiguration configuration, std::string version, std::shared_ptr<const UserCode> userCode)
    : m_configuration(std::move(configuration))
    , m_version(std::move(version))
    , m_userCode(std::move(userCode))
    , m_endpoint(m_configuration.directory, m_configuration.rank, limitsOf(m_configuration),
          m_configuration.incarnation, m_configuration.reach) {
    prctl(PR_SET_TIMERSLACK, 1UL); // the default adds 50 us to every wait
    for (const int descriptor : m_endpoint.descriptors())
        m_waiter.add(descriptor);
    if (m_configuration.shares)
        m_endpoint.share(inheritedBoard);
    if (!m_configuration.coupled)
        return;
    const Scenario& scenario = m_configuration.scenario;
    m_coupling.emplace(m_configuration.directory, m_configuration.rank,
        scenario.cluster.workers + serverCount(scenario), inheritedBoard);
    m_waiter.add(m_coupling->descriptor());
}

int NodeProcess::run() {
    if (m_configuration.version != m_version)
        throw Error("this node is version " + m_version + ", but the coordinator is version "
            + m_configuration.version);
    m_endpoint.sendControl(HelloMessage{m_configuration.nonce, m_configuration.rank, getpid(),
        m_version, controlProtocol, std::string(nn::mathsVariant()), m_endpoint.contact()});

    m_train = mapSharedDataset(m_configuration.sharedData);
    if (!m_train)
        m_train = loadData(m_configuration.scenario, Part::Train);
    if (!m_configuration.start.empty())
        m_start = std::make_shared<TrainingStart>(readTrainingStart(
            m_configuration.start, parameterCount(m_configuration.scenario.model.layers)));
    while (!m_exit) {
        m_sentControl = false;
        while (drainSockets()) { }
        const bool more = m_generation && m_generation->advance();
        sendReports();
        if (m_generation && (m_stopping || (!m_saidFinal && m_generation->over())))
            endGeneration();
        if (std::exchange(m_stopping, false)) {
            m_sentControl = true;
            m_endpoint.sendControl(StoppedMessage{m_nextSequence});
        }
        if (more || m_sentControl || m_exit)
            continue;
        if (m_generation) {
            m_generation->sleep(m_waiter);
        } else {
            m_waiter.waitFor(1000);
            lookForPeers();
        }
    }
    m_endpoint.finish();
    return 0;
}

/// True: there may be more. What answers orders may have taken the sign that others wait.
bool NodeProcess::drainSockets() {
    bool obeyed = false;
    while (const auto order = m_endpoint.receiveControl()) {
        obeyed = true;
        obey(*order);
    }
    constexpr int framesAtOnce = 32;
    for (int i = 0; i < framesAtOnce; ++i) {
        const auto frame = m_endpoint.receiveData();
        if (!frame)
            return obeyed;
        take(*frame);
    }
    if (m_generation) // events may be due by now: those come first
        m_generation->advance();
    return true;
}

void NodeProcess::obey(const CoordinatorMessage& order) {
    if (const auto* connect = std::get_if<ConnectMessage>(&order))
        connectPeers(*connect);
    else if (const auto* again = std::get_if<ReconnectMessage>(&order))
        reconnect(*again);
    else if (const auto* clock = std::get_if<ClockMessage>(&order))
        follow(*clock);
    else if (std::holds_alternative<CalibrateMessage>(order))
        calibrate();
    else if (const auto* start = std::get_if<StartMessage>(&order))
        begin(*start);
    else if (const auto* change = std::get_if<ChangeMessage>(&order))
        this->change(*change);
    else if (const auto* halt = std::get_if<HaltMessage>(&order))
        m_generation ? m_generation->order(*halt) : void();
    else if (const auto* depart = std::get_if<DepartMessage>(&order))
        m_generation ? m_generation->order(*depart) : void();
    else if (const auto* end = std::get_if<EndMessage>(&order))
        m_generation ? m_generation->order(*end) : void();
    else if (const auto* giveUp = std::get_if<GiveUpMessage>(&order))
        m_generation ? m_generation->order(*giveUp) : void();
    else if (const auto* lost = std::get_if<LostMessage>(&order))
        m_generation ? m_generation->lose(lost->dead) : void();
    else if (std::holds_alternative<HeardMessage>(order))
        m_generation ? m_generation->heard() : void();
    else if (const auto* pause = std::get_if<PauseMessage>(&order))
        m_generation ? m_generation->pause(pause->atNanoseconds) : void();
    else if (const auto* goOn = std::get_if<ContinueMessage>(&order))
        m_generation ? m_generation->resume(goOn->shiftNanoseconds) : void();
    else if (std::holds_alternative<StopMessage>(order))
        m_stopping = true;
    else if (std::holds_alternative<ExitMessage>(order))
        m_exit = true;
}

void NodeProcess::connectPeers(const ConnectMessage& connect) {
    const auto times = [](const std::vector<Rank>& ranks, Rank rank) {
        return static_cast<int>(std::ranges::count(ranks, rank));
    };
    for (const Contact& contact : connect.contacts)
        m_endpoint.admit(contact);
    for (const Link& link : connectionsOf(m_configuration.scenario)) {
        if (link.from == m_configuration.rank && times(connect.absent, link.to) == 0)
            m_endpoint.connect(link.to, times(connect.restarted, link.to),
                connect.contacts.at(static_cast<std::size_t>(link.to)));
        m_edgesExpected += link.to == m_configuration.rank && times(connect.absent, link.from) == 0;
    }
    if (m_coupling && m_configuration.incarnation > 0) // the others stand still
        m_coupling->coupling().takeOver();
    m_connected = true;
    m_lookForPeersAt = monotonicNanoseconds() + 5'000'000'000;
    sayReadyWhenOpen();
}

/// If the run has not begun by then, a firewall may let others through and not this node.
void NodeProcess::lookForPeers() {
    if (m_lookForPeersAt == 0 || monotonicNanoseconds() < m_lookForPeersAt)
        return;
    m_lookForPeersAt = 0;
    const int workers = m_configuration.scenario.cluster.workers;
    const std::string peer = m_endpoint.unreachablePeer(workers);
    if (!peer.empty())
        m_endpoint.sendControl(FailedMessage{
            {.text = nodeName(m_configuration.rank, workers) + " cannot reach " + peer}});
}

void NodeProcess::reconnect(const ReconnectMessage& again) {
    m_endpoint.admit(again.contact);
    for (const Link& link : connectionsOf(m_configuration.scenario))
        if (link == Link{m_configuration.rank, again.rank})
            m_endpoint.connect(again.rank, again.incarnation, again.contact);
    if (m_generation)
        m_generation->meetAgain(again.rank);
}

void NodeProcess::sayReadyWhenOpen() {
    if (!m_connected || m_saidReady || m_edgesOpen < m_edgesExpected)
        return;
    m_saidReady = true;
    m_sentControl = true;
    m_endpoint.sendControl(ReadyMessage{});
}

/// Where nodes are coupled nobody else's work counts, so the processor's time does; else all
/// compute at once, as they will, and share processors with each other and with strangers.
void NodeProcess::calibrate() {
    const auto seconds = [this] {
        return m_coupling ? threadSeconds() : static_cast<double>(monotonicNanoseconds()) * 1e-9;
    };
    constexpr std::int64_t budget = 300'000'000; // ns
    constexpr std::size_t fewest = 10, most = 400;
    const Scenario& scenario = m_configuration.scenario;
    nn::Mlp network(networkShape(scenario), scenario.training.batch);
    Sampler sampler(
        m_train->samples, replicaCount(scenario), scenario.training.batch, scenario.seed);
    std::vector<float> weights = initialWeights(scenario), gradient(weights.size());
    Rows rows;
    std::vector<double> times;
    const std::int64_t begin = monotonicNanoseconds();
    while (
        times.size() < fewest || (times.size() < most && monotonicNanoseconds() - begin < budget)) {
        const double before = seconds();
        m_train->gather(sampler.batch(static_cast<Step>(times.size()) % sampler.stepsPerEpoch(),
                            gridOf(scenario).positionOf(m_configuration.rank).replica),
            rows);
        network.gradient(
            weights, {scenario.training.batch, rows.inputs, rows.labels, rows.targets}, gradient);
        if (!nn::allFinite(gradient))
            break;
        times.push_back(seconds() - before);
    }
    m_sentControl = true;
    m_endpoint.sendControl(CalibratedMessage{times.empty() ? 0 : typicalSeconds(times)});
}

void NodeProcess::begin(const StartMessage& start) {
    RunPlan plan
        = planOf(m_configuration.scenario, m_configuration.samples, start.measuredSeconds, m_start);
    plan.userCode = m_userCode;
    plan.native = !m_coupling;
    const GenerationSetup setup{
        m_configuration.scenario, plan, m_train, m_configuration.rank, m_endpoint, start, m_leader};
    if (m_coupling)
        m_generation = std::make_unique<CoupledGeneration>(setup, m_coupling->coupling());
    else
        m_generation = std::make_unique<ClockedGeneration>(setup);
    if (!m_coupling && haveProcessors(m_configuration))
        m_waiter.lookFirst();
    m_waiter.add(m_generation->computeDescriptor());
    replayEarlyFrames();
}

void NodeProcess::follow(const ClockMessage& clock) {
    m_leader = {clock.here, clock.there, clock.rate - 1};
    if (m_generation)
        m_generation->follow(m_leader);
}

/// The coordinator has checked the change. A node that was started anew hears of those before when
/// it has no program so far.
void NodeProcess::change(const ChangeMessage& change) {
    Scenario& scenario = m_configuration.scenario;
    if (change.path == "faults") {
        const auto faults = withSetting(scenario, "faults=" + change.value).faults;
        if (m_generation)
            return m_generation->add(faults);
        scenario.faults.insert(scenario.faults.end(), faults.begin(), faults.end());
        return;
    }
    scenario.changes.push_back({change.at.seconds(), change.path, change.value});
    if (m_generation)
        m_generation->setChanges(liveChangesOf(scenario));
}

void NodeProcess::take(const DataFrame& frame) {
    if (frame.header.type == FrameType::Edge) {
        ++m_edgesOpen;
        sayReadyWhenOpen();
    } else if (m_generation && frame.header.generation == m_generation->number()) {
        m_generation->receive(frame);
    } else if (!m_generation || frame.header.generation > m_generation->number()) {
        m_early.push_back(
            {frame.header, std::vector<std::byte>(frame.frame.begin(), frame.frame.end())});
    }
}

void NodeProcess::replayEarlyFrames() {
    for (const EarlyFrame& early : std::exchange(m_early, {}))
        if (early.header.generation == m_generation->number())
            m_generation->receive({early.header, early.bytes});
        else if (early.header.generation > m_generation->number())
            m_early.push_back(early);
}

void NodeProcess::sendReports() {
    if (!m_generation)
        return;
    for (const NodeMessage& report : m_generation->takeReports()) {
        m_sentControl = true;
        m_endpoint.sendControl(report);
    }
}

void NodeProcess::endGeneration() {
    const std::exception_ptr failure = m_generation->failure();
    // Coupled nodes end together, when nobody can need anything any more.
    const bool goesOn
        = !m_coupling && m_configuration.scenario.architecture.onDeath == OnDeath::Continue;
    const FinalMessage final = m_generation->finish();
    m_nextSequence = final.nextSequence;
    const bool keeps = goesOn && !m_stopping && final.complete;
    if (!keeps) {
        m_waiter.remove(m_generation->computeDescriptor());
        m_generation.reset();
    }
    m_sentControl = true;
    if (std::exchange(m_saidFinal, keeps))
        return;
    m_endpoint.sendControl(final);
    if (!failure)
        return;
    try {
        std::rethrow_exception(failure);
    } catch (const RunFailed& error) {
        m_endpoint.sendControl(FailedMessage{error.why});
    } catch (const std::exception& error) {
        m_endpoint.sendControl(FailedMessage{{.text = error.what()}});
    }
}

} // namespace ringside
