// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/hosts/arithmetic.h"

#include <bit>
#include <cmath>
#include <cstdint>
#include <iomanip>
#include <numbers>
#include <random>
#include <sstream>

namespace ringside {

std::string arithmeticFingerprint() {
    // Variants of a function differ for fewer than one input in a thousand.
    constexpr int samples = 16384;
    std::uint64_t hash = 0xcbf29ce484222325; // FNV-1a
    const auto add = [&hash](double value) {
        const auto bits = std::bit_cast<std::uint64_t>(value);
        for (int shift = 0; shift < 64; shift += 8)
            hash = (hash ^ ((bits >> shift) & 0xff)) * 0x100000001b3;
    };
    // The standard fixes this sequence, so every machine has the same inputs.
    std::mt19937_64 inputs;
    for (int sample = 0; sample < samples; ++sample) {
        const double uniform = static_cast<double>(inputs() >> 11) * 0x1.0p-53;
        const double angle = 2 * std::numbers::pi * uniform;
        // Softmax and loss.
        add(static_cast<double>(std::exp(static_cast<float>(-32 * uniform))));
        add(static_cast<double>(std::log(static_cast<float>(1 + 16 * uniform))));
        // Normal draws and synthetic data.
        add(std::log(1 - uniform));
        add(std::cos(angle));
        add(std::cos(4 * angle));
        add(std::sin(4 * angle));
        // Compute times.
        add(std::exp(16 * (uniform - 0.5)));
        add(std::log1p(-uniform));
        add(std::log1p(4 * uniform));
        // Allreduce tables, scaled to another number of workers.
        add(std::log2(1.0 + sample));
    }
    std::ostringstream text;
    text << std::hex << std::setfill('0') << std::setw(16) << hash;
    return text.str();
}

} // namespace ringside
