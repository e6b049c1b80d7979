// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/error.h"
#include "engine/scenario/schema/field.h"

#include <string>
#include <vector>

namespace ringside {

/// Collects what is wrong with the fields of a scenario. NaN is out of every range.
class FaultList {
public:
    void add(const std::string& path, Phrase sentence);
    void add(const std::vector<Fault>& faults);
    void number(const std::string& path, double value, const Allowed& range);
    void text(const std::string& path, const std::string& value, const Allowed& range);
    std::vector<Fault> take() { return std::move(m_faults); }

private:
    std::vector<Fault> m_faults;
};

/// A number that the GUI shows with a prefix: "1e+09" becomes "1 Gbit/s".
Phrase quantity(double value, Unit unit = Unit::None);
/// "from 1 to 64 servers"
Phrase rangeText(const Allowed&);

/// These take a message for the command line that names values as a scenario file spells them. The
/// GUI shows only the label of the cause.
Phrase conflict(const char* otherPath, const Phrase& message);
Phrase unsupportedBy(ArchitectureKind kind, const Phrase& message);
Phrase unsupportedByTransformer(const Phrase& message);
Phrase unsupportedByPython(const Phrase& message);
Phrase needsSetting(const char* otherPath, const Phrase& message);
Phrase batchTooLarge(std::int64_t globalBatch, std::int64_t samples, const Phrase& message);

/// "cluster.nodes[3]"
std::string indexed(const std::string& path, std::size_t index);

} // namespace ringside
