// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/explore_simulations.h"

#include "engine/advice/advice.h"
#include "engine/base/usable_cores.h"
#include "engine/catalog/catalog.h"
#include "engine/scenario/sample_count.h"
#include "engine/simulated/epoch_time.h"
#include "views/widgets/background.h"

#include <algorithm>

namespace ringside {

namespace {

constexpr int leastUrgent = 19;
constexpr int mostSimulated = 64;
constexpr int restMilliseconds = 120;

/// A simulated point to check the formula against. Where no formula covers the scenario, the curve
/// itself is simulated.
std::optional<double> formulaCheck(Scenario scenario, const std::function<bool()>& keepGoing) {
    scenario.cluster.emulate = true;
    if (!validate(scenario).empty() || !isAffordableToSimulate(scenario)
        || formulaEstimate(modelInput(scenario, assumedSampleCount(scenario), 0)).source
            != EstimateSource::Formula)
        return std::nullopt;
    return simulatedEpochSeconds(scenario, keepGoing);
}

} // namespace

std::optional<double> simulatedEpochSeconds(
    Scenario scenario, const std::function<bool()>& keepGoing) {
    scenario.training.steps.reset();
    scenario.training.epochs = 1; // there are many dots to find
    try {
        return simulatedEpochTime(scenario, 0, keepGoing).seconds;
    } catch (const Error&) {
        return std::nullopt;
    }
}

ExploreSimulations::ExploreSimulations(QObject* parent)
    : QObject(parent)
    , m_generation(std::make_shared<std::atomic<int>>(0)) {
    m_pool.setMaxThreadCount(usableCores());
    m_rest.setSingleShot(true);
    m_rest.setInterval(restMilliseconds);
    connect(&m_rest, &QTimer::timeout, this, &ExploreSimulations::start);
}

ExploreSimulations::~ExploreSimulations() {
    ++*m_generation;
    m_pool.clear();
    m_pool.waitForDone();
}

void ExploreSimulations::clear() {
    m_rest.stop();
    ++*m_generation;
    m_pool.clear();
    m_open = 0;
    m_found.clear();
}

void ExploreSimulations::begin(const Scenario& scenario, double computeSeconds) {
    clear();
    m_scenario = scenario;
    if (scenario.cluster.compute.kind == ComputeKind::Measured)
        m_scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = computeSeconds};
    m_rest.start();
}

void ExploreSimulations::start() {
    const int generation = *m_generation;
    for (const int workers : exploreWorkers())
        for (const Architecture& row : catalog()) {
            const auto variant = workers > 1 && workers <= mostSimulated
                ? scalingVariant(m_scenario, row.kind, workers, AdaptationScope::Comparison)
                : std::nullopt;
            if (!variant)
                continue;
            ++m_open;
            m_pool.start([this, generation, variant, workers, kind = row.kind,
                             current = m_generation] {
                yieldToTheWindow(leastUrgent);
                const auto seconds = formulaCheck(*variant, [&] { return *current == generation; });
                QMetaObject::invokeMethod(
                    this, [=, this] { take(generation, kind, workers, seconds); },
                    Qt::QueuedConnection);
            });
        }
}

void ExploreSimulations::take(
    int generation, ArchitectureKind kind, int workers, std::optional<double> seconds) {
    if (generation != *m_generation)
        return;
    --m_open;
    if (seconds)
        m_found[{kind, workers}] = *seconds;
    emit changed();
}

} // namespace ringside
