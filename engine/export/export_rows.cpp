// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/export/export_rows.h"

#include "engine/results/epoch_evaluation.h"
#include "engine/results/phase_analysis.h"
#include "engine/results/result.h"
#include "engine/trace/change_text.h"
#include "engine/trace/waits.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>

namespace ringside {

namespace {

Cell name(Rank rank, int workers) {
    return rank == noRank ? Cell() : Cell(nodeName(rank, workers));
}

bool isWanted(const StepFilter& filter, Step step) {
    return !filter || filter->steps.contains(step);
}

template <std::size_t size>
std::string word(const std::array<std::string_view, size>& words, auto number) {
    return std::string(words.at(static_cast<std::size_t>(number)));
}

RowCount writeNodes(const std::string& runFile, ExportTable& table, const StepFilter&) {
    const RunResult result = resultFromRecord(runFile);
    const int workers = result.scenario.cluster.workers;
    for (const NodeAccount& account : result.accounts) {
        const WaitSums& waits = result.waits.at(static_cast<std::size_t>(account.node));
        const auto waited = [&](WaitCause cause) { return waits[static_cast<std::size_t>(cause)]; };
        table.row({result.scenario.name, name(account.node, workers),
            std::string(account.node < workers ? "worker" : "server"), account.node,
            account.compute, account.exposedCommunication, account.wait, account.update,
            waited(WaitCause::Straggler), waited(WaitCause::Link), waited(WaitCause::Hub),
            waited(WaitCause::Barrier), waited(WaitCause::Bubble), waited(WaitCause::Compute),
            waited(WaitCause::Unexplained), account.sendBusy, account.receiveBusy, account.finish,
            account.bytesSent.value, account.bytesReceived.value, account.messagesSent,
            account.messagesReceived, account.headerBytesSent, account.gradients,
            account.droppedEvents, account.processorSeconds, account.memoryHeld.value,
            account.memoryPeak.value, account.peakMicrobatches, account.activationPeak.value});
    }
    return {static_cast<std::int64_t>(result.accounts.size()), result.ended};
}

/// A run that computes no gradients records a loss of 0.
Cell lossCell(double loss) {
    return loss == 0 ? Cell() : Cell(loss);
}

/// An epoch and what was found when its weights were tested; either may be missing.
struct EpochPair {
    std::optional<EpochRow> trained;
    std::optional<EvaluationRow> tested;
};

void writeEpoch(
    ExportTable& table, const std::string& scenario, Epoch number, const EpochPair& pair) {
    const auto& [trained, tested] = pair;
    table.row({scenario, number, trained ? Cell(trained->begin) : Cell(),
        trained ? Cell(trained->end) : Cell(), trained ? lossCell(trained->trainLoss) : Cell(),
        tested ? Cell(tested->at) : Cell(), tested ? Cell(tested->wallS) : Cell(),
        tested ? Cell(tested->trainLoss) : Cell(), tested ? Cell(tested->testLoss) : Cell(),
        tested ? Cell(tested->testAccuracy) : Cell()});
}

RowCount writeEpochs(const std::string& runFile, ExportTable& table, const StepFilter&) {
    RunReader reader(runFile, RowsRead::AllButMessages);
    std::map<Epoch, EpochPair> epochs;
    std::vector<EpochRow> trained;
    std::vector<EvaluationRow> tested;
    const bool ended = readBatches(reader, [&](const RunBatch& batch) {
        trained.insert(trained.end(), batch.epochs.begin(), batch.epochs.end());
        tested.insert(tested.end(), batch.evaluations.begin(), batch.evaluations.end());
    });
    for (const EpochRow& row : trained)
        epochs[row.epoch + 1].trained = row;
    for (const EvaluationRow& row : tested)
        if (&row == evaluationOfEpoch(row.epoch, reader.scenario(), trained, tested))
            epochs[row.epoch].tested = row;
    for (const auto& [number, pair] : epochs)
        writeEpoch(table, reader.scenario().name, number, pair);
    return {static_cast<std::int64_t>(epochs.size()), ended};
}

RowCount writeRounds(const std::string& runFile, ExportTable& table, const StepFilter& filter) {
    RunReader reader(runFile, RowsRead::AllButMessages);
    const int workers = reader.scenario().cluster.workers;
    RowCount count;
    count.ended = readBatches(reader, [&](const RunBatch& batch) {
        for (const RoundRow& row : batch.rounds) {
            if (!isWanted(filter, row.step))
                continue;
            table.row({reader.scenario().name, row.step, row.begin, row.end, row.lastArrival,
                name(row.lastWorker, workers), row.tie, lossCell(row.meanLoss),
                row.meanLoss == 0 ? Cell() : Cell(row.identical)});
            ++count.rows;
        }
    });
    return count;
}

void feed(WaitCauses& causes, const RunBatch& batch) {
    for (const ChangeEvent& change : batch.changes)
        causes.change(change);
    for (const MessageEvent& message : batch.messages)
        causes.message(message);
    for (const StateEvent& state : batch.states)
        causes.state(state);
}

void writeWait(ExportTable& table, const WaitInterval& wait, bool causeHolds, int workers) {
    const bool explained = causeHolds && wait.cause != WaitCause::Unexplained;
    table.row({name(wait.node, workers), wait.begin, wait.end, wait.end - wait.begin,
        explained ? Cell(word(waitCauseLetters, wait.cause)) : Cell(), name(wait.blamed(), workers),
        name(wait.slowReceiver ? wait.culprit : wait.linkPeer, workers)});
}

/// With stragglers, only the totals have causes: no single wait is the time that would disappear.
RowCount writeWaits(const std::string& runFile, ExportTable& table, const StepFilter& filter) {
    RunReader reader(runFile);
    WaitCauses causes(reader.scenario());
    PhaseList phases(reader.scenario());
    RunKind kind = RunKind::Measured;
    RowCount count;
    const auto settle = [&](bool all) {
        std::vector<bool> causesHold;
        for (std::size_t phase = 0; phase < phases.size(); ++phase)
            causesHold.push_back(tracedCausesHold(phases[phase], kind));
        for (const WaitInterval& wait : causes.settle(all)) {
            if (filter && !filter->contains(wait.end))
                continue;
            writeWait(table, wait,
                causesHold[phases.indexAt(wait.begin)] && wait.cause != WaitCause::Straggler,
                reader.scenario().cluster.workers);
            ++count.rows;
        }
    };
    count.ended = readBatches(reader, [&](const RunBatch& batch) {
        kind = batch.run ? batch.run->kind : kind;
        for (const ChangeEvent& change : batch.changes)
            phases.add(change);
        feed(causes, batch);
        settle(false);
    });
    settle(true);
    return count;
}

RowCount writeBlame(const std::string& runFile, ExportTable& table, const StepFilter&) {
    const RunResult result = resultFromRecord(runFile);
    const int workers = result.scenario.cluster.workers;
    const double all = result.blame.total().seconds();
    RowCount count{0, result.ended};
    for (const Blame& entry : result.blame.entries()) {
        const bool explained = entry.cause != WaitCause::Unexplained;
        table.row({result.scenario.name, name(entry.waiter, workers), name(entry.culprit, workers),
            explained ? Cell(word(waitCauseLetters, entry.cause)) : Cell(), entry.waited,
            all > 0 ? Cell(entry.waited.seconds() / all) : Cell()});
        ++count.rows;
    }
    return count;
}

RowCount writeChanges(const std::string& runFile, ExportTable& table, const StepFilter& filter) {
    RunResult result = resultFromRecord(runFile);
    const int workers = result.scenario.cluster.workers;
    if (filter)
        std::erase_if(result.changes, [&](const ChangeEvent& change) {
            return change.step >= 0 ? !filter->steps.contains(change.step)
                                    : change.at < filter->begin || change.at >= filter->end;
        });
    for (const ChangeEvent& change : result.changes)
        table.row({result.scenario.name, change.at, word(changeActionIds, change.action),
            name(change.node, workers), name(change.peer, workers),
            change.step >= 0 ? Cell(change.step) : Cell(),
            change.factor > 0 ? Cell(change.factor) : Cell(), change.field, change.value,
            changeText(change, result.scenario)});
    return {static_cast<std::int64_t>(result.changes.size()), result.ended};
}

void writeMessage(ExportTable& table, const MessageEvent& message, int workers) {
    table.row({std::string("message"), message.delivered, name(message.from, workers),
        name(message.to, workers), std::string(info(message.kind).id), message.step, message.part,
        message.bytes.value, message.queued, message.start, message.firstBit, message.delivered});
}

void writeState(ExportTable& table, const StateEvent& state, int workers) {
    table.row({std::string("state"), state.at, name(state.node, workers), Cell(),
        word(nodeStateIds, state.state), state.step, Cell(), Cell(), Cell(), Cell(), Cell(),
        Cell()});
}

RowCount writeEvents(const std::string& runFile, ExportTable& table, const StepFilter& filter) {
    RunReader reader(runFile);
    const int workers = reader.scenario().cluster.workers;
    RowCount count;
    const auto addState = [&](const StateEvent& state) {
        if (!isWanted(filter, state.step))
            return;
        writeState(table, state, workers);
        ++count.rows;
    };
    count.ended = readBatches(reader, [&](const RunBatch& batch) {
        auto state = batch.states.begin();
        for (const MessageEvent& message : batch.messages) {
            for (; state != batch.states.end() && state->at < message.delivered; ++state)
                addState(*state);
            if (!isWanted(filter, message.step))
                continue;
            writeMessage(table, message, workers);
            ++count.rows;
        }
        std::for_each(state, batch.states.end(), addState);
    });
    return count;
}

} // namespace

std::span<const RowSet> rowSets() {
    static const std::array sets{
        RowSet{"nodes",
            {"scenario", "node", "role", "rank", "compute_s", "exposed_communication_s", "wait_s",
                "update_s", "wait_straggler_s", "wait_link_s", "wait_hub_s", "wait_barrier_s",
                "wait_bubble_s", "wait_compute_s", "wait_unexplained_s", "send_s", "receive_s",
                "finish_s", "sent_bytes", "received_bytes", "messages_sent", "messages_received",
                "sent_header_bytes", "gradients", "dropped_events", "processor_s",
                "memory_held_bytes", "memory_peak_bytes", "peak_microbatches",
                "activation_peak_bytes"},
            writeNodes},
        // Epochs are numbered by how many were trained at their end: 1 is the first.
        RowSet{"epochs",
            {"scenario", "epoch", "begin_s", "end_s", "mean_batch_loss", "evaluated_s",
                "evaluation_wall_s", "train_loss", "test_loss", "test_accuracy"},
            writeEpochs},
        RowSet{"rounds",
            {"scenario", "step", "begin_s", "end_s", "last_arrival_s", "last_worker", "tie",
                "mean_loss", "identical"},
            writeRounds},
        RowSet{"waits", {"node", "begin_s", "end_s", "duration_s", "cause", "culprit", "link_peer"},
            writeWaits},
        // Who waited how long for whom, and what share of all waiting that is.
        RowSet{
            "blame", {"scenario", "waiter", "culprit", "cause", "waited_s", "share"}, writeBlame},
        // Faults and live changes as they took effect.
        RowSet{"changes",
            {"scenario", "at_s", "action", "node", "peer", "step", "factor", "field", "value",
                "text"},
            writeChanges},
        // A message happens when it is delivered; a state when it begins.
        RowSet{"events",
            {"event", "at_s", "node", "to", "kind", "step", "part", "size_bytes", "queued_s",
                "start_s", "first_bit_s", "delivered_s"},
            writeEvents},
    };
    return sets;
}

} // namespace ringside
