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

std::optional<ModelInput> waitsBaselineInput(const Phase& phase, const Scenario& baseline) {
    if (phase.isDisrupted() || !simulationInput(phase.scenario)
        || baseline.cluster.workers != phase.scenario.cluster.workers
        || !isQuickToSimulate(baseline))
        return std::nullopt;
    return simulationInput(baseline);
}

std::vector<double> WorkerWaits::Values::shares() const {
    std::vector<double> all;
    for (const WorkerWait& worker : workers)
        if (elapsed > 0)
            all.push_back(worker.seconds / elapsed);
    return all;
}

bool WorkerWaits::Values::isNotable() const {
    return std::ranges::any_of(shares(), [](double share) { return share > 0.01; });
}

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
    const RunStore& store = session.store();
    if (!hasRun || !m_results.totals()) {
        m_values = unknownWaits((hasRun ? store.scenario() : session.scenario()).cluster.workers);
        return emit changed();
    }
    const std::size_t phase = store.phaseOf(m_results.step());
    const std::optional<Baseline>& baseline = m_results.tried().shownSetup()->baseline;
    simulateBaseline(baseline && !m_results.tried().illustrated()
            ? waitsBaselineInput(store.phases()[phase], baseline->scenario)
            : std::nullopt);
    m_values = ofPhase(
        store, *m_results.totals(), phase, baseline ? baseline->name : QString(), m_baselineWaits);
    emit changed();
}

WorkerWaits::Values WorkerWaits::unknownWaits(int workers) {
    Values values;
    for (Rank rank = 0; rank < workers; ++rank)
        values.workers.push_back({rank, shortName(rank, workers)});
    return values;
}

WorkerWaits::Values WorkerWaits::ofPhase(const RunStore& store, const RunTotals& totals,
    std::size_t index, const QString& baseline, const std::vector<double>& baselineWaits) {
    Values values = unknownWaits(store.scenario().cluster.workers);
    const Phase& phase = store.phases()[index];
    const FigureBars bars = withoutCauses(waitingFigure(store, &totals, index)).bars;
    if (bars.rows.size() < std::ssize(values.workers))
        return values;
    const std::vector<PhaseSummary>& phases = totals.phases;
    const double steps = index < phases.size() ? phases[index].steps : 0;
    const auto samples = static_cast<double>(
        samplesOfGradients(phase.scenario, std::llround(steps * phase.scenario.cluster.workers)));
    if (baselineWaits.size() == values.workers.size())
        values.baseline = baseline;
    values.elapsed = bars.whole;
    values.followsChange = index > 0;
    values.fullBar = bars.whole / 2; // so that short waits look short
    for (WorkerWait& worker : values.workers) {
        worker.seconds = bars.parts.back().values[worker.rank];
        worker.isStraggler = bars.stragglers.contains(static_cast<double>(worker.rank));
        if (!values.baseline.isEmpty())
            worker.baselineSeconds = samples * baselineWaits[static_cast<std::size_t>(worker.rank)];
        for (const Disruption& fault : phase.disruptions)
            if (fault.node == worker.rank && fault.kind == Disruption::Kind::Frozen)
                worker.fault = tr("frozen");
            else if (fault.node == worker.rank && fault.kind == Disruption::Kind::Dead)
                worker.fault = tr("dead");
        values.fullBar = std::max({values.fullBar, worker.seconds, worker.baselineSeconds});
    }
    // The end of a live phase is unknown, so its bars approach the full width without reaching it.
    // They do not jump when a long phase ends.
    constexpr double stepsAtHalfWidth = 50;
    if ((!store.end() || steps >= stepsAtHalfWidth) && !phase.isDisrupted() && steps > 0)
        values.fullBar *= 1 + stepsAtHalfWidth / steps;
    return values;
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
