// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/phrase.h"
#include "engine/scenario/unit.h"

#include <optional>
#include <string>
#include <string_view>

namespace ringside {

/// The suffixes that a typed number may have.
struct QuantityFormat {
    Unit unit = Unit::None;
    bool whole = false; ///< allows "10k" and forbids "5%"
    bool factor = false; ///< allows "2x"
    std::string_view noun; ///< what a field without a unit counts, such as "racks"
};

struct ParsedQuantity {
    std::optional<double> value; ///< in seconds, bytes or bits per second
    Phrase error; ///< follows the quoted text; empty if that does not start with a number
};

/// Parses "10 Gbit/s", "250us", "1MiB", "1%" or ".9". The result is rounded only once, so it equals
/// the plain literal.
ParsedQuantity parseQuantity(std::string_view text, const QuantityFormat& format);

struct NamedUnit {
    Unit unit = Unit::None;
    double factor = 0; ///< in seconds, bytes or bits per second
};

/// The unit of time, size or data rate that "ms", "GiB" or "Mbit/s" names without ambiguity.
std::optional<NamedUnit> parseUnit(std::string_view symbol);

/// Replaces typographic spaces, dashes and symbols with ASCII, and trims the text.
std::string withPlainSymbols(std::string_view text);

} // namespace ringside
