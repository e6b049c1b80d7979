// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/table/cell_unit.h"

#include "engine/base/text_encoding.h"
#include "engine/table/table_cell.h"

#include <algorithm>
#include <iterator>

namespace ringside {

namespace {

constexpr std::size_t maxUnitsPerColumn = 4;

bool isUnitLetter(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z')
        || static_cast<unsigned char>(c) >= 0x80;
}

bool isUnitText(std::string_view text) {
    constexpr std::size_t maxLength = 16;
    if (text == "\"" || text == "\"\"") // inches
        return true;
    if (text.size() > 1 && (text.ends_with('2') || text.ends_with('3')))
        text.remove_suffix(1); // m2, kg/m^3
    const auto allowed
        = [](char c) { return isUnitLetter(c) || c == '/' || c == '.' || c == '^' || c == ' '; };
    return text.size() <= maxLength && std::ranges::all_of(text, allowed)
        && std::ranges::any_of(text, isUnitLetter) && !text.ends_with(' ')
        && std::ranges::count(text, ' ') <= 1 && text != "st" && text != "nd" && text != "rd"
        && text != "th";
}

/// The end of the digits, separators, spaces and exponent that start at `at`.
std::size_t endOfNumber(std::string_view cell, std::size_t at) {
    while ((at = cell.find_first_not_of("0123456789.,' ", at)) != cell.npos) {
        const std::string_view rest = cell.substr(at);
        const bool exponent
            = (rest[0] == 'e' || rest[0] == 'E') && rest.find_first_of("+-0123456789") == 1;
        if (exponent || rest.starts_with("\u00A0"))
            at += 2;
        else if (rest.starts_with("\u202F") || rest.starts_with("\u2009"))
            at += 3;
        else
            break;
    }
    return at;
}

/// Ignores a plural and the case, except for the prefixes milli and mega.
std::string unitKey(std::string_view unit) {
    std::string key = foldedText(unit);
    if (key.ends_with('.'))
        key.pop_back();
    if (key.size() > 2 && key.ends_with('s') && !key.ends_with("/s"))
        key.pop_back();
    if (key.size() <= 2 && unit.starts_with('M'))
        key.insert(0, 1, 'M');
    return key;
}

/// A plain number beside "1.2k" is on another scale.
bool isMultiplier(const std::string& key) {
    constexpr std::string_view words[]{
        "mn", "bn", "cr", "mio", "mrd", "lakh", "crore", "thousand", "million", "billion"};
    return key.size() == 1 || key.starts_with('M') || std::ranges::count(words, key) > 0;
}

} // namespace

std::optional<NumberWithUnit> splitUnit(std::string_view cell) {
    constexpr std::string_view currencies[]{"USD", "EUR", "GBP", "CHF", "INR", "JPY", "CNY", "CAD",
        "AUD", "US$", "R$", "Rs.", "Rs", "₹", "₩", "₽"};
    const std::size_t digit = cell.find_first_of("0123456789");
    if (digit == cell.npos)
        return std::nullopt;
    NumberWithUnit parts;
    const auto* currency = std::ranges::find_if(
        currencies, [cell](std::string_view code) { return cell.starts_with(code); });
    if (currency != std::end(currencies)) {
        parts = {cell.substr(currency->size()), *currency};
    } else {
        const std::size_t end = endOfNumber(cell, digit);
        if (end == cell.npos || !isUnitText(cell.substr(end)))
            return std::nullopt;
        parts = {cell.substr(0, end), cell.substr(end)};
    }
    while (parts.number.starts_with(' '))
        parts.number.remove_prefix(1);
    while (parts.number.ends_with(' '))
        parts.number.remove_suffix(1);
    const bool valid = cellNumber(parts.number, '.') || cellNumber(parts.number, ',');
    return valid ? std::optional(parts) : std::nullopt;
}

void UnitCounter::add(std::string_view cell) {
    constexpr std::size_t enoughTexts = 1000;
    if (m_units.size() > maxUnitsPerColumn || m_texts > m_quantities + enoughTexts)
        return;
    const auto parts = splitUnit(cell);
    if (!parts) {
        ++m_texts;
        return;
    }
    ++m_quantities;
    auto unit = std::ranges::find(m_units, parts->unit, &Unit::text);
    if (unit == m_units.end())
        unit = std::ranges::find(m_units, unitKey(parts->unit), &Unit::key);
    if (unit == m_units.end())
        m_units.push_back({unitKey(parts->unit), parts->unit, cell});
    else if (!unit->firstCell.starts_with(parts->number) || unit->firstCell.size() != cell.size())
        unit->hasSeveralNumbers = true;
}

bool UnitCounter::holdsQuantities() const {
    return m_quantities > 1 && 20 * m_texts <= m_quantities;
}

std::string UnitCounter::commonUnit(std::size_t plainNumbers) const {
    if (!holdsQuantities() || m_units.size() > 1)
        return {};
    const Unit& unit = m_units.front();
    const std::size_t maxPlain = isMultiplier(unit.key) ? 0 : m_quantities / 4;
    return plainNumbers <= maxPlain ? cellText(unit.text) : std::string();
}

std::vector<std::string_view> UnitCounter::mixedUnitCells() const {
    const auto isCode = [](const Unit& unit) { return unit.text.size() == 1; }; // "3A", "3B"
    std::vector<std::string_view> cells;
    if (holdsQuantities() && m_units.size() > 1 && m_units.size() <= maxUnitsPerColumn
        && !std::ranges::all_of(m_units, isCode)
        && std::ranges::any_of(
            m_units, &Unit::hasSeveralNumbers)) // unlike "1. Single", "2. Married"
        std::ranges::transform(m_units, std::back_inserter(cells), &Unit::firstCell);
    return cells;
}

} // namespace ringside
