// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/python/test_gradients.h"

#include "engine/base/error.h"

#include <sys/random.h>

#include <algorithm>
#include <cerrno>
#include <cmath>
#include <cstring>
#include <random>
#include <span>

namespace ringside::python {

namespace {

/// One element of every rank. `bits` returns 32 random bits per call.
template <typename Bits>
std::vector<float> integerColumn(int workers, Bits& bits) {
    std::vector<float> column(static_cast<std::size_t>(workers));
    for (float& value : column)
        value = static_cast<float>(static_cast<int>(bits() % 199) - 99);
    const std::size_t one = bits() % column.size(), other = (one + 1) % column.size();
    const auto feature = bits() % 8;
    if (feature == 0) {
        column[one] = 0;
    } else if (feature == 1) {
        column[one] = column[other];
    } else if (feature == 2) {
        column[one] = 0;
        float rest = 0;
        for (const float value : column)
            rest += value;
        column[one] -= rest;
    }
    return column;
}

/// The ranks' values have one order of magnitude, so that each matters for the sum.
template <typename Bits>
std::vector<float> fractionColumn(int workers, Bits& bits) {
    constexpr int maxExponent = 40, mantissaBits = 23;
    const int exponent = static_cast<int>(bits() % (2 * maxExponent + 1)) - maxExponent;
    std::vector<float> column(static_cast<std::size_t>(workers));
    for (float& value : column) {
        const auto word = static_cast<std::uint32_t>(bits());
        const auto mantissa = static_cast<float>(word >> (31 - mantissaBits) | 1U << mantissaBits);
        value = std::ldexp(word % 2 == 0 ? mantissa : -mantissa, exponent - mantissaBits);
    }
    return column;
}

template <typename Column>
Gradients fromColumns(int workers, int length, Column nextColumn) {
    Gradients gradients(static_cast<std::size_t>(workers));
    for (int i = 0; i < length; ++i) {
        const std::vector<float> column = nextColumn();
        for (std::size_t rank = 0; rank < gradients.size(); ++rank)
            gradients[rank].push_back(column[rank]);
    }
    return gradients;
}

std::vector<std::uint32_t> secretWords(std::size_t count) {
    std::vector<std::uint32_t> words(count);
    for (std::span<std::byte> rest = std::as_writable_bytes(std::span(words)); !rest.empty();) {
        const ssize_t filled = getrandom(rest.data(), rest.size(), 0);
        if (filled < 0 && errno != EINTR)
            throw Error(std::string("cannot get random test inputs: ") + std::strerror(errno));
        rest = rest.subspan(static_cast<std::size_t>(std::max<ssize_t>(filled, 0)));
    }
    return words;
}

} // namespace

Gradients seededGradients(GradientPattern pattern, int workers, int length, unsigned variant) {
    std::seed_seq seed{static_cast<unsigned>(workers), static_cast<unsigned>(length), variant};
    std::mt19937 bits(seed);
    Gradients gradients = fromColumns(workers, length, [&] {
        return pattern == GradientPattern::Fractions ? fractionColumn(workers, bits)
                                                     : integerColumn(workers, bits);
    });
    for (std::vector<float>& gradient : std::span(gradients).first(gradients.size() - 1))
        if (pattern == GradientPattern::EqualRanks)
            gradient = gradients.back();
        else if (pattern == GradientPattern::OneRankOnly)
            std::ranges::fill(gradient, 0.0F);
    return gradients;
}

Gradients secretGradients(int workers, int length) {
    const std::vector<std::uint32_t> words
        = secretWords(static_cast<std::size_t>(workers + 1) * static_cast<std::size_t>(length));
    auto bits = [next = words.begin()]() mutable { return *next++; };
    return fromColumns(workers, length, [&] { return fractionColumn(workers, bits); });
}

Gradients markedGradients(int workers, int length) {
    Gradients gradients;
    for (int rank = 0; rank < workers; ++rank)
        gradients.emplace_back(static_cast<std::size_t>(length), static_cast<float>(1 << 2 * rank));
    return gradients;
}

std::uint32_t secretSeed() {
    return secretWords(1).front();
}

} // namespace ringside::python
