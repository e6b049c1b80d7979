// SPDX-License-Identifier: GPL-3.0-or-later
// The part of the stage for doing something to the cluster: what is broken, and the menu's place.
#include "views/stage/stage_view.h"

#include "engine/words/number_text.h"
#include "views/portable/moment/stage_words.h"
#include "views/session/run_settings.h"

#include <QContextMenuEvent>
#include <QKeyEvent>

#include <algorithm>
#include <span>
#include <utility>
#include <vector>

namespace ringside {

void StageView::setChanges(std::vector<ChangeEvent> changes) {
    m_settingChanges = changes;
    std::erase_if(m_settingChanges,
        [](const ChangeEvent& change) { return change.action != ChangeAction::Set; });
    std::ranges::stable_sort(m_settingChanges, {}, &ChangeEvent::at);
    m_annotator.setChanges(std::move(changes));
    updateFrame(m_frame.at);
    update();
}

/// Link captions and the queueing of messages depend on the bandwidth in effect.
void StageView::useSettingsAt(Time moment) {
    const std::span<const ChangeEvent> applied(m_settingChanges.begin(),
        std::ranges::upper_bound(m_settingChanges, moment, {}, &ChangeEvent::at));
    if (std::exchange(m_appliedChanges, applied.size()) == applied.size())
        return;
    m_scenario = withChangedSettings(m_initialScenario, applied);
    rebuild();
}

/// Live, everything that has happened counts; in the lens, what had happened at its moment.
void StageView::updateFrame(Time moment) {
    if (m_unfinished)
        m_frame = m_annotator.annotatedLive(*m_unfinished);
    else if (m_plane == Plane::Live)
        m_frame = m_annotator.annotatedLive(frameOf(m_live, m_scenario));
    else if (m_plane == Plane::Lens)
        m_frame = m_annotator.annotated(frameAt(*m_slice, m_index, moment), *m_slice);
    else
        for (NodeFrame& node : m_frame.nodes)
            node.machine = Crew(workers(), m_annotator.machines()).machineOf(node.rank);
    for (const NodeOverride& link : m_scenario.cluster.nodes)
        if (const auto rank = std::size_t(rankOf(link.node, workers()));
            link.bandwidthBitsPerS && rank < m_frame.nodes.size())
            m_frame.nodes[rank].link = rateText(*link.bandwidthBitsPerS);
}

Selected StageView::thingAt(const QPointF& point) const {
    if (!m_painter)
        return {};
    if (const Rank rank = m_painter->nodeAt(point); rank != noRank)
        return Selected::ofNode(rank);
    if (const auto message
        = m_plane == Plane::Lens ? m_painter->messageAt(point, m_frame) : std::nullopt)
        return Selected::ofMessage(m_slice->messages[*message]);
    if (const Link link = m_painter->linkAt(point, m_frame); link.from != noRank)
        return Selected::ofLink(link);
    return {};
}

QPointF StageView::placeOf(const Selected& thing) const {
    if (!m_painter)
        return {};
    const StageLayout& layout = m_painter->layout();
    if (thing.what == Selected::What::Link || thing.what == Selected::What::Message)
        return layout.path(thing.link).isNull() ? cardOf(thing.link.from).center()
                                                : layout.path(thing.link).center();
    const auto slot = static_cast<std::size_t>(thing.node);
    return slot < layout.cards.size() ? layout.cards[slot].rect.center() : layout.body.center();
}

void StageView::contextMenuEvent(QContextMenuEvent* event) {
    if (!m_painter)
        rebuild();
    const bool keyboard = event->reason() == QContextMenuEvent::Keyboard;
    Selected thing = keyboard && m_selection ? m_selection->current() : Selected{};
    if (!keyboard)
        thing = thingAt(QPointF(event->pos()));
    else if (thing.what == Selected::What::Nothing || thing.what == Selected::What::Round)
        thing = Selected::ofNode(0);
    if (thing.what == Selected::What::Nothing)
        return QWidget::contextMenuEvent(event);
    emit menuWanted(thing, keyboard ? mapToGlobal(placeOf(thing).toPoint()) : event->globalPos());
    event->accept();
}

/// Up and down go from card to card, with Shift from link to link; left and right belong to the
/// playback.
void StageView::keyPressEvent(QKeyEvent* event) {
    const int way = event->key() == Qt::Key_Down ? 1 : event->key() == Qt::Key_Up ? -1 : 0;
    const auto nodes = static_cast<Rank>(m_frame.nodes.size());
    if (way == 0 || !m_selection || nodes == 0)
        return QWidget::keyPressEvent(event);
    if (event->modifiers().testFlag(Qt::ShiftModifier)) {
        selectLink(way);
    } else {
        const Rank now = selectedNode();
        const Rank next = now == noRank ? (way > 0 ? 0 : nodes - 1) : (now + way + nodes) % nodes;
        m_selection->select(Selected::ofNode(next));
    }
    emit focusMoved(m_selection->current());
}

/// Starts with the first link of the selected node.
void StageView::selectLink(int direction) {
    const std::vector<Link> links = linksOf(m_scenario);
    if (links.empty())
        return;
    const Selected& now = m_selection->current();
    const bool onLink = now.what == Selected::What::Link;
    const auto first = std::ranges::lower_bound(links, onLink ? now.link : Link{now.node, noRank});
    const auto count = std::ssize(links);
    const auto index = first - links.begin() + (onLink || direction < 0 ? direction : 0);
    m_selection->select(Selected::ofLink(links[static_cast<std::size_t>((index + count) % count)]));
}

} // namespace ringside
