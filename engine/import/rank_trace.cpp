// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/import/rank_trace.h"

#include "engine/import/import_note.h"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <cstdlib>
#include <map>
#include <set>

namespace ringside {

namespace {

/// Makes "all_reduce" and "AllReduce" equal.
std::string plainName(std::string_view name) {
    std::string plain;
    for (const char c : name.substr(0, 80))
        if (std::isalnum(c) != 0)
            plain += char(std::tolower(c));
    return plain;
}

std::string_view collectiveIn(std::string_view name) {
    constexpr std::pair<std::string_view, std::string_view> names[]{{"barrier", "barrier"},
        {"sparseallreduce", "sparse allreduce"}, {"allreduce", "allreduce"},
        {"reducescatter", "reduce-scatter"}, {"allgather", "allgather"}, {"alltoall", "all-to-all"},
        {"broadcast", "broadcast"}, {"send", "send/recv"}, {"recv", "send/recv"},
        {"reduce", "reduce"}, {"gather", "gather"}, {"scatter", "scatter"}};
    const std::string plain = plainName(name);
    for (const auto& [part, collective] : names)
        if (plain.find(part) != plain.npos)
            return collective;
    return {};
}

void setElementType(TraceSpan& span, std::string_view name) {
    struct Type {
        std::string_view part;
        int bytes;
        bool isInteger;
    };
    constexpr Type types[]{{"float16", 2, false}, {"half", 2, false}, {"float8", 1, false},
        {"double", 8, false}, {"float64", 8, false}, {"complex", 8, false}, {"float", 4, false},
        {"long", 8, true}, {"short", 2, true}, {"int", 4, true}, {"char", 1, true},
        {"byte", 1, true}, {"bool", 1, true}};
    const std::string plain = plainName(name);
    for (const Type& type : types)
        if (plain.find(type.part) != plain.npos) {
            span.elementBytes = type.bytes;
            span.isInteger = type.isInteger;
            return;
        }
}

void copyMissingSize(TraceSpan& span, const TraceSpan* source) {
    if (!source)
        return;
    if (span.elements < 0)
        span.elements = source->elements;
    if (span.groupSize == 0)
        span.groupSize = source->groupSize;
    if (span.elementBytes == 0) {
        span.elementBytes = source->elementBytes;
        span.isInteger = source->isInteger;
    }
}

class EventCollector {
public:
    explicit EventCollector(const std::string& path) { m_trace.path = path; }
    void add(const ProfilerEvent& event);
    RankTrace finish(const TraceHeader& header);

private:
    TraceSpan& keep(TraceSpans& spans, const ProfilerEvent& event);
    void addHostEvent(const ProfilerEvent& event);
    void addCollective(const ProfilerEvent& event);
    void mergeForwards();
    void linkKernels();
    void requireSupported() const;

    RankTrace m_trace;
    TraceSpans m_ncclCalls, m_ncclKernels, m_metadata;
    std::set<std::string_view> m_called;
    std::size_t m_kept = 0;
    BatchEstimator m_batch;
    bool m_hasOperators = false, m_hasKernels = false;
};

TraceSpan& EventCollector::keep(TraceSpans& spans, const ProfilerEvent& event) {
    ++m_kept;
    TraceSpan& span = spans.emplace_back();
    span.issued = span.begin = event.begin;
    span.end = event.begin + event.duration;
    span.elements = event.messageElements >= 0 ? event.messageElements : event.inputElements;
    span.id = event.externalId;
    span.correlation = event.correlation;
    span.groupSize = int(std::clamp(event.groupSize, 0.0, 1e6));
    setElementType(span, event.type);
    return span;
}

void EventCollector::add(const ProfilerEvent& event) {
    const std::size_t bytes = m_kept * sizeof(TraceSpan)
        + m_trace.backwardTimes.size() * sizeof(double) + m_trace.device.memoryBytes();
    if (bytes > 256U << 20)
        throw ImportError(ImportIssue::TooManyEvents, {m_trace.path});
    const std::string_view category = event.category, name = event.name;
    if (category == "kernel" || category == "Kernel") {
        m_hasKernels = true;
        if (name.substr(0, 9).find("nccl") == name.npos && !name.starts_with("rccl")
            && event.collective.empty())
            return m_trace.device.addKernel(
                event.correlation, event.begin, event.begin + event.duration);
        keep(m_ncclKernels, event).collective
            = collectiveIn(event.collective.empty() ? event.name : event.collective);
    } else if (category == "cuda_runtime" || category == "cuda_driver" || category == "Runtime") {
        if (name.find("Launch") != name.npos)
            m_trace.device.addLaunch(event.correlation, event.begin);
    } else if (category != "gpu_user_annotation" && category != "python_function") {
        addHostEvent(event);
    }
}

void EventCollector::addHostEvent(const ProfilerEvent& event) {
    constexpr std::string_view step = "ProfilerStep#";
    const std::string_view name = event.name;
    if (name.starts_with("autograd::engine::evaluate_function")
        || name == "torch::autograd::AccumulateGrad")
        m_trace.backwardTimes.push_back(event.begin);
    m_trace.hasReentrantCheckpoints |= name.ends_with("CheckpointFunctionBackward");
    m_hasOperators |= name.starts_with("aten::");
    if (name.starts_with("aten::"))
        m_batch.add(event);
    else if (name.starts_with(step))
        keep(m_trace.steps, event).id
            = double(std::strtoll(event.name.c_str() + step.size(), nullptr, 10));
    else if (name == "ProfilerStep*" || name == "ProfilerStep")
        keep(m_trace.steps, event).id = -1;
    else if (name == "DistributedDataParallel.forward")
        keep(m_trace.forwards, event);
    else if (name.starts_with("Optimizer.step"))
        keep(m_trace.optimizerSteps, event);
    else if (name.ends_with("torch::autograd::AccumulateGrad"))
        keep(name.starts_with("torch") ? m_trace.gradients : m_trace.gradientHooks, event);
    else if (name == "record_param_comms" && event.messageElements > 0)
        keep(m_metadata, event);
    else
        addCollective(event);
}

void EventCollector::addCollective(const ProfilerEvent& event) {
    const std::string_view prefix = std::string_view(event.name).substr(0, event.name.find(':'));
    if (prefix != "c10d" && prefix != "nccl" && prefix != "gloo" && prefix != "mpi")
        return;
    const std::string_view collective = collectiveIn(event.name);
    if (collective.empty())
        return;
    m_called.insert(collective);
    m_hasOperators = true;
    if (prefix != "c10d") {
        keep(prefix == "nccl" ? m_ncclCalls : m_trace.collectives, event).collective = collective;
        m_trace.backend = prefix;
    } else if (collective == "allreduce") {
        TraceSpan& call = keep(m_trace.allreduceCalls, event);
        if (event.inputs[0].dimensions == 0)
            call.elements = -1; // older versions record [] for any list of tensors
    }
}

/// A model can consist of several DDP modules, or call one several times per batch.
void EventCollector::mergeForwards() {
    if (m_trace.backwardTimes.empty())
        return;
    TraceSpans passes;
    for (const TraceSpan& call : m_trace.forwards)
        if (passes.empty() || m_trace.hasBackward(passes.back().begin, call.begin)
            || spanAround(m_trace.steps, passes.back().begin)
                != spanAround(m_trace.steps, call.begin))
            passes.push_back(call);
        else
            passes.back().end = std::max(passes.back().end, call.end);
    m_trace.forwards = std::move(passes);
}

/// Finds each NCCL kernel's call by its launch, else by its external ID, else by their order.
void EventCollector::linkKernels() {
    std::map<double, const TraceSpan*> callsById;
    for (const TraceSpan& call : m_ncclCalls)
        if (call.id > 0)
            callsById[call.id] = &call;
    for (std::size_t i = 0; i < m_ncclKernels.size(); ++i) {
        TraceSpan& kernel = m_trace.collectives.emplace_back(m_ncclKernels[i]);
        const std::optional<double> launch = m_trace.device.launchTime(kernel.correlation);
        const TraceSpan* call = launch ? spanAround(m_ncclCalls, *launch) : nullptr;
        if (!call)
            call = callsById[kernel.id];
        if (!call && m_ncclCalls.size() == m_ncclKernels.size()
            && m_ncclCalls[i].begin <= kernel.begin)
            call = &m_ncclCalls[i];
        if (!call && !launch && !m_ncclCalls.empty() && kernel.elements < 0) {
            m_trace.collectives.pop_back(); // launched before the recording
            continue;
        }
        kernel.onDevice = true;
        kernel.issued = call ? call->begin : launch.value_or(kernel.begin);
        if (call)
            kernel.collective = call->collective; // a kernel's name can be generic
        copyMissingSize(kernel, call);
        copyMissingSize(kernel, spanAround(m_metadata, kernel.issued));
        copyMissingSize(kernel, spanAround(m_trace.allreduceCalls, kernel.issued));
        m_called.insert(kernel.collective);
        m_trace.backend = "NCCL";
    }
}

void EventCollector::requireSupported() const {
    std::vector<std::string> unsupported;
    for (const char* name : {"all-to-all", "reduce-scatter", "send/recv", "sparse allreduce"})
        if (m_called.contains(name))
            unsupported.emplace_back(name);
    if (!unsupported.empty())
        throw ImportError(ImportIssue::Unsupported, {m_trace.path, shortList(unsupported)});
    if (m_trace.header.worldSize == 1)
        throw ImportError(ImportIssue::OneWorker, {m_trace.path});
    if (!m_ncclCalls.empty() && m_ncclKernels.empty())
        throw ImportError(ImportIssue::NoKernels, {m_trace.path});
    const bool kernelsSuffice = !m_trace.steps.empty()
        && std::ranges::any_of(
            m_ncclKernels, [](const TraceSpan& kernel) { return kernel.elements > 0; });
    if (m_hasKernels && !m_hasOperators && m_trace.forwards.empty() && !kernelsSuffice)
        throw ImportError(ImportIssue::NoOperators, {m_trace.path});
}

RankTrace EventCollector::finish(const TraceHeader& header) {
    m_trace.header = header;
    m_trace.device.finish();
    for (TraceSpans* spans : {&m_trace.steps, &m_trace.forwards, &m_trace.optimizerSteps,
             &m_trace.gradients, &m_trace.gradientHooks, &m_trace.allreduceCalls, &m_ncclCalls,
             &m_ncclKernels, &m_metadata})
        std::ranges::stable_sort(*spans, {}, &TraceSpan::issued);
    std::ranges::sort(m_trace.backwardTimes);
    m_trace.batch = m_batch.estimate();
    mergeForwards();
    linkKernels();
    requireSupported();
    std::ranges::stable_sort(m_trace.collectives, {}, &TraceSpan::issued);
    return std::move(m_trace);
}

} // namespace

std::span<const TraceSpan> issuedBetween(const TraceSpans& spans, double from, double to) {
    const auto first = std::ranges::lower_bound(spans, from, {}, &TraceSpan::issued);
    return {first, std::ranges::lower_bound(first, spans.end(), to, {}, &TraceSpan::issued)};
}

const TraceSpan* spanAround(const TraceSpans& spans, double time) {
    const auto next = std::ranges::upper_bound(spans, time, {}, &TraceSpan::issued);
    return next != spans.begin() && std::prev(next)->end >= time ? &*std::prev(next) : nullptr;
}

bool RankTrace::hasBackward(double from, double to) const {
    const auto next = std::ranges::lower_bound(backwardTimes, from);
    return next != backwardTimes.end() && *next < to;
}

RankTrace readRankTrace(ChunkReader& reader) {
    EventCollector collector(reader.path());
    return collector.finish(
        parseTrace(reader, [&collector](const ProfilerEvent& event) { collector.add(event); }));
}

} // namespace ringside
