// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/phrase.h"

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace ringside {

/// How to put the engine's sentences into the reader's language. By default they stay English, in
/// ASCII characters.
struct TextLanguage {
    std::function<std::string(const char* english)> translatePattern;
    std::function<std::string(const std::string& english)> translateNumber; ///< "1.25 ms", "0.6 %"
    bool typographic = false; ///< mathematical signs instead of x, / and -

    std::function<std::string(std::int64_t)> formatCount;
    std::function<std::string(int rank)> nameNode;
    int firstStep = 0; ///< the number of a run's first step
    bool capitalizesNouns = false;

    /// The pattern with its values in place of %1 to %9.
    std::string phrase(const char* english, const std::vector<std::string>& values = {}) const {
        return filledPattern(translatePattern ? translatePattern(english) : english, values);
    }
    std::string number(const std::string& english) const {
        return translateNumber ? translateNumber(english) : english;
    }

    std::string count(std::int64_t value) const {
        return formatCount ? formatCount(value) : std::to_string(value);
    }
    std::string step(std::int64_t index) const { return count(index + firstStep); }
    std::string times() const { return typographic ? " × " : " x "; }
    std::string over() const { return typographic ? " ÷ " : " / "; }
    std::string minus() const { return typographic ? " − " : " - "; }
    std::string about() const { return typographic ? " ≈ " : " = "; }
};

} // namespace ringside
