// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/checked_row.h"
#include "engine/record/schema.h"
#include "engine/record/sql.h"

#include <algorithm>
#include <bit>
#include <limits>
#include <span>
#include <string>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

namespace ringside {

/// Between the rows of a record and the values of its tables, by the rows' descriptions.

std::string listText(std::span<const std::int32_t>);
/// Whole numbers in JSON.
std::vector<std::int32_t> listIn(CheckedRow&, std::string_view what, Limits);

template <typename Value>
auto stored(const Value& value) {
    if constexpr (std::is_same_v<Value, Time>)
        return value.ps;
    else if constexpr (std::is_same_v<Value, Bytes>)
        return value.value;
    else if constexpr (std::is_same_v<Value, std::uint64_t>)
        return std::bit_cast<std::int64_t>(value);
    else if constexpr (std::is_enum_v<Value>)
        return static_cast<int>(value);
    else if constexpr (std::is_arithmetic_v<Value>)
        return value;
    else if constexpr (std::is_same_v<Value, std::string>)
        return std::string_view(value);
    else if constexpr (std::is_same_v<Value, std::vector<float>>)
        return Blob{std::as_bytes(std::span(value))};
    else
        return listText(value);
}

/// The values of a row as SQLite takes them; the row must outlive them.
template <typename Row>
auto storedRow(const Row& row) {
    return std::apply(
        [&](const auto&... column) { return std::tuple(stored(row.*column.member)...); },
        rowTable<Row>.columns);
}

/// The columns of a fork stand in the table of runs.
inline auto storedRow(const RunRow& run) {
    static const ForkOrigin none{.round = -1};
    return std::tuple_cat(storedRow<RunRow>(run), storedRow(run.fork ? *run.fork : none));
}

template <typename Row, typename Value>
Value valueFrom(CheckedRow& from, const Column<Row, Value>& column, Ranks ranks) {
    const std::string_view name = column.name;
    if constexpr (std::is_same_v<Value, Time>)
        return column.domain == Domain::Rising ? from.time(name, {from.last()}) : from.time(name);
    else if constexpr (std::is_same_v<Value, Bytes>)
        return from.size(name);
    else if constexpr (std::is_same_v<Value, bool>)
        return from.flag(name);
    else if constexpr (std::is_enum_v<Value>)
        return from.word<Value>(name, enumWords<Value>.words.size());
    else if constexpr (std::is_same_v<Value, std::uint64_t>)
        return std::bit_cast<std::uint64_t>(from.integer(name, -anyNumber - 1, anyNumber));
    else if constexpr (std::is_integral_v<Value>) {
        const Limits limits = limitsOf(column.domain, ranks);
        constexpr std::int64_t most = std::numeric_limits<Value>::max();
        return static_cast<Value>(
            from.integer(name, column.domain == Domain::Rising ? from.last() : limits.least,
                std::min(limits.most, most)));
    } else if constexpr (std::is_floating_point_v<Value>)
        return static_cast<Value>(from.real(name));
    else if constexpr (std::is_same_v<Value, std::string>)
        return from.text(name, column.domain == Domain::LongText ? longestScenario : longestText);
    else
        return listIn(from, name, limitsOf(column.domain, ranks));
}

/// A row from checked columns, in the order of its description. Throws FileError for what no run
/// with these nodes can have written.
template <typename Row>
Row rowFrom(CheckedRow& from, Ranks ranks) {
    Row row{};
    forEachColumn<Row>(
        [&](const auto& column) { row.*column.member = valueFrom(from, column, ranks); });
    if constexpr (std::is_same_v<Row, NodeAccount>) {
        if (from.number() >= ranks.nodes)
            from.fail("the rank", "is not a node of this run");
        row.node = static_cast<Rank>(from.number());
    }
    if constexpr (std::is_same_v<Row, RunRow>)
        if (ForkOrigin fork = rowFrom<ForkOrigin>(from, ranks); fork.round >= 0)
            row.fork = std::move(fork);
    return row;
}

} // namespace ringside
