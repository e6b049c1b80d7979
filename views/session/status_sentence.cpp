// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/session/status_sentence.h"

#include "engine/scenario/parallel_grid.h"
#include "engine/scenario/topology.h"
#include "views/moment/change_words.h"
#include "views/moment/compute_history.h"
#include "views/words/catalog_words.h"
#include "views/words/fault_text.h"
#include "views/words/number_text.h"

#include <QLocale>
#include <QStringList>

#include <algorithm>
#include <cmath>
#include <numeric>

namespace ringside {

namespace {

/// Below this share of the time lateness is not worth a sentence.
constexpr double worthSaying = 0.02;

struct Shares {
    double compute = 0, communication = 0, total = 0; ///< seconds, summed over the workers
};

Shares sharesOf(const RunStore& store) {
    Shares shares;
    const auto workers = static_cast<std::size_t>(store.scenario().cluster.workers);
    for (const NodeAccount& account : store.accounts()) {
        if (static_cast<std::size_t>(account.node) >= workers)
            continue;
        shares.compute += account.compute.seconds();
        shares.communication += account.exposedCommunication.seconds() + account.wait.seconds();
        shares.total += account.compute.seconds() + account.exposedCommunication.seconds()
            + account.wait.seconds() + account.update.seconds();
    }
    return shares;
}

/// Time between a node's deaths and its restarts, which its account counts as waiting.
Time downtime(const RunStore& store, Rank node) {
    Time total, died;
    for (const ChangeEvent& change : store.changes())
        if (change.node == node && change.action == ChangeAction::Depart)
            died = change.at;
        else if (change.node == node && change.action == ChangeAction::Restart)
            total += change.at - died;
    return total;
}

} // namespace

/// Whom a round waits for, where not for everybody.
QString StatusSentence::waitingFor(const ArchitectureSettings& settings) {
    const ArchitectureKind kind = settings.kind;
    if (isEager(kind) && settings.barrierEachRound)
        return tr("all workers synchronize at a barrier in every step.");
    if (triggerOf(kind) == Trigger::Drawn)
        return tr("each round waits for one random worker, which may be the straggler.");
    if (triggerOf(kind) == Trigger::Quorum)
        return tr("each round waits for a quorum of workers.");
    if (triggerOf(kind) != Trigger::First)
        return tr("no step waits for all workers.");
    return settings.fullRoundEvery > 0 || settings.streakLimit > 0
        ? tr("only occasional rounds wait for all workers.")
        : tr("the first worker to finish its gradient starts the allreduce.");
}

QString StatusSentence::ofWaiting(const RunStore& store) {
    const Scenario& scenario = store.scenario();
    Time longest;
    for (const NodeAccount& account : store.accounts())
        if (account.node < scenario.cluster.workers)
            longest = std::max(longest, account.wait - downtime(store, account.node));
    const QString rule = capital(waitingFor(scenario.architecture));
    if (store.accounts().empty() || !store.end()) // until then the accounts lag behind the chart
        return rule;
    return rule + u' '
        + tr("No worker waited more than %1 in total during %2 of training.")
              .arg(durationText(longest.seconds()), durationText(store.now().seconds()));
}

QString StatusSentence::beforeRun(const Scenario& scenario) {
    if (const std::vector<Fault> faults = validate(scenario); !faults.empty())
        return tr("Not ready. %1").arg(faultText(faults.front()));
    return tr("Ready: %1, %2. Press Run (F5).")
        .arg(architectureName(scenario), workersText(scenario.cluster.workers));
}

QString StatusSentence::ofRun(const RunStore& store) {
    const QStringList dead = departures(store.changes(), store.crew());
    return dead.isEmpty() ? ofLiving(store) : dead.join(u' ') + u' ' + ofLiving(store);
}

QString StatusSentence::ofLiving(const RunStore& store) {
    if (store.rounds().empty())
        return tr("Waiting for the first step.");
    const ArchitectureKind kind = store.scenario().architecture.kind;
    if (!hasCommonRounds(kind))
        return ofWaiting(store);
    if (splitsModel(kind) && store.scenario().cluster.workers > 1)
        return ofSplitModel(store);
    const QString late = lateness(store);
    return late.isEmpty() ? network(store) : late;
}

QString StatusSentence::ofSplitModel(const RunStore& store) {
    const Shares shares = sharesOf(store);
    if (shares.total <= 0)
        return tr("Waiting for the first step.");
    const QString busy = shareText(shares.compute / shares.total);
    const QString usage = gridOf(store.scenario()).stages > 1
        ? tr("Workers compute %1 of the time; the rest is pipeline bubble and communication.")
              .arg(busy)
        : tr("Workers compute %1 of the time and spend the rest in allreduces.").arg(busy);
    std::vector<NodeAccount> accounts = store.accounts();
    std::ranges::sort(accounts, {}, &NodeAccount::compute);
    const double median = accounts[(accounts.size() - 1) / 2].compute.seconds();
    const double factor = median > 0 ? accounts.back().compute.seconds() / median : 0;
    if (factor < stragglerThreshold)
        return usage;
    return usage + u' '
        + tr("Worker %1 computes %2× as long as the median.")
              .arg(accounts.back().node)
              .arg(QLocale().toString(factor, 'f', 1));
}

QString StatusSentence::lateness(const RunStore& store) {
    const ArrivalTally& tally = store.arrivals();
    const double elapsed = store.now().seconds();
    if (tally.rounds == 0 || elapsed <= 0 || tally.last.size() < 2)
        return {};
    const auto worst = std::max_element(tally.waitedSeconds.begin(), tally.waitedSeconds.end());
    const auto worker = worst - tally.waitedSeconds.begin();
    const double total
        = std::accumulate(tally.waitedSeconds.begin(), tally.waitedSeconds.end(), 0.0);
    if (total / elapsed < worthSaying)
        return {};
    const double ofAll = *worst / total;
    if (ofAll < 0.5)
        return tr("Every step waits for the slowest worker. This has cost %1 (%2 of elapsed time). "
                  "Worker %4 causes the largest share (%3).")
            .arg(durationText(total), shareText(total / elapsed), shareText(ofAll))
            .arg(worker);
    if (tally.last[std::size_t(worker)] * 2 < tally.rounds)
        return tr("Worker %1 causes %2 of the waiting, though it came last in only %3 of %4 steps. "
                  "The others waited %5 for it (%6 of elapsed time).")
            .arg(worker)
            .arg(shareText(ofAll))
            .arg(tally.last[std::size_t(worker)])
            .arg(tally.rounds)
            .arg(durationText(*worst), shareText(*worst / elapsed));
    return tr("Worker %1 arrived last in %2 of %3 steps; the others waited %4 for it (%5 of "
              "elapsed time).")
        .arg(worker)
        .arg(tally.last[std::size_t(worker)])
        .arg(tally.rounds)
        .arg(durationText(*worst), shareText(*worst / elapsed));
}

QString StatusSentence::network(const RunStore& store) {
    const Shares shares = sharesOf(store);
    if (shares.total <= 0)
        return tr("No stragglers.");
    if (store.scenario().cluster.workers == 1 && serverCount(store.scenario()) == 0)
        return tr("Single worker: all time is spent computing.");
    const double share = shares.communication / shares.total;
    if (share < 0.05)
        return tr(
            "No stragglers and little network overhead: computation takes %1 of elapsed time.")
            .arg(shareText(shares.compute / shares.total));
    if (share > 0.5)
        return tr("The network is the bottleneck: communication takes %1 of every step.")
            .arg(shareText(share));
    return tr("No stragglers: communication takes %1 of every step.").arg(shareText(share));
}

QString StatusSentence::speed(const Session& session) {
    const RunStore& store = session.store();
    const double rate = session.playedRate();
    const bool simulated = store.run() && store.run()->kind == RunKind::Simulated;
    if (rate <= 0 || simulated || !store.scenario().cluster.emulate)
        return {};
    const QString times = QLocale().toString(rate, 'f', rate < 0.95 ? 2 : rate < 9.5 ? 1 : 0);
    return store.end() ? tr("ran at %1× real time").arg(times)
                       : tr("running at %1× real time").arg(times);
}

} // namespace ringside
