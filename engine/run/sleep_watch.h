// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <optional>

namespace ringside {

/// Notices that this process did not run for a while: the computer slept, or somebody stopped it.
class SleepWatch {
public:
    struct Sleep {
        std::int64_t whole = 0; ///< ns
        std::int64_t counted
            = 0; ///< ns by which CLOCK_MONOTONIC went on, as it does not in suspend
    };

    SleepWatch() { look(); }
    /// Whether it has slept for more than two seconds since the last look, which was a moment ago.
    std::optional<Sleep> look();
    /// CLOCK_MONOTONIC at the last look, in ns. Timeouts use this instead of the clock, because a
    /// sleep may have begun since then.
    std::int64_t lastLook() const { return m_last.monotonic; }

private:
    struct Moment {
        std::int64_t boot = 0, monotonic = 0, processor = 0;
    };
    Moment m_last;
};

} // namespace ringside
