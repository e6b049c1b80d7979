// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/trace/remark_text.h"
#include "engine/trace/change_text.h"

#include "engine/scenario/scenario.h"

#include <cstdio>
#include <map>

namespace ringside {

namespace {

std::string numberText(double number) {
    char text[32];
    std::snprintf(text, sizeof text, "%.4g", number);
    return text;
}

std::string countText(double number) {
    return std::to_string(static_cast<std::int64_t>(number));
}

/// "the planned kill of worker-1 at step 500", "the planned cut of worker-0 to worker-1 at 2.5 s of
/// cluster time", "the planned change of cluster.latency_s at 2 s of cluster time".
std::string planText(const Remark& plan, int workers) {
    std::string text = "the planned ";
    if (plan.node == noRank)
        text += "change of " + plan.text;
    else
        text += plan.text + " of " + nodeName(plan.node, workers);
    if (plan.peer != noRank)
        text += " to " + nodeName(plan.peer, workers);
    return text
        + (plan.step >= 0 ? " at step " + std::to_string(plan.step)
                          : " at " + numberText(plan.amount) + " s of cluster time");
}

std::string doingText(const std::string& state) {
    return state == "R" ? "its process is running or waiting for a CPU"
        : state == "D"  ? "its process is waiting for disk I/O"
        : state.empty() ? "its process state cannot be read"
                        : "its process is sleeping";
}

std::string growthText(const Remark& growth, const char* keeps) {
    return "the run file has grown to " + countText(growth.amount / 1e6)
        + " MB; from now on it records " + keeps;
}

std::string endedText(const ChangeEvent& death, int workers) {
    const std::string ended
        = nodeName(death.node, workers) + ' ' + textOf({death.ending, death.value});
    if (death.ownStep >= 0)
        return ended + " in step " + std::to_string(death.ownStep);
    return death.node < workers ? ended + " before training began" : ended;
}

/// The newest death of each node that was not started anew, as far as `counts` says.
template <typename Counts>
std::string deathsText(std::span<const ChangeEvent> changes, int workers, Counts counts) {
    std::map<Rank, const ChangeEvent*> dead;
    for (const ChangeEvent& change : changes)
        if (change.action == ChangeAction::Restart)
            dead.erase(change.node);
        else if (change.action == ChangeAction::Depart && counts(change))
            dead[change.node] = &change;
    std::string text;
    for (const auto& [rank, death] : dead)
        text += (text.empty() ? "" : "; ") + endedText(*death, workers);
    return text;
}

} // namespace

RunFailed::RunFailed(Remark remark, int workers)
    : Error(remarkText(remark, workers))
    , why(std::move(remark)) { }

std::string remarkText(const Remark& remark, int workers) {
    const auto name = [&](Rank rank) {
        return rank == noRank ? std::string("a node") : nodeName(rank, workers);
    };
    const std::string node = name(remark.node), peer = name(remark.peer);
    const std::string inStep = " in step " + std::to_string(remark.step);
    switch (remark.topic) {
    case Topic::Other:
    case Topic::LastWords:
    case Topic::NodeStands:
    case Topic::RecordLost:
    case Topic::CodeFailed:
    case Topic::CodeDeadlock:
        return remark.text;
    case Topic::Asked:
        return "stopped by the user";
    case Topic::WindowGone:
        return "the program that started the run has exited: the window was closed, or standard "
               "input ended";
    case Topic::Interrupted:
        return "interrupted";
    case Topic::Death:
        return node + " was killed by an injected fault";
    case Topic::AllDead:
        return "all workers that held a copy of the weights have died";
    case Topic::NoGiver:
        return node + " cannot be restarted: no surviving worker can send it the weights";
    case Topic::Frozen:
        return node + " was frozen, and no resume is scheduled";
    case Topic::Waits:
        return node + " is waiting for a message that will never be sent";
    case Topic::LinkCut:
        return "the link between " + node + " and " + peer
            + " was cut by an injected fault, and the workers are waiting for the blocked messages";
    case Topic::MessageLost:
        return "a fault dropped a message of step " + std::to_string(remark.step) + " from " + node
            + " to " + peer + ", and the workers are waiting for that message";
    case Topic::NoProgress:
        return "no worker has finished a step for " + countText(remark.amount) + " s; waiting for "
            + node;
    case Topic::NotReady:
        return "timed out after " + countText(remark.amount) + " s waiting for the nodes to "
            + remark.text;
    case Topic::Spoilt:
        return "an injected fault set the gradient of " + node + " to NaN" + inStep;
    case Topic::BlewUp:
        return remark.step < 0 ? "training diverged during calibration: the gradient is NaN"
                               : "training diverged: the loss or gradient of " + node + " is NaN"
                + inStep + "; try a smaller learning rate";
    case Topic::ReplicasDiffer:
        return "the replicas are not identical, although they must be with this architecture; this "
               "is a bug in Ringside";
    case Topic::LedgerWrong:
        return "the gradient counts do not add up (applied + pending + dropped should equal "
               "computed); this is a bug in Ringside";
    case Topic::Wrote:
        return node + " exited with this error output: " + remark.text;
    case Topic::Stopped:
        return node + " is stopped by a signal such as SIGSTOP";
    case Topic::Silent:
        return node + " has been silent for " + countText(remark.amount)
            + " s: " + doingText(remark.text);
    case Topic::Awaited:
        return peer + " has died. As long as " + node + " is frozen, training cannot continue";
    case Topic::NotRestarted:
        return node + " could not be restarted: " + remark.text
            + "; the others continue without it";
    case Topic::NotRecorded:
        return "recording has stopped, but training continues: " + remark.text;
    case Topic::RowsLost:
        if (remark.node != noRank)
            return node + " did not report its last events, so its totals may be too low";
        return countText(remark.amount)
            + " events did not reach the coordinator, so the run's totals may be too low";
    case Topic::Thinned:
        return growthText(remark, "the messages of every tenth step only");
    case Topic::Summarised:
        return growthText(remark, "steps, epochs and evaluations, but no individual messages");
    case Topic::WillNotCome:
        return planText(remark, workers) + " will never occur: the run has "
            + countText(remark.amount) + " steps, counted from 0";
    case Topic::TooLate:
        return planText(remark, workers) + " did not occur: the run ended first";
    case Topic::NeverCame:
        return planText(remark, workers) + " did not occur";
    }
    return {};
}

std::string endText(const Remark& why, std::span<const ChangeEvent> changes, int workers) {
    const auto diedOfIt = [](const ChangeEvent& change) { return change.sequel == Sequel::Fatal; };
    const auto open = [](const ChangeEvent& change) { return change.sequel == Sequel::RunEnds; };
    const auto any = [](const ChangeEvent&) { return true; };
    const std::string text = remarkText(why, workers);
    std::string deaths;
    switch (why.topic) {
    case Topic::Death:
        deaths = deathsText(changes, workers, diedOfIt);
        return (deaths.empty() ? text : deaths) + (why.text.empty() ? "" : ": " + why.text);
    case Topic::AllDead:
        return text + ": " + deathsText(changes, workers, any);
    case Topic::Frozen:
    case Topic::NoProgress:
        deaths = deathsText(changes, workers, open);
        return deaths.empty() ? text
                              : text + "; " + deaths + ", and without "
                + nodeName(why.node, workers) + " the other workers cannot recover";
    default:
        return text;
    }
}

} // namespace ringside
