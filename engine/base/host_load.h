// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace ringside {

/// Watches the processor time of other programs. Child processes count as this program's once they
/// have ended, and programs with a low priority do not count.
class HostLoad {
public:
    /// Whether they have used over a quarter of the cores since construction.
    bool wasBusy() const;

private:
    struct CpuTime {
        double available = 0, usedByOthers = 0; ///< in clock ticks, summed over cores
    };
    static CpuTime cpuTime();

    CpuTime m_start = cpuTime();
};

} // namespace ringside
