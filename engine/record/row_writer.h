// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/model_tables.h"
#include "engine/record/row_values.h"
#include "engine/scenario/scenario.h"

#include <tuple>
#include <vector>

namespace ringside {

/// A row with its number in the record.
template <typename Row>
struct Numbered {
    std::int64_t seq;
    Row row;
};

template <typename... Rows>
using Lists = std::tuple<std::vector<Numbered<Rows>>...>;

/// Rows that wait for the next commit.
struct PendingRows {
    OfSequencedRows<Lists> lists;
    std::vector<NodeAccount> accounts;
    RecordedData data;
    std::vector<float> weights;

    template <typename Row>
    auto& of() {
        return std::get<std::vector<Numbered<Row>>>(lists);
    }
    std::size_t size() const;
    /// Empties it and keeps the memory.
    void clear();
};

/// The prepared INSERT of one table.
template <typename Row>
class Insert {
public:
    explicit Insert(const Database& database)
        : m_statement(database, insertInto(rowTable<Row>.name, sqlColumns<Row>())) { }
    void write(const std::vector<Numbered<Row>>& rows) {
        for (const Numbered<Row>& numbered : rows)
            std::apply([&](const auto&... value) { m_statement.run(numbered.seq, value...); },
                storedRow(numbered.row));
    }

private:
    Statement m_statement;
};

template <typename... Rows>
struct Inserts : Insert<Rows>... {
    explicit Inserts(const Database& database)
        : Insert<Rows>(database)... { }
    using Insert<Rows>::write...;
};

/// The prepared INSERTs of a run file.
class RowWriter {
public:
    RowWriter(const Database&, const Scenario&);
    /// Writes all rows; the caller holds the transaction. Throws DatabaseError.
    void write(const PendingRows&);

private:
    Scenario m_scenario;
    OfSequencedRows<Inserts> m_inserts;
    Statement m_olderRuns, m_olderMachines, m_account;
};

} // namespace ringside
