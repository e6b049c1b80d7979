// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/results/run_model.h"

#include "views/results/run_tally.h"
#include "views/widgets/background.h"

#include <QDeadlineTimer>

#include <optional>

namespace ringside {

struct RunModel::Tally {
    std::optional<RunTally> sums;
    QDeadlineTimer nextReport; ///< while more rows are waiting
};

RunModel::RunModel(const SessionPaths& paths)
    : m_session(paths) {
    m_thread.setObjectName(QStringLiteral("tally"));
    m_thread.setMaxThreadCount(1);
    m_thread.setExpiryTimeout(-1);
    m_thread.start([] { yieldToTheWindow(3); });
    connect(&m_session, &Session::runReplaced, this, &RunModel::discardTotals);
    connect(&m_session, &Session::batchArrived, this, &RunModel::addRows);
}

void RunModel::stopTotals() {
    m_session.disconnect(this);
    discardTotals();
}

void RunModel::discardTotals() {
    ++m_generation;
    m_tally.reset();
    m_totals.reset();
    m_areTotalsPartial = false;
}

void RunModel::addRows(const std::shared_ptr<const RunBatch>& batch) {
    const auto isCurrent
        = [this, generation = m_generation.load()] { return generation == m_generation; };
    if (!m_tally) { // the head of the run file has been read now
        m_tally = std::make_shared<Tally>();
        m_thread.start([tally = m_tally, scenario = store().scenario(), host = store().host(),
                           isCurrent] { tally->sums.emplace(scenario, host, isCurrent); });
        emit totalsChanged();
    }
    m_thread.start([this, tally = m_tally, batch, isCurrent] {
        constexpr int reportIntervalMs = 200;
        if (!isCurrent() || !tally->sums)
            return;
        tally->sums->add(*batch);
        if (batch->more && !tally->nextReport.hasExpired())
            return;
        tally->nextReport.setRemainingTime(reportIntervalMs);
        const auto totals = std::make_shared<const RunTotals>(tally->sums->totals());
        QMetaObject::invokeMethod(this, [this, isCurrent, totals, more = batch->more] {
            if (!isCurrent())
                return;
            m_totals = totals;
            m_areTotalsPartial = more;
            emit totalsChanged();
        });
    });
}

} // namespace ringside
