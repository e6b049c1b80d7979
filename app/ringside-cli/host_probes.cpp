// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/host_probes.h"

#include "app/ringside-cli/command_runs.h"
#include "engine/base/usable_cores.h"
#include "engine/node/node.h"

#include <algorithm>

namespace ringside {

namespace {

constexpr int maxProbeWorkers = 24, probePasses = 3;
constexpr double probeSeconds = 0.15;

/// A model for the built-in data set with about so many parameters.
Scenario standInModel(std::int64_t parameters, int batch) {
    constexpr std::int64_t inputs = 196, outputs = 10, maxWidth = 20000;
    constexpr int maxBatch = 100;
    Scenario scenario;
    scenario.model.layers = {inputs,
        static_cast<int>(
            std::clamp<std::int64_t>(parameters / (inputs + outputs + 1), 1, maxWidth)),
        outputs};
    scenario.training.batch = std::min(batch, maxBatch);
    return scenario;
}

} // namespace

HostProbes::HostProbes(Interruption& interruption, ProgressStyle style, int ownTrainings)
    : m_interruption(interruption)
    , m_bar(style)
    , m_plannedRuns(ownTrainings + probePasses * (usableCores() < maxProbeWorkers ? 8 : 5)) {
    if (!m_folder.isValid())
        throw FileError(
            "Cannot create a temporary folder: " + m_folder.errorString().toStdString() + '.');
}

std::string HostProbes::record() const {
    return m_folder.filePath(QStringLiteral("%1.ringside").arg(m_runs)).toStdString();
}

RunResult HostProbes::train(const Scenario& scenario) {
    m_bar.show("calibrating: " + std::to_string(100 * m_runs++ / m_plannedRuns) + " %");
    RunResult result = quietRun(scenario, record(), m_interruption);
    if (result.end.outcome == Outcome::Failed)
        throw Error("the calibration failed: " + reasonOf(result));
    if (m_interruption.arrived())
        throw RunStopped();
    return result;
}

/// The median of five blocks of steps, so that warm-up and a short disturbance do not count.
double HostProbes::stepSeconds(
    Scenario scenario, ArchitectureKind kind, int workers, double expectedSeconds) {
    constexpr std::size_t blocks = 5;
    // Workers that never synchronize finish their steps unevenly, so their probe needs more steps.
    const double seconds
        = (kind == ArchitectureKind::LocalSgd && workers > usableCores() ? 4 : 1) * probeSeconds;
    const auto block
        = static_cast<std::size_t>(std::clamp(seconds / expectedSeconds / blocks, 1.0, 200.0));
    scenario.architecture = {.kind = kind, .period = 1000};
    scenario.cluster = {.workers = workers, .emulate = false};
    scenario.training.steps = static_cast<Step>(blocks * block + 2);
    scenario.training.learningRate = 1e-4;
    scenario.training.evaluateEveryEpochs = 1000;
    clearPlans(scenario);
    train(scenario);
    std::vector<double> ends, means(blocks);
    RunReader reader(record(), RowsRead::AllButMessages);
    readBatches(reader, [&ends](const RunBatch& batch) {
        for (const RoundRow& round : batch.rounds)
            ends.push_back(round.end.seconds());
    });
    for (std::size_t i = 0; i < blocks; ++i)
        means[i] = (ends.at((i + 1) * block) - ends.at(i * block)) / static_cast<double>(block);
    std::ranges::sort(means);
    return means[blocks / 2];
}

HostProfile HostProbes::profile(const Scenario& scenario, double batchSeconds, double byteSeconds) {
    // The speed of a virtual machine drifts within seconds: take the median of three passes.
    std::array<HostProfile, probePasses> passes;
    for (HostProfile& pass : passes)
        pass = measureOnce(scenario, batchSeconds, byteSeconds);
    const auto median = [&passes](const auto& value) {
        std::ranges::sort(passes, {}, value);
        return value(passes[1]);
    };
    HostProfile host{
        usableCores(), median([](const HostProfile& pass) { return pass.gradientAlone; })};
    for (const auto regime : {&HostProfile::dedicated, &HostProfile::shared})
        for (const auto cost : {&CoreCosts::gradient, &CoreCosts::message, &CoreCosts::byte})
            host.*regime.*cost
                = median([&](const HostProfile& pass) { return pass.*regime.*cost; });
    m_bar.clear();
    return host;
}

HostProfile HostProbes::measureOnce(
    const Scenario& scenario, double batchSeconds, double byteSeconds) {
    using enum ArchitectureKind;
    HostProfile host{usableCores(), stepSeconds(scenario, Ring, 1, batchSeconds)};
    const Scenario standIn
        = standInModel(parameterCount(scenario.model.layers), scenario.training.batch);
    const double alone = stepSeconds(standIn, Ring, 1, host.gradientAlone);
    const auto costsWith = [&](int workers) {
        constexpr double roughMessageSeconds = 5e-5;
        const double perCore = std::max(1.0, static_cast<double>(workers) / host.cores);
        const double hops = perCore * 2 * (workers - 1),
                     bytes = hops * gradientBytes(standIn) / workers;
        const double compute
            = std::max(perCore * alone, stepSeconds(standIn, LocalSgd, workers, perCore * alone));
        const double messages
            = stepSeconds(standInModel(0, 1), Ring, workers, hops * roughMessageSeconds);
        const double all
            = stepSeconds(standIn, Ring, workers, compute + messages + bytes * byteSeconds);
        // With a small model the difference is noise.
        return CoreCosts{host.gradientAlone * compute / (perCore * alone), messages / hops,
            std::clamp((all - compute - messages) / bytes, byteSeconds / 8, byteSeconds * 8)};
    };
    host.dedicated = costsWith(std::clamp(host.cores, 2, maxProbeWorkers));
    host.shared = host.cores < maxProbeWorkers
        ? costsWith(std::min(3 * host.cores, maxProbeWorkers))
        : host.dedicated;
    return host;
}

} // namespace ringside
