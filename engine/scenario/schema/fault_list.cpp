// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/schema/fault_list.h"

#include "engine/scenario/schema/object_reader.h"

#include <algorithm>

namespace ringside {

std::string indexed(const std::string& path, std::size_t index) {
    return path + "[" + std::to_string(index) + "]";
}

std::string rangeText(const Allowed& range) {
    const std::string low = numberText(range.low), high = numberText(range.high);
    const std::string ends = range.open == Allowed::Open::Low
        ? "above " + low + " and at most " + high
        : range.open == Allowed::Open::High ? "at least " + low + " and below " + high
                                            : "from " + low + " to " + high;
    return ends + std::string(unitWords(range.unit));
}

void FaultList::add(const std::string& path, std::string sentence) {
    m_faults.push_back({path, std::move(sentence)});
}

void FaultList::number(const std::string& path, double value, const Allowed& range) {
    if (!range.holds(value))
        add(path, "must be " + rangeText(range) + ", got " + numberText(value));
}

void FaultList::text(const std::string& path, const std::string& value, const Allowed& range) {
    if (!range.holds(static_cast<double>(value.size())))
        add(path,
            "must be at most " + numberText(range.high) + " bytes long, got "
                + std::to_string(value.size()));
    const bool control = std::ranges::any_of(
        value, [&](unsigned char c) { return range.severalLines ? c == 0 : c < 32 || c == 127; });
    if (control)
        add(path,
            range.severalLines ? "must not contain a zero byte"
                               : "must be one line without control characters");
}

} // namespace ringside
