// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/python/python_program.h"

#include "engine/python/call_server.h"
#include "engine/python/model_calls.h"
#include "engine/strategies/replica.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace ringside::python {

PythonProgram::PythonProgram(
    const PythonLauncher& launcher, PythonCode code, Rank first, int count, Output output)
    : m_code(std::move(code))
    , m_first(first)
    , m_output(std::move(output))
    , m_processes(launcher.start(count, {m_code}, TypePromotion::Installed)) { }

void PythonProgram::addRanks(std::vector<std::unique_ptr<RankProcess>> processes) {
    std::ranges::move(processes, std::back_inserter(m_processes));
}

Task<> PythonProgram::call(
    Node& node, Step step, std::span<float> gradient, ModelCalls* model) const {
    m_logs.resize(static_cast<std::size_t>(node.workers()));
    m_previousLogs.resize(m_logs.size());
    const auto rank = static_cast<std::size_t>(node.rank());
    std::swap(m_logs[rank], m_previousLogs[rank]);
    const UserCall call{node, process(node.rank()), m_logs, m_code.fileName, step, gradient, model};
    co_await serveCalls(call);
    if (m_output)
        m_output(node.rank(), takeOutput(node.rank()));
}

std::vector<CallLog> PythonProgram::logsOfEarliestStep() const {
    std::vector<CallLog> logs = m_logs;
    const Step earliest = std::ranges::min_element(logs, {}, &CallLog::step)->step;
    for (std::size_t rank = 0; rank < logs.size(); ++rank)
        if (logs[rank].step == earliest + 1)
            logs[rank] = m_previousLogs[rank];
    return logs;
}

Task<> PythonProgram::allreduce(Node& node, std::span<float> gradient, Step step) const {
    return call(node, step, gradient, nullptr);
}

Task<> PythonProgram::train(Node& node, Replica& replica) const {
    for (Step step = 0; step < replica.steps(); ++step) {
        co_await node.compute(replica.gradientWork(step));
        replica.requireFinite(step);
        co_await allreduce(node, replica.gradient().values(), step);
        replica.apply(replica.gradient().values(), step);
        co_await node.sendsDone();
        replica.done(step, node.rank() == 0);
    }
}

Task<> PythonProgram::train(Node& node, Stage& stage) const {
    if (!stage.model())
        throw Error("Python code needs the values of a run that trains");
    for (Step step = 0; step < stage.steps(); ++step) {
        stage.beginStep(step);
        ModelCalls model(node, stage);
        co_await call(node, step, {}, &model);
        co_await node.sendsDone();
        stage.reportStep();
    }
}

} // namespace ringside::python
