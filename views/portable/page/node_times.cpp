// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/page/node_times.h"

#include "engine/trace/median_worker.h"
#include "engine/words/number_text.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringside {

namespace {

struct NodeTimesText {
    Q_DECLARE_TR_FUNCTIONS(TotalsFigures)
};

} // namespace

NodeTimes serverTimes(std::array<double, 3> seconds, Time receiving, double wholeSeconds) {
    const double moved = std::min(receiving.seconds(), seconds[2]);
    seconds[1] += moved;
    seconds[2] -= moved;
    return {seconds, NodeTimesText::tr("link busy %1").arg(shareText(seconds[1] / wholeSeconds)),
        NodeTimesText::tr("idle %1").arg(shareText(seconds[2] / wholeSeconds))};
}

std::array<double, 3> medianWorkerShares(
    std::span<const NodeAccount> accounts, int workers, Time elapsed) {
    const NodeAccount worker = medianWorker(accounts, workers);
    const Time computing = worker.compute + worker.update;
    const double all
        = std::max(computing + worker.exposedCommunication + worker.wait, elapsed).seconds();
    if (!(all > 0))
        return {};
    const double compute = computing.seconds() / all;
    const double send = worker.exposedCommunication.seconds() / all;
    return {compute, send, std::max(0.0, 1 - compute - send)};
}

} // namespace ringside
