// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <deque>
#include <optional>

namespace ringside {

/// Relates host time to GPU time. The host only queues kernels, and can be a whole step ahead.
class DeviceTimeline {
public:
    void addLaunch(double correlation, double time) { m_launches.push_back({correlation, time}); }
    void addKernel(double correlation, double begin, double end) {
        m_kernels.push_back({correlation, begin, end});
    }
    std::size_t memoryBytes() const {
        return m_launches.size() * sizeof(Launch) + m_kernels.size() * sizeof(Kernel);
    }
    /// Call once, before any query.
    void finish();

    std::optional<double> launchTime(double correlation) const;
    /// When the GPU has finished the computation queued before `hostTime`; never earlier than that.
    double completionTime(double hostTime) const;

private:
    struct Launch {
        double correlation, time;
    };
    struct Kernel {
        double correlation, begin, end, launch = 0;
    };
    std::deque<Launch> m_launches;
    std::deque<Kernel> m_kernels;
};

} // namespace ringside
