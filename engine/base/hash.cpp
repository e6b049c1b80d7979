// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/hash.h"

#include <algorithm>
#include <bit>
#include <cstring>

namespace ringside {

namespace {
constexpr std::uint64_t multiplier = 0x9E3779B97F4A7C15ULL;

std::uint64_t mix(std::uint64_t lane, std::uint64_t word) {
    return std::rotl((lane ^ word) * multiplier, 29);
}
} // namespace

/// The lanes come and go by value, so that they stay in registers: the bytes could be their own.
Fingerprint::Lanes Fingerprint::taken(const unsigned char* blocks, std::size_t count, Lanes lanes) {
    const auto word = [&blocks](std::size_t index) {
        std::uint64_t value = 0;
        std::memcpy(&value, blocks + index * sizeof value, sizeof value);
        return value;
    };
    auto [a, b, c, d] = lanes;
    for (; count > 0; --count, blocks += blockBytes) {
        a = mix(a, word(0));
        b = mix(b, word(1));
        c = mix(c, word(2));
        d = mix(d, word(3));
    }
    return {a, b, c, d};
}

void Fingerprint::add(std::span<const float> values) {
    const auto* bytes = reinterpret_cast<const unsigned char*>(values.data());
    std::size_t left = values.size_bytes();
    const std::size_t begun = m_bytes % blockBytes;
    m_bytes += left;
    if (begun > 0) {
        const std::size_t more = std::min(left, blockBytes - begun);
        std::memcpy(m_begun.data() + begun, bytes, more);
        if (begun + more < blockBytes)
            return;
        m_lanes = taken(m_begun.data(), 1, m_lanes);
        bytes += more;
        left -= more;
    }
    m_lanes = taken(bytes, left / blockBytes, m_lanes);
    if (const std::size_t rest = left % blockBytes)
        std::memcpy(m_begun.data(), bytes + left - rest, rest);
}

std::uint64_t Fingerprint::value() const {
    std::array<std::uint64_t, 4> tail{};
    if (const std::size_t begun = m_bytes % blockBytes)
        std::memcpy(tail.data(), m_begun.data(), begun);
    std::uint64_t result = m_bytes / sizeof(float);
    for (std::size_t i = 0; i < tail.size(); ++i)
        result = mix(result, mix(m_lanes[i], tail[i]));
    return result ^ (result >> 32);
}

std::uint64_t fingerprint(std::span<const float> values) {
    Fingerprint all;
    all.add(values);
    return all.value();
}

} // namespace ringside
