// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/worker_waits.h"

#include "engine/answer/simulated_result.h"
#include "engine/prediction/estimator.h"
#include "engine/simulated/simulate.h"
#include "views/charts/run_figures.h"
#include "views/charts/run_results.h"
#include "views/portable/moment/stage_words.h"
#include "views/session/session.h"

#include <algorithm>
#include <cmath>
#include <functional>

namespace ringside {

namespace {

std::vector<double> waitsPerSample(
    const ModelInput& input, const std::function<bool()>& keepGoing) {
    RunResult result = simulate(withAffordableLength(input.scenario, input.samples),
        {.causes = false, .keepGoing = keepGoing, .samples = input.samples});
    result.accounts.resize(static_cast<std::size_t>(input.scenario.cluster.workers));
    std::int64_t gradients = 0;
    for (const NodeAccount& account : result.accounts)
        gradients += account.gradients;
    std::vector<double> waits;
    if (const std::int64_t samples = samplesOfGradients(input.scenario, gradients); samples > 0)
        for (const NodeAccount& account : result.accounts)
            waits.push_back(account.wait.seconds() / static_cast<double>(samples));
    return waits;
}

/// A measured time is never compared with a simulated one, and a fault has another baseline.
std::optional<ModelInput> comparableBaseline(const TriedLog& tried, const Phase& phase) {
    const std::optional<Baseline>& baseline = tried.shownSetup()->baseline;
    if (!baseline || tried.illustrated() || phase.isDisrupted() || !simulationInput(phase.scenario)
        || baseline->scenario.cluster.workers != phase.scenario.cluster.workers
        || !isQuickToSimulate(baseline->scenario))
        return std::nullopt;
    return simulationInput(baseline->scenario);
}

} // namespace

WorkerWaits::WorkerWaits(const RunResults& results)
    : m_results(results) {
    connect(&results, &RunResults::changed, this, &WorkerWaits::refresh);
    connect(&results.session(), &Session::stallProgressed, this, &WorkerWaits::refresh);
    connect(&m_job, &LatestJob::changed, this, &WorkerWaits::refresh);
    refresh();
}

void WorkerWaits::refresh() {
    const Session& session = m_results.session();
    const bool hasRun = m_results.showsRun() && !session.store().empty();
    const int workers = (hasRun ? session.store().scenario() : session.scenario()).cluster.workers;
    m_values = {};
    for (Rank rank = 0; rank < workers; ++rank)
        m_values.workers.push_back({rank, shortName(rank, workers)});
    if (hasRun)
        readRun();
    emit changed();
}

void WorkerWaits::readRun() {
    const RunStore& store = m_results.session().store();
    const std::size_t index = store.phaseOf(m_results.step());
    const Phase& phase = store.phases()[index];
    const FigureBars bars = withoutCauses(m_results.waiting()).bars;
    if (bars.rows.size() < std::ssize(m_values.workers))
        return;
    simulateBaseline(comparableBaseline(m_results.tried(), phase));
    const std::vector<PhaseSummary>& phases = m_results.totals()->phases;
    const double steps = index < phases.size() ? phases[index].steps : 0;
    const auto samples = static_cast<double>(
        samplesOfGradients(phase.scenario, std::llround(steps * phase.scenario.cluster.workers)));
    const std::optional<Baseline>& baseline = m_results.tried().shownSetup()->baseline;
    if (baseline && m_baselineWaits.size() == m_values.workers.size())
        m_values.baseline = baseline->name;
    m_values.elapsed = bars.whole;
    m_values.followsChange = index > 0;
    m_values.fullBar = bars.whole / 2; // so that short waits look short
    for (WorkerWait& worker : m_values.workers) {
        worker.seconds = bars.parts.back().values[worker.rank];
        worker.isStraggler = bars.stragglers.contains(static_cast<double>(worker.rank));
        if (!m_values.baseline.isEmpty())
            worker.baselineSeconds
                = samples * m_baselineWaits[static_cast<std::size_t>(worker.rank)];
        for (const Disruption& fault : phase.disruptions)
            if (fault.node == worker.rank && fault.kind == Disruption::Kind::Frozen)
                worker.fault = tr("frozen");
            else if (fault.node == worker.rank && fault.kind == Disruption::Kind::Dead)
                worker.fault = tr("dead");
        m_values.fullBar = std::max({m_values.fullBar, worker.seconds, worker.baselineSeconds});
    }
    // The end of a live phase is unknown, so its bars approach the full width without reaching it.
    // They do not jump when a long phase ends.
    constexpr double stepsAtHalfWidth = 50;
    if ((!store.end() || steps >= stepsAtHalfWidth) && !phase.isDisrupted() && steps > 0)
        m_values.fullBar *= 1 + stepsAtHalfWidth / steps;
}

void WorkerWaits::simulateBaseline(const std::optional<ModelInput>& input) {
    if (input == m_baseline)
        return;
    m_baseline = input;
    m_baselineWaits.clear();
    if (!input)
        return m_job.cancel();
    m_job.start([this, baseline = *input](const LatestJob::Control& job) {
        job.post(
            [this, waits = waitsPerSample(baseline, job.keepGoing)] { m_baselineWaits = waits; });
    });
}

} // namespace ringside
