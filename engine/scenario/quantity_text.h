// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/unit.h"

#include <string>

namespace ringside {

/// Numbers with units for people, in English and plain characters. The window puts them into the
/// reader's language (engine/words/number_text.h).

/// "1.25 ms", "100 Mbit/s": three digits at most, without zeros at the end, in the unit that leaves
/// one to three of them before the point. Of what has no unit, the number alone.
std::string amountText(double value, Unit unit);
/// The same so that reading it again gives the value to six digits: "90 s", not "1.5 min".
std::string exactText(double value, Unit unit);
/// "s", "B", "bit/s"; empty where a number has no unit but a word.
std::string_view symbolOf(Unit unit);

inline std::string timeText(double seconds) {
    return amountText(seconds, Unit::Seconds);
}
inline std::string byteText(double bytes) {
    return amountText(bytes, Unit::Bytes);
}
inline std::string bitRateText(double bitsPerSecond) {
    return amountText(bitsPerSecond, Unit::BitsPerSecond);
}
/// "81.4 %" for 0.814.
std::string percentText(double share);
/// "3.142" for 3.14159 with 3 digits after the point.
std::string fixedText(double value, int digits);
/// "1.16" or "3520": a rate, without its unit.
inline std::string perSecondText(double rate) {
    return fixedText(rate, rate < 100 ? 2 : 0);
}
/// "3.14", "1e-09": at most three significant digits.
std::string significantText(double value);

} // namespace ringside
