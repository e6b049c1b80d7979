// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/session/status_sentence.h"

#include "engine/answer/short_simulation.h"
#include "engine/scenario/architectures.h"
#include "engine/setup/result_names.h"
#include "engine/words/catalog_words.h"
#include "engine/words/change_words.h"
#include "engine/words/error_text.h"
#include "engine/words/number_text.h"
#include "engine/words/verdict_words.h"
#include "views/portable/moment/stall.h"
#include "views/session/edit_check.h"

#include <QStringList>

namespace ringside {

QString StatusSentence::beforeRun(const Scenario& scenario) {
    if (const std::vector<Fault> faults = runErrors(scenario); !faults.empty())
        return tr("Not ready. %1").arg(errorText(faults.front()));
    if (const QString missing = missingDataText(scenario); !missing.isEmpty())
        return tr("Not ready. %1").arg(missing);
    return tr("Ready: %1, %2. Press Run (F5).")
        .arg(architectureName(scenario), workersText(scenario.cluster.workers));
}

QString StatusSentence::onScreen(const RunStore& store, const RunTotals* totals,
    std::optional<Step> step, const std::optional<QString>& cause) {
    const QString text = compose(store, totals, step, cause);
    const Scenario &shown = store.phases()[store.phaseOf(step)].scenario,
                   &latest = store.phases().last().scenario;
    const QStringList earlier = shown == latest
        ? QStringList()
        : nameResults(std::vector{shown, latest}).differences.front();
    if (earlier.isEmpty()) // otherwise the setup bar describes another phase
        return text;
    const QString settings = earlier.join(QStringLiteral(", "));
    return text.isEmpty() ? tr("Earlier in this run, with %1.").arg(settings)
                          : tr("Earlier in this run, with %1: %2").arg(settings, text);
}

QString StatusSentence::compose(const RunStore& store, const RunTotals* totals,
    std::optional<Step> step, const std::optional<QString>& cause) {
    // An earlier step of a run that has ended keeps its verdict.
    const bool isEarlier
        = store.end() && step && !store.rounds().empty() && *step < store.rounds().back().step;
    if (const std::optional<Stall> stall = isEarlier ? std::nullopt : stallOf(store))
        return stallSentence(*stall, store);
    const std::size_t phase = store.phaseOf(step);
    QStringList sentences = phase + 1 == store.phases().size()
        ? departures(store.changes(), store.crew())
        : QStringList();
    if (cause && !store.phases()[phase].isDisrupted())
        sentences << *cause;
    else if (store.rounds().empty())
        sentences << tr("Waiting for the first step.");
    else if (!totals || phase >= totals->phases.size() || totals->elapsed <= Time{})
        sentences << tr("Adding up the wait times.");
    else if (store.phases()[phase].isDisrupted()
        && (!isEager(store.scenario().architecture.kind) || hasSampleEpochs(store.scenario()))
        && totals->phases[phase].stepSeconds > 0)
        sentences << tr("The time is for as many samples as before.");
    else {
        RunVerdict verdict = totals->phases[phase].verdict;
        verdict.since.reset(); // *Tried* shows the phase's place in the run
        verdict.earlier.reset();
        sentences << verdictWords(verdict);
    }
    return sentences.join(u' ').trimmed();
}

} // namespace ringside
