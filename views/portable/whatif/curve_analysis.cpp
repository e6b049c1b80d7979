// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/whatif/curve_analysis.h"

#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/workload.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

/// Beyond this, the position of a crossing depends on the seed.
constexpr double maxExactNoise = 0.0075;

struct Sample {
    double x = 0;
    const WhatIfPoint* point = nullptr;
};

class CurveAnalyzer {
public:
    explicit CurveAnalyzer(const WhatIfCurves& curves)
        : m_curves(curves) {
        for (const Curve& curve : curves.curves) {
            std::vector<Sample>& samples = m_samples.emplace_back();
            for (const auto& [x, point] : curve.points)
                if (curves.values.contains(x) && isComparable(point, curves.result))
                    samples.push_back({x, &point});
        }
    }

    CurveAnalysis analyze();

private:
    const WhatIfPoint* at(std::size_t curve, double x) const;
    double advantage(const WhatIfPoint& first, const WhatIfPoint& second) const;
    int order(const WhatIfPoint& first, const WhatIfPoint& second) const;
    bool want(double low, double high, double wanted);
    std::vector<std::vector<std::size_t>> equivalentCurves() const;
    void findLeads();
    void findCrossings(std::size_t first, std::size_t second);
    Crossing locate(std::size_t before, std::size_t after, ValueRange known);
    void extendLeads();
    std::optional<CurveShape> findShape();
    std::optional<ValueRange> longestRange(
        std::size_t curve, const std::function<bool(const WhatIfPoint&)>& holds);
    void findLimits(double limit);
    std::optional<CurveShape> doublingShape(std::size_t curve);

    const WhatIfCurves& m_curves;
    std::vector<std::vector<Sample>> m_samples; ///< by curve
    CurveAnalysis m_analysis;
};

const WhatIfPoint* CurveAnalyzer::at(std::size_t curve, double x) const {
    const auto found = std::ranges::find(m_samples[curve], x, &Sample::x);
    return found == m_samples[curve].end() ? nullptr : found->point;
}

/// How much better the first is, as a fraction of the larger value; for a share, of the whole.
double CurveAnalyzer::advantage(const WhatIfPoint& first, const WhatIfPoint& second) const {
    const double scale
        = m_curves.result == WhatIfResult::IdleShare ? 1 : std::max(first.value, second.value);
    const double difference = (first.value - second.value) / scale;
    return isHigherBetter(m_curves.result) ? difference : -difference;
}

/// 1 if the first is better beyond the noise, -1 if the second is, and else 0.
int CurveAnalyzer::order(const WhatIfPoint& first, const WhatIfPoint& second) const {
    const double lead = advantage(first, second);
    if (std::abs(lead) <= first.noise + second.noise)
        return 0;
    if (!first.seeds.empty()
        && moreThanChance(differenceOf(first.seeds, second.seeds), 0) != MoreThanChance::Yes)
        return 0;
    return lead > 0 ? 1 : -1;
}

/// Returns whether a value between the two remains to be tried.
bool CurveAnalyzer::want(double low, double high, double wanted) {
    const std::optional<double> value
        = sliderValueBetween(m_curves.axis, m_curves.own.scenario, low, high, wanted);
    if (!value || m_curves.values.contains(*value))
        return false;
    if (std::ranges::count(m_analysis.wanted, *value) == 0)
        m_analysis.wanted.push_back(*value);
    return true;
}

std::vector<std::vector<std::size_t>> CurveAnalyzer::equivalentCurves() const {
    std::vector<std::vector<std::size_t>> groups;
    const bool variesNetwork
        = m_curves.axis == Slider::Bandwidth || m_curves.axis == Slider::Latency;
    for (std::size_t curve = 0; curve < m_samples.size(); ++curve) {
        if (variesNetwork && m_curves.curves[curve].rival.network)
            continue; // it ignores the axis, so it is only a reference
        const auto group = std::ranges::find_if(groups, [&](const std::vector<std::size_t>& other) {
            return std::ranges::equal(
                m_samples[curve], m_samples[other.front()], [&](const Sample& a, const Sample& b) {
                    return a.x == b.x && order(*a.point, *b.point) == 0;
                });
        });
        (group == groups.end() ? groups.emplace_back() : *group).push_back(curve);
    }
    return groups;
}

void CurveAnalyzer::findLeads() {
    const std::vector<std::vector<std::size_t>> groups = equivalentCurves();
    bool isInterrupted = true;
    for (const double x : m_curves.values) {
        std::size_t present = 0;
        for (const std::vector<std::size_t>& group : groups)
            present += at(group.front(), x) ? group.size() : 0;
        if (present < 2)
            continue;
        m_analysis.compared = {m_analysis.compared ? m_analysis.compared->first : x, x};
        const auto leader = std::ranges::find_if(groups, [&](const auto& group) {
            const WhatIfPoint* own = at(group.front(), x);
            return own && groups.size() > 1 && std::ranges::all_of(groups, [&](const auto& other) {
                const WhatIfPoint* rival = at(other.front(), x);
                return &other == &group || !rival || order(*own, *rival) > 0;
            });
        });
        std::vector<Lead>& leads = m_analysis.leads;
        if (leader != groups.end() && (isInterrupted || leads.back().curves != *leader))
            leads.push_back({*leader, {x, x}});
        else if (leader != groups.end())
            leads.back().range.last = x;
        isInterrupted = leader == groups.end();
    }
}

void CurveAnalyzer::findCrossings(std::size_t first, std::size_t second) {
    int known = 0;
    double knownAt = 0;
    for (const auto& [x, point] : m_samples[first]) {
        const WhatIfPoint* other = at(second, x);
        const int here = other ? order(*point, *other) : 0;
        if (here == 0)
            continue;
        if (here == -known)
            m_analysis.crossings.push_back(here < 0 ? locate(first, second, {knownAt, x})
                                                    : locate(second, first, {knownAt, x}));
        known = here;
        knownAt = x;
    }
}

/// Narrows the range to neighbouring samples, and asks for the value at which their lines meet.
Crossing CurveAnalyzer::locate(std::size_t before, std::size_t after, ValueRange known) {
    Sample left, right;
    for (const Sample& sample : m_samples[before])
        if (const WhatIfPoint* other = at(after, sample.x);
            other && sample.x >= known.first && !right.point)
            (advantage(*sample.point, *other) >= 0 ? left : right) = sample;
    const WhatIfPoint &otherLeft = *at(after, left.x), &otherRight = *at(after, right.x);
    const double ahead = advantage(*left.point, otherLeft),
                 behind = advantage(otherRight, *right.point), share = ahead / (ahead + behind);
    Crossing crossing{before, after, known, left.x * std::pow(right.x / left.x, share),
        left.point->value > 0
            ? left.point->value * std::pow(right.point->value / left.point->value, share)
            : share * right.point->value};
    if (!otherLeft.seeds.empty() || std::max(left.point->noise, otherLeft.noise) > maxExactNoise)
        return crossing;
    crossing.where = {left.x, right.x};
    if (infoOf(m_curves.axis).isWhole) {
        want(left.x, right.x, crossing.x);
        return crossing;
    }
    const bool isSimulated = left.point->estimate.source != EstimateSource::Formula
        || otherLeft.estimate.source != EstimateSource::Formula;
    const double step = std::log(right.x / left.x) * std::min(share, 1 - share);
    if (step > (isSimulated ? 0.02 : 0.0005) || std::min(ahead, behind) > maxExactNoise)
        want(left.x, right.x, crossing.x);
    else
        crossing.where.first = crossing.where.last = roundedToDigits(crossing.x, 3);
    return crossing;
}

/// Near their crossing, two leading curves are within the noise, but their order is known.
void CurveAnalyzer::extendLeads() {
    std::vector<Lead>& leads = m_analysis.leads;
    for (std::size_t index = 1; index < leads.size(); ++index)
        for (const Crossing& crossing : m_analysis.crossings) {
            ValueRange &left = leads[index - 1].range, &right = leads[index].range;
            if (crossing.before == leads[index - 1].curves.front()
                && crossing.after == leads[index].curves.front() && crossing.x >= left.last
                && crossing.x <= right.first) {
                left.last = crossing.where.first;
                right.first = crossing.where.last;
            }
        }
    std::erase_if(leads, [this](const Lead& lead) { // nothing leads where the curves are equal
        return std::ranges::any_of(m_analysis.crossings, [&](const Crossing& crossing) {
            return crossing.isExact() && crossing.where.first == lead.range.first
                && lead.range.first == lead.range.last;
        });
    });
    m_analysis.hasTies = std::ranges::any_of(m_curves.values, [&](double x) {
        const auto holds
            = [x](const ValueRange& range) { return x >= range.first && x <= range.last; };
        const bool isTrivial
            = m_curves.axis == Slider::Workers && x <= 2; // most algorithms coincide there
        return m_analysis.compared && holds(*m_analysis.compared) && !isTrivial
            && std::ranges::none_of(leads, holds, &Lead::range);
    });
}

/// The longest run of samples for which something holds.
std::optional<ValueRange> CurveAnalyzer::longestRange(
    std::size_t curve, const std::function<bool(const WhatIfPoint&)>& holds) {
    const std::vector<Sample>& samples = m_samples[curve];
    std::size_t begin = 0, end = 0;
    for (std::size_t first = 0, index = 0; index < samples.size(); ++index)
        if (!holds(*samples[index].point))
            first = index + 1;
        else if (index + 1 - first > end - begin)
            std::tie(begin, end) = std::pair(first, index + 1);
    if (begin == end)
        return std::nullopt;
    constexpr double precision = 1.1;
    for (const std::size_t edge : {begin, end})
        if (edge > 0 && edge < samples.size()) {
            const double low = samples[edge - 1].x, high = samples[edge].x;
            if (infoOf(m_curves.axis).isWhole || high > precision * low)
                want(low, high, roundedToDigits(std::sqrt(low * high), 2));
        }
    return ValueRange{samples[begin].x, samples[end - 1].x};
}

void CurveAnalyzer::findLimits(double limit) {
    const bool isMemory = m_curves.result == WhatIfResult::Memory;
    const auto meets = [&](const WhatIfPoint& point) {
        if (isMemory)
            return memoryVerdictId(point.setup.scenario) == memoryVerdictIds.front();
        return isHigherBetter(m_curves.result) ? point.value > limit : point.value < limit;
    };
    for (std::size_t curve = 0; curve < m_samples.size(); ++curve) {
        if (m_samples[curve].empty())
            continue;
        LimitRange& found
            = m_analysis.limits.emplace_back(LimitRange{curve, longestRange(curve, meets)});
        if (isMemory)
            found.tight = longestRange(curve, &WhatIfPoint::fits);
        if (found.range && found.tight && found.range->first == found.tight->first
            && found.range->last == found.tight->last)
            found.tight.reset();
    }
}

/// Only doublings whose both ends were evaluated count.
std::optional<CurveShape> CurveAnalyzer::doublingShape(std::size_t curve) {
    const std::vector<Sample>& samples = m_samples[curve];
    std::optional<CurveShape> shape;
    for (auto sample = samples.rbegin(); sample != samples.rend(); ++sample) {
        const double twice = roundedToDigits(2 * sample->x, 6);
        const auto next = std::ranges::lower_bound(samples, twice, {}, &Sample::x);
        if (next == samples.end())
            continue;
        const double gain = advantage(*next->point, *sample->point);
        const bool gainsLittle = gain + next->point->noise / 2 < minDoublingGain;
        if (next->x != twice && !gainsLittle) { // a larger step says nothing about this doubling
            want(std::prev(next)->x, next->x, twice);
            continue;
        }
        if (!gainsLittle) {
            const double factor = isHigherBetter(m_curves.result) ? 1 / (1 - gain) : 1;
            return shape ? shape
                         : CurveShape{CurveShape::Kind::StillGains, curve, {sample->x, twice},
                             gain * factor};
        }
        shape = {CurveShape::Kind::Saturates, curve, {sample->x, samples.back().x}};
    }
    return shape;
}

std::optional<CurveShape> CurveAnalyzer::findShape() {
    const Slider axis = m_curves.axis;
    const auto subject
        = std::ranges::find_if(m_samples, [axis](const std::vector<Sample>& samples) {
              return !samples.empty() && sliderActs(axis, samples.back().point->setup.scenario);
          });
    if (subject == m_samples.end())
        return std::nullopt;
    const std::vector<Sample>& samples = *subject;
    const auto curve = static_cast<std::size_t>(subject - m_samples.begin());
    const WhatIfPoint &first = *samples.front().point, &last = *samples.back().point;
    const bool stepsDiffer = m_curves.result == WhatIfResult::StepTime
        && (axis == Slider::Sequence
            || globalBatch(first.setup.scenario) != globalBatch(last.setup.scenario));
    if (stepsDiffer || infoOf(axis).advice == SliderInfo::Advice::None)
        return std::nullopt;

    const auto best = std::ranges::min_element(samples,
        [this](const Sample& a, const Sample& b) { return advantage(*a.point, *b.point) > 0; });
    const auto isWorse = [&](const Sample& other) { return order(*best->point, *other.point) > 0; };
    const auto end = std::find_if(best, samples.end(), isWorse);
    const auto begin = std::find_if(std::reverse_iterator(best), samples.rend(), isWorse).base();
    const ValueRange range{begin->x, std::prev(end)->x};
    if (samples.size() == 1 && first.seeds.empty())
        return std::nullopt;
    if (samples.size() > 1 && begin == samples.begin() && end == samples.end())
        return CurveShape{CurveShape::Kind::Flat, curve, range};
    if (end == samples.end() && infoOf(axis).advice == SliderInfo::Advice::BestOrDoubling
        && first.seeds.empty() && last.noise <= maxExactNoise)
        if (const std::optional<CurveShape> doubling = doublingShape(curve))
            return doubling;
    if (end != samples.end() && begin != samples.begin() && infoOf(axis).isWhole)
        for (const auto neighbour : {std::prev(best), best})
            want(neighbour->x, std::next(neighbour)->x,
                (neighbour->x + std::next(neighbour)->x) / 2);
    return CurveShape{CurveShape::Kind::Best, curve, range};
}

CurveAnalysis CurveAnalyzer::analyze() {
    const std::optional<double> limit = limitOf(m_curves.result, m_curves.own.scenario);
    if (limit)
        findLimits(*limit);
    if (limit && m_curves.result == WhatIfResult::Memory) // what fits is the whole question
        return std::move(m_analysis);
    findLeads();
    std::set<std::pair<std::size_t, std::size_t>> pairs;
    for (std::size_t other = 1; other < m_samples.size(); ++other)
        pairs.emplace(0, other);
    for (std::size_t index = 1; index < m_analysis.leads.size(); ++index)
        pairs.insert(std::minmax(
            m_analysis.leads[index - 1].curves.front(), m_analysis.leads[index].curves.front()));
    for (const auto& [first, second] : pairs)
        findCrossings(first, second);
    std::ranges::stable_sort(m_analysis.crossings, {}, &Crossing::x);
    extendLeads();
    if (!limit)
        m_analysis.shape = findShape();
    return std::move(m_analysis);
}

} // namespace

std::optional<double> limitOf(WhatIfResult result, const Scenario& scenario) {
    if (result == WhatIfResult::Memory && supports(scenario, Capability::GpuCosts))
        return scenario.cluster.gpu.value_or(GpuSettings()).memoryBytes;
    if (result == WhatIfResult::IdleShare)
        return 0.1;
    return result == WhatIfResult::Efficiency ? std::optional(0.9) : std::nullopt;
}

CurveAnalysis analyzeCurves(const WhatIfCurves& curves) {
    return CurveAnalyzer(curves).analyze();
}

} // namespace ringside
