// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/record/step_window.h"

#include "engine/base/error.h"
#include "engine/scenario/architectures.h"

#include <algorithm>
#include <utility>

namespace ringside {

std::vector<RoundRow> stepRows(
    const Scenario& scenario, const std::vector<RoundRow>& rounds, std::vector<Time> gradientEnds) {
    if (!updatesOnArrival(scenario.architecture.kind))
        return rounds;
    std::ranges::sort(gradientEnds);
    const auto workers = std::size_t(scenario.cluster.workers);
    std::vector<RoundRow> rows(gradientEnds.size() / workers);
    for (std::size_t i = 0; i < rows.size(); ++i) {
        rows[i].step = Step(i);
        rows[i].begin = i > 0 ? rows[i - 1].end : Time{};
        rows[i].end = gradientEnds[(i + 1) * workers - 1];
    }
    return rows;
}

StepWindow stepWindow(const std::vector<RoundRow>& rounds, StepRange steps) {
    const auto first = std::ranges::find(rounds, steps.first, &RoundRow::step);
    const auto last = std::ranges::find(rounds, steps.last, &RoundRow::step);
    if (rounds.empty())
        throw ScenarioError("--rounds", "cannot be used: the run has no complete step");
    if (first == rounds.end() || last == rounds.end())
        throw ScenarioError("--rounds",
            "must be within " + std::to_string(rounds.front().step + 1) + ".."
                + std::to_string(rounds.back().step + 1) + " for this run, got "
                + std::to_string(steps.first + 1) + ".." + std::to_string(steps.last + 1));
    return {steps, first == rounds.begin() ? Time{} : std::prev(first)->end, last->end};
}

StepWindow stepWindow(const std::string& runFile, StepRange steps) {
    RunReader reader(runFile, RowsRead::AllButMessages);
    std::vector<RoundRow> rounds;
    std::vector<Time> gradientEnds;
    readBatches(reader, [&](const RunBatch& batch) {
        rounds.insert(rounds.end(), batch.rounds.begin(), batch.rounds.end());
        std::ranges::transform(batch.steps, std::back_inserter(gradientEnds), &StepEvent::done);
    });
    return stepWindow(stepRows(reader.scenario(), rounds, std::move(gradientEnds)), steps);
}

Time WindowedRows::shifted(Time at) const {
    return std::clamp(at, m_window.begin, m_window.end) - m_window.begin;
}

void WindowedRows::cutStates(const RunBatch& batch, RunBatch& result) {
    const auto pass = [&](Node& node, StateEvent state) {
        state.at = shifted(state.at);
        node.isActive = state.state != NodeState::Finished;
        result.states.push_back(state);
    };
    const auto open = [&](Node& node) {
        if (const std::optional<StateEvent> state = std::exchange(node.before, std::nullopt))
            pass(node, *state);
    };
    for (const StateEvent& state : batch.states) {
        const auto rank = static_cast<std::size_t>(state.node);
        m_nodes.resize(std::max(m_nodes.size(), rank + 1));
        if (state.at <= m_window.begin) {
            m_nodes[rank].before = state;
            continue;
        }
        open(m_nodes[rank]);
        if (state.at < m_window.end)
            pass(m_nodes[rank], state);
    }
    for (std::size_t rank = 0; !batch.more && rank < m_nodes.size(); ++rank) {
        open(m_nodes[rank]);
        if (m_nodes[rank].isActive)
            pass(m_nodes[rank],
                {static_cast<Rank>(rank), m_window.end, NodeState::Finished, m_window.steps.last});
    }
}

void WindowedRows::cutEagerRows(const RunBatch& batch, RunBatch& result) const {
    for (TriggerEvent trigger : batch.triggers)
        if (m_window.steps.contains(trigger.round)) {
            trigger.round -= m_window.steps.first;
            trigger.at = shifted(trigger.at);
            result.triggers.push_back(trigger);
        }
    for (ContributionEvent contribution : batch.contributions)
        if (m_window.steps.contains(contribution.round)) {
            contribution.round -= m_window.steps.first;
            contribution.snapshot = shifted(contribution.snapshot);
            contribution.delivered = shifted(contribution.delivered);
            result.contributions.push_back(std::move(contribution));
        }
}

RunBatch WindowedRows::cut(const RunBatch& batch) {
    RunBatch result{.machines = batch.machines, .run = batch.run, .more = batch.more};
    cutStates(batch, result);
    cutEagerRows(batch, result);
    for (MessageEvent message : batch.messages)
        if (m_window.contains(message.delivered)) {
            for (Time* at :
                {&message.queued, &message.start, &message.firstBit, &message.delivered})
                *at = shifted(*at);
            result.messages.push_back(message);
        }
    for (StepEvent step : batch.steps)
        if (m_window.contains(step.done)) {
            for (Time* at : {&step.computeBegin, &step.computeEnd, &step.done})
                *at = shifted(*at);
            result.steps.push_back(step);
        }
    for (UpdateEvent update : batch.updates)
        if (m_window.contains(update.at)) {
            update.at = shifted(update.at);
            result.updates.push_back(update);
        }
    for (ChangeEvent change : batch.changes)
        if (change.at < m_window.end) {
            change.at = shifted(change.at);
            if (change.step >= 0)
                change.step = std::max<Step>(0, change.step - m_window.steps.first);
            result.changes.push_back(std::move(change));
        }
    if (!batch.more) {
        EndRow end;
        end.outcome = Outcome::Stopped;
        end.cluster = m_window.end - m_window.begin;
        result.end = end;
    }
    return result;
}

} // namespace ringside
