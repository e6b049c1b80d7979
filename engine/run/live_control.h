// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/deaths.h"
#include "engine/run/run_time.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace ringside {

/// Whether an order was taken, and a sentence: what comes of it, or why not.
struct ControlAnswer {
    bool accepted = false;
    std::string text;
};

/// All that is wrong, as one sentence.
std::string listed(const ScenarioError&);

/// A run that trains, for who leads it.
struct TrainingRun {
    const Scenario& scenario;
    const RunPlan& plan;
    RunNodes& nodes;
    RunJournal& journal;
    RunTime& time;
    std::function<bool()> mayBeMended; ///< somebody watches, who may mend what a fault broke
};

/// Orders from outside to a run that trains: pauses, its pace, other settings, faults. None of them
/// throws.
class LiveControl {
public:
    virtual ~LiveControl() = default;

    virtual ControlAnswer pause() = 0;
    virtual ControlAnswer resume() = 0;
    /// Whether the next pause and its end get rows in the run file.
    void setRecordsPause(bool records) { m_recordsPause = records; }
    virtual ControlAnswer setPace(double) = 0;
    /// `value`: JSON.
    virtual ControlAnswer set(const std::string& path, const std::string& value) = 0;
    /// A fault as in the scenario, in JSON; without "at" it comes at once.
    ControlAnswer fault(const std::string&);

    /// To be called every few milliseconds. Throws RunFailed.
    virtual void turn() = 0;
    /// The current cluster time, if every node is blocked as of the last turn(). `quiet`: no step
    /// has ended for unusually long, which is all that a run without emulation can know.
    virtual std::optional<Time> stalledUntil(bool quiet) const = 0;
    /// Before it begins, a new process hears what is still planned, and what was changed by hand.
    void sendPlans(Rank) const;
    /// All faults, those that came as orders, too.
    const std::vector<PlannedFault>& planned() const { return m_planned; }

protected:
    LiveControl(const TrainingRun& run, Deaths& deaths)
        : m_run(run)
        , m_deaths(deaths)
        , m_live(run.scenario)
        , m_planned(run.scenario.faults) { }

    /// When a fault comes that is ordered for now: the value of its "at".
    virtual std::string atOnce(const std::string& action) = 0;
    /// It is in order. `planned`: for a step or moment of its own.
    virtual ControlAnswer inject(const PlannedFault&, bool planned) = 0;
    /// Every node hears of it.
    virtual void tellAll(const ChangeMessage& change) { m_run.nodes.sendToLiving(change); }
    void tellAll(const PlannedFault&);
    void record(Time at, ChangeAction);

    const TrainingRun m_run;
    Deaths& m_deaths;
    Scenario m_live; ///< with what was changed since the start
    std::vector<PlannedFault> m_planned;
    std::vector<ChangeMessage> m_changes; ///< of settings

private:
    std::string refusal(const PlannedFault&) const;

    bool m_recordsPause = true;
};

} // namespace ringside
