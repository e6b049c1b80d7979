// SPDX-License-Identifier: GPL-3.0-or-later
// SHA-256 as specified in FIPS 180-4. The browser's own is asynchronous and missing over plain
// HTTP.
#include "app/ringside-web/qt/qt_hash.h"

#include <array>
#include <bit>
#include <cmath>

namespace {

using Word = std::uint32_t;
using State = std::array<Word, 8>;

/// The first 32 fractional bits of the square or cube roots of the first primes.
template <std::size_t Count>
std::array<Word, Count> rootBits(bool cube) {
    std::array<Word, Count> words{};
    std::vector<int> primes;
    for (int number = 2; primes.size() < Count; ++number) {
        if (std::ranges::any_of(primes, [number](int prime) { return number % prime == 0; }))
            continue;
        const double root = cube ? std::cbrt(number) : std::sqrt(number);
        words[primes.size()] = Word(std::ldexp(root - std::floor(root), 32));
        primes.push_back(number);
    }
    return words;
}

void compress(State& state, std::string_view block) {
    using std::rotr;
    static const auto constants = rootBits<64>(true);
    std::array<Word, 64> w{};
    for (std::size_t i = 0; i < block.size(); ++i)
        w[i / 4] = w[i / 4] << 8 | static_cast<unsigned char>(block[i]);
    for (std::size_t i = 16; i < w.size(); ++i)
        w[i] = w[i - 16] + (rotr(w[i - 15], 7) ^ rotr(w[i - 15], 18) ^ w[i - 15] >> 3) + w[i - 7]
            + (rotr(w[i - 2], 17) ^ rotr(w[i - 2], 19) ^ w[i - 2] >> 10);
    State working = state;
    for (std::size_t i = 0; i < w.size(); ++i) {
        const auto [a, b, c, d, e, f, g, h] = working;
        const Word first = h + (rotr(e, 6) ^ rotr(e, 11) ^ rotr(e, 25)) + ((e & f) ^ (~e & g))
            + constants[i] + w[i];
        const Word second
            = (rotr(a, 2) ^ rotr(a, 13) ^ rotr(a, 22)) + ((a & b) ^ (a & c) ^ (b & c));
        working = {first + second, a, b, c, d + first, e, f, g};
    }
    for (std::size_t i = 0; i < state.size(); ++i)
        state[i] += working[i];
}

} // namespace

QByteArray QByteArray::toHex() const {
    QByteArray hex;
    for (const char byte : *this)
        for (const int shift : {4, 0})
            hex += "0123456789abcdef"[byte >> shift & 15];
    return hex;
}

QByteArray QCryptographicHash::hash(QByteArrayView bytes, Algorithm) {
    std::string padded = std::string(bytes) + char(0x80);
    padded.append((120 - padded.size() % 64) % 64, '\0');
    for (int shift = 56; shift >= 0; shift -= 8)
        padded += char(std::uint64_t(bytes.size()) * 8 >> shift);
    State state = rootBits<8>(false);
    for (std::size_t at = 0; at < padded.size(); at += 64)
        compress(state, std::string_view(padded).substr(at, 64));
    QByteArray digest;
    for (const Word word : state)
        for (const int shift : {24, 16, 8, 0})
            digest += char(word >> shift);
    return digest;
}
