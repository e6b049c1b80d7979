// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/price_model.h"

#include "engine/base/processor_time.h"
#include "engine/base/side_by_side.h"
#include "engine/scenario/workload.h"
#include "engine/simulated/simulate.h"
#include "engine/words/number_text.h"
#include "views/charts/evaluation_store.h"

#include <cmath>

namespace ringside {

namespace {

constexpr double automaticProcessorSeconds = 10;

Scenario withSeedIndex(Scenario scenario, std::size_t index) {
    scenario.seed += index;
    return scenario;
}

/// All ten trainings share the cores.
void trainSeeds(PricePair<SeededRuns>& pair, const std::function<bool()>& keepGoing) {
    const auto trainOne = [&](std::size_t index) {
        return EvaluationStore::instance().evaluations(
            withSeedIndex(pair[index / priceSeeds].scenario, index % priceSeeds), keepGoing);
    };
    sideBySide(2 * priceSeeds, trainOne, [&](std::size_t index, std::vector<EvaluationRow> rows) {
        if (SeededRuns& runs = pair[index / priceSeeds]; !rows.empty())
            runs.bySeed[runs.scenario.seed + index % priceSeeds] = std::move(rows);
    });
}

} // namespace

double processorSecondsToTrain(const Scenario& scenario, const std::function<bool()>& keepGoing) {
    if (scenario.cluster.workers > maxPricedWorkers)
        return INFINITY;
    constexpr double probeSeconds = 0.04;
    double start = 0, spent = 0, share = 0;
    Step firstStep = 0;
    SimulateOptions options{.train = true, .causes = false, .diagnostics = false};
    options.progress = [&](Step done, const RunRow& run, Time) {
        if (start == 0) {
            start = threadSeconds();
            firstStep = done;
        }
        spent = threadSeconds() - start;
        share = static_cast<double>(done - firstStep) / static_cast<double>(run.steps);
    };
    options.keepGoing = [&] { return keepGoing() && (spent < probeSeconds || share == 0); };
    simulate(scenario, options);
    return share > 0 ? priceSeeds * spent / share : 0;
}

PriceModel::PriceModel() {
    connect(&m_job, &LatestJob::changed, this, [this] {
        if (m_state == State::Training && !m_job.busy() && !m_job.error().isEmpty())
            m_state = State::Failed;
        emit changed();
    });
}

void PriceModel::clear() {
    m_state = State::Idle;
    m_pair.reset();
    m_line = {};
    m_canTrain = m_hasSameUpdates = false;
    m_expectedSeconds = 0;
    m_job.cancel();
}

void PriceModel::setPair(const Scenario& baseline, const Scenario& current) {
    clear();
    if (!supports(baseline, Capability::BuiltInMessages)
        || !supports(current, Capability::BuiltInMessages))
        return; // the updates of a user's code are unknown
    m_pair = {baseline, current};
    const PricePlan plan = planPrice(baseline, current);
    m_runs = plan.runs;
    m_hasSameUpdates = plan.hasSameUpdates;
    m_hasTimes = plan.hasTimes;
    m_canTrain = plan.canTrain;
    m_line = {plan.text};
    if (!m_hasSameUpdates)
        requestRuns();
}

void PriceModel::requestRuns() {
    if (m_state != State::Idle || !m_canTrain)
        return;
    m_state = State::Offered;
    if (m_hasTimes)
        train(automaticProcessorSeconds);
}

void PriceModel::acceptOffer() {
    if (m_state != State::Offered)
        return;
    train(INFINITY);
    emit changed();
}

void PriceModel::train(double maxSeconds) {
    m_state = State::Training;
    m_job.start([this, maxSeconds, wanted = m_runs, hasTimes = m_hasTimes](
                    const LatestJob::Control& job) {
        PricePair<SeededRuns> runs = wanted;
        double seconds = 0;
        for (const SeededRuns& side : runs)
            if (!EvaluationStore::instance().knows(withSeedIndex(side.scenario, priceSeeds - 1)))
                seconds += processorSecondsToTrain(side.scenario, job.keepGoing);
        if (seconds > maxSeconds)
            return job.post([this, seconds] {
                m_expectedSeconds = seconds;
                m_state = State::Offered;
            });
        trainSeeds(runs, job.keepGoing);
        job.post([this, runs, line = learningPrice(runs, hasTimes)] {
            m_runs = runs;
            m_state = State::Trained;
            if (!m_hasSameUpdates)
                m_line = line;
        });
    });
}

PriceLine PriceModel::line() const {
    if (m_hasSameUpdates || m_state == State::Idle || m_state == State::Trained)
        return m_line;
    if (m_state == State::Training)
        return learningPrice(m_runs, m_hasTimes, 0);
    if (m_state == State::Failed)
        return {tr("Cannot compare what they learn: %1").arg(m_job.error())};
    return {m_expectedSeconds > 0 ? tr("Compare what they learn (about %1 of processor time)")
                                        .arg(durationText(std::round(m_expectedSeconds)))
                                  : tr("Compare what they learn"),
        true};
}

SetupAnswer withKnownPrice(SetupAnswer answer, const PriceModel& price) {
    if (answer.price.isOffer || price.state() == PriceModel::State::Training)
        answer.price = {};
    return answer;
}

} // namespace ringside
