// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/eager_words.h"

#include "views/portable/moment/stage_words.h"

#include <QStringList>

#include <algorithm>
#include <utility>

namespace ringside {

namespace {

constexpr std::size_t mostAges = 4;

QString agesText(std::vector<std::int32_t> ages) {
    // The gradients of several local steps have the same age.
    ages.erase(std::ranges::unique(ages).begin(), ages.end());
    if (ages.empty())
        return StageText::tr("nothing");
    if (ages.back() == 0 && ages.size() == 1)
        return StageText::tr("fresh");
    QStringList words;
    for (std::size_t i = 0; i < std::min(ages.size(), mostAges); ++i)
        words << QString::number(ages[i]);
    return StageText::tr("staleness %1").arg(words.join(QStringLiteral(", ")));
}

/// One round at one moment.
class Teller {
public:
    Teller(StageFrame& frame, const SendBuffers& buffers, const RoundSlice& slice)
        : m_frame(frame)
        , m_buffers(buffers)
        , m_slice(slice)
        , m_round(slice.round.step)
        , m_workers(buffers.scenario().cluster.workers)
        , m_drawn(buffers.drawnFor(m_round)) { }

    void tell() {
        for (NodeFrame& node : m_frame.nodes)
            if (!node.server)
                tell(node);
        m_frame.headline = QStringLiteral("%1: %2").arg(roundText(m_round), heading());
        m_frame.sentence = begun() || isFull()
            ? heading()
            : StageText::tr("the allreduce %1", "begins when ...").arg(heading());
        m_frame.centre = rule();
    }

private:
    std::pair<QString, QString> rule() const {
        const auto skipped = std::ranges::count_if(m_frame.nodes, [](const NodeFrame& node) {
            return !node.dead && node.contribution == Contribution::Skipped;
        });
        if (begun() && everybodyTaken() && skipped > 0 && trigger() != Trigger::Drawn)
            return {StageText::tr("%1 of %2 workers")
                        .arg(living() - static_cast<int>(skipped))
                        .arg(living()),
                StageText::tr("contribute to this sum")};
        const QString starts = StageText::tr("starts the sum");
        if (isFull())
            return {StageText::tr("The last to finish"), starts};
        if (trigger() == Trigger::First)
            return {StageText::tr("The first to finish"), starts};
        if (trigger() != Trigger::Quorum)
            return {m_drawn == noRank ? StageText::tr("A random worker")
                                      : StageText::tr("Random pick: %1").arg(name(m_drawn)),
                starts};
        const int quorum = m_buffers.quorumOf(m_round);
        return begun() ? std::pair(StageText::tr("The first %1 of %2").arg(quorum).arg(living()),
                             StageText::tr("have started the sum"))
                       : std::pair(StageText::tr("%1 of %2 ready").arg(ready()).arg(living()),
                             StageText::tr("the sum starts at %1").arg(quorum));
    }
    bool begun() const { return m_frame.at >= m_slice.round.lastArrival; }
    Trigger trigger() const { return triggerOf(m_buffers.scenario().architecture.kind); }
    QString name(Rank rank) const { return shortName(rank, m_workers); }

    /// What the round has taken of the worker up to this moment.
    const SendBuffers::Taken* taken(Rank rank) const {
        const SendBuffers::Taken* all = m_buffers.takenBy(m_round, rank);
        return all && all->snapshot <= m_frame.at ? all : nullptr;
    }
    bool everybodyTaken() const {
        return std::ranges::all_of(m_frame.nodes, [&](const NodeFrame& node) {
            const SendBuffers::Taken* all = m_buffers.takenBy(m_round, node.rank);
            return !all || all->snapshot <= m_frame.at;
        });
    }
    bool isFull() const { return m_buffers.isFull(m_round); }

    void tell(NodeFrame& node) {
        const SendBuffers::Held held = m_buffers.at(node.rank, m_frame.at);
        node.buffer = node.dead ? QString() : pill(node, held);
        node.role = node.dead ? QString() : role(node.rank);
        setContribution(node);
        countGradients(node);
        describe(node, held);
    }

    /// As in ContributionCell, a fresh gradient counts even if stale ones come with it.
    void setContribution(NodeFrame& node) const {
        const SendBuffers::Taken* in = taken(node.rank);
        node.staleness = in && !in->fresh && !in->ages.empty() ? in->ages.front() : 0;
        node.contribution = !in ? Contribution::Pending
            : in->ages.empty()  ? Contribution::Skipped
            : in->fresh         ? Contribution::Fresh
                                : Contribution::Stale;
    }

    /// A sum has passed so many workers, from the one of its chunk's number on. Only those count
    /// that had a gradient to add.
    void countGradients(NodeFrame& node) const {
        for (Rank chunk = 0; taken(node.rank) && chunk < std::ssize(node.stacks); ++chunk) {
            int& count = node.stacks[std::size_t(chunk)];
            const int passed = std::exchange(count, 0), first = passed == 1 ? node.rank : chunk;
            for (int offset = 0; offset < passed; ++offset) {
                const SendBuffers::Taken* in
                    = m_buffers.takenBy(m_round, (first + offset) % m_workers);
                count += !in || !in->ages.empty();
            }
        }
    }

    QString role(Rank rank) const {
        const bool hasStarted = begun() && !isFull() && rank == m_slice.round.lastWorker;
        return rank == m_drawn || hasStarted ? StageText::tr("initiator") : QString();
    }

    /// What the worker holds; once the round has taken that, what the sum got.
    QString pill(const NodeFrame& node, const SendBuffers::Held& held) const {
        const SendBuffers::Taken* in = taken(node.rank);
        if (held.gradients > 0) {
            const QString ages
                = held.ages.empty() ? QString::number(held.gradients) : agesText(held.ages);
            return StageText::tr("pending: %1").arg(ages);
        }
        return in ? StageText::tr("sent: %1").arg(agesText(in->ages)) : QString();
    }
    void describe(NodeFrame& node, const SendBuffers::Held& held) const {
        const StateEvent* state
            = stateAt(m_slice.states[static_cast<std::size_t>(node.rank)], m_frame.at);
        if (!state || state->state == NodeState::Finished || node.dead)
            return;
        const SendBuffers::Taken* in = taken(node.rank);
        if (state->state == NodeState::Compute)
            computing(node, *state, in && !in->fresh);
        else if (!in && held.gradients > 0)
            waiting(node); // also while it has not yet heard of the beginning
        else if (in && !in->fresh && held.gradients > 0 && m_frame.at < in->delivered) {
            node.action = StageText::tr("too late");
            node.detail = StageText::tr("next round");
        }
    }
    void computing(NodeFrame& node, const StateEvent& state, bool late) const {
        node.action = StageText::tr("computing");
        node.showsDetail = state.step < m_round;
        if (state.step < m_round)
            node.detail = roundText(state.step); // whose gradient it still computes
        else if (node.progress)
            node.detail = StageText::tr("%1 %").arg(static_cast<int>(*node.progress * 100));
        if (late && state.step == m_round)
            node.detail = node.detail.isEmpty() ? StageText::tr("late")
                                                : StageText::tr("%1, late").arg(node.detail);
    }
    void waiting(NodeFrame& node) const {
        node.action = StageText::tr("ready");
        node.note = m_drawn != noRank && !isFull() ? StageText::tr("for %1").arg(name(m_drawn))
                                                   : QString();
        node.detail = isFull()  ? StageText::tr("waits for all")
            : m_drawn != noRank ? StageText::tr("waits for %1").arg(name(m_drawn))
                                : StageText::tr("for quorum");
    }

    int living() const {
        return static_cast<int>(std::ranges::count_if(
            m_frame.nodes, [](const NodeFrame& node) { return !node.server && !node.dead; }));
    }
    int ready() const {
        return static_cast<int>(std::ranges::count_if(m_frame.nodes, [&](const NodeFrame& node) {
            return !node.server && !node.dead && node.state != NodeState::Compute
                && m_buffers.at(node.rank, m_frame.at).gradients > 0;
        }));
    }
    QString heading() const {
        if (!begun())
            return before();
        if (!everybodyTaken())
            return StageText::tr("%1 is ready and triggers the allreduce")
                .arg(name(m_slice.round.lastWorker));
        if (m_frame.at >= m_slice.round.end)
            return StageText::tr("allreduce complete");
        return during();
    }
    QString before() const {
        if (isFull())
            return StageText::tr("this round waits for all workers; ready: %1 of %2")
                .arg(ready())
                .arg(living());
        if (trigger() == Trigger::First)
            return StageText::tr("begins as soon as one worker is ready");
        if (trigger() == Trigger::Quorum)
            return StageText::tr("begins when %1 of %2 are ready (%3 so far)")
                .arg(m_buffers.quorumOf(m_round))
                .arg(living())
                .arg(ready());
        return m_drawn == noRank
            ? StageText::tr("begins when a randomly chosen worker is ready")
            : StageText::tr("begins when initiator %1 is ready (%2 of %3 ready)")
                  .arg(name(m_drawn))
                  .arg(ready())
                  .arg(living());
    }
    QString during() const {
        QStringList counts;
        for (const auto& [contribution, text] :
            {std::pair{Contribution::Fresh, StageText::tr("%1 fresh")},
                {Contribution::Stale, StageText::tr("%1 stale")},
                {Contribution::Skipped, StageText::tr("%1 skipped")}})
            if (const auto workers = std::ranges::count(
                    m_frame.nodes, std::optional(contribution), &NodeFrame::contribution))
                counts << text.arg(workers);
        return StageText::tr("summing contributions (%1)").arg(counts.join(QStringLiteral(", ")));
    }

    StageFrame& m_frame;
    const SendBuffers& m_buffers;
    const RoundSlice& m_slice;
    Step m_round;
    int m_workers;
    Rank m_drawn;
};

} // namespace

void tellEagerRound(StageFrame& frame, const SendBuffers& buffers, const RoundSlice& slice) {
    if (!buffers.empty() && !slice.empty())
        Teller(frame, buffers, slice).tell();
}

} // namespace ringside
