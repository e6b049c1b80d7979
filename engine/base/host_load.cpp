// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/host_load.h"

#include <sys/times.h>

#include <fstream>
#include <string>

namespace ringside {

HostLoad::CpuTime HostLoad::cpuTime() {
    std::string name;
    double user = 0, niced = 0, system = 0, idle = 0, ioWait = 0, irq = 0, softIrq = 0, stolen = 0;
    std::ifstream("/proc/stat") >> name >> user >> niced >> system >> idle >> ioWait >> irq
        >> softIrq >> stolen;
    tms own{};
    times(&own);
    // A hypervisor gives stolen time to other virtual machines.
    return {user + niced + system + idle + ioWait + irq + softIrq + stolen,
        user + system + stolen
            - static_cast<double>(own.tms_utime + own.tms_stime + own.tms_cutime + own.tms_cstime)};
}

bool HostLoad::wasBusy() const {
    const CpuTime now = cpuTime();
    return now.usedByOthers - m_start.usedByOthers > (now.available - m_start.available) / 4;
}

} // namespace ringside
