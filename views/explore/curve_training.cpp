// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/curve_training.h"

#include "engine/scenario/sample_count.h"
#include "engine/scenario/workload.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ringside {

namespace {

constexpr int trainedSeeds = 5;
constexpr std::size_t trainedValues = 5;
/// Runs are evaluated only five times per epoch, so two means must differ by twice this.
constexpr double trainedNoise = 0.025;

/// Near the cursor. Many workers take minutes, so the student has to ask for them.
std::pair<double, double> trainedRange(Slider axis, const Setup& own) {
    constexpr double usualWorkers = 16, maxWorkers = 64, usualSlowdown = 5;
    const SliderInfo& info = infoOf(axis);
    const double cursor = std::max(sliderValue(axis, own), info.low);
    if (axis == Slider::Workers)
        return {1, std::clamp(cursor, usualWorkers, maxWorkers)};
    if (axis == Slider::Straggler)
        return {1, std::max(cursor, usualSlowdown)};
    const double reach = axis == Slider::LearningRate ? 10 : info.isWhole ? 16 : 100;
    const double low = roundedToDigits(cursor / reach, 1),
                 high = roundedToDigits(cursor * reach, 1);
    return {std::max(info.low, info.isWhole ? std::ceil(low) : low),
        std::max(cursor, std::min(high, sliderMaximum(axis, own.scenario)))};
}

/// Spread over that range. The cursor is one of them.
std::vector<double> valuesToTrain(const WhatIfQuestion& question) {
    const Setup own = question.request.adjusted().setup;
    const double cursor = sliderValue(question.axis, own);
    const auto [low, high] = trainedRange(question.axis, own);
    std::vector<double> grid = sliderGrid(question.axis, own.scenario, low, high, true);
    const WhatIfCurves possible = unevaluatedCurves(question, grid);
    std::erase_if(grid, [&](double value) { return !possible.curves[0].points.contains(value); });
    std::vector<double> values;
    const std::size_t count = std::min(grid.size(), trainedValues);
    values.reserve(count);
    for (std::size_t index = 0; index < count; ++index)
        values.push_back(
            grid[count == 1 ? 0 : (2 * index * (grid.size() - 1) + count - 1) / (2 * (count - 1))]);
    if (!values.empty() && cursor > 0 && cursor <= high)
        *std::ranges::min_element(values, {}, [cursor](double value) {
            return std::abs(std::log(value / cursor));
        }) = cursor;
    return values;
}

/// A larger global batch needs more epochs, so every run gets at least as many steps as these.
Scenario withTrainingBudget(Scenario scenario) {
    constexpr Step minSteps = 400, minEpochs = 10, maxEpochs = 100;
    TrainingSettings& training = scenario.training;
    const Step perEpoch = std::max<Step>(1, stepsPerEpoch(scenario, assumedSampleCount(scenario)));
    if (training.learningRateSchedule
        == LearningRateSchedule::Constant) { // else its length matters
        training.steps.reset();
        training.epochs = static_cast<int>(
            std::clamp((minSteps + perEpoch - 1) / perEpoch, minEpochs, maxEpochs));
    }
    return scenario;
}

std::string configurationName(const WhatIfCurves& curves, const Curve& curve, double value) {
    return QStringLiteral("%1, %2").arg(curve.name, sliderPhrase(curves.axis, value)).toStdString();
}

} // namespace

CurveTraining::CurveTraining(QString coordinator)
    : m_coordinator(std::move(coordinator)) { }

CurveTraining::~CurveTraining() = default;

void CurveTraining::start(const WhatIfQuestion& question, double target) {
    m_runner.reset();
    m_folder = std::make_unique<QTemporaryDir>();
    m_runner = std::make_unique<SweepRunner>(m_coordinator, m_folder->path(), m_folder->path());
    m_question = question;
    m_target = target;
    m_wasCancelled = false;
    m_planned = unevaluatedCurves(question, valuesToTrain(question));
    SweepPlan plan{.base = m_planned.own.scenario,
        .axes = {{std::string(setupPath), {}}},
        .repeats = trainedSeeds,
        .simulate = true,
        .train = true,
        .target = TrainingTarget{.value = target},
        .evaluatesBySteps = true};
    for (Curve& curve : m_planned.curves)
        for (auto& [value, point] : curve.points) {
            Scenario& scenario = point.setup.scenario = withTrainingBudget(point.input.scenario);
            scenario.cluster.emulate = true;
            if (scenario.cluster.compute.kind == ComputeKind::Measured) // the same in every run
                scenario.cluster.compute
                    = {.kind = ComputeKind::Fixed, .seconds = point.input.computeSeconds};
            const std::string name = configurationName(m_planned, curve, value);
            plan.base = plan.setups[name] = scenario;
            plan.axes[0].values.push_back(name);
        }
    connect(m_runner.get(), &SweepRunner::stateChanged, this, &CurveTraining::changed);
    plan.setups.empty() ? m_runner->report(tr("No point of these curves can be trained."))
                        : m_runner->start(plan);
}

void CurveTraining::cancel() {
    if (!running())
        return;
    m_wasCancelled = true;
    m_runner->pause();
}

QString CurveTraining::stateText() const {
    return !m_runner || m_wasCancelled || m_runner->results().complete() ? QString()
                                                                         : m_runner->stateText();
}

std::optional<WhatIfCurves> CurveTraining::curvesFor(
    const WhatIfQuestion& question, double target) const {
    if (!m_runner || !m_runner->isOpen() || m_wasCancelled || target != m_target
        || !haveSameCurves(question, m_question))
        return std::nullopt;
    const SweepResults& results = m_runner->results();
    WhatIfCurves curves = m_planned;
    curves.isPending = !results.complete();
    for (Curve& curve : curves.curves) {
        std::map<double, WhatIfPoint> trained;
        for (auto& [value, point] : curve.points) {
            const auto mean = std::ranges::find(results.means,
                std::vector{configurationName(curves, curve, value)}, &SweepMean::values);
            if (mean != results.means.end())
                point.seeds = mean->bySeed(targetTimeColumn);
            // A run that diverges has failed, and is not among the means.
            const bool reached = mean != results.means.end()
                && mean->estimates.contains(targetTimeColumn)
                && (curves.isPending || mean->runs() == trainedSeeds);
            point.value = reached ? mean->estimates.at(targetTimeColumn).mean : INFINITY;
            point.noise = trainedNoise;
            point.estimate.source = EstimateSource::Simulation;
            if (reached || !curves.isPending)
                trained[value] = std::move(point);
        }
        curve.points = std::move(trained);
    }
    return curves;
}

} // namespace ringside
