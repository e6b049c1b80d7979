// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/cluster/compute_times.h"
#include "engine/strategies/run_plan.h"
#include "engine/trace/events.h"

#include <deque>
#include <functional>
#include <memory>
#include <vector>

namespace ringside {

/// A ring allreduce without real gradients that nothing disturbs: millions of messages, all alike.
/// Nobody can hear of what another does now before the least latency has passed, so each worker is
/// led through a stretch of that length by itself, and what all have told is put in order
/// afterwards: no queue of events, no program a worker. The rows are those of a VirtualCluster, in
/// the same order.
class PlainRing {
public:
    /// Null where the run is no such ring.
    static std::unique_ptr<PlainRing> of(const Scenario&, const RunPlan&, TraceSink&);

    /// As VirtualCluster::run().
    void run(const std::function<bool()>& keepGoing);
    Time end() const { return m_now; }
    std::vector<NodeAccount> accounts() const;

private:
    PlainRing(const Scenario&, const RunPlan&, TraceSink&);

    /// What a chunk takes to the right neighbour.
    struct Way {
        Time sending, latency, receiving;
        Time slack; ///< the receiver waits so long for the rest of what a slower sender sends
        bool operator==(const Way&) const = default;
    };
    struct Ways {
        Way ofLong, ofShort; ///< chunks: some have one number more than the others
        bool operator==(const Ways&) const = default;
    };
    /// Of a message among those of its sender: 2(w-1) are a step.
    struct Turn {
        Step step = 0;
        int round = 0;
    };
    struct Flight {
        Time queued, start, delivered;
    };
    /// Messages on their way to a worker, in the order in which they come.
    class Flights {
    public:
        Time next() const {
            return m_first < m_all.size() ? m_all[m_first].delivered : Time::max();
        }
        void push(const Flight&);
        Flight pop() { return m_all[m_first++]; }

    private:
        std::vector<Flight> m_all;
        std::size_t m_first = 0;
    };
    struct Worker {
        const Ways* ways = nullptr;
        Flights coming;
        Turn next; ///< of the message that comes next
        int sent = 0; ///< messages of this step
        int kept = 0; ///< messages that have come and were not waited for so far
        bool computes = false, sends = false, waits = false;
        NodeState state = NodeState::Wait;
        Time since; ///< it is in this state
        Step step = 0;
        Time computeBegin, computeEnd; ///< of the last gradient
        Time egressFree, ingressFree;
        NodeAccount account;
    };
    /// What ends at a worker, in the order of one instant: deliveries by the rank of the sender,
    /// whose last one sends to the first worker.
    enum class Ended : std::uint8_t { Delivery, DeliveryToFirst, Gradient, Sending };
    struct Happening {
        Time at;
        Time since; ///< of the state that ends with it; `at`: none does
        Step step; ///< of the worker
        Rank rank;
        Ended ended;
        std::int32_t endedStep = -1; ///< its row, in m_endedSteps; -1: none ends
        Turn turn = {}; ///< of the message, and when it left
        Time queued = {}, start = {};
    };

    void lead(Worker&, Time until);
    void compute(Worker&, Time now);
    void takeDelivery(Worker&);
    void endGradient(Worker&);
    void endSending(Worker&);
    void exchange(Worker&, Time now);
    void send(Worker&, Time now);
    void endStep(Worker&, Time now);
    void enter(Worker&, NodeState, Time now);
    Happening& note(const Worker&, Time at, Ended);

    int rounds() const { return 2 * (m_size - 1); }
    std::int32_t chunkOf(Rank sender, int round) const;
    Rank leftOf(Rank rank) const { return rank > 0 ? rank - 1 : m_size - 1; }
    Worker& rightOf(Rank rank) {
        return m_workers[rank + 1 < m_size ? static_cast<std::size_t>(rank) + 1 : 0];
    }
    void tellAll(Time begin);
    void tell(const Happening&) const;
    void tellMessage(const Happening&) const;

    TraceSink& m_sink;
    ComputeTimes m_times;
    Step m_steps;
    Rank m_size;
    std::int64_t m_longChunks;
    Bytes m_longSize, m_shortSize;
    std::deque<Ways> m_ways; ///< that differ
    std::vector<Worker> m_workers;
    Time m_stretch; ///< nobody hears of anything sooner
    Time m_now, m_next; ///< something happens next
    std::vector<Happening> m_happenings; ///< of this stretch
    std::vector<StepEvent> m_endedSteps;
    std::vector<std::uint64_t> m_order, m_spare;
};

} // namespace ringside
