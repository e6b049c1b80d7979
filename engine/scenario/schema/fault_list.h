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
    void add(const std::string& path, std::string sentence);
    void number(const std::string& path, double value, const Allowed& range);
    void text(const std::string& path, const std::string& value, const Allowed& range);
    std::vector<Fault> take() { return std::move(m_faults); }

private:
    std::vector<Fault> m_faults;
};

/// "from 1 to 64 servers"
std::string rangeText(const Allowed&);
/// "cluster.nodes[3]"
std::string indexed(const std::string& path, std::size_t index);

} // namespace ringside
