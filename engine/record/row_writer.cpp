// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/record/row_writer.h"

#include "engine/scenario/scenario.h"

namespace ringside {

std::size_t PendingRows::size() const {
    return accounts.size() + (data.checksum.empty() ? 0 : 1) + (weights.empty() ? 0 : 1)
        + std::apply([](const auto&... list) { return (list.size() + ...); }, lists);
}

void PendingRows::clear() {
    accounts.clear();
    data = {};
    weights.clear();
    std::apply([](auto&... list) { (list.clear(), ...); }, lists);
}

RowWriter::RowWriter(const Database& database, const Scenario& scenario)
    : m_scenario(scenario)
    , m_inserts(database)
    , m_olderRuns(database, "DELETE FROM run WHERE seq < (SELECT max(seq) FROM run)")
    , m_olderMachines(database,
          "DELETE FROM machine WHERE seq < (SELECT max(seq) FROM machine AS newer WHERE "
          "newer.first_node = machine.first_node)")
    , m_account(database, insertInto("node", sqlColumns<NodeAccount>(), {"rank", "name"})) { }

void RowWriter::write(const PendingRows& rows) {
    std::apply([&](const auto&... list) { (m_inserts.write(list), ...); }, rows.lists);
    m_olderRuns.run();
    m_olderMachines.run();
    for (const NodeAccount& account : rows.accounts)
        std::apply(
            [&](const auto&... value) {
                m_account.run(
                    account.node, nodeName(account.node, m_scenario.cluster.workers), value...);
            },
            storedRow(account));
}

} // namespace ringside
