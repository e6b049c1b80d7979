// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/worker_waits.h"

#include "engine/scenario/cluster/stragglers.h"
#include "views/charts/run_figures.h"
#include "views/playback/run_navigator.h"
#include "views/results/run_results.h"
#include "views/session/session.h"

namespace ringside {

WorkerWaits::WorkerWaits(const RunResults& results, const RunNavigator* navigator)
    : m_results(results)
    , m_navigator(navigator) {
    connect(navigator, &RunNavigator::replaced, this, &WorkerWaits::refresh);
    connect(&results, &RunResults::changed, this, &WorkerWaits::refresh);
    connect(&results.session(), &Session::stallProgressed, this, &WorkerWaits::refresh);
    connect(&m_job, &LatestJob::changed, this, &WorkerWaits::refresh);
    refresh();
}

void WorkerWaits::takePreview(const RunStore& store) {
    const Phase& phase = store.phases().last();
    const std::optional<AnswerSide>& baseline = m_results.answer().baseline;
    simulateBaseline(baseline && store.phases().size() == 1
            ? waitsBaselineInput(phase, baseline->scenario)
            : std::nullopt);
    m_values = WaitRows::of(store, phase,
        WaitTotals::ofRun(store, store.now(), slowerWorkers(store.scenario())),
        baseline ? baseline->name : QString(), m_baselineWaits);
    m_values.isPreview = true;
    emit changed();
}

void WorkerWaits::refresh() {
    if (m_navigator->isPreview())
        return takePreview(m_navigator->store());
    const Session& session = m_results.session();
    const bool hasRun = m_results.showsRun() && !session.store().empty();
    const RunStore& store = session.store();
    if (!hasRun || !m_results.totals()) {
        m_values
            = WaitRows::unknown((hasRun ? store.scenario() : session.scenario()).cluster.workers);
        return emit changed();
    }
    const std::size_t phase = store.phaseOf(m_results.step());
    const std::optional<Baseline>& baseline = m_results.tried().shownSetup()->baseline;
    simulateBaseline(
        baseline && !m_results.tried().illustrated() && m_results.answer().isReproduced()
            ? waitsBaselineInput(store.phases()[phase], baseline->scenario)
            : std::nullopt);
    m_values = ofPhase(
        store, *m_results.totals(), phase, baseline ? baseline->name : QString(), m_baselineWaits);
    emit changed();
}

WaitRows WorkerWaits::ofPhase(const RunStore& store, const RunTotals& totals, std::size_t index,
    const QString& baseline, const std::vector<double>& baselineWaits) {
    const int workers = store.scenario().cluster.workers;
    const FigureBars bars = withoutCauses(waitingFigure(store, &totals, index)).bars;
    if (bars.rows.size() < workers)
        return WaitRows::unknown(workers);
    WaitTotals waits{.elapsed = bars.whole,
        .steps = index < totals.phases.size() ? totals.phases[index].steps : 0,
        .followsChange = index > 0};
    for (Rank worker = 0; worker < workers; ++worker) {
        waits.seconds.push_back(bars.parts.back().values[worker]);
        if (bars.stragglers.contains(static_cast<double>(worker)))
            waits.stragglers.push_back(worker);
    }
    return WaitRows::of(store, store.phases()[index], waits, baseline, baselineWaits);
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
