// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/panel/wait_rows.h"

#include "engine/answer/simulated_result.h"
#include "engine/prediction/estimator.h"
#include "engine/simulated/simulate.h"
#include "engine/words/node_names.h"
#include "engine/words/number_text.h"
#include "views/portable/moment/run_store.h"

#include <QLocale>

#include <algorithm>
#include <cmath>
#include <tuple>

namespace ringside {

namespace {

double medianWait(std::vector<WorkerWait> workers, double WorkerWait::* value) {
    std::ranges::sort(workers, {}, value);
    return (workers[workers.size() / 2].*value + workers[(workers.size() - 1) / 2].*value) / 2;
}

} // namespace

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

WaitTotals WaitTotals::ofRun(const RunStore& store, Time length, std::vector<Rank> stragglers) {
    const int workers = store.scenario().cluster.workers;
    WaitTotals totals{std::vector<double>(static_cast<std::size_t>(workers)), std::move(stragglers),
        length.seconds(), static_cast<double>(store.gradients()) / workers};
    for (const NodeAccount& account : store.accounts())
        if (account.node < workers)
            totals.seconds[static_cast<std::size_t>(account.node)] = account.wait.seconds();
    return totals;
}

bool WaitRows::isNotable() const {
    return elapsed > 0 && std::ranges::any_of(workers, [this](const WorkerWait& worker) {
        return worker.seconds > 0.01 * elapsed;
    });
}

WaitRows WaitRows::unknown(int workers) {
    WaitRows rows;
    for (Rank rank = 0; rank < workers; ++rank)
        rows.workers.push_back({rank, shortName(rank, workers)});
    return rows;
}

WaitRows WaitRows::of(const RunStore& store, const Phase& phase, const WaitTotals& totals,
    const QString& baseline, const std::vector<double>& baselineWaits) {
    WaitRows rows = unknown(store.scenario().cluster.workers);
    const double steps = totals.steps;
    const auto samples = static_cast<double>(
        samplesOfGradients(phase.scenario, std::llround(steps * phase.scenario.cluster.workers)));
    if (baselineWaits.size() == rows.workers.size())
        rows.baseline = baseline;
    rows.elapsed = totals.elapsed;
    rows.followsChange = totals.followsChange;
    rows.fullBar = totals.elapsed / 2; // so that short waits look short
    for (WorkerWait& worker : rows.workers) {
        const auto index = static_cast<std::size_t>(worker.rank);
        worker.seconds = totals.seconds[index];
        worker.isStraggler = std::ranges::count(totals.stragglers, worker.rank) > 0;
        if (!rows.baseline.isEmpty())
            worker.baselineSeconds = samples * baselineWaits[index];
        for (const Disruption& fault : phase.disruptions)
            if (fault.node == worker.rank && fault.kind == Disruption::Kind::Frozen)
                worker.fault = tr("frozen");
            else if (fault.node == worker.rank && fault.kind == Disruption::Kind::Dead)
                worker.fault = tr("dead");
        rows.fullBar = std::max({rows.fullBar, worker.seconds, worker.baselineSeconds});
    }
    // The end of a live phase is unknown, so its bars approach the full width without reaching it.
    // They do not jump when a long phase ends.
    constexpr double stepsAtHalfWidth = 50;
    rows.steps = steps;
    if ((!store.end() || steps >= stepsAtHalfWidth) && !phase.isDisrupted() && steps > 0)
        rows.fullBar *= 1 + stepsAtHalfWidth / steps;
    return rows;
}

std::vector<WorkerWait> WaitRows::chosen(
    int count, const std::function<bool(Rank)>& hasUnusualMark) const {
    std::vector<WorkerWait> shown = workers;
    if (std::ssize(shown) == count)
        return shown;
    const WorkerWait median{noRank,
        hasUnusualMark ? tr("median") : tr("median of %1").arg(shown.size()),
        medianWait(shown, &WorkerWait::seconds), medianWait(shown, &WorkerWait::baselineSeconds)};
    const double resolution = std::max(elapsed / 20, 1e-12); // or rows would keep changing
    std::ranges::stable_sort(shown, std::greater(), [&](const WorkerWait& worker) {
        return std::tuple(!worker.fault.isEmpty(), worker.isStraggler,
            std::round(std::abs(worker.seconds - median.seconds) / resolution),
            hasUnusualMark && hasUnusualMark(worker.rank));
    });
    shown.resize(static_cast<std::size_t>(count - 1));
    std::ranges::sort(shown, {}, &WorkerWait::rank);
    shown.push_back(median);
    return shown;
}

/// After the first second, all times have the same unit and precision, so that they can be compared
/// at a glance.
QString WaitRows::waitText(double seconds) const {
    if (elapsed < 1)
        return durationText(seconds);
    return QLocale().toString(seconds, 'f',
               elapsed < 10         ? 2
                   : elapsed < 1000 ? 1
                                    : 0)
        + QStringLiteral(" s");
}

QStringList WaitRows::headings() const {
    if (elapsed <= 0)
        return {tr("Waiting per worker"), tr("Waited")};
    const QString time = waitText(elapsed), count = countText(std::llround(steps));
    if (const QString heading = tr("Waited in %1 simulated steps").arg(count); isPreview)
        return {baseline.isEmpty() ? heading : tr("%1: %2 → this setup").arg(heading, baseline),
            heading, tr("Waited (simulated)")};
    if (!baseline.isEmpty()) // its waits may be longer than this run
        return {(followsChange ? tr("Waited in %2 steps after the change: %1 → this run")
                               : tr("Waited in %2 steps: %1 → this run"))
                    .arg(baseline, count),
            tr("Waited in %1 steps: baseline → this run").arg(count),
            tr("Waited in %1 steps").arg(count), tr("Waited")};
    if (followsChange)
        return {tr("Waited in %1 after the change").arg(time), tr("Waited after the change"),
            tr("Waited")};
    return {tr("Waited in %1 of training").arg(time), tr("Waited in %1").arg(time), tr("Waited")};
}

QString WaitRows::valueText(const WorkerWait& row) const {
    return row.fault.isEmpty() ? waitText(row.seconds) : row.fault;
}

QString WaitRows::comparedText(const WorkerWait& row) const {
    return baseline.isEmpty() || !row.fault.isEmpty()
        ? valueText(row)
        : QString::fromUtf8("%1 → %2").arg(waitText(row.baselineSeconds), valueText(row));
}

QString WaitRows::description(const WorkerWait& row) const {
    QString line = QStringLiteral("%1: %2").arg(
        row.isStraggler ? tr("%1 (straggler)").arg(row.name) : row.name, valueText(row));
    if (!baseline.isEmpty())
        line += QStringLiteral(" (%1)").arg(
            tr("%1, simulated: %2").arg(baseline, waitText(row.baselineSeconds)));
    return line;
}

QStringList WaitRows::baselineTexts() const {
    if (baseline.isEmpty())
        return {};
    return {tr("%1 (baseline), simulated for the same samples").arg(baseline),
        tr("%1 (baseline)").arg(baseline), tr("baseline")};
}

} // namespace ringside
