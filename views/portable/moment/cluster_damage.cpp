// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/cluster_damage.h"

#include "engine/words/number_text.h"
#include "views/portable/moment/message_progress.h"
#include "views/portable/moment/stage_words.h"

#include <QLocale>

#include <algorithm>

namespace ringside {

namespace {

Link ordered(Link link) {
    return {std::min(link.from, link.to), std::max(link.from, link.to)};
}

void apply(ClusterDamage& damage, const ChangeEvent& change) {
    switch (change.action) {
    case ChangeAction::Kill:
    case ChangeAction::Depart:
        damage.killed.try_emplace(change.node, change.at);
        damage.frozen.erase(change.node);
        damage.back.erase(change.node);
        break;
    case ChangeAction::Freeze:
        damage.frozen.insert(change.node);
        break;
    case ChangeAction::Resume:
        damage.frozen.erase(change.node);
        break;
    case ChangeAction::Restart:
        damage.killed.erase(change.node);
        damage.back.insert(change.node);
        break;
    case ChangeAction::Slow:
        damage.slow[change.node] = change.factor;
        if (change.factor == 1 || change.factor == 0) // 0: a file that does not tell
            damage.slow.erase(change.node);
        break;
    case ChangeAction::Cut:
        damage.cuts.insert(ordered({change.node, change.peer}));
        break;
    case ChangeAction::Heal:
        damage.cuts.erase(ordered({change.node, change.peer}));
        break;
    case ChangeAction::Drop:
    case ChangeAction::Nan:
    case ChangeAction::Set:
    case ChangeAction::Pause:
    case ChangeAction::Continue:
        break; // nothing of it lasts on a card or a link
    }
}

} // namespace

bool ClusterDamage::isCut(Link link) const {
    return cuts.contains(ordered(link));
}

double ClusterDamage::factorOf(Rank rank) const {
    const auto found = slow.find(rank);
    return found == slow.end() ? 1 : found->second;
}

bool changesCards(ChangeAction action) {
    switch (action) {
    case ChangeAction::Kill:
    case ChangeAction::Depart:
    case ChangeAction::Restart:
    case ChangeAction::Freeze:
    case ChangeAction::Resume:
        return true;
    default:
        return false;
    }
}

ClusterDamage damageAt(std::span<const ChangeEvent> changes, Time moment) {
    ClusterDamage damage;
    for (const ChangeEvent& change : changes)
        if (change.at <= moment)
            apply(damage, change);
    return damage;
}

std::vector<Absence> absencesIn(std::span<const ChangeEvent> changes) {
    std::vector<ChangeEvent> inOrder(changes.begin(), changes.end());
    std::ranges::stable_sort(inOrder, {}, &ChangeEvent::at);
    std::vector<Absence> absences;
    for (const ChangeEvent& change : inOrder) {
        const bool death
            = change.action == ChangeAction::Kill || change.action == ChangeAction::Depart;
        const auto open = std::ranges::find_if(absences,
            [&](const Absence& absence) { return absence.node == change.node && !absence.until; });
        const bool isOpen = open != absences.end();
        const bool ends = isOpen
            && (open->frozen ? death || change.action == ChangeAction::Resume
                             : change.action == ChangeAction::Restart);
        if (ends)
            open->until = change.at;
        // A kill and the departure that follows are one death.
        if ((death || change.action == ChangeAction::Freeze) && (!isOpen || ends))
            absences.push_back({change.node, change.at, {}, !death});
    }
    return absences;
}

namespace {

/// Nothing goes on there any more, whatever the newest rows say of it.
void showDead(NodeFrame& node, Time since) {
    node.dead = true;
    node.state = NodeState::Finished;
    node.action = StageText::tr("dead");
    node.detail = StageText::tr("since t = %1").arg(durationText(since.seconds()));
    node.note = node.action;
    node.culprit = node.communicating = false;
    node.tag.clear();
    node.progress = 0;
    node.parts.clear();
    node.stacks.clear();
    node.shares = {};
}

} // namespace

void showBlocked(StageFrame& frame, int workers) {
    std::set<Rank> causes;
    for (const NodeFrame& node : frame.nodes)
        if (node.frozen || node.dead)
            causes.insert(node.rank);
    if (causes.empty() && frame.cuts.empty())
        return;
    const QString names = nodeNames(causes, workers);
    for (NodeFrame& node : frame.nodes) {
        NodeFrame blocked{.rank = node.rank, .server = node.server};
        blocked.action = activityWord(Activity::Waiting);
        blocked.detail = causes.empty() ? QString() : StageText::tr("for %1").arg(names);
        blocked.machine = node.machine;
        if (!causes.contains(node.rank))
            node = blocked;
        node.idle = node.frozen;
    }
    if (!causes.empty())
        frame.sentence = StageText::tr("all others wait for %1").arg(names);
    frame.messages.clear();
    frame.links.clear();
    frame.hop.clear();
    frame.centre = std::pair<QString, QString>();
    frame.waitingSince.reset();
}

void showDamage(StageFrame& frame, const ClusterDamage& damage) {
    for (NodeFrame& node : frame.nodes) {
        const double factor = damage.factorOf(node.rank);
        node.dead = false;
        node.frozen = damage.frozen.contains(node.rank) || (frame.isUnfinished && node.frozen);
        if (const auto dead = damage.killed.find(node.rank); dead != damage.killed.end())
            showDead(node, dead->second);
        node.frozen = node.frozen && !node.dead;
        if (node.frozen)
            node.note = node.action = StageText::tr("frozen");
        node.damage = damage.killed.contains(node.rank) ? StageText::tr("killed")
            : damage.frozen.contains(node.rank)         ? StageText::tr("frozen")
            : factor != 1 ? StageText::tr("%1× slower").arg(QLocale().toString(factor, 'g', 3))
            : damage.back.contains(node.rank) ? StageText::tr("rejoined")
                                              : QString();
    }
    frame.cuts.assign(damage.cuts.begin(), damage.cuts.end());
}

} // namespace ringside
