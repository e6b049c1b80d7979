// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/results/phase_times.h"

#include "engine/record/record.h"
#include "engine/record/throughput.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/topology.h"
#include "engine/scenario/whole_epoch.h"

#include <algorithm>

namespace ringside {

double epochSeconds(const Scenario& scenario, const RunRow& run, const StepTime& time) {
    const bool countsRounds = isEager(scenario.architecture.kind) && !hasSampleEpochs(scenario);
    return (countsRounds ? time.perRound : time.perGradient)
        * static_cast<double>(run.stepsPerEpoch);
}

double epochSecondsOfRun(const Scenario& scenario, const RunRow& run, const EndRow& end,
    std::span<const EpochRow> epochs, std::int64_t gradients) {
    const bool bySamples = hasSampleEpochs(scenario);
    const bool hasPartialEpoch = bySamples ? scenario.training.steps.has_value()
                                           : run.steps > std::ssize(epochs) * run.stepsPerEpoch;
    if (!hasPartialEpoch && !epochs.empty()) {
        double sum = 0;
        for (const EpochRow& epoch : epochs)
            sum += (epoch.end - epoch.begin).seconds();
        return sum / static_cast<double>(epochs.size());
    }
    const double steps = bySamples ? static_cast<double>(gradients) / scenario.cluster.workers
                                   : static_cast<double>(run.steps);
    return steps > 0 ? end.cluster.seconds() / steps * static_cast<double>(run.stepsPerEpoch) : 0;
}

double survivorStepSeconds(const Phase& phase, const std::vector<double>& periods) {
    std::vector<double> living;
    for (Rank worker = 0; worker < std::ssize(periods); ++worker)
        if (std::ranges::count(phase.disruptions, Disruption{Disruption::Kind::Dead, worker}) == 0)
            living.push_back(periods[std::size_t(worker)]);
    if (living.empty() || living.size() + phase.disruptions.size() != periods.size()
        || phase.scenario.architecture.onDeath != OnDeath::Continue
        || std::ranges::min(living) <= 0)
        return 0;
    const double slowest = std::ranges::max(living);
    double rate = 0;
    for (const double period : living)
        rate += 1 / (workersRunSameSteps(phase.scenario) ? slowest : period);
    return double(periods.size()) / rate;
}

PhaseTimes::PhaseTimes(const Scenario& scenario)
    : m_tracker(scenario, PhaseTracker::Tracing::None) { }

void PhaseTimes::add(const RunBatch& batch) {
    if (batch.run)
        m_run = batch.run;
    for (const ChangeEvent& change : batch.changes) {
        m_tracker.change(change);
        m_changes.push_back(change);
    }
    for (const StepEvent& step : batch.steps)
        m_tracker.step(step);
    m_stepRows += std::ssize(batch.steps);
    m_rounds.resize(phases().size());
    for (const RoundRow& round : batch.rounds) {
        RoundRange& range = m_rounds[phases().indexAt(round.end - Time::fromPicoseconds(1))];
        range.first = range.first.value_or(round);
        range.last = round;
    }
    m_epochs.insert(m_epochs.end(), batch.epochs.begin(), batch.epochs.end());
    if (!batch.accounts.empty())
        m_accounts = batch.accounts;
    if (batch.end)
        m_announcedEnd = batch.end;
    if (!batch.more)
        m_end = m_announcedEnd;
}

std::int64_t PhaseTimes::gradients() const {
    return finishedGradients(m_stepRows, m_accounts, m_changes, m_end);
}

StepTime PhaseTimes::stepTime(std::size_t phase) const {
    if (phase >= m_rounds.size())
        return {};
    const auto& [first, last] = m_rounds[phase];
    return {m_tracker.totals(phase).steadyStepSeconds,
        first && last.step > first->step
            ? (last.end - first->end).seconds() / static_cast<double>(last.step - first->step)
            : 0};
}

std::optional<double> PhaseTimes::wholeEpochSeconds(std::size_t phase) const {
    if (!m_run || phase >= phases().size() || phases()[phase].isDisrupted())
        return std::nullopt;
    const Scenario& scenario = phases()[phase].scenario;
    const bool isWholeRun = m_end && m_end->outcome == Outcome::Finished && phases().size() == 1;
    const double seconds = wholeEpochFactor(scenario, m_run->samples)
        * (isWholeRun ? epochSecondsOfRun(scenario, *m_run, *m_end, m_epochs, gradients())
                      : epochSeconds(scenario, *m_run, stepTime(phase)));
    return seconds > 0 ? std::optional(seconds) : std::nullopt;
}

} // namespace ringside
