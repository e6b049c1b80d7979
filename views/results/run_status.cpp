// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/results/run_status.h"

#include "engine/answer/short_simulation.h"
#include "views/results/run_results.h"
#include "views/session/session.h"
#include "views/session/status_sentence.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringside {

namespace {

struct RunStatusText {
    Q_DECLARE_TR_FUNCTIONS(RunStatus)
};

QString startingText(const Session& session) {
    if (needsSimulation(session.scenario()))
        return RunStatusText::tr("Simulating the timing. Nothing is trained.");
    if (const auto [done, total] = session.machines().measuring(); done < total)
        return RunStatusText::tr("Measuring the network: %1 of %2 links.").arg(done).arg(total);
    const auto away = std::ranges::count(session.machines().list(), false, &GuestMachine::isHere);
    return session.machines().areLent() && away > 0
        ? RunStatusText::tr("Waiting for %n machine(s).", nullptr, static_cast<int>(away))
        : RunStatusText::tr("Starting the processes.");
}

RunStatus statusBeforeRun(const RunResults& results) {
    if (results.answer().lead.isEmpty())
        return {{.cause = StatusSentence::beforeRun(results.session().scenario())}};
    const TriedRow* saved = results.tried().displayed();
    return {results.answer(), saved ? std::optional(saved->kind) : std::nullopt, true};
}

} // namespace

RunStatus runStatus(const RunResults& results) {
    const Session& session = results.session();
    const RunStore& store = session.store();
    if (store.empty() || !results.showsRun())
        return statusBeforeRun(results);
    if (session.state() == SessionState::Stopping && needsSimulation(store.scenario())
        && *results.tried().shownSetup() != results.tried().latestSetup()) // that can take seconds
        return {{.cause = startingText(session)}};
    const std::optional<RunRow>& run = store.run();
    RunStatus status{.kind = run                ? run->kind
            : needsSimulation(store.scenario()) ? RunKind::Simulated
                                                : kindOfProcesses(store.scenario())};
    SetupAnswer& answer = status.answer;
    const bool isIdle = session.state() == SessionState::Idle;
    if (isIdle && !session.lostRecord().isEmpty()) {
        answer.cause = RunStatusText::tr("%1 The partial run is saved.").arg(session.lostRecord());
    } else if (isIdle && session.failed()) {
        answer.cause = RunStatusText::tr("The run failed: %1").arg(session.reason());
    } else if (store.rounds().empty() && (isIdle || results.answer().lead.isEmpty())) {
        answer.cause = isIdle ? session.reason() : startingText(session);
    } else {
        status.isResult = true;
        answer = results.answer();
        answer.cause = StatusSentence::onScreen(store, results.totals().get(), results.step(),
            answer.lead.isEmpty() ? std::nullopt : std::optional(answer.cause));
    }
    if (const QString warning = session.warning(); !warning.isEmpty()) {
        answer.cause = warning;
        answer.note.clear();
        answer.price = {};
        answer.hint = {};
        status.isResult = false;
    }
    answer.cause = answer.cause.simplified();
    return status;
}

} // namespace ringside
