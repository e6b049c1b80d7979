// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/record.h"
#include "engine/trace/waits.h"

namespace ringside {

/// Each worker's time in the steps of a PyTorch script after the first, which includes the setup.
class SteadyStateTotals {
public:
    /// `rounds` are at least two.
    SteadyStateTotals(int workers, const std::vector<RoundRow>& rounds);
    void add(const StateEvent&);
    void add(const WaitInterval&);
    void add(const MessageEvent&);
    /// Divides each worker's wait among the causes as its wait in the whole run is divided.
    void useCausesOf(const std::vector<WaitSums>& wholeRun);

    Step steps() const { return m_steps; }
    /// Only their times of compute and exposed communication are set.
    const std::vector<NodeAccount>& accounts() const { return m_accounts; }
    const std::vector<WaitSums>& waits() const { return m_waits; }
    /// What a worker sent in these steps, given what it sent in the whole run.
    double bytesSent(const NodeAccount& wholeRun) const;

private:
    Time m_begin, m_end;
    Step m_steps;
    std::vector<StateEvent> m_latest;
    std::vector<NodeAccount> m_accounts;
    std::vector<WaitSums> m_waits;
    std::vector<double> m_otherBytes; ///< sent before or after these steps
};

} // namespace ringside
