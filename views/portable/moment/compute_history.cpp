// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/compute_history.h"

#include "engine/scenario/cluster/stragglers.h"
#include "engine/scenario/code/script_trace.h"
#include "views/portable/moment/stage_words.h"

#include <QLocale>

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

double lowerMedian(std::vector<double> values) {
    if (values.empty())
        return 0;
    const auto middle = values.begin() + (std::ssize(values) - 1) / 2;
    std::ranges::nth_element(values, middle);
    return *middle;
}

/// Zeros are unknown values and stay 0.
std::vector<double> relativeToMedian(std::vector<double> values) {
    std::vector<double> known = values;
    std::erase(known, 0.0);
    const double median = lowerMedian(std::move(known));
    for (double& value : values)
        value = median > 0 ? value / median : 0;
    return values;
}

} // namespace

QString slowdownText(double factor) {
    return StageText::tr("%1× slower").arg(QLocale().toString(std::round(factor * 10) / 10));
}

ComputeHistory::ComputeHistory(int workers)
    : m_workers(std::size_t(std::max(workers, 0))) { }

ComputeHistory::ComputeHistory(const Scenario& scenario)
    : ComputeHistory(scenario.cluster.workers) {
    m_isNoisy = !scenario.cluster.emulate;
    if (const ScriptTrace* script = scriptOf(scenario)) {
        std::vector<double> seconds(script->bodies.size());
        for (std::size_t body = 0; body < seconds.size(); ++body)
            for (const ScriptCall& call : script->bodies[body])
                seconds[body] += computeSeconds(call, scenario.cluster.gpu.value_or(GpuSettings()));
        for (std::size_t rank = 0; rank < std::min(m_workers.size(), script->ranks.size()); ++rank)
            for (const int body : script->bodiesOf(Rank(rank)))
                m_workers[rank].stepLoads.push_back(seconds[std::size_t(body)]);
    }
    const std::vector<double> loads = workerLoads(scenario);
    for (std::size_t rank = 0; rank < m_workers.size(); ++rank)
        m_workers[rank].load = loads[rank];
}

void ComputeHistory::add(const StateEvent& event) {
    if (std::size_t(event.node) >= m_workers.size())
        return;
    Worker& worker = m_workers[std::size_t(event.node)];
    std::optional<Gradient>& current = worker.current;
    const bool computes = event.state == NodeState::Compute;
    if (worker.last.state == NodeState::Compute
        && std::ranges::any_of(
            worker.freezes, [&](Time at) { return worker.last.at <= at && at < event.at; }))
        worker.interruptedStep = worker.last.step;
    if (worker.interruptedStep == worker.currentStep)
        current.reset();
    if (current) {
        Gradient& gradient = *current;
        const bool wasComputing = worker.last.state == NodeState::Compute;
        if (wasComputing)
            gradient.duration += event.at - worker.last.at;
        // The end of a run can interrupt a gradient, whose duration is then unknown.
        const bool finished = event.state == NodeState::Finished && !wasComputing;
        if (finished || (computes && event.step != worker.currentStep)) {
            if (worker.gradients.empty() || worker.gradients.back().duration != gradient.duration
                || worker.gradients.back().load != gradient.load)
                worker.gradients.push_back(gradient);
            worker.totalDuration += gradient.duration;
            worker.totalLoad += gradient.load;
            if (++worker.count == 1)
                worker.firstBegin = gradient.begin;
            current.reset();
        }
    }
    if (computes && !current) {
        const auto step = std::size_t(event.step);
        current = Gradient{
            event.at, {}, step < worker.stepLoads.size() ? worker.stepLoads[step] : worker.load};
        worker.currentStep = event.step;
    }
    worker.last = event;
}

void ComputeHistory::addFreezes(const std::vector<ChangeEvent>& changes) {
    for (const ChangeEvent& change : changes)
        if (change.action == ChangeAction::Freeze && std::size_t(change.node) < m_workers.size())
            m_workers[std::size_t(change.node)].freezes.push_back(change.at);
}

void ComputeHistory::forgetBefore(Time moment) {
    for (Worker& worker : m_workers) {
        const auto next = std::ranges::upper_bound(worker.gradients, moment, {}, &Gradient::begin);
        if (next != worker.gradients.begin())
            worker.gradients.erase(worker.gradients.begin(), next - 1);
    }
}

const ComputeHistory::Gradient* ComputeHistory::gradientAt(Rank worker, Time moment) const {
    if (std::size_t(worker) >= m_workers.size())
        return nullptr;
    const std::vector<Gradient>& gradients = m_workers[std::size_t(worker)].gradients;
    if (gradients.empty())
        return nullptr;
    const auto next = std::ranges::upper_bound(gradients, moment, {}, &Gradient::begin);
    return &*(next == gradients.begin() ? next : next - 1);
}

double ComputeHistory::secondsAt(Rank worker, Time moment) const {
    const Gradient* gradient = gradientAt(worker, moment);
    return gradient ? gradient->duration.seconds() : 0;
}

std::vector<double> ComputeHistory::factorsAt(Time moment) const {
    std::vector<double> factors(m_workers.size());
    for (std::size_t worker = 0; worker < factors.size(); ++worker)
        if (const Gradient* gradient = gradientAt(Rank(worker), moment);
            gradient && gradient->load > 0)
            factors[worker] = gradient->duration.seconds() / gradient->load;
    return relativeToMedian(std::move(factors));
}

std::vector<double> ComputeHistory::meanFactors() const {
    std::vector<double> means;
    means.reserve(m_workers.size());
    for (const Worker& worker : m_workers)
        means.push_back(
            worker.totalLoad > 0 ? worker.totalDuration.seconds() / worker.totalLoad : 0);
    std::vector<double> factors = relativeToMedian(std::move(means));
    for (std::size_t rank = 0; rank < factors.size(); ++rank)
        if (const Worker& worker = m_workers[rank]; factors[rank] > 1
            && !costsTime(
                {Rank(rank), factors[rank]}, worker.totalDuration.seconds() / double(worker.count)))
            factors[rank] = 1;
    return factors;
}

/// Without emulation, a short computation can take many times its usual length and cost nothing.
bool ComputeHistory::costsTime(const Slowdown& slowdown, double gradientSeconds) const {
    constexpr double notableShare = 0.05; // of a step
    const Worker& worker = m_workers[std::size_t(slowdown.worker)];
    return !m_isNoisy
        || gradientSeconds * (1 - 1 / slowdown.factor) * double(worker.count)
        >= notableShare * (worker.last.at - worker.firstBegin).seconds();
}

std::vector<Slowdown> ComputeHistory::stragglers(Time from, Time to) const {
    const std::int64_t samples = to > from ? 15 : 1;
    std::vector<std::vector<double>> byWorker(m_workers.size());
    for (std::int64_t i = 0; i < samples; ++i) {
        const auto factors = factorsAt(from + Time{(to - from).ps / (2 * samples) * (2 * i + 1)});
        for (std::size_t worker = 0; worker < factors.size(); ++worker)
            byWorker[worker].push_back(factors[worker]);
    }
    std::vector<Slowdown> found;
    for (std::size_t worker = 0; worker < byWorker.size(); ++worker)
        if (const double factor = lowerMedian(byWorker[worker]); factor >= stragglerThreshold
            && costsTime(
                {Rank(worker), factor}, secondsAt(Rank(worker), from + Time{(to - from).ps / 2})))
            found.push_back({Rank(worker), factor});
    return found;
}

} // namespace ringside
