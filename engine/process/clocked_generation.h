// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/process/generation.h"

#include <limits>

namespace ringside {

/// Without emulation: events count when they happen, by the clock on the wall.
class ClockedGeneration final : public Generation {
public:
    explicit ClockedGeneration(const GenerationSetup&);

    void receive(const DataFrame&) override;
    bool advance() override;
    void sleep(Waiter&) override;
    void pause(std::int64_t atNanoseconds) override;
    void resume(std::int64_t shiftNanoseconds) override;
    void follow(const ClockLine& leader) override { m_clock.follow(leader); }
    FinalMessage finish() override;
    bool over() const override { return failure() || done(); }

private:
    static constexpr std::int64_t never = std::numeric_limits<std::int64_t>::max();
    /// Events happen: the programs run, or what they hold is still wanted.
    bool runs() const { return !over() || (hasOrders() && complete()); }
    void collect();
    void noteLateness();
    bool pollsSends() const {
        return m_isShaped && m_node.awaitsSends() && !m_sendsLeft.isScheduled;
    }
    std::int64_t nextWake() const;
    Time orderTime(Time) const override { return std::max(Time{}, m_clock.now()); }
    /// The clock has moved on since the latest event, so its state is reported even if none
    /// follows.
    Time doneUntil() override { return m_loop.now() + Time{1}; }

    /// Wakes those who wait for their sends, as an event, so that their clock is up to date.
    struct SendsLeft : EventTarget {
        Node* node = nullptr;
        bool isScheduled = false;
        void fire(Time, std::uint64_t) override {
            isScheduled = false;
            node->resumeSenders();
        }
    };

    ProcessClock m_clock;
    bool m_isShaped;
    SendsLeft m_sendsLeft;
    std::int64_t m_expectedAt = never; ///< when advance() should be called at the latest
    Time m_late, m_overrun;
    std::int64_t m_pausedAt = never; ///< of this machine's clock
    std::int64_t m_earlyArrivals = 0;
};

} // namespace ringside
