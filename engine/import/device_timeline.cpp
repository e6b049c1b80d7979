// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/import/device_timeline.h"

#include <algorithm>
#include <cmath>

namespace ringside {

void DeviceTimeline::finish() {
    std::ranges::sort(m_launches, {}, &Launch::correlation);
    for (Kernel& kernel : m_kernels)
        kernel.launch = launchTime(kernel.correlation).value_or(NAN);
    std::erase_if(m_kernels, [](const Kernel& kernel) { return std::isnan(kernel.launch); });
    std::ranges::sort(m_kernels, {}, &Kernel::launch);
    for (std::size_t i = 1; i < m_kernels.size(); ++i)
        m_kernels[i].end = std::max(m_kernels[i].end, m_kernels[i - 1].end);
}

std::optional<double> DeviceTimeline::launchTime(double correlation) const {
    const auto found = std::ranges::lower_bound(m_launches, correlation, {}, &Launch::correlation);
    if (correlation < 0 || found == m_launches.end() || found->correlation != correlation)
        return std::nullopt;
    return found->time;
}

double DeviceTimeline::completionTime(double hostTime) const {
    if (m_kernels.empty())
        return hostTime;
    const auto next = std::ranges::lower_bound(m_kernels, hostTime, {}, &Kernel::launch);
    if (next == m_kernels.begin()) // its delay shows the work queued before the recording
        return hostTime + std::max(0.0, next->begin - next->launch);
    return std::max(hostTime, std::prev(next)->end);
}

} // namespace ringside
