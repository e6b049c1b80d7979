// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/process/telemetry_format.h"

#include "engine/process/little_endian.h"

#include <algorithm>
#include <type_traits>
#include <utility>

namespace ringside {

namespace {

constexpr std::uint32_t batchMagic = 0x42545352; // "RSTB" in memory
constexpr std::uint8_t batchVersion = 7;

template <typename Value>
void putValue(LittleEndianWriter& out, const Value& value) {
    if constexpr (std::is_same_v<Value, Time>)
        out.put(value.ps);
    else if constexpr (std::is_same_v<Value, Bytes>)
        out.put(value.value);
    else if constexpr (std::is_same_v<Value, bool> || std::is_enum_v<Value>)
        out.put(static_cast<std::uint8_t>(value));
    else if constexpr (std::is_arithmetic_v<Value>)
        out.put(value);
    else {
        out.put(static_cast<std::uint32_t>(value.size()));
        for (const auto entry : value)
            out.put(entry);
    }
}

template <typename Row>
void put(LittleEndianWriter& out, const Row& row) {
    forEachColumn<Row>([&](const auto& column) { putValue(out, row.*column.member); });
}

void put(LittleEndianWriter& out, const SnapshotSlice& row) {
    out.put(row.node);
    out.put(row.step);
    out.put(row.at.ps);
    out.put(row.firstParameter);
    out.put(static_cast<std::uint8_t>(row.drift ? static_cast<int>(*row.drift) + 1 : 0));
    out.put(row.path);
    out.put(static_cast<std::uint32_t>(row.weights.size()));
    out.putFloats(row.weights);
}

/// Reads the rows; a rank, kind, state or flag out of range spoils the whole batch.
class BatchReader {
    using Told = decltype(TelemetryRow::told);

public:
    BatchReader(std::span<const std::byte> bytes, int nodes)
        : m_in(bytes)
        , m_nodes(nodes) { }

    const char* read(TelemetryBatch& batch, std::uint64_t nonce) {
        if (m_in.take<std::uint32_t>() != batchMagic)
            return "the telemetry is not in Ringside's format";
        if (m_in.take<std::uint8_t>() != batchVersion)
            return "the telemetry has an unsupported version";
        batch.nonce = m_in.take<std::uint64_t>();
        if (!m_in.ok() || batch.nonce != nonce)
            return "the telemetry belongs to another run";
        batch.generation = m_in.take<std::uint32_t>();
        batch.node = takeRank();
        batch.firstSequence = m_in.take<std::uint64_t>();
        const auto last = m_in.take<std::uint64_t>();
        batch.dropped = m_in.take<std::uint64_t>();
        batch.upTo = takeTime();
        const bool hasAccount = takeBelow<bool>(2);
        const auto count = m_in.take<std::uint32_t>();
        if (!m_in.ok() || !m_valid || last - batch.firstSequence + 1 != count)
            return "the telemetry header is damaged";
        if (hasAccount) {
            batch.account = takeRow<NodeAccount>();
            batch.account->node = batch.node;
        }
        for (std::uint32_t i = 0; i < count && m_in.ok() && m_valid; ++i)
            readRow(batch.rows.emplace_back());
        if (!m_in.ok() || !m_valid)
            return "a row of the telemetry is damaged";
        return m_in.left() == 0 ? nullptr : "the telemetry is longer than its header states";
    }

private:
    void readRow(TelemetryRow& row) {
        row.at = takeTime();
        row.place = m_in.take<std::uint32_t>();
        const auto kind = m_in.take<std::uint8_t>();
        m_valid = m_valid && kind < std::variant_size_v<Told>;
        takeTold(row.told, kind, std::make_index_sequence<std::variant_size_v<Told>>());
    }
    template <std::size_t... Kinds>
    void takeTold(Told& told, std::size_t kind, std::index_sequence<Kinds...>) {
        const auto take = [&]<std::size_t Kind>() {
            if (kind == Kind)
                told = takeRow<std::variant_alternative_t<Kind, Told>>();
        };
        (take.template operator()<Kinds>(), ...);
    }

    template <typename Row>
    Row takeRow() {
        Row row{};
        if constexpr (std::is_same_v<Row, SnapshotSlice>)
            row = takeSlice();
        else
            forEachColumn<Row>(
                [&](const auto& column) { takeValue(row.*column.member, column.domain); });
        return row;
    }
    template <typename Value>
    void takeValue(Value& value, Domain domain) {
        if constexpr (std::is_same_v<Value, Time>)
            value = takeTime();
        else if constexpr (std::is_same_v<Value, Bytes>)
            value = {m_in.take<double>()};
        else if constexpr (std::is_same_v<Value, bool>)
            value = takeBelow<bool>(2);
        else if constexpr (std::is_enum_v<Value>)
            value = takeBelow<Value>(static_cast<std::uint8_t>(enumWords<Value>.words.size()));
        else if constexpr (std::is_arithmetic_v<Value>)
            value = m_in.take<Value>();
        else if constexpr (std::is_same_v<Value, std::vector<float>>)
            value = takeFloats(maxTelemetryAges);
        else
            value = takeAges();
        if constexpr (std::is_signed_v<Value> && std::is_integral_v<Value>) {
            const Limits limits = limitsOf(domain, {m_nodes, 0, m_nodes});
            m_valid = m_valid && value >= limits.least && value <= limits.most;
        }
    }
    std::vector<std::int32_t> takeAges() {
        const auto count = m_in.take<std::uint32_t>();
        m_valid
            = m_valid && count <= maxTelemetryAges && count * sizeof(std::int32_t) <= m_in.left();
        std::vector<std::int32_t> ages(m_valid ? count : 0);
        for (std::int32_t& age : ages) {
            age = m_in.take<std::int32_t>();
            m_valid = m_valid && age >= 0;
        }
        return ages;
    }

    Rank takeRank() {
        const auto rank = m_in.take<std::int32_t>();
        m_valid = m_valid && rank >= 0 && rank < m_nodes;
        return rank;
    }
    Time takeTime() { return {m_in.take<std::int64_t>()}; }
    template <class T>
    T takeBelow(std::uint8_t bound) {
        const auto value = m_in.take<std::uint8_t>();
        m_valid = m_valid && value < bound;
        return static_cast<T>(value);
    }
    Step takeStepNumber() {
        const auto step = m_in.take<std::int64_t>();
        m_valid = m_valid && step >= 0;
        return step;
    }

    SnapshotSlice takeSlice() {
        SnapshotSlice row;
        row.node = takeRank();
        row.step = takeStepNumber();
        row.at = takeTime();
        row.firstParameter = m_in.take<std::int64_t>();
        m_valid = m_valid && row.firstParameter >= 0;
        constexpr std::size_t contents = 4; // weights to evaluate, or one of DriftContent
        if (const auto content = takeBelow<std::uint8_t>(contents); content > 0)
            row.drift = static_cast<DriftContent>(content - 1);
        row.path = m_in.take<std::int32_t>();
        m_valid = m_valid && row.path >= 0;
        row.weights = takeFloats(maxSliceValues);
        return row;
    }
    std::vector<float> takeFloats(std::size_t limit) {
        const auto count = m_in.take<std::uint32_t>();
        m_valid = m_valid && count <= limit;
        return m_valid ? m_in.takeFloats(count) : std::vector<float>();
    }

    LittleEndianReader m_in;
    int m_nodes;
    bool m_valid = true;
};

} // namespace

std::vector<SnapshotSlice> slicesOf(const Snapshot& snapshot) {
    std::vector<SnapshotSlice> slices;
    for (std::size_t first = 0; first < snapshot.weights.size(); first += maxSliceValues) {
        const auto part = snapshot.weights.subspan(
            first, std::min(maxSliceValues, snapshot.weights.size() - first));
        slices.push_back({snapshot.node, snapshot.step, snapshot.at,
            snapshot.firstParameter + static_cast<std::int64_t>(first),
            std::vector<float>(part.begin(), part.end())});
    }
    return slices;
}

std::vector<SnapshotSlice> slicesOf(const DriftPart& part) {
    std::vector<SnapshotSlice> slices
        = slicesOf(Snapshot{part.worker, part.round, part.at, part.firstParameter, part.values});
    for (SnapshotSlice& slice : slices) {
        slice.drift = part.content;
        slice.path = part.path;
    }
    return slices;
}

void encodeTelemetry(const TelemetryBatch& batch, std::vector<std::byte>& frame) {
    frame.clear();
    LittleEndianWriter out(frame);
    out.put(batchMagic);
    out.put(batchVersion);
    out.put(batch.nonce);
    out.put(batch.generation);
    out.put(batch.node);
    out.put(batch.firstSequence);
    out.put(batch.firstSequence + batch.rows.size() - 1);
    out.put(batch.dropped);
    out.put(batch.upTo.ps);
    out.put(static_cast<std::uint8_t>(batch.account.has_value()));
    out.put(static_cast<std::uint32_t>(batch.rows.size()));
    if (batch.account)
        put(out, *batch.account);
    for (const TelemetryRow& row : batch.rows) {
        out.put(row.at.ps);
        out.put(row.place);
        out.put(static_cast<std::uint8_t>(row.told.index()));
        std::visit([&](const auto& told) { put(out, told); }, row.told);
    }
}

std::variant<TelemetryBatch, const char*> decodeTelemetry(
    std::span<const std::byte> frame, std::uint64_t nonce, int nodes) {
    TelemetryBatch batch;
    if (const char* reason = BatchReader(frame, nodes).read(batch, nonce))
        return reason;
    return batch;
}

} // namespace ringside
