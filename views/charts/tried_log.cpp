// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/tried_log.h"

#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/workload.h"
#include "engine/trace/median_worker.h"
#include "views/charts/live_epoch.h"
#include "views/portable/moment/run_store.h"
#include "views/scenario/forecast.h"
#include "views/scenario/setting_differences.h"
#include "views/session/run_totals.h"

#include <QCoreApplication>

#include <algorithm>
#include <iterator>
#include <utility>

namespace ringside {

namespace {

/// The architecture, the workers, and what else differs from the default scenario.
QStringList firstRowSettings(const Scenario& settings) {
    Scenario usual = scenarioFromJson(builtInScenarios().front().text);
    usual.training.epochs = settings.training.epochs; // the row's time does not depend on it
    const QStringList main = mainSettings(settings);
    QStringList texts = main.first(2);
    const QStringList differences = settingDifferences(usual, settings);
    // Another example differs in too many fields to list, so the bar's lists stand for it.
    texts << (differences.size() <= main.size() ? differences : main);
    texts.removeDuplicates();
    return texts;
}

QStringList changesSince(const TriedRow& before, const TriedRow& row) {
    QStringList texts = before.run == row.run
        ? phaseDifferences(before.phase, row.phase)
        : settingDifferences(before.phase.scenario, row.phase.scenario)
            + disruptionTexts(row.phase);
    if (texts.isEmpty())
        texts << (before.phase.isDisrupted()
                ? QCoreApplication::translate("Tried", "new run")
                : QCoreApplication::translate("Tried", "same settings"));
    return texts;
}

void measureTriedRow(TriedRow& row, const RunStore& store, const RunTotals& totals) {
    if (row.phase.isDisrupted() || row.phaseIndex >= totals.phases.size())
        return;
    const PhaseSummary& summary = totals.phases[row.phaseIndex];
    if (!row.perStep)
        row.seconds = runningEpochSeconds({store, &totals, row.phaseIndex});
    else if (summary.stepSeconds > 0)
        row.seconds
            = summary.verdict.totalSeconds > 0 ? summary.verdict.totalSeconds : summary.stepSeconds;
    const NodeAccount worker = medianWorker(summary.accounts, row.phase.scenario.cluster.workers);
    const Time computing = worker.compute + worker.update;
    // A worker that has finished waits too. In a growing run, its last state is not counted yet.
    const Time accounted = computing + worker.exposedCommunication + worker.wait;
    const bool isWholeRun = store.end() && store.phases().size() == 1;
    const double all = std::max(accounted, isWholeRun ? summary.elapsed : Time{}).seconds();
    if (!row.seconds || !(all > 0))
        return;
    row.computeShare = computing.seconds() / all;
    row.sendShare = worker.exposedCommunication.seconds() / all;
    if (const auto contributions = static_cast<double>(summary.contributions); contributions > 0) {
        row.staleShare = static_cast<double>(summary.stale) / contributions;
        row.skippedShare = static_cast<double>(summary.skipped) / contributions;
    }
}

bool hasResult(const TriedRow& row) {
    return row.seconds || row.phase.isDisrupted();
}

} // namespace

/// The listed row of this phase, or a new one without an id.
TriedRow TriedLog::rowOf(const Phase& phase, std::size_t index, RunKind kind) const {
    for (const TriedRow& row : m_rows)
        if (row.run == m_run && row.phaseIndex == index && row.phase.scenario == phase.scenario
            && row.phase.disruptions == phase.disruptions)
            return row;
    return {.run = m_run,
        .phaseIndex = index,
        .phase = phase,
        .kind = kind,
        .perStep = !supports(phase.scenario, Capability::Epochs)
            || supports(phase.scenario, Capability::GpuCosts)};
}

void TriedLog::update(const QString& file, const RunStore& store, const RunTotals& totals,
    const Measurements& measurements) {
    const std::optional<RunRow>& run = store.run();
    if (!run)
        return;
    m_run = file + u' ' + QString::fromStdString(run->startedAt);
    const int knownIds = m_lastId;
    const std::size_t count = store.phases().size();
    std::vector<TriedRow> rows;
    for (std::size_t index = 0; index < count; ++index) {
        const Phase& phase = store.phases()[index];
        // A change during a fault shows only afterwards, so the row after the fault names it.
        if (index > 0 && phase.isDisrupted()
            && phase.disruptions == store.phases()[index - 1].disruptions)
            continue;
        TriedRow row = rowOf(phase, index, run->kind);
        measureTriedRow(row, store, totals);
        if (!hasResult(row) && (index + 1 < count || store.end()))
            continue;
        if (row.id == 0) {
            row.id = ++m_lastId;
            // The model knows only the built-in algorithms.
            if (std::optional<ModelInput> input = modelInputOfPhase(store, row.phase, measurements);
                input && supports(row.phase.scenario, Capability::BuiltInMessages))
                m_unpredicted.emplace_back(row.id, std::move(*input));
        }
        rows.push_back(std::move(row));
    }
    const auto position = std::ranges::find(m_rows, m_run, &TriedRow::run) - m_rows.begin();
    // A run that is opened again is read from its start, and keeps the rows that it had.
    std::erase_if(
        m_rows, [&](const TriedRow& row) { return row.run == m_run && row.phaseIndex < count; });
    m_rows.insert(m_rows.begin() + position, std::make_move_iterator(rows.begin()),
        std::make_move_iterator(rows.end()));
    describeChanges();
    if (m_lastId != knownIds)
        updatePredictions();
}

void TriedLog::setDisplayedPhase(std::optional<std::size_t> phase) {
    for (TriedRow& row : m_rows)
        row.isDisplayed = row.run == m_run && row.phaseIndex == phase;
}

void TriedLog::endRun() {
    std::erase_if(m_rows, [](const TriedRow& row) { return !hasResult(row); });
    m_run.clear();
    describeChanges();
}

void TriedLog::updatePredictions() {
    std::erase_if(m_unpredicted, [this](const std::pair<int, ModelInput>& wanted) {
        const auto row = std::ranges::find(m_rows, wanted.first, &TriedRow::id);
        if (row == m_rows.end())
            return true;
        const Forecast known = forecast(wanted.second);
        if (!known.simulating && known.source != EstimateSource::Approximation)
            row->predictedSeconds = row->perStep ? known.stepSeconds : known.epochSeconds;
        return !known.simulating;
    });
}

/// Only for the rows that are new or have another one above them.
void TriedLog::describeChanges() {
    std::vector<int> ids;
    for (std::size_t index = 0; index < m_rows.size(); ++index) {
        TriedRow& row = m_rows[index];
        const auto known = std::ranges::find(m_described, row.id);
        const bool isCurrent = known != m_described.end()
            && (known == m_described.begin() ? 0 : *std::prev(known))
                == (ids.empty() ? 0 : ids.back());
        if (!isCurrent)
            row.changes = index > 0
                ? changesSince(m_rows[index - 1], row)
                : firstRowSettings(row.phase.scenario) + disruptionTexts(row.phase);
        ids.push_back(row.id);
    }
    m_described = std::move(ids);
}

} // namespace ringside
