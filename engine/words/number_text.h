// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/unit.h"

#include <QString>

#include <cstdint>
#include <optional>
#include <string>

namespace ringside {

/// "400 µs", "1.25 ms", "18 ms", "2.5 s": three significant digits at most, without trailing zeros.
QString durationText(double seconds);
/// "40 s", "3 min": of what nobody can promise to the second.
QString roughText(double seconds);
/// "872 kB", "118 MB": decimal units, three significant digits at most.
QString bytesText(double bytes);
/// "13,258": with marks between the thousands, as the reader's language has them.
QString countText(std::int64_t count);
/// The pattern that fits, with the count for %n. Qt's plural forms need a translator even for
/// English, and ringside-cli has none.
QString pluralText(int count, QString singular, QString plural);
/// "1 worker", "4 workers".
QString workersText(int workers);
/// "100 Mbit/s", "1 Gbit/s".
QString rateText(double bitsPerSecond);
/// "34 %", "0.6 %".
QString shareText(double share);

/// A number as the engine words it (engine/scenario/quantity_text.h), in the reader's signs: "1,25
/// ms", "400 µs".
QString readerText(const std::string& number);

/// A value so that reading it again gives the same to six digits: "1.5 Gbit/s", "100 µs", "25
/// samples".
QString unitText(double value, Unit unit);
/// The value that somebody has typed: a number with or without the unit ("1 Gbit/s", "1G", "1e9",
/// "0,1 ms", "100us"); nullopt when it is none.
std::optional<double> valueOf(const QString& text, Unit unit);

double roundedToDigits(double value, int digits);

} // namespace ringside
