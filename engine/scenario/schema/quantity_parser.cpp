// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/schema/quantity_parser.h"

#include "engine/scenario/schema/synonyms.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdint>
#include <utility>

namespace ringside {

namespace {

constexpr std::string_view decimalDigits = "0123456789";

/// factor x 10^exponent of the base unit.
struct UnitScale {
    Unit unit = Unit::None;
    int exponent = 0;
    std::uint64_t factor = 1;
    const char* ambiguity = nullptr;
};

std::string asciiLower(std::string text) {
    for (char& letter : text)
        if (letter >= 'A' && letter <= 'Z')
            letter += 'a' - 'A';
    return text;
}

std::optional<UnitScale> timeScale(const std::string& name) {
    constexpr std::pair<std::string_view, UnitScale> scales[]{
        {"ns nsec nanosecond nanoseconds", {Unit::Seconds, -9}},
        {"us usec usecs microsecond microseconds", {Unit::Seconds, -6}},
        {"ms msec msecs millis millisecond milliseconds", {Unit::Seconds, -3}},
        {"s sec secs second seconds", {Unit::Seconds}},
        {"min mins minute minutes", {Unit::Seconds, 0, 60}},
        {"h hr hrs hour hours", {Unit::Seconds, 0, 3600}},
        {"d day days", {Unit::Seconds, 0, 86400}}};
    for (const auto& [names, scale] : scales)
        if (isListedIn(name, names))
            return scale;
    return std::nullopt;
}

/// Applies a leading "k", "mega" or "gi" to the scale and returns its length.
std::size_t readSizePrefix(std::string_view name, UnitScale& scale) {
    int power = 0;
    for (const std::string_view prefix : {"kilo", "mega", "giga", "tera"}) {
        ++power;
        if (!name.starts_with(prefix.front()))
            continue;
        if (!name.starts_with(prefix) && name.substr(1).starts_with('i')) {
            scale.factor = std::uint64_t{1} << (10 * power);
            return 2;
        }
        scale.exponent = 3 * power;
        return name.starts_with(prefix) ? prefix.size() : 1;
    }
    return 0;
}

/// Sizes and rates. Case matters only where a single letter stands for bits or bytes.
std::optional<UnitScale> dataScale(const std::string& typed, Unit wanted) {
    UnitScale scale;
    std::string base = asciiLower(typed);
    const bool allLower = base == typed, wantsRate = wanted == Unit::BitsPerSecond;
    const std::size_t prefix = readSizePrefix(base, scale);
    base.erase(0, prefix);
    if (base.empty() && (wantsRate || wanted == Unit::Bytes))
        return UnitScale{wanted, scale.exponent, scale.factor};
    if (base == "be") // 10GbE
        return UnitScale{Unit::BitsPerSecond, scale.exponent, scale.factor};
    std::string_view per;
    for (const std::string_view ending : {"/s", "/sec", "/second", "persecond", "ps"})
        if (base.ends_with(ending))
            per = ending;
    base.resize(base.size() - per.size());
    if (!isListedIn(base, "b bit bits byte bytes"))
        return std::nullopt;
    bool bits = base.starts_with("bit");
    if (base == "b") {
        bits = typed[prefix] == 'b' && !(allLower && per.empty());
        const bool caseUnclear = typed.ends_with("BPS")
            || (allLower && per.starts_with('/') && (typed[0] == 'm' || typed[0] == 'g'));
        if (caseUnclear || (bits && !wantsRate))
            scale.ambiguity = translatable(
                "write \"bit\" for bits or \"B\" for bytes, as in Mbit/s, MB/s or MB");
    }
    const bool rate = !per.empty() || (bits && wantsRate);
    scale.unit = rate ? Unit::BitsPerSecond : Unit::Bytes;
    if (rate && !bits)
        scale.factor *= 8;
    if (!rate && bits) {
        scale.factor *= 125;
        scale.exponent -= 3;
    }
    return scale;
}

std::optional<UnitScale> suffixScale(const std::string& typed, const QuantityFormat& format) {
    const std::string name = asciiLower(typed);
    const std::string_view noun
        = format.unit == Unit::None ? format.noun : unitWords(format.unit).substr(1);
    if (name.empty() || name == noun || name + 's' == noun
        || (format.factor && isListedIn(name, "x times")))
        return UnitScale{format.unit};
    if (format.whole && (name == "k" || typed == "M"))
        return UnitScale{format.unit, name == "k" ? 3 : 6};
    if (format.whole && format.unit == Unit::None && isListedIn(typed, "B billion T trillion"))
        return UnitScale{format.unit, name.front() == 'b' ? 9 : 12};
    if (!format.whole && isListedIn(name, "% percent"))
        return UnitScale{Unit::None, -2};
    if (format.unit == Unit::Seconds && name == "m")
        return UnitScale{Unit::Seconds, 0, 1, translatable("write ms or min")};
    const auto time = timeScale(name);
    return time ? time : dataScale(typed, format.unit);
}

Phrase expectedQuantity(const QuantityFormat& format) {
    switch (format.unit) {
    case Unit::Seconds:
        return phrase("a time, such as 250us, 10ms or 2s");
    case Unit::Bytes:
        return phrase("a size, such as 64kB, 25MB or 1MiB");
    case Unit::BitsPerSecond:
        return phrase("a data rate, such as 100Mbit/s, 10Gbps or 1.25GB/s");
    case Unit::None:
        return format.whole ? phrase("a whole number") : phrase("a number without a unit");
    default:
        return Phrase("a number of" + std::string(unitWords(format.unit)))
            .inGui(phrase("a number without a unit"));
    }
}

/// Whether the text is like "12,345,678", with any one separator.
bool hasDigitGroups(std::string_view text) {
    const std::size_t first = text.find_first_not_of(decimalDigits);
    if (first < 1 || first > 3 || text.front() == '0' || (text.size() - first) % 4 != 0)
        return false;
    for (std::size_t i = first; i < text.size(); i += 4)
        if (text[i] != text[first]
            || text.substr(i + 1, 3).find_first_not_of(decimalDigits) != text.npos)
            return false;
    return true;
}

/// Leaves digits and at most one point. False if the separators have no single meaning.
bool removeDigitSeparators(std::string& number, bool whole) {
    std::erase(number, '_');
    std::size_t point = std::min(number.find('.'), number.size());
    if (std::ranges::count(number, ',') == 1 && point == number.size()) {
        if (!hasDigitGroups(number) && !whole)
            point = number.find(',');
        else if (!whole || !number.ends_with(",000"))
            return false;
    }
    std::string integer = number.substr(0, point);
    const std::string decimals = number.substr(std::min(point + 1, number.size()));
    if (hasDigitGroups(integer))
        std::erase_if(integer, [](char c) { return c < '0' || c > '9'; });
    number = integer + '.' + decimals;
    return (integer + decimals).find_first_not_of(decimalDigits) == std::string::npos;
}

/// Long multiplication, which is exact.
std::string timesInteger(std::string number, std::uint64_t factor) {
    std::uint64_t carry = 0;
    for (auto digit = number.rbegin(); digit != number.rend(); ++digit) {
        if (*digit == '.')
            continue;
        carry += std::uint64_t(*digit - '0') * factor;
        *digit = char('0' + carry % 10);
        carry /= 10;
    }
    return std::to_string(carry) + number;
}

/// Removes a leading "e-3" and returns its value.
int takeExponent(std::string& rest) {
    if (rest.size() < 2 || (rest[0] != 'e' && rest[0] != 'E'))
        return 0;
    std::int16_t exponent = 0;
    const std::size_t start = rest[1] == '+' && rest[2] != '-' ? 2 : 1;
    const auto read = std::from_chars(rest.data() + start, rest.data() + rest.size(), exponent);
    if (read.ec == std::errc())
        rest.erase(0, std::size_t(read.ptr - rest.data()));
    return exponent;
}

} // namespace

std::string withPlainSymbols(std::string_view text) {
    // NFKC is unsuitable here: it turns a superscript exponent into an ordinary digit.
    constexpr std::pair<std::string_view, char> symbols[]{{"\u00A0", ' '}, {"\u202F", ' '},
        {"\u2009", ' '}, {"\u3000", ' '}, {"\u00B5", 'u'}, {"\u03BC", 'u'}, {"\u2212", '-'},
        {"\u2013", '-'}, {"\u2011", '-'}, {"\u00D7", 'x'}, {"\uFF05", '%'}, {"\u2019", '\''}};
    std::string result;
    while (!text.empty()) {
        const auto* symbol = std::ranges::find_if(
            symbols, [&](const auto& entry) { return text.starts_with(entry.first); });
        result += symbol == std::end(symbols) ? text.front() : symbol->second;
        text.remove_prefix(symbol == std::end(symbols) ? 1 : symbol->first.size());
    }
    result.erase(result.find_last_not_of(" \t\r\n") + 1);
    return result.erase(0, result.find_first_not_of(" \t\r\n"));
}

std::optional<NamedUnit> parseUnit(std::string_view symbol) {
    const std::string name = withPlainSymbols(symbol);
    auto scale = suffixScale(name, {});
    if (scale && scale->unit == Unit::BitsPerSecond)
        scale = dataScale(name, Unit::BitsPerSecond);
    if (!scale || scale->unit == Unit::None || scale->ambiguity)
        return std::nullopt;
    return NamedUnit{scale->unit, double(scale->factor) * std::pow(10.0, scale->exponent)};
}

ParsedQuantity parseQuantity(std::string_view text, const QuantityFormat& format) {
    constexpr std::size_t maxLength = 200;
    if (text.size() > maxLength)
        return {};
    std::string rest = withPlainSymbols(text);
    const bool negative = rest.starts_with('-');
    if (negative || rest.starts_with('+') || (format.factor && rest.starts_with('x')))
        rest.erase(0, 1);
    std::string number = rest.substr(0, rest.find_first_not_of("0123456789.,_' "));
    number.erase(number.find_last_not_of(' ') + 1);
    if (number.find_first_of(decimalDigits) > 1)
        return {};
    rest.erase(0, number.size());
    if (!removeDigitSeparators(number, format.whole))
        return {{},
            phrase("is ambiguous; write one number, with a point as the decimal mark and no "
                   "thousands separator")};
    const int exponent = takeExponent(rest);
    std::erase(rest, ' ');
    const auto scale = suffixScale(rest, format);
    if (!scale || scale->unit != format.unit)
        return {{},
            phrase(scale ? translatable("has the wrong unit; the value must be %1")
                         : translatable("has an unknown unit; the value must be %1"),
                {expectedQuantity(format)})};
    if (scale->ambiguity)
        return {{}, phrase("is ambiguous") + "; " + phrase(scale->ambiguity)};
    number
        = timesInteger(number, scale->factor) + "0e" + std::to_string(exponent + scale->exponent);
    double value = 0;
    if (std::from_chars(number.data(), number.data() + number.size(), value).ec != std::errc())
        return {{}, phrase("is out of range")};
    return {negative ? -value : value};
}

} // namespace ringside
