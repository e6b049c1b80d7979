// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/schema/fault_list.h"

#include "engine/scenario/quantity_text.h"
#include "engine/scenario/schema/object_reader.h"
#include "engine/scenario/schema/words.h"

#include <algorithm>
#include <cmath>

namespace ringside {

std::string indexed(const std::string& path, std::size_t index) {
    return path + "[" + std::to_string(index) + "]";
}

Phrase quantity(double value, Unit unit) {
    if (!std::isfinite(value))
        return numberText(value);
    const std::string size = exactText(std::abs(value), symbolOf(unit).empty() ? Unit::None : unit);
    return Phrase(numberText(value)).inGui({value < 0 ? '-' + size : size, Phrase::Kind::Number});
}

Phrase rangeText(const Allowed& range) {
    return phrase(range.open == Allowed::Open::Low ? translatable("above %1 and at most %2")
            : range.open == Allowed::Open::High    ? translatable("at least %1 and below %2")
                                                   : translatable("from %1 to %2"),
        {quantity(range.low, range.unit),
            quantity(range.high, range.unit) + cliOnly(unitWords(range.unit))});
}

Phrase conflict(const char* otherPath, const Phrase& message) {
    return message.inGui(phrase("conflicts with the setting “%1”", {identifier(otherPath)}));
}

Phrase unsupportedBy(ArchitectureKind kind, const Phrase& message) {
    return message.inGui(phrase(
        "this value is not possible with the architecture “%1”", {identifier(textOf(kind))}));
}

Phrase unsupportedByTransformer(const Phrase& message) {
    return message.inGui(phrase("this value is not possible with a transformer"));
}

Phrase unsupportedByPython(const Phrase& message) {
    return message.inGui(phrase("this value is not possible with this Python code"));
}

Phrase needsSetting(const char* otherPath, const Phrase& message) {
    return message.inGui(phrase("needs the setting “%1”", {identifier(otherPath)}));
}

Phrase batchTooLarge(std::int64_t globalBatch, std::int64_t samples, const Phrase& message) {
    return message.inGui(phrase("The global batch (batch × replicas × accumulation) is %1 samples, "
                                "but the dataset has only %2",
        {quantity(double(globalBatch)), quantity(double(samples))}));
}

void FaultList::add(const std::string& path, Phrase sentence) {
    m_faults.push_back({path, std::move(sentence)});
}

void FaultList::add(const std::vector<Fault>& faults) {
    m_faults.insert(m_faults.end(), faults.begin(), faults.end());
}

void FaultList::number(const std::string& path, double value, const Allowed& range) {
    if (!range.holds(value))
        add(path, phrase("must be %1, got %2", {rangeText(range), quantity(value, range.unit)}));
}

void FaultList::text(const std::string& path, const std::string& value, const Allowed& range) {
    if (!range.holds(static_cast<double>(value.size())))
        add(path,
            phrase("must be at most %1 bytes long, got %2", {quantity(range.high), value.size()}));
    const bool control = std::ranges::any_of(
        value, [&](unsigned char c) { return range.severalLines ? c == 0 : c < 32 || c == 127; });
    if (control)
        add(path,
            range.severalLines ? phrase("must not contain a zero byte")
                               : phrase("must be one line without control characters"));
}

} // namespace ringside
