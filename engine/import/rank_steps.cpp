// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/import/rank_steps.h"

#include "engine/import/import_note.h"

#include <algorithm>
#include <cmath>
#include <deque>
#include <set>

namespace ringside {

namespace {

constexpr double traceTick = 1e-6;

/// Without a profiler schedule, forward passes or optimizer steps mark the iterations.
TraceSpans iterationsOf(const RankTrace& trace) {
    TraceSpans iterations = trace.steps;
    if (iterations.empty()) {
        std::vector<double> bounds;
        bounds.reserve(trace.forwards.size());
        for (const TraceSpan& forward : trace.forwards)
            bounds.push_back(forward.begin);
        for (const TraceSpan& update : issuedBetween(
                 trace.optimizerSteps, bounds.empty() ? -HUGE_VAL : bounds.back(), HUGE_VAL))
            bounds.push_back(update.end);
        for (std::size_t i = 1; i < bounds.size(); ++i) {
            iterations.emplace_back().begin = bounds[i - 1];
            iterations.back().end = bounds[i];
        }
    }
    TraceSpans disjoint;
    for (TraceSpan iteration : iterations) {
        if (iteration.id < 0)
            iteration.id = double(disjoint.size());
        if (!disjoint.empty() && disjoint.back().id == iteration.id)
            continue;
        if (!disjoint.empty())
            disjoint.back().end = std::min(disjoint.back().end, iteration.begin);
        disjoint.push_back(iteration);
    }
    return disjoint;
}

/// An iteration's collectives. Gloo queues allreduces for its threads, so only the call shows when
/// a bucket was ready.
TraceSpans collectivesOf(const RankTrace& trace, const TraceSpan& iteration) {
    std::map<double, std::deque<double>> callsBySize;
    for (const TraceSpan& call :
        issuedBetween(trace.allreduceCalls, iteration.begin, iteration.end))
        callsBySize[call.elements].push_back(call.begin);
    TraceSpans spans;
    for (TraceSpan span : issuedBetween(trace.collectives, iteration.begin, iteration.end)) {
        auto& calls = callsBySize[callsBySize.contains(span.elements) ? span.elements : -1];
        if (span.isAllreduce() && !span.onDevice && !calls.empty() && calls.front() <= span.begin) {
            span.issued = calls.front();
            calls.pop_front();
        }
        spans.push_back(span);
    }
    std::ranges::stable_sort(spans, {}, &TraceSpan::issued);
    return spans;
}

class StepBuilder {
public:
    StepBuilder(const RankTrace& trace, const TraceSpans& iterations)
        : m_trace(trace) {
        for (const TraceSpan& gradient : trace.gradients)
            m_parameterSizes.insert(gradient.elements);
        for (const TraceSpan& iteration : iterations)
            classify(iteration);
    }
    const TraceSpans& buckets() const { return m_buckets; }
    bool exchanges(double from, double to) const {
        return !issuedBetween(m_buckets, from, to).empty();
    }
    TracedStep step(double from, double to, int iterations) const;

private:
    bool inHook(const TraceSpan& span) const {
        return spanAround(m_trace.gradientHooks, span.issued) != nullptr;
    }
    bool inForwardPass(const TraceSpan& span, double from, double to) const;
    void classify(const TraceSpan& iteration);
    void compareWithGradients(TracedStep& step, double from, double to) const;
    std::vector<TracedGradient> parameters(const TracedStep& step, double from, double to) const;

    const RankTrace& m_trace;
    std::set<double> m_parameterSizes;
    TraceSpans m_buckets, m_others;
};

/// Whether it lies between the start of a DDP forward pass in [from, to) and its backward pass.
bool StepBuilder::inForwardPass(const TraceSpan& span, double from, double to) const {
    const auto forwards = issuedBetween(m_trace.forwards, from, span.issued);
    return !forwards.empty() && !m_trace.hasBackward(forwards.back().begin, span.issued)
        && m_trace.hasBackward(span.issued, to);
}

/// Separates gradients from activations, losses, metrics, batch norm statistics and DDP's map of
/// used parameters.
void StepBuilder::classify(const TraceSpan& iteration) {
    constexpr double maxMetricElements = 16;
    const TraceSpans collectives = collectivesOf(m_trace, iteration);
    double largestInHook = 0;
    for (const TraceSpan& span : collectives)
        if (inHook(span))
            largestInHook = std::max(largestInHook, span.elements);
    for (const TraceSpan& span : collectives) {
        const bool gradientSized = span.elements > std::max(maxMetricElements, largestInHook / 10)
            || (largestInHook == 0 && span.elements > 1
                && m_parameterSizes.contains(span.elements));
        const bool isBucket = span.isAllreduce() && !span.isInteger && span.elements != 0
            && (inHook(span) || gradientSized || (span.elements < 0 && largestInHook == 0))
            && (inHook(span) || !inForwardPass(span, iteration.begin, iteration.end));
        (isBucket ? m_buckets : m_others).push_back(span);
    }
}

void StepBuilder::compareWithGradients(TracedStep& step, double from, double to) const {
    const auto buckets = issuedBetween(m_buckets, from, to);
    double reduced = 0, computed = 0;
    for (const TraceSpan& bucket : buckets) {
        reduced += std::max(0.0, bucket.elements);
        step.reducesOutsideHooks |= !inHook(bucket);
    }
    for (const TraceSpan& gradient : issuedBetween(m_trace.gradients, from, to))
        computed += std::max(0.0, gradient.elements);
    if (computed > 0 && !m_trace.hasReentrantCheckpoints)
        step.gradientRatio = reduced * step.batches / computed;
    const double first = buckets.front().issued;
    step.reducesBeforeBackward
        = !m_trace.hasBackward(from, first) && m_trace.hasBackward(first, to);
}

TracedStep StepBuilder::step(double from, double to, int iterations) const {
    const DeviceTimeline& device = m_trace.device;
    const auto buckets = issuedBetween(m_buckets, from, to);
    const double start = device.completionTime(from), stop = device.completionTime(to);
    // A gloo thread can log the end of an allreduce after the optimizer has used the result.
    const auto updates = issuedBetween(m_trace.optimizerSteps, buckets.back().begin, to);
    const double deadline = updates.empty() ? to : updates.front().begin;
    TracedStep step;
    double ready = start, finished = start;
    for (const TraceSpan& bucket : buckets) {
        constexpr double queueGap
            = 50; // a kernel that follows this closely was waiting in its stream
        double computed = device.completionTime(bucket.issued);
        if (bucket.onDevice && (bucket.begin > finished + queueGap || computed > bucket.begin))
            computed = bucket.begin;
        ready = std::max(ready, computed);
        const double begin = bucket.onDevice ? bucket.begin : ready;
        const double end
            = std::max(ready, bucket.onDevice ? bucket.end : std::min(bucket.end, deadline));
        finished = std::max(finished, end);
        step.buckets.push_back({bucket.bytes(), (ready - start) * traceTick,
            (begin - start) * traceTick, (end - start) * traceTick});
        step.elementBytes = std::max(step.elementBytes, bucket.elementBytes);
    }
    step.seconds = (stop - start) * traceTick;
    step.tailSeconds = (stop - finished) * traceTick;
    step.batches = std::max(
        iterations, int(issuedBetween(m_trace.forwards, from, buckets.front().issued).size()));
    step.parameters = parameters(step, from, to);
    compareWithGradients(step, from, to);
    for (const TraceSpan& other : issuedBetween(m_others, from, to))
        if (!other.collective.empty()) {
            step.otherBytes[std::string(other.collective)] += std::max(0.0, other.bytes());
            step.otherSeconds += (other.end - other.begin) * traceTick;
        }
    return step;
}

/// Works backwards, because only the last of several accumulated passes fills the buckets.
std::vector<TracedGradient> StepBuilder::parameters(
    const TracedStep& step, double from, double to) const {
    const auto buckets = issuedBetween(m_buckets, from, to);
    const auto gradients = issuedBetween(m_trace.gradients, from, to);
    const double start = m_trace.device.completionTime(from);
    std::vector<TracedGradient> parts;
    auto gradient = gradients.rbegin();
    for (std::size_t i = buckets.size(); i-- > 0;) {
        const TraceSpan& bucket = buckets[i];
        const double earliest = i > 0 ? step.buckets[i - 1].ready : 0;
        double missing = bucket.elements, ready = step.buckets[i].ready;
        for (; missing > 0 && gradient != gradients.rend() && gradient->elements > 0; ++gradient) {
            if (missing < bucket.elements)
                ready
                    = std::clamp((m_trace.device.completionTime(gradient->end) - start) * traceTick,
                        earliest, ready);
            parts.push_back({gradient->elements * (bucket.bytes() / bucket.elements), ready});
            missing -= gradient->elements;
        }
        if (missing != 0)
            return {};
    }
    std::ranges::reverse(parts);
    return parts;
}

/// NCCL kernels state their group's size even if the header does not.
int worldSizeOf(const RankTrace& trace, const TraceSpans& buckets) {
    int size = trace.header.worldSize;
    for (const TraceSpan& bucket : buckets)
        size = std::max(size, bucket.groupSize);
    for (const TraceSpan& bucket : buckets)
        if (bucket.groupSize > 0 && bucket.groupSize < size)
            throw ImportError(ImportIssue::Subgroup, {trace.path, bucket.groupSize, size});
    return size;
}

[[noreturn]] void refuseWithoutBuckets(const RankTrace& trace, bool hasIterations) {
    std::set<std::string> names;
    for (const TraceSpan& span : trace.collectives)
        if (!span.collective.empty() && span.collective != "barrier"
            && span.collective != "broadcast")
            names.emplace(span.collective);
    if (names.erase("allreduce") > 0 && !hasIterations)
        throw ImportError(ImportIssue::NoSteps, {trace.path});
    throw ImportError(names.empty() ? ImportIssue::NoAllreduce : ImportIssue::Unsupported,
        {trace.path, shortList(names)});
}

} // namespace

RankSteps rankSteps(const RankTrace& trace) {
    const TraceSpans iterations = iterationsOf(trace);
    const StepBuilder builder(trace, iterations);
    if (builder.buckets().empty())
        refuseWithoutBuckets(trace, !iterations.empty());
    RankSteps rank{trace.path, trace.backend, trace.header, trace.batch, !trace.forwards.empty(),
        std::ranges::count(builder.buckets(), 0, &TraceSpan::groupSize) == 0,
        trace.header.baseTime + iterations.front().begin,
        trace.header.baseTime + iterations.back().end, {}};
    rank.header.worldSize = worldSizeOf(trace, builder.buckets());
    double from = 0;
    int accumulated = 0;
    for (const TraceSpan& iteration : iterations) {
        if (accumulated++ == 0)
            from = iteration.begin;
        if (!builder.exchanges(from, iteration.end)) {
            // Calls without their allreduces mean lost events. Otherwise this is no_sync().
            if (!issuedBetween(trace.allreduceCalls, iteration.begin, iteration.end).empty()
                && issuedBetween(trace.collectives, iteration.begin, iteration.end).empty())
                accumulated = 0;
            else if (!trace.backwardTimes.empty()
                && !trace.hasBackward(iteration.begin, iteration.end))
                --accumulated; // evaluation
            continue;
        }
        int index = 0;
        for (const TraceSpan& forward :
            issuedBetween(trace.forwards, iteration.begin, iteration.end))
            if (builder.exchanges(from, forward.begin)
                && builder.exchanges(forward.begin, iteration.end)) {
                rank.steps[{iteration.id, index++}]
                    = builder.step(from, forward.begin, std::exchange(accumulated, 1));
                from = forward.begin;
            }
        rank.steps[{iteration.id, index}]
            = builder.step(from, iteration.end, std::exchange(accumulated, 0));
    }
    return rank;
}

} // namespace ringside
