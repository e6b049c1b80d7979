// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/results/fault_schedule.h"
#include "engine/run/deaths.h"
#include "engine/run/live_control.h"
#include "engine/run/run_time.h"

#include <set>

namespace ringside {

/// Deaths in a run by the clock: they count when the leader hears of them, and the others train
/// while a new process starts.
class ClockedDeaths final : public Deaths {
public:
    ClockedDeaths(const Scenario& scenario, const RunPlan& plan, RunNodes& nodes,
        const RunTime& time, Services services)
        : Deaths(scenario, plan, nodes, std::move(services))
        , m_time(time) { }

    void report(Rank rank, const Report& what) override {
        if (const auto* halted = std::get_if<HaltedMessage>(&what); halted && m_nodes[rank].lives())
            m_departures.halted(rank, static_cast<int>(halted->attempt), halted->standing, now());
    }
    Time lose(Rank, Step, const ProcessEnd& how) override;
    /// Now, if its process has ended; else once the signal has ended it.
    void restart(Rank);

private:
    bool mayMeet() const override { return true; }
    Time now() const override { return m_time.now(); }
    void join(const DepartureOrder& order) override {
        m_services.start(order.to, StartMessage{.join = order.departure});
    }
    void send(Rank, const CoordinatorMessage&) override;
    void giveUp(const Remark& why) override { m_reason = why; }

    const RunTime& m_time;
    std::set<Rank> m_restarted; ///< killed to be started anew
};

/// Control of a run by the clock. Kills, freezes and restarts, planned ones too, are signals to the
/// processes; a pause is ordered a little ahead, so that it begins everywhere at once.
class ClockedControl final : public LiveControl {
public:
    ClockedControl(const TrainingRun& run, ClockedDeaths& deaths)
        : LiveControl(run, deaths)
        , m_clockedDeaths(deaths)
        , m_faults(run.scenario.faults) { }

    ControlAnswer pause() override;
    ControlAnswer resume() override;
    ControlAnswer setPace(double) override;
    ControlAnswer set(const std::string& path, const std::string& value) override;
    /// Carries out what is due, and ends the run where nothing mends what a fault broke.
    void turn() override;
    std::optional<Time> stalledUntil(bool quiet) const override {
        return quiet && !m_run.time.paused() ? std::optional(m_run.time.now()) : std::nullopt;
    }

private:
    std::string atOnce(const std::string& action) override;
    ControlAnswer inject(const PlannedFault&, bool planned) override;
    void carryOut(const PlannedFault&);
    void judge(const ChangeEvent&) const;
    void lookAfterFrozen() const;
    Step nextCommonStep() const;

    ClockedDeaths& m_clockedDeaths;
    FaultSchedule m_faults;
    std::size_t m_judged = 0; ///< changes
};

} // namespace ringside
