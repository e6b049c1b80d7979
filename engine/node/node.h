// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/error.h"
#include "engine/node/inbox.h"
#include "engine/node/nic.h"
#include "engine/node/task.h"
#include "engine/trace/remark.h"

#include <algorithm>
#include <deque>
#include <functional>
#include <list>
#include <optional>

namespace ringside {

/// Thrown out of every await once the run is over for this node.
class RunStopped : public Error {
public:
    RunStopped()
        : Error("the run was stopped") { }
};

/// Thrown out of a receive that Node::interrupt has ended: what it waited for will not come.
class Interrupted : public Error {
public:
    Interrupted()
        : Error("the node was interrupted while waiting") { }
};

/// All that a strategy can see of the world: one concrete class, the same in the simulator and in a
/// process. Everything happens on the thread of its loop. A failure (stop, lost peer) is stored
/// once and rethrown by every await, so that a strategy unwinds like any other code.
class Node final : private Nic::Owner {
public:
    struct Setup {
        Loop& loop;
        PacketPool& pool;
        TraceSink& sink;
        Wire& wire;
        Computer& computer;
        Rank rank;
        int workers;
        int servers;
        std::shared_ptr<const NicSettings> nic;
    };
    explicit Node(const Setup&);
    ~Node();
    Node(const Node&) = delete;

    Rank rank() const { return m_setup.rank; }
    int workers() const { return m_setup.workers; }
    int servers() const { return m_setup.servers; }
    bool isWorker() const { return rank() < workers(); }
    Rank server(int index) const { return workers() + index; }
    Time now() const { return m_setup.loop.now(); }
    /// The step that it works on, or worked on last.
    Step step() const { return m_step; }
    TraceSink& trace() { return m_setup.sink; }

    /// Hands a message to the NIC and returns at once. The values are copied; `size` is what the
    /// link sees (it may differ from the span's: timing studies state the size and have no values).
    void send(Rank to, const Tag&, std::span<const float> values, Bytes size);
    /// A control message: one latency, no bytes, no queue.
    void signal(Rank to, const Tag&);

    /// A message to another activity of this node, there at once.
    void note(const Tag& tag) { m_inbox.deliver(packetFor(rank(), tag, {0})); }
    /// The same at a later time, after the computations that end then.
    void noteAt(const Tag&, Time due);
    /// A message that appears at its receiver (this node too) at `due`, as the last thing of that
    /// instant, without any network; only in virtual time.
    void announce(Rank to, const Tag&, Time due);
    /// Ends the gradient being computed, if there is one, here and now: its await says false, and
    /// its real end is ignored.
    void abandonCompute();

    class Receive;
    class SendsDone;
    class Compute;
    class Notice;
    /// Waits for the message with this tag from this sender.
    Receive receive(Rank from, const Tag&);
    /// Waits for the next message of this tag's kind and part, in order of arrival.
    Receive receiveAny(const Tag&);
    /// Waits until the own egress and the wire hold nothing.
    SendsDone sendsDone();
    bool awaitsSends() const { return !m_sendsDone.empty(); }
    /// Ends those waits if everything has left.
    void resumeSenders();
    /// Waits until the work is done (true) or abandoned (false). In a process a gradient runs on
    /// the second thread meanwhile.
    Compute compute(const Work&);

    /// Starts an activity of this node; the node is finished when all of them are.
    void spawn(Task<>);
    /// Ends every wait, now and later, with this exception. The first failure stays.
    void fail(std::exception_ptr);
    /// Ends every receive of this kind that waits now: it throws Interrupted. Between two events
    /// only.
    void interrupt(MessageKind);
    /// Virtual time: the node's process is killed. Its programs unwind, what it has not put on the
    /// wire is lost, what still comes finds nobody, and its trace is silent.
    void die();
    /// A new process takes the place of the dead one, whose last step that was. What set out before
    /// finds nobody; the account goes on, with the time between them as wait.
    void revive(Step last);
    bool dead() const { return m_dead; }

    /// From now on the node does nothing; what is due meanwhile happens when it is resumed.
    void freeze() { m_standstill.begin(); }
    void resume() { m_standstill.end(now()); }
    bool frozen() const { return m_standstill.frozen(); }
    /// What it holds of the model from now on: weights, momentum, gradient. What is thrown away at
    /// an instant goes before what comes: only what lasts is counted.
    void holds(Bytes);
    /// The activations that it stores for backward passes from now on.
    void holdsActivations(int microbatches, Bytes size) {
        m_account.peakMicrobatches
            = std::max<std::int64_t>(m_account.peakMicrobatches, microbatches);
        m_account.activationPeak = std::max(m_account.activationPeak, size);
    }

    /// For whoever brings this node an order: whether it is frozen, and the event comes again when
    /// it is resumed.
    bool keeps(EventTarget* target) { return m_standstill.keeps(target); }
    /// Calls `target` at that time, if the run lasts so long; a frozen node's, too.
    void plan(Time due, EventTarget* target) { m_setup.loop.plan(due, rank(), target); }
    /// Calls `watcher` with the step of each piece of work that this node begins.
    void onWork(std::function<void(Step)> watcher) { m_onWork = std::move(watcher); }
    /// Calls `leader` when a program of this node says that the run cannot go on; without one the
    /// node fails alone.
    void onGivingUp(std::function<void(const Remark& why)> leader) {
        m_onGivingUp = std::move(leader);
    }

    bool finished() const { return m_running == 0; }
    /// Nothing waits at the egress or is leaving it. Who has finished may still have to send, as a
    /// worker whose gradient came last of all and who has those of the others already.
    bool egressIdle() const { return m_nic.egressIdle() && (!m_farNic || m_farNic->egressIdle()); }
    std::exception_ptr failure() const { return m_failure; }

    /// The last gradient that is complete, all its pieces together: begin, end.
    struct LastCompute {
        Time begin, end;
        double realSeconds = 0;
    };
    const LastCompute& lastCompute() const { return m_lastCompute; }

    /// Counts so far (finish: now, until the node is finished).
    NodeAccount account() const;
    /// Hands the current state to the trace if it began before `until`, when nothing earlier can
    /// come any more.
    void flushState(Time until);
    /// A segment has come over the wire: see Nic::arrive.
    void arrive(Packet* packet, const Segment& segment) {
        nic(packet->event.from).arrive(packet, segment);
    }
    /// An announced message is there: see announce.
    void appear(Packet* packet) { m_inbox.deliver(packet); }
    PacketPool& pool() { return m_setup.pool; }
    /// The network interface for what goes to and comes from that node: where workers stand in
    /// several racks, the others' have one of their own.
    Nic& nic(Rank peer) { return nicBetween(rank(), peer); }
    /// Other rates, latencies, jitter or loss for what starts at `from` or later.
    void changeNetwork(Time from, const std::shared_ptr<const NicSettings>&);
    void forgetNetworkChanges();
    /// Transmits what waits as far as it is certain by now; see Wire::settledUntil.
    void transmitAhead();
    /// Of the link between two nodes, the least that it has been or will be.
    Time leastLatency(Rank from, Rank to) { return nicBetween(from, to).leastLatency(from, to); }
    /// What the events of its loop bring about at the earliest; no other node may share the loop.
    Outlook outlook() const;

private:
    /// A suspended await: listed, so that fail() can resume it.
    class Awaiter {
    public:
        explicit Awaiter(Node& node)
            : m_node(node) { }
        Awaiter(const Awaiter&) = delete;
        ~Awaiter() { unlink(); }
        virtual void cancel() { }
        virtual bool receives(MessageKind) const { return false; }

    protected:
        void link(std::coroutine_handle<> handle);
        void unlink();
        void resume();
        Node& m_node;

    private:
        friend class Node;
        std::coroutine_handle<> m_handle;
        Awaiter* m_previous = nullptr;
        Awaiter* m_next = nullptr;
        bool m_linked = false;
    };
    struct Ticket final : WorkTicket {
        Node* node = nullptr;
        Compute* waiting = nullptr;
        void fire(Time at, std::uint64_t) override;
    };

    struct Alarm final : EventTarget {
        Node* node = nullptr;
        Tag tag;
        void fire(Time at, std::uint64_t) override;
    };

    static Task<> watch(Node& node, Task<> task);
    Packet* packetFor(Rank to, const Tag&, Bytes size);
    void throwIfFailed() const;
    [[noreturn]] void rethrow() const;
    Ticket* takeTicket();
    void workEnded(Ticket&, Time at);
    void egressChanged() override;
    void delivered(Packet*) override;
    void changed(const ChangeEvent& event) override {
        if (!m_dead)
            m_setup.sink.change(event);
    }
    void enter(NodeState state);
    void emitState();
    static void countHeld(NodeAccount&, Bytes held);
    bool hasSentAll() { return egressIdle() && !m_setup.wire.holdsUnsentData(); }
    NodeState blockedState() const { return egressIdle() ? NodeState::Wait : NodeState::Send; }
    Nic& nicBetween(Rank from, Rank to) {
        const auto groupOf
            = [this](Rank node) { return m_groupOf[static_cast<std::size_t>(node)]; };
        return m_farNic && groupOf(from) != groupOf(to) ? *m_farNic : m_nic;
    }
    Time receiveBusy() const {
        return m_nic.receiveBusy() + (m_farNic ? m_farNic->receiveBusy() : Time{});
    }
    void count(NodeState state, Time duration);

    Setup m_setup;
    Inbox m_inbox;
    NodeAccount m_account;
    Bytes m_held;
    Time m_heldSince;
    Standstill m_standstill;
    Nic m_nic;
    std::optional<Nic> m_farNic; ///< to other racks or machines
    const std::vector<int>& m_groupOf; ///< of the settings that m_setup holds
    Awaiter* m_waiting = nullptr;
    std::vector<SendsDone*> m_sendsDone;
    Compute* m_computing = nullptr; ///< the gradient that somebody waits for
    std::list<Task<>> m_tasks;
    int m_running = 0;
    std::exception_ptr m_failure;
    bool m_dead = false;
    Time m_born; ///< what was sent before is not for this process
    Time m_heardInLife; ///< by the network interface, when the last process died
    Time m_heardByNobody; ///< between processes
    std::deque<Ticket> m_tickets; ///< pool with stable addresses
    std::vector<Ticket*> m_freeTickets;
    std::list<Alarm> m_alarms; ///< those that have not fired
    LastCompute m_lastCompute, m_compute; ///< the second may lack pieces
    std::function<void(Step)> m_onWork;
    std::function<void(const Remark&)> m_onGivingUp;

    bool m_working = false;
    Step m_step = 0;
    StateEvent m_state; ///< current; told to the trace once its instant is over
    StateEvent m_told;
    bool m_stateTold = false;
    bool m_anyTold = false;
};

class Node::Receive final : private Awaiter, private Inbox::Receiver {
public:
    Receive(Node& node, Rank from, const Tag& tag)
        : Awaiter(node)
        , m_key(inboxKey(tag.kind, from, tag.step, tag.part)) { }
    ~Receive();
    bool await_ready();
    void await_suspend(std::coroutine_handle<> handle);
    Message await_resume();

private:
    void take(Packet*) override;
    void cancel() override;
    bool receives(MessageKind kind) const override { return m_inInbox && kindOf(m_key) == kind; }
    InboxKey m_key;
    Packet* m_packet = nullptr;
    bool m_inInbox = false;
};

class Node::SendsDone final : private Awaiter {
public:
    explicit SendsDone(Node& node)
        : Awaiter(node) { }
    ~SendsDone();
    bool await_ready();
    void await_suspend(std::coroutine_handle<> handle);
    void await_resume();

private:
    friend class Node;
    void cancel() override;
};

class Node::Compute final : private Awaiter {
public:
    Compute(Node& node, const Work& work)
        : Awaiter(node)
        , m_work(work) { }
    ~Compute();
    bool await_ready();
    void await_suspend(std::coroutine_handle<> handle);
    bool await_resume();

private:
    friend class Node;
    void cancel() override;
    Work m_work;
    Ticket* m_ticket = nullptr;
    bool m_ended = false;
    bool m_abandoned = false;
};

/// Something that one activity of a node tells another. raise() is remembered until the next
/// next(), as once, however often it was raised; at most one activity waits.
class Node::Notice final {
public:
    class Next;
    explicit Notice(Node& node)
        : m_node(node) { }
    void raise();
    /// Waits until it is raised.
    Next next();

private:
    Node& m_node;
    Next* m_waiting = nullptr;
    bool m_raised = false;
};

class Node::Notice::Next final : private Awaiter {
public:
    explicit Next(Notice& notice)
        : Awaiter(notice.m_node)
        , m_notice(notice) { }
    ~Next() { cancel(); }
    bool await_ready();
    void await_suspend(std::coroutine_handle<> handle);
    void await_resume();

private:
    friend class Notice;
    void cancel() override;
    Notice& m_notice;
};

} // namespace ringside
