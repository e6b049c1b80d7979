// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/lesson/lesson_runs.h"
#include "engine/lesson/run_facts.h"

#include <functional>
#include <future>
#include <map>
#include <mutex>
#include <string>

namespace ringside {

/// Simulates scenarios once each and keeps their facts, for several threads at once. Scenarios in
/// which nothing is drawn and nothing is trained have the same facts with every seed.
class SimulatedFacts {
public:
    /// `keepGoing` false: the simulation under way throws Error.
    explicit SimulatedFacts(std::function<bool()> keepGoing = {})
        : m_keepGoing(std::move(keepGoing)) { }
    const RunFacts& of(const Scenario&, bool trained);

private:
    std::function<bool()> m_keepGoing;
    std::mutex m_mutex; ///< guards the map
    std::map<std::string, std::shared_future<RunFacts>> m_facts; ///< by scenario
};

/// A lesson with the numbers of one student and one seed. A fact comes from the real run once there
/// is one, before that from a simulation, which is made when it is first asked for.
class Rehearsal {
public:
    Rehearsal(const Lesson&, DrawnValues, SimulatedFacts&, std::uint64_t seed = 1);

    /// Throws ScenarioError when a run cannot be simulated.
    Quantity value(const Formula&);
    /// The text with its numbers.
    std::string filled(std::string_view text, const QuantityWords&);
    const Scenario& scenario(const std::string& run) const { return m_scenarios.at(run); }
    /// From now on the facts of this run are those.
    void replace(const std::string& run, RunFacts facts) { m_real[run] = std::move(facts); }
    const RunFacts& facts(const std::string& run, bool trained = false);

private:
    Quantity lookUp(const std::string& name);

    DrawnValues m_drawn;
    SimulatedFacts& m_simulated;
    LessonScenarios m_scenarios;
    std::map<std::string, RunFacts> m_real;
};

} // namespace ringside
