// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <cstdint>
#include <limits>
#include <span>
#include <string_view>
#include <tuple>

namespace ringside {

/// What a whole number or a time may be.
enum class Domain : std::uint8_t {
    Count, ///< 0 or more; any time
    OrNone, ///< -1 or more
    Signed, ///< up to a million, with either sign
    Node,
    NodeOrNone,
    Worker,
    WorkerOrNone,
    Server,
    Rising, ///< not below the column before
    LongText ///< a text, as long as a scenario
};

/// One field of a row: how the run file calls it, where it is, what it means (for those who read
/// the file without this program) and what it may be.
template <typename Row, typename Value>
struct Column {
    std::string_view name;
    Value Row::* member;
    std::string_view about = {};
    Domain domain = Domain::Count;
    std::string_view before = {};

    /// Not in the first run files; for those this SQL stands for it.
    constexpr Column since(std::string_view sql) const {
        Column later = *this;
        later.before = sql;
        return later;
    }
};

template <typename Columns>
struct RowTable {
    std::string_view name, about;
    Columns columns;
    bool isLater = false; ///< the first run files do not have it; they are read as if it were empty

    constexpr RowTable later() const { return {name, about, columns, true}; }
};
/// What a row is described by; its table in the run file, writing, reading and checking it, and its
/// way from a node to the coordinator follow from it.
template <typename Row>
inline constexpr auto rowTable = nullptr;

/// Calls `use(column)` for each field of a row, in order.
template <typename Row, typename Use>
constexpr void forEachColumn(Use use) {
    std::apply([&](const auto&... column) { (use(column), ...); }, rowTable<Row>.columns);
}

/// An enumeration in the run file: numbers, with a table of words beside them.
struct EnumWords {
    std::string_view table;
    std::span<const std::string_view> words;
};
template <typename Enumeration>
inline constexpr EnumWords enumWords{};

/// The nodes of a run. Who does not know which are servers says that any may be either.
struct Ranks {
    int workers = 0, firstServer = 0, nodes = 0;
};
struct Limits {
    std::int64_t least, most;
};
constexpr Limits limitsOf(Domain domain, Ranks ranks) {
    constexpr std::int64_t most
        = std::numeric_limits<std::int64_t>::max() / 4096; // sums stay in the range
    switch (domain) {
    case Domain::OrNone:
        return {-1, most};
    case Domain::Signed:
        return {-1'000'000, 1'000'000};
    case Domain::Node:
        return {0, ranks.nodes - 1};
    case Domain::NodeOrNone:
        return {noRank, ranks.nodes - 1};
    case Domain::Worker:
        return {0, ranks.workers - 1};
    case Domain::WorkerOrNone:
        return {noRank, ranks.workers - 1};
    case Domain::Server:
        return {ranks.firstServer, ranks.nodes - 1};
    case Domain::Count:
    case Domain::Rising:
    case Domain::LongText:
        break;
    }
    return {0, most};
}

} // namespace ringside
